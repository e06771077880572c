/* See mass.h. A web server may need its database until it has ended itself: so
 * the order is one of ends, not of commands. Who is destroyed or paused ends at
 * once, and who does that to many is in a hurry: they are only told in that
 * order. */
#include "core/actions/mass.h"

#include <stdlib.h>
#include <string.h>

#include "core/actions/action_priv.h"
#include "core/base/mem.h"
#include "core/safety/safety_starts.h"

enum { PRIORITY = 5 };

static int
priority(const struct vm *vm)
{
	return vm_priority(vm) > 0 ? vm_priority(vm) : PRIORITY;
}

/* --- Order ---------------------------------------------------------------- */

struct place {
	const struct vm *vm;
	bool last_first;
};

static int
compare(const void *p, const void *q)
{
	const struct place *a = p, *b = q;
	int c = priority(a->vm) - priority(b->vm);

	if (c != 0)
		return a->last_first ? -c : c;
	c = strcmp(a->vm->name, b->vm->name);
	return c != 0 ? c : uuid_cmp(&a->vm->uuid, &b->vm->uuid);
}

void
mass_sort(uint32_t *vms, size_t n, enum action_kind kind,
    const struct model *m)
{
	struct place *v = x_calloc(n + 1, sizeof *v);

	for (size_t i = 0; i < n; i++)
		v[i] = (struct place){ model_vm(m, vms[i]),
			kind == ACTION_SHUTDOWN || kind == ACTION_KILL ||
			kind == ACTION_PAUSE || kind == ACTION_SAVE };
	qsort(v, n, sizeof *v, compare);
	for (size_t i = 0; i < n; i++)
		vms[i] = v[i].vm->id;
	x_free(v);
}

/* --- The plan ------------------------------------------------------------- */

/* The last steps of VMs: first those of the priority before, then those of the
 * one at hand. */
struct tiers {
	uint32_t *ends;
	size_t n, before;
	int priority;
};

static bool
is_waited_for(enum action_kind kind)
{
	return kind == ACTION_SHUTDOWN || kind == ACTION_SAVE ||
	    kind == ACTION_START;
}

static void
next_tier(struct tiers *t, int prio)
{
	t->n -= t->before;
	memmove(t->ends, t->ends + t->before, t->n * sizeof *t->ends);
	t->before = t->n;
	t->priority = prio;
}

/* The steps of one VM, from that one on, are a chain. */
static void
link_vm(struct tiers *t, struct plan *p, uint32_t from, const struct vm *vm)
{
	struct step *s = &p->steps[from];

	if (t->n == 0)
		t->priority = priority(vm);
	else if (priority(vm) != t->priority)
		next_tier(t, priority(vm));
	if (t->before > 0 && s->behind == NULL) {
		s->behind = x_copyarray(t->ends, t->before, sizeof *t->ends);
		s->nbehind = t->before;
	} else {
		for (size_t i = 0; i < t->before; i++)
			plan_behind(p, from, t->ends[i]);
	}
	t->ends[t->n++] = (uint32_t)p->n - 1;
}

size_t
mass_plan(struct plan *p, const struct action *v, size_t n,
    const struct model *m, struct err *errs)
{
	struct tiers t = { .ends = x_calloc(n + 1, sizeof *t.ends) };
	struct safety_starts starts = { .plan = p };
	size_t planned = 0;

	for (size_t i = 0; i < n; i++) {
		uint32_t from = (uint32_t)p->n;
		struct action a = v[i];

		a.before = p;
		a.starts = &starts;
		safety_starts_extend(&starts, m);
		if (action_plan(p, &a, m, &errs[i]) != 0)
			continue;
		errs[i].kind = ERR_NONE; /* whatever was said on the way */
		planned++;
		if (is_waited_for(v[i].kind))
			link_vm(&t, p, from, model_vm(m, v[i].vm));
	}
	if (planned > 1) {
		x_free(p->title);
		p->title = x_asprintf("%s %zu VMs",
		    action_infos[v[0].kind].doing, planned);
	}
	safety_starts_free(&starts);
	x_free(t.ends);
	return planned;
}

int
mass_check_room(const struct plan *p, const struct model *m, struct err *err)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct plan earlier = { .steps = p->steps, .n = i };
		const struct request *r = &p->steps[i].req;
		int64_t kb = action_taken_kb(r, m);
		const struct vm *vm = kb > 0 ?
		    model_find_vm(m, r->cluster, &r->uuid, r->name) : NULL;

		if (vm != NULL &&
		    action_has_room(&earlier, vm, r->host, kb, m, err) != 0)
			return -1;
	}
	return 0;
}

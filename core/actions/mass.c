/* See mass.h. A web server may need its database until it has ended itself: so
 * the order is one of ends, not of commands. Who is destroyed or paused ends at
 * once, and who does that to many is in a hurry: they are only told in that
 * order. */
#include "core/actions/mass.h"

#include <stdlib.h>
#include <string.h>

#include "core/actions/action_priv.h"
#include "core/actions/readygate.h"
#include "core/base/mem.h"
#include "core/config/ready.h"
#include "core/model/driverdom.h"
#include "core/model/startorder.h"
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
	int stage;
	bool last_first;
};

static int
compare(const void *p, const void *q)
{
	const struct place *a = p, *b = q;
	int c = a->stage - b->stage;

	if (c == 0)
		c = priority(a->vm) - priority(b->vm);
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
			startorder_of(m, model_vm(m, vms[i])),
			kind == ACTION_SHUTDOWN || kind == ACTION_KILL ||
			kind == ACTION_PAUSE || kind == ACTION_SAVE };
	qsort(v, n, sizeof *v, compare);
	for (size_t i = 0; i < n; i++)
		vms[i] = v[i].vm->id;
	x_free(v);
}

/* --- The plan ------------------------------------------------------------- */

/* Steps that later ones wait for. */
struct ends {
	uint32_t *v;
	size_t n, cap;
};

/* A VM of the stage at hand. A stage is the VMs of one start order. */
struct member {
	const struct vm *vm;
	uint32_t end; /* its last step */
	bool is_awaited;
};

/* A tier is the VMs of one stage and priority. */
struct tiers {
	struct plan *p;
	struct ends tier;  /* at hand */
	struct ends over;  /* it begins when these are over, */
	struct ends done;  /* and only if these have succeeded */
	struct member *stage;
	size_t nstage;
};

static bool
comes_up(enum action_kind kind)
{
	return kind == ACTION_START || kind == ACTION_RESTORE ||
	    kind == ACTION_REBOOT || kind == ACTION_UNPAUSE;
}

static bool
waits_by_priority(enum action_kind kind)
{
	return kind == ACTION_SHUTDOWN || kind == ACTION_SAVE ||
	    kind == ACTION_START;
}

static void
add_end(struct ends *e, uint32_t step)
{
	*X_APPEND(e->v, e->n, e->cap) = step;
}

static void
next_tier(struct tiers *t)
{
	if (t->tier.n == 0)
		return;
	x_free(t->over.v);
	t->over = t->tier;
	t->tier = (struct ends){ .n = 0 };
}

static bool
must_be_ready(const struct vm *vm)
{
	return vm->conf != NULL && vm->conf->ready_else == READY_ELSE_STOP;
}

static bool
needs_gate(const struct member *x)
{
	return !x->is_awaited && x->vm->conf != NULL &&
	    ready_waits(x->vm->conf->ready);
}

/* One step waits for all such VMs of that one's host. Returns the step. */
static uint32_t
add_gate(struct tiers *t, const struct member *first)
{
	uint32_t host = t->p->steps[first->end].req.host;
	struct readygate gate;

	readygate_begin(&gate, t->p, host);
	for (struct member *x = t->stage; x < t->stage + t->nstage; x++) {
		const struct conf_vm *rule = x->vm->conf;

		if (!needs_gate(x) || t->p->steps[x->end].req.host != host ||
		    must_be_ready(x->vm) != must_be_ready(first->vm))
			continue;
		readygate_add(&gate, x->vm, rule->ready,
		    rule->ready_timeout_ms / 1000);
		plan_behind(t->p, gate.step, x->end);
		x->is_awaited = true;
	}
	return readygate_end(&gate);
}

/* The next stage comes up once this one is ready. */
static void
await_stage(struct tiers *t)
{
	for (struct member *x = t->stage; x < t->stage + t->nstage; x++) {
		struct ends *e = must_be_ready(x->vm) ? &t->done : &t->over;

		if (needs_gate(x))
			add_end(e, add_gate(t, x));
		else if (!x->is_awaited && e == &t->done)
			add_end(e, x->end);
	}
}

/* Before the steps of that VM are added. */
static void
begin_vm(struct tiers *t, const struct vm *vm, const struct action *a,
    const struct model *m)
{
	const struct vm *last =
	    t->nstage > 0 ? t->stage[t->nstage - 1].vm : NULL;

	if (last != NULL && startorder_of(m, last) != startorder_of(m, vm)) {
		next_tier(t);
		if (comes_up(a->kind) && !a->paused)
			await_stage(t);
		t->nstage = 0;
	} else if (last != NULL && priority(last) != priority(vm) &&
	    waits_by_priority(a->kind)) {
		next_tier(t);
	}
}

/* The steps of one VM, from that one on, are a chain. */
static void
link_vm(struct tiers *t, uint32_t from, const struct vm *vm)
{
	struct step *s = &t->p->steps[from];
	uint32_t end = (uint32_t)t->p->n - 1;

	if (t->over.n > 0 && s->behind == NULL) {
		s->behind = x_copyarray(t->over.v, t->over.n, sizeof *t->over.v);
		s->nbehind = t->over.n;
	} else {
		for (size_t i = 0; i < t->over.n; i++)
			plan_behind(t->p, from, t->over.v[i]);
	}
	for (size_t i = 0; i < t->done.n; i++)
		plan_after(t->p, from, t->done.v[i]);
	add_end(&t->tier, end);
	t->stage[t->nstage++] = (struct member){ vm, end, false };
}

static bool
is_planned(const struct vm *vm, const struct action *v, const struct err *errs,
    size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (v[i].vm == vm->id)
			return errs[i].kind == ERR_NONE;
	return false;
}

/* A driver domain must not take the disks of a guest that goes on running. One
 * that has crashed serves none, and nothing may delay the end of a second copy. */
static int
check_clients(const struct action *v, size_t i, const struct model *m,
    struct err *errs)
{
	const struct vm *vm = model_vm(m, v[i].vm);
	const bool ends = v[i].kind == ACTION_SHUTDOWN ||
	    v[i].kind == ACTION_KILL || v[i].kind == ACTION_SAVE;

	if (!ends || vm == NULL || vm->ncopies != 1 || !vm_runs(vm) ||
	    vm->state == VM_CRASHED || driverdom_clients(NULL, m, vm) == 0)
		return 0;
	FOR_EACH_VM (guest, m)
		if (driverdom_has_disk_of(m, vm, guest) &&
		    guest->state != VM_CRASHED && !is_planned(guest, v, errs, i))
			return err_set(&errs[i], ERR_REFUSED, "%.64s serves a disk "
			    "of %.64s, which would lose its unwritten data. Stop "
			    "that VM first, or name it too", vm->name, guest->name);
	return 0;
}

size_t
mass_plan(struct plan *p, const struct action *v, size_t n,
    const struct model *m, struct err *errs)
{
	struct tiers t = { p, .stage = x_calloc(n + 1, sizeof *t.stage) };
	struct safety_starts starts = { .plan = p };
	size_t planned = 0, used = p->n;

	for (size_t i = 0; i < n; i++) {
		const struct vm *vm = model_vm(m, v[i].vm);
		bool waits = vm != NULL &&
		    (comes_up(v[i].kind) || waits_by_priority(v[i].kind));
		struct action a = v[i];
		uint32_t from;

		if (waits)
			begin_vm(&t, vm, &a, m);
		from = (uint32_t)p->n;
		a.before = p;
		a.starts = &starts;
		safety_starts_extend(&starts, m);
		if (check_clients(v, i, m, errs) != 0 ||
		    action_plan(p, &a, m, &errs[i]) != 0)
			continue;
		errs[i].kind = ERR_NONE; /* whatever was said on the way */
		planned++;
		used = p->n;
		if (waits)
			link_vm(&t, from, vm);
	}
	plan_cut(p, used); /* a wait for which no VM is left */
	if (planned > 1) {
		x_free(p->title);
		p->title = x_asprintf("%s %zu VMs",
		    action_infos[v[0].kind].doing, planned);
	}
	safety_starts_free(&starts);
	x_free(t.tier.v);
	x_free(t.over.v);
	x_free(t.done.v);
	x_free(t.stage);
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

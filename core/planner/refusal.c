/* The rules of migration, and of starts, against a plan's moves. The planner
 * knows memory, rules and kinds of processors; of disks, bridges, logins,
 * definitions and what else hosts have to be asked about it only learns from
 * here. */
#include "core/planner/refusal.h"

#include <stdlib.h>
#include <string.h>

#include "core/model/defdiff.h"
#include "core/base/bisect.h"
#include "core/base/mem.h"
#include "core/actions/migrate.h"
#include "core/planner/reorg_plan.h"
#include "core/safety/safety.h"

void
refusals_free(struct refusals *v)
{
	for (size_t i = 0; i < v->n; i++)
		x_free(v->v[i].why);
	x_free(v->v);
	*v = (struct refusals){ .v = NULL };
}

static struct refusal *
find(const struct refusals *v, uint32_t vm, uint32_t host)
{
	for (size_t i = 0; i < v->n; i++)
		if (v->v[i].vm == vm && v->v[i].host == host)
			return &v->v[i];
	return NULL;
}

/* A later one that is graver says why. False: that was known. */
static bool
add(struct refusals *to, uint32_t vm, uint32_t host, bool cold,
    const char *why)
{
	struct refusal *r = find(to, vm, host);

	if (r != NULL && (r->cold || !cold))
		return false;
	if (r == NULL) {
		r = X_APPEND(to->v, to->n, to->cap);
		*r = (struct refusal){ .vm = vm, .host = host };
	}
	r->cold = cold;
	x_replace(&r->why, why);
	if (r->why[0] != '\0' && r->why[strlen(r->why) - 1] == '.')
		r->why[strlen(r->why) - 1] = '\0';
	return true;
}

bool
refusals_add(struct refusals *to, uint32_t vm, uint32_t host, const char *why)
{
	return add(to, vm, host, true, why);
}

void
refusals_spare_slow(struct refusals *v)
{
	for (size_t i = 0; i < v->n; i++)
		v->v[i].cold |= v->v[i].is_slow;
}

/* --- What is in the way --------------------------------------------------- */

/* What the planner sees by itself, and what depends on who has gone by then. */
static bool
is_planned_for(const char *code)
{
	static const char *const codes[] = { "memory", "target", "name",
		"uuid" };

	for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++)
		if (strcmp(code, codes[i]) == 0)
			return true;
	return false;
}

/* NULL: nothing. That nothing may be done at all is no host's word. */
static const char *
blocks(const struct migrate_target *t, bool meant)
{
	for (size_t i = 0; i < t->n && t->v[i].weight == MIGRATE_BLOCKS; i++)
		if (strcmp(t->v[i].code, "read-only") != 0 &&
		    (meant || !is_planned_for(t->v[i].code)))
			return t->v[i].text;
	return NULL;
}

/* The same of wherever it goes, and of that host. */
static const char *
blocks_way(const struct migrate_targets *t, uint32_t host, bool meant)
{
	const char *why = blocks(&t->here, true);

	for (size_t i = 0; why == NULL && i < t->n; i++)
		if (t->v[i].host == host)
			why = blocks(&t->v[i], meant);
	return why;
}

static bool
is_slow(const struct migrate_targets *live, uint32_t host)
{
	for (size_t i = 0; i < live->n; i++) {
		const struct migrate_target *t = &live->v[i];

		for (size_t k = 0; t->host == host && k < t->n; k++)
			if (t->v[k].because == BECAUSE_SLOW_LISTING)
				return true;
	}
	return false;
}

/* live: the same as cold when it is to be shut down for it. */
static bool
learn(struct refusals *to, const struct action *a,
    const struct migrate_targets *live, const struct migrate_targets *cold)
{
	bool any = false;

	for (size_t i = 0; i < cold->n; i++) {
		uint32_t host = cold->v[i].host;
		const char *no = blocks_way(cold, host, host == a->to);
		const char *no_live = blocks_way(live, host, host == a->to);

		if (no_live == NULL)
			continue;
		any |= add(to, a->vm, host, no != NULL, no != NULL ? no :
		    no_live);
		find(to, a->vm, host)->is_slow = is_slow(live, host);
	}
	return any;
}

/* Whether the move cannot be made, and that is new. */
static bool
look_at(struct refusals *to, const struct action *a, const struct model *m)
{
	struct migrate_targets t, cold;
	struct action down = *a;
	bool news = false;

	migrate_targets_named(&t, a, m);
	if (blocks_way(&t, a->to, true) != NULL) {
		migrate_targets_free(&t);
		migrate_targets(&t, a, m);
		down.kind = ACTION_MOVE;
		migrate_targets(&cold, &down, m);
		news = learn(to, a, &t, &cold);
		migrate_targets_free(&cold);
	}
	migrate_targets_free(&t);
	return news;
}

/* A plan for the death of a host that lives is for looking at. */
static bool
is_for_looking(const struct action *a, const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);
	struct err err;

	return vm == NULL || (vm->ncopies > 0 && !model_vm_stale(m, vm) &&
	    !a->later) ||
	    safety_writable(model_conf(m), vm->cluster, &err) != 0;
}

/* Whether it can be started there, were all sworn to be dead that are silent:
 * about that whoever carries it out is asked. What time cures is no reason to look
 * for another place. p: the starts before it, which take memory, too; it is added
 * when it can be made. */
static bool
look_at_start(struct refusals *to, struct plan *p, const struct action *a,
    const struct fleet *f, const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);
	struct action sworn = *a;
	struct err err = { .msg = "" };
	size_t n = p->n;
	bool news;

	sworn.sworn = true;
	if (is_for_looking(a, m) || action_plan(p, &sworn, m, &err) == 0)
		return false;
	plan_cut(p, n);
	if (err.kind != ERR_FAILED)
		return false;
	news = add(to, a->vm, a->host, true, err.msg);
	if (def_of_vm(m, vm, a->host) != NULL)
		return news;
	for (size_t i = 0; i < f->nhosts; i++)
		if (f->hosts[i].use == FLEET_OPEN && f->hosts[i].id != a->host &&
		    def_of_vm(m, vm, f->hosts[i].id) == NULL)
			news |= add(to, a->vm, f->hosts[i].id, true,
			    "it has no definition of the VM");
	return news;
}

/* Whether its disks find room beside those of the moves before it, which p has. */
static bool
look_at_copy(struct refusals *to, struct plan *p, const struct action *a,
    const struct model *m)
{
	struct err err = { .msg = "" };

	return action_plan(p, a, m, &err) != 0 && err.kind == ERR_FAILED &&
	    add(to, a->vm, a->to, true, err.msg);
}

size_t
refusals_find(struct refusals *to, const struct reorg *r,
    const struct fleet *f, const struct model *m, const struct probes *probes)
{
	struct plan starts, copies;
	size_t n = 0;

	plan_init(&starts);
	plan_init(&copies);
	for (size_t i = 0; i < r->n; i++) {
		struct action a;

		if (r->v[i].kind == MOVE_STOP)
			continue;
		/* Who plans for the death of hosts is asked to swear it. */
		reorg_action(&a, r, i, f, r->goal == REORG_DOWN);
		a.probes = probes;
		n += r->v[i].kind == MOVE_START ? look_at_start(to,
		    &starts, &a, f, m) : look_at(to, &a, m) ||
		    (f->vms[r->v[i].vm].copy_kb > 0 &&
		    look_at_copy(to, &copies, &a, m));
	}
	plan_free(&starts);
	plan_free(&copies);
	return n;
}

/* --- What the planner makes of it ----------------------------------------- */

static void
tell(struct fleet *f, struct fleet_vm *vm, const struct refusal *const *its,
    size_t n)
{
	struct fleet_refusal *v = arena_array(&f->mem, n, sizeof *v);

	vm->refused = v;
	for (size_t i = 0; i < n; i++) {
		uint32_t host = 0;

		while (host < f->nhosts && f->hosts[host].id != its[i]->host)
			host++;
		if (host < f->nhosts) /* where it is it may stay */
			v[vm->nrefused++] = (struct fleet_refusal){ host,
				its[i]->cold && vm->at != host,
				arena_strdup(&f->mem, its[i]->why) };
	}
}

/* Each VM's keep their order. */
static int
by_vm(const void *x, const void *y)
{
	const struct refusal *const *a = x, *const *b = y;

	if ((*a)->vm != (*b)->vm)
		return (*a)->vm < (*b)->vm ? -1 : 1;
	return (*a > *b) - (*a < *b);
}

void
refusals_apply(const struct refusals *v, struct fleet *f)
{
	const struct refusal **sorted = x_calloc(v->n + 1, sizeof *sorted);

	for (size_t i = 0; i < v->n; i++)
		sorted[i] = &v->v[i];
	qsort(sorted, v->n, sizeof *sorted, by_vm);
	for (size_t i = 0; i < f->nvms; i++) {
		struct fleet_vm *vm = &f->vms[i];
		size_t first, end;

		BISECT(first, v->n, sorted[first]->vm < vm->id);
		BISECT(end, v->n, sorted[end]->vm <= vm->id);
		vm->nrefused = 0;
		if (first < end)
			tell(f, vm, sorted + first, end - first);
	}
	x_free(sorted);
}

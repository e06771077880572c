/* Whether the times that a plan tells hold together: what waits begins later, no
 * VM is started before those of earlier tiers are ready, and no more is under way
 * at once than the limits allow. */
#include <stdlib.h>

#include "core/planner/reorg_check_priv.h"

struct moment {
	int64_t ms;
	uint32_t move;
	bool begins;
};

/* What ends makes room for what begins at the same time. */
static int
moment_cmp(const void *x, const void *y)
{
	const struct moment *a = x, *b = y;

	if (a->ms != b->ms)
		return a->ms < b->ms ? -1 : 1;
	if (a->begins != b->begins)
		return a->begins ? 1 : -1;
	return a->move < b->move ? -1 : a->move > b->move;
}

static bool
over(uint32_t n, uint32_t limit)
{
	return limit != 0 && n > limit;
}

/* Counts what is under way on each host; [nhosts] is the whole cluster. */
static int
check_limits(struct replay *p, const struct moment *v, size_t n)
{
	const struct fleet *f = p->f;
	uint32_t *migrations = arena_array(&p->mem, f->nhosts + 1, sizeof(uint32_t));
	uint32_t *starts = arena_array(&p->mem, f->nhosts + 1, sizeof(uint32_t));
	char step[REPLAY_STEP];

	for (size_t i = 0; i < n; i++) {
		const struct move *m = &p->r->v[v[i].move];
		bool live = m->kind == MOVE_LIVE;
		uint32_t *count = live ? migrations : starts;
		uint32_t per_host = live ? f->migrations_host : f->starts_host;
		uint32_t all = live ? f->migrations : f->starts;
		uint32_t by = v[i].begins ? 1 : UINT32_MAX;

		if (m->to == FLEET_NONE)
			continue;
		count[m->to] += by;
		count[f->nhosts] += by;
		if (live)
			count[m->from] += by;
		if (over(count[m->to], per_host) || over(count[f->nhosts], all) ||
		    (live && over(count[m->from], per_host)))
			return err_set(p->err, ERR_REFUSED, "the plan's %s "
			    "exceeds the limit of concurrent steps",
			    replay_step(step, p, v[i].move));
	}
	return 0;
}

/* The starts that come last in their tier, and the first of the plan's last. */
struct tiers {
	uint32_t slowest[256]; /* of that order; FLEET_NONE: there is none */
	int last;              /* order; -1: nothing is started */
};

static struct tiers
find_tiers(const struct replay *p)
{
	struct tiers t = { .last = -1 };

	for (int i = 0; i < 256; i++)
		t.slowest[i] = FLEET_NONE;
	for (uint32_t i = 0; i < p->r->n; i++) {
		const struct move *v = &p->r->v[i];
		int order = p->f->vms[v->vm].order;
		uint32_t *slowest = &t.slowest[order];

		if (v->kind != MOVE_START)
			continue;
		if (*slowest == FLEET_NONE ||
		    p->r->v[*slowest].ready_ms < v->ready_ms)
			*slowest = i;
		if (order > t.last)
			t.last = order;
	}
	return t;
}

/* Whether it says of the VM's readiness what its rule and the later tiers make
 * of it. */
static int
check_gate(const struct replay *p, uint32_t i, int last)
{
	const struct move *v = &p->r->v[i];
	const struct fleet_vm *vm = &p->f->vms[v->vm];
	bool awaited = v->kind == MOVE_START && vm->order < last &&
	    vm->ready != NULL;
	char step[REPLAY_STEP];

	if (v->gate == awaited && (awaited ? v->ready_ms > v->end_ms :
	    v->ready_ms == v->end_ms))
		return 0;
	return err_set(p->err, ERR_REFUSED, "the plan's %s %s",
	    replay_step(step, p, i), awaited ? "has later ones that do not "
	    "wait until it is ready" : "is waited for, and no rule says how "
	    "long");
}

static int
check_tiers(const struct replay *p)
{
	const struct tiers t = find_tiers(p);
	char step[REPLAY_STEP];

	for (uint32_t i = 0; i < p->r->n; i++) {
		const struct move *v = &p->r->v[i];
		int order = p->f->vms[v->vm].order;

		if (check_gate(p, i, t.last) != 0)
			return -1;
		for (int k = 0; v->kind == MOVE_START && k < order; k++)
			if (t.slowest[k] != FLEET_NONE &&
			    p->r->v[t.slowest[k]].ready_ms > v->begin_ms)
				return err_set(p->err, ERR_REFUSED, "the plan's "
				    "%s begins before step %lu is ready, which "
				    "starts first by its start_order",
				    replay_step(step, p, i),
				    (unsigned long)t.slowest[k] + 1);
	}
	return 0;
}

int
replay_times(struct replay *p)
{
	const struct reorg *r = p->r;
	struct moment *at = arena_array(&p->mem, 2 * r->n + 1, sizeof *at);
	char step[REPLAY_STEP];
	int64_t last = 0;

	for (uint32_t i = 0; i < r->n; i++) {
		const struct move *v = &r->v[i];

		if (v->begin_ms < 0 || v->end_ms <= v->begin_ms)
			return err_set(p->err, ERR_REFUSED, "the plan's %s "
			    "takes no time", replay_step(step, p, i));
		for (size_t k = 0; k < v->nafter; k++)
			if (r->v[v->after[k]].end_ms > v->begin_ms)
				return err_set(p->err, ERR_REFUSED, "the plan's "
				    "%s begins before step %lu is done, for "
				    "which it waits", replay_step(step, p, i),
				    (unsigned long)v->after[k] + 1);
		at[2 * i] = (struct moment){ v->begin_ms, i, true };
		at[2 * i + 1] = (struct moment){ v->end_ms, i, false };
		last = v->end_ms > last ? v->end_ms : last;
	}
	if (r->ms != last)
		return err_set(p->err, ERR_REFUSED, "the plan claims that it "
		    "takes %lld ms, and its steps take %lld", (long long)r->ms,
		    (long long)last);
	qsort(at, 2 * r->n, sizeof *at, moment_cmp);
	return check_tiers(p) != 0 ? -1 : check_limits(p, at, 2 * r->n);
}

/* Branch and bound over the hosts of all VMs that may change theirs. Costs only
 * grow with each VM that gets its place, so that a beginning which costs more
 * than a whole assignment needs no end. */
#include "core/planner/search.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/planner/route.h"

enum {
	VMS_MAX = 14,
	WORK = 60000, /* places tried */
	DETOURS = 60000,
};

struct search {
	struct seats *s, *now;
	uint32_t vms[VMS_MAX];
	size_t n;
	/* What the VMs from i on cost as long as they have no place. */
	struct reorg_cost rest[VMS_MAX + 1];
	uint32_t best_at[VMS_MAX];
	struct reorg_cost *best;
	bool quick;   /* only simple ways are looked for */
	long detours; /* states that may still be looked at for others */
	bool doubt;   /* to some places there may be a better way */
	bool found;
	long work;
};

/* --- Who may change its place ---------------------------------------------- */

static bool
add_vm(struct search *q, uint32_t vm)
{
	if (q->n == VMS_MAX)
		return false;
	q->vms[q->n++] = vm;
	return true;
}

static bool
add_others(struct search *q)
{
	const struct seats *s = q->s;

	for (uint32_t i = 0; i < s->f->nvms; i++) {
		if ((s->part[i] & SEATS_NAMED) == 0 &&
		    s->from[i] != FLEET_NONE && (s->f->vms[i].live ||
		    seats_cold(s, i) || seats_yields(s, i)) && !add_vm(q, i))
			return false;
	}
	return true;
}

static void
price_rest(struct search *q)
{
	for (size_t i = q->n; i > 0; i--) {
		uint32_t vm = q->vms[i - 1];
		struct reorg_cost *c = &q->rest[i - 1];
		unsigned part = q->s->part[vm];

		*c = q->rest[i];
		if ((part & SEATS_CARED) != 0)
			c->missing[q->s->f->vms[vm].priority]++;
		c->interrupted += q->s->from[vm] != FLEET_NONE;
	}
}

static struct reorg_cost
bound(const struct search *q, size_t depth)
{
	struct reorg_cost c = q->s->cost;
	const struct reorg_cost *rest = &q->rest[depth];

	for (size_t i = 0; i < 10; i++)
		c.missing[i] -= rest->missing[i];
	c.interrupted -= rest->interrupted;
	return c;
}

/* --- Places ------------------------------------------------------------------ */

static bool
is_lawful(const struct search *q)
{
	const struct seats *s = q->s;

	for (size_t i = 0; i < q->n; i++)
		if (!seats_is_lawful(s, q->vms[i]))
			return false;
	for (size_t i = 0; i < s->f->ngroups; i++)
		if (!seats_is_together(s, &s->f->groups[i]))
			return false;
	return true;
}

static void
finish(struct search *q)
{
	struct reorg_cost c = q->s->cost;
	size_t mark = seats_mark(q->now), goal = seats_mark(q->s);
	struct route r;

	if (!is_lawful(q))
		return;
	route_find(&r, q->s, q->now, q->quick);
	c.moves = r.moves;
	c.interrupted = r.interrupted;
	q->detours -= r.looked;
	q->quick = q->detours <= 0;
	q->doubt |= r.doubt;
	if (r.stuck == 0 && reorg_cost_cmp(&c, q->best) < 0) {
		*q->best = c;
		q->found = true;
		for (size_t i = 0; i < q->n; i++)
			q->best_at[i] = q->s->at[q->vms[i]];
	}
	route_free(&r);
	seats_undo(q->now, mark);
	seats_undo(q->s, goal);
}

static void try_vm(struct search *q, size_t depth);

static void
try_place(struct search *q, size_t depth, uint32_t host)
{
	size_t mark = seats_mark(q->s);
	struct reorg_cost c;

	q->work--;
	seats_put(q->s, q->vms[depth], host);
	c = bound(q, depth + 1);
	if (reorg_cost_cmp(&c, q->best) < 0)
		try_vm(q, depth + 1);
	seats_undo(q->s, mark);
}

static void
try_vm(struct search *q, size_t depth)
{
	const struct seats *s = q->s;
	uint32_t vm, from;

	if (depth == q->n) {
		finish(q);
		return;
	}
	vm = q->vms[depth];
	from = s->from[vm];
	if (from != FLEET_NONE && seats_may_stay(s, vm))
		try_place(q, depth, from);
	for (uint32_t i = 0; i < s->f->nhosts && q->work > 0; i++)
		if (i != from && seats_judge(s, vm, i) == SEAT_OK)
			try_place(q, depth, i);
	if (seats_may_be_left(s, vm))
		try_place(q, depth, FLEET_NONE);
}

bool
search_all(struct seats *s, struct seats *now, const uint32_t *named,
    size_t n, bool still, struct reorg_cost *best)
{
	struct search q = { .s = s, .now = now, .best = best, .work = WORK,
		.quick = true };
	size_t mark = seats_mark(s);

	if (n > VMS_MAX)
		return false;
	for (size_t i = 0; i < n; i++)
		add_vm(&q, named[i]);
	if (!still && !add_others(&q))
		return false;
	price_rest(&q);
	for (size_t i = 0; i < q.n; i++)
		seats_put(s, q.vms[i], FLEET_NONE);
	try_vm(&q, 0);
	/* Few can be better than the best to which there is a simple way. */
	q.detours = DETOURS;
	q.quick = q.doubt = false;
	try_vm(&q, 0);
	if (!q.found)
		seats_undo(s, mark);
	for (size_t i = 0; q.found && i < q.n; i++)
		seats_put(s, q.vms[i], q.best_at[i]);
	return q.work > 0 && !q.doubt;
}

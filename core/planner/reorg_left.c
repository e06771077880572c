/* Why a VM is not where the goal wants it: of all hosts the one that comes nearest
 * to taking it says what is in the way. */
#include <stdlib.h>

#include "core/base/mem.h"
#include "core/planner/reorg_priv.h"

/* The nearer a host is to taking it, the later in this list. */
static const enum left_why whys[] = {
	[SEAT_CLOSED] = LEFT_HOSTS, [SEAT_FORBIDDEN] = LEFT_HOSTS,
	[SEAT_STAYS] = LEFT_NEVER, [SEAT_MEMORY] = LEFT_MEMORY,
	[SEAT_VCPUS] = LEFT_VCPUS, [SEAT_GROUP] = LEFT_GROUP,
	[SEAT_OK] = LEFT_ORDER,
};

static bool
is_nearer(const struct left *a, const struct left *b)
{
	static const int rank[] = { [LEFT_HOSTS] = 0, [LEFT_NEVER] = 1,
		[LEFT_KIND] = 1, [LEFT_LATER] = 1,
		[LEFT_MEMORY] = 2, [LEFT_VCPUS] = 3, [LEFT_GROUP] = 4,
		[LEFT_REFUSED] = 5, [LEFT_ORDER] = 6, [LEFT_SACRIFICED] = 7 };

	if (b->host == FLEET_NONE || rank[a->why] != rank[b->why])
		return b->host == FLEET_NONE || rank[a->why] > rank[b->why];
	return a->number > b->number;
}

static struct left
judge(const struct seats *end, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &end->f->vms[vm];
	enum seat_no no = seats_judge(end, vm, host);
	struct left l = { .vm = vm, .host = host, .whom = FLEET_NONE,
		.group = FLEET_NONE, .why = whys[no] };

	if ((no == SEAT_FORBIDDEN || no == SEAT_STAYS) &&
	    fleet_refusal(v, host) != NULL)
		l.why = LEFT_REFUSED;
	if (l.why == LEFT_NEVER && v->live)
		l.why = LEFT_KIND;
	if (end->from[vm] != FLEET_NONE && !v->live && !v->cold)
		l.why = v->not_before != NULL ? LEFT_LATER : LEFT_NEVER;
	if (l.why == LEFT_MEMORY) {
		l.number = end->free_kb[host] > 0 ? end->free_kb[host] : 0;
		l.need_kb = seats_kb(end, vm, host);
	} else if (l.why == LEFT_VCPUS)
		l.number = end->free_vcpus[host];
	else if (l.why == LEFT_GROUP)
		l.group = seats_group_no(end, vm, host, true);
	return l;
}

static uint32_t
stopped_for(const struct reorg *r, uint32_t vm)
{
	for (size_t i = r->n; i-- > 0;)
		if (r->v[i].vm == vm)
			return r->v[i].whom;
	return FLEET_NONE;
}

static struct left
explain(const struct reorg *r, const struct seats *end, uint32_t vm)
{
	struct left best = { .vm = vm, .why = LEFT_HOSTS, .host = FLEET_NONE,
		.whom = FLEET_NONE, .group = FLEET_NONE };

	if ((end->part[vm] & SEATS_HELD) != 0) {
		best.why = LEFT_LATER;
		return best;
	}
	if ((end->part[vm] & SEATS_HOMING) != 0 &&
	    end->at[vm] != FLEET_NONE) {
		best = judge(end, vm, end->f->vms[vm].prefer[0]);
		best.home = true;
		return best;
	}
	if (end->at[vm] == FLEET_NONE && end->from[vm] != FLEET_NONE) {
		best.why = LEFT_SACRIFICED;
		best.whom = stopped_for(r, vm);
		return best;
	}
	for (uint32_t i = 0; i < end->f->nhosts; i++) {
		struct left l = judge(end, vm, i);

		if (i != end->at[vm] && is_nearer(&l, &best))
			best = l;
	}
	return best;
}

static bool
is_left(const struct seats *end, uint32_t vm)
{
	uint32_t at = end->at[vm];

	if ((end->part[vm] & SEATS_HELD) != 0)
		return true;
	if ((end->part[vm] & SEATS_CARED) == 0)
		return false;
	return at == FLEET_NONE || end->drained[at] ||
	    ((end->part[vm] & SEATS_HOMING) != 0 &&
	    at != end->f->vms[vm].prefer[0]);
}

void
reorg_judge_left(struct reorg *r, const struct seats *end)
{
	for (unsigned p = 1; p <= 9; p++)
		for (uint32_t i = 0; i < end->f->nvms; i++) {
			if (end->f->vms[i].priority != p || !is_left(end, i))
				continue;
			r->left = x_grow(r->left, r->nleft, &r->left_cap,
			    sizeof *r->left);
			r->left[r->nleft++] = explain(r, end, i);
		}
}

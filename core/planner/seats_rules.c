/* What the rules say of an assignment: where a VM may come, whether it may be moved
 * or stopped for that, and what is wrong with where it is. One that may be stopped
 * only for a more important one is judged by who has come to where it belongs: how
 * the assignment was found does not count. */
#include "core/planner/seats.h"

enum { SUCCESSION = 3 }; /* so many may make room one for the other */

/* --- Where it may be ------------------------------------------------------ */

bool
seats_cold(const struct seats *s, uint32_t vm)
{
	return s->f->vms[vm].cold &&
	    (!s->gentle || (s->part[vm] & SEATS_NAMED) != 0);
}

bool
seats_yields(const struct seats *s, uint32_t vm)
{
	return s->f->vms[vm].expendable && !s->gentle &&
	    (s->part[vm] & SEATS_NAMED) == 0;
}

bool
seats_may_be_left(const struct seats *s, uint32_t vm)
{
	return s->from[vm] == FLEET_NONE || seats_yields(s, vm) ||
	    (s->f->vms[vm].expendable && !s->gentle &&
	    s->f->vms[vm].ngroups > 0);
}

/* Whether a member of the group, other than vm, is on a host but not on that
 * one. */
static bool
is_elsewhere(const struct seats *s, const struct fleet_group *g, uint32_t vm,
    uint32_t host)
{
	for (size_t i = 0; i < g->n; i++) {
		uint32_t at = s->at[g->vms[i]];

		if (g->vms[i] != vm && at != FLEET_NONE && at != host)
			return true;
	}
	return false;
}

static uint32_t
count_there(const struct seats *s, uint32_t group, uint32_t vm, uint32_t host)
{
	return s->members[group * s->f->nhosts + host] - (s->at[vm] == host);
}

uint32_t
seats_group_no(const struct seats *s, uint32_t vm, uint32_t host,
    bool together)
{
	const struct fleet_vm *v = &s->f->vms[vm];

	for (size_t i = 0; i < v->ngroups; i++) {
		const struct fleet_group *g = &s->f->groups[v->groups[i]];

		if (g->hard && (g->apart ?
		    count_there(s, v->groups[i], vm, host) > 0 :
		    together && is_elsewhere(s, g, vm, host)))
			return v->groups[i];
	}
	return FLEET_NONE;
}

enum seat_no
seats_judge(const struct seats *s, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];

	if (!s->open[host])
		return SEAT_CLOSED;
	if (!fleet_allows(v, host))
		return SEAT_FORBIDDEN;
	if (s->at[vm] == host)
		return SEAT_OK;
	if (s->from[vm] != FLEET_NONE && s->from[vm] != host &&
	    !seats_live(s->f, vm, s->from[vm], host) &&
	    !seats_cold(s, vm) && !(v->live && (seats_yields(s, vm) ||
	    (seats_may_be_left(s, vm) && seats_drawn_to(s, vm) == host))))
		return SEAT_STAYS;
	if (seats_kb(s, vm, host) > s->free_kb[host])
		return SEAT_MEMORY;
	if (v->vcpus > s->free_vcpus[host])
		return SEAT_VCPUS;
	return v->ngroups > 0 && seats_group_no(s, vm, host, true) != FLEET_NONE ?
	    SEAT_GROUP : SEAT_OK;
}

bool
seats_may_stay(const struct seats *s, uint32_t vm)
{
	const struct fleet_vm *v = &s->f->vms[vm];
	uint32_t from = s->from[vm];
	bool new = false;

	for (uint32_t w = s->first[from]; w != FLEET_NONE; w = s->next[w]) {
		if (s->from[w] == from)
			continue;
		if (v->ngroups > 0 && fleet_apart(s->f, vm, w))
			return false;
		new = true;
	}
	return !new || s->at[vm] == from ||
	    (seats_kb(s, vm, from) <= s->free_kb[from] &&
	    v->vcpus <= s->free_vcpus[from]);
}

/* --- For whose sake ------------------------------------------------------- */

uint32_t
seats_successor(const struct seats *s, uint32_t vm)
{
	const struct fleet *f = s->f;
	uint32_t from = s->from[vm], best = FLEET_NONE;

	if (from == FLEET_NONE)
		return FLEET_NONE;
	for (uint32_t w = s->first[from]; w != FLEET_NONE; w = s->next[w])
		if (s->from[w] != from && (best == FLEET_NONE ||
		    f->vms[w].priority < f->vms[best].priority ||
		    (f->vms[w].priority == f->vms[best].priority && w < best)))
			best = w;
	return best;
}

static bool serves(const struct seats *s, uint32_t vm, unsigned priority,
    unsigned depth);

/* Where a rule wants it to be because one that it has to be together with has come
 * there, for the sake of somebody more important than that; or FLEET_NONE. */
static uint32_t
drawn_to(const struct seats *s, uint32_t vm, unsigned priority, unsigned depth)
{
	const struct fleet_vm *v = &s->f->vms[vm];

	for (size_t i = 0; i < v->ngroups; i++) {
		const struct fleet_group *g = &s->f->groups[v->groups[i]];

		for (size_t k = 0; g->hard && !g->apart && k < g->n; k++) {
			uint32_t w = g->vms[k], at = s->at[w];

			if (w != vm && at != FLEET_NONE && at != s->from[w] &&
			    at != s->from[vm] && serves(s, w, priority, depth))
				return at;
		}
	}
	return FLEET_NONE;
}

uint32_t
seats_drawn_to(const struct seats *s, uint32_t vm)
{
	return drawn_to(s, vm, s->f->vms[vm].priority, SUCCESSION);
}

/* Whether it could be brought there, were there room. */
static bool
may_follow(const struct seats *s, uint32_t vm, uint32_t host)
{
	return s->open[host] && fleet_allows(&s->f->vms[vm], host) &&
	    (seats_cold(s, vm) || seats_live(s->f, vm, s->from[vm], host));
}

/* Whether those who have come to where it belongs, for the sake of somebody more
 * important than that, leave no room for it there: others do not count. It belongs
 * where it ran, or where it is drawn to. */
static bool
is_ousted(const struct seats *s, uint32_t vm, unsigned priority, unsigned depth)
{
	const struct fleet_vm *vms = s->f->vms;
	uint32_t host = drawn_to(s, vm, priority, depth);
	bool any = false, apart = false;
	int64_t kb, vcpus;

	if (host != FLEET_NONE && (s->at[vm] != FLEET_NONE ||
	    !may_follow(s, vm, host)))
		return true;
	host = host != FLEET_NONE ? host : s->from[vm];
	kb = s->free_kb[host] - seats_kb(s, vm, host);
	vcpus = (int64_t)s->free_vcpus[host] - vms[vm].vcpus;
	for (uint32_t w = s->first[host]; w != FLEET_NONE; w = s->next[w]) {
		if (s->from[w] == host)
			continue;
		if (serves(s, w, priority, depth)) {
			any = true;
			apart = apart || fleet_apart(s->f, vm, w);
		} else {
			kb += seats_kb(s, w, host);
			vcpus += vms[w].vcpus;
		}
	}
	return any && (kb < 0 || vcpus < 0 || apart);
}

/* The goal is about it, or about one that it has to be together with. */
static bool
is_named_for(const struct seats *s, uint32_t vm, unsigned priority)
{
	const struct fleet_vm *vms = s->f->vms, *v = &vms[vm];

	if ((s->part[vm] & SEATS_NAMED) != 0 && v->priority < priority)
		return true;
	for (size_t i = 0; i < v->ngroups; i++) {
		const struct fleet_group *g = &s->f->groups[v->groups[i]];

		for (size_t k = 0; g->hard && !g->apart && k < g->n; k++)
			if ((s->part[g->vms[k]] & SEATS_NAMED) != 0 &&
			    s->at[g->vms[k]] == s->at[vm] &&
			    vms[g->vms[k]].priority < priority)
				return true;
	}
	return false;
}

/* That, or it had to make room itself. */
static bool
serves(const struct seats *s, uint32_t vm, unsigned priority, unsigned depth)
{
	return is_named_for(s, vm, priority) ||
	    ((s->part[vm] & SEATS_NAMED) == 0 && depth > 0 &&
	    is_ousted(s, vm, priority, depth - 1));
}

bool
seats_serves(const struct seats *s, uint32_t vm, unsigned priority)
{
	return serves(s, vm, priority, SUCCESSION);
}

/* Whether all that the goal is about, and that come somewhere, are more important:
 * which one somebody was in the way of is not seen in the end. */
static bool
is_below_all(const struct seats *s, unsigned priority)
{
	bool any = false;

	for (uint32_t i = 0; i < s->f->nvms; i++) {
		if ((s->part[i] & SEATS_NAMED) == 0 ||
		    s->at[i] == FLEET_NONE || s->at[i] == s->from[i])
			continue;
		if (s->f->vms[i].priority >= priority)
			return false;
		any = true;
	}
	return any;
}

bool
seats_may_stop(const struct seats *s, uint32_t vm)
{
	unsigned priority = s->f->vms[vm].priority;

	return (s->at[vm] != FLEET_NONE && seats_cold(s, vm)) ||
	    (seats_may_be_left(s, vm) && (s->at[vm] == s->from[vm] ?
	    is_below_all(s, priority) :
	    is_ousted(s, vm, priority, SUCCESSION)));
}

bool
seats_is_lawful(const struct seats *s, uint32_t vm)
{
	uint32_t from = s->from[vm], at = s->at[vm];

	return from == FLEET_NONE || from == at ||
	    (at != FLEET_NONE && seats_live(s->f, vm, from, at)) ||
	    seats_may_stop(s, vm);
}

/* --- What is against a rule ----------------------------------------------- */

bool
seats_is_wrong(const struct seats *s, uint32_t vm)
{
	uint32_t at = s->at[vm];

	return at != FLEET_NONE && s->open[at] &&
	    (!fleet_allows(&s->f->vms[vm], at) ||
	    seats_group_no(s, vm, at, true) != FLEET_NONE);
}

bool
seats_is_together(const struct seats *s, const struct fleet_group *g)
{
	uint32_t at = FLEET_NONE;
	bool torn = false, changed = false;

	for (size_t i = 0; g->hard && !g->apart && i < g->n; i++) {
		uint32_t x = s->at[g->vms[i]];

		if (x == FLEET_NONE)
			continue;
		torn |= at != FLEET_NONE && x != at;
		changed |= x != s->from[g->vms[i]];
		at = x;
	}
	return !torn || !changed;
}

/* Pairs that it would be in against a soft group's will. */
static uint32_t
soft_pairs(const struct seats *s, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];
	uint32_t n = 0;

	for (size_t i = 0; i < v->ngroups; i++) {
		const struct fleet_group *g = &s->f->groups[v->groups[i]];
		uint32_t there = count_there(s, v->groups[i], vm, host);

		if (g->hard)
			continue;
		if (g->apart) {
			n += there;
			continue;
		}
		for (size_t k = 0; k < g->n; k++)
			n += g->vms[k] != vm && s->at[g->vms[k]] != FLEET_NONE;
		n -= there;
	}
	return n;
}

uint32_t
seats_soft(const struct seats *s, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];

	return (v->nprefer > 0 ? fleet_rank(v, host) : 0) +
	    (v->ngroups > 0 ? soft_pairs(s, vm, host) : 0);
}

/* All that few VMs can be brought to, nearest first, until it is what is wanted. A
 * state is where each VM that runs is, four bits for each; those that do not run yet
 * come in the end, for they only take room.
 *
 * VMs are interrupted as rarely as possible: at first only who has to be, then one
 * more, then all that may. */
#include "core/planner/detour.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"

enum {
	VMS_MAX = 10, HOSTS_MAX = 15,
	OFF = 15,           /* instead of a host */
	STATES = 1 << 14,
	SLOTS = 2 * STATES, /* of the table in which they are found again */
};

#define NO_STATE UINT32_MAX

struct state {
	uint64_t at;
	uint32_t before;
	uint32_t next;  /* in its queue */
	uint32_t moves; /* of VMs that run, to get there */
	bool done;
};

struct queue {
	uint32_t first, last;
};

struct detour {
	const struct seats *goal;
	struct seats *now;
	uint32_t vms[VMS_MAX];
	size_t n;
	unsigned may_stop; /* VMs, bits */
	uint64_t end;
	struct state *v;
	uint32_t nstates;
	long looked;            /* of all searches */
	bool doubt;             /* not all VMs that may be stopped were let */
	uint32_t *slots;
	struct queue near, far; /* as many moves as at hand; one more */
};

static uint32_t
place(uint64_t at, size_t i)
{
	return at >> (4 * i) & 15;
}

static uint64_t
with(uint64_t at, size_t i, uint32_t to)
{
	return (at & ~(UINT64_C(15) << (4 * i))) | (uint64_t)to << (4 * i);
}

static uint32_t
number(uint32_t host)
{
	return host == FLEET_NONE ? OFF : host;
}

/* --- Who ------------------------------------------------------------------------ */

static bool
must_stop(const struct detour *d, uint32_t vm)
{
	uint32_t from = d->now->at[vm], to = d->goal->at[vm];

	return from != to && (to == FLEET_NONE ||
	    !seats_live(d->goal->f, vm, from, to));
}

/* False: there are too many. */
static bool
list_vms(struct detour *d)
{
	const struct fleet *f = d->goal->f;

	for (uint32_t i = 0; i < f->nvms; i++) {
		if (d->now->at[i] == FLEET_NONE ||
		    (d->now->at[i] == d->goal->at[i] && (d->goal->still ||
		    !(f->vms[i].live || seats_may_stop(d->goal, i)))))
			continue;
		if (d->n == VMS_MAX)
			return false;
		d->end = with(d->end, d->n, number(d->goal->at[i]));
		d->vms[d->n++] = i;
	}
	return f->nhosts <= HOSTS_MAX;
}

/* --- States --------------------------------------------------------------------- */

static void
put_last(struct detour *d, struct queue *q, uint32_t state)
{
	d->v[state].next = NO_STATE;
	if (q->first == NO_STATE)
		q->first = state;
	else
		d->v[q->last].next = state;
	q->last = state;
}

static uint32_t *
slot_of(const struct detour *d, uint64_t at)
{
	uint32_t i = (uint32_t)((at * UINT64_C(0x9e3779b97f4a7c15)) >> 40) %
	    SLOTS;

	while (d->slots[i] != NO_STATE && d->v[d->slots[i]].at != at)
		i = (i + 1) % SLOTS;
	return &d->slots[i];
}

static void
reach(struct detour *d, uint64_t at, uint32_t before, uint32_t moves)
{
	uint32_t *slot = slot_of(d, at), i = *slot;
	bool near = before == NO_STATE || moves == d->v[before].moves;

	if (d->nstates == STATES || (i != NO_STATE && d->v[i].moves <= moves))
		return;
	if (i != NO_STATE)
		d->v[i].done = true; /* it waits among those that are farther */
	i = *slot = d->nstates++;
	d->v[i] = (struct state){ .at = at, .before = before, .moves = moves };
	put_last(d, near ? &d->near : &d->far, i);
}

static void
look_at(struct detour *d, uint32_t state)
{
	const struct fleet *f = d->goal->f;
	uint64_t at = d->v[state].at;
	uint32_t moves = d->v[state].moves;

	d->looked++;
	for (size_t i = 0; i < d->n; i++) {
		uint32_t is = place(at, i);

		seats_put(d->now, d->vms[i], is == OFF ? FLEET_NONE : is);
	}
	for (size_t i = 0; i < d->n; i++) {
		uint32_t vm = d->vms[i], is = place(at, i);
		uint32_t to = place(d->end, i);

		if (is == OFF) {
			if (to != OFF && fleet_allows(&f->vms[vm], to) &&
			    route_may_come(d->now, vm, to))
				reach(d, with(at, i, to), state, moves +
				    (to != d->now->from[vm]));
			continue;
		}
		if ((d->may_stop >> i & 1) != 0)
			reach(d, with(at, i, OFF), state, moves);
		for (uint32_t h = 0; h < f->nhosts; h++)
			if (h != is && seats_live(f, vm, is, h) &&
			    fleet_allows(&f->vms[vm], h) &&
			    route_may_come(d->now, vm, h))
				reach(d, with(at, i, h), state, moves + 1);
	}
}

/* The state that is wanted, or NO_STATE. */
static uint32_t
search(struct detour *d, uint64_t begin)
{
	memset(d->slots, 0xff, SLOTS * sizeof *d->slots);
	d->nstates = 0;
	d->near.first = d->far.first = NO_STATE;
	reach(d, begin, NO_STATE, 0);
	while (d->near.first != NO_STATE || d->far.first != NO_STATE) {
		uint32_t i;

		if (d->near.first == NO_STATE) {
			d->near = d->far;
			d->far.first = NO_STATE;
		}
		i = d->near.first;
		d->near.first = d->v[i].next;
		if (d->v[i].done)
			continue;
		if (d->v[i].at == d->end)
			return i;
		look_at(d, i);
	}
	return NO_STATE;
}

/* Of VMs one of which has to be interrupted, the one that saves most moves; none
 * of them: all. */
static unsigned
whom_to_stop(struct detour *d, uint64_t begin, unsigned must, unsigned may)
{
	uint32_t least = UINT32_MAX;
	unsigned best = may;

	for (size_t i = 0; i < d->n && d->nstates < STATES; i++) {
		uint32_t found;

		d->may_stop = must | (may & 1U << i);
		found = d->may_stop != must ? search(d, begin) : NO_STATE;
		if (found != NO_STATE && d->v[found].moves < least) {
			least = d->v[found].moves;
			best = 1U << i;
		}
	}
	return must | best;
}

static uint32_t
search_gently(struct detour *d, uint64_t begin)
{
	unsigned must = 0, may = 0;
	uint32_t found;

	for (size_t i = 0; i < d->n; i++) {
		may |= (unsigned)(seats_may_stop(d->goal, d->vms[i]) &&
		    seats_may_pause(d->now, d->vms[i],
		    d->goal->at[d->vms[i]])) << i;
		must |= (unsigned)must_stop(d, d->vms[i]) << i;
	}
	d->may_stop = must;
	found = search(d, begin);
	if (found != NO_STATE || (may & ~must) == 0 || d->nstates == STATES)
		return found;
	d->doubt = true;
	d->may_stop = whom_to_stop(d, begin, must, may);
	return search(d, begin);
}

/* --- The way -------------------------------------------------------------------- */

static void
add_leg(const struct detour *d, struct route *r, size_t i, uint32_t from,
    uint32_t to)
{
	uint32_t vm = d->vms[i];
	struct leg *last = r->n > 0 ? &r->v[r->n - 1] : NULL;
	struct leg l = { .vm = vm, .from = from == OFF ? FLEET_NONE : from,
		.to = to == OFF ? FLEET_NONE : to };

	if (from == OFF && last != NULL && last->vm == vm &&
	    seats_cold(d->goal, vm)) {
		last->to = l.to;
		last->aside = false;
		return;
	}
	l.live = from != OFF && to != OFF;
	l.aside = l.to != d->goal->at[vm] &&
	    (to != OFF || seats_cold(d->goal, vm));
	*X_APPEND(r->v, r->n, r->cap) = l;
}

static void
trace(const struct detour *d, struct route *r, uint32_t state)
{
	uint32_t before = d->v[state].before;

	if (before == NO_STATE)
		return;
	trace(d, r, before);
	for (size_t i = 0; i < d->n; i++) {
		uint32_t from = place(d->v[before].at, i);
		uint32_t to = place(d->v[state].at, i);

		if (from != to)
			add_leg(d, r, i, from, to);
	}
}

bool
detour_find(struct route *r, const struct seats *goal, struct seats *now)
{
	struct detour d = { .goal = goal, .now = now };
	size_t mark = seats_mark(now);
	uint32_t found = NO_STATE;
	uint64_t begin = 0;

	if (!list_vms(&d)) {
		r->doubt = true;
		return false;
	}
	for (size_t i = 0; i < d.n; i++)
		begin = with(begin, i, now->at[d.vms[i]]);
	d.v = x_malloc(STATES * sizeof *d.v);
	d.slots = x_malloc(SLOTS * sizeof *d.slots);
	found = search_gently(&d, begin);
	r->looked += d.looked;
	r->doubt |= d.doubt || d.nstates == STATES;
	seats_undo(now, mark);
	if (found != NO_STATE)
		trace(&d, r, found);
	x_free(d.v);
	x_free(d.slots);
	return found != NO_STATE;
}

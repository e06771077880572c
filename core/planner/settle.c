/* Hosts for VMs that need one. First the easy way: the most important and largest
 * one first, each where it leaves the cluster most even. When that leaves some
 * over, the same once more with every host filled up before the next is begun, and
 * then all at once.
 * For those that are still left, core/planner/settle_room.c makes room. In the end nobody
 * stays moved or stopped for nothing. */
#include "core/planner/settle_priv.h"

#include <stdlib.h>

#include "core/planner/gather.h"
#include "core/base/mem.h"
#include "core/planner/packing.h"

enum { POLISH_ROUNDS = 4 };

/* --- Whose turn it is ------------------------------------------------------- */

struct claim {
	uint32_t vm;
	uint8_t priority;
	int64_t kb;
	int32_t vcpus;
};

static int
claim_cmp(const void *x, const void *y)
{
	const struct claim *a = x, *b = y;

	if (a->priority != b->priority)
		return a->priority < b->priority ? -1 : 1;
	if (a->kb != b->kb)
		return a->kb > b->kb ? -1 : 1;
	if (a->vcpus != b->vcpus)
		return a->vcpus > b->vcpus ? -1 : 1;
	return a->vm < b->vm ? -1 : a->vm > b->vm;
}

void
settle_sort(const struct seats *s, uint32_t *vms, size_t n)
{
	struct claim *v = x_malloc((n + 1) * sizeof *v);

	for (size_t i = 0; i < n; i++) {
		const struct fleet_vm *vm = &s->f->vms[vms[i]];

		v[i] = (struct claim){ vms[i], vm->priority,
			seats_kb(s, vms[i], s->from[vms[i]]), vm->vcpus };
	}
	qsort(v, n, sizeof *v, claim_cmp);
	for (size_t i = 0; i < n; i++)
		vms[i] = v[i].vm;
	x_free(v);
}

/* --- The easy way ----------------------------------------------------------- */

/* Also for those that have to be together with it and have no host either: their
 * room is needed on the same one. */
static bool
has_room(const struct seats *s, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];
	int64_t kb = s->free_kb[host] - seats_kb(s, vm, host);
	int64_t vcpus = (int64_t)s->free_vcpus[host] - v->vcpus;

	for (size_t i = 0; kb >= 0 && vcpus >= 0 && i < v->ngroups; i++) {
		const struct fleet_group *g = &s->f->groups[v->groups[i]];

		for (size_t k = 0; !g->apart && g->hard && k < g->n; k++) {
			uint32_t w = g->vms[k];

			if (w == vm || s->at[w] != FLEET_NONE ||
			    (s->part[w] & SEATS_NAMED) == 0)
				continue;
			kb -= seats_kb(s, w, host);
			vcpus -= s->f->vms[w].vcpus;
		}
	}
	return kb >= 0 && vcpus >= 0;
}

struct offer {
	uint32_t host, soft;
	int64_t price;
};

static bool
is_better(const struct offer *a, const struct offer *b)
{
	if (b->host == FLEET_NONE || a->soft != b->soft)
		return b->host == FLEET_NONE || a->soft < b->soft;
	return a->price < b->price;
}

static bool
is_astray(const struct seats *s, uint32_t vm, uint32_t host)
{
	return (s->part[vm] & SEATS_HOMING) != 0 &&
	    host != s->f->vms[vm].prefer[0];
}

/* What moving it costs, before soft rules: 0 where it was or when it did not
 * run, 1 live, 2 cold. */
static uint32_t
passage_cost(const struct seats *s, uint32_t vm, uint32_t host)
{
	uint32_t from = s->from[vm];

	return from == FLEET_NONE || from == host ? 0 :
	    seats_live(s->f, vm, from, host) ? 1 : 2;
}

static uint32_t
find_host(const struct seats *s, uint32_t vm, bool tight)
{
	struct offer best = { FLEET_NONE, 0, 0 };

	for (uint32_t i = 0; i < s->f->nhosts; i++) {
		struct offer o = { i, 0, 0 };

		if (!has_room(s, vm, i) || seats_judge(s, vm, i) != SEAT_OK)
			continue;
		o.soft = (is_astray(s, vm, i) ? 1U << 30 : 0) +
		    (passage_cost(s, vm, i) << 28);
		o.soft += tight ? 0 : seats_soft(s, vm, i);
		o.price = tight ? s->free_kb[i] : seats_uneven(s, vm, i);
		if (is_better(&o, &best))
			best = o;
	}
	return best.host;
}

uint32_t
settle_host(const struct seats *s, uint32_t vm)
{
	return find_host(s, vm, false);
}

bool
settle_put_back(struct seats *s, uint32_t vm)
{
	uint32_t from = s->from[vm];

	if (from != FLEET_NONE && s->at[vm] != from && !seats_may_stay(s, vm))
		return false;
	seats_put(s, vm, from);
	return true;
}

/* Which of equally important ones comes first, and where it is put. */
enum manner { EVEN, TIGHT, TIGHT_SMALL_FIRST, MANNERS };

static void
seat(struct seats *s, uint32_t vm, bool tight)
{
	uint32_t host;

	if ((s->part[vm] & SEATS_HOMING) != 0) {
		host = s->f->vms[vm].prefer[0];
		if (seats_judge(s, vm, host) == SEAT_OK)
			seats_put(s, vm, host);
		if (s->at[vm] != FLEET_NONE)
			return;
	}
	host = find_host(s, vm, tight);
	if (host != FLEET_NONE)
		seats_put(s, vm, host);
	else
		settle_put_back(s, vm);
}

/* The end of those from i on that are as important as vms[i]. */
static size_t
end_of_class(const struct settling *t, size_t i)
{
	const struct fleet_vm *vms = t->s->f->vms;
	size_t end = i;

	while (end < t->n &&
	    vms[t->vms[end]].priority == vms[t->vms[i]].priority)
		end++;
	return end;
}

/* Those that have to be where it is now come at once, before the room is taken. */
static void
seat_fellows(struct seats *s, uint32_t vm)
{
	const struct fleet_vm *v = &s->f->vms[vm];

	for (size_t i = 0; i < v->ngroups && s->at[vm] != FLEET_NONE; i++) {
		const struct fleet_group *g = &s->f->groups[v->groups[i]];

		for (size_t k = 0; !g->apart && g->hard && k < g->n; k++)
			if (s->at[g->vms[k]] == FLEET_NONE &&
			    (s->part[g->vms[k]] & SEATS_NAMED) != 0 &&
			    seats_judge(s, g->vms[k], s->at[vm]) == SEAT_OK)
				seats_put(s, g->vms[k], s->at[vm]);
	}
}

static void
seat_all(struct settling *t, enum manner manner)
{
	size_t end;

	for (size_t i = 0; i < t->n; i++)
		if (!is_astray(t->s, t->vms[i], t->s->at[t->vms[i]]))
			seats_put(t->s, t->vms[i], FLEET_NONE);
	for (size_t i = 0; i < t->n; i = end) {
		end = end_of_class(t, i);
		for (size_t k = i; k < end; k++) {
			uint32_t vm = t->vms[manner == TIGHT_SMALL_FIRST ?
			    end - 1 - (k - i) : k];

			seat(t->s, vm, manner != EVEN);
			if (t->s->f->vms[vm].ngroups > 0)
				seat_fellows(t->s, vm);
		}
	}
}

/* --- All of it -------------------------------------------------------------- */

static bool
is_settled(const struct seats *s, uint32_t vm)
{
	uint32_t at = s->at[vm];

	return at != FLEET_NONE && !s->drained[at] && !is_astray(s, vm, at);
}

/* Each of them once more, now that it is known where the others are. */
static void
polish(struct settling *t)
{
	bool better = true;

	for (unsigned r = 0; better && r < POLISH_ROUNDS; r++) {
		better = false;
		for (size_t i = 0; i < t->n; i++) {
			struct reorg_cost was = t->s->cost;
			size_t mark = seats_mark(t->s);
			uint32_t at = t->s->at[t->vms[i]], to;

			if (at == FLEET_NONE)
				continue;
			seats_put(t->s, t->vms[i], FLEET_NONE);
			to = find_host(t->s, t->vms[i], false);
			seats_put(t->s, t->vms[i], to != FLEET_NONE ? to : at);
			if (reorg_cost_cmp(&t->s->cost, &was) < 0)
				better = true;
			else
				seats_undo(t->s, mark);
		}
	}
}

/* Back with the one, or with all of its group that came or went. */
static bool
mend_vm(struct seats *s, uint32_t vm)
{
	return seats_is_lawful(s, vm) || settle_put_back(s, vm);
}

static bool
mend_group(struct seats *s, const struct fleet_group *g)
{
	bool ok = true;

	if (seats_is_together(s, g))
		return true;
	for (size_t i = 0; i < g->n; i++)
		ok = settle_put_back(s, g->vms[i]) && ok;
	return ok;
}

bool
settle_mend(struct seats *s, size_t mark)
{
	size_t end = seats_mark(s);
	bool ok = true;

	for (size_t i = mark; i < end; i++)
		ok = mend_vm(s, s->log[i].vm) && ok;
	for (size_t i = 0; i < s->f->ngroups; i++)
		ok = mend_group(s, &s->f->groups[i]) && ok;
	if (!ok)
		seats_undo(s, mark);
	return seats_mark(s) == end;
}

bool
settle_is_lawful(const struct seats *s, size_t mark)
{
	for (size_t i = mark; i < seats_mark(s); i++)
		if (!seats_is_lawful(s, s->log[i].vm))
			return false;
	for (size_t i = 0; i < s->f->ngroups; i++)
		if (!seats_is_together(s, &s->f->groups[i]))
			return false;
	return true;
}

bool
settle_spare(struct seats *s, size_t mark)
{
	size_t end = seats_mark(s);

	for (size_t i = mark; i < end; i++) {
		uint32_t vm = s->log[i].vm;
		struct reorg_cost was = s->cost;
		size_t now = seats_mark(s);

		if (s->at[vm] != s->from[vm] && !(settle_put_back(s, vm) &&
		    reorg_cost_cmp(&s->cost, &was) < 0 &&
		    settle_is_lawful(s, mark)))
			seats_undo(s, now);
	}
	return seats_mark(s) == end;
}

static void
seat_best(struct settling *t)
{
	struct attempt best = { .n = 0 };
	size_t mark = seats_mark(t->s);

	for (enum manner i = EVEN; i < MANNERS; i++) {
		seat_all(t, i);
		if (i == EVEN || reorg_cost_cmp(&t->s->cost, &best.cost) < 0)
			settle_keep_attempt(&best, t->s, mark);
		seats_undo(t->s, mark);
		if (!reorg_cost_misses(&best.cost))
			break;
	}
	settle_use_attempt(&best, t->s);
}

/* All at once, when none of them runs and only that has a place for everybody. */
static void
pack(struct settling *t)
{
	size_t mark = seats_mark(t->s);
	long work = PACKING_WORK;
	bool missed = false;

	for (size_t i = 0; i < t->n; i++) {
		if (t->s->from[t->vms[i]] != FLEET_NONE)
			return;
		missed |= t->s->at[t->vms[i]] == FLEET_NONE;
	}
	if (!missed || t->work <= 0)
		return;
	for (size_t i = 0; i < t->n; i++)
		seats_put(t->s, t->vms[i], FLEET_NONE);
	if (packing_seat(t->s, t->vms, t->n, &work) != PACKING_FITS)
		seats_undo(t->s, mark);
}

/* Whether another one has a place now: it may have made one for the next. */
static bool
seat_more(struct settling *t)
{
	bool any = false;

	for (size_t i = 0; i < t->n && t->work > 0; i++) {
		uint32_t vm = t->vms[i];

		if (is_settled(t->s, vm))
			continue;
		seat(t->s, vm, false);
		any |= is_settled(t->s, vm) || gather(t->s, vm) ||
		    settle_make_room(t, vm);
	}
	return any;
}

void
settle(struct seats *s, const uint32_t *vms, size_t n, bool still, long work)
{
	struct settling t = { s, vms, n, still, work };
	size_t mark = seats_mark(s);

	seat_best(&t);
	pack(&t);
	while (seat_more(&t))
		;
	polish(&t);
	while (!settle_mend(s, mark))
		;
	settle_spare(s, mark);
}

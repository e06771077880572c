/* The order of steps. A VM may come to a host when there is room at that moment;
 * when several want each other's room, one of them waits elsewhere: shut down,
 * where it has to be anyway, or on a third host.
 *
 * What gets in everybody's way is the order itself: who comes first may take the
 * room that another one needed to let a third one through. So the most urgent
 * order is tried first, then one in which starts wait for moves, and for few VMs
 * all orders. */
#include "core/planner/route.h"

#include <stdlib.h>
#include <string.h>

#include "core/planner/detour.h"
#include "core/base/mem.h"

enum { ALL_ORDERS = 12 }; /* VMs: 4096 sets of them that may be done */

struct task {
	uint32_t vm, to;
	uint32_t class, urgency; /* the order in which they are tried */
	bool starts;             /* it does not run at first */
	bool done;
};

struct trip {
	struct route *r;
	const struct fleet *f;
	struct seats *goal, *now;
	size_t begin;  /* mark of now */
	bool quick;
	struct task *v;
	size_t n;
};

/* --- One step ----------------------------------------------------------------- */

bool
route_may_come(const struct seats *now, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &now->f->vms[vm];

	return host != FLEET_NONE && now->open[host] &&
	    seats_kb(now, vm, host) <= now->free_kb[host] &&
	    v->vcpus <= now->free_vcpus[host] && (v->ngroups == 0 ||
	    seats_group_no(now, vm, host, false) == FLEET_NONE);
}

static void
go(struct trip *t, uint32_t vm, uint32_t to, bool aside)
{
	struct route *r = t->r;
	uint32_t from = t->now->at[vm];

	r->v = x_grow(r->v, r->n, &r->cap, sizeof *r->v);
	r->v[r->n++] = (struct leg){ vm, from, to, from != FLEET_NONE &&
		to != FLEET_NONE && seats_live(t->f, vm, from, to), aside };
	seats_put(t->now, vm, to);
}

static bool
try_task(struct trip *t, struct task *k)
{
	uint32_t at = t->now->at[k->vm];

	if (k->done || (k->to != FLEET_NONE && !route_may_come(t->now, k->vm, k->to)))
		return false;
	/* One that only yields is not moved: it is stopped, and started. */
	if (at != FLEET_NONE && k->to != FLEET_NONE &&
	    !seats_live(t->f, k->vm, at, k->to) && !seats_cold(t->goal, k->vm))
		go(t, k->vm, FLEET_NONE, false);
	go(t, k->vm, k->to, false);
	k->done = true;
	return true;
}

/* --- Orders --------------------------------------------------------------------- */

static int
task_cmp(const void *x, const void *y)
{
	const struct task *a = x, *b = y;

	if (a->class != b->class)
		return a->class < b->class ? -1 : 1;
	if (a->urgency != b->urgency)
		return a->urgency < b->urgency ? -1 : 1;
	return a->vm < b->vm ? -1 : a->vm > b->vm;
}

/* Stops are last: only who needs the room waits for them. */
static void
sort_tasks(struct trip *t, bool movers)
{
	for (size_t i = 0; i < t->n; i++) {
		struct task *k = &t->v[i];

		k->class = k->to == FLEET_NONE ? 2 : k->starts == movers;
		k->urgency = t->f->vms[k->vm].order * 16U +
		    t->f->vms[k->vm].priority;
	}
	qsort(t->v, t->n, sizeof *t->v, task_cmp);
}

/* All that is possible, until nothing is; returns how many are left. */
static size_t
run(struct trip *t)
{
	size_t left = 0;
	bool any = true;

	for (size_t i = 0; i < t->n; i++)
		left += !t->v[i].done;
	while (any && left > 0) {
		any = false;
		for (size_t i = 0; i < t->n; i++)
			if (try_task(t, &t->v[i])) {
				any = true;
				left--;
			}
	}
	return left;
}

static void
begin_again(struct trip *t)
{
	seats_undo(t->now, t->begin);
	t->r->n = 0;
	for (size_t i = 0; i < t->n; i++)
		t->v[i].done = false;
}

/* What is free depends on who has gone, and not on the order: each set of those
 * that are done is looked at once. */
static bool
run_any_order(struct trip *t, unsigned done, unsigned char *seen)
{
	size_t legs = t->r->n;

	if (done == (1U << t->n) - 1)
		return true;
	if ((seen[done / 8] >> (done % 8) & 1) != 0)
		return false;
	seen[done / 8] |= (unsigned char)(1U << (done % 8));
	for (size_t i = 0; i < t->n; i++) {
		size_t mark = seats_mark(t->now);

		if (!try_task(t, &t->v[i]))
			continue;
		if (run_any_order(t, done | 1U << i, seen))
			return true;
		t->v[i].done = false;
		t->r->n = legs;
		seats_undo(t->now, mark);
	}
	return false;
}

/* --- Detours ---------------------------------------------------------------------- */

static bool
opens_way(const struct trip *t)
{
	for (size_t i = 0; i < t->n; i++)
		if (!t->v[i].done && t->v[i].to != FLEET_NONE &&
		    route_may_come(t->now, t->v[i].vm, t->v[i].to))
			return true;
	return false;
}

/* Whether the waiting VM can go to that host for a while, and something else can
 * go on then. */
static bool
helps_aside(struct trip *t, uint32_t vm, uint32_t host)
{
	size_t mark = seats_mark(t->now);
	bool helps;

	if (host != FLEET_NONE && (!fleet_allows(&t->f->vms[vm], host) ||
	    !seats_live(t->f, vm, t->now->at[vm], host) ||
	    !route_may_come(t->now, vm, host)))
		return false;
	seats_put(t->now, vm, host);
	helps = opens_way(t);
	seats_undo(t->now, mark);
	return helps;
}

/* By its rules it may be shut down for a while: always, or when its room is wanted
 * for the sake of a more important one. */
static bool
may_pause(const struct trip *t, const struct task *k)
{
	bool may = seats_cold(t->goal, k->vm);

	if (!seats_may_pause(t->now, k->vm, k->to))
		return false;
	for (size_t i = 0; !may && seats_yields(t->goal, k->vm) && i < t->n;
	    i++)
		may = !t->v[i].done && t->v[i].to == t->now->at[k->vm] &&
		    seats_serves(t->goal, t->v[i].vm,
		    t->f->vms[k->vm].priority);
	return may;
}

/* The cheapest way out: one that has to be shut down anyway, one that waits on a
 * third host, one that is shut down though it could go live. */
static bool
step_aside(struct trip *t)
{
	for (unsigned way = 0; way < 3; way++)
		for (size_t i = 0; i < t->n; i++) {
			const struct task *k = &t->v[i];
			uint32_t at = t->now->at[k->vm];
			bool live = at != FLEET_NONE && k->to != FLEET_NONE &&
			    seats_live(t->f, k->vm, at, k->to);

			if (k->done || at == FLEET_NONE || live != (way > 0))
				continue;
			for (uint32_t h = 0; way == 1 && h < t->f->nhosts; h++)
				if (h != at && helps_aside(t, k->vm, h)) {
					go(t, k->vm, h, true);
					return true;
				}
			if (way != 1 && may_pause(t, k) &&
			    helps_aside(t, k->vm, FLEET_NONE)) {
				go(t, k->vm, FLEET_NONE,
				    seats_cold(t->goal, k->vm));
				return true;
			}
		}
	return false;
}

/* --- All of it -------------------------------------------------------------------- */

static void
list_tasks(struct trip *t)
{
	t->v = x_calloc(t->f->nvms, sizeof *t->v);
	for (uint32_t i = 0; i < t->f->nvms; i++)
		if (t->goal->at[i] != t->now->at[i])
			t->v[t->n++] = (struct task){ .vm = i,
				.to = t->goal->at[i],
				.starts = t->now->at[i] == FLEET_NONE };
}

static size_t
run_aside(struct trip *t)
{
	size_t left;

	begin_again(t);
	left = run(t);
	for (size_t i = 0; left > 0 && i < t->n && step_aside(t); i++)
		left = run(t);
	return left;
}

/* Over any hosts, and with others that go aside; who does not run comes last. */
static size_t
run_around(struct trip *t)
{
	begin_again(t);
	if (!detour_find(t->r, t->goal, t->now))
		return t->n;
	for (size_t i = 0; i < t->r->n; i++)
		seats_put(t->now, t->r->v[i].vm, t->r->v[i].to);
	for (size_t i = 0; i < t->n; i++)
		t->v[i].done = !t->v[i].starts;
	return run(t);
}

static size_t
find_order(struct trip *t)
{
	unsigned char seen[(1 << ALL_ORDERS) / 8 + 1] = { 0 };

	sort_tasks(t, false);
	if (run(t) == 0)
		return 0;
	begin_again(t);
	if (t->n <= ALL_ORDERS && run_any_order(t, 0, seen))
		return 0;
	t->r->doubt |= t->quick;
	if (!t->quick && run_around(t) == 0)
		return 0;
	sort_tasks(t, true);
	return run_aside(t);
}

/* Those for which there is no way stay, and nobody is stopped for them. Then
 * others may have none either. */
static void
drop_stuck(struct trip *t)
{
	size_t n = 0;

	for (size_t i = 0; i < t->n; i++) {
		struct task k = t->v[i];

		if (k.done && k.to != FLEET_NONE)
			t->v[n++] = k;
	}
	begin_again(t);
	for (size_t i = n; i < t->n; i++)
		t->r->stuck++;
	t->n = n;
}

void
route_count(struct route *r, const uint32_t *ran, size_t nvms)
{
	bool *out = x_calloc(nvms + 1, sizeof *out);

	r->moves = r->interrupted = 0;
	for (size_t i = 0; i < r->n; i++) {
		const struct leg *l = &r->v[i];

		if (ran[l->vm] == FLEET_NONE)
			continue;
		r->moves += l->to != FLEET_NONE && (l->from != FLEET_NONE ||
		    l->to != ran[l->vm]);
		if (!l->live && !out[l->vm]) {
			out[l->vm] = true;
			r->interrupted++;
		}
	}
	x_free(out);
}

void
route_find(struct route *r, struct seats *goal, struct seats *now, bool quick)
{
	struct trip t = { .r = r, .f = goal->f, .goal = goal, .now = now,
		.begin = seats_mark(now), .quick = quick };

	*r = (struct route){ .v = NULL };
	list_tasks(&t);
	while (find_order(&t) > 0) {
		drop_stuck(&t);
		t.quick = true;
	}
	for (uint32_t i = 0; r->stuck > 0 && i < t.f->nvms; i++)
		seats_put(goal, i, now->at[i]);
	route_count(r, goal->from, t.f->nvms);
	x_free(t.v);
}

void
route_join(struct route *to, const struct route *a, const struct route *b,
    size_t nvms)
{
	uint32_t *start = x_malloc((nvms + 1) * sizeof *start);
	size_t n = a->n + b->n, kept = 0;

	*to = (struct route){ .v = x_calloc(n + 1, sizeof *to->v), .cap = n + 1 };
	memset(start, 0xff, (nvms + 1) * sizeof *start);
	for (uint32_t i = 0; i < n; i++) {
		struct leg *l = &to->v[i];
		uint32_t *begun;

		*l = i < a->n ? a->v[i] : b->v[i - a->n];
		begun = &start[l->vm];
		if (*begun != FLEET_NONE) {
			to->v[*begun].to = l->from = FLEET_NONE;
			l->live = false;
		}
		*begun = l->from == FLEET_NONE && l->to != FLEET_NONE ? i :
		    FLEET_NONE;
	}
	for (size_t i = 0; i < n; i++)
		if (to->v[i].from != to->v[i].to)
			to->v[kept++] = to->v[i];
	to->n = kept;
	x_free(start);
}

void
route_free(struct route *r)
{
	x_free(r->v);
	*r = (struct route){ .v = NULL };
}

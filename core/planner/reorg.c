/* A goal becomes a set of VMs that need a place; core/planner/settle.c finds one for each
 * and core/planner/route.c the way there. For small clusters core/planner/search.c looks at all
 * that could be done instead. */
#include "core/planner/reorg.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/planner/reorg_check.h"
#include "core/planner/reorg_priv.h"
#include "core/planner/search.h"
#include "core/planner/settle.h"
#include "core/planner/spread.h"

enum {
	GO_ON = 3,
	EMPTY_MAX = 4, /* hosts: without any of these it is tried as well */
};

/* --- What the goal is about --------------------------------------------------- */

bool
reorg_names_host(const struct reorg_want *want, uint32_t host)
{
	for (size_t i = 0; i < want->nhosts; i++)
		if (want->hosts[i] == host)
			return true;
	return false;
}

static bool
is_named(const struct seats *s, const struct reorg_want *want, uint32_t vm)
{
	const struct fleet_vm *v = &s->f->vms[vm];
	bool runs = s->at[vm] != FLEET_NONE;

	switch (want->goal) {
	case REORG_DOWN:
		return v->wanted && v->at != FLEET_NONE && reorg_names_host(want, v->at);
	case REORG_EVACUATE:
		return runs && reorg_names_host(want, s->at[vm]);
	case REORG_RETURN:
		if (!runs && reorg_names_host(want, v->gave_way))
			return v->wanted;
		return (runs ? fleet_home(v) != s->at[vm] :
		    v->away && v->wanted) &&
		    reorg_names_host(want, fleet_home(v));
	case REORG_START:
		return v->wanted && !runs;
	case REORG_PLACE:
		return vm == want->vm && !runs;
	case REORG_BALANCE:
	case REORG_GOALS:
		break;
	}
	return false;
}

uint32_t *
reorg_aim(struct seats *s, const struct reorg_want *want, size_t *n)
{
	uint32_t *vms = x_calloc(s->f->nvms + 1, sizeof *vms);

	for (size_t i = 0; i < want->nhosts; i++) {
		if (want->goal == REORG_DOWN)
			seats_kill(s, want->hosts[i]);
		if (want->goal == REORG_EVACUATE)
			seats_drain(s, want->hosts[i]);
	}
	s->gentle = !reorg_is_need(want->goal);
	s->still = want->still;
	*n = 0;
	for (uint32_t i = 0; i < s->f->nvms; i++) {
		const struct fleet_vm *f = &s->f->vms[i];

		if (want->goal == REORG_RETURN && reorg_names_host(want,
		    fleet_home(f)) && (s->at[i] != FLEET_NONE ||
		    is_named(s, want, i)))
			seats_set_part(s, i, SEATS_CARED | SEATS_HOMING);
		if (want->goal == REORG_DOWN && !f->wanted &&
		    s->at[i] == FLEET_NONE)
			seats_set_part(s, i, 0);
		if (!is_named(s, want, i))
			continue;
		seats_set_part(s, i, s->part[i] | SEATS_CARED | SEATS_NAMED);
		vms[(*n)++] = i;
	}
	settle_sort(s, vms, *n);
	return vms;
}

/* --- Solving -------------------------------------------------------------------- */

static struct reorg_cost
true_cost(const struct seats *s, const struct route *legs)
{
	struct reorg_cost c = s->cost;

	c.moves = legs->moves;
	c.interrupted = legs->interrupted;
	return c;
}

/* Those to whom no way leads stay, and so do all who were to move for them. True: there
 * was a way for everybody. */
static bool
find_way(struct seats *s, struct seats *now, size_t begin,
    struct reorg_cost *cost)
{
	size_t mark = seats_mark(now), stuck = 0;
	struct route legs;
	bool right;

	do {
		route_find(&legs, s, now, false);
		seats_undo(now, mark);
		*cost = true_cost(s, &legs);
		stuck += legs.stuck;
		right = legs.stuck == 0 || (settle_mend(s, begin) &&
		    settle_spare(s, begin));
		route_free(&legs);
	} while (!right);
	return stuck == 0;
}

/* As find_way, for when nobody makes room, if that is better than what s has. */
static void
find_plain(struct seats *s, struct seats *now, size_t begin,
    const uint32_t *vms, size_t n, bool still, struct reorg_cost *cost)
{
	uint32_t *at = x_malloc((s->f->nvms + 1) * sizeof *at);
	struct reorg_cost plain;

	memcpy(at, s->at, s->f->nvms * sizeof *at);
	seats_undo(s, begin);
	settle(s, vms, n, still, 0);
	find_way(s, now, begin, &plain);
	if (reorg_cost_cmp(&plain, cost) < 0)
		*cost = plain;
	else
		for (uint32_t i = 0; i < s->f->nvms; i++)
			seats_put(s, i, at[i]);
	x_free(at);
}

/* s gets the best places that are found, and what it costs to get there; true: there
 * are no better ones. */
static bool
find_places(struct seats *s, struct seats *now, const uint32_t *vms, size_t n,
    bool still, struct reorg_cost *cost)
{
	size_t begin = seats_mark(s);

	settle(s, vms, n, still, SETTLE_WORK);
	if (!find_way(s, now, begin, cost))
		find_plain(s, now, begin, vms, n, still, cost);
	return search_all(s, now, vms, n, still, cost);
}

/* The fleet as it would be with everybody where s has them. Who may not be moved and
 * was stopped is not started elsewhere. */
static void
make_then(struct fleet *then, const struct seats *s)
{
	size_t n = s->f->nvms;

	*then = *s->f;
	then->vms = x_malloc((n + 1) * sizeof *then->vms);
	memcpy(then->vms, s->f->vms, n * sizeof *then->vms);
	for (uint32_t i = 0; i < n; i++) {
		struct fleet_vm *vm = &then->vms[i];

		if (s->at[i] == FLEET_NONE && s->from[i] == FLEET_NONE)
			continue;
		vm->at = s->at[i];
		if (vm->at != FLEET_NONE)
			vm->mem_kb = seats_kb(s, i, vm->at);
		else if (!vm->live && !vm->cold)
			vm->wanted = false;
	}
}

/* Two seatings for the goal: where everybody is, and where legs lead to. */
static void
seat_both(struct seats *now, struct seats *end, const struct fleet *f,
    const struct reorg_want *want, const struct route *legs)
{
	size_t n;

	seats_init(now, f);
	seats_init(end, f);
	x_free(reorg_aim(now, want, &n));
	x_free(reorg_aim(end, want, &n));
	for (size_t i = 0; i < legs->n; i++) {
		const struct leg *l = &legs->v[i];

		if (!l->live && l->to != FLEET_NONE) {
			seats_put(end, l->vm, FLEET_NONE);
			seats_set_part(end, l->vm, end->part[l->vm] |
			    SEATS_ANEW);
		}
		seats_put(end, l->vm, l->to);
	}
}

void
reorg_of_route(struct reorg *r, const struct fleet *f,
    const struct reorg_want *want, struct route *legs)
{
	struct fleet own;
	const struct fleet *held = reorg_hold(&own, f, want);
	struct seats now, end;

	*r = (struct reorg){ .goal = want->goal };
	seat_both(&now, &end, held, want, legs);
	route_count(legs, end.from, f->nvms);
	r->cost = true_cost(&end, legs);
	reorg_schedule(r, want, legs, &now, &end);
	if (held != f && want->goal == REORG_BALANCE)
		reorg_mark_held(&end, f);
	reorg_judge_left(r, &end);
	seats_free(&now);
	seats_free(&end);
	x_free(own.vms);
}

/* --- Going on from where a plan ends ----------------------------------------------- */

/* A plan and what it costs. True: nothing is gained by looking further. */
typedef bool solver(struct route *legs, struct reorg_cost *cost,
    const struct fleet *f, const struct reorg_want *want);

/* Everybody in s to where end has them, as far as the rules allow it for who began
 * where s began. */
static void
follow(struct seats *s, const uint32_t *end)
{
	size_t mark = seats_mark(s);

	for (uint32_t i = 0; i < s->f->nvms; i++)
		seats_put(s, i, end[i]);
	while (!settle_mend(s, mark))
		;
}

/* Straight from the beginning to the end, or near it. False: there is no such way. */
static bool
go_straight(struct route *way, struct seats *s, struct seats *now,
    const uint32_t *end)
{
	size_t begin = seats_mark(now);

	follow(s, end);
	route_find(way, s, now, false);
	seats_undo(now, begin);
	return way->stuck == 0 && settle_is_lawful(s, 0);
}

/* Who went from a host that is to be empty only to be stopped stays there, unless others
 * that it belongs with have gone. */
static void
spare_stopped(struct route *way, struct seats *s)
{
	size_t n = 0;

	for (size_t i = 0; i < way->n; i++) {
		uint32_t vm = way->v[i].vm, from = s->from[vm];
		bool leaves = from != FLEET_NONE && s->drained[from];

		if (leaves && s->at[vm] == FLEET_NONE &&
		    s->f->vms[vm].ngroups == 0)
			seats_put(s, vm, from);
		if (!leaves || s->at[vm] != from)
			way->v[n++] = way->v[i];
	}
	way->n = n;
	route_count(way, s->from, s->f->nvms);
}

/* One plan after the other. For whom somebody was stopped may have gone on, so that
 * only the steps can tell whether that was right. */
static bool
go_by_steps(struct route *way, struct seats *s, const uint32_t *end,
    const struct route *legs, const struct route *more,
    const struct reorg_want *want)
{
	struct reorg r;
	struct err err;
	bool right;

	for (uint32_t i = 0; i < s->f->nvms; i++)
		seats_put(s, i, end[i]);
	route_join(way, legs, more, s->f->nvms);
	spare_stopped(way, s);
	reorg_of_route(&r, s->f, want, way);
	right = reorg_check_moves(s->f, want, &r, &err) == 0;
	reorg_free(&r);
	return right;
}

/* s is where legs lead to, and more leads on from there: *legs and *cost become those
 * of a way to there, or near it, if it is better. */
static bool
lengthen(struct route *legs, struct reorg_cost *cost, struct seats *s,
    struct seats *now, const struct route *more, const struct reorg_want *want)
{
	uint32_t *end = x_malloc((s->f->nvms + 1) * sizeof *end);
	size_t mark = seats_mark(s);
	bool better = false;

	memcpy(end, s->at, s->f->nvms * sizeof *end);
	for (size_t i = 0; i < more->n; i++)
		end[more->v[i].vm] = more->v[i].to;
	for (int by_steps = 0; by_steps < 2 && !better; by_steps++) {
		struct reorg_cost is;
		struct route way;

		better = by_steps ? go_by_steps(&way, s, end, legs, more, want) :
		    go_straight(&way, s, now, end);
		is = true_cost(s, &way);
		better = better && (want->goal == REORG_BALANCE ||
		    reorg_cost_cmp(&is, cost) < 0);
		if (better) {
			struct route was = *legs;

			*legs = way;
			legs->stuck = more->stuck;
			way = was;
			*cost = is;
		}
		seats_undo(s, mark);
		route_free(&way);
	}
	x_free(end);
	return better;
}

/* What no way leads to from here may have one from where the plan ends. */
static bool
go_on(struct route *legs, struct reorg_cost *cost, const struct fleet *f,
    const struct reorg_want *want, solver *solve)
{
	struct reorg_cost rest;
	struct seats s, now;
	struct fleet then;
	struct route more;
	bool any;

	if (legs->n == 0 || (want->goal == REORG_BALANCE ? legs->stuck == 0 :
	    !reorg_cost_misses(cost)))
		return false;
	seat_both(&now, &s, f, want, legs);
	make_then(&then, &s);
	solve(&more, &rest, &then, want);
	any = more.n > 0 && lengthen(legs, cost, &s, &now, &more, want);
	route_free(&more);
	seats_free(&s);
	seats_free(&now);
	x_free(then.vms);
	return any;
}

/* --- All of it ------------------------------------------------------------------------ */

static bool
solve_once(struct route *legs, struct reorg_cost *cost, const struct fleet *f,
    const struct reorg_want *want)
{
	bool best = want->goal == REORG_BALANCE;
	struct seats s, now;
	uint32_t *vms;
	size_t n;

	seats_init(&s, f);
	seats_init(&now, f);
	vms = reorg_aim(&s, want, &n);
	x_free(reorg_aim(&now, want, &n));
	if (want->goal == REORG_BALANCE)
		spread(&s);
	else
		best = n == 0 || find_places(&s, &now, vms, n, want->still,
		    cost);
	route_find(legs, &s, &now, false);
	*cost = true_cost(&s, legs);
	seats_free(&s);
	seats_free(&now);
	x_free(vms);
	return best;
}

static bool
solve(struct route *legs, struct reorg_cost *cost, const struct fleet *f,
    const struct reorg_want *want)
{
	bool best = solve_once(legs, cost, f, want);

	for (int i = 0; i < GO_ON && go_on(legs, cost, f, want, solve_once); i++)
		;
	return best;
}

static size_t
list_empty(const struct fleet *f, uint32_t v[EMPTY_MAX])
{
	bool *used = x_calloc(f->nhosts + 1, sizeof *used);
	size_t n = 0;

	for (size_t i = 0; i < f->nvms; i++)
		if (f->vms[i].at != FLEET_NONE)
			used[f->vms[i].at] = true;
	for (uint32_t i = 0; i < f->nhosts && n < EMPTY_MAX; i++)
		if (!used[i] && f->hosts[i].use == FLEET_OPEN)
			v[n++] = i;
	x_free(used);
	return n;
}

/* More room means more to look at, and of that one can see less. So that an empty
 * host never makes a plan worse, each is also left out. */
static void
solve_without(struct route *legs, struct reorg_cost *best,
    const struct fleet *f, const struct reorg_want *want)
{
	uint32_t empty[EMPTY_MAX];
	size_t n = list_empty(f, empty);
	struct fleet less = *f;

	less.hosts = x_malloc((f->nhosts + 1) * sizeof *less.hosts);
	for (unsigned out = 1; out < 1U << n; out++) {
		struct reorg_cost cost;
		struct route other;

		memcpy(less.hosts, f->hosts, f->nhosts * sizeof *less.hosts);
		for (size_t i = 0; i < n; i++)
			if ((out >> i & 1) != 0)
				less.hosts[empty[i]].use = FLEET_CLOSED;
		solve(&other, &cost, &less, want);
		if (reorg_cost_cmp(&cost, best) < 0) {
			struct route was = *legs;

			*best = cost;
			*legs = other;
			other = was;
		}
		route_free(&other);
	}
	x_free(less.hosts);
}

static bool
solve_all(struct route *legs, struct reorg_cost *cost, const struct fleet *f,
    const struct reorg_want *want)
{
	bool best = solve(legs, cost, f, want);

	if (!best)
		solve_without(legs, cost, f, want);
	return best;
}

void
reorg_solve(struct reorg *r, const struct fleet *f,
    const struct reorg_want *want)
{
	struct fleet own;
	const struct fleet *held = reorg_hold(&own, f, want);
	struct reorg_cost cost;
	struct route legs;

	solve_all(&legs, &cost, held, want);
	for (int i = 0; i < GO_ON && go_on(&legs, &cost, held, want, solve_all);
	     i++)
		;
	reorg_of_route(r, f, want, &legs);
	route_free(&legs);
	x_free(own.vms);
}

void
reorg_free(struct reorg *r)
{
	for (size_t i = 0; i < r->n; i++)
		x_free(r->v[i].after);
	x_free(r->v);
	x_free(r->left);
	*r = (struct reorg){ .v = NULL };
}

/* The checker of plans: that it finds each thing that can be wrong with one, and
 * that it is exact about what may overlap. Plans are written by hand here or drawn
 * at random; no planner is asked. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "core/planner/reorg_check.h"
#include "tests/lib/fleetcase.h"

enum { MOVES = 7, PLANS = 5000 };

static void
add_move(struct reorg *r, enum move_kind kind, uint32_t vm, uint32_t from,
    uint32_t to)
{
	r->v = x_reallocarray(r->v, r->n + 1, sizeof *r->v);
	r->v[r->n++] = (struct move){ .kind = kind, .vm = vm, .from = from,
		.to = to, .whom = FLEET_NONE,
		.after = x_calloc(MOVES, sizeof(uint32_t)) };
}

static void
add_after(struct reorg *r, uint32_t move)
{
	struct move *v = &r->v[r->n - 1];

	v->after[v->nafter++] = move;
}

static void
free_plan(struct reorg *r)
{
	for (size_t i = 0; i < r->n; i++)
		x_free(r->v[i].after);
	x_free(r->v);
}

/* --- Plans that are wrong ------------------------------------------------------ */

/* "KIND VM FROM TO [after N]... [for VM]", - for nowhere, with ; between. */
static void
read_plan(struct reorg *r, const struct fleet *f, const char *text)
{
	static const char *const kinds[] = { "start", "stop", "live", "cold" };
	char *copy = x_strdup(text), *rest = NULL;

	for (char *w = strtok_r(copy, " ;", &rest); w != NULL;
	    w = strtok_r(NULL, " ;", &rest)) {
		const char *arg = strtok_r(NULL, " ;", &rest);

		assert_non_null(arg);
		if (strcmp(w, "after") == 0) {
			add_after(r, (uint32_t)atoi(arg) - 1);
		} else if (strcmp(w, "for") == 0) {
			r->v[r->n - 1].whom = fleet_find_vm(f, arg);
		} else {
			const char *from = strtok_r(NULL, " ;", &rest);
			const char *to = strtok_r(NULL, " ;", &rest);
			int kind = 0;

			while (strcmp(kinds[kind], w) != 0)
				kind++;
			add_move(r, (enum move_kind)kind, fleet_find_vm(f, arg),
			    fleet_find_host(f, from), fleet_find_host(f, to));
		}
	}
	x_free(copy);
}

static const struct {
	const char *fleet, *plan, *says; /* NULL: nothing is wrong */
} plans[] = {
	{ "host a 4G: x 2G\nhost b 4G:\nplan evacuate a",
	    "live x a b", NULL },
	{ "host a 4G: x 2G\nhost b 4G:\nplan evacuate a",
	    "live x b a", "takes x from b, where it does not run" },
	{ "host a 4G: x 2G\nhost b 4G:\nplan evacuate a",
	    "start x - b", "starts x, which runs on a" },
	{ "host a 4G: x 2G\nhost b 4G:\nplan evacuate a",
	    "live x a b; live x b a", "does not wait for step 1" },
	{ "host a 4G: x 2G\nhost b 4G:\nplan evacuate a",
	    "live x a b; live x b a after 1", "a host that accepts no VMs" },
	{ "host a 4G: x 2G\nhost b 4G closed:\nplan evacuate a",
	    "live x a b", "a host that accepts no VMs" },
	{ "host a 4G: x 2G\nhost b 4G down:\nplan evacuate a",
	    "live x a b", "a host that accepts no VMs" },
	{ "host a 4G: x 2G\nhost b 4G kind=1:\nplan evacuate a",
	    "live x a b", "processors are of another kind" },
	{ "host a 4G: x 2G\nhost b 4G:\nallow a: x\nplan evacuate a",
	    "live x a b", "a host that x may not run on" },
	{ "host a 4G: x 2G\nhost b 4G:\nrefused-live b no login: x\n"
	    "plan evacuate a",
	    "live x a b", "a host that refuses it: no login" },
	{ "host a 4G: x 2G\nhost b 4G:\nrefused-live b no login: x\n"
	    "live+cold: x\nplan evacuate a",
	    "cold x a b", NULL },
	{ "host a 4G: x 2G\nhost b 4G:\nrefused b no bridge: x\n"
	    "live+cold: x\nplan evacuate a",
	    "cold x a b", "a host that x may not run on" },
	{ "host a 4G: x 2G\nhost b 4G:\nstays: x\nplan evacuate a",
	    "live x a b", "cannot migrate live" },
	{ "host a 4G: x 2G\nhost b 4G:\nplan evacuate a",
	    "cold x a b", "may only migrate live" },
	{ "host a 4G: x 2G\nhost b 4G:\ncold: x\nplan evacuate a",
	    "cold x a b", NULL },
	{ "host a 4G: x 2G\nhost b 4G:\nprefer b: x\nlater 22:00: x\n"
	    "plan return b",
	    "live x a b", "comes too early: x may be moved from 22:00 on" },
	{ "host a 4G: x 2G\nhost b 4G:\nlater 22:00: x\nplan evacuate a",
	    "live x a b", NULL },
	{ "host a 4G: x 2G\nhost b 4G: y 3G\nplan evacuate a",
	    "live x a b", "b lacks 1024 MiB of memory" },
	/* Started anew it has all its memory again. */
	{ "host a 4G: x 1G/3G\nhost b 4G: y 2G\nplan evacuate a",
	    "live x a b", NULL },
	{ "host a 4G: x 1G/3G\nhost b 4G: y 2G\ncold: x\nplan evacuate a",
	    "cold x a b", "b lacks 1024 MiB of memory" },
	{ "host a 4G: x 1G/3G\nhost b 4G: y 2G\nplan down a",
	    "start x - b", "b lacks 1024 MiB of memory" },
	{ "host a 4G: x 2G 4cpu\nhost b 4G vcpus=3:\nplan evacuate a",
	    "live x a b", "b has 1 vCPUs too many" },
	{ "host a 4G: x 2G\nhost b 4G:\noff: y 1G\nplan evacuate a",
	    "start y - b", "starts a VM that was off already, and" },
	/* The room that one leaves is there only for who waits. */
	{ "host a 4G: x 3G\nhost b 4G: y 3G\nhost c 4G:\nplan evacuate a",
	    "live y b c; live x a b", "b lacks 2048 MiB of memory" },
	{ "host a 4G: x 3G\nhost b 4G: y 3G\nhost c 4G:\nplan evacuate a",
	    "live y b c; live x a b after 1", NULL },
	/* A host with too much already takes nothing until that is gone. */
	{ "host a 4G: x 1G\nhost b 4G: y 3G, z 3G\nhost c 9G:\nplan evacuate a",
	    "live y b c; live x a b after 1", NULL },
	{ "host a 4G: x 2G\nhost b 4G: y 3G, z 3G\nhost c 9G:\nplan evacuate a",
	    "live y b c; live x a b after 1", "b lacks 1024 MiB" },
	{ "host a 4G: x 1G, w 1G\nhost b 4G: y 3G, z 2G, q 1G\nhost c 9G:\n"
	    "plan evacuate a", "live q b c; live y b c; live z b c; "
	    "live x a b after 1 after 2 after 3; live w a b after 1",
	    "step 5 (w to b) may begin when b lacks 2048 MiB" },
	{ "host a 4G: x 1G\nhost b 4G: y 3G\napart two: x y\nplan evacuate a",
	    "live x a b", "may begin while y is there, and two keeps them" },
	{ "host a 9G: x 1G\nhost b 9G: y 3G\nhost c 9G:\napart two: x y\n"
	    "plan evacuate a", "live y b c; live x a b", "while y is there" },
	{ "host a 9G: x 1G\nhost b 9G: y 3G\nhost c 9G:\napart two: x y\n"
	    "plan evacuate a", "live y b c; live x a b after 1", NULL },
	{ "host a 9G: x 1G, y 1G\nhost b 9G:\ntogether two: x y\n"
	    "plan evacuate a", "live x a b", "keeps them together" },
	{ "host a 9G: x 1G, y 1G\nhost b 9G:\ntogether two: x y\n"
	    "plan evacuate a", "live x a b; live y a b", NULL },
	/* Who gives way, and for whom. */
	{ "host a 4G: x 4G\nhost b 4G: y 4G\nplan down a",
	    "stop y b - for x; start x - b after 1", "may not be preempted" },
	{ "host a 4G: x 4G\nhost b 4G: y 4G\nexpendable: y\nplan down a",
	    "stop y b - for x; start x - b after 1", "for a more important" },
	{ "host a 4G: x 4G\nhost b 4G: y 4G\nexpendable: y\npriority 1: x\n"
	    "plan down a", "stop y b - for x", "for x, which does not need" },
	{ "host a 4G: x 4G\nhost b 4G: y 4G\nexpendable: y\npriority 1: x\n"
	    "plan down a", "stop y b - for x; start x - b after 1", NULL },
	{ "host a 4G: x 4G\nhost b 4G: y 4G\nexpendable: y\npriority 1: x\n"
	    "plan down a still", "stop y b - for x; start x - b after 1",
	    "but moving or stopping VMs to free capacity is not allowed" },
	{ "host a 4G: x 4G\nhost b 4G: y 4G\ncold: y\npriority 1: x\n"
	    "plan down a", "stop y b - for x; start x - b after 1",
	    "and does not start it again" },
	{ "host a 4G: x 2G\nhost b 4G: y 2G\nexpendable: y\npriority 1: x\n"
	    "plan down a", "start x - b; stop y b - for x",
	    "for x, which does not need" },
	/* Through others. */
	{ "host a 4G: x 4G\nhost b 4G: y 4G\nhost c 4G: z 4G\n"
	    "expendable: z\npriority 1: x\nallow b: x\nplan down a",
	    "stop z c - for x; live y b c after 1; start x - b after 2", NULL },
};

static void
finds_what_is_wrong(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof plans / sizeof plans[0]; i++) {
		struct reorg r = { .v = NULL };
		struct err err = { .kind = ERR_NONE };
		struct fleetcase c;
		int rc;

		if (fleetcase_read(&c, plans[i].fleet, &err) != 0)
			fail_msg("plan %zu: %s", i, err.msg);
		read_plan(&r, &c.f, plans[i].plan);
		rc = reorg_check_moves(&c.f, &c.want, &r, &err);
		if ((rc == 0) != (plans[i].says == NULL) ||
		    (rc != 0 && strstr(err.msg, plans[i].says) == NULL))
			fail_msg("%s\n%s\nit says: %s", plans[i].fleet,
			    plans[i].plan, err.msg);
		free_plan(&r);
		fleetcase_free(&c);
	}
}

/* --- Who starts later ----------------------------------------------------------- */

/* b starts later than a, which is ready when it answers: times in seconds. */
static void
later_ones_wait_until_ready(void **state)
{
	static const struct {
		bool gate[2];
		int64_t ready[2], begin, end;
		const char *says;
	} v[] = {
		{ { true, false }, { 30, 40 }, 30, 40, NULL },
		{ { true, false }, { 30, 39 }, 29, 39, "step 1 is ready" },
		{ { true, false }, { 10, 40 }, 30, 40, "do not wait" },
		{ { false, false }, { 10, 20 }, 10, 20, "do not wait" },
		{ { true, true }, { 30, 50 }, 30, 40, "no rule says" },
		{ { true, false }, { 30, 50 }, 30, 40, "no rule says" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof v / sizeof v[0]; i++) {
		struct reorg r = { .v = NULL, .ms = v[i].end * 1000 };
		struct err err = { .msg = "" };
		struct fleetcase c;

		assert_int_equal(fleetcase_read(&c, "host h 8G:\noff: a 1G, "
		    "b 1G\norder 1: a\nready ping 60: a, b\nplan start-all",
		    &err), 0);
		read_plan(&r, &c.f, "start a - h;start b - h");
		r.v[0].end_ms = 10000;
		r.v[1].begin_ms = v[i].begin * 1000;
		r.v[1].end_ms = v[i].end * 1000;
		for (int k = 0; k < 2; k++) {
			r.v[k].gate = v[i].gate[k];
			r.v[k].ready_ms = v[i].ready[k] * 1000;
		}
		/* What it says of its costs is wrong, and comes last. */
		assert_int_equal(reorg_check(&c.f, &c.want, &r, &err), -1);
		if (v[i].says != NULL && strstr(err.msg, v[i].says) == NULL)
			fail_msg("plan %zu: %s", i, err.msg);
		if (v[i].says == NULL && strstr(err.msg, "ready") != NULL)
			fail_msg("%s", err.msg);
		free_plan(&r);
		fleetcase_free(&c);
	}
}

/* --- Every order and overlap ------------------------------------------------------ */

/* What has become of each move: two bits, begun and done. */
struct world {
	const struct fleet *f;
	const struct reorg *r;
	bool seen[1 << 2 * MOVES];
};

static bool
is(unsigned now, size_t move, unsigned what)
{
	return (now >> 2 * move & what) == what;
}

enum { BEGUN = 1, DONE = 3 };

/* What a VM takes of a host, or -1. It is on each that a move of its has begun to lead
 * to and none has wholly led away from. */
static int64_t
taken(const struct world *w, unsigned now, uint32_t vm, uint32_t host)
{
	int64_t has = w->f->vms[vm].mem_kb;
	int64_t kb = w->f->vms[vm].at == host ? has : -1;

	for (size_t i = 0; i < w->r->n; i++) {
		const struct move *v = &w->r->v[i];

		if (v->vm != vm)
			continue;
		if (v->kind != MOVE_LIVE)
			has = w->f->vms[vm].start_kb;
		if (v->to == host && is(now, i, BEGUN))
			kb = has;
		if (v->from == host && is(now, i, DONE))
			kb = -1;
	}
	return kb;
}

static bool
too_much(const struct world *w, unsigned now, const struct move *comes)
{
	const struct fleet *f = w->f;
	int64_t kb = 0, vcpus = 0;

	for (uint32_t i = 0; i < f->nvms; i++) {
		int64_t has = taken(w, now, i, comes->to);

		if (has < 0)
			continue;
		kb += has;
		vcpus += f->vms[i].vcpus;
		for (size_t k = 0; i != comes->vm && k < f->groups[0].n; k++)
			for (size_t l = 0; l < f->groups[0].n; l++)
				if (f->groups[0].vms[k] == i &&
				    f->groups[0].vms[l] == comes->vm)
					return true;
	}
	return kb > f->hosts[comes->to].mem_kb ||
	    vcpus > f->hosts[comes->to].vcpus_max;
}

/* Whether anything can go wrong from now on. */
static bool
can_fail(struct world *w, unsigned now)
{
	if (w->seen[now])
		return false;
	w->seen[now] = true;
	for (size_t i = 0; i < w->r->n; i++) {
		const struct move *v = &w->r->v[i];
		unsigned next = now | (is(now, i, BEGUN) ? 3u : 1u) << 2 * i;
		bool may = true;

		for (size_t k = 0; k < v->nafter; k++)
			may &= is(now, v->after[k], DONE);
		if (!may || next == now)
			continue;
		if ((!is(now, i, BEGUN) && too_much(w, next, v)) ||
		    can_fail(w, next))
			return true;
	}
	return false;
}

static void
draw_fleet(struct fleetcase *c, struct prng *r)
{
	static const char *const names = "a\0b\0c\0d\0e\0f\0g";
	uint32_t n = 2 + prng_below(r, 2), vms[3];
	struct fleet_group *g;

	fleet_init(&c->f);
	for (uint32_t i = 0; i < n; i++) {
		struct fleet_host *h = fleet_add_host(&c->f, &names[2 * i]);

		h->mem_kb = prng_between(r, 3, 9);
		if (prng_below(r, 3) == 0)
			h->vcpus_max = (int32_t)prng_between(r, 4, 9);
	}
	for (uint32_t i = 0; i < 6; i++) {
		struct fleet_vm *v = fleet_add_vm(&c->f, &names[2 * i]);

		v->mem_kb = prng_between(r, 1, 4);
		v->start_kb = v->mem_kb + prng_below(r, 2);
		v->vcpus = (int32_t)prng_between(r, 1, 3);
		v->at = prng_below(r, 5) == 0 ? FLEET_NONE : prng_below(r, n);
		v->cold = true;
	}
	g = fleet_add_group(&c->f, "g");
	g->apart = g->hard = true;
	g->vms = vms;
	vms[0] = prng_below(r, 5);
	vms[1] = vms[0] + 1;
	g->n = prng_below(r, 2) * 2;
	fleet_seal(&c->f);
	c->want = (struct reorg_want){ .goal = REORG_START };
}

static void
draw_plan(struct reorg *r, const struct fleet *f, struct prng *random)
{
	uint32_t last[6], at[6], n = 1 + prng_below(random, MOVES);

	for (uint32_t i = 0; i < 6; i++) {
		last[i] = FLEET_NONE;
		at[i] = f->vms[i].at;
	}
	for (uint32_t i = 0; i < n; i++) {
		uint32_t vm = prng_below(random, 6);
		uint32_t to = prng_below(random, (uint32_t)f->nhosts);

		if (to == at[vm])
			to = (to + 1) % (uint32_t)f->nhosts;
		add_move(r, at[vm] == FLEET_NONE ? MOVE_START :
		    prng_below(random, 2) == 0 ? MOVE_COLD : MOVE_LIVE, vm,
		    at[vm], to);
		for (uint32_t k = 0; k < i; k++)
			if (k == last[vm] || prng_below(random, 3) == 0)
				add_after(r, k);
		at[vm] = to;
		last[vm] = i;
	}
}

static void
is_exact_about_overlap(void **state)
{
	struct world *w = x_malloc(sizeof *w);
	int good = 0;

	(void)state;
	for (uint64_t seed = 1; seed <= PLANS; seed++) {
		struct reorg r = { .v = NULL };
		struct err err = { .kind = ERR_NONE };
		struct fleetcase c;
		struct prng random;
		bool fails;

		prng_init(&random, seed);
		draw_fleet(&c, &random);
		draw_plan(&r, &c.f, &random);
		*w = (struct world){ .f = &c.f, .r = &r };
		fails = can_fail(w, 0);
		if (fails != (reorg_check_moves(&c.f, &c.want, &r, &err) != 0))
			fail_msg("seed %llu: %s, and the checker says: %s",
			    (unsigned long long)seed, fails ? "it can fail" :
			    "it cannot fail", err.msg);
		good += !fails;
		free_plan(&r);
		fleetcase_free(&c);
	}
	/* Both kinds were among them. */
	assert_in_range(good, PLANS / 50, PLANS * 49 / 50);
	x_free(w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(finds_what_is_wrong),
		cmocka_unit_test(later_ones_wait_until_ready),
		cmocka_unit_test(is_exact_about_overlap),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

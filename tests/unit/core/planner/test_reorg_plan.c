/* Moves as steps: who waits for whom when VMs start in tiers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/commands/command.h"
#include "core/planner/fleet_model.h"
#include "core/base/mem.h"
#include "core/planner/reorg_plan.h"
#include "tests/lib/world.h"

/* name, start_order, ready or NULL, whether it must be. */
static struct conf_vm *
rule(struct world *w, const char *name, int order, const char *ready,
    bool must)
{
	struct conf_vm *v = conf_add_vm(&w->conf);

	v->match = x_strdup(name);
	v->autostart = TRI_YES;
	v->start_order = order;
	v->ready = x_strdup(ready);
	v->ready_else = must ? READY_ELSE_STOP : READY_ELSE_CONTINUE;
	return v;
}

static void
open_hosts(struct world *w)
{
	struct mono next = MONO_NEVER;

	model_free(w->model);
	w->model = model_new(&w->conf);
	for (size_t i = 0; i < w->conf.nvms; i++)
		for (uint32_t h = 0; h < w->conf.nhosts; h++)
			world_def(w, h, w->conf.vms[i].match);
	for (uint32_t h = 0; h < w->conf.nhosts; h++) {
		w->obs[h].host.boot_id = "boot";
		world_link(w, h, LINK_LIVE, NULL);
		world_send(w, h);
	}
	model_tick(w->model, w->now, 0, &next);
}

static void
make_plan(struct plan *p, struct world *w, const struct reorg_want *want)
{
	struct err err = { .msg = "" };
	struct fleet f;
	struct reorg r;

	fleet_of_model(&f, w->model, 0);
	reorg_solve(&r, &f, want);
	plan_init(p);
	if (reorg_plan(p, &r, &f, w->model, NULL, NULL, NULL, &err) != 0)
		fail_msg("%s", err.msg);
	reorg_free(&r);
	fleet_free(&f);
}

static void
plan_start_all(struct plan *p, struct world *w)
{
	make_plan(p, w, &(struct reorg_want){ .goal = REORG_START,
	    .vm = FLEET_NONE });
}

/* Without what is said of room. */
static void
check(struct world *w, const char *want)
{
	struct plan p;
	struct buf out;

	plan_start_all(&p, w);
	for (size_t i = 0; i < p.n; i++)
		x_replace(&p.steps[i].why, NULL);
	buf_init(&out, 1 << 16);
	assert_int_equal(plan_text(&out, &p, &w->conf), 0);
	assert_string_equal(out.p, want);
	buf_free(&out);
	plan_free(&p);
}

/* Who fails to start keeps nobody off that has nothing to do with it, unless a rule
 * says that it must be there. */
static void
later_ones_start_all_the_same(void **state)
{
	struct world w;

	(void)state;
	world_init(&w, 1, 1);
	rule(&w, "ns1", 1, NULL, false);
	rule(&w, "ns2", 1, NULL, true);
	rule(&w, "web1", 2, NULL, false);
	open_hosts(&w);
	check(&w, "1 h0: xl create /etc/xen/ns1.cfg\n"
	    "2 h0: xl create /etc/xen/ns2.cfg\n"
	    "3 h0: xl create /etc/xen/web1.cfg  # after 2; after 1, done or "
	    "not\n");
	world_free(&w);
}

/* One command waits for all that a host started, whoever must be ready apart; who
 * is only to run is waited for by itself. */
static void
one_command_waits(void **state)
{
	struct world w;
	struct plan p;

	(void)state;
	world_init(&w, 1, 1);
	rule(&w, "db1", 1, "tcp:5432", false);
	rule(&w, "db2", 1, "delay:200", false);
	rule(&w, "ldap", 1, "ping", true);
	rule(&w, "ns", 1, NULL, false);
	rule(&w, "web", 5, "ping", false);
	open_hosts(&w);
	check(&w, "1 h0: xl create /etc/xen/db1.cfg\n"
	    "2 h0: xl create /etc/xen/db2.cfg\n"
	    "3 h0: xl create /etc/xen/ldap.cfg\n"
	    "4 h0: xl create /etc/xen/ns.cfg\n"
	    "5 h0: sh -c {script} xendeck-ready  # after 1, 2, done or not; "
	    "wait for db1 (tcp:5432), db2 (delay:200)\n"
	    "6 h0: sh -c {script} xendeck-ready  # after 3, done or not; "
	    "wait for ldap (ping)\n"
	    "7 h0: xl create /etc/xen/web.cfg  # after 6; after 5, 4, done or "
	    "not\n");
	plan_start_all(&p, &w);
	assert_string_equal(p.steps[4].req.body,
	    "- 120 tcp:5432 db1\n- 260 delay:200 db2\n");
	assert_int_equal(p.steps[4].req.value, 260);
	assert_int_equal(p.steps[5].req.value, 120);
	plan_free(&p);
	world_free(&w);
}

/* Many are as few commands as there are hosts. */
static void
many_are_few_commands(void **state)
{
	enum { MANY = 60 };
	unsigned gates = 0;
	struct world w;
	struct plan p;

	(void)state;
	world_init(&w, 1, 2);
	for (int i = 0; i < MANY; i++) {
		char name[16];

		snprintf(name, sizeof name, "vm%d", i);
		rule(&w, name, i < MANY / 2 ? 1 : 2, "tcp:22", false);
	}
	open_hosts(&w);
	plan_start_all(&p, &w);
	for (size_t i = 0; i < p.n; i++) {
		struct command c;

		if (p.steps[i].req.op != REQ_READY)
			continue;
		gates++;
		assert_int_equal(command_build(&c, &w.conf, &p.steps[i].req,
		    NULL), 0);
		assert_true(strlen(p.steps[i].req.arg) < 500);
		command_free(&c);
	}
	assert_int_equal(gates, 2);
	assert_true(p.n >= MANY + gates);
	plan_free(&p);
	world_free(&w);
}

/* Who was taken away while its window was open is started whenever that is over. */
static void
only_leaving_is_held_up(void **state)
{
	static const enum reorg_goal goals[] = { REORG_RETURN, REORG_EVACUATE };
	struct conf_vm *v;
	struct world w;

	(void)state;
	world_init(&w, 1, 2);
	v = rule(&w, "db", 1, NULL, false);
	v->home = x_strdup("h1");
	v->move = MOVES_COLD;
	world_dom(&w, 0, 5, 1, "db");
	open_hosts(&w);
	for (uint32_t i = 0; i < 2; i++) {
		const uint32_t host = 1 - i;
		size_t held = 0;
		struct plan p;

		make_plan(&p, &w, &(struct reorg_want){ .goal = goals[i],
		    .hosts = &host, .nhosts = 1, .vm = FLEET_NONE });
		assert_true(p.n > 1);
		for (size_t k = 0; k < p.n; k++) {
			if ((p.steps[k].req.flags & REQUEST_NO_NEED) == 0)
				continue;
			assert_int_equal(p.steps[k].req.op, REQ_SHUTDOWN);
			held++;
		}
		assert_int_equal(held, goals[i] == REORG_RETURN);
		plan_free(&p);
	}
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(later_ones_start_all_the_same),
		cmocka_unit_test(one_command_waits),
		cmocka_unit_test(many_are_few_commands),
		cmocka_unit_test(only_leaving_is_held_up),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

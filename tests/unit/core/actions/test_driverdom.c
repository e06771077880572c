/* Driver domains: they start before their clients and stop after them, and no
 * job restarts one below a running client. */
#include "tests/lib/unit.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/comeback.h"
#include "core/actions/mass.h"
#include "core/actions/restart.h"
#include "core/base/mem.h"
#include "core/ha/halt.h"
#include "core/planner/replan.h"
#include "tests/lib/world.h"

enum { VMS = 4, TEXT = 200 };

/* Their names sort against their order. */
static const struct {
	const char *name, *devices;
} guests[VMS] = {
	{ "app", "" },
	{ "db", "disk = [ 'backend=store,vdev=xvda,target=/dev/db' ]" },
	{ "store", "vif = [ 'bridge=dmz, backend=wall' ]" },
	{ "wall", "" },
};

static void
define(struct world *w, const char *name, const char *devices)
{
	char text[TEXT];

	snprintf(text, sizeof text, "name = '%s'\nmemory = 1024\n%s\n", name,
	    devices);
	defset_add_text(&w->defs[0], name, text);
}

/* db has the first start_order, and the others have no rule. */
static void
open_world(struct world *w, bool run)
{
	world_init(w, 1, 1);
	w->conf.nvms = 1;
	w->conf.vms = x_calloc(1, sizeof *w->conf.vms);
	w->conf.vms[0].match = x_strdup("db");
	w->conf.vms[0].priority = 5;
	w->conf.vms[0].start_order = 1;
	for (uint32_t i = 0; i < VMS; i++) {
		define(w, guests[i].name, guests[i].devices);
		if (run)
			world_dom(w, 0, i + 1, i + 1, guests[i].name);
	}
	world_send(w, 0);
	world_pass(w, 100);
}

static const struct vm *
find(const struct world *w, const char *name)
{
	return model_find_vm(w->model, 0, &(struct uuid){ { 0 } }, name);
}

/* Each VM waits for the one before it. */
static void
check_order(bool run, enum action_kind kind, const char *const want[VMS])
{
	struct action v[VMS];
	struct err errs[VMS];
	uint32_t vms[VMS];
	struct world w;
	struct plan p;

	open_world(&w, run);
	for (size_t i = 0; i < VMS; i++)
		vms[i] = find(&w, guests[i].name)->id;
	mass_sort(vms, VMS, kind, w.model);
	for (size_t i = 0; i < VMS; i++)
		action_init(&v[i], kind, vms[i]);
	plan_init(&p);
	assert_int_equal(mass_plan(&p, v, VMS, w.model, errs), VMS);
	assert_int_equal(p.n, VMS);
	for (size_t i = 0; i < VMS; i++) {
		assert_string_equal(p.steps[i].req.name, want[i]);
		assert_true(i == 0 ||
		    (p.steps[i].nbehind == 1 && p.steps[i].behind[0] == i - 1));
	}
	plan_free(&p);
	world_free(&w);
}

static void
several_vms_keep_the_order(void **state)
{
	(void)state;
	check_order(false, ACTION_START,
	    (const char *const[]){ "wall", "store", "db", "app" });
	check_order(true, ACTION_SHUTDOWN,
	    (const char *const[]){ "app", "db", "store", "wall" });
}

/* Why that VM cannot be stopped alone; or "". */
static const char *
refusal_of(struct err *err, const struct world *w, enum action_kind kind,
    const char *name)
{
	struct action a;
	struct plan p;

	*err = (struct err){ 0 };
	action_init(&a, kind, find(w, name)->id);
	plan_init(&p);
	mass_plan(&p, &a, 1, w->model, err);
	assert_int_equal(p.n == 0, err->kind != ERR_NONE);
	plan_free(&p);
	return err->kind != ERR_NONE ? err->msg : "";
}

static void
no_running_guest_loses_its_disk(void **state)
{
	static const enum action_kind kinds[] = { ACTION_SHUTDOWN, ACTION_KILL,
		ACTION_SAVE };
	struct world w;
	struct err err;

	(void)state;
	open_world(&w, true);
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		assert_non_null(strstr(refusal_of(&err, &w, kinds[i], "store"),
		    "store serves a disk of db"));
	assert_string_equal(refusal_of(&err, &w, ACTION_SHUTDOWN, "wall"), "");
	w.obs[0].doms[VMS - 1].flags = DOM_SHUTDOWN;
	w.obs[0].doms[VMS - 1].reason = REASON_CRASH;
	world_send(&w, 0);
	assert_string_equal(refusal_of(&err, &w, ACTION_KILL, "store"), "");
	world_free(&w);
}

static void
a_cluster_stops_its_clients_first(void **state)
{
	int stage = HALT_ALL_STAGES;
	struct world w;
	struct plan p;

	(void)state;
	open_world(&w, true);
	plan_init(&p);
	while ((stage = halt_next_stage(w.model, 0, stage)) != HALT_NO_STAGE)
		halt_plan_stage(&p, w.model, 0, stage, stage);
	assert_int_equal(p.n, VMS);
	for (size_t i = 0; i < VMS; i++)
		assert_string_equal(p.steps[i].req.arg, guests[i].name);
	plan_free(&p);
	world_free(&w);
}

/* Failovers, guard and cluster start all have the planner's order. */
static void
the_planner_starts_them_first(void **state)
{
	struct replan r = { .failover = true };
	struct world w;

	(void)state;
	open_world(&w, false);
	assert_int_equal(replan_begin(&r, &(struct goal){ .kind = REORG_START },
			     w.conf.clusters[0].name, w.model, NULL),
	    0);
	for (size_t i = 0; i < r.fleet.nvms; i++)
		r.fleet.vms[i].wanted = true;
	replan_solve(&r);
	assert_int_equal(r.reorg.n, VMS);
	for (size_t i = 0; i < VMS; i++) {
		assert_string_equal(r.fleet.vms[r.reorg.v[i].vm].name,
		    guests[VMS - 1 - i].name);
		assert_true(i == 0 ||
		    r.reorg.v[i].begin_ms >= r.reorg.v[i - 1].end_ms);
	}
	replan_free(&r);
	world_free(&w);
}

static void
a_cycle_has_a_stage(void **state)
{
	struct world w;

	(void)state;
	open_world(&w, false);
	world_undef(&w, 0, "wall");
	define(&w, "wall", "vif = [ 'backend=db' ]");
	world_send(&w, 0);
	for (size_t i = 0; i < VMS; i++)
		assert_true(startorder_of(w.model, find(&w, guests[i].name)) >
		    HALT_NO_STAGE);
	world_free(&w);
}

static bool
may_stop(const struct world *w, const char *name, enum comeback_way way)
{
	return comeback_check(w->model, find(w, name), 0, way, NULL) == 0;
}

static void
only_a_running_client_objects(void **state)
{
	struct world w;

	(void)state;
	open_world(&w, true);
	for (enum comeback_way way = 0; way < COMEBACK_WAYS; way++) {
		assert_true(may_stop(&w, "db", way));
		assert_int_equal(may_stop(&w, "store", way),
		    way == COMEBACK_WITH_HOST);
	}
	world_undom(&w, 0, 2);
	world_send(&w, 0);
	world_pass(&w, 60000);
	world_send(&w, 0);
	for (enum comeback_way way = 0; way < COMEBACK_WAYS; way++)
		assert_true(may_stop(&w, "store", way));
	world_free(&w);
}

static void
an_alarm_restarts_it_only_after_a_crash(void **state)
{
	struct world w;
	struct plan p;
	struct err err;

	(void)state;
	open_world(&w, true);
	plan_init(&p);
	assert_int_equal(restart_plan(&p, find(&w, "wall"), w.model, &err), -1);
	assert_non_null(strstr(err.msg, "wall is the driver domain of store"));
	plan_free(&p);
	w.obs[0].doms[VMS].flags = DOM_SHUTDOWN;
	w.obs[0].doms[VMS].reason = REASON_CRASH;
	world_send(&w, 0);
	assert_true(may_stop(&w, "wall", COMEBACK_FORCED));
	for (enum comeback_way way = 0; way < COMEBACK_WAYS; way++)
		assert_false(may_stop(&w, "store", way));
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(several_vms_keep_the_order),
		cmocka_unit_test(no_running_guest_loses_its_disk),
		cmocka_unit_test(a_cluster_stops_its_clients_first),
		cmocka_unit_test(the_planner_starts_them_first),
		cmocka_unit_test(a_cycle_has_a_stage),
		cmocka_unit_test(only_a_running_client_objects),
		cmocka_unit_test(an_alarm_restarts_it_only_after_a_crash),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* When web and guard leave h0 for a fault, and the incidents that tell of it.
 */
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/alarms/incident_review.h"
#include "core/guard/guard_priv.h"
#include "core/protect/verdict.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define ROUTE "route\tdefault\tbr0\n"
#define UP    "uplink\tbr0\tup\n"
#define DOWN  ROUTE "uplink\tbr0\tdown\n"
#define SIDE(state)                                                            \
	"drbd\t/dev/drbd/by-res/r\t" state " Connected\n"                      \
	"drbd-side\t/dev/drbd/by-res/r\tminor:1 ours\n"
#define ARMED                                                                  \
	"crm\trunning\tyes\ncrm\tquorum\tyes\n"                                \
	"crm-status\tcluster\tok has quorum\n"                                 \
	"crm-status\tnode h1\tok online\n"                                     \
	"crm-status\tresource xd-.guard\tok Started\n"                         \
	"crm-status\tresource xd-.power\tok Started\n"

static struct world w;
static struct probes probes;
static struct jobs *jobs;
static struct alarms *alarms;
static struct guard *g;
static const char *disk; /* of web's definition */

static void
report(uint32_t host, const char *facts)
{
	static const char inner[] = "name='inner'\nvif=['bridge=br2']\n";
	char web[200];
	int n = snprintf(web, sizeof web,
	    "name='web'\nmemory=1024\nvif=['bridge=br0','bridge=br1','bridge="
	    "br2']\ndisk=[%s]\n",
	    disk);
	const struct def_file files[] = {
		{ HOSTSETUP_PATH, facts, strlen(facts), -1 },
		{ "/etc/xen/inner.cfg", inner, sizeof inner - 1, -1 },
		{ "/etc/xen/web.cfg", web, (size_t)n, -1 },
	};

	world_send(&w, host);
	world_report(&w, host, files, 3);
}

/* Only web may ever move, and only live. */
static bool
plans_move(struct goal *goal)
{
	struct replan r = { 0 };
	bool moves;

	assert_int_equal(guard_prepare(g, &r, goal, NULL), 0);
	replan_solve(&r);
	if ((moves = r.reorg.n > 0)) {
		assert_int_equal(r.reorg.n, 1);
		assert_int_equal(r.reorg.v->kind, MOVE_LIVE);
		assert_string_equal(r.fleet.vms[r.reorg.v->vm].name, "web");
	}
	replan_free(&r);
	return moves;
}

/* The hosts report these facts. Returns how often guard tries to move web. */
static int
pass(int seconds, const char *h0, const char *h1)
{
	struct goal goal;
	int tries = 0;

	for (; seconds > 0; seconds -= 5) {
		w.wall_ms += 5000;
		world_pass(&w, 5000);
		report(0, h0);
		report(1, h1);
		incident_review(&(struct incident_review){
		    w.model, 0, .to = { world_put_notice, &w } });
		alarms_update(alarms, w.model, w.now, w.wall_ms,
		    &(struct mono){ 0 });
		g->now = w.now;
		guard_follow_faults(g);
		tries += guard_retreat_goal(g, &goal) && plans_move(&goal);
	}
	return tries;
}

static void
migrate(void)
{
	world_undom(&w, 0, 1);
	world_dom(&w, 1, 1, 1, "web");
}

static const struct incident *
expect(enum incident_kind kind, const char *result, enum remedy_id remedy)
{
	const struct incidents *all = alarms_incidents(alarms);
	char text[INCIDENT_TEXT];

	assert_int_equal(all->n, 1);
	assert_int_equal(all->v->kind, kind);
	assert_string_equal(incident_result(text, all->v), result);
	assert_int_equal(incident_remedy(all->v, w.model).id, remedy);
	return all->v;
}

static int
begin(void **state)
{
	(void)state;
	world_init(&w, 1, 2);
	w.hold_defs = true;
	w.wall_ms = INT64_C(1704067200000);
	w.conf.clusters[0].on_host_down = ON_AUTO;
	notice_follow(w.model);
	world_dom(&w, 0, 1, 1, "web");
	world_dom(&w, 0, 2, 2, "inner");
	disk = "";
	probes_init(&probes);
	jobs = jobs_new(&w.conf, "key");
	alarms = alarms_new(&w.conf);
	g = guard_new(0,
	    &(struct guard_io){ w.model, jobs, &probes, alarms,
		.notice = world_put_notice, .arg = &w });
	return 0;
}

static int
end(void **state)
{
	(void)state;
	guard_free(g);
	alarms_free(alarms);
	jobs_free(jobs);
	probes_free(&probes);
	world_free(&w);
	return 0;
}

static void
a_lost_uplink_moves_its_vms(void **state)
{
	(void)state;
	assert_int_equal(pass(70, DOWN, UP), 0);
	expect(INCIDENT_UPLINK, "web is cut off", REMEDY_REPAIR_UPLINK);
	assert_int_equal(pass(15, DOWN, UP), 1);
	migrate();
	assert_int_equal(pass(100, DOWN, UP), 0);
	expect(INCIDENT_UPLINK, "web recovered on h1", REMEDY_REPAIR_UPLINK);
	pass(70, UP, UP);
	assert_true(expect(INCIDENT_UPLINK, "web recovered on h1",
			REMEDY_ACKNOWLEDGE)
			->over_ms != 0);
}

/* For some seconds, it counts as running although it has no domain. */
static void
a_reboot_is_no_recovery(void **state)
{
	static const char failed[] = SIDE("Primary Diskless");
	static const char good[] = SIDE("Secondary UpToDate");

	(void)state;
	disk = "'drbd:r,xvda,w'";
	pass(30, failed, good);
	world_undom(&w, 0, 1);
	pass(5, failed, good);
	world_dom(&w, 0, 3, 1, "web");
	pass(5, failed, good);
	expect(INCIDENT_DISK, "web is degraded", REMEDY_REPAIR_POOL);
}

static void
a_failing_move_is_tried_less_and_less(void **state)
{
	(void)state;
	assert_int_equal(pass(600, DOWN, UP), 5);
	expect(INCIDENT_UPLINK, "web is cut off", REMEDY_LEAVE_HOST);
}

static void
a_link_that_flaps_moves_nothing(void **state)
{
	(void)state;
	for (int i = 0; i < 3; i++) {
		assert_int_equal(pass(70, DOWN, UP), 0);
		assert_int_equal(pass(10, UP, UP), 0);
	}
	expect(INCIDENT_UPLINK, "web recovered on h0", REMEDY_ACKNOWLEDGE);
}

static void
the_wait_begins_when_the_peer_is_better(void **state)
{
	(void)state;
	assert_int_equal(pass(200, DOWN, DOWN), 0);
	expect(INCIDENT_UPLINK, "web is cut off", REMEDY_REPAIR_UPLINK);
	assert_int_equal(pass(100, DOWN, "uplink\tother\tup\n"), 0);
	assert_int_equal(pass(70, DOWN, UP), 0);
	assert_int_equal(pass(15, DOWN, UP), 1);
}

static void
another_bridge_counts_only_if_the_peer_has_it(void **state)
{
#define UNPLUGGED "uplink\tbr1\tdown\n"
	(void)state;
	assert_int_equal(pass(100, UP UNPLUGGED, UP UNPLUGGED), 0);
	assert_int_equal(alarms_incidents(alarms)->n, 0);
	assert_int_equal(pass(85, DOWN UNPLUGGED, UP UNPLUGGED), 1);
	pass(5, UP, UP);
	assert_int_equal(pass(85, UP UNPLUGGED, UP "uplink\tbr1\tup\n"), 1);
}

static void
a_port_can_vanish(void **state)
{
	static const char portless[] = ROUTE "uplink\tbr0\tnone\n";

	(void)state;
	pass(10, portless, portless);
	assert_int_equal(alarms_incidents(alarms)->n, 0);
	assert_int_equal(pass(85, portless, UP), 1);
}

static void
an_inner_network_is_not_split(void **state)
{
	(void)state;
	assert_int_equal(pass(200, DOWN "uplink\tbr2\tnone\n", UP), 0);
	expect(INCIDENT_UPLINK, "web is cut off", REMEDY_LEAVE_HOST);
	assert_int_equal(pass(85, DOWN "uplink\tbr1\tnone\n", UP), 1);
}

static void
the_operator_comes_first(void **state)
{
	(void)state;
	pass(5, UP, UP);
	guard_keep(g, NOTICE_HOLD, "", "root");
	assert_int_equal(pass(100, DOWN, UP), 0);
	guard_keep(g, NOTICE_HOLD, "", NULL);
	for (size_t i = 0; i < 2; i++) {
		struct maintenance_record r = { w.conf.clusters->name,
			w.conf.hosts[i].name, .who = "root",
			.since_ms = w.wall_ms };

		model_maintain(w.model, &r);
		assert_int_equal(pass(100, DOWN, UP), 0);
		r.since_ms = 0;
		model_maintain(w.model, &r);
	}
	assert_int_equal(pass(85, DOWN, UP), 1);
	w.conf.clusters[0].on_host_down = ON_NOTHING;
	assert_int_equal(pass(100, DOWN, UP), 0);
}

static size_t
refusals_of_balance(void)
{
	struct replan r = { 0 };
	size_t n;

	assert_int_equal(guard_prepare(g, &r,
			     &(struct goal){ .kind = REORG_BALANCE }, NULL),
	    0);
	n = r.refused.n;
	replan_free(&r);
	return n;
}

static void
nothing_bounces(void **state)
{
	(void)state;
	pass(85, DOWN, UP);
	migrate();
	pass(100, UP, UP);
	assert_int_equal(refusals_of_balance(), 1);
	assert_int_equal(pass(595, UP, DOWN), 0);
	assert_int_equal(pass(15, UP, DOWN), 1);
	w.wall_ms += 3600000;
	pass(5, UP, UP);
	assert_int_equal(refusals_of_balance(), 0);
}

static void
a_mirror_leaves_its_failed_disk(void **state)
{
	static const char failed[] = SIDE("Primary Diskless");

	(void)state;
	disk = "'drbd:r,xvda,w'";
	assert_int_equal(pass(100, failed, SIDE("Secondary Diskless")), 0);
	assert_int_equal(pass(100, failed, SIDE("Secondary Inconsistent")), 0);
	expect(INCIDENT_DISK, "web is degraded", REMEDY_REPAIR_POOL);
	assert_int_equal(pass(85, failed, SIDE("Secondary UpToDate")), 1);
}

static void
guard_follows_to_a_healthy_host(void **state)
{
	static const char lost[] =
	    ARMED "route\tdefault\teth0\nuplink\teth0\tdown\n";

	(void)state;
	w.conf.clusters[0].ha = HA_ON_HOSTS;
	w.conf.hosts[0].is_self = true;
	pass(100, "uplink\tspare\tdown\n", ARMED);
	assert_int_equal(guard_take_successor(g), MODEL_NONE);
	pass(100, lost, lost);
	pass(70, lost, ARMED);
	assert_int_equal(guard_take_successor(g), MODEL_NONE);
	pass(10, lost, ARMED);
	assert_int_equal(guard_take_successor(g), 1);
	assert_int_equal(guard_take_successor(g), MODEL_NONE);
}

static void
a_failed_pool_moves_nothing(void **state)
{
	(void)state;
	disk = "'/dev/zvol/tank/web,raw,xvda,w'";
	pass(5,
	    "health\tzfs tank\tcritical DEGRADED; see\n"
	    "health\tzfs tan\tcritical SUSPENDED; see\n",
	    UP);
	assert_int_equal(alarms_incidents(alarms)->n, 0);
	assert_int_equal(pass(100,
			     "health\tzfs tank\tcritical SUSPENDED; see\n", UP),
	    0);
	expect(INCIDENT_POOL, "web is down", REMEDY_REPAIR_POOL);
}

/* Nothing but xendomains wants web to run. */
static void
miss_pool(const char *its_disk, const char *facts)
{
	struct gap gap;

	disk = its_disk;
	world_undom(&w, 0, 1);
	w.obs[0].host.uptime_s = OBS_BOOT_S;
	pass(5, facts, UP);
	assert_int_equal(alarms_incidents(alarms)->n, 0);
	w.obs[0].host.uptime_s++;
	pass(5, facts, UP);
	expect(INCIDENT_POOL, "web is down", REMEDY_REPAIR_POOL);
	verdict_run(&gap, w.model,
	    model_find_vm(w.model, 0, &(struct uuid){ { 0 } }, "web"));
	assert_int_equal(gap.kind, GAP_POOL_FAILED);
}

static void
a_missing_group_is_an_incident(void **state)
{
	(void)state;
	miss_pool("'phy:/dev/vg/web,xvda,w'",
	    "boot\tweb\t/etc/xen/auto/web\ninactive\t/dev/vg/\tyes\n");
}

static void
a_missing_zfs_pool_is_an_incident(void **state)
{
	(void)state;
	miss_pool("'phy:/dev/zvol/tank/web,xvda,w'",
	    "boot\tweb\t/etc/xen/auto/web\nlisted\tzfs\tyes\n");
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_lost_uplink_moves_its_vms),
		TEST(a_reboot_is_no_recovery),
		TEST(a_failing_move_is_tried_less_and_less),
		TEST(a_link_that_flaps_moves_nothing),
		TEST(the_wait_begins_when_the_peer_is_better),
		TEST(another_bridge_counts_only_if_the_peer_has_it),
		TEST(a_port_can_vanish),
		TEST(an_inner_network_is_not_split),
		TEST(the_operator_comes_first),
		TEST(nothing_bounces),
		TEST(a_mirror_leaves_its_failed_disk),
		TEST(guard_follows_to_a_healthy_host),
		TEST(a_failed_pool_moves_nothing),
		TEST(a_missing_group_is_an_incident),
		TEST(a_missing_zfs_pool_is_an_incident),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

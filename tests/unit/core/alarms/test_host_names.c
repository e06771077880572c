/* An absent h1 explains nothing about h10. */
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/commands/task.h"
#include "core/model/notice.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { HOSTS = 11, ABSENT = 1 };

static struct world w;
static struct alarms *a;

static int
set_up(void **state)
{
	(void)state;
	world_init(&w, 1, HOSTS);
	w.hold_defs = true;
	w.conf.alarms.min_duration_ms = w.conf.alarms.min_interval_ms = 0;
	a = alarms_new(&w.conf);
	model_maintain(w.model,
	    &(struct maintenance_record){
		"c0", "h1", .who = "ops", .since_ms = w.wall_ms });
	world_link(&w, ABSENT, LINK_DOWN, "no route");
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	alarms_free(a);
	world_free(&w);
	return 0;
}

/* For two minutes, h0 reports these facts. */
static void
report(const char *facts)
{
	const struct def_file f = { HOSTSETUP_PATH, facts, strlen(facts), -1 };
	const struct defs *d = defs_read(NULL, &f, 1, NULL);

	for (int i = 0; i < 120; i++) {
		struct mono next = MONO_NEVER;

		world_pass(&w, 1000);
		for (uint32_t host = 0; host < HOSTS; host++)
			if (host != ABSENT)
				world_send(&w, host);
		model_apply(w.model,
		    &(struct event){
			.type = EVENT_DEFS, .at = w.now, .u.defs = d });
		alarms_update(a, w.model, w.now, model_wall_ms(w.model), &next);
	}
	defs_unref(d);
}

static size_t
loud_faults(void)
{
	return alarms_count_kind(a, ALARM_DEGRADED).loud[NOTE_WARNING];
}

static void
only_its_own_node_follows_from_it(void **state)
{
	(void)state;
	report("health\tPacemaker node h1\twarning offline\n");
	assert_int_equal(loud_faults(), 0);
	report("health\tPacemaker resource fence-h1\twarning Stopped\n");
	assert_int_equal(loud_faults(), 0);
	report("health\tPacemaker node h10\twarning offline\n");
	assert_int_equal(loud_faults(), 1);
	report("health\tPacemaker resource fence-h10\twarning Stopped\n");
	assert_int_equal(loud_faults(), 1);
}

static void
a_lost_quorum_follows_from_it(void **state)
{
	(void)state;
	report("health\tPacemaker cluster\tcritical no quorum, DC h0\n");
	assert_int_equal(alarms_count_kind(a, ALARM_HEALTH).loud[NOTE_ALARM],
	    0);
	assert_int_equal(alarms_count_kind(a, ALARM_HEALTH).folded[NOTE_ALARM],
	    1);
}

/* The remedy for a job that has one step left on that host. */
static enum remedy_id
remedy_for(const char *host, const char *body)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct notice n;

	buf_printf(&text, "the job to delete a volume is unfinished on %s\n",
	    host);
	STEP_PUT(&text,
	    .recovery.pending =
		ONE_ITEM(pending_step, "settle", host, "settle", "", body));
	n = notice_now(w.model, NOTICE_UNFINISHED, 0, "1", text.p);
	notice_apply(w.model, &n);
	buf_free(&text);
	return alarm_remedy(a,
	    &(struct alarm){ .kind = ALARM_UNFINISHED,
		.on = true,
		.vm = MODEL_NONE,
		.item = (char[]){ "1" } },
	    w.model)
	    .id;
}

static void
a_repair_waits_only_for_its_own_hosts(void **state)
{
	(void)state;
	report("");
	assert_int_equal(remedy_for("h10", "peer=h0\n"), REMEDY_REPAIR_VOLUMES);
	assert_int_equal(remedy_for("h0", "path=/dev/h1/a\n"),
	    REMEDY_REPAIR_VOLUMES);
	assert_int_not_equal(remedy_for("h1", "peer=h0\n"),
	    REMEDY_REPAIR_VOLUMES);
	assert_int_not_equal(remedy_for("h10", "peer=h1\n"),
	    REMEDY_REPAIR_VOLUMES);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(only_its_own_node_follows_from_it),
		TEST(a_lost_quorum_follows_from_it),
		TEST(a_repair_waits_only_for_its_own_hosts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

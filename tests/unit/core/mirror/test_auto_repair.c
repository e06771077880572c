/* When guard repairs and compares the mirror of db, which runs on h0. */
#include <string.h>

#include "core/commands/taskstep.h"
#include "core/mirror/auto_repair.h"
#include "core/model/inventory.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define SIDE(state, words)                                                     \
	"listed\tdrbd\tyes\ndrbd\t/dev/drbd/by-res/a\t" state "\n"             \
	"drbd-side\t/dev/drbd/by-res/a\t" words "\n"
#define SYNCED(role)                                                           \
	SIDE(role " UpToDate Connected", "ours fenced peer-disk:UpToDate")
#define WRITER SIDE("Primary UpToDate Connecting", "ours peer-disk:Outdated")
#define PARTED SIDE("Secondary Outdated StandAlone", "ours")

enum { MINUTE_S = 60, HOUR_S = 3600, DAY_S = 86400 };

static struct world w;
static struct auto_repair care;
static struct jobs *jobs;
static unsigned begun[TASKSTEPS];
static bool jobs_stay_open;

static uint64_t
apply(void *arg, const struct plan *p)
{
	(void)arg;
	begun[taskstep_of(&p->steps->req)->id]++;
	return jobs_stay_open ?
	    jobs_add(jobs, p, "guard", w.now, model_wall_ms(w.model)) :
	    0;
}

static void
notice(void *arg, const struct notice *n)
{
	(void)arg;
	notice_apply(w.model, n);
}

static void
report(uint32_t host, const char *facts)
{
	const char *def =
	    "name = 'db'\nmemory = 64\ndisk = [ 'drbd:a,xvda,w' ]\n";
	const struct def_file files[] = {
		{ HOSTSETUP_PATH, facts, strlen(facts), -1 },
		{ "/etc/xen/db.cfg", def, strlen(def), -1 },
	};
	const struct defs *d = defs_read(NULL, files, 2, NULL);

	world_send(&w, host);
	model_apply(w.model,
	    &(struct event){
		.type = EVENT_DEFS, .host = host, .at = w.now, .u.defs = d });
	defs_unref(d);
}

/* A long time passes in larger turns. */
static void
pass(int seconds, const char *on_h0, const char *on_h1)
{
	const struct guard_io io = {
		.model = w.model, .jobs = jobs, .apply = apply, .notice = notice
	};
	int turn_s = seconds > HOUR_S ? 10 * MINUTE_S : 5;

	for (; seconds > 0; seconds -= turn_s) {
		struct mono next = MONO_NEVER;

		w.now = mono_add_ms(w.now, turn_s * 1000);
		report(0, on_h0);
		report(1, on_h1);
		model_tick(w.model, w.now, w.now.ns / 1000000, &next);
		if (auto_repair_turn(&care, &io, 0, w.now, false))
			auto_repair_turn(&care, &io, 0, w.now, true);
	}
}

static int
begin(void **state)
{
	static const char listing[] = "h0\tlisted\nh1\tlisted\n\tlisted\n";

	(void)state;
	world_init(&w, 1, 2);
	w.hold_defs = true;
	w.conf.clusters[0].ha = HA_ON_HOSTS;
	world_dom(&w, 0, 1, 1, "db");
	world_link(&w, 0, LINK_LIVE, NULL);
	world_link(&w, 1, LINK_LIVE, NULL);
	jobs = jobs_new(&w.conf, "key");
	care = (struct auto_repair){ NULL };
	memset(begun, 0, sizeof begun);
	jobs_stay_open = false;
	pass(MINUTE_S, SYNCED("Primary"), SYNCED("Secondary"));
	inventory_read(w.model, listing, strlen(listing));
	return 0;
}

static int
end(void **state)
{
	(void)state;
	auto_repair_free(&care);
	jobs_free(jobs);
	world_free(&w);
	return 0;
}

static void
a_lasting_fault_gets_few_jobs(void **state)
{
	(void)state;
	pass(15, WRITER, PARTED);
	assert_int_equal(begun[TASKSTEP_MIRROR_RETURN], 0);
	pass(15, WRITER, PARTED);
	assert_int_equal(begun[TASKSTEP_MIRROR_RETURN], 1);
	pass(30 * DAY_S, WRITER, PARTED);
	assert_in_range(begun[TASKSTEP_MIRROR_RETURN], 150, 200);
	assert_int_equal(begun[TASKSTEP_MIRROR_VERIFY], 0);
}

static void
some_faults_are_left_to_the_operator(void **state)
{
	(void)state;
	pass(HOUR_S, WRITER,
	    SIDE("Secondary UpToDate StandAlone", "ours split"));
	pass(HOUR_S, SIDE("Primary UpToDate StandAlone", "minor:1"),
	    SIDE("Secondary UpToDate StandAlone", "minor:1"));
	notice_apply(w.model,
	    &(struct notice){ NOTICE_HOLD, 0, "", "root", NOTICE_LASTING_MS });
	pass(HOUR_S, WRITER, PARTED);
	assert_int_equal(begun[TASKSTEP_MIRROR_RETURN], 0);
}

static void
a_refusal_is_reported_until_the_mirror_is_whole(void **state)
{
	(void)state;
	pass(MINUTE_S, WRITER, "listed\tdrbd\tyes\n");
	assert_non_null(notice_find(w.model, NOTICE_MIRROR_TRIED, 0, "db"));
	pass(MINUTE_S, SYNCED("Primary"), SYNCED("Secondary"));
	assert_null(notice_find(w.model, NOTICE_MIRROR_TRIED, 0, "db"));
}

static void
one_comparison_begins_after_a_week(void **state)
{
	(void)state;
	jobs_stay_open = true;
	pass(6 * DAY_S, SYNCED("Primary"), SYNCED("Secondary"));
	assert_int_equal(begun[TASKSTEP_MIRROR_VERIFY], 0);
	pass(2 * DAY_S, SYNCED("Primary"), SYNCED("Secondary"));
	assert_int_equal(begun[TASKSTEP_MIRROR_VERIFY], 1);
	pass(MINUTE_S, WRITER, PARTED);
	assert_int_equal(begun[TASKSTEP_MIRROR_RETURN], 1);
}

#define RESYNC(percent)                                                        \
	SIDE("Primary UpToDate Connected",                                     \
	    "ours peer-disk:Inconsistent resync:" percent),                    \
	    SIDE("Secondary Inconsistent Connected",                           \
		"ours peer-disk:UpToDate resync:" percent)

static void
only_a_resync_that_stands_still_is_checked(void **state)
{
	(void)state;
	pass(20 * MINUTE_S, RESYNC("0"));
	pass(20 * MINUTE_S, RESYNC("1"));
	assert_int_equal(begun[TASKSTEP_MIRROR_RETURN], 0);
	pass(3 * HOUR_S, RESYNC("1"));
	assert_int_equal(begun[TASKSTEP_MIRROR_RETURN], 1);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_lasting_fault_gets_few_jobs),
		TEST(some_faults_are_left_to_the_operator),
		TEST(a_refusal_is_reported_until_the_mirror_is_whole),
		TEST(one_comparison_begins_after_a_week),
		TEST(only_a_resync_that_stands_still_is_checked),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

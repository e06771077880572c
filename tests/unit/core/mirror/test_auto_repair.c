/* When guard repairs and compares the mirror of db, which runs on h0. */
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/task.h"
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
report(uint32_t host, const char *facts)
{
	const char *def =
	    "name = 'db'\nmemory = 64\ndisk = [ 'drbd:a,xvda,w' ]\n";
	const struct def_file files[] = {
		{ HOSTSETUP_PATH, facts, strlen(facts), -1 },
		{ "/etc/xen/db.cfg", def, strlen(def), -1 },
	};

	world_send(&w, host);
	world_report(&w, host, files, 2);
}

/* A long time passes in larger turns. */
static void
pass(int seconds, const char *on_h0, const char *on_h1)
{
	const struct guard_io io = { .model = w.model,
		.jobs = jobs,
		.apply = apply,
		.notice = world_put_notice,
		.arg = &w };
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

static void
a_postponed_comparison_waits(void **state)
{
	(void)state;
	jobs_stay_open = true;
	pass(6 * DAY_S, SYNCED("Primary"), SYNCED("Secondary"));
	notice_apply(w.model,
	    &(struct notice){ NOTICE_COMPARISONS_POSTPONED, 0, "", "alice",
		model_wall_ms(w.model) + INT64_C(3000) * DAY_S });
	pass(2 * DAY_S, SYNCED("Primary"), SYNCED("Secondary"));
	assert_int_equal(begun[TASKSTEP_MIRROR_VERIFY], 0);
	pass(2 * DAY_S, SYNCED("Primary"), SYNCED("Secondary"));
	assert_int_equal(begun[TASKSTEP_MIRROR_VERIFY], 1);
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

/* A job that stays open: a task about the VM, or else its shutdown. */
static void
add_job(const char *vm, bool is_task)
{
	struct request r;
	struct plan p;
	struct task t;

	plan_init(&p);
	if (is_task) {
		task_init(&t, &p, &w.conf, 0);
		STEP_PUT(&t.args, .vm = vm);
		task_step(&t, TASK_FINISH, TASKSTEP_SNAPSHOT, "snapshot it");
		task_add(&p, &t, "change %s", vm);
	} else {
		request_init(&r, REQ_SHUTDOWN);
		r.host = r.cluster = 0;
		r.name = x_strdup(vm);
		plan_add(&p, &r, NULL);
		p.title = x_strdup("shut it down");
	}
	jobs_add(jobs, &p, "root", w.now, model_wall_ms(w.model));
	plan_free(&p);
}

static void
expect_repairs(unsigned n, const char *on_h1)
{
	pass(MINUTE_S, WRITER, on_h1);
	assert_int_equal(begun[TASKSTEP_MIRROR_RETURN], n);
}

static void
the_jobs_of_other_vms_do_not_hold_a_repair(void **state)
{
	(void)state;
	add_job("web", true);
	add_job("web", false);
	expect_repairs(1, PARTED);
}

static void
no_repair_beside_a_task_about_the_vm(void **state)
{
	(void)state;
	add_job("db", true);
	expect_repairs(0, PARTED);
	pass(2 * HOUR_S, RESYNC("1"));
	assert_int_equal(begun[TASKSTEP_MIRROR_RETURN], 0);
}

static void
no_repair_beside_its_shutdown(void **state)
{
	(void)state;
	add_job("db", false);
	expect_repairs(0, PARTED);
}

static void
no_repair_of_a_half_made_change(void **state)
{
	(void)state;
	expect_repairs(0,
	    PARTED "copy\tformat\t1\ncopy\tvm\tdb\ncopy\trole\treplica\n"
		   "copy\tarrival\t1f\ncopy\tend\t1\ncopies\tlisted\tyes\n");
	notice_apply(w.model,
	    &(struct notice){ NOTICE_UNFINISHED, 0, "1f",
		"unfinished\nstep=settle\non=h0\ntext=t\nholds=db\nbody=\n",
		NOTICE_LASTING_MS });
	expect_repairs(0, PARTED "copies\tlisted\tyes\n");
}

static void
no_repair_without_ha(void **state)
{
	(void)state;
	memset(&w.conf.clusters[0].ha, 0, sizeof w.conf.clusters[0].ha);
	expect_repairs(0, PARTED);
}

/* An old listing may lack an LV, whose side would then be made anew. */
static void
a_repair_waits_for_a_fresh_listing(void **state)
{
	const struct guard_io io = { .model = w.model,
		.jobs = jobs,
		.apply = apply,
		.notice = world_put_notice,
		.arg = &w };

	(void)state;
	pass(5, WRITER, PARTED);
	assert_true(auto_repair_turn(&care, &io, 0,
	    mono_add_ms(w.now, (int64_t)MINUTE_S * 1000), false));
	assert_int_equal(begun[TASKSTEP_MIRROR_RETURN], 0);
}

static void
a_failed_comparison_is_repeated_while_the_vm_runs(void **state)
{
	const struct notice failed =
	    notice_now(w.model, NOTICE_MIRROR_VERIFIED, 0, "db", "it failed");

	(void)state;
	notice_apply(w.model, &failed);
	pass(23 * HOUR_S, SYNCED("Primary"), SYNCED("Secondary"));
	assert_int_equal(begun[TASKSTEP_MIRROR_VERIFY], 0);
	pass(HOUR_S + 30 * MINUTE_S, SYNCED("Primary"), SYNCED("Secondary"));
	assert_int_equal(begun[TASKSTEP_MIRROR_VERIFY], 1);
	world_undom(&w, 0, 1);
	pass(DAY_S, SYNCED("Secondary"), SYNCED("Secondary"));
	assert_int_equal(begun[TASKSTEP_MIRROR_VERIFY], 1);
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
		TEST(a_postponed_comparison_waits),
		TEST(only_a_resync_that_stands_still_is_checked),
		TEST(the_jobs_of_other_vms_do_not_hold_a_repair),
		TEST(no_repair_beside_a_task_about_the_vm),
		TEST(no_repair_beside_its_shutdown),
		TEST(no_repair_of_a_half_made_change),
		TEST(no_repair_without_ha),
		TEST(a_repair_waits_for_a_fresh_listing),
		TEST(a_failed_comparison_is_repeated_while_the_vm_runs),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

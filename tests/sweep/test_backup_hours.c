/* The shortcuts of hourly backups. Whatever happens, a job that succeeds leaves
 * the disks' present data as the newest backup in the store. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/step/files.h"
#include "core/storage/backup.h"
#include "tests/sweep/backups.h"

#define NEWEST     "\tnewest\tc\tdb\tmain\t"
#define REPOSITORY "state/backups/c/db"
#define HOURLY                                                                 \
	"backups = ( { match = \"db\"; every = \"daily\"; hourly = true; } );"
#define PRUNE(...)                                                             \
	BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1),                    \
	    .backup.owner = GUEST_UUID, __VA_ARGS__)

enum { HOUR_MS = 3600000, DAY_S = 86400 };

static const char *const vdevs[GUEST_DISKS] = { "xvda", "xvdb" };

/* A running VM has all its snapshots before the first disk is stored. */
static void
put_disk(struct task *t, size_t i)
{
	const char *disk = guest_path("alpha", i);
	const char *snapshot =
	    guest_text("/dev/alpha/xdtmp.%08x..%s", t->token, guest_disks[i]);
	const char *base =
	    guest_text("/dev/alpha/xdbase.%08x..%s", t->token, guest_disks[i]);

	fake_snapshot(guest_disk("alpha", i), snapshot);
	STEP_PUT(&t->args, .disks = ONE_TEXT(vdevs[i]),
	    .backup.tracked =
		ONE_ITEM(tracked_disk, vdevs[i], disk, snapshot, base));
	STEP_PUT(&task_step(t, TASK_SWITCH, TASKSTEP_STORE, "store")->args,
	    .format = "raw", .path = snapshot, .backup.origin = disk,
	    .backup.vdev = vdevs[i], .backup.base = base);
}

/* An hour later, the schedule makes a backup. */
static bool
run_hour(const struct stepargs *more)
{
	struct task t;

	sweep_pass(HOUR_MS);
	sweep_task_init(&t, "alpha");
	if (more != NULL)
		stepcodec_write(&t.args, more);
	STEP_PUT(&t.args, .cluster = "c", .vm = "db", .backup.can_wait = true,
	    .backup.has_past = true);
	STEP_PUT(&task_step(&t, TASK_PREPARE, TASKSTEP_OPEN, "open")->args,
	    .backup.def_host = "alpha", .backup.def = GUEST_DEFINITION);
	for (size_t i = 0; i < GUEST_DISKS; i++)
		put_disk(&t, i);
	STEP_PUT(&task_step(&t, TASK_FINISH, TASKSTEP_COMMIT, "commit")->args,
	    .backup.consistency = "crash");
	for (size_t i = 0; i < GUEST_DISKS; i++)
		STEP_PUT(task_recovery(&t, TASK_THEN_CLEAN),
		    .recovery.scratch =
			ONE_TEXT(guest_text("/dev/alpha/xdtmp.%08x..%s",
			    t.token, guest_disks[i])));
	return sweep_task(&t);
}

static bool
plain_hour(void)
{
	return run_hour(NULL);
}

static size_t
count_backups(void)
{
	return stored_count(backups_repository(), "*.manifest");
}

static const char *
newest_id(void)
{
	const struct stored_repository *r = backups_repository();
	size_t i = r->n - 1;

	while (strstr(r->archives[i].name, ".manifest") == NULL)
		i--;
	return guest_text("%.16s", r->archives[i].name);
}

static struct stored_archive *
newest_part(const char *part)
{
	return stored_archive(backups_repository(),
	    guest_text("%s.%s", newest_id(), part));
}

static void
expect_current(void)
{
	for (size_t i = 0; i < GUEST_DISKS; i++)
		EXPECT(newest_part(vdevs[i]) != NULL &&
			fake_digest(&newest_part(vdevs[i])->data) ==
			    fake_digest(guest_disk("alpha", i)),
		    "the newest backup lacks the data of %s", vdevs[i]);
	EXPECT(strstr(stored_text(newest_part("manifest")),
		   "\nlacks\tkernel") != NULL ||
		(newest_part("kernel") != NULL &&
		    strcmp(stored_text(newest_part("kernel")),
			fake_text("alpha", BACKUPS_KERNEL)) == 0),
	    "the newest backup lacks the kernel");
}

/* Returns how often that hour has started borg on the VM's repository. */
static unsigned
count_starts(const struct stepargs *more)
{
	backups_watch("borg */c/db*");
	EXPECT(run_hour(more), "the backup fails");
	expect_current();
	return backups_seen();
}

static void
write_last_disk(void)
{
	fake_scribble(guest_disk("alpha", GUEST_DISKS - 1), 0, 1);
}

/* Just after midnight, db has a first backup, and one without a change. */
static void
set_up_hours(void)
{
	backups_set_up();
	sweep_pass((DAY_S - clock_wall_s() % DAY_S) * 1000 - HOUR_MS / 2);
	backups_disk()->bytes = FAKE_CHUNK;
	fake_put_text("alpha", BACKUPS_KERNEL, "Linux");
	fake_put_text("alpha", GUEST_DEFINITION,
	    guest_text("%skernel = '" BACKUPS_KERNEL "'\n",
		guest_definition("alpha")));
	count_starts(NULL);
	count_starts(NULL);
}

static void
start(void)
{
	static const struct sweep s = { .settings = HOURLY,
		.fakes = backups_fakes,
		.set_up = set_up_hours };

	sweep_start(&s);
}

/* --- Sweeps --- */

static void
set_up_write(void)
{
	set_up_hours();
	write_last_disk();
}

/* Only the weekly comparison finds data that is garbled on its way here. */
static bool
may_be_garbled(void)
{
	return sweep_struck() == SWEEP_GARBAGE && count_backups() > 2;
}

static void
check_hour(bool done)
{
	if (done && !may_be_garbled())
		expect_current();
	backups_expect_no_blame();
}

static void
finish_hour(bool done)
{
	(void)done;
	EXPECT(fake_count("alpha", "*xdtmp*") == 0, "a snapshot is left");
	if (!may_be_garbled())
		count_starts(NULL);
}

static void
sweep_hour(void (*set_up)(void))
{
	sweep_run(&(struct sweep){ .settings = HOURLY,
	    .fakes = backups_fakes,
	    .trusted = "cat changes",
	    .faults = SWEEP_BIT(SWEEP_LIE) | SWEEP_BIT(SWEEP_KILL),
	    .set_up = set_up,
	    .run = plain_hour,
	    .check = check_hour,
	    .finish = finish_hour });
}

static void
test_an_hour_with_a_write(void **state)
{
	(void)state;
	sweep_hour(set_up_write);
}

static void
test_an_hour_without_a_write(void **state)
{
	(void)state;
	sweep_hour(set_up_hours);
}

/* --- Routine backups --- */

/* One for each archive, and the listing before the manifest. */
enum { ROUTINE_STARTS = GUEST_DISKS + 3 };

static void
test_a_routine_backup_lists_once(void **state)
{
	(void)state;
	start();
	write_last_disk();
	assert_int_equal(count_starts(NULL), ROUTINE_STARTS);
	backups_watch("borg * list */db ");
	assert_true(SWEEP_STEP(LIST, "alpha", .list.clusters = "c",
	    .list.backups = "index"));
	BACKUPS_SAID(newest_id());
	assert_int_equal(backups_seen(), 0);
}

static void
delete_first_backup(const struct sweep_call *c)
{
	for (const char *const *w = c->words; *w != NULL; w++)
		if (strstr(*w, ".manifest") != NULL && count_backups() == 2)
			stored_delete(backups_repository(),
			    guest_text("%.16s.*",
				backups_repository()->archives[0].name));
}

/* It comes between the listing and the manifest. */
static void
test_another_writer_is_not_missed(void **state)
{
	static const struct sweep s = { .settings = HOURLY,
		.fakes = backups_fakes,
		.set_up = set_up_write,
		.before_call = delete_first_backup };

	(void)state;
	sweep_start(&s);
	BACKUPS_DONE(plain_hour(), "backups have vanished");
	BACKUPS_DONE(plain_hour(), "backups have vanished");
}

static void
test_stored_is_said_after_a_check(void **state)
{
	(void)state;
	start();
	write_last_disk();
	backups_answer("borg * create *.manifest - ", 0, "", "");
	assert_false(plain_hour());
	assert_false(sweep_said("is stored"));
}

/* --- Hours without a write --- */

static void
test_an_idle_hour_starts_no_borg(void **state)
{
	time_t began = 0;

	(void)state;
	start();
	for (int hour = 2; hour < 23; hour++) {
		began = clock_wall_s() + HOUR_MS / 1000;
		assert_int_equal(count_starts(NULL), 0);
		BACKUPS_SAID(guest_text("%s of db is still current",
		    newest_id()));
	}
	assert_int_equal(fake_count("alpha", "*/xd*"), GUEST_DISKS);

	/* A listing must not take these hours back. */
	assert_true(SWEEP_STEP(LIST, "alpha", .list.clusters = "c",
	    .list.backups = "index"));
	assert_in_range(strtoll(strstr(sweep_output(), NEWEST) + strlen(NEWEST),
			    NULL, 10) /
		1000,
	    began, clock_wall_s());

	/* Each day has a backup, which tells the judge of surges. */
	sweep_pass(HOUR_MS);
	assert_int_not_equal(count_starts(NULL), 0);
	assert_non_null(strstr(newest_part("manifest")->comment, ",idle:22"));
	assert_int_equal(count_starts(NULL), 0);

	/* The first hour after a write is stored too. */
	write_last_disk();
	count_starts(NULL);
	count_starts(NULL);
	assert_int_equal(count_starts(NULL), 0);
	assert_int_equal(count_backups(), 5);
}

static void
write_first_disk(void)
{
	fake_scribble(backups_disk(), 0, 1);
}

static void
trim_disk(void)
{
	fake_discard(backups_disk(), 0, 1);
}

static void
grow_disk(void)
{
	backups_disk()->bytes += FAKE_CHUNK;
}

static void
update_kernel(void)
{
	fake_put_text("alpha", BACKUPS_KERNEL, "Linus");
}

static void
edit_definition(void)
{
	fake_put_text("alpha", GUEST_DEFINITION,
	    guest_text("%svcpus = 2\n", fake_text("alpha", GUEST_DEFINITION)));
}

static void
edit_settings(void)
{
	sweep_conf()->backups[0].keep_daily++;
}

static void
lose_base(void)
{
	fake_remove(fake_match("alpha", "*xdbase*data"));
}

static void
lose_newest(void)
{
	stored_delete(backups_repository(), guest_text("%s.*", newest_id()));
}

/* Whoever lists them sees the loss, but raises no alarm. */
static void
lose_older_and_list(void)
{
	stored_delete(backups_repository(),
	    guest_text("%.16s.xvda", backups_repository()->archives[0].name));
	assert_true(SWEEP_STEP(LIST, "alpha", .list.clusters = "c",
	    .list.backups = "index"));
}

/* The other one has had as many transactions. */
static void
swap_disk_of_store(void)
{
	backups_write_file(REPOSITORY "/config", "[repository]\nid = 2\n");
}

static void
mark_newest_damaged(void)
{
	backups_write_file(guest_text(BACKUPS_CACHE "/%s.verified",
			       newest_id()),
	    "FAILED 2027-01-04\n");
}

static void
mark_repository_damaged(void)
{
	backups_write_file(BACKUPS_CACHE "/damaged", "");
}

static void
fail_once(void)
{
	backups_answer("borg *", 2, "", "");
	assert_false(run_hour(&(struct stepargs){ .backup.full = true }));
	backups_forget_answers();
}

static void
test_each_change_or_doubt_is_stored(void **state)
{
	static void (*const events[])(void) = { write_first_disk,
		write_last_disk, trim_disk, grow_disk, update_kernel,
		edit_definition, edit_settings, lose_base, lose_newest,
		lose_older_and_list, swap_disk_of_store, mark_newest_damaged,
		mark_repository_damaged, fail_once };
	static const struct stepargs news[] = {
		{ .backup.compare_ms = 2 * HOUR_MS },
		{ .backup.full = true },
		{ .backup.read_back = true },
		{ .backup.autostart = "db.cfg" },
		{ .backup.reverted_s = 1 },
		{ .backup.hold_s = 1 },
	};

	(void)state;
	for (size_t i = 0; i < sizeof events / sizeof *events; i++) {
		start();
		events[i]();
		count_starts(NULL);
		EXPECT(sweep_said("is stored"), "event %zu stores nothing", i);
	}
	for (size_t i = 0; i < sizeof news / sizeof *news; i++) {
		start();
		count_starts(&news[i]);
		EXPECT(sweep_said("is stored"), "news %zu stores nothing", i);
	}
}

static void
test_a_store_that_fails_is_not_current(void **state)
{
	(void)state;
	start();
	assert_int_equal(rename("state/backups", "unmounted"), 0);
	BACKUPS_REFUSED(plain_hour(), "has vanished");

	start();
	assert_int_equal(mkdir(REPOSITORY "/lock.exclusive", 0700), 0);
	backups_write_file(REPOSITORY "/lock.exclusive/laptop@1.7-0", "");
	backups_repository()->is_locked = true;
	BACKUPS_REFUSED(plain_hour(), "waits for a lock");
}

static bool is_loss_due;

static void
lose_newest_before_commit(const char *step)
{
	if (is_loss_due && strcmp(step, "commit") == 0)
		lose_newest();
}

static void
test_current_is_said_after_a_check(void **state)
{
	static const struct sweep s = { .settings = HOURLY,
		.fakes = backups_fakes,
		.set_up = set_up_hours,
		.before_step = lose_newest_before_commit };

	(void)state;
	sweep_start(&s);
	is_loss_due = true;
	BACKUPS_REFUSED(plain_hour(), "cannot verify that");
}

/* --- Pruning --- */

static void
test_pruning_waits_for_six_hours(void **state)
{
	(void)state;
	start();
	assert_true(PRUNE(.backup.can_wait = true));
	for (size_t hour = 2; hour <= 6; hour += 2) {
		sweep_pass(HOUR_MS);
		write_last_disk();
		assert_int_equal(count_starts(NULL), ROUTINE_STARTS);
		backups_watch("borg *");
		assert_true(PRUNE(.backup.can_wait = true));
		assert_int_equal(backups_seen(), hour < 6 ? 0 : 5);
		assert_int_equal(count_backups(), hour < 6 ? 1 + hour / 2 : 1);
	}

	/* An operator's does not wait, nor one after the clock was set back. */
	write_last_disk();
	count_starts(NULL);
	BACKUPS_DONE(PRUNE(.backup.can_wait = false), "pruned 1 ");
	sweep_pass(-HOUR_MS);
	BACKUPS_DONE(PRUNE(.backup.can_wait = true), "pruned 0 ");

	/* With nothing to delete, it runs once a day. */
	sweep_pass(23 * HOUR_MS);
	BACKUPS_DONE(PRUNE(.backup.can_wait = true), "a later backup prunes");
	sweep_pass(HOUR_MS);
	BACKUPS_DONE(PRUNE(.backup.can_wait = true), "pruned 0 ");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_routine_backup_lists_once),
		cmocka_unit_test(test_another_writer_is_not_missed),
		cmocka_unit_test(test_stored_is_said_after_a_check),
		cmocka_unit_test(test_an_idle_hour_starts_no_borg),
		cmocka_unit_test(test_each_change_or_doubt_is_stored),
		cmocka_unit_test(test_a_store_that_fails_is_not_current),
		cmocka_unit_test(test_current_is_said_after_a_check),
		cmocka_unit_test(test_an_hour_without_a_write),
		cmocka_unit_test(test_pruning_waits_for_six_hours),
		cmocka_unit_test(test_an_hour_with_a_write),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}

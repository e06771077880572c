/* A restore that follows the changes. Whatever fails, a volume that it calls
 * restored has the backup's bytes, and the disk and its base stay as they are.
 */
#include <stdlib.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/prng.h"
#include "core/xen/progress.h"
#include "tests/lib/need.h"
#include "tests/sweep/backups.h"

#define RESTORED "/dev/alpha/restored"
#define RECORD   BACKUPS_CACHE "/xvda.base"
#define BASE()   fake_match("alpha", "*/xdbase.*")

enum { POINTS = 6, ROOM_KB = 1 << 20 };

static struct {
	uint64_t digests[POINTS]; /* of the disk at each backup */
	int64_t bytes[POINTS];
	uint64_t disk, base;
} * was;

static void
back_up(enum backups_way way)
{
	int n = backups_made();

	sweep_pass(3600000);
	was->digests[n] = fake_digest(backups_disk());
	was->bytes[n] = backups_disk()->bytes;
	EXPECT(backups_make(way, NULL), "the backup fails");
}

static void
begin(void)
{
	backups_set_up();
	was = sweep_shared(sizeof *was);
}

/* From backup 1 to backup 0, segment 0 is equal, segment 1 must be cleared, and
 * the short segment 3 fetched. */
static void
set_up(void)
{
	begin();
	back_up(BACKUPS_CHANGES);
	fake_scribble(backups_disk(), BACKUPS_SEGMENT + 2, 1);
	fake_scribble(backups_disk(), BACKUPS_LAST_CHUNK, 1);
	back_up(BACKUPS_CHANGES);
	fake_scribble(backups_disk(), 0, 1);
	was->disk = fake_digest(backups_disk());
	was->base = fake_digest(BASE());
}

static void
start(void (*prepare)(void))
{
	static struct sweep s = { .fakes = backups_fakes };

	s.set_up = prepare;
	sweep_start(&s);
}

/* With the arguments of core/pools/volplan.c. A whole restore needs 2 MiB. */
static bool
restore_within(int number, int64_t room_kb)
{
	const char *scratch;
	struct task t;

	fake_remove(fake_find("alpha", RESTORED));
	sweep_task_init(&t, "alpha");
	scratch = guest_text("/dev/alpha/xdtmp.%08x..restored", t.token);
	STEP_PUT(&t.args, .cluster = "c", .vm = "db", .rewinds = "restore",
	    .backup.id = backups_id(number));
	STEP_PUT(&task_step(&t, TASK_PREPARE, TASKSTEP_COPY, "copy")->args,
	    .path = scratch, .format = "raw", .kb = was->bytes[number] / 1024,
	    .volume.thin = "pool", .volume.pool = "alpha/pool",
	    .volume.room_kb = { true, room_kb }, .volume.fill_percent = 98,
	    .backup.base = "/dev/alpha/xdbase.planned..root",
	    .backup.vdev = "xvda", .backup.bytes = was->bytes[number],
	    .backup.sum = backups_sum(number), .backup.size_kb = 2048);
	STEP_PUT(&task_step(&t, TASK_SWITCH, TASKSTEP_RENAME, "name")->args,
	    .path = scratch, .to = RESTORED);
	STEP_PUT(task_recovery(&t, TASK_THEN_CLEAN),
	    .recovery.scratch = ONE_TEXT(scratch));
	return sweep_task(&t);
}

static bool
is_restored(int number)
{
	return fake_digest(fake_find("alpha", RESTORED)) ==
	    was->digests[number];
}

#define RESTORES(number, text)                                                 \
	do {                                                                   \
		BACKUPS_DONE(restore_within(number, ROOM_KB), text);           \
		EXPECT(is_restored(number), "line %d: it differs", __LINE__);  \
	} while (0)

/* --- Sweeps --- */

static bool
restore(void)
{
	return restore_within(0, ROOM_KB);
}

static void
check(bool done)
{
	EXPECT(fake_find("alpha", RESTORED) != NULL ? is_restored(0) : !done,
	    "the restored disk differs");
	EXPECT(fake_digest(backups_disk()) == was->disk &&
		fake_digest(BASE()) == was->base,
	    "the disk or its base has changed");
	backups_expect_no_blame();
}

static void
finish(bool done)
{
	(void)done;
	EXPECT(fake_count("alpha", "*/xdtmp.*") == 0, "a clone is left");
	RESTORES(0, "fetched the changed 128K of xvda");
}

static void
test_changes(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .trusted = "idle",
	    .steps = "copy",
	    .set_up = set_up,
	    .run = restore,
	    .check = check,
	    .finish = finish });
}

/* Segment 0 seems to be that of the base, and is not. */
static void
set_up_same_time(void)
{
	begin();
	back_up(BACKUPS_CHANGES);
	fake_scribble(backups_disk(), 0, 1);
	back_up(BACKUPS_CHANGES);
	backups_archive(0, "xvda")->files[0].time_s =
	    backups_archive(1, "xvda")->files[0].time_s;
	was->disk = fake_digest(backups_disk());
	was->base = fake_digest(BASE());
}

static void
finish_whole(bool done)
{
	(void)done;
	EXPECT(fake_count("alpha", "*/xdtmp.*") == 0, "a clone is left");
	RESTORES(0, "did not have this backup's checksum");
}

static void
test_wrong_sum(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .trusted = "idle",
	    .steps = "copy",
	    .faults = SWEEP_BIT(SWEEP_FAIL) | SWEEP_BIT(SWEEP_LIE),
	    .set_up = set_up_same_time,
	    .run = restore,
	    .check = check,
	    .finish = finish_whole });
}

/* --- Decay --- */

/* Segment 0 decays in the base, which shares it with the backups. */
static void
set_up_decay(void)
{
	set_up();
	fake_decay(BASE(), 0);
	was->disk = fake_digest(backups_disk());
	was->base = fake_digest(BASE());
}

static void
finish_decay(bool done)
{
	(void)done;
	EXPECT(fake_count("alpha", "*/xdtmp.*") == 0, "a clone is left");
	RESTORES(0, "fetched ");
}

static void
test_decay(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .trusted = "idle changes",
	    .steps = "copy",
	    .set_up = set_up_decay,
	    .run = restore,
	    .check = check,
	    .finish = finish_decay });
}

/* Two segments are fetched, so each borg gets one. */
static void
test_two_borgs(void **state)
{
	setenv("XENDECK_TEST_READERS", "2", 1);
	start(set_up_decay);
	backups_watch("borg * extract *--patterns-from*");
	RESTORES(0, "fetched the changed 1.1M of xvda");
	assert_int_equal(backups_seen(), 2);
	test_decay(state);
	unsetenv("XENDECK_TEST_READERS");
}

static void
test_a_decayed_base_is_reported_and_retired(void **state)
{
	(void)state;
	start(set_up_decay);
	RESTORES(0, "fetched the changed 1.1M of xvda");
	BACKUPS_SAID(PROGRESS_DIFFERENCE);
	BACKUPS_SAID("on alpha damaged within 1M at offset 0 MiB");
	RESTORES(0, "fetched all of xvda");
	sweep_pass(5000);
	BACKUPS_DONE(backups_make(BACKUPS_CHANGES, NULL), "read all of xvda");
}

/* The record has only zeros there, so nothing can be fetched. */
static void
test_data_in_a_hole_of_the_base(void **state)
{
	(void)state;
	start(set_up);
	fake_scribble(BASE(), 2 * BACKUPS_SEGMENT + 1, 1);
	RESTORES(0, "fetched the changed 128K of xvda");
	BACKUPS_SAID("at offset 2 MiB");
}

static void
test_changes_come_from_an_unwritable_store(void **state)
{
	(void)state;
	start(set_up);
	backups_repository()->is_unwritable = true;
	RESTORES(0, "fetched the changed 128K of xvda");
}

/* --- Doubts --- */

static void
lose_base(void)
{
	fake_remove(BASE());
}

static void
replace_base(void)
{
	const char *path = guest_text("%s", BASE()->path);

	lose_base();
	fake_snapshot(backups_disk(), path);
}

static void
open_base(void)
{
	BASE()->open = true;
	fake_scribble(BASE(), 0, 1);
}

static void
shrink_base(void)
{
	BASE()->bytes -= FAKE_CHUNK;
}

static void
lose_record(void)
{
	unlink(RECORD);
}

static void
damage_record(void)
{
	backups_write_file(RECORD, "4096\n");
}

static void
grow(void)
{
	backups_disk()->bytes += FAKE_CHUNK;
	back_up(BACKUPS_CHANGES);
}

static void
read_all_again(void)
{
	lose_record();
	back_up(BACKUPS_CHANGES);
}

static void
cut_listing(void)
{
	backups_answer("borg * list --format=*", 0, "1 1048576 xvda/00000000",
	    "");
}

static void
refuse_clone(void)
{
	backups_answer("cow *", 5, "", "no free metadata\n");
}

static void
enlarge_chunks(void)
{
	backups_answer("grain *", 0, "2097152 unzeroed\n", "");
}

static void
test_each_doubt_restores_everything(void **state)
{
	static const struct {
		void (*cause)(void);
		const char *why;
	} cases[] = {
		{ lose_base, "alpha lacks the snapshot" },
		{ replace_base, "alpha lacks the snapshot" },
		{ open_base, "in use" },
		{ shrink_base, "its size has changed" },
		{ lose_record, "this machine has no record" },
		{ damage_record, "the record of the last backup is damaged" },
		{ grow, "its size has changed" },
		{ read_all_again, "was read again" },
		{ cut_listing, "does not have it in segments" },
		{ refuse_clone, "no free metadata" },
		{ enlarge_chunks, "does not zero them" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		start(set_up);
		cases[i].cause();
		RESTORES(0, "fetched all of xvda: ");
		BACKUPS_SAID(cases[i].why);
	}

	start(begin);
	back_up(BACKUPS_STREAM);
	back_up(BACKUPS_CHANGES);
	RESTORES(0, "does not have it in segments");
}

static void
test_a_bad_backup_is_still_refused(void **state)
{
	(void)state;
	start(set_up);
	fake_scribble(&backups_archive(0, "xvda")->data, BACKUPS_LAST_CHUNK, 1);
	BACKUPS_REFUSED(restore(), "does not match its checksum");
	assert_true(backups_is_marked(0));
	assert_null(fake_match("alpha", "*restored"));
}

/* --- Space, and the choice of the base --- */

static void
test_only_the_changes_need_space(void **state)
{
	(void)state;
	start(set_up);
	assert_true(restore_within(0, 128) && is_restored(0));
	BACKUPS_REFUSED(restore_within(0, 64),
	    "free at least 64K. With --over");
	lose_record();
	backups_watch("borg *");
	BACKUPS_REFUSED(restore_within(0, 1024), "free at least 1M");
	BACKUPS_SAID("cannot fetch only the changes (this machine has no");
	assert_int_equal(backups_seen(), 0);
}

static void
test_a_failed_backup_leaves_the_way_back(void **state)
{
	(void)state;
	start(set_up);
	backups_answer("borg * create *", 2, "", "");
	assert_false(backups_make(BACKUPS_CHANGES, NULL));
	assert_false(backups_has_file(RECORD));
	RESTORES(0, "fetched the changed 128K");
}

static void
test_the_nearer_base_is_cloned(void **state)
{
	struct fake_file older;
	struct buf record = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	start(set_up);
	older = *BASE();
	assert_int_equal(files_read(&record, RECORD, NULL), 0);
	back_up(BACKUPS_CHANGES);
	*fake_create("alpha", older.path, older.bytes) = older;
	backups_write_file(RECORD ".older", record.p);
	buf_free(&record);

	backups_watch("borg * extract *");
	RESTORES(1, "fetched the changed 0");
	RESTORES(2, "fetched the changed 0");
	assert_int_equal(backups_seen(), 0);
}

/* --- Any history --- */

static void
change_disk(struct prng *random)
{
	int chunks = (int)(backups_disk()->bytes / FAKE_CHUNK);
	int first = (int)prng_below(random, (uint32_t)chunks);
	int n = 1 + (int)prng_below(random, (uint32_t)(chunks - first));

	switch (prng_below(random, 8)) {
	case 0: backups_disk()->bytes += FAKE_CHUNK; break;
	case 1:
	case 2:
	case 3: fake_discard(backups_disk(), first, n); break;
	default: fake_scribble(backups_disk(), first, 1);
	}
}

static void
decay_somewhere(struct prng *random)
{
	const int chunks = (int)(BASE()->bytes / FAKE_CHUNK);

	for (int i = 0; i < chunks; i++)
		if (BASE()->chunks[i] != 0 && prng_below(random, 2) == 0)
			fake_decay(BASE(), i);
}

static void
test_each_backup_comes_back(void **state)
{
	unsigned followed = 0;

	(void)state;
	for (unsigned seed = 1; seed <= cases_of(60); seed++) {
		struct prng random;

		prng_init(&random, seed);
		start(begin);
		for (int i = 0; i < POINTS; i++) {
			change_disk(&random);
			back_up(BACKUPS_CHANGES);
		}
		for (int i = 0; i < POINTS; i++) {
			if (i == POINTS - 1)
				decay_somewhere(&random);
			EXPECT(restore_within(i, ROOM_KB) && is_restored(i),
			    "seed %u: backup %d differs", seed, i);
			EXPECT(!sweep_said("this backup's checksum"),
			    "seed %u: backup %d has a wrong sum", seed, i);
			followed += sweep_said("fetched the changed");
		}
	}
	assert_true(followed >= cases_of(60) * 2);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_changes),
		cmocka_unit_test(test_changes_come_from_an_unwritable_store),
		cmocka_unit_test(test_wrong_sum),
		cmocka_unit_test(test_decay),
		cmocka_unit_test(test_two_borgs),
		cmocka_unit_test(test_a_decayed_base_is_reported_and_retired),
		cmocka_unit_test(test_data_in_a_hole_of_the_base),
		cmocka_unit_test(test_each_doubt_restores_everything),
		cmocka_unit_test(test_a_bad_backup_is_still_refused),
		cmocka_unit_test(test_only_the_changes_need_space),
		cmocka_unit_test(test_a_failed_backup_leaves_the_way_back),
		cmocka_unit_test(test_the_nearer_base_is_cloned),
		cmocka_unit_test(test_each_backup_comes_back),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}

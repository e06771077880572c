/* Verifying, extracting and repairing backups. No fault of the reading blames a
 * good backup, and none lets a bad one pass. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "tests/sweep/backups.h"

#define DISK_OF(n)                                                             \
	.backup.id = backups_id(n), .backup.vdev = "xvda",                     \
	.backup.bytes = backups_disk()->bytes, .backup.sum = backups_sum(n)
#define EXTRACT(n)  BACKUPS_STEP(EXTRACT, DISK_OF(n), .file = "image")
#define IS_BAD()    sweep_said("xendeck-verdict: failed")
#define GAPS(n)     BACKUPS_STEP(GAPS, DISK_OF(n))
#define REPAIR(end) BACKUPS_STEP(REPAIR_BACKUPS, .backup.refilled = (end))

static bool
image_is_right(void)
{
	struct fake_file copy = { .host = "gamma" };
	struct buf data = BUF_INIT(BUF_UNLIMITED);

	assert_int_equal(files_read(&data, "image", NULL), 0);
	fake_write(&copy, 0, data.p, data.len);
	copy.bytes = (int64_t)data.len;
	buf_free(&data);
	return fake_digest(&copy) == fake_digest(backups_disk());
}

/* borg finds no fault in it. */
static void
forge(int number)
{
	fake_scribble(&backups_archive(number, "xvda")->data, 0, 1);
}

static void
put_manifest(int number, const char *text)
{
	struct stored_archive *a = backups_archive(number, "manifest");

	a->data.chunks[0] = 0;
	a->data.bytes = a->files[0].bytes = (int64_t)strlen(text);
	fake_write(&a->data, 0, text, strlen(text));
	a->id += 1000;
}

/* --- Sweeps --- */

static void
set_up_good(void)
{
	backups_set_up();
	backups_add();
	backups_add();
}

static void
set_up_forged(void)
{
	set_up_good();
	forge(1);
}

static bool
verify(void)
{
	return BACKUPS_VERIFY();
}

static void
check_good(bool done)
{
	backups_expect_no_blame();
	EXPECT(!done || sweep_said("all backups of db are intact"),
	    "it has no result");
}

static void
check_forged(bool done)
{
	EXPECT(!done, "a bad backup passes");
	EXPECT(!backups_is_marked(0), "the good backup is marked");
	EXPECT(!backups_is_marked(1) || IS_BAD() ||
		sweep_struck() == SWEEP_KILL,
	    "the journal does not learn of the damage");
}

static void
finish_forged(bool done)
{
	(void)done;
	BACKUPS_REFUSED(verify(), "damaged backups of db");
	EXPECT(backups_is_marked(1), "the bad backup is not marked");
}

static void
test_good_backups_of_a_server(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .settings = BACKUPS_REMOTE,
	    .fakes = backups_fakes,
	    .set_up = set_up_good,
	    .run = verify,
	    .check = check_good });
}

static void
test_forged_backup(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .fails = true,
	    .set_up = set_up_forged,
	    .run = verify,
	    .check = check_forged,
	    .finish = finish_forged });
}

static bool
extract(void)
{
	return EXTRACT(1);
}

static void
check_image(bool done)
{
	backups_expect_no_blame();
	EXPECT(backups_has_file("image") ? image_is_right() : !done,
	    "the image is wrong");
}

static void
test_extraction(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .set_up = set_up_good,
	    .run = extract,
	    .check = check_image });
}

static void
set_up_unwritable(void)
{
	set_up_good();
	backups_repository()->is_unwritable = true;
}

static void
test_extraction_from_a_full_server(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .settings = BACKUPS_REMOTE,
	    .fakes = backups_fakes,
	    .set_up = set_up_unwritable,
	    .run = extract,
	    .check = check_image });
}

/* The fake borg objects to any write without a lock. */
static void
test_an_unwritable_store_is_only_read(void **state)
{
	static const char *const stores[] = { NULL, BACKUPS_REMOTE };

	(void)state;
	for (size_t i = 0; i < sizeof stores / sizeof *stores; i++) {
		backups_start(stores[i], 2);
		backups_repository()->is_unwritable = true;
		assert_true(EXTRACT(1) && image_is_right());
		BACKUPS_DONE(verify(), "all backups of db are intact");
		BACKUPS_REFUSED(REPAIR(false), "is read-only or full");
		BACKUPS_REFUSED(REPAIR(true), "is read-only or full");
		BACKUPS_REFUSED(backups_make(BACKUPS_CHANGES, NULL),
		    "is read-only or full");
		backups_expect_no_blame();
		backups_archive(1, "xvda")->is_rotten = true;
		BACKUPS_REFUSED(verify(), "damaged backups of db");
	}
}

/* Another borg may write from then on. The fake borg objects to a bypass. */
static void
test_a_store_that_is_writable_again_is_locked(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 2);
	backups_repository()->is_unwritable = true;
	backups_repository()->frees_space = true;
	BACKUPS_DONE(verify(), "all backups of db are intact");
	assert_false(backups_repository()->is_unwritable);
}

static void
test_a_servers_lock_names_the_step_there(void **state)
{
	static const char step[] =
	    "as root on vault: borg break-lock /store/c/db";

	(void)state;
	backups_start(BACKUPS_REMOTE, 1);
	backups_repository()->is_locked = true;
	BACKUPS_REFUSED(EXTRACT(0), step);
	BACKUPS_REFUSED(backups_make(BACKUPS_CHANGES, NULL), step);
	BACKUPS_SAID("verdict: its backup waits for a lock");
}

/* --- Kinds of damage --- */

static void
rot(int number)
{
	backups_archive(number, "xvda")->is_rotten = true;
}

static void
rot_manifest(int number)
{
	backups_archive(number, "manifest")->is_rotten = true;
}

static void
leave_gap(int number)
{
	backups_archive(number, "xvda")->has_gap = true;
}

static void
lose_last_files(int number)
{
	backups_archive(number, "xvda")->nfiles = 1;
}

static void
lengthen(int number)
{
	struct stored_archive *a = backups_archive(number, "xvda");

	a->files[a->nfiles - 1].bytes = 512;
}

static void
garble_manifest(int number)
{
	put_manifest(number, "format\t1\ndisk\txvda\tlarge\n");
}

static void
name_absent_disk(int number)
{
	put_manifest(number, "format\t1\nboot\tkernel\t5\n");
}

static void
test_each_damage_marks_its_backup(void **state)
{
	static const struct {
		void (*harm)(int number);
		int number;
		const char *extraction; /* its error; NULL: it needs no more */
	} cases[] = {
		{ forge, 1, "does not match its checksum" },
		{ rot, 0, "until you run xendeck backup repair db" },
		{ leave_gap, 0, "has gaps" },
		{ lose_last_files, 1, "does not have the expected" },
		{ lengthen, 1, "does not have the expected" },
		{ rot_manifest, 0, NULL },
		{ garble_manifest, 0, NULL },
		{ name_absent_disk, 0, NULL },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		int bad = cases[i].number;

		backups_start(NULL, 2);
		cases[i].harm(bad);
		if (cases[i].extraction != NULL) {
			BACKUPS_REFUSED(EXTRACT(bad), cases[i].extraction);
			assert_true(IS_BAD() && backups_is_marked(bad));
			assert_false(backups_has_file("image"));
			unlink(guest_text(BACKUPS_CACHE "/%s.verified",
			    backups_id(bad)));
			unlink(BACKUPS_CACHE "/damaged");
		}
		BACKUPS_REFUSED(verify(),
		    guest_text("damaged backups of db: %s\n", backups_id(bad)));
		assert_true(IS_BAD() && backups_is_marked(bad));
		assert_false(backups_is_marked(1 - bad));
		assert_true(backups_has_file(BACKUPS_CACHE "/damaged"));
	}
}

/* borg's check is no proof for these. */
static void
test_older_backups_are_read_in_doubt(void **state)
{
	(void)state;
	backups_start(NULL, 2);
	assert_true(verify());
	backups_watch("borg * extract *");
	assert_true(verify());
	assert_int_equal(backups_seen(), 0);

	forge(0);
	backups_archive(0, "xvda")->id += 1000;
	BACKUPS_REFUSED(verify(), backups_id(0));
	unlink(BACKUPS_CACHE "/damaged");
	BACKUPS_REFUSED(verify(), backups_id(0));

	backups_start(NULL, 2);
	forge(0);
	backups_write_file(BACKUPS_CACHE "/damaged", "");
	BACKUPS_REFUSED(verify(), backups_id(0));

	backups_start(NULL, 7);
	for (int i = 0; i < 7; i++)
		forge(i);
	BACKUPS_REFUSED(verify(), "and 4 more");
	assert_true(backups_is_marked(0));
}

#define WEEKLY() BACKUPS_STEP(VERIFY, .backup.reads_once = true)

/* Plays a week, and returns how often its verification has fetched all data. */
static unsigned
fetches_in_a_week(void)
{
	sweep_pass(INT64_C(6) * 24 * 3600 * 1000);
	backups_add();
	backups_watch("borg *--verify-data*");
	BACKUPS_DONE(WEEKLY(), "all backups of db are intact");
	return backups_seen();
}

static void
test_a_server_is_fetched_monthly(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 0);
	for (unsigned week = 0; week < 6; week++)
		assert_int_equal(fetches_in_a_week(), week == 4);
	BACKUPS_SAID("the server has checked the older backups");

	/* By hand, in doubt, and with a date that is unknown. */
	assert_true(BACKUPS_VERIFY());
	backups_write_file(BACKUPS_CACHE "/damaged", "");
	assert_true(WEEKLY());
	backups_write_file(BACKUPS_CACHE "/fetched", "99999999999");
	assert_true(WEEKLY());
	assert_int_equal(unlink(BACKUPS_CACHE "/fetched"), 0);
	assert_true(WEEKLY());
	assert_int_equal(backups_seen(), 4);

	backups_start(NULL, 0);
	assert_int_equal(fetches_in_a_week(), 1);
}

static void
test_a_weekly_check_has_three_results(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 0);
	assert_int_equal(fetches_in_a_week(), 0);
	backups_add();
	backups_answer("borg * extract *xvda*", 2, "",
	    BACKUPS_LOG("ERROR", "ConnectionClosed", "lost"));
	BACKUPS_REFUSED(WEEKLY(), "cannot verify backup");
	backups_expect_no_blame();
	assert_true(backups_has_file(BACKUPS_CACHE "/xvda.base"));
	backups_forget_answers();

	forge(1);
	BACKUPS_REFUSED(WEEKLY(), "damaged backups of db");
	assert_true(IS_BAD() && backups_is_marked(1));
	sweep_pass(5000);
	BACKUPS_DONE(backups_make(BACKUPS_CHANGES, NULL), "read all of xvda");
	/* The same finding does not cost another full read. */
	BACKUPS_REFUSED(WEEKLY(), "damaged backups of db");
	assert_true(backups_has_file(BACKUPS_CACHE "/xvda.base"));

	backups_start(BACKUPS_REMOTE, 0);
	assert_int_equal(fetches_in_a_week(), 0);
	backups_repository()->has_bad_file = true;
	BACKUPS_REFUSED(WEEKLY(), "the repository needs a repair");
}

/* The disk has more than 1 MiB in segments with data. */
static void
test_the_read_keeps_to_the_bandwidth(void **state)
{
	int64_t began_ms;

	(void)state;
	backups_start("storage = { backup_bandwidth = \"2M\"; };", 1);
	began_ms = tool_now_ms();
	assert_true(BACKUPS_VERIFY());
	assert_true(tool_now_ms() - began_ms >= 500);
}

static void
test_a_newer_format_is_unknown(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	put_manifest(0, "format\t2\n");
	BACKUPS_REFUSED(verify(), "upgrade xendeck");
	backups_expect_no_blame();
}

static void
test_damage_beside_the_backups(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 2);
	backups_answer("borg * --repository-only *", 1, "", "ImportError\n");
	BACKUPS_REFUSED(verify(), "cannot verify the repository");
	backups_expect_no_blame();
	backups_forget_answers();

	backups_repository()->has_bad_file = true;
	BACKUPS_REFUSED(verify(), "none, but the repository needs a repair");
	assert_true(IS_BAD() && !backups_is_marked(1));
	backups_repository()->is_append_only = true;
	assert_true(REPAIR(false) && REPAIR(true));
	BACKUPS_REFUSED(BACKUPS_STEP(VERIFY, .backup.refilled = true),
	    "2 of the 2 backups of db are intact, but");

	stored_delete(backups_repository(), guest_text("%s.*", backups_id(0)));
	BACKUPS_REFUSED(verify(), "because the rest is damaged too");
	backups_answer("borg * list *", 2, "",
	    BACKUPS_LOG("ERROR", "NoManifestError", "no manifest"));
	BACKUPS_REFUSED(verify(), "cannot verify the backups of db");
	assert_true(IS_BAD());
}

/* A repair would delete the archive whose signature is invalid. */
static void
test_no_repair_without_a_listing(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	backups_watch("borg * --repair *");
	backups_answer("borg * list *", 2, "",
	    BACKUPS_LOG("ERROR", "", "Archive authentication did not verify"));
	BACKUPS_REFUSED(REPAIR(false), "signature is invalid");
	assert_int_equal(backups_seen(), 0);
	backups_forget_answers();
	backups_answer("borg * --repair *", 0, "", "");
	BACKUPS_REFUSED(REPAIR(false), "has reported no result");
	assert_int_equal(backups_seen(), 1);
}

static void
test_gaps_that_stay(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	BACKUPS_DONE(GAPS(0), "has no gap");
	rot(0);
	assert_true(REPAIR(false));
	BACKUPS_REFUSED(BACKUPS_STEP(VERIFY, .backup.refilled = true),
	    "db has no intact backup");
	assert_true(IS_BAD() && backups_is_marked(0));
	BACKUPS_DONE(GAPS(0), "gap in xvda: 65536 bytes at offset 0\n");

	fake_discard(backups_disk(), 0, 1);
	assert_true(BACKUPS_STEP(EXTRACT, DISK_OF(0), .file = "image",
	    .backup.salvage = true));
	assert_true(image_is_right());

	backups_answer("borg * check *", 0, "",
	    BACKUPS_LOG("INFO", "", "Archive consistency check complete"));
	BACKUPS_REFUSED(GAPS(0),
	    "may have gaps, but borg does not report where");
	backups_forget_answers();
	backups_add();
	BACKUPS_DONE(verify(), "1 of the 2 backups of db are intact");
	assert_true(backups_is_marked(0));
}

/* --- Restores --- */

static void
test_an_extraction_replaces_no_file(void **state)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	backups_start(NULL, 1);
	backups_write_file("image", "mine");
	BACKUPS_REFUSED(EXTRACT(0), "image exists already");
	assert_int_equal(files_read(&text, "image", NULL), 0);
	assert_string_equal(text.p, "mine");
	buf_free(&text);
	BACKUPS_REFUSED(BACKUPS_STEP(EXTRACT, .backup.id = backups_id(0),
			    .backup.vdev = "xvdz", .file = "other"),
	    "the backup has no disk xvdz");
	backups_expect_no_blame();
}

static void
take_the_name(const struct sweep_call *c)
{
	if (strcmp(c->words[0], "borg") == 0 && backups_made() > 0)
		assert_int_equal(symlink("mine", "image"), 0);
}

static void
test_nor_one_that_comes_meanwhile(void **state)
{
	char target[8] = "";

	(void)state;
	sweep_start(&(struct sweep){ .fakes = backups_fakes,
	    .set_up = backups_set_up,
	    .before_call = take_the_name });
	backups_add();
	BACKUPS_REFUSED(EXTRACT(0), "cannot create image");
	assert_int_equal(readlink("image", target, sizeof target), 4);
}

/* These come before a restore overwrites a disk. */
static void
test_checks_before_an_overwrite(void **state)
{
#define CHECK_DISK(kb)                                                         \
	BACKUPS_STEP(VERIFY_DISK, DISK_OF(0), .volume.pool = "vg",             \
	    .volume.room_kb = { true, kb })
#define REACH()                                                                \
	BACKUPS_STEP(VERIFY_DISK, .backup.id = backups_id(0),                  \
	    .backup.vdev = "manifest")
	(void)state;
	backups_start(NULL, 1);
	assert_true(CHECK_DISK(4096) && REACH());
	BACKUPS_REFUSED(CHECK_DISK(64), "the pool is too full");
	backups_repository()->is_locked = true;
	BACKUPS_REFUSED(REACH(), "no disk was changed");
	backups_repository()->is_locked = false;
	forge(0);
	BACKUPS_REFUSED(CHECK_DISK(4096), "does not match its checksum");
}

static void
test_a_boot_file_is_not_replaced(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	fake_put_text("alpha", BACKUPS_KERNEL, "Linux");
	assert_true(BACKUPS_STEP(RESTORE_BOOT, DISK_OF(0),
	    .path = BACKUPS_KERNEL));
	backups_answer("size_of *", SWEEP_UNREACHABLE, "", "");
	backups_watch("borg *");
	assert_false(BACKUPS_STEP(RESTORE_BOOT, DISK_OF(0),
	    .path = BACKUPS_KERNEL));
	assert_int_equal(backups_seen(), 0);
	assert_string_equal(fake_text("alpha", BACKUPS_KERNEL), "Linux");
}

/* --- Several borgs --- */

#define FURTHER_BORG "borg * extract *{6}(00|*"

static int
use_three_borgs(void **state)
{
	(void)state;
	return setenv("XENDECK_TEST_READERS", "3", 1);
}

static int
use_one_borg(void **state)
{
	(void)state;
	return unsetenv("XENDECK_TEST_READERS");
}

#define SEVERAL(test)                                                          \
	{                                                                      \
#test " with three borgs", test, use_three_borgs,              \
		    use_one_borg, NULL                                         \
	}

/* Each borg gets data, and the first one twice. */
static void
set_up_dense(void)
{
	backups_set_up();
	fake_scribble(backups_disk(), BACKUPS_SEGMENT, 1);
	fake_scribble(backups_disk(), 2 * BACKUPS_SEGMENT, 1);
	backups_add();
	backups_add();
}

static void
test_dense_extraction(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .settings = BACKUPS_REMOTE,
	    .fakes = backups_fakes,
	    .set_up = set_up_dense,
	    .run = extract,
	    .check = check_image });
}

/* Returns how many borgs with those words the extraction of that backup takes.
 */
static unsigned
count_in_extraction(const char *pattern, int number)
{
	unlink("image");
	backups_watch(pattern);
	assert_true(EXTRACT(number) && image_is_right());
	return backups_seen();
}

static void
test_one_borg_stands_in(void **state)
{
	(void)state;
	sweep_start(&(struct sweep){
	    .fakes = backups_fakes, .set_up = set_up_dense });
	assert_int_equal(count_in_extraction("borg * extract *", 1), 3);
	assert_int_equal(count_in_extraction(FURTHER_BORG, 1), 2);

	backups_answer(FURTHER_BORG, 2, "",
	    BACKUPS_LOG("ERROR", "ConnectionClosed", "too many sessions"));
	assert_true(count_in_extraction(FURTHER_BORG, 1) > 0);
	backups_forget_answers();

	backups_repository()->hides_log = true;
	assert_int_equal(count_in_extraction(FURTHER_BORG, 1), 0);
	backups_repository()->hides_log = false;

	sweep_pass(5000);
	assert_true(backups_make(BACKUPS_STREAM, NULL));
	assert_int_equal(count_in_extraction("borg * extract *", 2), 1);
	backups_expect_no_blame();
}

/* --- Other jobs --- */

/* As in preempt.c. */
enum flag { URGENT, BACKGROUND, BACKUP, VERIFYING };

static struct {
	const char *word; /* of the borg that it interrupts */
	enum flag flag;
	int times, fd;
} rival;

static int
raise_flag(enum flag flag)
{
	struct flock lock = { .l_type = F_RDLCK, .l_start = flag, .l_len = 1 };

	/* A step must leave the lowest free descriptor as it was. */
	int low = open(BACKUPS_CACHE, O_RDONLY | O_CLOEXEC);
	int fd = fcntl(low, F_DUPFD_CLOEXEC, 100);

	close(low);
	assert_int_equal(fcntl(fd, F_OFD_SETLK, &lock), 0);
	return fd;
}

static bool
has_word(const struct sweep_call *c, const char *word)
{
	for (const char *const *w = c->words; *w != NULL; w++)
		if (strcmp(*w, word) == 0)
			return true;
	return false;
}

/* The rival is gone once the step has begun to yield. */
static void
be_rival(const struct sweep_call *c)
{
	if (has_word(c, "--lock-wait=100")) {
		close(rival.fd);
	} else if (rival.times > 0 && has_word(c, rival.word)) {
		rival.times--;
		rival.fd = raise_flag(rival.flag);
	}
}

static void
meet_rival(const char *word, enum flag flag, int times)
{
	static const struct sweep s = { .fakes = backups_fakes,
		.set_up = set_up_good,
		.before_call = be_rival };

	rival.times = 0;
	sweep_start(&s);
	rival.word = word;
	rival.flag = flag;
	rival.times = times;
	backups_watch("borg * --lock-wait=100 *");
}

static void
test_a_verification_yields_and_goes_on(void **state)
{
	static const char *const parts[] = { "{comment}", "--verify-data",
		"--stdout", "--list" };

	(void)state;
	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
		meet_rival(parts[i], URGENT, 1);
		forge(1);
		BACKUPS_REFUSED(verify(), "damaged backups of db");
		assert_int_equal(backups_seen(), 1);
		assert_true(backups_is_marked(1) && !backups_is_marked(0));
	}

	meet_rival("--verify-data", BACKUP, 2);
	BACKUPS_DONE(verify(), "only by the CRCs in the store");
	meet_rival("--verify-data", BACKUP, 2);
	backups_repository()->has_bad_file = true;
	BACKUPS_REFUSED(verify(), "the repository needs a repair");
}

static void
test_a_restore_test_yields_and_goes_on(void **state)
{
	(void)state;
	meet_rival("--list", URGENT, 1);
	assert_true(BACKUPS_STEP(EXTRACT, DISK_OF(1), .file = "image",
	    .test.vm = "backup-test"));
	assert_int_equal(backups_seen(), 1);
	assert_true(image_is_right());
}

static void
test_jobs_beside_a_verification(void **state)
{
	int flag;

	(void)state;
	backups_start(NULL, 2);
	flag = raise_flag(VERIFYING);
	BACKUPS_REFUSED(verify(), "verdict: busy");
	BACKUPS_DONE(BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1),
			 .backup.can_wait = true),
	    "a later backup prunes them");
	assert_true(backups_is_whole(0));
	close(flag);
}

static void
find_damage_meanwhile(const struct sweep_call *c)
{
	be_rival(c);
	if (has_word(c, "--lock-wait=100"))
		backups_write_file(BACKUPS_CACHE "/damaged", "");
}

static void
test_damage_that_the_other_job_finds_stays(void **state)
{
	(void)state;
	rival.times = 0;
	sweep_start(&(struct sweep){ .fakes = backups_fakes,
	    .set_up = set_up_good,
	    .before_call = find_damage_meanwhile });
	rival.word = "--verify-data";
	rival.flag = URGENT;
	rival.times = 1;
	forge(0);
	BACKUPS_REFUSED(verify(), backups_id(0));

	stored_delete(backups_repository(), guest_text("%s.*", backups_id(0)));
	assert_true(BACKUPS_STEP(MISSING, .backup.release = true) && verify());
	assert_false(backups_has_file(BACKUPS_CACHE "/damaged"));
}

/* An earlier check may have paused behind a bad file. */
static void
test_a_server_checks_from_its_first_file(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 1);
	backups_watch("borg * --repository-only *");
	assert_true(verify());
	assert_int_equal(backups_seen(), 2);
	backups_answer("borg * --repository-only *", 0, "",
	    BACKUPS_LOG("INFO", "", "Skipping to segments >= 0")
		BACKUPS_LOG("INFO", "", "finished segment check at segment 9"));
	assert_true(verify());
	assert_int_equal(backups_seen(), 3);
}

static void
expect_urgency(const struct sweep_call *c)
{
	struct flock lock = {
		.l_type = F_WRLCK, .l_start = URGENT, .l_len = 1
	};
	int fd = open(BACKUPS_CACHE, O_RDONLY | O_CLOEXEC);

	if (has_word(c, "--list") && has_word(c, "extract"))
		EXPECT(fcntl(fd, F_OFD_GETLK, &lock) == 0 &&
			lock.l_type != F_UNLCK,
		    "a verification would not yield to this restore");
	close(fd);
}

static void
test_a_restore_goes_first_but_not_beside_a_job(void **state)
{
	int flag, lock;

	(void)state;
	sweep_start(&(struct sweep){ .fakes = backups_fakes,
	    .set_up = set_up_good,
	    .before_call = expect_urgency });
	flag = raise_flag(BACKGROUND);
	lock = files_lock(BACKUPS_CACHE, false, NULL);
	BACKUPS_REFUSED(EXTRACT(1), "another backup job of db is running");
	BACKUPS_REFUSED(BACKUPS_STEP(FORGET, .backup.id = backups_id(0)),
	    "another backup job");
	assert_true(backups_is_whole(0));
	close(lock);
	close(flag);
	assert_true(EXTRACT(1) && image_is_right());
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_good_backups_of_a_server),
		cmocka_unit_test(test_forged_backup),
		cmocka_unit_test(test_extraction),
		cmocka_unit_test(test_extraction_from_a_full_server),
		cmocka_unit_test(test_an_unwritable_store_is_only_read),
		cmocka_unit_test(test_a_store_that_is_writable_again_is_locked),
		cmocka_unit_test(test_a_servers_lock_names_the_step_there),
		cmocka_unit_test(test_each_damage_marks_its_backup),
		cmocka_unit_test(test_older_backups_are_read_in_doubt),
		cmocka_unit_test(test_a_server_is_fetched_monthly),
		cmocka_unit_test(test_a_weekly_check_has_three_results),
		cmocka_unit_test(test_the_read_keeps_to_the_bandwidth),
		cmocka_unit_test(test_a_newer_format_is_unknown),
		cmocka_unit_test(test_damage_beside_the_backups),
		cmocka_unit_test(test_no_repair_without_a_listing),
		cmocka_unit_test(test_gaps_that_stay),
		cmocka_unit_test(test_an_extraction_replaces_no_file),
		cmocka_unit_test(test_nor_one_that_comes_meanwhile),
		cmocka_unit_test(test_checks_before_an_overwrite),
		cmocka_unit_test(test_a_boot_file_is_not_replaced),
		SEVERAL(test_dense_extraction),
		SEVERAL(test_one_borg_stands_in),
		SEVERAL(test_each_damage_marks_its_backup),
		SEVERAL(test_an_unwritable_store_is_only_read),
		SEVERAL(test_gaps_that_stay),
		cmocka_unit_test(test_a_verification_yields_and_goes_on),
		cmocka_unit_test(test_a_restore_test_yields_and_goes_on),
		cmocka_unit_test(test_jobs_beside_a_verification),
		cmocka_unit_test(test_damage_that_the_other_job_finds_stays),
		cmocka_unit_test(test_a_server_checks_from_its_first_file),
		cmocka_unit_test(
		    test_a_restore_goes_first_but_not_beside_a_job),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}

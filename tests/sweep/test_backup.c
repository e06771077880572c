/* Making backups. Whatever happens to one, each manifest in the store stands
 * for the disk as it was, and the next backup is right again. backups_make
 * compares the data. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/step/files.h"
#include "tests/sweep/backups.h"

#define MORE(...)  (&(struct stepargs){ __VA_ARGS__ })
#define CHANGES()  backups_make(BACKUPS_CHANGES, NULL)
#define STREAM()   backups_make(BACKUPS_STREAM, NULL)
#define ENCRYPTED  "storage = { backup_passphrase_file = \"%s/secret\"; };"
#define HOST_STORE "ssh://root@beta/srv/xendeck-backups/store"
#define OMITTED    ONE_ITEM(omitted_disk, "xvdb", "/dev/alpha/data", "raw")

static int earlier;

static void
add_to_definition(const char *line)
{
	fake_put_text("alpha", GUEST_DEFINITION,
	    guest_text("%s%s\n", guest_definition("alpha"), line));
}

static bool
manifest_has(const char *text)
{
	return strstr(stored_text(backups_archive(backups_made() - 1,
			  "manifest")),
		   text) != NULL;
}

/* --- Sweeps --- */

static void
set_up_first(void)
{
	backups_set_up();
	earlier = 0;
	backups_disk()->bytes = FAKE_CHUNK;
	fake_put_text("alpha", BACKUPS_KERNEL, "Linux");
	add_to_definition("kernel = '" BACKUPS_KERNEL "'");
}

static bool
make_first(void)
{
	return backups_make(BACKUPS_STREAM,
	    MORE(.backup.omitted = OMITTED, .backup.autostart = "db.cfg"));
}

static void
set_up_later(void)
{
	backups_set_up();
	backups_disk()->bytes = (int64_t)(BACKUPS_SEGMENT + 1) * FAKE_CHUNK;
	backups_add();
	earlier = 1;
	sweep_pass(5000);
	backups_disk()->bytes += FAKE_CHUNK;
	fake_scribble(backups_disk(), BACKUPS_SEGMENT + 1, 1);
}

static bool
make_compared(void)
{
	return backups_make(BACKUPS_CHANGES,
	    MORE(.backup.compare_ms = 1000, .backup.read_back = true));
}

static void
set_up_host(void)
{
	backups_set_up();
	backups_disk()->bytes = FAKE_CHUNK;
	backups_add();
	earlier = 1;
	backups_answer("borg_version *", 0, "borg 1.2.4\n", "");
}

static bool
make_on_host(void)
{
	return STREAM();
}

static void
check_backup(bool done)
{
	/* Only a borg that lies can do that, and the next check shows it. */
	if (done && backups_made() == earlier) {
		assert_in_range(sweep_struck(), SWEEP_LIE, SWEEP_GARBAGE);
		BACKUPS_REFUSED(BACKUPS_VERIFY(), "backups have vanished");
	}
	for (int i = 0; i < backups_made(); i++)
		EXPECT(backups_is_whole(i), "a backup has changed");
	backups_expect_no_blame();
}

static void
check_first(bool done)
{
	check_backup(done);
	if (backups_made() == 0)
		return;
	EXPECT(manifest_has("omitted\txvdb\t393216\t/dev/alpha/data\n") &&
		manifest_has("\ndef\tmemory = 128\n") &&
		manifest_has("\nautostart\tdb.cfg\n"),
	    "the manifest is incomplete");
	EXPECT(manifest_has("\nboot\tkernel\t5\t") ?
		strcmp(stored_text(backups_archive(0, "kernel")), "Linux") ==
		    0 :
		manifest_has("\nlacks\tkernel"),
	    "the kernel is left out in silence");
}

static void
check_later(bool done)
{
	check_backup(done);
	backups_add();
}

static void
finish_backup(bool done)
{
	(void)done;
	EXPECT(fake_count("alpha", "*xdtmp*") == 0, "a snapshot is left");
}

static void
sweep_backup(void (*set_up)(void), bool (*run)(void), void (*check)(bool done))
{
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .trusted = "cat changes idle",
	    .set_up = set_up,
	    .run = run,
	    .check = check,
	    .finish = finish_backup });
}

static void
test_first_backup(void **state)
{
	(void)state;
	sweep_backup(set_up_first, make_first, check_first);
}

static void
test_later_backup(void **state)
{
	(void)state;
	sweep_backup(set_up_later, make_compared, check_later);
}

static void
test_borg_on_the_host(void **state)
{
	(void)state;
	sweep_backup(set_up_host, make_on_host, check_backup);
}

/* --- What is read --- */

/* A thin volume that was once larger has data beyond its end. */
static void
test_growth_uncovers_data(void **state)
{
	(void)state;
	backups_start(NULL, 0);
	fake_scribble(backups_disk(), BACKUPS_LAST_CHUNK + BACKUPS_SEGMENT, 1);
	backups_add();
	backups_disk()->bytes += (int64_t)BACKUPS_SEGMENT * FAKE_CHUNK;
	BACKUPS_DONE(CHANGES(), "read the changed");

	/* Only the last segment is longer, and its new part is empty. */
	backups_disk()->bytes += FAKE_CHUNK;
	BACKUPS_DONE(CHANGES(), "read the changed 192K");
	backups_disk()->bytes -= 2 * (int64_t)FAKE_CHUNK;
	BACKUPS_DONE(CHANGES(), "its size has changed");
	assert_int_equal(backups_made(), 4);
}

static void
test_each_doubt_reads_all(void **state)
{
	struct fake_file *base;

	(void)state;
	backups_start(NULL, 1);
	sweep_pass(5000);
	BACKUPS_DONE(backups_make(BACKUPS_CHANGES, MORE(.backup.full = true)),
	    "read all of xvda: --full");

	/* Another volume has the name of the base, and the disk's new data. */
	fake_scribble(backups_disk(), 0, 1);
	base = fake_match("alpha", "*xdbase*");
	base->chunks[0] = backups_disk()->chunks[0];
	base->id += 100;
	BACKUPS_DONE(CHANGES(), "alpha lacks the snapshot");
	fake_match("alpha", "*xdbase*")->invalid = true;
	BACKUPS_DONE(CHANGES(), "alpha lacks the snapshot");

	backups_repository()->cached.nfiles = 0;
	BACKUPS_DONE(CHANGES(), "borg has lost its cache");
	sweep_pass(60000);
	backups_write_file(BACKUPS_CACHE "/xvda.base", "nonsense");
	BACKUPS_DONE(CHANGES(), "read all of xvda");

	/* A list of another size is no list of this disk. */
	backups_answer("changes *", 0, "65536\nend\n", "");
	sweep_pass(60000);
	unlink(BACKUPS_CACHE "/xvda.base");
	BACKUPS_DONE(CHANGES(), "read all of xvda");
	assert_int_equal(backups_made(), 7);
}

/* borg would take a segment with the same time for unchanged. */
static void
test_clock_stands_still(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	for (int i = 0; i < 3; i++) {
		fake_scribble(backups_disk(), BACKUPS_LAST_CHUNK, 1);
		BACKUPS_DONE(CHANGES(), "read the changed");
	}

	/* Without the record, only borg's report can show that. */
	fake_scribble(backups_disk(), 0, 1);
	backups_repository()->cached.files[0].time_s = clock_wall_s();
	unlink(BACKUPS_CACHE "/xvda.base");
	EXPECT(CHANGES() || sweep_said("has the status U"), "it fails");
}

/* Without its cache, it would have stored zeros. */
static void
test_borg_must_report_each_file(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	backups_repository()->hides_log = true;
	backups_repository()->cached.nfiles = 0;
	BACKUPS_REFUSED(CHANGES(), "borg has reported 0 of 4 files");
	assert_int_equal(backups_made(), 1);
}

static void
test_comparison_finds_a_missed_change(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	sweep_pass(5000);
	fake_scribble(backups_disk(), BACKUPS_SEGMENT, 1);
	fake_match("alpha", "*xdbase*")->chunks[BACKUPS_SEGMENT] =
	    backups_disk()->chunks[BACKUPS_SEGMENT];
	BACKUPS_REFUSED(make_compared(), "differs from the disk");
	assert_int_equal(backups_made(), 1);
	sweep_pass(5000);
	BACKUPS_DONE(CHANGES(), "read all of xvda");

	/* A schedule leaves the read to its verification. */
	for (unsigned reads = 0; reads < 2; reads++) {
		sweep_pass(5000);
		backups_watch("borg * extract *xvda*");
		assert_true(backups_make(BACKUPS_CHANGES,
		    MORE(.backup.compare_ms = 1000,
			.backup.reads_once = reads == 0)));
		assert_int_equal(backups_seen(), reads);
	}

	/* After the clock was set back, its age is unknown. */
	sweep_pass(-3600000);
	backups_answer("sum *", 0, "1 512\n", "");
	BACKUPS_REFUSED(make_compared(), "alpha could not read all of /dev/");
}

static void
test_marks(void **state)
{
	(void)state;
	backups_start("stores = ( { name = \"far\"; location = \"/far\"; } );"
		      "backups = ( { match = \"db\"; stores = [ \"main\", "
		      "\"far\" ]; } );",
	    0);
	fake_snapshot(backups_disk(), "/dev/alpha/xdbase.1.far..root");
	fake_snapshot(backups_disk(), "/dev/alpha/xdbase.2.gone..root");
	fake_snapshot(backups_disk(), "/dev/alpha/xdrep.1..root");
	fake_create("alpha", "/dev/alpha/xdbase.3..data", FAKE_CHUNK);
	fake_create("beta", "/dev/beta/xdbase.4..root", FAKE_CHUNK);
	BACKUPS_DONE(backups_make(BACKUPS_CHANGES,
			 MORE(.backup.untracked = ONE_TEXT("/dev/alpha/data"),
			     .replica.dropped = ONE_ITEM(dropped_volume, "beta",
				  "/dev/beta/root"))),
	    "is stored");
	EXPECT(fake_count("alpha", "*/xd*") == 3, "other marks are left");
	assert_non_null(fake_match("alpha", "*.far..root"));
	assert_non_null(fake_match("alpha", "*/xdrep.*"));
	assert_int_equal(fake_count("beta", "*"), 0);

	fake_host("alpha")->fill = 91;
	BACKUPS_DONE(CHANGES(),
	    "reads all of xvda: its pool is over 90 % full");
	assert_null(fake_match("alpha", "*/xdbase*"));
}

/* --- Refusals --- */

static void
test_no_manifest_without_its_data(void **state)
{
	static const struct {
		const char *call, *out, *log, *error;
		int status;
		enum backups_way way;
	} cases[] = {
		{ "borg * --dry-run *", "",
		    BACKUPS_LOG("ERROR", "IntegrityError", "bad chunk"),
		    "xendeck backup repair db", 2, BACKUPS_CHANGES },
		{ "borg * {size} *", "512", "", "is incomplete", 0,
		    BACKUPS_STREAM },
		{ "read_into_borg *", "",
		    BACKUPS_LOG("ERROR", "", "No space left on device"),
		    "xendeck-store: ", 2, BACKUPS_STREAM },
		{ "read_into_borg *", "", "dd: Input/output error\n",
		    "cannot read /dev/alpha/root", 1, BACKUPS_STREAM },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		backups_start(NULL, 1);
		backups_write_file(BACKUPS_CACHE "/damaged", "");
		backups_answer("borg_version *", 0, "borg 1.4.0\n", "");
		backups_answer(cases[i].call, cases[i].status, cases[i].out,
		    cases[i].log);
		EXPECT(!backups_make(cases[i].way, NULL), "it succeeds");
		BACKUPS_SAID(cases[i].error);
		assert_int_equal(backups_made(), 1);
	}
}

/* Each of these happens between two steps, or during one. */
static void (*meddle)(void);

static void
meddle_before_commit(const struct sweep_call *c)
{
	if (strcmp(c->words[0], "idle") == 0 &&
	    stored_count(backups_repository(), "*.xvda") > 0)
		meddle();
}

static void
lose_disk(void)
{
	stored_delete(backups_repository(), "*.xvda");
}

static void
lose_kernel(void)
{
	stored_delete(backups_repository(), "*.kernel");
}

static void
start_guest(void)
{
	backups_disk()->open = true;
}

static void
test_changes_before_the_commit(void **state)
{
	static const struct {
		void (*meddle)(void);
		const char *error;
	} cases[] = {
		{ lose_disk, ".xvda is missing from" },
		{ lose_kernel, ".kernel is missing from" },
		{ start_guest, "is in use by a VM" },
	};
	static const struct sweep s = { .fakes = backups_fakes,
		.set_up = set_up_first,
		.before_call = meddle_before_commit };

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		meddle = cases[i].meddle;
		sweep_start(&s);
		BACKUPS_REFUSED(STREAM(), cases[i].error);
		assert_int_equal(backups_made(), 0);
	}
	BACKUPS_REFUSED(BACKUPS_STEP(COMMIT, .disks = ONE_TEXT("xvda")),
	    "has lost its note");
}

static void
test_partial_backups_say_so(void **state)
{
	(void)state;
	backups_start(NULL, 0);
	add_to_definition("kernel = '/boot/lost'");
	BACKUPS_DONE(STREAM(), "warning: its last backup lacks the kernel");
	BACKUPS_SAID("partial backup");
	assert_non_null(strstr(backups_archive(0, "manifest")->comment,
	    "+partial"));

	backups_disk()->bytes = 0;
	BACKUPS_REFUSED(STREAM(), "cannot determine the size");
	assert_int_equal(backups_made(), 1);
}

static void
test_a_manifest_is_never_cut(void **state)
{
	static char definition[1 << 20];

	(void)state;
	backups_start(NULL, 0);
	memset(definition, '\n', sizeof definition - 1);
	backups_answer("cat *", 0, definition, "");
	BACKUPS_REFUSED(STREAM(), "the manifest");
	assert_int_equal(backups_made(), 0);
}

static void
test_borg_of_the_host_must_fit(void **state)
{
	static const char *const versions[] = { "borg 1.1.16\n",
		"borg 2.0.0\n" };

	(void)state;
	backups_start(NULL, 0);
	backups_watch("read_into_borg *");
	for (size_t i = 0; i < 2; i++) {
		backups_answer("borg_version *", 0, versions[i], "");
		BACKUPS_DONE(STREAM(), "is stored");
	}
	assert_int_equal(backups_seen(), 0);
}

static void
test_a_new_archive_is_read_back_in_doubt(void **state)
{
	(void)state;
	sweep_start(&(struct sweep){
	    .fakes = backups_fakes, .set_up = set_up_first });
	backups_answer("borg * --dry-run *.kernel ", 2, "",
	    BACKUPS_LOG("ERROR", "IntegrityError", "bad chunk"));
	BACKUPS_REFUSED(backups_make(BACKUPS_STREAM,
			    MORE(.backup.read_back = true)),
	    "verdict: failed");
	assert_int_equal(backups_made(), 0);

	/* borg has other data for a segment that has not changed. */
	backups_start(NULL, 1);
	sweep_pass(5000);
	fake_scribble(&backups_repository()->cached.data, 0, 1);
	BACKUPS_REFUSED(make_compared(), "does not match its checksum");
	assert_int_equal(backups_made(), 1);
}

static void
test_the_host_can_only_append_a_whole_disk(void **state)
{
	(void)state;
	sweep_start(&(struct sweep){
	    .fakes = backups_fakes, .set_up = set_up_host });
	backups_watch(
	    "borg * serve --append-only --restrict-to-repository */c/db ");
	assert_true(STREAM());
	assert_int_equal(backups_seen(), 1);

	backups_answer("borg * {size} *", 0, "65536", "");
	backups_answer("read_into_borg *", 0, "",
	    "xendeck-read: ok\nxendeck-sum: 1 512\n");
	BACKUPS_REFUSED(STREAM(), "is incomplete");

	backups_start(BACKUPS_REMOTE, 0);
	backups_watch("borg_version *");
	assert_true(STREAM());
	assert_int_equal(backups_seen(), 0);
}

/* --- The store --- */

static void
test_a_vanished_store_is_not_created_again(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	assert_int_equal(rename("state/backups", "unmounted"), 0);
	BACKUPS_REFUSED(CHANGES(), "/c/db has vanished");
	BACKUPS_REFUSED(backups_make(BACKUPS_STREAM, MORE(.vm = "web")),
	    "state/backups has vanished");
	assert_false(backups_has_file("state/backups/c"));
	assert_int_equal(rename("unmounted", "state/backups"), 0);
	BACKUPS_DONE(backups_make(BACKUPS_STREAM, MORE(.vm = "web")),
	    "of web is stored");

	BACKUPS_REFUSED(backups_make(BACKUPS_STREAM,
			    MORE(.backup.store = "gone")),
	    "is no longer configured");
}

static void
test_no_store_on_the_disk_of_a_host(void **state)
{
	(void)state;
	backups_start(NULL, 0);
	sweep_conf()->hosts[0].is_self = true;
	BACKUPS_REFUSED(CHANGES(), "backups must outlive this host");
	assert_null(backups_repository());
	unsetenv("BORG_HOST_ID");
}

static void
test_encryption(void **state)
{
	(void)state;
	backups_start(guest_text(ENCRYPTED, sweep_top()), 0);
	BACKUPS_REFUSED(CHANGES(), "secret");
	backups_write_file("secret", "\n");
	BACKUPS_REFUSED(CHANGES(), "secret is empty");
	assert_null(backups_repository());
	backups_write_file("secret", "words\n");
	backups_add();
	assert_true(backups_repository()->is_encrypted);

	backups_repository()->is_encrypted = false;
	BACKUPS_REFUSED(CHANGES(), "is no longer encrypted");
	assert_int_equal(backups_repository()->n, 2);
	unlink(BACKUPS_CACHE "/encrypted");
	BACKUPS_DONE(CHANGES(), "is stored");
}

static void
test_locks(void **state)
{
	int lock;

	(void)state;
	backups_start(NULL, 1);
	backups_repository()->is_locked = true;
	BACKUPS_REFUSED(CHANGES(), "verdict: its backup waits for a lock");
	backups_repository()->is_locked = false;
	lock = files_lock(BACKUPS_CACHE, false, NULL);
	BACKUPS_REFUSED(CHANGES(), "verdict: busy");
	close(lock);
	assert_int_equal(backups_repository()->n, 2);
}

/* Only the lock of a borg that is proven dead is removed. */
static void
test_stale_locks(void **state)
{
#define LOCK "state/backups/c/db/lock."
	static const struct {
		const char *owner, *runs, *off;
		int status;
		bool is_removed;
	} cases[] = {
		{ "beta@xendeck", "no\n", NULL, 0, true },
		{ "beta@xendeck", "yes\n", "beta", 0, false },
		{ "beta@xendeck", "", "beta", 1, false },
		{ "beta@xendeck", "", NULL, SWEEP_UNREACHABLE, false },
		{ "beta@xendeck", "", "gamma", SWEEP_UNREACHABLE, false },
		{ "beta@xendeck", "", "beta", SWEEP_UNREACHABLE, true },
		{ "laptop@1", "no\n", NULL, 0, false },
	};

	(void)state;
	backups_start(NULL, 1);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		mkdir(LOCK "exclusive", 0700);
		backups_write_file(guest_text(LOCK "exclusive/%s.77-0",
				       cases[i].owner),
		    "");
		backups_write_file(LOCK "roster",
		    guest_text("{\"exclusive\": [[\"%s\", 77, 0]]}",
			cases[i].owner));
		backups_answer("runs_borg 77 ", cases[i].status, cases[i].runs,
		    "");
		BACKUPS_STEP(MISSING,
		    .backup.hosts_off = ONE_TEXT(cases[i].off));
		EXPECT(backups_has_file(LOCK "roster") != cases[i].is_removed &&
			backups_has_file(LOCK "exclusive") !=
			    cases[i].is_removed,
		    "case %zu", i);
	}
}

static void
take_the_lock(const struct sweep_call *c)
{
	if (strcmp(c->words[0], "runs_borg") == 0)
		backups_write_file(LOCK "roster",
		    "{\"shared\": [[\"gamma@xendeck\", 5, 0]]}");
}

static void
test_a_lock_that_comes_meanwhile_stays(void **state)
{
	(void)state;
	sweep_start(&(struct sweep){ .fakes = backups_fakes,
	    .set_up = set_up_later,
	    .before_call = take_the_lock });
	backups_write_file(LOCK "roster",
	    "{\"shared\": [[\"beta@xendeck\", 77, 0]]}");
	backups_answer("runs_borg *", 0, "no\n", "");
	BACKUPS_MISSING();
	assert_true(backups_has_file(LOCK "roster"));
}

/* What this machine knows of another store says nothing about this one. */
static void
test_the_cache_belongs_to_one_store(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	sweep_pass(5000);
	backups_write_file(BACKUPS_CACHE "/location", "/old/c/db\n");
	backups_write_file(BACKUPS_CACHE "/damaged", "");
	BACKUPS_DONE(CHANGES(), "has no record of a complete last backup");
	backups_expect_no_blame();
}

static void
test_room_below_the_store_of_a_host(void **state)
{
	static const struct {
		const char *answer, *error;
	} cases[] = {
		{ "pool 1000000 90000 10 vg/pool\n",
		    "which is over 90 % full" },
		{ "pool 1000000 900000 90 vg/pool\n",
		    "whose metadata is over" },
		{ "system 30000000 1000\n", "on the system disk of beta" },
		{ "pool 1\n", "did not report the free space" },
		{ "pool 1000000 900000 10 vg/pool\n",
		    "is not set up on its host" },
		{ "none\n", "is not set up on its host" },
	};

	(void)state;
	backups_start("storage = { backup_store = \"" HOST_STORE "\"; };", 0);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		backups_answer("volume_space *", 0, cases[i].answer, "");
		BACKUPS_REFUSED(CHANGES(), cases[i].error);
	}
	backups_answer("volume_space *", 1, "", "lvs has failed\n");
	BACKUPS_REFUSED(CHANGES(), "cannot verify the free space");
	assert_null(backups_repository());
}

#define CHECK_STORE(...)                                                       \
	BACKUPS_STEP(CHECK_STORES, .backup.checked_stores = ONE_TEXT("main"),  \
	    __VA_ARGS__)
#define RETENTION(store) ONE_ITEM(path_pair, store, BACKUPS_KEEP(1))

static void
test_only_a_full_store_is_pruned_first(void **state)
{
	(void)state;
	backups_start(BACKUPS_REMOTE, 2);
	backups_answer("ssh * df *", 0,
	    "xendeck-space\ntitles\n/dev/a 9000000 100 8999900 1% /\n", "");
	assert_true(CHECK_STORE(.backup.retentions = RETENTION("main")));
	backups_answer("ssh * df *", 0,
	    "xendeck-space\ntitles\n/dev/a 9000000 8999900 100 99% /\n", "");
	assert_true(CHECK_STORE(.backup.retentions = RETENTION("other")));
	assert_true(backups_is_whole(0));
	assert_true(CHECK_STORE(.backup.retentions = RETENTION("main")));
	assert_true(!backups_is_whole(0) && backups_is_whole(1));

	BACKUPS_REFUSED(CHECK_STORE(.backup.latest_ms = 1000),
	    "too late for a shutdown");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_first_backup),
		cmocka_unit_test(test_later_backup),
		cmocka_unit_test(test_borg_on_the_host),
		cmocka_unit_test(test_growth_uncovers_data),
		cmocka_unit_test(test_each_doubt_reads_all),
		cmocka_unit_test(test_clock_stands_still),
		cmocka_unit_test(test_borg_must_report_each_file),
		cmocka_unit_test(test_comparison_finds_a_missed_change),
		cmocka_unit_test(test_marks),
		cmocka_unit_test(test_no_manifest_without_its_data),
		cmocka_unit_test(test_changes_before_the_commit),
		cmocka_unit_test(test_partial_backups_say_so),
		cmocka_unit_test(test_a_manifest_is_never_cut),
		cmocka_unit_test(test_borg_of_the_host_must_fit),
		cmocka_unit_test(test_a_vanished_store_is_not_created_again),
		cmocka_unit_test(test_no_store_on_the_disk_of_a_host),
		cmocka_unit_test(test_encryption),
		cmocka_unit_test(test_locks),
		cmocka_unit_test(test_stale_locks),
		cmocka_unit_test(test_room_below_the_store_of_a_host),
		cmocka_unit_test(test_only_a_full_store_is_pruned_first),
		cmocka_unit_test(test_a_new_archive_is_read_back_in_doubt),
		cmocka_unit_test(test_the_host_can_only_append_a_whole_disk),
		cmocka_unit_test(test_a_lock_that_comes_meanwhile_stays),
		cmocka_unit_test(test_the_cache_belongs_to_one_store),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}

/* Pruning, keeping and missing backups. Whatever happens, no backup goes that
 * should stay, none is left in part, and no deletion of ours raises an alarm.
 */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "core/storage/backup.h"
#include "tests/sweep/backups.h"

#define PRUNE(rules) BACKUPS_STEP(PRUNE, .backup.keep = rules)
#define FORGET(n)    BACKUPS_STEP(FORGET, .backup.id = backups_id(n))
#define PIN(n, ...)  BACKUPS_STEP(PIN, .backup.id = backups_id(n), __VA_ARGS__)
#define ACCEPT()     BACKUPS_STEP(MISSING, .backup.release = true)

enum { HOUR_MS = 3600000 };

/* A letter for each backup: x if it is whole, and - if nothing of it is left.
 */
static const char *
backups_left(void)
{
	static char letters[32];

	memset(letters, 0, sizeof letters);
	for (int i = 0; i < backups_made(); i++)
		if (backups_archive(i, "*") == NULL)
			letters[i] = '-';
		else
			letters[i] = backups_is_whole(i) ? 'x' : '?';
	return letters;
}

static void
intrude(int number, const char *part)
{
	stored_delete(backups_repository(),
	    guest_text("%s.%s", backups_id(number), part));
}

static void
mark_damaged(int number)
{
	backups_write_file(guest_text(BACKUPS_CACHE "/%s.verified",
			       backups_id(number)),
	    "FAILED 2027-01-04\n");
}

/* --- Sweeps --- */

/* Another VM's, a kept one, an expired one, the last good one, a damaged one.
 */
static void
set_up_backups(void)
{
	backups_set_up();
	fake_put_text("alpha", GUEST_DEFINITION, "name = 'db'\n");
	backups_add();
	fake_put_text("alpha", GUEST_DEFINITION, guest_definition("alpha"));
	for (int i = 1; i < 5; i++)
		backups_add();
	assert_true(PIN(1, .backup.note = "old"));
	mark_damaged(4);
	/* As if another machine had made it. */
	unlink(guest_text(BACKUPS_CACHE "/%s.owner", backups_id(2)));
}

static void
set_up_full_store(void)
{
	set_up_backups();
	backups_repository()->is_full = true;
}

static bool
prune(void)
{
	return BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1),
	    .backup.owner = GUEST_UUID);
}

static void
check_pruned(bool done)
{
	const char *left = backups_left();

	EXPECT(left[0] == 'x' && left[1] == 'x' && left[3] == 'x' &&
		strchr(left, '?') == NULL,
	    "these are left: %s", left);
	EXPECT(!done || left[2] == '-' || sweep_said("pruned 0 "),
	    "the expired backup is still there");
}

static void
finish_pruned(bool done)
{
	(void)done;
	EXPECT(prune(), "the next pruning fails");
	EXPECT(strncmp(backups_left(), "xx-x", 4) == 0, "these are left: %s",
	    backups_left());
	BACKUPS_DONE(BACKUPS_MISSING(), "no backup of db is missing");
}

static void
test_pruning(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .set_up = set_up_backups,
	    .run = prune,
	    .check = check_pruned,
	    .finish = finish_pruned });
}

static void
test_a_full_store_gets_its_reserve_back(void **state)
{
	(void)state;
	sweep_start(&(struct sweep){
	    .fakes = backups_fakes, .set_up = set_up_full_store });
	backups_answer("borg * delete *", 2, "", "");
	assert_false(prune());
	assert_string_equal(backups_repository()->reserve, "64M");
	backups_forget_answers();
	BACKUPS_DONE(prune(), "kept 1, because another VM had that name");
	assert_string_equal(backups_left(), "xx-xx");
	assert_string_equal(backups_repository()->reserve, "64M");

	backups_answer("borg * config * 64M ", 2, "", "");
	assert_false(FORGET(0));
}

static void
set_up_kept(void)
{
	backups_set_up();
	backups_add();
	assert_true(PIN(0, .backup.note = "old"));
}

static bool
change_note(void)
{
	return PIN(0, .backup.note = "{new}");
}

static void
check_kept(bool done)
{
	EXPECT(!done ||
		strcmp(backups_archive(0, "keep")->comment, "%7Bnew%7D") == 0,
	    "the note is old");
	BACKUPS_REFUSED(FORGET(0), "is kept");
	EXPECT(backups_is_whole(0), "a kept backup is gone");
}

static void
finish_kept(bool done)
{
	(void)done;
	EXPECT(PIN(0, .backup.release = true) && FORGET(0),
	    "it cannot be released");
	EXPECT(strcmp(backups_left(), "-") == 0, "a part is left");
}

static void
test_new_note(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .set_up = set_up_kept,
	    .run = change_note,
	    .check = check_kept,
	    .finish = finish_kept });
}

/* --- Retention --- */

static void
make_at(int64_t hours)
{
	enum { MONDAY_30_JULY_2040 = 618672 }; /* hours since 1970 */

	sweep_pass((MONDAY_30_JULY_2040 + hours) * HOUR_MS -
	    (int64_t)clock_wall_s() * 1000 + HOUR_MS / 2);
	assert_true(backups_make(BACKUPS_STREAM, NULL));
}

static void
test_each_rule(void **state)
{
#define RULES(l, h, d, w, m)                                                   \
	"--keep-last=" #l " --keep-hourly=" #h " --keep-daily=" #d             \
	" --keep-weekly=" #w " --keep-monthly=" #m
	/* Twice in July, then on 1 August, and three times a week later. */
	static const int hours[] = { 0, 24, 48, 216, 217, 217 };
	static const struct {
		const char *rules, *left;
	} cases[] = {
		{ RULES(2, 0, 0, 0, 0), "----xx" },
		{ RULES(0, 2, 0, 0, 0), "---x-x" },
		{ RULES(0, 0, 3, 0, 0), "-xx--x" },
		{ RULES(0, 0, 0, 2, 0), "--x--x" },
		{ RULES(0, 0, 0, 0, 2), "-x---x" },
		{ RULES(0, 0, 0, 0, 3), "xx---x" },
		{ RULES(1, 0, 1, 0, 1), "-xx--x" },
		{ RULES(0, 0, 0, 0, 0), "-----x" },
	};
	static struct stored_repository saved;

	(void)state;
	backups_start(NULL, 0);
	backups_disk()->bytes = FAKE_CHUNK;
	for (size_t i = 0; i < sizeof hours / sizeof *hours; i++)
		make_at(hours[i]);
	BACKUPS_REFUSED(PRUNE("--keep-last=1"), "missing --keep-hourly=");
	saved = *backups_repository();
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		*backups_repository() = saved;
		assert_true(PRUNE(cases[i].rules));
		assert_string_equal(backups_left(), cases[i].left);
	}
}

static void
test_the_last_one_made_is_the_newest(void **state)
{
	(void)state;
	backups_start(NULL, 0);
	make_at(100);
	make_at(0);
	make_at(1);
	assert_true(PRUNE(BACKUPS_KEEP(1)));
	assert_string_equal(backups_left(), "--x");
}

static int64_t
seconds_of(int number)
{
	return backup_id_ms(backups_id(number)) / 1000;
}

/* No record of this repository knows of it. A job of 0.5.0 has only held_s. */
static void
test_a_surge_elsewhere_holds_the_backups_before_it(void **state)
{
	(void)state;
	backups_start(NULL, 5);
	assert_true(BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1),
	    .backup.hold_s = seconds_of(2) + 60));
	assert_string_equal(backups_left(), "xxx-x");
	assert_true(BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1),
	    .backup.held_s = seconds_of(1) + 60));
	assert_string_equal(backups_left(), "xx--x");
}

/* It learns of the other VM's surge only from that VM's next backup. */
static void
test_a_new_journal_keeps_the_hold(void **state)
{
	(void)state;
	backups_start(NULL, 2);
	sweep_pass(HOUR_MS);
	assert_true(backups_make(BACKUPS_CHANGES,
	    &(struct stepargs){
		.backup.has_past = true, .backup.hold_s = seconds_of(1) }));
	backups_add();
	assert_true(PRUNE(BACKUPS_KEEP(1)));
	assert_string_equal(backups_left(), "xx-x");
	assert_true(BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1),
	    .backup.has_past = true));
	assert_string_equal(backups_left(), "---x");
}

static void
test_a_surge_since_the_plan_holds_them_too(void **state)
{
	(void)state;
	backups_start(NULL, 2);
	backups_write_file("state/surge-found.c",
	    guest_text("%lld", (long long)seconds_of(1)));
	assert_true(BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1),
	    .backup.can_wait = true));
	assert_string_equal(backups_left(), "xx");
	backups_add();
	assert_true(BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1),
	    .backup.can_wait = true));
	assert_string_equal(backups_left(), "--x");
}

static void
test_a_backup_carries_its_promise(void **state)
{
	static const struct stepargs kinds[] = {
		{ .backup.promised_hours = 24 }, { .backup.manual = true },
		{ .vm = NULL }, { .vm = NULL }, { .vm = NULL }
	};

	(void)state;
	backups_start(NULL, 0);
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		sweep_pass(HOUR_MS);
		assert_true(backups_make(BACKUPS_STREAM, &kinds[i]));
	}
	assert_true(PRUNE("--keep-last=1 --keep-hourly=0 --keep-daily=2 "
			  "--keep-weekly=0 --keep-monthly=0"));
	assert_memory_equal(backups_left(), "xx", 2);
	assert_true(PRUNE(BACKUPS_KEEP(1)));
	assert_string_equal(backups_left(), "x---x");
}

static void
test_foreign_archives_stay(void **state)
{
	struct stored_repository *r;

	(void)state;
	backups_start(NULL, 1);
	r = backups_repository();
	r->archives[r->n] = r->archives[r->n + 1] = r->archives[0];
	strcpy(r->archives[r->n++].name, "20200101T000000Z.by-hand");
	strcpy(r->archives[r->n++].name, "20200101T000000Z.xvda");
	assert_true(PRUNE(BACKUPS_KEEP(1)));
	assert_int_equal(stored_count(r, "2020*"), 1);
	assert_non_null(stored_archive(r, "*.by-hand"));
	assert_true(backups_is_whole(0));
}

#define NO_UUID "00000000-0000-0000-0000-000000000000"

static void
set_up_namesakes(void)
{
	backups_set_up();
	for (int i = 0; i < 4; i++) {
		fake_put_text("alpha", GUEST_DEFINITION,
		    guest_text(
			"name = 'db'\nvif = [ 'mac=00:16:3e:00:00:0%d' ]\n",
			i / 2));
		backups_add();
	}
}

static void
test_mac_addresses_tell_vms_without_uuid_apart(void **state)
{
	FILE *cache;

	(void)state;
	sweep_start(&(struct sweep){
	    .fakes = backups_fakes, .set_up = set_up_namesakes });
	/* As 0.5.0 has left it. */
	cache =
	    fopen(guest_text(BACKUPS_CACHE "/%s.owner", backups_id(0)), "w");
	assert_non_null(cache);
	fputs(NO_UUID, cache);
	fclose(cache);
	BACKUPS_DONE(BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1),
			 .backup.owner = NO_UUID " 00:16:3e:00:00:01"),
	    "kept 2, because another VM");
	assert_string_equal(backups_left(), "xx-x");
}

static void
test_a_doubt_about_the_owner_spares_a_backup(void **state)
{
	(void)state;
	sweep_start(&(struct sweep){
	    .fakes = backups_fakes, .set_up = set_up_backups });
	unlink(guest_text(BACKUPS_CACHE "/%s.owner", backups_id(0)));
	backups_answer(guest_text("borg * extract *%s.manifest ",
			   backups_id(0)),
	    2, "", BACKUPS_LOG("ERROR", "ConnectionClosed", "closed"));
	BACKUPS_REFUSED(prune(), "closed");
	assert_string_equal(backups_left(), "xxxxx");
	backups_forget_answers();

	/* The rules would count the backup of the other VM in place of ours. */
	fake_put_text("alpha", GUEST_DEFINITION, "name = 'db'\n");
	backups_add();
	BACKUPS_DONE(prune(), "pruned 0 ");
	assert_string_equal(backups_left(), "xxxxxx");
}

static void
test_nothing_of_a_deleted_backup_stays_in_the_cache(void **state)
{
	(void)state;
	backups_start(NULL, 2);
	mark_damaged(0);
	backups_write_file(BACKUPS_CACHE "/files", "the guest's names");
	assert_true(FORGET(0));
	assert_false(backups_has_file(BACKUPS_CACHE "/files"));
	assert_false(backups_is_marked(0));
	assert_string_equal(backups_left(), "-x");
}

/* --- Missing backups --- */

static void
test_nothing_goes_while_backups_are_missing(void **state)
{
	(void)state;
	backups_start(NULL, 5);
	assert_true(PIN(3, .backup.note = ""));
	intrude(0, "*");
	intrude(1, "xvda");
	intrude(3, "*");
	backups_watch("borg * compact *");
	BACKUPS_REFUSED(PRUNE(BACKUPS_KEEP(1)),
	    guest_text("%s (kept), %s, and 1 more", backups_id(3),
		backups_id(0)));
	BACKUPS_REFUSED(FORGET(2), "nothing is deleted");
	BACKUPS_REFUSED(PIN(0, .backup.note = ""), "is gone");
	BACKUPS_REFUSED(BACKUPS_MISSING(), "Do not run borg compact");
	BACKUPS_REFUSED(BACKUPS_VERIFY(), "verdict: missing: ");
	assert_string_equal(backups_left(), "-?x-x");
	assert_int_equal(backups_seen(), 0);

	backups_answer("borg * create *", 2, "", "");
	assert_false(ACCEPT());
	backups_forget_answers();
	assert_false(BACKUPS_MISSING());
	intrude(1, "*");
	BACKUPS_DONE(ACCEPT(), "gave up the missing backups");
	assert_true(PRUNE(BACKUPS_KEEP(1)));
	assert_string_equal(backups_left(), "----x");
}

static void
become_another_machine(void)
{
	assert_int_equal(rename("state/backup-cache",
			     guest_text("cache.%lld",
				 (long long)clock_wall_s())),
	    0);
	sweep_pass(1000);
}

static void
test_another_machine_learns_of_them(void **state)
{
	(void)state;
	backups_start(NULL, 2);
	intrude(0, "*");
	assert_false(BACKUPS_MISSING());
	become_another_machine();
	BACKUPS_REFUSED(BACKUPS_MISSING(), backups_id(0));

	/* While damage hides the record, nothing passes for complete. */
	become_another_machine();
	stored_archive(backups_repository(), "expected.*")->is_rotten = true;
	BACKUPS_REFUSED(BACKUPS_MISSING(), "is damaged; run");

	stored_delete(backups_repository(), "*");
	become_another_machine();
	BACKUPS_DONE(backups_make(BACKUPS_STREAM,
			 &(struct stepargs){ .backup.has_past = true }),
	    "vanished from the store: all before");
}

static void
test_disks_that_take_turns(void **state)
{
	static struct stored_repository first;

	(void)state;
	backups_start(NULL, 2);
	first = *backups_repository();
	intrude(0, "*");
	assert_false(BACKUPS_MISSING());

	*backups_repository() = first;
	backups_repository()->id += 100;
	BACKUPS_DONE(BACKUPS_VERIFY(), "verdict: missing: on another disk");
	assert_true(ACCEPT());
	assert_false(sweep_said("another disk"));

	/* This one began after all the others, and so has replaced them. */
	backups_add();
	intrude(0, "*");
	intrude(1, "*");
	backups_repository()->id += 100;
	unlink(guest_text(BACKUPS_CACHE "/expected.%016x", first.id + 100));
	BACKUPS_REFUSED(BACKUPS_MISSING(), "all before");
}

/* --- The key --- */

static void
test_key(void **state)
{
	(void)state;
	backups_start(NULL, 1);
	backups_write_file("old", "mine");
	backups_watch("borg * key *");
	BACKUPS_REFUSED(BACKUPS_STEP(KEY, .file = "old"), "exists already");
	assert_int_equal(backups_seen(), 0);
	backups_answer("borg * key *", 0, "", "");
	BACKUPS_REFUSED(BACKUPS_STEP(KEY, .file = "new"), "wrote no key");
	backups_answer("borg * key *", 2, "", "");
	assert_false(BACKUPS_STEP(KEY, .file = "new"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_pruning),
		cmocka_unit_test(test_a_full_store_gets_its_reserve_back),
		cmocka_unit_test(test_new_note),
		cmocka_unit_test(test_each_rule),
		cmocka_unit_test(test_the_last_one_made_is_the_newest),
		cmocka_unit_test(
		    test_a_surge_elsewhere_holds_the_backups_before_it),
		cmocka_unit_test(test_a_new_journal_keeps_the_hold),
		cmocka_unit_test(test_a_surge_since_the_plan_holds_them_too),
		cmocka_unit_test(test_a_backup_carries_its_promise),
		cmocka_unit_test(test_foreign_archives_stay),
		cmocka_unit_test(test_nothing_goes_while_backups_are_missing),
		cmocka_unit_test(test_another_machine_learns_of_them),
		cmocka_unit_test(test_disks_that_take_turns),
		cmocka_unit_test(test_key),
		cmocka_unit_test(
		    test_mac_addresses_tell_vms_without_uuid_apart),
		cmocka_unit_test(test_a_doubt_about_the_owner_spares_a_backup),
		cmocka_unit_test(
		    test_nothing_of_a_deleted_backup_stays_in_the_cache),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}

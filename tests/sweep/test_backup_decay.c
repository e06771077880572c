/* A disk that has decayed since its last backup. Whatever fails, no backup
 * stores that in silence, and pruning leaves the good one. */

#include "backends/os/clock.h"
#include "core/xen/progress.h"
#include "tests/sweep/backups.h"

#define MAKE(...)                                                              \
	backups_make(BACKUPS_CHANGES, &(struct stepargs){ __VA_ARGS__ })
#define PRUNE(...)                                                             \
	BACKUPS_STEP(PRUNE, .backup.keep = BACKUPS_KEEP(1), __VA_ARGS__)
#define MARKER() stored_archive(backups_repository(), "differed.*")

enum { DAY_MS = 86400000 };

static void
set_up(void)
{
	backups_set_up();
	backups_add();
	sweep_pass(DAY_MS);
	fake_decay(backups_disk(), 0);
}

static void
start(void)
{
	static const struct sweep s = { .fakes = backups_fakes,
		.set_up = set_up };

	sweep_start(&s);
}

static bool
make_compared(void)
{
	return MAKE(.backup.compare_ms = 1000);
}

static bool is_reported;

static void
check(bool done)
{
	EXPECT(!done && backups_made() == 1, "the comparison has not noticed");
	is_reported = sweep_said(PROGRESS_DIFFERENCE);
}

/* A schedule repeats the backup until it succeeds. */
static void
finish(bool done)
{
	for (int i = 0; !done && i < 2; i++) {
		sweep_pass(DAY_MS);
		done = make_compared();
		is_reported |= sweep_said(PROGRESS_DIFFERENCE);
	}
	EXPECT(done, "no backup succeeds any more");
	EXPECT(is_reported, "the decay is stored in silence");
	EXPECT(backups_is_whole(0), "the good backup is lost");
}

static void
test_no_retry_is_silent(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .trusted = "cat changes idle",
	    .steps = "store",
	    .fails = true,
	    .set_up = set_up,
	    .run = make_compared,
	    .check = check,
	    .finish = finish });
}

/* No step here has the journal's hold. */
static void
test_the_store_has_the_hold(void **state)
{
	int64_t acked_s;

	(void)state;
	start();
	BACKUPS_REFUSED(make_compared(), "within 1M at offset 0 MiB");
	BACKUPS_SAID(guest_text("Backup %s has the earlier", backups_id(0)));
	for (int i = 0; i < 3; i++) {
		backups_add();
		BACKUPS_SAID("xendeck acknowledge difference db");
	}
	sweep_pass(DAY_MS);
	assert_true(PRUNE(.vm = "db"));
	assert_true(backups_is_whole(0));
	assert_null(backups_archive(1, "*"));

	acked_s = clock_wall_s();
	assert_true(MAKE(.backup.differed_acked_s = acked_s));
	assert_false(sweep_said(PROGRESS_DIFFERENCE));
	assert_null(MARKER());
	assert_true(PRUNE(.vm = "db"));
	assert_null(backups_archive(0, "*"));
}

/* As when a round has found it. */
static void
test_a_difference_elsewhere_retires_the_base(void **state)
{
	int64_t at_s;

	(void)state;
	start();
	at_s = clock_wall_s();
	sweep_pass(5000);
	BACKUPS_DONE(MAKE(.backup.differed_s = at_s,
			 .backup.differed_held_s = at_s),
	    "read all of xvda: a comparison has found a difference");
	assert_non_null(MARKER());
	sweep_pass(5000);
	BACKUPS_DONE(MAKE(.backup.differed_s = at_s), "read the changed");
}

static void
test_reading_all_compares_too(void **state)
{
	(void)state;
	start();
	fake_scribble(backups_disk(), BACKUPS_LAST_CHUNK, 1);
	BACKUPS_REFUSED(MAKE(.backup.full = true),
	    "within 1M at offset 0 MiB.");
	backups_add();
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_no_retry_is_silent),
		cmocka_unit_test(test_the_store_has_the_hold),
		cmocka_unit_test(test_a_difference_elsewhere_retires_the_base),
		cmocka_unit_test(test_reading_all_compares_too),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}

/* Jobs on the simulator, under random faults: links that break, hosts that die
 * and come back, commands that hang and answers that get lost, migrations that
 * break in every way, guests that do not listen, a journal that fails, jobs that
 * are paused, consoles that die and are followed by others. What must hold whatever
 * happens is in tests/lib/jobworld.h, and what happens in the files beside it.
 *
 * JOBS_WORLD=N plays N schedules, JOBS_WORLD_SEED=N begins with another one;
 * JOBS_WORLD_TEST='*odd*' runs only that test; JOBS_WORLD_VERBOSE=1 tells what
 * happens. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "tests/lib/jobworld.h"
#include "tests/lib/need.h"
#include "tests/lib/shares.h"

enum { SCHEDULES = 300 };

static uint64_t
setting(const char *name, uint64_t otherwise)
{
	const char *text = getenv(name);

	return text != NULL && atol(text) > 0 ? (uint64_t)atol(text) :
	    otherwise;
}

static uint64_t
first_seed(void)
{
	return setting("JOBS_WORLD_SEED", 1);
}

static void
play(struct jobworld *w, uint64_t seed)
{
	w->verbose = setting("JOBS_WORLD_VERBOSE", 0) != 0;
	jobworld_play(w, seed);
}

/* Without faults nobody is left in the dark. */
static void
test_all_goes_well(void **state)
{
	size_t done = 0;

	(void)state;
	for (uint64_t seed = 1000; seed < 1010; seed++) {
		struct jobworld w = { .calm = true };

		play(&w, seed);
		jobworld_expect(&w, w.ends[STEP_UNKNOWN] == 0, "%zu unknown",
		    w.ends[STEP_UNKNOWN]);
		done += w.ends[STEP_DONE];
	}
	assert_true(done > 50);
}

/* What once went wrong. 5006: a slow link brought a look at the target that was
 * older than the migration's end, and it was said to have failed. */
static void
test_old_sins(void **state)
{
	static const uint64_t seeds[] = { 5006 };

	(void)state;
	for (size_t i = 0; i < sizeof seeds / sizeof seeds[0]; i++) {
		struct jobworld w = { .bare = true };

		play(&w, seeds[i]);
	}
}

/* They are nowhere for a while, and must not be started elsewhere. */
static void
test_guests_reboot(void **state)
{
	uint64_t first = first_seed();
	uint64_t n = setting("JOBS_WORLD", cases_of(SCHEDULES)) / 3 + 1;

	(void)state;
	for (uint64_t seed = first; seed < first + n; seed++) {
		struct jobworld w = { .restless = true };

		play(&w, seed);
	}
}

/* Their VMs are nowhere meanwhile, and come back by themselves. */
static void
test_hosts_are_rebooted(void **state)
{
	uint64_t first = first_seed();
	uint64_t n = setting("JOBS_WORLD", cases_of(SCHEDULES)) / 6 + 1;
	size_t reboots = 0, restored = 0;

	(void)state;
	for (uint64_t seed = first; seed < first + n; seed++) {
		struct jobworld w = { .calm = true, .tidy = true };

		play(&w, seed);
		reboots += w.reboots;
		restored += w.restored;
	}
	print_message("%zu hosts were rebooted, and restored %zu VMs\n",
	    reboots, restored);
	assert_true(reboots > n && restored > n / 3);
}

/* What ran there is started elsewhere on an operator's true word, and the host comes
 * back when it likes. */
static void
test_hosts_lose_power(void **state)
{
	uint64_t first = first_seed();
	uint64_t n = setting("JOBS_WORLD", SCHEDULES) / 6 + 1;
	size_t oaths = 0, restored = 0;

	(void)state;
	for (uint64_t seed = first; seed < first + n; seed++) {
		struct jobworld w = {
			.calm = true,
			.dark = true,
			.ndesks = seed % 5 == 0 ? 2 : 1,
		};

		play(&w, seed);
		oaths += w.oaths;
		restored += w.restored;
	}
	print_message("%zu starts on oath; hosts started %zu VMs again\n", oaths,
	    restored);
	assert_true(oaths > n && restored > n / 3);
}

/* Others use plain xl and know nothing of the jobs, operators lose patience, and what
 * is seen of a host is old though it does all that it is told to. */
static void
test_odd_things_happen(void **state)
{
	uint64_t first = first_seed();
	uint64_t n = setting("JOBS_WORLD", cases_of(SCHEDULES)) / 3 + 1;

	(void)state;
	for (uint64_t seed = first; seed < first + n; seed++) {
		struct jobworld w = {
			.odd = true,
			.calm = seed % 3 == 0,
			.restless = seed % 4 == 0,
			.ndesks = seed % 5 == 0 ? 2 : 1,
		};

		play(&w, seed);
	}
}

static void
test_all_goes_wrong(void **state)
{
	uint64_t first = first_seed();
	uint64_t n = setting("JOBS_WORLD", cases_of(SCHEDULES));
	size_t ends[STEP_STATES] = { 0 }, actions[ACTION_COUNT] = { 0 };
	size_t mended = 0;

	(void)state;
	for (uint64_t seed = first; seed < first + n; seed++) {
		struct jobworld w = { .calm = false };

		play(&w, seed);
		for (size_t i = 0; i < STEP_STATES; i++)
			ends[i] += w.ends[i];
		for (size_t i = 0; i < ACTION_COUNT; i++)
			actions[i] += w.actions[i];
		mended += w.mended;
	}
	print_message("%zu migrations, %zu moves, %zu repairs planned; %zu "
	    "rounds of repair at the end\n", actions[ACTION_MIGRATE],
	    actions[ACTION_MOVE], actions[ACTION_REPAIR], mended);
	print_message("%llu schedules: %zu done, %zu failed, %zu unknown, "
	    "%zu skipped\n", (unsigned long long)n, ends[STEP_DONE],
	    ends[STEP_FAILED], ends[STEP_UNKNOWN], ends[STEP_SKIPPED]);
	/* It is worth nothing if nothing gets done. */
	assert_true(ends[STEP_DONE] > ends[STEP_UNKNOWN]);
	if (n < SCHEDULES)
		return;
	assert_true(actions[ACTION_MIGRATE] > n / 4);
	assert_true(actions[ACTION_MOVE] > n / 20);
	assert_true(actions[ACTION_REPAIR] > 0 && mended > 0);
}

/* Two admin machines, each with a journal of its own. */
static void
test_two_consoles(void **state)
{
	uint64_t first = first_seed();
	uint64_t n = setting("JOBS_WORLD", cases_of(SCHEDULES) / 4);
	size_t ends[STEP_STATES] = { 0 }, races = 0;

	(void)state;
	for (uint64_t seed = first; seed < first + n; seed++) {
		struct jobworld w = { .ndesks = 2, .calm = seed % 3 == 0 };

		play(&w, seed);
		for (size_t i = 0; i < STEP_STATES; i++)
			ends[i] += w.ends[i];
		races += w.races;
	}
	print_message("%llu schedules of two consoles: %zu races; %zu done, "
	    "%zu failed, %zu unknown, %zu skipped\n", (unsigned long long)n,
	    races, ends[STEP_DONE], ends[STEP_FAILED], ends[STEP_UNKNOWN],
	    ends[STEP_SKIPPED]);
	assert_true(ends[STEP_DONE] > ends[STEP_UNKNOWN]);
}

/* Never two copies, and in the end every VM runs. */
static void
test_guard_fails_over(void **state)
{
	uint64_t first = first_seed(), n = setting("JOBS_WORLD", cases_of(SCHEDULES));
	size_t fences = 0;

	(void)state;
	for (uint64_t seed = first; seed < first + n; seed++) {
		struct jobworld w = { .guarded = true };

		play(&w, seed);
		fences += w.fences;
	}
	/* A start that must be undone after the fenced host has answered again. */
	play(&(struct jobworld){ .guarded = true }, 655);
	print_message("%zu fences\n", fences);
	assert_true(fences >= n / 4);
}

/* The same schedules catch a guard that does not wait for the fence. */
static void
test_guard_needs_the_fence(void **state)
{
	size_t twice = 0;

	(void)state;
	for (uint64_t seed = 1; seed <= SCHEDULES && twice == 0; seed++) {
		struct jobworld w = { .guarded = true, .unfenced = true };

		play(&w, seed);
		twice += w.twice;
	}
	assert_true(twice > 0);
}

static void
test_guard_keeps_its_promises(void **state)
{
	uint64_t first = first_seed(), n = setting("JOBS_WORLD", cases_of(SCHEDULES) / 3);
	size_t restarted = 0, tied = 0;

	(void)state;
	for (uint64_t seed = first; seed < first + n; seed++) {
		struct jobworld w = { .guarded = true, .promising = true };

		play(&w, seed);
		restarted += w.restarted;
		tied += w.tied;
	}
	print_message("%zu VMs restarted, %zu stayed down\n", restarted, tied);
	assert_true(restarted >= n / 2 && tied >= n / 10);
}

static void
test_guard_runs_what_is_wanted(void **state)
{
	uint64_t first = first_seed(), n = setting("JOBS_WORLD", cases_of(SCHEDULES)) / 5 + 1;
	size_t alarms = 0;

	(void)state;
	for (uint64_t seed = first; seed < first + n; seed++) {
		struct jobworld w = { .guarded = true, .wanting = true };

		play(&w, seed);
		alarms += w.restarted;
	}
	assert_true(alarms >= n / 4);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_all_goes_well),
		cmocka_unit_test(test_old_sins),
		cmocka_unit_test(test_guests_reboot),
		cmocka_unit_test(test_hosts_are_rebooted),
		cmocka_unit_test(test_hosts_lose_power),
		cmocka_unit_test(test_odd_things_happen),
		cmocka_unit_test(test_all_goes_wrong),
		cmocka_unit_test(test_two_consoles),
		cmocka_unit_test(test_guard_fails_over),
		cmocka_unit_test(test_guard_needs_the_fence),
		cmocka_unit_test(test_guard_keeps_its_promises),
		cmocka_unit_test(test_guard_runs_what_is_wanted),
	};

	if (getenv("JOBS_WORLD_TEST") != NULL)
		cmocka_set_test_filter(getenv("JOBS_WORLD_TEST"));
	return shares_run(&(struct shares){ .name = "worlds", .tests = tests,
	    .ntests = sizeof tests / sizeof tests[0] });
}

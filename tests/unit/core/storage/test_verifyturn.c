/* Verifications after nightly backups, for VMs that were protected together. */
#include <stdio.h>

#include "core/storage/verifyturn.h"
#include "tests/lib/unit.h"

#define DAY_MS   INT64_C(86400000)
#define START_MS INT64_C(1799120485000)

enum { WEEK = 7, VMS = 70, WEEKS = 5 };

static void
each_vm_has_one_night_of_the_week(void **state)
{
	int in_night[WEEK] = { 0 };

	(void)state;
	for (int i = 0; i < VMS; i++) {
		char vm[16];
		const struct verifyturn turn = { vm, "main", WEEK * DAY_MS };
		int last = 0, turns = 0;

		snprintf(vm, sizeof vm, "web%d", i);
		for (int night = 1; night <= WEEKS * WEEK; night++) {
			if (!verifyturn_is_due(turn, START_MS + night * DAY_MS,
				(night - last) * DAY_MS))
				continue;
			if (turns++ > 0)
				assert_int_equal(night - last, WEEK);
			last = night;
		}
		assert_int_equal(turns, WEEKS);
		in_night[last % WEEK]++;
	}
	for (int night = 0; night < WEEK; night++)
		assert_in_range(in_night[night], 1, 2 * VMS / WEEK);
}

static void
the_first_is_due_at_once_unless_it_is_off(void **state)
{
	struct verifyturn turn = { "db", "main", WEEK * DAY_MS };

	(void)state;
	assert_true(verifyturn_is_due(turn, START_MS, INT64_MAX));
	assert_true(verifyturn_is_due(turn, START_MS, turn.every_ms));
	assert_false(verifyturn_is_due(turn, START_MS, 0));
	turn.every_ms = 0;
	assert_false(verifyturn_is_due(turn, START_MS, INT64_MAX));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_vm_has_one_night_of_the_week),
		cmocka_unit_test(the_first_is_due_at_once_unless_it_is_off),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* How many borgs read for a restore. */
#include "backends/restore/borg_readers.h"
#include "tests/lib/unit.h"

#define MIB    (INT64_C(1) << 20)
#define GIB    (INT64_C(1) << 30)
#define GIB_KB (INT64_C(1) << 20)

static void
the_scarcest_thing_decides(void **state)
{
	static const struct {
		struct borg_readers_limits limits;
		size_t count;
	} cases[] = {
		{ { 4 * GIB, 0, 2, 8 * GIB_KB }, 2 },
		{ { 4 * GIB, 0, 64, 8 * GIB_KB }, BORG_READERS_MAX },
		{ { 4 * GIB, 0, 0, 8 * GIB_KB }, 1 },
		{ { 4 * GIB, 0, 8, GIB_KB / 2 }, 2 },
		{ { 4 * GIB, 0, 8, 0 }, 1 },
		{ { 200 * MIB, 0, 8, 8 * GIB_KB }, 1 },
		{ { 4 * GIB, 10 << 10, 8, 8 * GIB_KB }, 1 },
		{ { 4 * GIB, 100 << 10, 8, 8 * GIB_KB }, 3 },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_int_equal(borg_readers_within(cases[i].limits),
		    cases[i].count);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_scarcest_thing_decides),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

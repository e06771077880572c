/* The one format of memory. */
#include "core/base/units.h"
#include "tests/lib/unit.h"

#define MIB(n) (INT64_C(1024) * (n))

static void
test_memory_is_rounded(void **state)
{
	char out[UNITS_TEXT];

	(void)state;
	assert_string_equal(units_memory(out, -1), "-");
	assert_string_equal(units_memory(out, 0), "0M");
	assert_string_equal(units_memory(out, MIB(512)), "512M");
	assert_string_equal(units_memory(out, MIB(1023)), "1.0G");
	assert_string_equal(units_memory(out, MIB(4096)), "4.0G");
	assert_string_equal(units_memory(out, MIB(16500)), "16G");
}

static void
test_exact_memory_reads_back(void **state)
{
	char out[UNITS_TEXT];
	int64_t kb;

	(void)state;
	assert_string_equal(units_memory_exact(out, MIB(1536)), "1.5G");
	for (int64_t mib = 1; mib < 40000; mib++) {
		units_memory_exact(out, MIB(mib));
		assert_int_equal(units_parse_kb(&kb, out), 0);
		assert_int_equal(kb, MIB(mib));
	}
}

static void
test_a_shortage_shows(void **state)
{
	char need[UNITS_TEXT], have[UNITS_TEXT];

	(void)state;
	units_memory_pair(need, MIB(4096), have, MIB(128));
	assert_string_equal(need, "4.0G");
	assert_string_equal(have, "128M");
	units_memory_pair(need, MIB(16384) + 1, have, MIB(16384));
	assert_string_equal(need, "16385M");
	assert_string_equal(have, "16384M");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_memory_is_rounded),
		cmocka_unit_test(test_exact_memory_reads_back),
		cmocka_unit_test(test_a_shortage_shows),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

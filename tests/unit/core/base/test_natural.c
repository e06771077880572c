/* The order of names for people. */
#include "tests/lib/unit.h"

#include "core/base/natural.h"

static void
every_pair_is_in_order(void **state)
{
	static const char *const names[] = { "", "9", "10", "a", "DB1", "db01",
		"db1", "db1-a", "db1a", "db2", "db2.9", "db2.10", "db10",
		"db99999999999999999999", "db100000000000000000000", "dba",
		"Mail", "web", "\xc3\xa4" };
	enum { N = sizeof names / sizeof names[0] };

	(void)state;
	for (int i = 0; i < N; i++)
		for (int k = 0; k < N; k++) {
			int order = natural_compare(names[i], names[k]);

			if ((order > 0) - (order < 0) != (i > k) - (i < k))
				fail_msg("%s and %s", names[i], names[k]);
		}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_pair_is_in_order),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

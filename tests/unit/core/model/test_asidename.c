/* Which plans the console takes as the same when it plans again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/model/asidename.h"

#define EARLY "20260131T020000Z"
#define LATE  "20260131T020107Z"

static void
only_the_time_of_a_label_may_differ(void **state)
{
	static const struct {
		const char *a, *b;
		bool is_same;
	} rows[] = {
		{ "", "", true },
		{ "to deleted.db-replaced." EARLY "..root; start",
		    "to deleted.db-replaced." LATE "..root; start", true },
		{ "label=db-undone2." EARLY, "label=db-undone2." LATE, true },
		{ "db-undone." EARLY, "db-undone2." EARLY, false },
		{ "db-lost." EARLY "..root", "db-lost." LATE "..swap", false },
		{ "db-lost." EARLY, "db-lost." LATE "..root", false },
		{ "db-lost." EARLY, "db-lost.2026", false },
		{ "db::" EARLY ".xvda", "db::" LATE ".xvda", false },
		{ "snap." EARLY "..root", "snap." LATE "..root", false },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		assert_int_equal(asidename_same_but_for_time(rows[i].a,
				     rows[i].b),
		    rows[i].is_same);
		assert_int_equal(asidename_same_but_for_time(rows[i].b,
				     rows[i].a),
		    rows[i].is_same);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_time_of_a_label_may_differ),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Goals as the journal has them: what is written is read again, and what this program
 * does not know is none. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/planner/goal.h"
#include "core/base/mem.h"

static void
comes_back(const char *words)
{
	struct goal *g = goal_read(words);
	char *again = goal_words(g);

	assert_non_null(g);
	assert_string_equal(again, words);
	x_free(again);
	goal_drop(g);
}

static void
written_and_read(void **state)
{
	struct goal *g;

	(void)state;
	comes_back("evacuate cs1");
	comes_back("down cs1 cs2 cs3");
	comes_back("balance");
	comes_back("place Zoë's  böx ");
	g = goal_read("return cs2 cs1");
	assert_int_equal(g->kind, REORG_RETURN);
	assert_int_equal(g->n, 2);
	assert_string_equal(g->names[1], "cs1");
	goal_drop(g);
}

static void
none(void **state)
{
	static const char *const words[] = { "", " ", "conquer cs1", "evacuate",
		"balance cs1", "place" };

	(void)state;
	for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
		assert_null(goal_read(words[i]));
	assert_null(goal_read(NULL));
	assert_null(goal_words(NULL));
	assert_null(goal_copy(NULL));
	goal_drop(NULL);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(written_and_read),
		cmocka_unit_test(none),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

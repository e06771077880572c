/* Lists in sentences. */
#include "tests/lib/unit.h"

#include <string.h>

#include "core/base/words.h"

static void
a_long_list_ends_with_a_count(void **state)
{
	static const char *const names[] = { "a", "b", "c", "d", "e", "f" };
	static const char *const texts[] = { "a", "a and b", "a, b and c",
		"a, b, c and d", "a, b, c and 2 more", "a, b, c and 3 more" };
	struct words_list list = { 0 };
	char text[32];

	(void)state;
	assert_string_equal(words_text(text, sizeof text, &list), "");
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		words_list_add(&list, names[i]);
		assert_string_equal(words_text(text, sizeof text, &list),
		    texts[i]);
	}
	assert_string_equal(words_text(text, 5, &list), "a, b");
}

static void
long_names_leave_room_for_the_count(void **state)
{
	struct words_list list = { 0 };
	char name[101] = "", text[200];

	(void)state;
	memset(name, 'x', sizeof name - 1);
	for (int i = 0; i < 5; i++)
		words_list_add(&list, name);
	assert_non_null(strstr(words_text(text, sizeof text, &list),
	    "x and 2 more"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_long_list_ends_with_a_count),
		cmocka_unit_test(long_names_leave_room_for_the_count),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* How a machine's record of expected backups learns from the repository's. */
#include "backends/repository/expected.h"
#include "tests/lib/unit.h"

static void
expect_text(struct expected *e, size_t most, const char *wanted)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	expected_print(&text, e, most);
	assert_string_equal(text.p, wanted);
	buf_free(&text);
	expected_free(e);
}

static void
test_merge(void **state)
{
	static const struct {
		const char *own, *stored, *merged;
	} cases[] = {
		/* A new machine, and an intruder who deletes the record. */
		{ "", "3 0 1Z+2 2Z-3", "3 0 1Z+2 2Z-3" },
		{ "3 0 1Z+2 2Z-3", "", "3 0 1Z+2 2Z-3" },
		/* The other machine has pruned 1Z, and never seen 2Z. */
		{ "0 0 1Z=1 2Z=1", "1 0 1Z-1 3Z=1", "1 0 1Z-1 2Z=1 3Z=1" },
		/* It has pruned after a rollback. */
		{ "9 0 1Z=1 2Z-9", "4 0 1Z-4 2Z=1", "9 0 1Z-4 2Z-9" },
		/* This machine has missed deletions that are forgotten. */
		{ "1 0 1Z=1 2Z=1", "9 5 2Z=1 3Z-9", "9 5 2Z=1 3Z-9" },
		{ "5 0 1Z-5 2Z=1", "9 5 3Z-9", "9 5 2Z=1 3Z-9" },
		/* The last removal: 0.5.0 drops it, a clock was ahead, and it
		 * has followed a rollback. */
		{ "1 0 @5 1Z=1", "2 0 1Z=1", "2 0 @5 1Z=1" },
		{ "1 0 @9 1Z=1", "2 0 @5 1Z=1", "2 0 @5 1Z=1" },
		{ "9 0 @5 1Z=1", "4 0 @7 1Z=1", "9 0 @7 1Z=1" },
		{ "", "1 0 {now}=1 ../1Z=1 2Z 3Z=1", "1 0 3Z=1" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct expected own, stored;

		expected_parse(&own, cases[i].own);
		expected_parse(&stored, cases[i].stored);
		expected_merge(&own, &stored);
		expect_text(&own, SIZE_MAX, cases[i].merged);
		expected_free(&stored);
	}
}

static void
test_limits(void **state)
{
	struct expected e;

	(void)state;
	expected_parse(&e, "3 0 1Z-3 2Z-1 3Z-2 4Z-2 5Z=1 6Z=1");
	expected_trim(&e, 2);
	expect_text(&e, 1, "3 2 1Z-3 5Z=1");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_merge),
		cmocka_unit_test(test_limits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Which of a failed program's words become the reason. */
#include "backends/step/tool.h"
#include "tests/lib/unit.h"

static void
expect_reason(const char *errors, const char *reason)
{
	static const char script[] = "printf %s \"$0\" >&2; exit 3";
	struct err err = { 0 };
	int rc = tool_run(TOOL_ARGV("sh", "-c", script, errors), NULL, NULL, 0,
	    &err);

	assert_int_equal(rc, -1);
	assert_string_equal(err.msg, reason);
}

static void
test_last_line(void **state)
{
	(void)state;
	expect_reason("a warning\nno space\r\n\n", "sh: no space");
	expect_reason("", "sh: it exited with 3");
}

static void
test_tabs(void **state)
{
	(void)state;
	expect_reason("\tno\tspace\n", "sh:  no space");
	expect_reason("\t\n", "sh: it exited with 3");
}

static void
test_usage_of_busybox(void **state)
{
	(void)state;
	expect_reason("find: unrecognized: -printf\n"
		      "BusyBox v1.35.0 multi-call binary.\n\n"
		      "Usage: find\n\t-quit\t\tExit\n",
	    "sh: find: unrecognized: -printf");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_last_line),
		cmocka_unit_test(test_tabs),
		cmocka_unit_test(test_usage_of_busybox),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

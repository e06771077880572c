/* Times in UTC, as text. */
#include "core/base/utc.h"
#include "tests/lib/unit.h"

static void
a_written_time_reads_back(void **state)
{
	const int64_t step_ms = INT64_C(1000) * (9 * 86400 + 3671);
	char text[UTC_TEXT];

	(void)state;
	assert_string_equal(utc_text(text, utc_parse_ms("20260131T020304Z")),
	    "2026-01-31T02:03:04Z");
	for (int64_t ms = 0; ms < 6000 * step_ms; ms += step_ms)
		assert_int_equal(utc_text_ms(utc_text(text, ms)), ms);
}

static void
a_stamp_reads_back(void **state)
{
	const int64_t last_ms = utc_parse_ms("99991231T235959Z") + 999;
	char stamp[UTC_STAMP];

	(void)state;
	assert_string_equal(utc_stamp(stamp, last_ms), "99991231T235959Z");
	assert_string_equal(utc_stamp(stamp, last_ms + 1), "19700101T000000Z");
	assert_string_equal(utc_stamp(stamp, -5000), "19700101T000000Z");
}

static void
other_text_is_no_time(void **state)
{
	(void)state;
	assert_int_equal(utc_parse_ms("20261301T020304Z"), -1);
	assert_int_equal(utc_parse_ms("20260131T250304Z"), -1);
	assert_int_equal(utc_parse_ms("19691231T235959Z"), -1);
	assert_int_equal(utc_parse_ms("2026131T020304Z"), -1);
	assert_int_equal(utc_parse_ms("20260131T020304"), -1);
	assert_int_equal(utc_text_ms(""), -1);
	assert_int_equal(utc_text_ms("20260131T020304Z"), -1);
	assert_int_equal(utc_text_ms("2026-02-31T02:03:04Z"), -1);
	assert_int_equal(utc_text_ms("2026/01/31T02:03:04Z"), -1);
	assert_int_equal(utc_text_ms("2026-01-31T02:03:04Z "), -1);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_written_time_reads_back),
		cmocka_unit_test(a_stamp_reads_back),
		cmocka_unit_test(other_text_is_no_time),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

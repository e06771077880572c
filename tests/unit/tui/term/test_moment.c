/* Typed times, on Monday 2026-03-30 at 14:00, a day after summer time began. */
#include "tests/lib/unit.h"

#include <stdlib.h>
#include <time.h>

#include "tui/term/moment.h"
#include "tui/term/text.h"

static const int64_t now = INT64_C(1774872000000);

static void
reads_what_people_type(void **state)
{
	static const char *const cases[][2] = {
		{ "now", "2026-03-30 14:00:00" },
		{ "9:05", "2026-03-30 09:05:00" },
		{ "22:00", "2026-03-29 22:00:00" },
		{ " Yesterday  22:00 ", "2026-03-29 22:00:00" },
		{ "today", "2026-03-30 00:00:00" },
		{ "2024-02-29", "2024-02-29 00:00:00" },
		{ "12-31 23:59", "2025-12-31 23:59:00" },
		{ "2026-01-05T10:00:07Z", "2026-01-05 11:00:07" },
		{ "2026-01-05T10:00:07.25-05:30", "2026-01-05 16:30:07" },
		{ "2026-01-05 10:00 UTC", "2026-01-05 11:00:00" },
		{ "20260330T023000Z", "2026-03-30 04:30:00" },
		{ "1774871999000", "2026-03-30 13:59:59" },
		{ "21 h ago", "2026-03-29 17:00:00" },
		{ "2pm", "2026-03-30 14:00:00" },
		{ "12:30 AM", "2026-03-30 00:30:00" },
		{ "yesterday at 15:00", "2026-03-29 15:00:00" },
		{ "Tuesday 9 am", "2026-03-24 09:00:00" },
		{ "Dec  8 03:00:01", "2025-12-08 03:00:01" },
		{ "1y", "2025-03-30 14:00:00" },
	};
	char date[TEXT_MAX];
	struct moment m;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		if (!moment_read_past(&m, cases[i][0], now))
			fail_msg("%s is refused", cases[i][0]);
		text_date(date, m.ms);
		assert_string_equal(date, cases[i][1]);
	}
	assert_true(moment_read(&m, "yesterday", now));
	assert_int_equal(m.last_ms + 1 - m.ms, 23 * 3600000);
}

static void
reads_no_later_time_when_the_clocks_change(void **state)
{
	static const char *const cases[][2] = {
		{ "2025-10-26 01:59", "2025-10-25T23:59Z" },
		{ "2025-10-26 02:30", "2025-10-26T00:30Z" },
		{ "2025-10-26 03:00", "2025-10-26T02:00Z" },
		{ "2026-03-29 01:59", "2026-03-29T00:59Z" },
		{ "2026-03-29 02:30", "2026-03-29T00:30Z" },
		{ "2026-03-29 03:00", "2026-03-29T01:00Z" },
	};
	struct moment typed, meant;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_true(moment_read_past(&typed, cases[i][0], now));
		assert_true(moment_read_past(&meant, cases[i][1], now));
		assert_int_equal(typed.ms, meant.ms);
	}
}

static void
refuses_the_rest(void **state)
{
	static const char *const cases[] = { "", "7", "1M", "2026-02-29",
		"2026-02-30 10:00", "2025-13-01", "24:00", "22:00-06:00",
		"01/02/2026", "01-02-26", "yesterdays", "today 15:00",
		"2026-03-31", "monday", "13pm", "yesterday 9", "feb 30" };
	struct moment m;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		if (moment_read_past(&m, cases[i], now))
			fail_msg("%s is accepted", cases[i]);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads_what_people_type),
		cmocka_unit_test(reads_no_later_time_when_the_clocks_change),
		cmocka_unit_test(refuses_the_rest),
	};

	setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
	tzset();
	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* The zone of a command that was typed on another machine. */
#include <stdlib.h>
#include <time.h>

#include "tests/lib/unit.h"
#include "tui/term/text.h"
#include "tui/term/zone.h"

#define JANUARY_MS INT64_C(1799150400000)
#define JULY_MS    (JANUARY_MS + INT64_C(181) * 86400000)

static int32_t own_s;

static void
arrive(const char *zone, const char *ahead_s)
{
	unsetenv("TZ");
	tzset();
	own_s = text_ahead_s(JANUARY_MS);
	setenv("TZ", zone, 1);
	setenv(ZONE_CALLER, ahead_s, 1);
	tzset();
	zone_arrive(JANUARY_MS);
}

static void
a_known_zone_keeps_its_summer_time(void **state)
{
	char name[ZONE_TEXT];

	(void)state;
	arrive("CET-1CEST,M3.5.0,M10.5.0/3", "3600");
	assert_int_equal(text_ahead_s(JULY_MS), 7200);
	assert_string_equal(zone_name(name, JANUARY_MS), getenv("TZ"));
}

static void
an_unknown_zone_keeps_its_offset(void **state)
{
	(void)state;
	arrive("Nowhere/West", "-12600");
	assert_int_equal(text_ahead_s(JANUARY_MS), -12600);
	arrive("Nowhere/East", "20700");
	assert_int_equal(text_ahead_s(JANUARY_MS), 20700);
}

static void
schedules_and_steps_have_the_machines_zone(void **state)
{
	(void)state;
	arrive("Nowhere/East", "1200");
	assert_int_equal(zone_own_ahead_s(JANUARY_MS), own_s);
	assert_int_equal(text_ahead_s(JANUARY_MS), 1200);
	zone_leave();
	assert_int_equal(text_ahead_s(JANUARY_MS), own_s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_known_zone_keeps_its_summer_time),
		cmocka_unit_test(an_unknown_zone_keeps_its_offset),
		cmocka_unit_test(schedules_and_steps_have_the_machines_zone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

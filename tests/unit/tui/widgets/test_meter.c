/* Bars and plots at every width. */
#include <locale.h>

#include "tests/lib/unit.h"

#include "tui/widgets/meter.h"

static int
count(const struct canvas *c, int y, enum style style)
{
	int n = 0;

	for (int x = 0; x < c->w; x++)
		n += canvas_at(c, x, y)->style == style;
	return n;
}

static void
bars_take_any_figure(void **state)
{
	static const int64_t cases[][3] = { { -1, 10, 0 }, { 5, 0, 0 },
		{ 1, 1000, 1 }, { 11, 10, 10 },
		{ INT64_MAX / 2, INT64_MAX, 5 } };
	struct canvas c;

	(void)state;
	canvas_init(&c, 10, 1);
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		meter_bar(&c, canvas_all(&c), STYLE_MEM, cases[i][0],
		    cases[i][1]);
		assert_int_equal(count(&c, 0, STYLE_MEM) +
			count(&c, 0, STYLE_MID),
		    cases[i][2]);
	}
	canvas_free(&c);
}

static void
a_peak_enters_at_the_right_and_stays(void **state)
{
	(void)state;
	for (int w = 8; w < 300; w += 7) {
		struct history h = { .n = 0 };
		struct canvas c;

		canvas_init(&c, w, 2);
		for (int i = 0; i < w; i++)
			history_push(&h, 0);
		for (int age = 0; age < 100; age++) {
			history_push(&h, age == 0 ? 1000 : 0);
			canvas_clear(&c);
			meter_plot(&c, canvas_all(&c), STYLE_CPU, &h, 1000);
			assert_in_range(count(&c, 0, STYLE_CPU), 1,
			    2 + w / HISTORY_LEN);
			assert_true(age > 0 ||
			    canvas_at(&c, w - 1, 0)->style == STYLE_CPU);
		}
		canvas_free(&c);
	}
}

static void
idle_has_a_line_and_unknown_has_none(void **state)
{
	struct history h = { .n = 0 };
	struct canvas c;

	(void)state;
	canvas_init(&c, 30, 2);
	for (int i = 0; i < HISTORY_LEN; i++)
		history_push(&h, i < 40 ? 0 : -1);
	meter_plot(&c, canvas_all(&c), STYLE_NET, &h, 1000);
	assert_int_equal(count(&c, 1, STYLE_NET), 10);
	canvas_free(&c);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(bars_take_any_figure),
		cmocka_unit_test(a_peak_enters_at_the_right_and_stays),
		cmocka_unit_test(idle_has_a_line_and_unknown_has_none),
	};

	setlocale(LC_CTYPE, "C.UTF-8");
	return cmocka_run_group_tests(tests, NULL, NULL);
}

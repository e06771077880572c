/* A plugin's performance data are passed on exactly, or not at all. */
#include <string.h>

#include "core/monitor/check.h"
#include "tests/lib/unit.h"

/* Wherever the limit falls, and although bad bytes grow when they are cleaned.
 */
static void
no_value_is_cut(void **state)
{
	struct check_result r;
	struct check_value v;
	struct buf out;

	(void)state;
	buf_init(&out, 1 << 16);
	for (int pad = 1; pad < 80; pad++) {
		int n = 0;

		buf_clear(&out);
		buf_printf(&out, "OK|%0*d=123456789KB", pad, 0);
		for (int i = 0; i < (pad < 40 ? 90 : 46); i++)
			buf_printf(&out, " 'a %s%d'=123456789KB",
			    pad < 40 ? "" : "\xff\xff", i);
		check_read(&r, 0, out.p, out.len);
		for (const char *rest = r.perfdata; check_next_value(&v, &rest);
		     n++) {
			assert_true(v.value == 123456789);
			assert_string_equal(v.unit, "KB");
		}
		assert_true(n > 30);
	}
	buf_free(&out);
}

static void
doubtful_values_are_skipped(void **state)
{
	const char *rest = "a=1,5s b=12:30 c=1.2.3 d=U e= 5 g=1s,h=2 i=3\"} "
			   "f=-1.5packets/s;2;3";
	char wide[400];
	struct check_value v;

	(void)state;
	assert_true(check_next_value(&v, &rest));
	assert_string_equal(v.label, "f");
	assert_true(v.value == -1.5);
	assert_string_equal(v.unit, "packets/s");
	memset(wide, 'x', sizeof wide);
	memcpy(wide + sizeof wide - 3, "=1", 3);
	rest = wide;
	assert_false(check_next_value(&v, &rest));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_value_is_cut),
		cmocka_unit_test(doubtful_values_are_skipped),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* What a buffer holds after it has refused a piece. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/base/buf.h"
#include "core/base/err.h"

static void
test_a_refused_piece_leaves_no_hole(void **state)
{
	struct err err = { 0 };
	struct buf b;

	(void)state;
	buf_init(&b, 8);
	buf_puts(&b, "rm /");
	assert_int_equal(buf_check(&b, "the command", &err), 0);
	assert_int_equal(buf_puts(&b, "scratch/"), -1);
	assert_int_equal(buf_puts(&b, "*"), -1);
	assert_int_equal(buf_printf(&b, "%d", 1), -1);
	assert_int_equal(buf_offer(&b, "*", 1), -1);
	assert_string_equal(b.p, "rm /");
	assert_int_equal(buf_check(&b, "the command", &err), -1);
	assert_string_equal(err.msg, "the command is too long");
	buf_free(&b);
}

static void
test_clearing_or_draining_ends_the_refusal(void **state)
{
	struct buf b;

	(void)state;
	buf_init(&b, 4);
	assert_int_equal(buf_printf(&b, "%d", 12345), -1);
	assert_string_equal(b.p, "");
	buf_clear(&b);
	assert_int_equal(buf_puts(&b, "abcd"), 0);
	assert_int_equal(buf_puts(&b, "e"), -1);
	buf_drop(&b, 1);
	assert_int_equal(buf_puts(&b, "e"), 0);
	assert_string_equal(b.p, "bcde");
	buf_free(&b);
}

static void
test_an_offer_can_be_repeated(void **state)
{
	struct buf b;

	(void)state;
	buf_init(&b, 4);
	assert_int_equal(buf_offer(&b, "abcde", 5), -1);
	assert_int_equal(buf_offer(&b, "abcde", 4), 0);
	assert_false(b.overflowed);
	buf_free(&b);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_refused_piece_leaves_no_hole),
		cmocka_unit_test(test_clearing_or_draining_ends_the_refusal),
		cmocka_unit_test(test_an_offer_can_be_repeated),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* The mover, between ends in memory that can lie, and the tools below it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "backends/pool/mover.h"
#include "core/base/prng.h"

enum { MIB = 1 << 20, SIZE = 9 * MIB + 1000 };

static char disk[SIZE], copy[SIZE];

static struct world {
	int64_t length;  /* that the source delivers */
	bool fails;      /* the reader, after its last byte */
	bool flips_read; /* on the way from the source */
	bool flips_write;
	int64_t written;
	struct cksum_state read_back;
} w;

static ssize_t
source_read(struct source *s, int64_t *offset, void *data, size_t n,
    struct err *err)
{
	(void)s;
	(void)err;
	if ((int64_t)n > w.length - *offset)
		n = (size_t)(w.length - *offset);
	memcpy(data, disk + *offset, n);
	if (w.flips_read && *offset == 0)
		*(char *)data ^= 1;
	return (ssize_t)n;
}

static int
source_finish(struct source *s, char sum[CKSUM_TEXT], struct err *err)
{
	(void)s;
	cksum_text(sum, disk, (size_t)w.length);
	return w.fails ? err_set(err, ERR_FAILED, "Input/output error") : 0;
}

static int
sink_write(struct sink *s, int64_t offset, const void *data, size_t n,
    struct err *err)
{
	(void)s;
	(void)err;
	memcpy(copy + offset, data, n);
	copy[offset] ^= w.flips_write;
	cksum_add(&w.read_back, copy + offset, n);
	w.written += (int64_t)n;
	return 0;
}

static int
sink_finish(struct sink *s, char sum[CKSUM_TEXT], struct err *err)
{
	(void)s;
	(void)err;
	cksum_format(sum, &w.read_back);
	return 0;
}

/* Data in the MiB 0, 1, 5 and in the last bytes. */
static int
set_up(void **state)
{
	struct prng random;

	(void)state;
	prng_init(&random, 1);
	for (size_t i = 0; i < SIZE; i++)
		disk[i] = i < 2 * MIB || i / MIB == 5 || i / MIB == 9 ?
		    (char)prng_next(&random) :
		    0;
	return 0;
}

static int
move(struct world world, struct mover *m, int64_t bytes, struct err *err)
{
	struct source from = { "disk", bytes, source_read, source_finish, NULL,
		false };
	struct sink to = { true, sink_write, sink_finish, NULL };

	w = world;
	memset(copy, 0, SIZE);
	return mover_copy(m, &from, &to, err);
}

static void
fails_with(struct world world, struct mover m, int64_t bytes, const char *text)
{
	struct err err = { 0 };

	assert_int_equal(move(world, &m, bytes, &err), -1);
	assert_non_null(strstr(err.msg, text));
}

static void
test_copies_the_data_and_skips_zeros(void **state)
{
	char sum[CKSUM_TEXT];
	struct mover m = { 0 };

	(void)state;
	assert_int_equal(move((struct world){ .length = SIZE }, &m, SIZE, NULL),
	    0);
	assert_memory_equal(copy, disk, SIZE);
	assert_int_equal(w.written, 3 * MIB + 1000);
	assert_int_equal(m.data_bytes, w.written);
	cksum_text(sum, disk, SIZE);
	assert_string_equal(m.sum, sum);
}

/* As on a disk that its guest has trimmed. */
static void
test_skips_the_zeros_within_a_mib(void **state)
{
	enum { BLOCK = 64 << 10 };
	struct mover m = { 0 };

	(void)state;
	disk[3 * MIB + BLOCK] = 1;
	assert_int_equal(move((struct world){ .length = SIZE }, &m, SIZE, NULL),
	    0);
	assert_memory_equal(copy, disk, SIZE);
	disk[3 * MIB + BLOCK] = 0;
	assert_int_equal(w.written, 3 * MIB + 1000 + BLOCK);
	assert_int_equal(m.data_bytes, 4 * MIB + 1000);
}

static void
test_no_faulty_copy_counts(void **state)
{
	const struct mover m = { 0 };

	(void)state;
	fails_with((struct world){ .length = SIZE, .fails = true }, m, SIZE,
	    "Input/output error");
	fails_with((struct world){ .length = SIZE - 1 }, m, SIZE, "incomplete");
	fails_with((struct world){ .length = SIZE }, m, SIZE - 1, "longer");
	fails_with((struct world){ .length = SIZE, .flips_read = true }, m,
	    SIZE, "checksum");
	fails_with((struct world){ .length = SIZE, .flips_write = true }, m,
	    SIZE, "read back");
}

static void
test_stops_before_the_pool_is_full(void **state)
{
	(void)state;
	fails_with((struct world){ .length = SIZE },
	    (struct mover){ .room_bytes = 2 * MIB }, SIZE, "too full");
	assert_int_equal(w.written, 2 * MIB);
}

static void
test_checksum_is_that_of_cksum(void **state)
{
	static char text[70001];
	char sum[CKSUM_TEXT];
	struct buf out;

	(void)state;
	for (size_t i = 0; i + 1 < sizeof text; i++)
		text[i] = (char)(disk[i] | 1);
	buf_init(&out, 100);
	assert_int_equal(tool_run(TOOL_ARGV("cksum"), text, &out, 0, NULL), 0);
	out.p[out.len - 1] = '\0';
	cksum_text(sum, text, strlen(text));
	assert_string_equal(sum, out.p);
	buf_free(&out);
}

static void
test_a_silent_tool_is_given_up(void **state)
{
	struct err err = { 0 };

	(void)state;
	assert_int_equal(tool_run(TOOL_ARGV("sleep", "1000"), NULL, NULL, 1,
			     &err),
	    -1);
	assert_non_null(strstr(err.msg, "no progress"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_copies_the_data_and_skips_zeros),
		cmocka_unit_test(test_skips_the_zeros_within_a_mib),
		cmocka_unit_test(test_no_faulty_copy_counts),
		cmocka_unit_test(test_stops_before_the_pool_is_full),
		cmocka_unit_test(test_checksum_is_that_of_cksum),
		cmocka_unit_test(test_a_silent_tool_is_given_up),
	};

	return cmocka_run_group_tests(tests, set_up, NULL);
}

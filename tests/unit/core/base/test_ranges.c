/* A host's lists of changed blocks. */
#include "core/base/ranges.h"
#include "tests/lib/rangetext.h"
#include "tests/lib/unit.h"

enum { K64 = 65536, M4 = 4 << 20 };

static void
expect(struct ranges *r, const struct range *want, size_t n)
{
	assert_int_equal(r->n, n);
	assert_memory_equal(r->v, want, n * sizeof *want);
	ranges_free(r);
}

static int
read_first(struct ranges *r, const char *text)
{
	struct ranges data;
	int rc = ranges_read(r, &data, &(struct ranges){ .v = NULL },
	    RANGETEXT(text), NULL);

	ranges_free(&data);
	return rc;
}

static void
ranges_are_sorted_merged_and_clipped(void **state)
{
	const struct range want[] = { { 0, 131072 }, { 262144, K64 },
		{ 983040, 16960 } };
	struct ranges r;

	(void)state;
	assert_int_equal(read_first(&r,
			     "1000000\n999999 5000\n262145 1\n65535 2\n0 10\n"
			     "400000 0\n2000000 7\nend\n"),
	    0);
	expect(&r, want, 3);
}

/* ZFS repeats its holes in every stream. */
static void
a_hole_counts_once_and_only_where_data_was(void **state)
{
	static const char holes[] = "99999744\nfree 8192 196608\n"
				    "free 262144 99999744\nend\n";
	struct range had[] = { { 0, 16384 }, { 196608, K64 }, { M4, 8192 } };
	const struct range sent[] = { { 0, K64 }, { 196608, K64 },
		{ M4, K64 } };
	const struct range left[] = { { 0, 8192 }, { 204800, 57344 } };
	struct ranges r, first, second;

	(void)state;
	assert_int_equal(ranges_read(&r, &first,
			     &(struct ranges){ .v = had, .n = 3 },
			     RANGETEXT(holes), NULL),
	    0);
	expect(&r, sent, 3);
	assert_int_equal(ranges_read(&r, &second, &first, RANGETEXT(holes),
			     NULL),
	    0);
	assert_int_equal(r.n, 0);
	expect(&first, left, 2);
	expect(&second, left, 2);
}

/* Each of these could hide a write of the guest. */
static void
broken_lists_are_refused(void **state)
{
	static const char *const texts[] = { "", "end\n", "4096\n",
		"4096\n0 512\n", "4096\n0 5", "4096\n0\nend\n",
		"4096\n-1 512\nend\n", "4096\n1e3 512\nend\n",
		"4096\nend\n0 512\n", "Welcome\n4096\nend\n",
		"4096\n9999999999999999999 1\nend\n" };
	struct ranges r;

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		assert_int_equal(read_first(&r, texts[i]), -1);
		ranges_free(&r);
	}
}

static void
checksums_give_the_blocks_that_differ(void **state)
{
	const struct range want[] = { { M4, 9000000 - M4 } };
	struct ranges r;

	(void)state;
	assert_int_equal(ranges_compare(&r,
			     RANGETEXT("9000000\na\nb\nc\nend\n"),
			     RANGETEXT("5000000\na\nx\nend\n"), NULL),
	    0);
	expect(&r, want, 1);
	assert_int_equal(ranges_compare(&r, RANGETEXT("9000000\na\nb\nend\n"),
			     RANGETEXT("9000000\na\nb\nend\n"), NULL),
	    -1);
	ranges_free(&r);
}

static void
a_union_is_merged_and_clipped(void **state)
{
	const struct range want[] = { { 0, 196608 }, { 983040, 16960 } };
	struct ranges r, other;

	(void)state;
	assert_int_equal(read_first(&r, "1000000\n0 1\n131072 1\nend\n"), 0);
	assert_int_equal(read_first(&other,
			     "2000000\n65536 1\n983040 500000\nend\n"),
	    0);
	ranges_unite(&r, &other);
	ranges_free(&other);
	expect(&r, want, 2);
}

/* It would be taken for a shorter copy, and all the rest sent again. */
static void
a_broken_list_of_the_copy_is_refused(void **state)
{
	struct ranges r;

	(void)state;
	assert_int_equal(ranges_compare(&r,
			     RANGETEXT("9000000\na\nb\nc\nend\n"),
			     RANGETEXT("9000000\na\n"), NULL),
	    -1);
	ranges_free(&r);
}

static void
widened_ranges_are_whole_chunks_within_the_disk(void **state)
{
	const struct range want[] = { { 0, 2 << 20 }, { M4, 5000000 - M4 } };
	struct ranges r;

	(void)state;
	assert_int_equal(read_first(&r,
			     "5000000\n70000 1\n2000000 1\n4999999 1\nend\n"),
	    0);
	ranges_widen(&r, 1 << 20);
	expect(&r, want, 2);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ranges_are_sorted_merged_and_clipped),
		cmocka_unit_test(a_union_is_merged_and_clipped),
		cmocka_unit_test(a_hole_counts_once_and_only_where_data_was),
		cmocka_unit_test(broken_lists_are_refused),
		cmocka_unit_test(a_broken_list_of_the_copy_is_refused),
		cmocka_unit_test(
		    widened_ranges_are_whole_chunks_within_the_disk),
		cmocka_unit_test(checksums_give_the_blocks_that_differ),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

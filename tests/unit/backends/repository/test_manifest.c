/* Which texts are a backup's manifest. */
#include "backends/repository/manifest.h"
#include "tests/lib/unit.h"

#define HEAD "format\t1\n"
#define DISK "disk\txvda\t512\t/dev/vg/root\n"

static void
a_doubtful_manifest_is_refused(void **state)
{
	static const struct {
		const char *text;
		enum err_kind kind;
	} cases[] = {
		{ "", ERR_FAILED },
		{ DISK, ERR_FAILED },
		{ "format\t10\n" DISK, ERR_REFUSED },
		{ HEAD DISK DISK, ERR_FAILED },
		{ HEAD "disk\txvda\t0\n", ERR_FAILED },
		{ HEAD "disk\txvda\t512x\n", ERR_FAILED },
		{ HEAD "disk\txvda\n", ERR_FAILED },
		{ HEAD "disk\t\t512\n", ERR_FAILED },
		{ HEAD "disk\txvda\t9999999999999999999\n", ERR_FAILED },
		{ HEAD DISK "sum\txvdb\t1 512\n", ERR_FAILED },
		{ HEAD DISK "sum\txvda\n", ERR_FAILED },
		{ HEAD DISK "sum\t\n", ERR_FAILED },
		{ HEAD DISK "boot\tkernel\n", ERR_FAILED },
	};
	static struct manifest_disks m;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct err err = { ERR_NONE };

		if (manifest_parse_all(&m, cases[i].text, &err) == 0 ||
		    err.kind != cases[i].kind)
			fail_msg("%s is taken wrongly", cases[i].text);
	}
}

static void
lines_of_later_releases_are_skipped(void **state)
{
	static struct manifest_disks m;

	(void)state;
	assert_int_equal(manifest_parse_all(&m,
			     HEAD "new\tline\nboot\tkernel\t5\t9 5\n" DISK
				  "sum\txvda\t1 512\t0\n",
			     NULL),
	    0);
	assert_int_equal(m.n, 2);
	assert_string_equal(m.v[0].sum, "1 512");
	assert_string_equal(m.v[1].vdev, "kernel");
	assert_int_equal(m.v[1].bytes, 5);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_doubtful_manifest_is_refused),
		cmocka_unit_test(lines_of_later_releases_are_skipped),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

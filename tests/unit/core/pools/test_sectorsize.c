/* The sector size that a disk needs, by its first bytes. */
#include <string.h>

#include "core/pools/sectorsize.h"
#include "tests/lib/unit.h"

enum { ANY = 0, ORIGIN = 1 };

#define MBR                                                                    \
	{                                                                      \
		510, "\x55\xaa"                                                \
	}
#define EXT                                                                    \
	{                                                                      \
		1080, "\x53\xef"                                               \
	}

static void
only_known_content_fits_any_size(void **state)
{
	static const struct {
		struct {
			size_t at;
			const char *bytes;
		} marks[3];
		int64_t needed;
	} cases[] = {
		{ { { 0, "" } }, ANY },
		{ { MBR }, ORIGIN },
		{ { MBR, { 512, "EFI PART" } }, 512 },
		{ { MBR, { 4096, "EFI PART" } }, 4096 },
		{ { EXT, { 1048, "\2" } }, ANY },
		{ { EXT }, ORIGIN }, /* blocks of 1 KiB */
		{ { EXT, { 1048, "\2" }, MBR }, ORIGIN },
		{ { { 4086, "SWAPSPACE2" } }, ANY },
		{ { { 0, "XFSB" } }, ORIGIN },
		{ { { SECTORSIZE_HEAD - 1, "x" } }, ORIGIN },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		unsigned char head[SECTORSIZE_HEAD] = { 0 };

		for (size_t k = 0; k < 3 && cases[i].marks[k].bytes != NULL;
		     k++)
			memcpy(head + cases[i].marks[k].at,
			    cases[i].marks[k].bytes,
			    strlen(cases[i].marks[k].bytes));
		assert_int_equal(sectorsize_needed(head, ORIGIN),
		    cases[i].needed);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_known_content_fits_any_size),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

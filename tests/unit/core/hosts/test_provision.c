/* The sizes of a new thin pool. */
#include <inttypes.h>
#include <stdio.h>

#include "core/hosts/thinpool.h"
#include "tests/lib/unit.h"

/* From 1 GiB to 1 PiB. lvmthin(7) allows 15.8 GiB of metadata. */
static void
test_pool_fits_and_has_ample_metadata(void **state)
{
	struct server s = { .goal = { .group = "vg", .pool = "pool" } };
	struct arena mem = { NULL };
	struct thinpool p;
	char text[200];

	(void)state;
	for (int64_t kb = 1 << 20; kb <= INT64_C(1) << 40; kb += kb / 3) {
		snprintf(text, sizeof text,
		    "machine\tboot\tx\ngroup\tvg\tid\nfree\tvg\t%" PRId64
		    "\nsurveyed\n",
		    kb);
		assert_int_equal(server_read(&s, &mem, text, NULL), 0);
		assert_int_equal(thinpool_lay_out(&p, &s, NULL), 0);
		assert_in_range(p.data_kb + 2 * p.metadata_kb, kb / 10 * 8, kb);
		assert_in_range(p.metadata_kb,
		    3 * (p.data_kb / p.chunk_kb) * 64 / 1024, 15 << 20);
	}
	arena_free(&mem);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_pool_fits_and_has_ample_metadata),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* What holds for every plan, over many thousand random fleets. A fleet for which
 * it does not is made as small as it can be and printed as text that
 * fleetcase_read takes. FLEETS=n: so many times as many; SEED=n: that one first. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "tests/lib/exhaust.h"
#include "tests/lib/fleets.h"
#include "tests/lib/planlaws.h"
#include "tests/lib/need.h"

enum { TEXT_MAX = 1 << 22 };

/* Says what is wrong; arg is a struct err. */
struct property {
	fleetcase_fails *fails;
	struct fleets_size size;
	unsigned fleets;
};

static uint64_t
setting(const char *name, uint64_t otherwise)
{
	const char *s = getenv(name);

	return s != NULL ? strtoull(s, NULL, 10) : otherwise;
}

static void
holds(const struct property *p)
{
	uint64_t first = setting("SEED", 1);
	uint64_t n = cases_of((unsigned)p->fleets) * setting("FLEETS", 1);

	for (uint64_t seed = first; seed < first + n; seed++) {
		struct err err = { .kind = ERR_NONE };
		struct fleetcase c;
		struct buf text;

		fleets_make(&c, seed, &p->size);
		if (p->fails(&c, &err)) {
			fleetcase_shrink(&c, p->fails, &err);
			p->fails(&c, &err);
			buf_init(&text, TEXT_MAX);
			fleetcase_text(&text, &c);
			fail_msg("seed %llu: %s\n%s", (unsigned long long)seed,
			    err.msg, text.p);
		}
		fleetcase_free(&c);
	}
}

/* --- Properties ------------------------------------------------------------------- */

static void
checker_agrees(void **state)
{
	static const struct property few = { planlaws_checker_objects,
		{ 5, 10, REORG_GOALS, false }, 5000 };
	static const struct property more = { planlaws_checker_objects,
		{ 12, 60, REORG_GOALS, false }, 300 };
	static const struct property many = { planlaws_checker_objects,
		{ 60, 600, REORG_GOALS, false }, 5 };

	(void)state;
	holds(&few);
	holds(&more);
	holds(&many);
}

static void
order_is_nothing(void **state)
{
	static const struct property p = { planlaws_order_matters,
		{ 8, 30, REORG_GOALS, false }, 500 };

	(void)state;
	holds(&p);
}

static void
finished_is_finished(void **state)
{
	static const struct property p = { planlaws_wants_more,
		{ 6, 20, REORG_GOALS, false }, 1000 };

	(void)state;
	holds(&p);
}

static void
more_hosts_help(void **state)
{
	static const struct property p = { planlaws_suffers_from_more,
		{ 6, 20, REORG_GOALS, false }, 500 };

	(void)state;
	holds(&p);
}

static void
failures_are_made_up_for(void **state)
{
	static const struct property p = { planlaws_gets_lost,
		{ 6, 20, REORG_GOALS, false }, 500 };

	(void)state;
	holds(&p);
}

static void
deaths_are_foreseen(void **state)
{
	static const struct property few = { planlaws_was_unforeseen,
		{ 5, 12, REORG_GOALS, false }, 150 };
	static const struct property more = { planlaws_was_unforeseen,
		{ 12, 60, REORG_GOALS, false }, 5 };

	(void)state;
	holds(&few);
	holds(&more);
}

static void
small_ones_are_best(void **state)
{
	static const struct property few = { planlaws_could_be_better,
		{ 3, 4, REORG_GOALS, false }, 1500 };
	static const struct property more = { planlaws_could_be_better,
		{ EXHAUST_HOSTS, EXHAUST_VMS, REORG_GOALS, false }, 60 };

	(void)state;
	holds(&few);
	holds(&more);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(checker_agrees),
		cmocka_unit_test(order_is_nothing),
		cmocka_unit_test(finished_is_finished),
		cmocka_unit_test(more_hosts_help),
		cmocka_unit_test(failures_are_made_up_for),
		cmocka_unit_test(deaths_are_foreseen),
		cmocka_unit_test(small_ones_are_best),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

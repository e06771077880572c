/* Random histories of promotions, compared with their true family tree. */
#include "core/base/prng.h"
#include "core/model/lineage.h"
#include "tests/lib/unit.h"

enum { SEEDS = 200, COPIES = LINEAGE_MAX / 2 };

struct copy {
	struct lineage lineage;
	uint32_t ancestors; /* a bit for each, and for itself */
};

/* Each copy goes on from one earlier copy, and may overrule a second one. */
static void
grow(struct copy *v, uint64_t seed)
{
	struct prng r;

	prng_init(&r, seed);
	for (uint32_t i = 0; i < COPIES; i++) {
		v[i] = i > 0 ? v[prng_below(&r, i)] : (struct copy){ 0 };
		if (i > 0 && prng_below(&r, 4) == 0) {
			const struct copy *other = &v[prng_below(&r, i)];

			lineage_merge(&v[i].lineage, &other->lineage);
			v[i].ancestors |= other->ancestors;
		}
		lineage_raise(&v[i].lineage, 100 + i);
		v[i].ancestors |= 1U << i;
	}
}

static void
only_ancestors_are_outdated(void **state)
{
	struct copy v[COPIES];

	(void)state;
	for (uint64_t seed = 0; seed < SEEDS; seed++) {
		grow(v, seed);
		for (uint32_t a = 0; a < COPIES; a++)
			for (uint32_t b = 0; b < COPIES; b++)
				assert_int_equal(lineage_outdates(&v[a].lineage,
						     &v[b].lineage),
				    a != b && (v[a].ancestors >> b & 1) != 0);
	}
}

static void
a_copy_stays_outdated_for_years(void **state)
{
	struct lineage first = { .n = 0 }, last, read;
	char text[LINEAGE_TEXT];

	(void)state;
	lineage_raise(&first, 1);
	last = first;
	for (uint32_t i = 2; i < 1000; i++) {
		lineage_raise(&last, i);
		assert_true(lineage_parse(&read, lineage_format(text, &last)));
		assert_true(lineage_outdates(&read, &first));
		assert_false(lineage_follows(&first, &read));
	}
}

/* As the disks that were restored after a total loss, and an old host's. */
static void
a_long_history_outdates_no_stranger(void **state)
{
	struct lineage old = { .n = 0 }, restored = { .n = 0 };

	(void)state;
	lineage_raise(&restored, 1);
	for (uint32_t i = 2; i < 1000; i++) {
		lineage_raise(&old, i);
		assert_false(lineage_follows(&old, &restored));
	}
}

static void
merges_do_not_forget_an_absent_copy(void **state)
{
	struct lineage absent = { .n = 0 }, last, forced;

	(void)state;
	lineage_raise(&absent, 1);
	last = absent;
	for (uint32_t i = 2; i < 1000; i += 3) {
		forced = last;
		lineage_raise(&forced, i);
		lineage_raise(&last, i + 1);
		lineage_merge(&last, &forced);
		lineage_raise(&last, i + 2);
		assert_true(lineage_outdates(&last, &forced));
		assert_true(lineage_outdates(&last, &absent));
	}
}

static void
malformed_text_is_refused(void **state)
{
	static const char *const texts[] = { "1", "0 00000001", "1 0000001",
		"1 00000001 ", "-1 00000001", "9999999999999999 00000001" };
	struct lineage l;

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
		assert_false(lineage_parse(&l, texts[i]));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_ancestors_are_outdated),
		cmocka_unit_test(a_copy_stays_outdated_for_years),
		cmocka_unit_test(a_long_history_outdates_no_stranger),
		cmocka_unit_test(merges_do_not_forget_an_absent_copy),
		cmocka_unit_test(malformed_text_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

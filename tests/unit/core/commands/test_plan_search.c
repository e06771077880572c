/* On random plans that keep changing, the searches that skip steps agree with a
 * walk through all. */
#include "core/base/prng.h"
#include "core/commands/plan.h"
#include "tests/lib/unit.h"

enum { SEEDS = 100, CHANGES = 60, TAGS = 3 };

static void
change(struct plan *p, struct prng *dice)
{
	static const enum request_op ops[] = { REQ_START, REQ_RELEASE, REQ_TASK,
		REQ_TASK };
	const enum request_op op =
	    ops[prng_below(dice, sizeof ops / sizeof *ops)];
	struct request r;

	request_init(&r, op);
	plan_add(p, &r, NULL);
	if (op == REQ_TASK && prng_below(dice, 8) > 0)
		plan_set_pool_tag(p, 1 + (uint32_t)prng_below(dice, TAGS));
	if (prng_below(dice, 10) == 0)
		plan_lead(p);
	if (prng_below(dice, 10) == 0)
		plan_cut(p, p->n * 3 / 4);
}

static void
check(const struct plan *p, uint32_t tag)
{
	size_t start = p->n, task = p->n;

	for (size_t i = p->n; i-- > 0;) {
		const struct step *s = &p->steps[i];

		if (s->req.op == REQ_START)
			assert_ptr_equal(plan_previous_start(p, &start), s);
		if (s->req.op == REQ_TASK &&
		    (s->pool_tag == 0 || s->pool_tag == tag))
			assert_ptr_equal(plan_previous_in_pool(p, tag, &task),
			    s);
	}
	assert_null(plan_previous_start(p, &start));
	assert_null(plan_previous_in_pool(p, tag, &task));
}

static void
no_step_is_missed(void **state)
{
	(void)state;
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct prng dice;
		struct plan p;

		prng_init(&dice, seed);
		plan_init(&p);
		for (uint32_t i = 0; i < CHANGES; i++) {
			change(&p, &dice);
			check(&p, 1 + i % TAGS);
		}
		plan_free(&p);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_step_is_missed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

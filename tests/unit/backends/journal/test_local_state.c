/* Which ranks show that a peer has received guard's state. */
#include "backends/journal/local_state.h"
#include "tests/lib/unit.h"

/* A hold counts only once the peer has it, or a new guard would act there. */
static void
only_a_copy_of_this_term_counts(void **state)
{
	const int64_t least = local_state_copy_rank(3, 10);
	const struct {
		int64_t rank;
		bool counts;
	} rows[] = {
		{ 0, false },
		{ local_state_copy_rank(2, 99), false },
		{ local_state_copy_rank(3, 9), false },
		{ least, true },
		{ local_state_copy_rank(3, 11), true },
		{ 4 * LOCAL_STATE_TERM - 2, true },
		{ 4 * LOCAL_STATE_TERM - 1, false }, /* guard has run there */
		{ local_state_copy_rank(4, 10), false },
		{ LOCAL_STATE_GUARD, false },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		if (local_state_is_copy_since(rows[i].rank, least) !=
		    rows[i].counts)
			fail_msg("row %zu", i);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_copy_of_this_term_counts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

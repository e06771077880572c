/* Rounds of replication. Whatever happens to one, a failover gets the disks of
 * one instant, and none older than the last round that said it was done. */
#include <string.h>

#include "tests/sweep/replicas.h"

/* The oldest states that a failover may get: now, and once the round is done.
 */
static int promised, wanted;

static bool
round_to_beta(void)
{
	return replicas_round("alpha", "beta", NULL);
}

static void
set_up_disks(void)
{
	guest_create("alpha");
	guest_start("alpha");
	promised = 0;
	wanted = guest_newest_state();
}

static void
set_up_replica(void)
{
	set_up_disks();
	assert_true(round_to_beta());
	promised = replicas_failover_state("beta");
	fake_discard(guest_disk("alpha", 0), 2, 1);
	fake_scribble(guest_disk("alpha", 0), 8, 2);
	guest_write("alpha");
	wanted = guest_newest_state();
}

static void
check_round(bool done)
{
	struct copyrecord r;
	int state = replicas_failover_state("beta");

	EXPECT(guest_state_of("alpha", "") == guest_newest_state(),
	    "the VM's own disks have changed");
	EXPECT(state >= (done ? wanted : promised),
	    "a failover gets the state %d", state);
	EXPECT(state > 0 || !fake_record(&r, "beta") || r.mark[0] == '\0',
	    "the record promises a replica that is not there");
}

static void
finish_round(bool done)
{
	int state = guest_newest_state();

	(void)done;
	EXPECT(round_to_beta(), "the next round fails");
	EXPECT(guest_state_of("beta", "replica.db..") >= state,
	    "the next round leaves the replica different");
	replicas_expect_tidy("alpha", "beta");
}

static void
sweep_round(void (*set_up)(void))
{
	sweep_run(&(struct sweep){ .set_up = set_up,
	    .run = round_to_beta,
	    .check = check_round,
	    .finish = finish_round,
	    .before_call = guest_keep_writing });
}

static void
test_first_round(void **state)
{
	(void)state;
	sweep_round(set_up_disks);
}

static void
test_later_round(void **state)
{
	(void)state;
	sweep_round(set_up_replica);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_first_round),
		cmocka_unit_test(test_later_round),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}

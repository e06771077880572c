/* Balancing must not give up because the cluster is large. */
#include <stdio.h>

#include "core/planner/reorg.h"
#include "tests/lib/unit.h"

enum { GIB = 1 << 20 };

static const char *
name_of(struct fleet *f, uint32_t number)
{
	char name[16];

	snprintf(name, sizeof name, "n%04u", number);
	return arena_strdup(&f->mem, name);
}

/* Half of the hosts run two equal VMs, and the others are empty. */
static size_t
count_moves(uint32_t hosts)
{
	const struct reorg_want want = { .goal = REORG_BALANCE,
		.vm = FLEET_NONE };
	struct fleet f;
	struct reorg r;
	size_t n;

	fleet_init(&f);
	for (uint32_t i = 0; i < hosts; i++) {
		struct fleet_host *h = fleet_add_host(&f, name_of(&f, i));
		struct fleet_vm *vm = fleet_add_vm(&f, name_of(&f, i));

		h->mem_kb = INT64_C(8) * GIB;
		h->cpus = 4;
		vm->mem_kb = GIB;
		vm->vcpus = 1;
		vm->at = i / 2;
	}
	fleet_seal(&f);
	reorg_solve(&r, &f, &want);
	n = r.n;
	reorg_free(&r);
	fleet_free(&f);
	return n;
}

static void
fills_every_empty_host(void **state)
{
	(void)state;
	assert_int_equal(count_moves(10), 5);
	assert_int_equal(count_moves(400), 200);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(fills_every_empty_host),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

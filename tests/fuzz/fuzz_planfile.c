/* Any bytes as a file with a plan: it is read or refused, and what is read means
 * the same once it has been written. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/planner/planfile.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void
make_fleet(struct fleet *f)
{
	static const char *const vms[] = { "web 1", "db\"1", "old" };

	fleet_init(f);
	for (int i = 0; i < 3; i++) {
		static const char *const hosts[] = { "cs1", "cs2", "cs#3" };
		struct fleet_host *h = fleet_add_host(f, hosts[i]);

		h->mem_kb = 16 << 20;
		h->cpus = 4;
	}
	for (uint32_t i = 0; i < 3; i++) {
		struct fleet_vm *vm = fleet_add_vm(f, vms[i]);

		vm->mem_kb = 4 << 20;
		vm->vcpus = 1;
		vm->at = i < 2 ? i : FLEET_NONE;
	}
	fleet_seal(f);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct planfile p, again;
	struct reorg_want want;
	struct err err = { 0 };
	struct reorg r = { .v = NULL };
	uint32_t *hosts = NULL;
	struct buf text;
	struct fleet f;

	make_fleet(&f);
	buf_init(&text, PLANFILE_MAX);
	if (planfile_read(&p, (const char *)data, n, &err) != 0) {
		if (err.msg[0] == '\0')
			abort();
	} else if (goal_aim(&want, &hosts, &p.goal, &f, &err) == 0 &&
	    planfile_plan(&r, &p, &f, &want, &err) == 0) {
		if (planfile_write(&text, p.cluster, &p.goal, &r, &f) != 0 ||
		    planfile_read(&again, text.p, text.len, &err) != 0 ||
		    again.n != r.n)
			abort();
		planfile_free(&again);
	}
	reorg_free(&r);
	free(hosts);
	planfile_free(&p);
	fleet_free(&f);
	buf_free(&text);
	return 0;
}

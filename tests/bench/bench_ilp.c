/* A dead host as an integer programme: `bench_ilp SEED FILE` prints what the planner
 * leaves over (VMs of priority 1, of priority 5, moves), and writes to FILE, in
 * CPLEX's LP format, what a solver is to find: weights keep the levels apart. The
 * programme knows no order of steps, so no plan can be better than its solution. */
#include <stdio.h>
#include <stdlib.h>

#include "core/base/mem.h"
#include "core/base/prng.h"
#include "core/planner/reorg.h"

enum { HOSTS = 6, VMS = 30, GIB = 1 << 20, HOST_GIB = 64, FIRST = 10000,
	OTHERS = 100 };

static void
make(struct fleet *f, uint64_t seed)
{
	int64_t free[HOSTS], used = 0;
	struct prng r;
	int64_t full;

	prng_init(&r, seed);
	/* Of all that is left when the first one is dead: 75 to 105 %. */
	full = (HOSTS - 1) * HOST_GIB * prng_between(&r, 75, 105) / 100;
	fleet_init(f);
	for (uint32_t i = 0; i < HOSTS; i++) {
		char name[] = { 'h', (char)('a' + i), '\0' };
		struct fleet_host *h = fleet_add_host(f,
		    arena_strdup(&f->mem, name));

		h->cpus = 16;
		h->mem_kb = (int64_t)HOST_GIB * GIB;
		free[i] = HOST_GIB;
	}
	for (uint32_t i = 0; i < VMS; i++) {
		char name[] = { 'v', (char)('a' + i / 10), (char)('0' + i % 10),
			'\0' };
		int64_t size = prng_between(&r, 2, 2 * full / VMS - 2);
		uint32_t at = prng_below(&r, HOSTS), tries = 0;
		struct fleet_vm *vm;

		while (free[at] < size && tries++ < HOSTS)
			at = (at + 1) % HOSTS;
		if (free[at] < size || used + size > full)
			continue;
		vm = fleet_add_vm(f, arena_strdup(&f->mem, name));
		vm->mem_kb = size * GIB;
		vm->vcpus = 1;
		vm->at = at;
		vm->priority = prng_below(&r, 3) == 0 ? 1 : 5;
		free[at] -= size;
		used += size;
	}
	fleet_seal(f);
}

/* x: VM v is on host h; m: it is missing; y: it has moved. */
static void
write_programme(const struct fleet *f, FILE *out)
{
	fputs("Minimize\n obj:", out);
	for (size_t v = 0; v < f->nvms; v++)
		fprintf(out, " + %d m%zu\n", f->vms[v].at != 0 ? 1 :
		    f->vms[v].priority == 1 ? FIRST : OTHERS, v);
	fputs("Subject To\n", out);
	for (size_t v = 0; v < f->nvms; v++) {
		for (size_t h = 1; h < HOSTS; h++)
			fprintf(out, " + x%zu_%zu", v, h);
		/* One that runs is somewhere; m is that it moved. */
		if (f->vms[v].at == 0)
			fprintf(out, " + m%zu = 1\n", v);
		else
			fprintf(out, " = 1\n x%zu_%lu + m%zu = 1\n", v,
			    (unsigned long)f->vms[v].at, v);
	}
	for (size_t h = 1; h < HOSTS; h++) {
		for (size_t v = 0; v < f->nvms; v++)
			fprintf(out, " + %lld x%zu_%zu",
			    (long long)(f->vms[v].mem_kb / GIB), v, h);
		fprintf(out, " <= %d\n", HOST_GIB);
	}
	fputs("Binary\n", out);
	for (size_t v = 0; v < f->nvms; v++) {
		for (size_t h = 1; h < HOSTS; h++)
			fprintf(out, " x%zu_%zu", v, h);
		fprintf(out, " m%zu\n", v);
	}
	fputs("End\n", out);
}

int
main(int argc, char **argv)
{
	const uint32_t dead = 0;
	struct reorg_want want = { .goal = REORG_DOWN, .hosts = &dead,
		.nhosts = 1, .vm = FLEET_NONE };
	struct fleet f;
	struct reorg r;
	FILE *out;

	out = argc == 3 ? fopen(argv[2], "w") : NULL;
	if (out == NULL) {
		fprintf(stderr, "usage: bench_ilp SEED FILE\n");
		return 2;
	}
	make(&f, strtoull(argv[1], NULL, 10));
	write_programme(&f, out);
	fclose(out);
	reorg_solve(&r, &f, &want);
	printf("%lu %lu %lu\n", (unsigned long)r.cost.missing[1],
	    (unsigned long)r.cost.missing[5], (unsigned long)r.cost.moves);
	reorg_free(&r);
	fleet_free(&f);
	return 0;
}

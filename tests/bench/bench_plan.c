/* Times the planner on made-up clusters.
 *
 *	bench_plan down HOSTS VMS [FULL]   one host dies: milliseconds, moves
 *	bench_plan each HOSTS VMS [FULL]   what if, for each host: milliseconds,
 *	                                   hosts whose death costs something
 *	bench_plan two HOSTS VMS [FULL]    may any two die: milliseconds, answer
 *
 * The same numbers always make the same cluster. Its hosts are alike, and filled to
 * FULL per cent, 90 without it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "core/base/mem.h"
#include "core/planner/outlook.h"
#include "core/base/prng.h"
#include "core/planner/reorg.h"
#include "core/planner/survive.h"

enum {
	GIB = 1 << 20,
	VM_GIB = 16,    /* at most */
	CPUS = 64,
	RUNS = 5,
};

/* Of this process: what else the machine does is not counted. */
static double
cpu_ms(void)
{
	struct timespec ts;

	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &ts);
	return (double)ts.tv_sec * 1e3 + (double)ts.tv_nsec / 1e6;
}

/* A host that has room, or FLEET_NONE. */
static uint32_t
find_host(struct prng *r, const int64_t *free, uint32_t n, int64_t kb)
{
	uint32_t h = prng_below(r, n);

	for (uint32_t i = 0; i < n; i++, h = (h + 1) % n)
		if (free[h] >= kb)
			return h;
	return FLEET_NONE;
}

static void
make(struct fleet *f, uint32_t nhosts, uint32_t nvms, int full)
{
	int64_t *free = x_calloc(nhosts, sizeof *free);
	int64_t host_kb = (int64_t)nvms * (VM_GIB + 1) * GIB / 2 / nhosts * 100 /
	    full;
	struct prng r;
	char name[32];

	prng_init(&r, nhosts);
	fleet_init(f);
	f->migrations_host = 2;
	for (uint32_t i = 0; i < nhosts; i++) {
		struct fleet_host *h;

		snprintf(name, sizeof name, "host%04u", (unsigned)i);
		h = fleet_add_host(f, arena_strdup(&f->mem, name));
		h->mem_kb = free[i] = host_kb;
		h->cpus = CPUS;
	}
	for (uint32_t i = 0; i < nvms; i++) {
		struct fleet_vm *vm;

		snprintf(name, sizeof name, "vm%05u", (unsigned)i);
		vm = fleet_add_vm(f, arena_strdup(&f->mem, name));
		vm->mem_kb = prng_between(&r, 1, VM_GIB) * GIB;
		vm->vcpus = (int32_t)prng_between(&r, 1, 8);
		vm->priority = (uint8_t)prng_between(&r, 1, 9);
		vm->at = find_host(&r, free, nhosts, vm->mem_kb);
		if (vm->at != FLEET_NONE)
			free[vm->at] -= vm->mem_kb;
	}
	fleet_seal(f);
	x_free(free);
}

static int
cmp_double(const void *x, const void *y)
{
	const double *a = x, *b = y;

	return *a < *b ? -1 : *a > *b;
}

/* The median of a few runs; *r is the last one's. */
static double
solve(struct reorg *r, const struct fleet *f, const struct reorg_want *want)
{
	double took[RUNS];

	for (int i = 0; i < RUNS; i++) {
		double begin = cpu_ms();

		if (i > 0)
			reorg_free(r);
		reorg_solve(r, f, want);
		took[i] = cpu_ms() - begin;
	}
	qsort(took, RUNS, sizeof took[0], cmp_double);
	return took[RUNS / 2];
}

static void
down(const struct fleet *f)
{
	const uint32_t dead = 0; /* the fullest */
	struct reorg_want want = { .goal = REORG_DOWN, .hosts = &dead,
		.nhosts = 1, .vm = FLEET_NONE };
	struct reorg r;
	double ms = solve(&r, f, &want);

	printf("%.2f %zu\n", ms, r.n);
	reorg_free(&r);
}

static void
each(const struct fleet *f)
{
	struct outlook *v = x_calloc(f->nhosts, sizeof *v);
	double begin = cpu_ms();
	size_t n = 0;

	outlook_each(f, v, false);
	begin = cpu_ms() - begin;
	for (size_t i = 0; i < f->nhosts; i++)
		n += v[i].wait > 0 || v[i].lost > 0;
	printf("%.2f %zu\n", begin, n);
	x_free(v);
}

static void
two(const struct fleet *f)
{
	static const char *const verdicts[] = { "yes", "no", "unknown" };
	struct survival s;
	double begin = cpu_ms();

	survive_any(&s, f, 2);
	printf("%.2f %s\n", cpu_ms() - begin, verdicts[s.verdict]);
}

int
main(int argc, char **argv)
{
	const char *what = argc > 1 ? argv[1] : "";
	int full = argc == 5 ? atoi(argv[4]) : 90;
	struct fleet f;

	if (argc > 5 || argc < 4 || full <= 0) {
		fprintf(stderr, "usage: bench_plan "
		    "(down | each | two) HOSTS VMS [FULL]\n");
		return 2;
	}
	make(&f, (uint32_t)atoi(argv[2]), (uint32_t)atoi(argv[3]), full);
	if (strcmp(what, "two") == 0)
		two(&f);
	else if (strcmp(what, "each") == 0)
		each(&f);
	else
		down(&f);
	fleet_free(&f);
	return 0;
}

/* Random fleets. Each draws first how tight it is and which kinds of rules it has
 * at all: where everything happens at once hardly anything can be moved, and what
 * one rule does alone would never be seen. */
#include "tests/lib/fleets.h"

#include <stdio.h>

#include "core/base/mem.h"

enum { GIB = 1 << 20 };

struct maker {
	struct fleet *f;
	struct prng r;
	uint32_t full;   /* percent of all memory that its VMs want */
	bool halves;     /* memory in steps of 512 MiB */
	uint32_t closed, kinds, vcpus;      /* per cent of hosts */
	uint32_t moves, priorities, expendable, unwanted; /* of VMs */
	uint32_t prefer, allowed, off, loads;
	uint32_t groups;
	int64_t *free;   /* per host */
};

static bool
chance(struct maker *m, uint32_t percent)
{
	return prng_below(&m->r, 100) < percent;
}

/* A rule that this fleet has in some part, or, more often, not at all. */
static uint32_t
some(struct maker *m, uint32_t fleets, uint32_t most)
{
	return chance(m, fleets) ? 1 + prng_below(&m->r, most) : 0;
}

static const char *
name(struct maker *m, char kind, uint32_t i)
{
	char text[16];

	snprintf(text, sizeof text, "%c%lu", kind, (unsigned long)i);
	return arena_strdup(&m->f->mem, text);
}

static int64_t
amount(struct maker *m, int64_t most)
{
	int64_t halves = prng_between(&m->r, 1, 2 * most);

	return m->halves ? halves * (GIB / 2) : (halves + 1) / 2 * GIB;
}

static void
make_host(struct maker *m, uint32_t i)
{
	struct fleet_host *h = fleet_add_host(m->f, name(m, 'h', i));

	h->mem_kb = 4 * GIB + amount(m, 12);
	h->cpus = (int32_t)prng_between(&m->r, 1, 4) * 4;
	if (chance(m, m->closed))
		h->use = !chance(m, 70) ? FLEET_DOWN : i % 2 == 0 ?
		    FLEET_EMPTY : FLEET_CLOSED;
	if (chance(m, m->kinds))
		h->kind = 1;
	if (chance(m, m->vcpus))
		h->vcpus_max = (int32_t)prng_between(&m->r, 4, 16);
	m->free[i] = h->mem_kb;
}

/* Few hosts in a random order. */
static const uint32_t *
hosts(struct maker *m, size_t *n)
{
	uint32_t *v = arena_array(&m->f->mem, 3, sizeof *v);

	*n = 0;
	for (size_t i = 0; i < 3 && i < m->f->nhosts; i++) {
		uint32_t h = prng_below(&m->r, (uint32_t)m->f->nhosts);
		bool known = false;

		for (size_t k = 0; k < *n; k++)
			known |= v[k] == h;
		if (!known)
			v[(*n)++] = h;
		if (chance(m, 40))
			break;
	}
	return v;
}

static void
make_rules(struct maker *m, struct fleet_vm *vm)
{
	if (chance(m, m->priorities))
		vm->priority = (uint8_t)prng_between(&m->r, 1, 9);
	if (chance(m, m->priorities))
		vm->order = (uint8_t)prng_between(&m->r, 4, 6);
	/* By what is drawn already: the cases stay what they were. */
	if (vm->priority % 3 == 0) {
		vm->ready = vm->priority == 3 ? "tcp:5432" : "delay:30";
		vm->ready_s = 60 + vm->priority;
		vm->ready_must = vm->priority == 9;
	}
	if (m->full % 4 == 0 && vm->mem_kb % (2 * GIB) != 0)
		vm->not_before = "22:00";
	if (chance(m, m->moves)) {
		vm->live = chance(m, 30);
		vm->cold = chance(m, 70);
	}
	vm->expendable = chance(m, m->expendable);
	vm->wanted = !chance(m, m->unwanted);
	if (chance(m, m->loads))
		vm->load = (int32_t)prng_below(&m->r, 2000);
	if (chance(m, m->prefer))
		vm->prefer = hosts(m, &vm->nprefer);
	if (chance(m, m->allowed)) {
		uint64_t *bits = arena_array(&m->f->mem,
		    m->f->nhosts / 64 + 1, sizeof *bits);

		for (size_t i = 0; i < m->f->nhosts; i++)
			if (chance(m, 60))
				bits[i / 64] |= UINT64_C(1) << (i % 64);
		vm->allowed = bits;
	}
}

static void
make_vm(struct maker *m, uint32_t i, int64_t most)
{
	struct fleet_vm *vm = fleet_add_vm(m->f, name(m, 'v', i));
	uint32_t n = (uint32_t)m->f->nhosts;

	vm->mem_kb = amount(m, most);
	/* Some had their memory reduced; by what is drawn already, as below. */
	if (m->full % 4 == 1)
		vm->start_kb = vm->mem_kb + i % 3 * GIB;
	vm->vcpus = (int32_t)prng_between(&m->r, 1, 4);
	make_rules(m, vm);
	if (chance(m, m->off))
		return;
	for (uint32_t tries = 0; tries < 2 * n; tries++) {
		uint32_t h = prng_below(&m->r, n);

		/* Now and then somebody has overdone it. */
		if (m->free[h] >= vm->mem_kb || chance(m, 1)) {
			m->free[h] -= vm->mem_kb;
			vm->at = h;
			return;
		}
	}
}

static void
make_group(struct maker *m, uint32_t i)
{
	struct fleet_group *g = fleet_add_group(m->f, name(m, 'g', i));
	uint32_t *v = arena_array(&m->f->mem, 4, sizeof *v);

	g->apart = chance(m, 60);
	g->hard = chance(m, 60);
	g->vms = v;
	for (int k = 0; k < 4 && (k < 2 || chance(m, 40)); k++) {
		uint32_t vm = prng_below(&m->r, (uint32_t)m->f->nvms);
		bool known = false;

		for (size_t l = 0; l < g->n; l++)
			known |= v[l] == vm;
		if (!known)
			v[g->n++] = vm;
	}
}

static void
make_goal(struct maker *m, struct reorg_want *w, enum reorg_goal goal)
{
	uint32_t *v = arena_array(&m->f->mem, 2, sizeof *v);
	uint32_t n = (uint32_t)m->f->nhosts;

	*w = (struct reorg_want){ .hosts = v, .vm = FLEET_NONE };
	w->goal = goal != REORG_GOALS ? goal :
	    (enum reorg_goal)prng_below(&m->r, REORG_GOALS);
	w->still = chance(m, 10) && w->goal != REORG_BALANCE;
	if (w->goal == REORG_PLACE) {
		w->vm = prng_below(&m->r, (uint32_t)m->f->nvms);
	} else if (w->goal <= REORG_RETURN) {
		v[w->nhosts++] = prng_below(&m->r, n);
		if (n > 2 && chance(m, 15))
			v[w->nhosts++] = (v[0] + 1) % n;
	}
}

static void
draw(struct maker *m)
{
	m->full = 30 + prng_below(&m->r, 80);
	m->halves = chance(m, 30);
	m->closed = some(m, 20, 30);
	m->kinds = some(m, 15, 60);
	m->vcpus = some(m, 20, 60);
	m->moves = some(m, 40, 80);
	m->priorities = some(m, 50, 100);
	m->expendable = some(m, 40, 80);
	m->unwanted = some(m, 15, 30);
	m->prefer = some(m, 50, 100);
	m->allowed = some(m, 20, 50);
	m->off = some(m, 40, 50);
	m->loads = some(m, 20, 100);
	m->groups = some(m, 35, 3);
}

/* Another host than its own, by what is drawn already. */
static void
make_refusal(struct maker *m, uint32_t i)
{
	struct fleet_vm *vm = &m->f->vms[i];
	uint32_t n = (uint32_t)m->f->nhosts;
	struct fleet_refusal *no = arena_array(&m->f->mem, 1, sizeof *no);

	if (m->full % 7 != 3 || i % 3 == 0 || vm->at == FLEET_NONE || n < 2)
		return;
	no->host = (vm->at + 1 + i % (n - 1)) % n;
	no->cold = i % 2 == 0;
	no->why = "no bridge";
	vm->refused = no;
	vm->nrefused = 1;
}

void
fleets_make(struct fleetcase *c, uint64_t seed, const struct fleets_size *size)
{
	struct fleetcase made;
	struct maker m = { .f = &made.f };
	uint32_t nhosts, nvms;
	int64_t all = 0, most;

	prng_init(&m.r, seed);
	fleet_init(&made.f);
	draw(&m);
	nhosts = size->exact ? size->hosts : 1 + prng_below(&m.r, size->hosts);
	nvms = size->exact ? size->vms : 1 + prng_below(&m.r, size->vms);
	m.free = x_calloc(nhosts, sizeof *m.free);
	for (uint32_t i = 0; i < nhosts; i++)
		make_host(&m, i);
	for (uint32_t i = 0; i < nhosts; i++)
		all += m.free[i];
	/* A VM has half of the most at the mean. */
	most = all * m.full / 100 * 2 / nvms / GIB;
	most = most < 1 ? 1 : most > 12 ? 12 : most;
	for (uint32_t i = 0; i < nvms; i++)
		make_vm(&m, i, most);
	for (uint32_t i = 0; i < m.groups; i++)
		make_group(&m, i);
	make_goal(&m, &made.want, size->goal);
	for (uint32_t i = 0; i < nvms; i++)
		made.f.vms[i].away = made.f.vms[i].nprefer > 0 && chance(&m, 20);
	for (uint32_t i = 0; i < nvms; i++)
		if (made.f.vms[i].at == FLEET_NONE && chance(&m, 30))
			made.f.vms[i].gave_way = prng_below(&m.r, nhosts);
	for (uint32_t i = 0; i < nvms; i++)
		make_refusal(&m, i);
	/* The names of the goal are found again in the sealed one. */
	fleetcase_copy(c, &made, NULL);
	fleetcase_seal(c, &made);
	fleetcase_free(&made);
	x_free(m.free);
}

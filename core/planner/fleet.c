/* A cluster as planners see it. While it is being filled, indexes are those of
 * the order in which things were added and all pointers are the caller's;
 * fleet_seal copies, sorts and translates. */
#include "core/planner/fleet.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"

enum { RATE_KB_S = 100 * 1024 }; /* what one stream gets out of 1 Gbit/s */

void
fleet_init(struct fleet *f)
{
	*f = (struct fleet){
		.migrations_host = 1, .migrations = 0,
		.starts_host = 2, .starts = 0,
		.rate_kb_s = RATE_KB_S,
	};
}

void
fleet_free(struct fleet *f)
{
	arena_free(&f->mem);
	x_free(f->hosts);
	x_free(f->vms);
	x_free(f->groups);
	*f = (struct fleet){ .hosts = NULL };
}

struct fleet_host *
fleet_add_host(struct fleet *f, const char *name)
{
	f->hosts = x_grow(f->hosts, f->nhosts, &f->hosts_cap,
	    sizeof *f->hosts);
	f->hosts[f->nhosts] = (struct fleet_host){ .name = name,
		.id = (uint32_t)f->nhosts, .vcpus_max = INT32_MAX };
	return &f->hosts[f->nhosts++];
}

struct fleet_vm *
fleet_add_vm(struct fleet *f, const char *name)
{
	f->vms = x_grow(f->vms, f->nvms, &f->vms_cap, sizeof *f->vms);
	f->vms[f->nvms] = (struct fleet_vm){ .name = name,
		.id = (uint32_t)f->nvms, .load = -1, .at = FLEET_NONE,
		.gave_way = FLEET_NONE, .wanted = true, .live = true,
		.priority = 5, .order = 5 };
	return &f->vms[f->nvms++];
}

struct fleet_group *
fleet_add_group(struct fleet *f, const char *name)
{
	f->groups = x_grow(f->groups, f->ngroups, &f->groups_cap,
	    sizeof *f->groups);
	f->groups[f->ngroups] = (struct fleet_group){ .name = name };
	return &f->groups[f->ngroups++];
}

/* --- Sealing -------------------------------------------------------------- */

/* A name and where it was; the same for hosts, VMs and groups. */
struct place {
	const char *name;
	uint32_t old;
};

static int
place_cmp(const void *x, const void *y)
{
	const struct place *a = x, *b = y;
	int c = strcmp(a->name, b->name);

	return c != 0 ? c : a->old < b->old ? -1 : a->old > b->old;
}

/* Puts n elements in that order; now: where each old index is then. */
static void
arrange(char *all, size_t n, size_t size, const struct place *order,
    uint32_t *now)
{
	char *copy = x_malloc(n * size);

	memcpy(copy, all, n * size);
	for (size_t i = 0; i < n; i++) {
		memcpy(all + i * size, copy + order[i].old * size, size);
		now[order[i].old] = (uint32_t)i;
	}
	x_free(copy);
}

/* Sorts n elements that begin with their name; returns where each old index is
 * now, to be freed. Whoever makes a large fleet hands it over sorted. */
static uint32_t *
sort_named(void *v, size_t n, size_t size)
{
	struct place *order = x_calloc(n, sizeof *order);
	uint32_t *now = x_calloc(n, sizeof *now);
	bool sorted = true;

	for (size_t i = 0; i < n; i++) {
		memcpy(&order[i].name, (char *)v + i * size,
		    sizeof order[i].name);
		order[i].old = now[i] = (uint32_t)i;
		sorted = sorted && (i == 0 ||
		    strcmp(order[i - 1].name, order[i].name) <= 0);
	}
	if (!sorted) {
		qsort(order, n, sizeof *order, place_cmp);
		arrange(v, n, size, order, now);
	}
	x_free(order);
	return now;
}

static const uint32_t *
translate(struct fleet *f, const uint32_t *v, size_t n, const uint32_t *now)
{
	uint32_t *to = n > 0 ? arena_alloc(&f->mem, n * sizeof *to) : NULL;

	for (size_t i = 0; i < n; i++)
		to[i] = now[v[i]];
	return to;
}

static int
index_cmp(const void *x, const void *y)
{
	const uint32_t *a = x, *b = y;

	return *a < *b ? -1 : *a > *b;
}

/* What rules made of hosts. VMs in a row often have the same, which is then
 * translated once and shared. */
struct wish {
	const uint32_t *prefer, *rank;
	size_t n;
	const uint64_t *allowed;
};

static const uint64_t *
translate_bits(struct fleet *f, const uint64_t *old, const uint32_t *now)
{
	uint64_t *to;

	if (old == NULL)
		return NULL;
	/* With room for one that is added later. */
	to = arena_alloc(&f->mem, (f->nhosts / 64 + 1) * sizeof *to);
	for (size_t i = 0; i < f->nhosts; i++)
		if ((old[i / 64] >> (i % 64) & 1) != 0)
			to[now[i] / 64] |= UINT64_C(1) << (now[i] % 64);
	return to;
}

static void
seal_wish(struct fleet *f, struct fleet_vm *vm, const uint32_t *hosts,
    struct wish *old, struct wish *now)
{
	const struct wish is = { vm->prefer, vm->rank, vm->nprefer,
		vm->allowed };
	uint32_t *rank;

	if (is.allowed != old->allowed)
		now->allowed = translate_bits(f, is.allowed, hosts);
	if (is.prefer != old->prefer || is.n != old->n)
		now->prefer = translate(f, is.prefer, vm->nprefer, hosts);
	if (is.rank != old->rank || is.n != old->n) {
		now->rank = NULL;
		if (is.rank != NULL && vm->nprefer > 0) {
			rank = arena_alloc(&f->mem, vm->nprefer * sizeof *rank);
			memcpy(rank, is.rank, vm->nprefer * sizeof *rank);
			now->rank = rank;
		}
	}
	*old = is;
	vm->prefer = now->prefer;
	vm->rank = now->rank;
	vm->allowed = now->allowed;
}

static void
seal_refusals(struct fleet *f, struct fleet_vm *vm, const uint32_t *hosts)
{
	struct fleet_refusal *v;

	if (vm->nrefused == 0)
		return;
	v = arena_alloc(&f->mem, vm->nrefused * sizeof *v);
	for (size_t i = 0; i < vm->nrefused; i++)
		v[i] = (struct fleet_refusal){ hosts[vm->refused[i].host],
			vm->refused[i].cold,
			arena_strdup(&f->mem, vm->refused[i].why) };
	vm->refused = v;
}

static void
seal_groups(struct fleet *f, const uint32_t *vms)
{
	uint32_t *count = x_calloc(f->nvms, sizeof *count);

	for (size_t i = 0; i < f->ngroups; i++) {
		struct fleet_group *g = &f->groups[i];
		uint32_t *v = arena_alloc(&f->mem, (g->n + 1) * sizeof *v);

		for (size_t k = 0; k < g->n; k++) {
			v[k] = vms[g->vms[k]];
			count[v[k]]++;
		}
		qsort(v, g->n, sizeof *v, index_cmp);
		g->vms = v;
		g->name = arena_strdup(&f->mem, g->name);
	}
	for (size_t i = 0; i < f->nvms; i++) {
		f->vms[i].groups = count[i] == 0 ? NULL : arena_alloc(&f->mem,
		    count[i] * sizeof(uint32_t));
		f->vms[i].ngroups = 0;
	}
	for (uint32_t i = 0; i < f->ngroups; i++)
		for (size_t k = 0; k < f->groups[i].n; k++) {
			struct fleet_vm *vm = &f->vms[f->groups[i].vms[k]];

			vm->groups[vm->ngroups++] = i;
		}
	x_free(count);
}

/* Xen's own limits, 16 TiB and what a domid leaves of vCPUs: more is no truth, and
 * nobody could add it up. */
#define MEM_MOST_KB (INT64_C(1) << 34)
enum { VCPUS_MOST = 32768 };

static int64_t
within(int64_t v, int64_t most)
{
	return v < 0 ? 0 : v < most ? v : most;
}

void
fleet_seal(struct fleet *f)
{
	uint32_t *hosts = sort_named(f->hosts, f->nhosts, sizeof *f->hosts);
	uint32_t *vms = sort_named(f->vms, f->nvms, sizeof *f->vms);
	uint32_t *groups = sort_named(f->groups, f->ngroups,
	    sizeof *f->groups);
	struct wish old = { .n = 0 }, now = old;

	for (size_t i = 0; i < f->nhosts; i++)
		f->hosts[i].name = arena_strdup(&f->mem, f->hosts[i].name);
	for (size_t i = 0; i < f->nvms; i++) {
		struct fleet_vm *vm = &f->vms[i];

		vm->mem_kb = within(vm->mem_kb, MEM_MOST_KB);
		vm->start_kb = within(vm->start_kb, MEM_MOST_KB);
		if (vm->start_kb < vm->mem_kb)
			vm->start_kb = vm->mem_kb;
		vm->vcpus = (int32_t)within(vm->vcpus, VCPUS_MOST);
		assert(vm->priority >= 1 && vm->priority <= 9);
		vm->name = arena_strdup(&f->mem, vm->name);
		vm->ready = arena_strdup(&f->mem, vm->ready);
		vm->claimed = arena_strdup(&f->mem, vm->claimed);
		vm->not_before = vm->live || vm->cold ?
		    arena_strdup(&f->mem, vm->not_before) : NULL;
		if (vm->at != FLEET_NONE)
			vm->at = hosts[vm->at];
		if (vm->gave_way != FLEET_NONE)
			vm->gave_way = hosts[vm->gave_way];
		seal_wish(f, vm, hosts, &old, &now);
		seal_refusals(f, vm, hosts);
	}
	seal_groups(f, vms);
	x_free(hosts);
	x_free(vms);
	x_free(groups);
}

/* --- Finding -------------------------------------------------------------- */

static uint32_t
find_named(const void *v, size_t n, size_t size, const char *name)
{
	size_t lo = 0, hi = n;

	while (lo < hi) {
		size_t mid = lo + (hi - lo) / 2;
		const char *s;
		int c;

		memcpy(&s, (const char *)v + mid * size, sizeof s);
		c = strcmp(s, name);
		if (c == 0)
			return (uint32_t)mid;
		if (c < 0)
			lo = mid + 1;
		else
			hi = mid;
	}
	return FLEET_NONE;
}

void
fleet_set_home(struct arena *mem, struct fleet_vm *vm, uint32_t home)
{
	uint32_t *prefer = arena_array(mem, vm->nprefer + 1, sizeof *prefer);
	uint32_t *rank = arena_array(mem, vm->nprefer + 1, sizeof *rank);
	size_t n = 1;

	prefer[0] = home;
	for (uint32_t i = 0; i < vm->nprefer; i++) {
		if (vm->prefer[i] == home)
			continue;
		prefer[n] = vm->prefer[i];
		rank[n++] = 1 + (vm->rank != NULL ? vm->rank[i] : i);
	}
	vm->prefer = prefer;
	vm->rank = rank;
	vm->nprefer = n;
}

uint32_t
fleet_find_host(const struct fleet *f, const char *name)
{
	return find_named(f->hosts, f->nhosts, sizeof *f->hosts, name);
}

uint32_t
fleet_find_vm(const struct fleet *f, const char *name)
{
	return find_named(f->vms, f->nvms, sizeof *f->vms, name);
}

static bool
share_rule(const struct fleet *f, uint32_t a, uint32_t b, bool apart)
{
	const struct fleet_vm *v = &f->vms[a], *w = &f->vms[b];

	for (size_t i = 0; a != b && i < v->ngroups; i++)
		for (size_t k = 0; k < w->ngroups; k++)
			if (v->groups[i] == w->groups[k] &&
			    f->groups[v->groups[i]].hard &&
			    f->groups[v->groups[i]].apart == apart)
				return true;
	return false;
}

bool
fleet_apart(const struct fleet *f, uint32_t a, uint32_t b)
{
	return share_rule(f, a, b, true);
}

bool
fleet_together(const struct fleet *f, uint32_t a, uint32_t b)
{
	return share_rule(f, a, b, false);
}

/* Every host is filled with VMs of that size, the emptiest first, so that what is
 * free stays spread; how many of them are safe is found by halving. */
#include "core/planner/fit.h"

#include <stdio.h>

#include "core/base/mem.h"
#include "core/model/room.h"
#include "core/planner/survive.h"

struct room {
	int64_t free_kb;
	int64_t free_vcpus;
};

static struct room *
find_room(const struct fleet *f)
{
	struct room *v = x_calloc(f->nhosts + 1, sizeof *v);

	for (size_t i = 0; i < f->nhosts; i++)
		v[i] = (struct room){ f->hosts[i].mem_kb,
			f->hosts[i].vcpus_max };
	for (size_t i = 0; i < f->nvms; i++)
		if (f->vms[i].at != FLEET_NONE) {
			v[f->vms[i].at].free_kb -= f->vms[i].mem_kb;
			v[f->vms[i].at].free_vcpus -= f->vms[i].vcpus;
		}
	return v;
}

/* The host with most memory free of those that take another one. */
static uint32_t
next_host(const struct fleet *f, const struct room *v, int64_t kb,
    int32_t vcpus)
{
	uint32_t best = FLEET_NONE;

	for (uint32_t i = 0; i < f->nhosts; i++)
		if (f->hosts[i].use == FLEET_OPEN && v[i].free_kb >= kb &&
		    v[i].free_vcpus >= vcpus && (best == FLEET_NONE ||
		    v[i].free_kb > v[best].free_kb))
			best = i;
	return best;
}

static enum fit_limit
limit_of(const struct fleet *f, const struct room *v, int64_t kb)
{
	enum fit_limit limit = FIT_HOSTS;

	for (size_t i = 0; i < f->nhosts; i++) {
		if (f->hosts[i].use != FLEET_OPEN)
			continue;
		if (v[i].free_kb >= kb)
			return FIT_VCPUS;
		limit = FIT_MEMORY;
	}
	return limit;
}

static void
copy_fleet(struct fleet *to, const struct fleet *f)
{
	fleet_init(to);
	for (size_t i = 0; i < f->nhosts; i++)
		*fleet_add_host(to, f->hosts[i].name) = f->hosts[i];
	for (size_t i = 0; i < f->nvms; i++)
		*fleet_add_vm(to, f->vms[i].name) = f->vms[i];
	for (size_t i = 0; i < f->ngroups; i++)
		*fleet_add_group(to, f->groups[i].name) = f->groups[i];
}

/* With the first n of them where they would go. */
static bool
is_safe(const struct fleet *f, const uint32_t *hosts, uint32_t n, int64_t kb,
    int32_t vcpus, unsigned failures)
{
	char (*names)[24] = x_calloc(n + 1, sizeof *names);
	struct survival s;
	struct fleet more;

	copy_fleet(&more, f);
	for (uint32_t i = 0; i < n; i++) {
		struct fleet_vm *vm;

		snprintf(names[i], sizeof names[i], "\x01%u", i);
		vm = fleet_add_vm(&more, names[i]);
		vm->mem_kb = kb;
		vm->vcpus = vcpus;
		vm->at = hosts[i];
	}
	fleet_seal(&more);
	survive_any(&s, &more, failures);
	fleet_free(&more);
	x_free(names);
	return s.verdict == SURVIVE_YES;
}

void
fit_count(struct fit *out, const struct fleet *f, int64_t mem_kb,
    int32_t vcpus, unsigned failures)
{
	int64_t kb = room_needed_kb(VM_TYPE_UNKNOWN, mem_kb, mem_kb, vcpus);
	struct room *v = find_room(f);
	uint32_t *hosts = NULL, host, lo = 0, hi;
	size_t cap = 0;

	*out = (struct fit){ .safe_now = true };
	while (out->n < FIT_MAX &&
	    (host = next_host(f, v, kb, vcpus)) != FLEET_NONE) {
		*X_APPEND(hosts, out->n, cap) = host;
		v[host].free_kb -= kb;
		v[host].free_vcpus -= vcpus;
	}
	out->limit = limit_of(f, v, kb);
	hi = out->n;
	if (failures > 0)
		out->safe_now = is_safe(f, hosts, 0, kb, vcpus, failures);
	while (failures > 0 && out->safe_now && lo < hi) {
		uint32_t mid = hi - (hi - lo) / 2;

		if (is_safe(f, hosts, mid, kb, vcpus, failures))
			lo = mid;
		else
			hi = mid - 1;
	}
	out->safe = failures == 0 ? out->n : out->safe_now ? lo : 0;
	x_free(hosts);
	x_free(v);
}

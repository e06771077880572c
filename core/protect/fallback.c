/* Judges the hosts for a stopped VM whose own host is up. It asks the judge of
 * a failover, but counts every need: no data is lost here, so no CD is left out
 * either. */
#include "core/protect/fallback.h"

#include "core/base/str.h"
#include "core/base/units.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/hostbound.h"
#include "core/model/hostneeds.h"
#include "core/model/replication.h"
#include "core/model/room.h"
#include "core/protect/drbdside.h"
#include "core/protect/placerule.h"
#include "core/protect/poolfault.h"

static bool
defines(const struct model *m, const struct vm *vm, uint32_t host)
{
	return model_host_live(m, host) && def_of_vm(m, vm, host) != NULL;
}

uint32_t
fallback_own_host(const struct model *m, const struct vm *vm)
{
	uint32_t host;

	if (vm->ncopies > 0 || !vm->defined)
		return MODEL_NONE;
	host = devreach_origin(m, vm);
	if (host >= model_nhosts(m))
		host = vm->def_host;
	return defines(m, vm, host) ? host : MODEL_NONE;
}

static const struct def *
own_def(const struct model *m, const struct vm *vm)
{
	return def_of_vm(m, vm, fallback_own_host(m, vm));
}

/* As if the VM ran, so that its replica counts. */
static enum devreach
reach_with_replica(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why)
{
	struct devreach_scan scan;

	devreach_scan_begin(&scan, m, vm, true);
	return devreach_scan_of(&scan, host, why);
}

bool
fallback_needs_round(const struct model *m, const struct vm *vm, uint32_t host)
{
	struct replica r;

	return vm->ncopies == 0 && replication_find(&r, m, vm, host) &&
	    r.source == fallback_own_host(m, vm) &&
	    reach_with_replica(m, vm, host, NULL) != DEVREACH_SAME;
}

/* --- Needs --- */

/* A copy keeps the name of its file, so one of another name is the kernel of an
 * older definition. */
const char *
fallback_boot_copy(const struct model *m, const struct vm *vm, uint32_t host,
    const struct need *n)
{
	const uint32_t own = fallback_own_host(m, vm);
	const struct def *d = hostneeds_def(m, vm, host);

	if (d == NULL || own == MODEL_NONE || !needs_is_carried(n) ||
	    !hostneeds_lacks(m, own, n->path))
		return NULL;
	for (const struct need *o = d->needs; o < d->needs + d->nneeds; o++)
		if (o->kind == n->kind && hostneeds_has(m, host, o->path) &&
		    str_same(str_base_name(o->path), str_base_name(n->path)))
			return o->path;
	return NULL;
}

int
fallback_check_arrival(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *why)
{
	const uint32_t own = fallback_own_host(m, vm);
	const struct def *d = def_of_vm(m, vm, own);
	struct arena a = { NULL };
	struct def rest = *d; /* without the boot files that come along */
	int rc;

	rest.needs = arena_array(&a, d->nneeds + 1, sizeof *rest.needs);
	rest.nneeds = 0;
	for (const struct need *n = d->needs; n < d->needs + d->nneeds; n++)
		if (!needs_is_carried(n) ||
		    (hostneeds_lacks(m, own, n->path) &&
			fallback_boot_copy(m, vm, host, n) == NULL))
			rest.needs[rest.nneeds++] = *n;
	rc = hostbound_check(m, d, host, why);
	if (rc == 0)
		rc = hostneeds_check(m, &rest, host, why);
	if (rc == 0)
		rc = hostneeds_check_defaults(m, d, own, host, why);
	arena_free(&a);
	return rc;
}

/* What only the replica's definition needs is no obstacle, as the present one
 * comes along. */
static int
check_replica(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why)
{
	struct err fault = { 0 };

	if (reach_with_replica(m, vm, host, &fault) > DEVREACH_INCOMPLETE ||
	    fault.reason == BECAUSE_POOL_UNUSABLE)
		return err_set(why, ERR_REFUSED, "%s", fault.msg);
	return fallback_check_arrival(m, vm, host, why);
}

int
fallback_check_needs(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why)
{
	const struct def *d = def_of_vm(m, vm, host);

	if (fallback_needs_round(m, vm, host))
		return check_replica(m, vm, host, why);
	if (d == NULL)
		d = own_def(m, vm);
	if (devreach_of(m, vm, host, why) != DEVREACH_SAME ||
	    current_check_confirmed(m, vm, host, why) != 0 ||
	    drbdside_check(m, host, d, NULL, why) != 0)
		return -1;
	return hostneeds_check(m, d, host, why);
}

/* Whether the host is silent about something that the own host lacks. That may
 * well be a typo in the definition, which no host cures. */
static bool
may_lack_the_same(const struct model *m, const struct vm *vm, uint32_t host)
{
	const uint32_t own = fallback_own_host(m, vm);
	struct hostneed n;

	FOR_EACH_NEED (&n, m, def_of_vm(m, vm, own), own)
		if (hostneeds_judge(&n, own, NULL) == NEED_MISSING &&
		    hostneeds_judge(&n, host, NULL) == NEED_UNKNOWN &&
		    fallback_boot_copy(m, vm, host, &n.need) == NULL)
			return true;
	return false;
}

/* --- Memory --- */

int64_t
fallback_memory_kb(const struct model *m, const struct vm *vm)
{
	const struct def *d = own_def(m, vm);

	return d->mem_kb < 0 ?
	    0 :
	    room_needed_kb(d->type, d->mem_kb, d->maxmem_kb, d->vcpus_max);
}

static int
check_start(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why)
{
	const struct host *h = model_host(m, host);
	const int64_t kb = fallback_memory_kb(m, vm);
	char need[UNITS_TEXT], have[UNITS_TEXT];
	int64_t left_kb;

	if (fallback_check_needs(m, vm, host, why) != 0)
		return -1;
	if (kb == 0 || !room_left_kb(&left_kb, m, h) || kb <= left_kb)
		return 0;
	return err_set(why, ERR_FAILED, "%.64s has %s free, and it needs %s",
	    h->name, units_text_kb(have, left_kb > 0 ? left_kb : 0),
	    units_text_kb(need, kb));
}

/* --- The choice --- */

bool
fallback_is_needed(const struct model *m, const struct vm *vm, struct err *why)
{
	const uint32_t own = fallback_own_host(m, vm);

	return own != MODEL_NONE && check_start(m, vm, own, why) != 0;
}

/* No last round can come from a failed pool. */
bool
fallback_suits(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct host *h = model_host(m, host);

	return h->cluster == vm->cluster && h->health == HOST_LIVE &&
	    !host_kept_empty(h) && fallback_own_host(m, vm) != MODEL_NONE &&
	    fallback_check_needs(m, vm, host, NULL) == 0 &&
	    !may_lack_the_same(m, vm, host) &&
	    !placerule_objects(NULL, 0, m, vm, host, NULL) &&
	    (!fallback_needs_round(m, vm, host) ||
		poolfault_host(m, vm) == MODEL_NONE);
}

/* Its own host comes first, and then the one with most free memory. */
uint32_t
fallback_best(const struct model *m, const struct vm *vm, uint32_t except)
{
	const uint32_t own = fallback_own_host(m, vm);
	uint32_t best = MODEL_NONE;
	int64_t most_kb = 0;

	FOR_EACH_HOST (h, m) {
		int64_t left_kb;

		if (h->id == except || !fallback_suits(m, vm, h->id) ||
		    !room_left_kb(&left_kb, m, h) ||
		    left_kb < fallback_memory_kb(m, vm))
			continue;
		if (h->id == own)
			return own;
		if (best == MODEL_NONE || left_kb > most_kb) {
			best = h->id;
			most_kb = left_kb;
		}
	}
	return best;
}

/* A plain start takes a VM with shared disks to its home. */
uint32_t
fallback_host(const struct model *m, const struct vm *vm, struct err *why)
{
	const uint32_t own = fallback_own_host(m, vm);

	if (own == MODEL_NONE)
		return MODEL_NONE;
	if (check_start(m, vm, own, why) != 0)
		return fallback_best(m, vm, own);
	if (vm->home != own && defines(m, vm, vm->home) &&
	    devreach_is_shared(m, vm, own, vm->home) &&
	    check_start(m, vm, vm->home, why) != 0)
		return fallback_best(m, vm, vm->home);
	return MODEL_NONE;
}

/* Chooses the remedy for a host or a VM that is down. It asks the checks that
 * would refuse the obvious command. */
#include <string.h>

#include "core/base/str.h"
#include "core/model/alone.h"
#include "core/model/bootentry.h"
#include "core/model/current.h"
#include "core/model/debtindex.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/diskid.h"
#include "core/model/hostneeds.h"
#include "core/model/hostoff.h"
#include "core/model/inventory.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/model/pacemaker.h"
#include "core/model/room.h"
#include "core/model/wanted.h"
#include "core/protect/drbdside.h"
#include "core/protect/fallback.h"
#include "core/protect/poolfault.h"
#include "core/protect/remedy.h"
#include "core/protect/replicaduty.h"
#include "core/protect/verdict.h"

static bool
has_fence(const struct model *m, const struct host *h)
{
	return model_conf(m)->hosts[h->id].nfences > 0;
}

/* A failover would cut the power of a healthy host. */
static bool
is_up(const struct model *m, const struct host *h)
{
	return !hostoff_is(m, h) && h->trouble != LINK_NO_XEN &&
	    (h->health == HOST_REFUSED ||
		pacemaker_view_of(m, h->id) == PACEMAKER_MEMBER);
}

static bool
has_survivor(const struct model *m, uint32_t cluster)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health == HOST_LIVE)
			return true;
	return false;
}

static enum remedy_id
way_back(const struct model *m, const struct host *h)
{
	bool has_ha = model_conf(m)->clusters[h->cluster].ha == HA_ON_HOSTS;

	if (h->health == HOST_LIVE)
		return host_kept_empty(h) ? REMEDY_END_MAINTENANCE :
					    REMEDY_NONE;
	if (h->trouble == LINK_NO_XEN && !hostoff_is(m, h))
		return REMEDY_BOOT_XEN;
	if (h->health == HOST_REFUSED)
		return has_ha && h->trouble == LINK_UNEXPLAINED ?
		    REMEDY_RENEW_LOGINS :
		    REMEDY_CORRECT_LOGIN;
	if (h->health == HOST_WAITING)
		return REMEDY_DOCTOR;
	if (notice_is_booting(m, h))
		return REMEDY_SHOW_HOST;
	if (notice_is_down_as(m, h, NOTICE_OFF) && has_fence(m, h) &&
	    !bootentry_would_double(m, h))
		return REMEDY_POWER_ON;
	if (hostoff_is(m, h))
		return REMEDY_REPAIR_HOST;
	if (h->trouble == LINK_NO_REPORT)
		return has_survivor(m, h->cluster) ? REMEDY_REVIVE_HOST :
						     REMEDY_REPAIR_XL;
	return is_up(m, h) ? REMEDY_CHECK_LOGIN : REMEDY_CHECK_HOST;
}

struct remedy
remedy_for_host(const struct model *m, const struct host *h)
{
	return (struct remedy){ way_back(m, h), .host = h };
}

bool
remedy_lacks_guard(const struct model *m, uint32_t cluster)
{
	return pacemaker_has_guard(m, cluster) && notice_is_followed(m) &&
	    notice_find(m, NOTICE_GUARD, cluster, "") == NULL;
}

/* Whether this host is probably the one that is cut off. */
static bool
is_in_minority(const struct model *m, uint32_t cluster)
{
	unsigned live = 0, unproven = 0;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster || notice_host_is_down(m, h))
			continue;
		live += h->health == HOST_LIVE;
		unproven += h->health != HOST_LIVE;
	}
	return remedy_lacks_guard(m, cluster) && live < unproven;
}

/* Pacemaker starts no guard for as long as it cannot fence a lost host. After a
 * reboot it needs a new proof, whatever the journal remembers. */
bool
remedy_needs_confirmation(const struct model *m, const struct host *h)
{
	if (h->health == HOST_LIVE || host_rests_empty(h) || is_up(m, h))
		return false;
	return !has_fence(m, h) || notice_is_down_as(m, h, NOTICE_CONFIRMED) ||
	    notice_find(m, NOTICE_DISTRUSTED, h->cluster, h->name) != NULL ||
	    notice_find(m, NOTICE_UNFENCEABLE, h->cluster, h->name) != NULL ||
	    (remedy_lacks_guard(m, h->cluster) &&
		(!hostoff_is(m, h) ||
		    pacemaker_view_of(m, h->id) == PACEMAKER_FENCING));
}

struct remedy
remedy_for_unproven(const struct model *m, const struct host *h)
{
	return (struct remedy){ remedy_needs_confirmation(m, h) ||
			!has_fence(m, h) ?
		    REMEDY_FAILOVER_BY_HAND :
		    REMEDY_FAILOVER,
		.host = h };
}

/* A round to all its replicas would fail for an absent one. */
struct remedy
remedy_for_replica(const struct model *m, const struct vm *vm,
    const struct host *h)
{
	if (h->health != HOST_LIVE)
		return remedy_for_host(m, h);
	if (h->id != vm->host && current_absent_peer(m, vm) != MODEL_NONE)
		return (struct remedy){ REMEDY_REPLICATE_TO, vm, .host = h };
	return (struct remedy){ REMEDY_REPLICATE, vm, .host = h };
}

static bool
has_pool_for_replicas(const struct inventory *inv, uint32_t host)
{
	for (size_t i = 0; i < inv->npools; i++)
		if (inv->pools[i].host == host &&
		    inv->pools[i].kind->keeps_marks)
			return true;
	return false;
}

static bool
is_in_plain_pool(const struct inventory *inv, const struct volume *v)
{
	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (p->host == v->host && inventory_is_in(v, p))
			return !p->kind->keeps_marks;
	return false;
}

/* Whether the inventory shows that the VM can get a replica only after a move
 * into another pool of its host. */
static bool
needs_move(const struct model *m, const struct vm *vm)
{
	const struct inventory *inv = inventory_of(m);
	uint32_t host = vm->ncopies > 0 ? vm->host : vm->def_host;
	const struct def *d =
	    has_pool_for_replicas(inv, host) ? def_of_vm(m, vm, host) : NULL;
	struct diskid id;

	for (size_t i = 0; d != NULL && i < d->ndisks; i++) {
		if (d->disks[i].readonly || d->disks[i].target == NULL)
			continue;
		diskid_of(&id, m, host, &d->disks[i]);
		FOR_EACH_KIN (v, inv, host, id.name)
			if (str_same(v->path, id.name) &&
			    is_in_plain_pool(inv, v))
				return !mirror_has(m, vm);
	}
	return false;
}

static bool
has_had_copies(const struct model *m, const struct vm *vm)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    replicaduty_has_had(m, vm, h->id))
			return true;
	return current_newest(m, vm) != NULL;
}

/* The rule for all VMs lapses with the records. Without a rule or a record, the
 * disks are shared but of no use to a failover, as its host serves them. */
static struct remedy
for_shared_disks(const struct model *m, const struct vm *vm)
{
	const struct conf_replica *rule =
	    conf_find_replica(model_conf(m), vm->cluster, vm->name);
	uint32_t behind = replicaduty_host_behind(m, vm);

	if (rule != NULL && strcmp(rule->match, "*") != 0)
		return (struct remedy){ REMEDY_END_ROUNDS, .vm = vm };
	if (behind != MODEL_NONE)
		return (struct remedy){ REMEDY_COPY_DEFINITION, vm,
			model_host(m, behind),
			model_host(m, replicaduty_source(m, vm))->name };
	if (has_had_copies(m, vm))
		return (struct remedy){ REMEDY_END_COPIES, .vm = vm };
	return (struct remedy){ REMEDY_EXEMPT, .vm = vm };
}

struct remedy
remedy_for_disks(const struct model *m, struct remedy r)
{
	bool copies = r.id == REMEDY_ADD_REPLICA || r.id == REMEDY_REPLICATE;

	if (!copies && r.id != REMEDY_REPLICATE_TO &&
	    r.id != REMEDY_SET_MAX_LOSS)
		return r;
	if (replicaduty_is_obsolete(m, r.vm))
		return for_shared_disks(m, r.vm);
	if (copies && needs_move(m, r.vm))
		r.id = REMEDY_MOVE_FOR_REPLICA;
	return r;
}

/* Returns a live host if all of those are in maintenance; else NULL. */
static const struct host *
closed_survivor(const struct model *m, uint32_t cluster)
{
	const struct host *closed = NULL;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster || h->health != HOST_LIVE)
			continue;
		if (!host_kept_empty(h))
			return NULL;
		closed = h;
	}
	return closed;
}

struct remedy
remedy_for_stranded(const struct model *m, const struct host *h)
{
	const struct host *closed = closed_survivor(m, h->cluster);

	if (is_up(m, h) || !has_survivor(m, h->cluster))
		return remedy_for_host(m, h);
	if (is_in_minority(m, h->cluster))
		return (struct remedy){ REMEDY_REJOIN, .host = h };
	if (pacemaker_is_declared(m, h->cluster))
		return (struct remedy){ REMEDY_FENCE_FOR_PACEMAKER, .host = h };
	if (closed != NULL && !remedy_lacks_guard(m, h->cluster))
		return (struct remedy){ REMEDY_OPEN_SURVIVOR, .host = closed };
	return remedy_for_unproven(m, h);
}

static bool
has_disks(const struct model *m, const struct vm *vm, const struct host *h)
{
	return h->cluster == vm->cluster && h->health == HOST_LIVE &&
	    devreach_of(m, vm, h->id, NULL) <= DEVREACH_REPLICA &&
	    drbdside_check(m, h->id, mirror_def(m, vm), NULL, NULL) == 0;
}

static bool
lacks_memory(const struct model *m, const struct vm *vm, const struct host *h)
{
	int64_t left_kb;

	return room_left_kb(&left_kb, m, h) && left_kb < vm->def_mem_kb;
}

/* REMEDY_NONE if no host has its disks. */
static struct remedy
for_failover(const struct model *m, const struct vm *vm)
{
	const struct remedy failover =
	    remedy_for_stranded(m, model_host(m, vm->host));
	struct remedy r = { .id = REMEDY_NONE };

	FOR_EACH_HOST (h, m) {
		if (!has_disks(m, vm, h))
			continue;
		if (host_kept_empty(h) &&
		    hostoff_is(m, model_host(m, vm->host)))
			r = (struct remedy){ REMEDY_OPEN_SURVIVOR, .host = h };
		else if (failover.id != REMEDY_FAILOVER ||
		    !lacks_memory(m, vm, h) || lost_needs_backup(m, vm))
			return failover;
		else if (r.id == REMEDY_NONE)
			r = (struct remedy){ REMEDY_MAKE_ROOM, vm, .host = h };
	}
	return r;
}

static bool
is_rejected(const struct model *m, const struct vm *vm)
{
	return lost_rejection(m, vm).cause != NULL;
}

/* A restore needs the replica out of its way, and then sets it aside. */
static struct remedy
for_replica(const struct model *m, const struct vm *vm,
    const struct hostcopy *c)
{
	struct remedy r = { REMEDY_CHOOSE_REPLICA, vm,
		.host = model_host(m, c->host) };

	if (lost_needs_backup(m, vm))
		r.id = REMEDY_CHOOSE_TO_RESTORE;
	else if (is_rejected(m, vm))
		r.id = REMEDY_CHOOSE_REJECTED;
	return r;
}

struct remedy
remedy_for_lost_disk(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *c = lost_replica(m, vm);

	if (c == NULL || lost_needs_backup(m, vm))
		return (struct remedy){ REMEDY_RESTORE, .vm = vm };
	return for_replica(m, vm, c);
}

struct remedy
remedy_for_undone(const struct vm *vm, const struct notice *n)
{
	return (struct remedy){ n->text[0] != '\0' ? REMEDY_REWIND_AGAIN :
						     REMEDY_LIST_POINTS,
		vm, .item = n->text };
}

static struct remedy
for_lost(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *c = lost_replica(m, vm);
	const struct host *own = model_host(m, vm->host);

	if (c != NULL && host_kept_empty(model_host(m, c->host)))
		return (struct remedy){ REMEDY_OPEN_SURVIVOR,
			.host = model_host(m, c->host) };
	/* An undo's point lies on that host, and the backup before it may be
	 * the very data that was undone. */
	if (own->health != HOST_LIVE &&
	    str_same(lost_rejection(m, vm).cause, "rewind"))
		return remedy_for_host(m, own);
	if (c != NULL)
		return for_replica(m, vm, c);
	if (lost_has_way_back(m, vm))
		return (struct remedy){ REMEDY_RESTORE, .vm = vm };
	if (own->health != HOST_LIVE)
		return remedy_for_host(m, own);
	return (struct remedy){ REMEDY_REVIVE_VM, vm, .item = vm->name };
}

/* An entry for xendomains does not show that such a VM should run. */
static bool
is_shut_down(const struct model *m, const struct vm *vm)
{
	return vm->ncopies == 0 &&
	    wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR);
}

bool
remedy_leaves_pool(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t to)
{
	const struct hostcopy *c;

	return from != MODEL_NONE && from != to &&
	    verdict_failed_pool(m, vm) == from && !is_shut_down(m, vm) &&
	    (c = lost_replica(m, vm)) != NULL && c->host == to &&
	    !is_rejected(m, vm);
}

/* Whether one command suits it and others. That starts all their replicas. */
static bool
leaves_with_others(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t to)
{
	size_t n = 0;

	if (!remedy_leaves_pool(m, vm, from, to))
		return false;
	FOR_EACH_VM (other, m) {
		if (!remedy_leaves_pool(m, other, from, to))
			continue;
		if (lost_needs_backup(m, other))
			return false;
		n++;
	}
	return n > 1;
}

static struct remedy
for_failed_pool(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = lost_replica(m, vm);

	if (c == NULL || c->host == host)
		return (struct remedy){ REMEDY_REPAIR_POOL, vm,
			.host = model_host(m, host) };
	if (leaves_with_others(m, vm, host, c->host))
		return (struct remedy){ REMEDY_ALL_LEAVE_POOL, vm,
			.host = model_host(m, c->host) };
	if (vm->ncopies == 0)
		return for_replica(m, vm, c);
	if (lost_needs_backup(m, vm))
		return (struct remedy){ REMEDY_KILL_TO_RESTORE, .vm = vm };
	if (is_rejected(m, vm))
		return for_replica(m, vm, c);
	return (struct remedy){ REMEDY_LEAVE_POOL, vm,
		.host = model_host(m, c->host) };
}

/* One that may run the VM, as far as anybody can tell; or NULL. */
static const struct host *
unproven_host(const struct model *m, const struct vm *vm)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && h->health != HOST_LIVE &&
		    !notice_host_is_down(m, h))
			return h;
	return NULL;
}

/* Its side of a mirror has booted alone. */
static bool
is_side_in_doubt(const struct model *m, const struct vm *vm, uint32_t host)
{
	char path[DISK_PATH_MAX];
	struct mirror_side s;

	for (size_t at = 0; mirror_next_disk(path, mirror_def(m, vm), &at);)
		if (mirror_side(&s, m, host, path) && s.fresh && s.ours &&
		    s.link != MIRROR_CONNECTED &&
		    (s.in_doubt || s.disk == MIRROR_CONSISTENT)) {
			uint32_t peer = mirror_peer(m, host, path);

			return peer != MODEL_NONE &&
			    hostoff_is(m, model_host(m, peer));
		}
	return false;
}

/* Whether an update has saved it, and it has not been seen to run since. Its
 * file is on the host that it is away from. */
static bool
is_saved(const struct model *m, const struct vm *vm)
{
	if (notice_find(m, NOTICE_SAVED, vm->cluster, vm->name) == NULL ||
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) == NULL)
		return false;
	for (size_t i = 0; i < model_naway(m); i++) {
		const struct away *a = model_away(m, i);

		if (a->cluster == vm->cluster && strcmp(a->name, vm->name) == 0)
			return model_host(m, a->host)->health == HOST_LIVE;
	}
	return false;
}

/* Whether only an absent host defines it, and no live host has its disks. */
static bool
is_out_of_reach(const struct model *m, const struct vm *vm)
{
	if (!vm->defined || vm->def_host >= model_nhosts(m) ||
	    model_host_live(m, vm->def_host))
		return false;
	FOR_EACH_HOST (h, m)
		if (has_disks(m, vm, h))
			return false;
	return true;
}

static struct remedy
for_stopped(const struct model *m, const struct vm *vm)
{
	const struct host *unproven = unproven_host(m, vm);
	uint32_t doubt = current_doubt(m, vm), origin = devreach_origin(m, vm);
	const struct host *closed = closed_survivor(m, vm->cluster);
	struct alone alone;

	if (unproven != NULL)
		return remedy_for_host(m, unproven);
	if (current_check_split(m, vm, NULL) != 0)
		return (struct remedy){ REMEDY_CHOOSE_BY_HAND, .vm = vm };
	if (current_arrival(m, vm) != NULL)
		return (struct remedy){ REMEDY_REPAIR, .vm = vm };
	if (doubt != MODEL_NONE && model_host(m, doubt)->health == HOST_LIVE)
		return (struct remedy){ REMEDY_READ_COPY, .vm = vm };
	if (alone_find(&alone, m, vm))
		return (struct remedy){ REMEDY_CONFIRM_PEER, vm,
			.host = model_host(m, alone.peer) };
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && is_side_in_doubt(m, vm, h->id))
			return (struct remedy){ REMEDY_CHOOSE_SIDE, vm,
				.host = h };
	if (origin < model_nhosts(m) && doubt != MODEL_NONE &&
	    !mirror_has(m, vm))
		return (struct remedy){ REMEDY_CHOOSE, vm,
			.host = model_host(m, origin) };
	if (is_out_of_reach(m, vm))
		return remedy_for_host(m, model_host(m, vm->def_host));
	if (is_saved(m, vm))
		return (struct remedy){ REMEDY_RESTORE_SAVED, .vm = vm };
	if (closed != NULL)
		return (struct remedy){ REMEDY_OPEN_SURVIVOR, .host = closed };
	if (origin < model_nhosts(m) &&
	    hostneeds_check(m, def_of_vm(m, vm, origin), origin, NULL) != 0 &&
	    fallback_host(m, vm, NULL) == MODEL_NONE)
		return (struct remedy){ REMEDY_EDIT, .vm = vm };
	return (struct remedy){ vm_has_crashed(vm) ? REMEDY_START_CRASHED :
						     REMEDY_START,
		.vm = vm };
}

/* For disks that a job has left half changed; else REMEDY_NONE. Without their
 * host, a replica is the way on, or else that host's return. */
static struct remedy
for_debt(const struct model *m, const struct vm *vm)
{
	const struct hostdebt *x = debtindex_open(m, vm);
	uint32_t host =
	    x != NULL ? debtindex_host(m, x, x->d.host) : MODEL_NONE;

	if (host == MODEL_NONE || x->d.disks == DEBT_WHOLE ||
	    (vm->ncopies > 0 && !model_vm_stale(m, vm)) ||
	    (!model_host_live(m, host) && lost_replica(m, vm) != NULL))
		return (struct remedy){ .id = REMEDY_NONE };
	if (!model_host_live(m, host))
		return remedy_for_host(m, model_host(m, host));
	if (x->d.disks == DEBT_UNSETTLED || x->d.rest[0] != '\0')
		return (struct remedy){ REMEDY_REPAIR, .vm = vm };
	return (struct remedy){ x->d.point[0] != '\0' ? REMEDY_REWIND_AGAIN :
							REMEDY_RESTORE,
		vm, .item = x->d.point };
}

struct remedy
remedy_for_down(const struct model *m, const struct vm *vm)
{
	bool is_stranded = vm->ncopies > 0 && model_vm_stale(m, vm);
	struct remedy r;
	uint32_t failed;

	if ((r = for_debt(m, vm)).id != REMEDY_NONE)
		return r;
	if (lost_is(m, vm) && (lost_needs_backup(m, vm) || is_rejected(m, vm)))
		return for_lost(m, vm);
	if (is_stranded && (r = for_failover(m, vm)).id != REMEDY_NONE)
		return r;
	if (lost_is(m, vm))
		return for_lost(m, vm);
	if (is_stranded)
		return remedy_for_host(m, model_host(m, vm->host));
	if ((failed = poolfault_host(m, vm)) != MODEL_NONE)
		return for_failed_pool(m, vm, failed);
	if (vm->state == VM_SHUTDOWN && vm_main(vm)->reason == REASON_SUSPEND)
		return (struct remedy){ REMEDY_REPAIR, .vm = vm };
	if (vm->ncopies > 0)
		return (struct remedy){ REMEDY_KILL, .vm = vm };
	r = for_stopped(m, vm);
	if ((r.id == REMEDY_START || r.id == REMEDY_EDIT) &&
	    poolfault_lacks_volume(m, vm) && lost_has_way_back(m, vm))
		return remedy_for_lost_disk(m, vm);
	return r;
}

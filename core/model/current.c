/* The record of the latest generation decides. A replica's record counts too,
 * as it shows which generation its source had. */
#include "core/model/current.h"

#include <stdio.h>
#include <string.h>

#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/hoststate.h"
#include "core/model/mentions.h"
#include "core/model/replication.h"
#include "core/model/unread.h"

static const char *
name_of(const struct model *m, uint32_t host)
{
	return model_host(m, host)->name;
}

static bool
is_final(const struct hostcopy *c)
{
	return c->r.role == COPYRECORD_CURRENT || c->r.role == COPYRECORD_GONE;
}

static bool
is_newer(const struct hostcopy *a, const struct hostcopy *b)
{
	int64_t x = a->r.lineage.generation, y = b->r.lineage.generation;

	return x > y || (x == y && is_final(a) && !is_final(b));
}

const struct hostcopy *
current_newest(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *best = NULL, *c;

	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;)
		if (c->r.lineage.generation > 0 &&
		    (best == NULL || is_newer(c, best)))
			best = c;
	return best;
}

/* A name that the configuration lacks may be an unreachable host's old one. */
static uint32_t
host_called(const struct model *m, const struct hostcopy *c, const char *name)
{
	uint32_t cluster = model_host(m, c->host)->cluster;
	uint32_t host = conf_find_host(model_conf(m), name);

	if (host != CONF_NO_HOST && host != c->host &&
	    model_host(m, host)->cluster == cluster)
		return host;
	for (host = 0; host < model_nhosts(m); host++)
		if (host != c->host &&
		    model_host(m, host)->cluster == cluster &&
		    !model_has_fresh_defs(m, host))
			return host;
	return MODEL_NONE;
}

uint32_t
current_holder_by(const struct model *m, const struct hostcopy *c)
{
	return is_final(c) ? c->host : host_called(m, c, c->r.source);
}

/* Whether the host shows that the VM was removed there by other means. */
static bool
has_lost(const struct model *m, const struct vm *vm, uint32_t host)
{
	return unread_is_none(m, host) && def_of_vm(m, vm, host) == NULL &&
	    vm_copy_on(vm, host) == NULL;
}

uint32_t
current_holder(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *top = current_newest(m, vm);
	uint32_t host = top != NULL && top->r.role != COPYRECORD_GONE ?
	    current_holder_by(m, top) :
	    MODEL_NONE;

	return host != MODEL_NONE && !has_lost(m, vm, host) ? host : MODEL_NONE;
}

/* Whether that peer of the current copy defines the VM, but has no record. It
 * was reinstalled, or has a copy from before there were records. */
static bool
lacks_record(const struct model *m, const struct vm *vm, uint32_t host,
    const struct hostcopy *top)
{
	const struct def *d;

	if (top == NULL || !is_final(top) || top->host == host ||
	    copyrecord_peer(&top->r, name_of(m, host)) == NULL ||
	    !copyindex_is_reported(m, host) ||
	    copyindex_on(m, vm, host) != NULL)
		return false;
	d = def_of_vm(m, vm, host);
	return d != NULL && !def_is_another(d, vm);
}

static uint32_t
successor_without_record(const struct model *m, const struct vm *vm,
    uint32_t host, const struct hostcopy *top)
{
	uint32_t noted = replication_noted_successor(m, vm, host);

	if (lacks_record(m, vm, host, top) &&
	    copyrecord_has(&top->r.overruled, name_of(m, host)))
		return top->host;
	return noted != MODEL_NONE && !has_lost(m, vm, noted) ? noted :
								MODEL_NONE;
}

/* After a move, the source's report may be a few seconds behind. */
static bool
is_left_behind(const struct model *m, const struct hostcopy *own,
    const struct hostcopy *top)
{
	return top->r.moved &&
	    strcmp(top->r.source, name_of(m, own->host)) == 0;
}

uint32_t
current_successor(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *own, *top;

	if (host >= model_nhosts(m))
		return MODEL_NONE;
	own = copyindex_on(m, vm, host);
	top = current_newest(m, vm);
	if (own == NULL)
		return successor_without_record(m, vm, host, top);
	if (own->r.role == COPYRECORD_OUTDATED)
		return current_holder_by(m, top != NULL ? top : own);
	if (own->r.role == COPYRECORD_CURRENT && top != NULL &&
	    lineage_outdates(&top->r.lineage, &own->r.lineage) &&
	    !is_left_behind(m, own, top) && current_holder_by(m, top) != host)
		return current_holder_by(m, top);
	return MODEL_NONE;
}

const struct hostcopy *
current_arrival(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;)
		if (c->r.arrival[0] != '\0' && copyindex_is_known(m, c->host))
			return c;
	return NULL;
}

/* --- Checks --- */

static bool
has_split(const struct hostcopy *c, const struct hostcopy *top)
{
	if (c->r.role != COPYRECORD_CURRENT || c->host == top->host)
		return false;
	return is_final(top) ?
	    !lineage_outdates(&top->r.lineage, &c->r.lineage) :
	    !lineage_follows(&top->r.lineage, &c->r.lineage);
}

/* Its replica may have been promoted before it lost the record. */
static int
check_unrecorded(const struct model *m, const struct vm *vm,
    const struct hostcopy *top, struct err *err)
{
	const struct hostfilter known = mentions_of_vm(m, vm);

	FOR_EACH_HOST_IN (h, &known, m)
		if (lacks_record(m, vm, h->id, top) &&
		    successor_without_record(m, vm, h->id, top) == MODEL_NONE &&
		    !devreach_is_shared(m, vm, top->host, h->id))
			return err_set(err, ERR_REFUSED,
			    "%.64s defines %.64s but has lost its record, so "
			    "its disks may be newer than those on %.64s. "
			    "Choose one copy with: xendeck replica choose "
			    "%.64s --on HOST",
			    h->name, vm->name, name_of(m, top->host), vm->name);
	return 0;
}

int
current_check_split(const struct model *m, const struct vm *vm, struct err *err)
{
	const struct hostcopy *top = current_newest(m, vm), *c;

	for (size_t at = 0;
	     top != NULL && (c = copyindex_next(m, vm, &at)) != NULL;) {
		uint32_t other = current_holder_by(m, top);

		if (has_split(c, top) && other != c->host)
			return err_set(err, ERR_REFUSED,
			    "the disks of %.64s on %.64s and on %.64s have "
			    "both been written. Choose one copy with: xendeck "
			    "replica choose %.64s --on HOST",
			    vm->name, name_of(m, c->host),
			    name_of(m, other != MODEL_NONE ? other : top->host),
			    vm->name);
	}
	return top != NULL ? check_unrecorded(m, vm, top, err) : 0;
}

int
current_check_superseded(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err)
{
	uint32_t successor = current_successor(m, vm, host);
	const struct hostcopy *top = current_newest(m, vm);
	char way[200] = "";

	if (current_check_split(m, vm, err) != 0)
		return -1;
	if (successor == MODEL_NONE)
		return 0;
	if (top != NULL &&
	    (top->r.role == COPYRECORD_GONE || has_lost(m, vm, successor)))
		return err_set(err, ERR_REFUSED,
		    "the disks of %.64s on %.64s are outdated; its newer ones "
		    "on %.64s were deleted or moved",
		    vm->name, name_of(m, host), name_of(m, successor));
	if (conf_find_replica(model_conf(m), vm->cluster, vm->name) != NULL)
		snprintf(way, sizeof way,
		    "; to renew them, run xendeck replicate %.64s --to %.64s",
		    vm->name, name_of(m, host));
	return err_set(err, ERR_REFUSED,
	    "the disks of %.64s on %.64s are outdated since it failed over to "
	    "%.64s%s",
	    vm->name, name_of(m, host), name_of(m, successor), way);
}

int
current_check_confirmed(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err)
{
	const struct hostcopy *arrival = current_arrival(m, vm);
	uint32_t holder = current_holder(m, vm);

	if (current_check_superseded(m, vm, host, err) != 0)
		return -1;
	if (vm_copy_on(vm, host) != NULL && !model_vm_stale(m, vm))
		return 0;
	if (arrival != NULL)
		return err_set(err, ERR_REFUSED,
		    "the move of %.64s to %.64s is not finished; if no job is "
		    "running, run: xendeck repair %.64s",
		    vm->name, name_of(m, arrival->host), vm->name);
	if (holder == MODEL_NONE || devreach_is_shared(m, vm, holder, host))
		return 0;
	if (model_host(m, holder)->health != HOST_LIVE)
		return err_set(err, ERR_REFUSED,
		    "the current disks of %.64s are on %.64s, which is %s",
		    vm->name, name_of(m, holder),
		    hoststate_absence(m, model_host(m, holder)));
	return err_set(err, ERR_REFUSED,
	    "the current disks of %.64s are on %.64s", vm->name,
	    name_of(m, holder));
}

/* --- Hosts that cannot be asked --- */

/* A failover needs the VM's host to be down, and so to boot again. */
static bool
has_stayed_up(const struct model *m, const struct hostcopy *top,
    const char *peer)
{
	const char *now = model_host(m, top->host)->facts.boot_id;
	const char *then = copyrecord_peer(&top->r, peer);

	return is_final(top) && now != NULL && then != NULL &&
	    strcmp(now, then) == 0;
}

/* Another VM's damaged record does not hide this one's. */
static bool
has_answered(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);

	return copyindex_is_fresh(m, host) ||
	    (model_has_fresh_defs(m, host) && c != NULL && !c->cached);
}

const char *
current_why_absent(const struct model *m, uint32_t host)
{
	if (model_host(m, host)->health != HOST_LIVE)
		return hostoff_is(m, model_host(m, host)) ? "is off" :
							    "is unreachable";
	return model_has_fresh_defs(m, host) ?
	    "has an old agent or unreadable records" :
	    "has not reported its copies";
}

/* Each kind of absence includes the later ones. */
enum absence {
	PEER_PRESENT,
	PEER_ABSENT,
	PEER_IN_DOUBT,
	PEER_UNPROVEN, /* it may have outlived the VM's host */
	PEER_AWAITED,
};

static bool
was_outlived(const struct model *m, const struct hostcopy *top,
    const char *peer)
{
	const char *boot_id = copyrecord_peer(&top->r, peer);
	char name[NOTICE_KEY];

	if (!is_final(top) || boot_id == NULL)
		return false;
	replication_name(name, peer, boot_id);
	return notice_find(m, NOTICE_OUTLIVED,
		   model_host(m, top->host)->cluster, name) != NULL;
}

static enum absence
judge_peer(const struct model *m, const struct vm *vm, uint32_t host,
    const struct hostcopy *top, const char *name)
{
	bool stayed_up = has_stayed_up(m, top, name);

	if (model_host(m, host)->health != HOST_LIVE) {
		if (stayed_up)
			return PEER_ABSENT;
		return was_outlived(m, top, name) ? PEER_IN_DOUBT :
						    PEER_UNPROVEN;
	}
	if (stayed_up || has_answered(m, vm, host))
		return PEER_PRESENT;
	return model_has_fresh_defs(m, host) ? PEER_UNPROVEN : PEER_AWAITED;
}

static uint32_t
find_peer(const struct model *m, const struct vm *vm, enum absence least)
{
	const struct hostcopy *top = current_newest(m, vm);
	char name[COPYRECORD_HOST];

	for (size_t i = 0; top != NULL && i < top->r.peers.n; i++) {
		uint32_t host = host_called(m, top,
		    copyrecord_peer_name(name, top->r.peers.v[i]));

		if (host != MODEL_NONE && host != current_holder_by(m, top) &&
		    judge_peer(m, vm, host, top, name) >= least)
			return host;
	}
	return MODEL_NONE;
}

uint32_t
current_absent_peer(const struct model *m, const struct vm *vm)
{
	return find_peer(m, vm, PEER_ABSENT);
}

uint32_t
current_doubt(const struct model *m, const struct vm *vm)
{
	return find_peer(m, vm, PEER_IN_DOUBT);
}

uint32_t
current_awaited(const struct model *m, const struct vm *vm)
{
	return find_peer(m, vm, PEER_AWAITED);
}

bool
current_has_outlived(const struct model *m, const struct vm *vm)
{
	return find_peer(m, vm, PEER_UNPROVEN) == MODEL_NONE;
}

int
current_check_doubt(const struct model *m, const struct vm *vm, struct err *err)
{
	uint32_t host = current_doubt(m, vm), holder = current_holder(m, vm);

	if (host == MODEL_NONE || holder == MODEL_NONE)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%.64s %s and may have a newer copy of %.64s. If it "
	    "has none, run: xendeck replica choose %.64s --on %.64s",
	    name_of(m, host), current_why_absent(m, host), vm->name, vm->name,
	    name_of(m, holder));
}

int
current_check(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *err)
{
	if (current_check_confirmed(m, vm, host, err) != 0)
		return -1;
	return current_check_doubt(m, vm, err);
}

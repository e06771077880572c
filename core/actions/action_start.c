/* Where a VM is started, and from which file. It starts where its autostart
 * entry is, else at its home, else where it was last, else where it is defined;
 * when that host cannot take it, the
 * operator is told why and who could, and decides. Only when none of them is
 * there at all, any other host that has its definition will do. */
#include <stdio.h>
#include <string.h>

#include "core/actions/action_priv.h"
#include "core/actions/autostart.h"
#include "core/actions/comeback.h"
#include "core/actions/connect.h"
#include "core/actions/crm.h"
#include "core/actions/cutmove.h"
#include "core/actions/defplan.h"
#include "core/actions/nicfilter.h"
#include "core/actions/placement.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/model/absent.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/devreach.h"
#include "core/model/hostneeds.h"
#include "core/protect/drbdside.h"
#include "core/protect/fallback.h"
#include "core/model/room.h"
#include "core/model/hostbound.h"
#include "core/pools/copies.h"
#include "core/pools/replicate.h"
#include "core/protect/remedy.h"
#include "core/safety/controller_risk.h"
#include "core/safety/safety.h"
#include "core/safety/safety_starts.h"
#include "core/xen/defname.h"
#include "core/xen/defs.h"
#include "core/xen/xlpatch.h"

/* --- Memory --------------------------------------------------------------- */

int64_t
action_taken_kb(const struct request *r, const struct model *m)
{
	const struct vm_copy *c;
	const struct vm *vm;
	int64_t kb = r->value;

	if (r->op != REQ_START && r->op != REQ_RESTORE && r->op != REQ_MEM_SET)
		return 0;
	vm = model_find_vm(m, r->cluster, &r->uuid, r->name);
	c = vm != NULL && vm_is_up(vm) ? vm_copy_on(vm, r->host) : NULL;
	if (c != NULL && c->mem_kb > 0)
		kb -= c->mem_kb;
	return kb > 0 ? kb : 0;
}

/* What steps of the plan will take there. */
static int64_t
promised_kb(const struct plan *p, uint32_t host, const struct model *m)
{
	int64_t kb = 0;

	for (size_t i = 0; i < p->n; i++)
		if (p->steps[i].req.host == host)
			kb += action_taken_kb(&p->steps[i].req, m);
	return kb;
}

/* OBS_UNKNOWN: nobody knows. */
static int64_t
room_kb(const struct plan *p, uint32_t host, const struct model *m)
{
	int64_t free_kb;

	if (!room_left_kb(&free_kb, m, model_host(m, host)))
		return OBS_UNKNOWN;
	free_kb -= promised_kb(p, host, m);
	return free_kb > 0 ? free_kb : 0;
}

int
action_has_room(const struct plan *p, const struct vm *vm, uint32_t host,
    int64_t kb, const struct model *m, struct err *err)
{
	int64_t room = room_kb(p, host, m);
	char need[UNITS_TEXT], have[UNITS_TEXT];

	if (kb <= 0 || room < 0 || kb <= room)
		return 0;
	units_memory_pair(need, kb, have, room);
	return err_set(err, ERR_FAILED, "%.100s needs %s more on %.100s, which "
	    "has %s free", vm->name, need, model_host(m, host)->name, have);
}

/* --- Definitions ---------------------------------------------------------- */

struct place {
	uint32_t host;
	const char *path;  /* of the definition; NULL: it has none */
	int64_t kb;        /* that it takes; OBS_UNKNOWN */
	const struct def *known; /* to be written there first; or NULL */
	bool promotes;     /* the host's replica, which brings a definition */
	struct replica replica;
	bool is_cut;       /* its domain is a leftover: see cutmove.h */
};

static int64_t
needed_kb(const struct def *d)
{
	return d == NULL || d->mem_kb < 0 ? OBS_UNKNOWN :
	    room_needed_kb(d->type, d->mem_kb, d->maxmem_kb, d->vcpus_max);
}

static struct place
look_at(uint32_t host, const struct vm *vm, const struct model *m)
{
	const struct defs *defs = model_defs(m, host);
	const struct def *d = defs != NULL ?
	    defs_find(defs, &vm->uuid, vm->name) : NULL;
	struct place at = { .host = host, .path = d != NULL ? d->path : NULL };
	struct arena a = { NULL };

	at.kb = needed_kb(defpending_def(&a, m, vm, host));
	arena_free(&a);
	return at;
}

static bool
could_take(struct place at, const struct plan *p, const struct model *m)
{
	int64_t room;

	if (at.path == NULL || !model_host_live(m, at.host) ||
	    host_kept_empty(model_host(m, at.host)))
		return false;
	room = room_kb(p, at.host, m);
	return room < 0 || at.kb < 0 || at.kb <= room;
}

static bool
has_drbd_data(uint32_t host, const struct vm *vm, const struct model *m)
{
	return drbdside_check(m, host, def_of_vm(m, vm, host), NULL, NULL) == 0;
}

/* The VM's own disks and bridges count more than room. */
static bool
is_better(uint32_t host, uint32_t best, const struct plan *p,
    const struct vm *vm, const struct model *m)
{
	enum devreach here, there;

	if (best == MODEL_NONE)
		return true;
	if (has_drbd_data(host, vm, m) != has_drbd_data(best, vm, m))
		return has_drbd_data(host, vm, m);
	here = devreach_of(m, vm, host, NULL);
	there = devreach_of(m, vm, best, NULL);
	return here != there ? here < there :
	    room_kb(p, host, m) > room_kb(p, best, m);
}

/* The best host that could take it; MODEL_NONE. */
static uint32_t
find_other(uint32_t but, const struct plan *p, const struct vm *vm,
    const struct model *m)
{
	uint32_t best = MODEL_NONE;

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (i != but && model_host(m, i)->cluster == vm->cluster &&
		    could_take(look_at(i, vm, m), p, m) &&
		    !placement_objects(NULL, 0, m, vm, i, p) &&
		    is_better(i, best, p, vm, m))
			best = i;
	return best;
}

/* The best live one, whatever it defines. */
static uint32_t
find_roomy(const struct plan *p, const struct vm *vm, const struct model *m)
{
	uint32_t best = MODEL_NONE;

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == vm->cluster &&
		    model_host_live(m, i) &&
		    !placement_objects(NULL, 0, m, vm, i, p) &&
		    !host_kept_empty(model_host(m, i)) &&
		    is_better(i, best, p, vm, m))
			best = i;
	return best;
}

static int
no_definition(uint32_t host, const struct vm *vm, const struct model *m,
    struct err *err)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		struct place at = look_at(i, vm, m);

		if (model_host(m, i)->cluster == vm->cluster &&
		    at.path != NULL)
			return err_set(err, ERR_FAILED, "%.100s has no "
			    "definition of %.100s; %.100s has one, %.200s",
			    model_host(m, host)->name, vm->name,
			    model_host(m, i)->name, at.path);
	}
	return absent_refuse_undefined(err, m, vm);
}

static int
refuse_without_disks(uint32_t host, const struct vm *vm, const struct model *m,
    struct err *err)
{
	struct err why = { 0 };

	devreach_of(m, vm, host, &why);
	return err_set(err, ERR_FAILED, "%.64s has no definition of %.64s, and "
	    "%.280s. To copy its disks, add --with-disks",
	    model_host(m, host)->name, vm->name, why.msg);
}

/* --- The place ------------------------------------------------------------ */

/* The host that starts it at boot, with its own disks; or MODEL_NONE. A start
 * anywhere else would have to disable that entry. */
static uint32_t
linked_host(const struct vm *vm, const struct model *m)
{
	uint32_t found = MODEL_NONE;

	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    hostsetup_get(model_setup(m, h->id), "boot", vm->name) != NULL &&
		    devreach_of(m, vm, h->id, NULL) == DEVREACH_SAME &&
		    (found == MODEL_NONE || h->id == vm->home))
			found = h->id;
	return found;
}

/* The one it should be on, of those that can be asked; kept: and are kept empty. */
static uint32_t
where_it_belongs(const struct vm *vm, const struct model *m, bool kept)
{
	const uint32_t order[] = { linked_host(vm, m), vm->home, vm->host,
		vm->def_host };

	for (size_t i = 0; i < sizeof order / sizeof order[0]; i++) {
		uint32_t h = order[i];

		if ((i == 3 && !vm->defined) || h == MODEL_NONE ||
		    h >= model_nhosts(m) ||
		    model_host(m, h)->cluster != vm->cluster)
			continue;
		if (model_host_live(m, h) && look_at(h, vm, m).path != NULL &&
		    current_check_confirmed(m, vm, h, NULL) == 0 &&
		    hostbound_check(m, def_of_vm(m, vm, MODEL_NONE), h, NULL) == 0 &&
		    host_kept_empty(model_host(m, h)) == kept)
			return h;
	}
	return MODEL_NONE;
}

/* Where it is kept empty only when there is no other. */
static uint32_t
preferred(const struct plan *p, const struct vm *vm, const struct model *m)
{
	uint32_t h = where_it_belongs(vm, m, false);

	if (h == MODEL_NONE || placement_objects(NULL, 0, m, vm, h, p) ||
	    !has_drbd_data(h, vm, m)) {
		uint32_t other = find_other(MODEL_NONE, p, vm, m);

		h = other != MODEL_NONE ? other : h;
	}
	return h != MODEL_NONE ? h : where_it_belongs(vm, m, true);
}

static int
refuse_silent_host(const struct vm *vm, uint32_t host, const struct model *m,
    struct err *err)
{
	const struct host *h = model_host(m, host);

	return err_set(err, ERR_UNREACHABLE, "%.100s is not reporting (%s): "
	    "%.100s cannot be started there", h->name,
	    host_health_name(h->health), vm->name);
}

static int
check_current(const struct action *a, const struct vm *vm, uint32_t host,
    const struct model *m, struct err *err)
{
	uint32_t doubt = a->sworn ? MODEL_NONE : current_doubt(m, vm);

	if (current_check_confirmed(m, vm, host, err) != 0)
		return -1;
	return doubt == MODEL_NONE ? 0 : err_set(err, ERR_REFUSED, "%.64s %s "
	    "and may have a newer copy", model_host(m, doubt)->name,
	    current_why_absent(m, doubt));
}

/* Ends a refusal with the host that could start it instead. Returns -1. */
static int
suggest_other(uint32_t but, const struct plan *p, const struct vm *vm,
    const struct model *m, const char *because, struct err *err)
{
	uint32_t other = fallback_best(m, vm, but);
	size_t n;

	if (err == NULL || other == MODEL_NONE ||
	    action_has_room(p, vm, other, fallback_memory_kb(m, vm), m, NULL) != 0)
		return -1;
	n = strlen(err->msg);
	snprintf(err->msg + n, sizeof err->msg - n, "; %.100s %s (--on %.60s)",
	    model_host(m, other)->name, because, model_host(m, other)->name);
	return -1;
}

/* The definition for a host that has none: a dead host's last one, or that of the
 * VM's own host if the operator or a need takes the VM away from it. */
static const struct def *
definition_to_bring(const struct action *a, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	uint32_t own = fallback_own_host(m, vm);

	if (a->kind != ACTION_START)
		return NULL;
	if (own != MODEL_NONE && devreach_is_shared(m, vm, own, host) &&
	    (a->choosing || fallback_is_needed(m, vm, NULL)))
		return def_of_vm(m, vm, own);
	return action_known(m, vm);
}

/* Earlier steps of a larger plan may bring the disks there. */
static int
check_devices(const struct action *a, const struct vm *vm, uint32_t host,
    const struct model *m, struct err *err)
{
	struct err why = { 0 };
	enum devreach reach;

	if (a->kind == ACTION_RESTORE && check_current(a, vm, host, m, &why) != 0)
		return err_set(err, ERR_REFUSED, "cannot restore %.64s: %.400s",
		    vm->name, why.msg);
	if (a->kind != ACTION_START || a->later)
		return 0;
	reach = devreach_of(m, vm, host, &why);
	if (reach == DEVREACH_NO_BRIDGE)
		return err_set(err, ERR_REFUSED, "cannot start %.64s: %.200s. "
		    "Create it, or choose another host with --on", vm->name,
		    why.msg);
	if (reach == DEVREACH_TIED || reach == DEVREACH_INCOMPLETE ||
	    (reach == DEVREACH_AMBIGUOUS && a->host == MODEL_NONE))
		return err_set(err, ERR_REFUSED, "cannot start %.64s: %.340s",
		    vm->name, why.msg);
	if (reach == DEVREACH_REPLICA)
		return err_set(err, ERR_REFUSED, "cannot start %.64s: %.200s. If "
		    "its host is down, use xendeck failover", vm->name, why.msg);
	if (a->other_disk)
		return 0;
	if (devreach_check_complete(m, vm, host, err) != 0)
		return -1;
	if (reach == DEVREACH_OTHER && current_check_split(m, vm, NULL) == 0)
		return err_set(err, ERR_REFUSED, "cannot start %.64s: %.340s. To use "
		    "that volume, add --other-disk", vm->name, why.msg);
	return check_current(a, vm, host, m, &why) == 0 ? 0 :
	    err_set(err, ERR_REFUSED, "cannot start %.64s: %.400s", vm->name,
	    why.msg);
}

static bool
wants_replica(struct replica *r, const struct action *a, const struct vm *vm,
    uint32_t host, const struct model *m)
{
	return a->kind == ACTION_START && a->sworn &&
	    replication_find(r, m, vm, host) &&
	    !model_host_live(m, r->source) &&
	    devreach_of(m, vm, host, NULL) == DEVREACH_REPLICA;
}

static int
check_accepted(const struct replica *r, const struct vm *vm,
    const struct model *m, struct err *err)
{
	struct err why;

	if (replication_check_accepted(m, vm, r, &why) == 0)
		return 0;
	return remedy_refuse(err,
	    (struct remedy){ REMEDY_TAKE_REJECTED, vm, .host = model_host(m, r->host) },
	    m, "cannot start %s: %s;", vm->name, why.msg);
}

/* Where its disks are current, else where its newest replica is. */
static uint32_t
host_with_copy(const struct action *a, const struct vm *vm,
    const struct model *m)
{
	uint32_t origin = devreach_origin(m, vm);
	struct replica r;

	if (origin >= model_nhosts(m) ||
	    (current_holder(m, vm) != origin && !replication_newest(&r, m, vm)))
		return MODEL_NONE;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (i != origin && def_of_vm(m, vm, i) != NULL &&
		    devreach_of(m, vm, i, NULL) == DEVREACH_SAME)
			return MODEL_NONE; /* its disks are shared */
	if (!model_host_live(m, origin) && a->kind == ACTION_START &&
	    replication_newest(&r, m, vm))
		return r.host;
	return origin == current_holder(m, vm) ? origin : MODEL_NONE;
}

static int
choose(struct place *at, const struct plan *p, const struct action *a,
    const struct vm *vm, const struct model *m, struct err *err)
{
	const struct def *known = a->kind == ACTION_START ?
	    action_known(m, vm) : NULL;
	uint32_t host = a->host, other;
	char more[200];
	size_t n;

	if (host == MODEL_NONE)
		host = host_with_copy(a, vm, m);
	if (host == MODEL_NONE)
		host = preferred(p, vm, m);
	if (host == MODEL_NONE && known != NULL)
		host = find_roomy(p, vm, m);
	if (host == MODEL_NONE)
		return vm->defined && !model_host_live(m, vm->def_host) ?
		    refuse_silent_host(vm, vm->def_host, m, err) :
		    no_definition(vm->host, vm, m, err);
	if (model_host(m, host)->cluster != vm->cluster)
		return err_set(err, ERR_REFUSED, "%.100s is not in the same "
		    "cluster as %.100s", model_host(m, host)->name, vm->name);
	if (!model_host_live(m, host))
		return refuse_silent_host(vm, host, m, err);
	if (a->host == MODEL_NONE &&
	    placement_objects(more, sizeof more, m, vm, host, p))
		return err_set(err, ERR_REFUSED, "no host that the rules allow "
		    "can start %.100s. %s Override them with --on HOST",
		    vm->name, more);
	if (wants_replica(&at->replica, a, vm, host, m)) {
		if (check_accepted(&at->replica, vm, m, err) != 0)
			return -1;
		at->host = host;
		at->promotes = true;
		at->kb = needed_kb(at->replica.record != NULL ?
		    at->replica.record->def : def_of_vm(m, vm, at->replica.source));
		return a->later ? 0 : action_has_room(p, vm, host, at->kb, m, err);
	}
	if (check_devices(a, vm, host, m, err) != 0)
		return a->kind == ACTION_START && a->host == MODEL_NONE &&
		    fallback_is_needed(m, vm, NULL) ?
		    suggest_other(host, p, vm, m, "can start it", err) : -1;
	*at = look_at(host, vm, m);
	if (at->path == NULL &&
	    (known = definition_to_bring(a, vm, host, m)) != NULL) {
		at->known = known;
		at->kb = needed_kb(known);
	}
	if (a->kind == ACTION_START && at->path == NULL && known == NULL)
		return a->choosing && fallback_own_host(m, vm) != MODEL_NONE ?
		    refuse_without_disks(host, vm, m, err) :
		    no_definition(host, vm, m, err);
	if (a->later || action_has_room(p, vm, host, at->kb, m, err) == 0)
		return 0;
	other = find_other(host, p, vm, m);
	if (other == MODEL_NONE || err == NULL ||
	    devreach_of(m, vm, other, NULL) != DEVREACH_SAME)
		return a->kind == ACTION_START ?
		    suggest_other(host, p, vm, m, "has capacity", err) : -1;
	snprintf(more, sizeof more, "; %.100s has capacity (--on %.60s)",
	    model_host(m, other)->name, model_host(m, other)->name);
	n = strlen(err->msg);
	snprintf(err->msg + n, sizeof err->msg - n, "%s", more);
	return -1;
}

/* Where a saved state is, only the operator knows: its path says nothing of the
 * host. It is most likely where the VM was. */
static uint32_t
restore_host(const struct action *a, const struct vm *vm,
    const struct model *m)
{
	if (a->host != MODEL_NONE)
		return a->host;
	return vm->seen_on != MODEL_NONE ? vm->seen_on :
	    vm->host != MODEL_NONE ? vm->host :
	    vm->home < model_nhosts(m) ? vm->home : MODEL_NONE;
}

/* Its file must be the only candidate, and no earlier start may use its disks. */
static int
check_start(const struct plan *p, const struct action *a, const struct request *r,
    const struct model *m, struct err *err)
{
	const struct defs *defs = model_defs(m, r->host);
	const struct def *d = r->op == REQ_START && r->arg != NULL ?
	    defs_at_path(defs, r->arg) : NULL;
	const struct def *rival = d != NULL ? defname_rival(defs, d) : NULL;

	if (rival != NULL)
		return err_set(err, ERR_REFUSED, "%.150s and %.150s on %.64s both "
		    "define %.64s; remove one or add .disabled to its name",
		    d->path, rival->path, model_host(m, r->host)->name, d->name);
	return safety_starts_check(a->starts, p, r, m, err);
}

/* The start may fork the VM's history, which the hosts must be able to see. */
static bool
needs_claim(const struct action *a, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	if (a->other_disk && copies_are_several(m, vm) &&
	    (current_holder(m, vm) != host || current_check_split(m, vm, NULL) != 0))
		return true;
	return current_holder(m, vm) == host &&
	    current_absent_peer(m, vm) != MODEL_NONE;
}

/* The changes that the host has missed; and a missing CD stops no failover. */
static int
update_definition(struct plan *p, const struct action *a, const struct vm *vm,
    uint32_t host, const struct model *m, struct err *err)
{
	const struct def *d = def_of_vm(m, vm, host);
	struct buf patch, text;
	int rc = -1;

	if (!a->sworn || d == NULL || hostneeds_eject(NULL, m, vm, host) == NULL)
		return defplan_catch_up(p, m, vm, host, err);
	buf_init(&patch, BUF_UNLIMITED);
	buf_init(&text, DEFS_FILE_MAX);
	hostneeds_eject(&patch, m, vm, host);
	if (defpending_text(&text, m, vm, host, err) == 0 &&
	    xlpatch_apply(&text, patch.p, err) == 0)
		rc = defplan_write(p, m, vm, host, d->path, d, text.p, err);
	if (rc == 0)
		x_replace(&p->steps[p->n - 1].why,
		    "without its CD, which this host lacks");
	buf_free(&patch);
	buf_free(&text);
	return rc;
}

/* A job that stopped it for a maintenance, and then failed, may have left its
 * autostart entry disabled. */
static bool
ends_maintenance(const struct vm *vm, uint32_t host, const struct model *m)
{
	for (size_t i = 0; i < model_naway(m); i++) {
		const struct away *a = model_away(m, i);

		if (a->host == host && away_state(a, m) == AWAY_STOPPED &&
		    model_vm_alike(m, a->cluster, &a->uuid, a->name) == vm)
			return host_kept_empty(model_host(m, host)) &&
			    model_conf(m)->clusters[vm->cluster].on_host_down != ON_AUTO;
	}
	return false;
}

static void
prepare_nics(struct plan *p, const struct def *d, uint32_t host,
    const struct model *m)
{
	if (d != NULL)
		nicfilter_prepare_start(p, d->nics, d->nnics, m, host);
}

/* The definition and the disks that the start needs on its host. */
static int
prepare(struct plan *p, struct request *r, const struct action *a,
    const struct place *at, const struct vm *vm, const struct model *m,
    struct err *err)
{
	struct arena mem = { NULL };
	char path[TASK_VALUE];
	const struct def *d;

	if (at->promotes) {
		replicate_plan_promotion(p, path, &at->replica, NULL, vm, m);
		x_replace(&r->arg, path);
	} else if (r->op == REQ_START &&
	    update_definition(p, a, vm, at->host, m, err) != 0) {
		return -1;
	}
	if (!at->promotes && (vm->ncopies == 0 || model_vm_stale(m, vm) || at->is_cut) &&
	    needs_claim(a, vm, at->host, m)) {
		if (p->title == NULL)
			p->title = x_asprintf("%s %s on %s", a->kind == ACTION_START ?
			    "start" : "restore", vm->name, model_host(m, at->host)->name);
		if (copies_plan_claim(p, m, vm, at->host, err) != 0)
			return -1;
		if (a->other_disk) {
			copies_plan_outdate(p, m, vm, at->host);
			controller_risk_of_outdated(&p->risks, m, vm, at->host);
		}
	}
	autostart_disable_others(p, m, vm, at->host);
	if (r->op == REQ_START && ends_maintenance(vm, at->host, m))
		autostart_enable(p, m, vm, at->host);
	d = at->known != NULL ? at->known : defpending_def(&mem, m, vm, at->host);
	prepare_nics(p, at->promotes ? hostneeds_def(m, vm, at->host) : d, at->host,
	    m);
	connect_reload_snapshots(p, vm, at->host, d, m);
	connect_for_start(p, r, d, m);
	arena_free(&mem);
	return 0;
}

/* is_cut: earlier steps settle its migration, so only the job can check the start. */
static int
plan_start(struct plan *p, const struct action *a, const struct vm *vm, bool is_cut,
    const struct model *m, struct err *err)
{
	struct action where = *a;
	struct place at = { .host = MODEL_NONE, .kb = OBS_UNKNOWN };
	bool runs = is_cut || (vm->ncopies > 0 && !model_vm_stale(m, vm) &&
	    (vm->state != VM_DYING || !a->sworn));
	uint32_t first = (uint32_t)p->n, last;
	char instead[AUTOSTART_TEXT];
	struct request r;
	bool asks;

	/* With a domain that answers, the rules say what is there. */
	if (!runs || a->later) {
		if (a->kind == ACTION_RESTORE)
			where.host = restore_host(a, vm, m);
		if (choose(&at, p, &where, vm, m, err) != 0)
			return -1;
	} else {
		at.host = vm->host;
	}
	request_init(&r, a->kind == ACTION_START ? REQ_START : REQ_RESTORE);
	r.host = at.host;
	r.cluster = vm->cluster;
	r.uuid = vm->uuid;
	r.name = x_strdup(vm->name);
	r.boot_id = x_strdup(model_host(m, at.host)->facts.boot_id);
	r.arg = at.known != NULL ? conf_definition_path(model_conf(m), at.host,
	    at.known->path) : x_strdup(a->kind != ACTION_START ? a->arg :
	    at.path);
	r.value = at.kb;
	if (a->paused)
		r.flags |= REQUEST_PAUSED;
	if (a->other_disk)
		r.flags |= REQUEST_CHOSEN;
	r.flags |= action_oath(a);
	if (check_start(p, a, &r, m, err) != 0) {
		request_free(&r);
		return -1;
	}
	crm_route(&r, m);
	at.is_cut = is_cut;
	if (prepare(p, &r, a, &at, vm, m, err) != 0) {
		request_free(&r);
		return -1;
	}
	/* A host without its disks must not be left with its definition. A
	 * failover does not ask, as the probe objects to DRBD without its peer. */
	asks = at.known != NULL && !a->later && !a->dead &&
	    !(vm->defined && devreach_is_shared(m, vm, vm->def_host, at.host)) &&
	    comeback_ask_disks(p, m, vm, at.host, at.known);
	last = (uint32_t)p->n;
	if (runs && a->later)
		plan_add(p, &r, NULL);
	else if ((at.known != NULL ?
	    action_add_known(p, &r, at.known, vm, m, err) :
	    action_add(p, &r, NULL, m, err)) != 0) {
		plan_cut(p, first);
		return -1;
	}
	if (asks)
		plan_chain(p, first);
	for (uint32_t i = first; !asks && i < last; i++)
		plan_after(p, (uint32_t)p->n - 1, i);
	if (autostart_is_lost(p, m, vm, at.host))
		x_replace(&p->steps[p->n - 1].why,
		    autostart_instead(instead, m, vm->cluster, vm->name));
	plan_release(p, (uint32_t)p->n - 1, model_conf(m));
	return 0;
}

/* The start of a VM whose migration has lost a host. */
static int
plan_after_cut(struct plan *p, const struct action *a, const struct cutmove *cut,
    const struct model *m, struct err *err)
{
	uint32_t first = (uint32_t)p->n, settled = cutmove_plan(p, cut, m);
	uint32_t own = (uint32_t)p->n;
	struct action later = *a;

	if (cutmove_goes_on(cut))
		return 0;
	later.later = true;
	if (plan_start(p, &later, cut->vm, true, m, err) != 0) {
		plan_cut(p, first);
		return -1;
	}
	for (uint32_t i = own; i < p->n; i++)
		plan_behind(p, i, settled);
	return 0;
}

int
action_plan_start(struct plan *p, const struct action *a, const struct vm *vm,
    const struct model *m, struct err *err)
{
	struct cutmove cut;

	if (a->kind == ACTION_START && a->sworn && !a->paused &&
	    cutmove_of(&cut, m, vm) && !cutmove_defers_start(&cut) &&
	    (cut.cure != CUTMOVE_KEEP || !cutmove_goes_on(&cut)))
		return plan_after_cut(p, a, &cut, m, err);
	return plan_start(p, a, vm, false, m, err);
}

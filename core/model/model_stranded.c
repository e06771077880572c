/* What ran on a host that has been down since before this model began. The
 * journal may know, but it may be lost or old, and the records on the other
 * hosts are not. So a replica shows its VM on its source, a mirror shows it on
 * the lost Primary, and a VM that has since been promoted elsewhere is taken
 * off. */
#include <string.h>

#include "core/base/hash.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/mirror.h"
#include "core/model/model_priv.h"
#include "core/model/replication.h"
#include "core/model/wanted.h"

/* Xen's last domain ID. The stand-ins count down from it. */
enum { LAST_DOMID = 32751 };

/* The unreachable host whose disks this replica could replace; or MODEL_NONE.
 */
static uint32_t
lost_source(const struct model *m, const struct hostcopy *c)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm subject = copyindex_subject(name, m, c);
	uint32_t source =
	    c->def != NULL ? current_holder(m, &subject) : MODEL_NONE;
	struct replica r;

	if (source == MODEL_NONE || model_host(m, source)->link != LINK_DOWN ||
	    !replication_find(&r, m, &subject, c->host) || r.record != c)
		return MODEL_NONE;
	return source;
}

const struct def *
model_next_stranded(const struct model *m, uint32_t cluster, size_t *at,
    uint32_t *source)
{
	const struct hostcopy *c;
	bool any_down = false;

	FOR_EACH_HOST (h, m)
		any_down |= h->link == LINK_DOWN;
	while (any_down && (c = copyindex_next(m, NULL, at)) != NULL)
		if (model_host(m, c->host)->cluster == cluster &&
		    (*source = lost_source(m, c)) != MODEL_NONE)
			return c->def;
	return NULL;
}

static bool
is_unobserved(const struct host *h)
{
	return h->link == LINK_DOWN && (!h->seen || h->recalled);
}

/* Else the VM may run on a host that has not answered yet. */
static bool
has_heard_all(const struct model *m, uint32_t cluster)
{
	for (const struct host_node *h = m->hosts; h < m->hosts + m->nhosts;
	     h++)
		if (h->pub.cluster == cluster && h->defs == NULL &&
		    h->pub.link != LINK_DOWN && h->pub.link != LINK_REFUSED)
			return false;
	return true;
}

/* When a job last started the VM on that host, or moved it there; else 0. */
static int64_t
arrived_ms(const struct model *m, const struct vm *vm, const struct host *h)
{
	const struct notice *ran =
	    notice_find(m, NOTICE_STARTED, vm->cluster, vm->name);

	return ran != NULL && strcmp(ran->text, h->name) == 0 ?
	    notice_at_ms(ran) :
	    0;
}

/* Whether no host has shown the VM to this model. */
static bool
is_unseen(const struct model *m, const struct vm *vm)
{
	return vm->ncopies == 0 &&
	    (vm->seen_on == MODEL_NONE ||
		is_unobserved(model_host(m, vm->seen_on)));
}

/* Whether the VM, which ran on that host at that time, is missing since. A
 * later report or stop overrules that. */
static bool
is_missing(const struct model *m, const struct vm *vm, const struct host *h,
    int64_t ran_ms)
{
	const struct notice *stop =
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name);

	return ran_ms > 0 && is_unseen(m, vm) &&
	    (!h->seen || h->last_wall_ms < ran_ms) &&
	    (stop == NULL ||
		(notice_at_ms(stop) < ran_ms &&
		    notice_since_ms(m, ran_ms) != INT64_MAX));
}

/* When the VM is last known to have run on its replica's source; or 0. */
static int64_t
last_ran_ms(const struct model *m, const struct vm *vm,
    const struct hostcopy *c, const struct host *source)
{
	int64_t ms = arrived_ms(m, vm, source);
	struct replica newest;

	if (!replication_newest(&newest, m, vm) || newest.record != c)
		return 0;
	if (ms > c->r.ms)
		return ms;
	return c->r.running ? c->r.ms : 0;
}

/* A VM without a UUID needs one for the journal, and for its lock on a host.
 * Each process must give it the same, whichever other VMs it finds there. */
static struct uuid
stand_in_uuid(const struct vm *vm)
{
	struct uuid u = { "by name" };
	uint64_t hash = hash_more(HASH_START, vm->name, strlen(vm->name));

	for (size_t i = 0; i < sizeof hash; i++)
		u.b[8 + i] = (uint8_t)(hash >> (8 * i));
	return u;
}

static void
seat(struct model *m, struct host_node *h, const struct vm *vm,
    const struct def *def)
{
	struct obs_dom d;

	obs_dom_init(&d);
	d.domid = LAST_DOMID - (uint32_t)h->nseats;
	d.uuid = uuid_is_nil(&vm->uuid) ? stand_in_uuid(vm) : vm->uuid;
	d.name = vm->name;
	d.type = def->type;
	d.flags = DOM_BLOCKED;
	d.vcpus = def->vcpus;
	d.vcpus_max = def->vcpus_max;
	d.mem_kb = def->mem_kb;
	d.maxmem_kb = def->maxmem_kb;
	model_seat(m, h, &d);
}

static void
add_replicated(struct model *m, const struct hostcopy *c)
{
	uint32_t source = lost_source(m, c);
	struct host_node *h = source != MODEL_NONE ? &m->hosts[source] : NULL;
	const struct vm *vm;

	if (h == NULL || !is_unobserved(&h->pub) ||
	    !has_heard_all(m, h->pub.cluster))
		return;
	if (copyindex_owner(m, c) == NULL) {
		m->stale_defs[h->pub.cluster] = true;
		model_settle_defs(m);
	}
	vm = copyindex_owner(m, c);
	if (vm != NULL &&
	    is_missing(m, vm, &h->pub, last_ran_ms(m, vm, c, &h->pub)))
		seat(m, h, vm, c->def);
}

/* Without a UUID, it may have gone on as a namesake, and the peer reports its
 * own promotion only seconds later. */
static bool
was_primary(const struct model *m, const struct vm *vm, const struct host *h)
{
	for (const struct vm *x = NULL; (x = model_vm_named(m, vm, x)) != NULL;)
		if (!is_unseen(m, x))
			return false;
	return mirror_last_role(m, vm, h->id) == MIRROR_PRIMARY &&
	    !wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR);
}

/* Whether a job has brought it there. Without a report of that host, only the
 * VMs count that another host could start. A simulated host has no past. */
static bool
has_arrived(const struct model *m, const struct vm *vm, const struct host *h)
{
	if (!is_missing(m, vm, h, arrived_ms(m, vm, h)) ||
	    mirror_last_role(m, vm, h->id) == MIRROR_SECONDARY)
		return false;
	return h->seen ||
	    (m->conf->hosts[h->id].transport != TRANSPORT_SIM && vm->defined &&
		devreach_is_shared(m, vm, h->id, vm->def_host));
}

/* The VMs without replicas. */
static void
add_arrived(struct model *m, struct host_node *h)
{
	FOR_EACH_VM (vm, m) {
		const struct def *d;

		if (vm->cluster == h->pub.cluster &&
		    (was_primary(m, vm, &h->pub) ||
			(has_arrived(m, vm, &h->pub) &&
			    current_holder(m, vm) == MODEL_NONE)) &&
		    (d = def_of_vm(m, vm, MODEL_NONE)) != NULL)
			seat(m, h, vm, d);
	}
}

/* Whether the VM has gone on elsewhere since that host was last heard of. */
static bool
has_moved_on(const struct model *m, const struct vm *vm, const struct host *h)
{
	const struct notice *ran =
	    notice_find(m, NOTICE_RAN, vm->cluster, vm->name);
	const struct hostcopy *top = current_newest(m, vm);
	uint32_t holder = current_holder(m, vm);

	if (holder == h->id || mirror_last_role(m, vm, h->id) == MIRROR_PRIMARY)
		return false;
	if (top != NULL && top->r.role == COPYRECORD_GONE &&
	    copyrecord_has(&top->r.overruled, h->name))
		return true;
	if (holder != MODEL_NONE && !devreach_is_shared(m, vm, holder, h->id))
		return true;
	for (size_t i = 0; i < vm->ncopies; i++)
		if (vm->copies[i].host != h->id &&
		    model_host(m, vm->copies[i].host)->recalled &&
		    model_host(m, vm->copies[i].host)->last_wall_ms >
			h->last_wall_ms)
			return true;
	return ran != NULL && strcmp(ran->text, h->name) != 0 &&
	    conf_find_host(m->conf, ran->text) != CONF_NO_HOST &&
	    notice_at_ms(ran) > h->last_wall_ms;
}

/* Whether a job may have left its disks on that host half changed, and it has a
 * replica from before. */
static bool
is_torn_on(const struct model *m, const struct vm *vm, const struct host *h)
{
	struct replica r;
	struct wanted w;

	return vm->ncopies == 0 && wanted_find(&w, m, vm) && w.host == h->id &&
	    w.state == WANTED_TORN && current_holder(m, vm) == h->id &&
	    wanted_is_stopped_as(m, vm, NOTICE_INTERRUPTED) &&
	    replication_newest(&r, m, vm) && r.record != NULL &&
	    r.record->r.ms < w.since_ms;
}

/* A job's record has no domain. It names the host whose loss has held the start
 * up, and that need not have the VM's disks. */
static bool
has_disks_elsewhere(const struct model *m, const struct vm *vm,
    const struct wanted *w)
{
	uint32_t origin = devreach_origin(m, vm);

	return w->domid == 0 && origin < model_nhosts(m) &&
	    !devreach_is_shared(m, vm, origin, w->host);
}

/* Whether the VM should run, and ran there last. The host's last report lacks
 * it if it came too early, or during the host's shutdown. */
static bool
is_wanted_on(const struct model *m, const struct vm *vm, const struct host *h)
{
	struct wanted w;

	return vm->ncopies == 0 && wanted_find(&w, m, vm) && w.host == h->id &&
	    (w.state == WANTED_RUNNING || w.state == WANTED_LOST) &&
	    (vm->conf == NULL || vm->conf->autostart != TRI_NO) &&
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) == NULL &&
	    (vm->seen_on == MODEL_NONE || vm->seen_on == h->id) &&
	    !has_moved_on(m, vm, h) && !has_disks_elsewhere(m, vm, &w);
}

static void
add_wanted(struct model *m, struct host_node *h)
{
	FOR_EACH_VM (vm, m) {
		const struct def *d;

		if ((is_torn_on(m, vm, &h->pub) ||
			(h->pub.seen && is_wanted_on(m, vm, &h->pub))) &&
		    (d = def_of_vm(m, vm, MODEL_NONE)) != NULL)
			seat(m, h, vm, d);
	}
}

static bool
has_later_self(const struct model *m, const struct vm_node *v)
{
	const struct vm_node *w =
	    vmindex_by_name(&m->vms, v->vm.cluster, v->vm.name);

	while (w != NULL && (w == v || !w->vm.new_uuid))
		w = vmindex_next_by_name(w);
	return w != NULL;
}

/* The host with its disks, else the one where the operator has stopped it; or
 * MODEL_NONE. */
static uint32_t
resting_host(const struct model *m, const struct vm *vm)
{
	const struct notice *ran =
	    notice_find(m, NOTICE_RAN, vm->cluster, vm->name);
	uint32_t host = current_holder(m, vm);

	if (host != MODEL_NONE || ran == NULL ||
	    !wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR))
		return host;
	host = conf_find_host(m->conf, ran->text);
	return host != CONF_NO_HOST ? host : MODEL_NONE;
}

/* It has not just vanished if that host shows it as stopped.
 * Without a UUID, it has gone on as a namesake. */
static void
take_off(struct model *m, struct host_node *h, struct vm_node *v)
{
	model_take_from(m, h, v);
	if (v->vm.ncopies == 0 && has_later_self(m, v)) {
		model_remove_vm(m, v);
	} else if (v->vm.state == VM_GONE && model_keeps_dormant(m, v) &&
	    model_has_fresh_defs(m, resting_host(m, &v->vm))) {
		model_set_state(m, &v->vm, VM_DORMANT);
		v->vm.host = resting_host(m, &v->vm);
	}
}

static void
drop_moved(struct model *m, struct host_node *h)
{
	for (size_t i = 0; i < h->nseats;)
		if (has_moved_on(m, &h->seats[i].vm->vm, &h->pub))
			take_off(m, h, h->seats[i].vm);
		else
			i++;
}

void
model_settle_stranded(struct model *m)
{
	const struct hostcopy *c;
	bool any = false;

	if (m->stranded_generation == m->generation)
		return;
	for (struct host_node *h = m->hosts; h < m->hosts + m->nhosts; h++)
		if (is_unobserved(&h->pub)) {
			drop_moved(m, h);
			any |= has_heard_all(m, h->pub.cluster);
		}
	for (size_t at = 0; any && (c = copyindex_next(m, NULL, &at)) != NULL;)
		if (c->def != NULL)
			add_replicated(m, c);
	for (struct host_node *h = m->hosts; h < m->hosts + m->nhosts; h++) {
		if (!is_unobserved(&h->pub) ||
		    !has_heard_all(m, h->pub.cluster))
			continue;
		add_arrived(m, h);
		if (!host_kept_empty(&h->pub))
			add_wanted(m, h);
	}
	m->stranded_generation = m->generation;
}

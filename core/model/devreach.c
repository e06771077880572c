/* Whether a host has a VM's own disks, and its bridges. It uses only what the
 * observers report anyway, so it also holds once the VM's host is dead. */
#include "core/model/devreach.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/config/poolkind.h"
#include "core/model/bridge.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/diskid.h"
#include "core/model/hostbound.h"
#include "core/model/hostneeds.h"
#include "core/model/hostshare.h"
#include "core/model/mirror.h"
#include "core/model/replication.h"
#include "core/model/thinhealth.h"
#include "core/model/wanted.h"

static bool
is_declared(const struct conf *conf, const struct diskid *id)
{
	return globs_match(conf->clusters[id->host->cluster].shared_paths,
	    id->name);
}

static bool
has_group(const struct model *m, uint32_t host, const struct diskid *id)
{
	return nameindex_has(mentions_of_group(m, id->id), host);
}

/* Of one path on two hosts: whether it names network storage. */
static bool
is_remote(const struct obs_disk *d)
{
	char path[DISK_PATH_MAX];

	return !diskspec_path(path, d) || diskspec_is_iscsi(path);
}

static bool
is_written(const struct obs_disk *d)
{
	return !d->readonly && d->target != NULL;
}

/* The disk of another definition that takes the place of d. def may be NULL. */
static const struct obs_disk *
counterpart(const struct def *def, const struct obs_disk *d)
{
	const struct obs_disk *same_path = NULL;

	for (size_t i = 0; def != NULL && i < def->ndisks; i++) {
		const struct obs_disk *o = &def->disks[i];

		if (o->target == NULL)
			continue;
		if (o->vdev != NULL && d->vdev != NULL &&
		    strcmp(o->vdev, d->vdev) == 0)
			return o;
		if (d->target != NULL && strcmp(o->target, d->target) == 0)
			same_path = o;
	}
	return same_path;
}

/* A disk that a writes to and b lacks; or NULL. */
static const struct obs_disk *
find_unpaired(const struct def *a, const struct def *b)
{
	for (size_t i = 0; i < a->ndisks; i++)
		if (is_written(&a->disks[i]) &&
		    counterpart(b, &a->disks[i]) == NULL)
			return &a->disks[i];
	return NULL;
}

/* A host starts a VM from its own definition, which may be an old one. */
static bool
lists_other_disks(const struct def *own, const struct def *there,
    const char *host, struct err *why)
{
	const struct obs_disk *lacking = find_unpaired(own, there);
	const struct obs_disk *extra = find_unpaired(there, own);

	if (lacking == NULL && extra == NULL)
		return false;
	err_set(why, ERR_REFUSED,
	    "its definition on %.64s %s %.200s; replace that definition with "
	    "def copy",
	    host, extra != NULL ? "has the other disk" : "lacks the disk",
	    (extra != NULL ? extra : lacking)->target);
	return true;
}

/* By the journal, whose line for a volume has its path, size and thin pool. */
static bool
was_thin(const struct model *m, const struct diskid *id)
{
	const struct notice *n =
	    notice_find(m, NOTICE_DISKS, id->host->cluster, id->host->name);
	size_t length = strlen(id->name);

	for (const char *s = n != NULL ? n->text : ""; *s != '\0';
	     s += strspn(s, "\n")) {
		if (strncmp(s, id->name, length) == 0 && s[length] == '\t') {
			s += length + 1;
			s += strspn(s, "0123456789");
			return s[0] == '\t' && s[1] != '\t';
		}
		s += strcspn(s, "\n");
	}
	return false;
}

/* The location of a thin pool is GROUP/POOL. */
static bool
declares_thin_pool(const struct conf *conf, const struct diskid *id)
{
	char prefix[DISK_PATH_MAX];

	for (const struct conf_pool *p = conf->pools;
	     p < conf->pools + conf->npools; p++) {
		snprintf(prefix, sizeof prefix, "/dev/%.*s/",
		    (int)strcspn(p->location, "/"), p->location);
		if (poolkind_of(p)->nested &&
		    strncmp(id->name, prefix, strlen(prefix)) == 0)
			return true;
	}
	return false;
}

/* No two hosts can share a thin pool or a ZFS pool. */
static bool
is_local(const struct model *m, const struct vm *vm, const struct diskid *id)
{
	const struct hostcopy *record = copyindex_on(m, vm, id->host->id);

	return (record != NULL && copyrecord_has(&record->r.disks, id->name)) ||
	    pooldriver_of(id->name)->exclusive ||
	    thinhealth_count(m, id->host->id, id->name).all > 0 ||
	    declares_thin_pool(model_conf(m), id) || was_thin(m, id);
}

static enum devreach
compare(const struct model *m, const struct vm *vm, const struct obs_disk *d,
    uint32_t from, const struct obs_disk *other, uint32_t to, struct err *why)
{
	struct diskid own, there;
	enum disk_match match;

	diskid_of(&own, m, from, d);
	diskid_of(&there, m, to, other != NULL ? other : d);
	match = diskid_match(model_conf(m), &own, &there);
	if (match == DISK_SAME)
		return DEVREACH_SAME;
	if (match == DISK_DIFFERENT && own.id[0] != '\0' &&
	    there.id[0] != '\0') {
		err_set(why, ERR_REFUSED,
		    "%.200s on %.64s is not the same volume as on %.64s",
		    there.name, there.host->name, own.host->name);
		return DEVREACH_OTHER;
	}
	/* A snapshot deactivates a shared volume on the other hosts. */
	if (there.id[0] == '\0' &&
	    hostsetup_get(model_setup(m, from), "snapshot", own.name) != NULL &&
	    (is_declared(model_conf(m), &own) || has_group(m, to, &own))) {
		/* A start activates it, once that host is known to be off. */
		if (own.host->health != HOST_LIVE &&
		    strcmp(own.name, there.name) == 0)
			return DEVREACH_SAME;
		err_set(why, ERR_REFUSED,
		    "its disk %.200s has a snapshot, and is not active on "
		    "%.64s",
		    own.name, there.host->name);
		err_because(why, BECAUSE_HAS_SNAPSHOT);
		return DEVREACH_UNKNOWN;
	}
	/* A host may die before it has identified a new disk. */
	if (match == DISK_SAME_PATH && own.id[0] == '\0' &&
	    own.host->health != HOST_LIVE && has_group(m, from, &there))
		return DEVREACH_SAME;
	/* A host identifies only the disks that its own definitions name. */
	if ((is_declared(model_conf(m), &own) &&
		strcmp(own.name, there.name) == 0) ||
	    (match == DISK_SAME_PATH && is_remote(d)) ||
	    (other == NULL && has_group(m, to, &own)))
		return DEVREACH_SAME;
	if (why != NULL && replication_find(&(struct replica){ 0 }, m, vm, to))
		err_set(why, ERR_REFUSED,
		    "its disk %.200s is local to %.64s, and %.64s has only a "
		    "replica",
		    own.name, own.host->name, there.host->name);
	else if (is_local(m, vm, &own))
		err_set(why, ERR_REFUSED,
		    "its disk %.200s is local to %.64s, and %.64s has no "
		    "replica; see xendeck replicate --help",
		    own.name, own.host->name, there.host->name);
	else
		err_set(why, ERR_REFUSED,
		    "cannot verify that %.64s has its disk %.200s; if all "
		    "hosts share that disk, list it in shared_paths",
		    there.host->name, own.name);
	return DEVREACH_UNKNOWN;
}

/* The definition comes first, as xl may list a running VM's disks by other
 * names, or not yet. */
static struct def
devices_on(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct def *d = def_of_vm(m, vm, host);
	struct replica r;

	if (d != NULL)
		return *d;
	if (vm->detail.ndisks == 0 &&
	    (d = def_of_vm(m, vm, MODEL_NONE)) != NULL)
		return *d;
	if (vm->detail.ndisks == 0 && current_newest(m, vm) != NULL &&
	    replication_newest(&r, m, vm) && r.record != NULL &&
	    r.record->def != NULL)
		return *r.record->def;
	return (struct def){ .disks = vm->detail.disks,
		.ndisks = vm->detail.ndisks,
		.nics = vm->detail.nics,
		.nnics = vm->detail.nnics };
}

static enum devreach
reach_from(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t host, struct err *why)
{
	enum devreach worst = DEVREACH_SAME;
	struct arena a = { NULL };
	const struct def *def;
	struct def own;

	/* The simulator reports no set-up, and all its disks are shared. */
	if (from == host ||
	    (model_setup(m, from)->text == NULL &&
		model_setup(m, host)->text == NULL))
		return DEVREACH_SAME;
	own = devices_on(m, vm, from);
	def = def_of_vm(m, vm, host);
	for (size_t i = 0; i < own.ndisks; i++) {
		const struct obs_disk *d = &own.disks[i];
		struct err err = { 0 };
		enum devreach reach = !is_written(d) ?
		    DEVREACH_SAME :
		    compare(m, vm, d, from, counterpart(def, d), host,
			why != NULL ? &err : NULL);

		if (reach > worst) {
			worst = reach;
			err_set(why, ERR_REFUSED, "%s", err.msg);
			err_because(why, err.reason);
		}
	}
	/* A start first writes the changes that the host has missed. */
	if (worst == DEVREACH_SAME && def != NULL &&
	    lists_other_disks(&own, defpending_def(&a, m, vm, host),
		model_host(m, host)->name, why))
		worst = DEVREACH_UNKNOWN;
	arena_free(&a);
	return worst;
}

bool
devreach_is_shared(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t host)
{
	return from == host ||
	    ((def_of_vm(m, vm, from) != NULL ||
		 def_of_vm(m, vm, host) != NULL) &&
		reach_from(m, vm, from, host, NULL) == DEVREACH_SAME);
}

/* Of a VM that nobody has seen running: whether the hosts that define it differ
 * at least so much. */
static bool
is_ambiguous(const struct model *m, const struct vm *vm, uint32_t host,
    enum devreach least)
{
	if (!vm->defined)
		return false;
	if (host != vm->def_host)
		return reach_from(m, vm, vm->def_host, host, NULL) >= least;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == vm->cluster &&
		    def_of_vm(m, vm, i) != NULL &&
		    reach_from(m, vm, host, i, NULL) >= least)
			return true;
	return false;
}

/* The journal's word is about a deleted namesake if that host answers and does
 * not define the VM. */
static uint32_t
last_host_of(const struct model *m, const struct vm *vm)
{
	const struct notice *n;
	struct wanted w;
	uint32_t host;

	if (vm->ncopies > 0)
		return vm->host;
	if (vm->seen_on != MODEL_NONE)
		return vm->seen_on;
	n = notice_find(m, NOTICE_RAN, vm->cluster, vm->name);
	host =
	    n != NULL ? conf_find_host(model_conf(m), n->text) : CONF_NO_HOST;
	if (host != CONF_NO_HOST &&
	    (model_host(m, host)->health != HOST_LIVE ||
		def_of_vm(m, vm, host) != NULL))
		return host;
	/* One that xendomains has started may have no other record. */
	if (wanted_find(&w, m, vm) && w.state == WANTED_HALTED &&
	    w.host != MODEL_NONE && def_of_vm(m, vm, w.host) != NULL)
		return w.host;
	return vm->home;
}

uint32_t
devreach_origin(const struct model *m, const struct vm *vm)
{
	uint32_t host, successor;

	if (vm->ncopies > 0 && !model_vm_stale(m, vm) &&
	    vm_main(vm)->role != COPY_INCOMING)
		return vm->host;
	if ((host = current_holder(m, vm)) != MODEL_NONE)
		return host;
	host = last_host_of(m, vm);
	successor = current_successor(m, vm, host);
	return successor != MODEL_NONE ? successor : host;
}

/* Whether it has all disks of `own` that can be written, and another one. */
static bool
has_more_disks(const struct def *other, const struct def *own)
{
	bool more = false;

	for (size_t i = 0; i < own->ndisks; i++) {
		const struct obs_disk *d = &own->disks[i];
		const struct obs_disk *same = counterpart(other, d);

		if (is_written(d) &&
		    (same == NULL || !is_written(same) ||
			strcmp(same->target, d->target) != 0))
			return false;
	}
	for (size_t i = 0; i < other->ndisks; i++)
		more |= is_written(&other->disks[i]) &&
		    counterpart(own, &other->disks[i]) == NULL;
	return more;
}

int
devreach_check_complete(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err)
{
	const struct def *own = def_of_vm(m, vm, host);
	uint32_t origin = devreach_origin(m, vm);
	const char *name = model_host(m, host)->name;

	if (own == NULL || origin == host || defpending_is(m, vm, host))
		return 0;
	FOR_EACH_HOST (h, m) {
		const struct def *other = def_of_vm(m, vm, h->id);

		if (other != NULL && h->cluster == vm->cluster &&
		    h->health == HOST_LIVE &&
		    (h->id == origin || vm->ncopies == 0) &&
		    !defpending_is(m, vm, h->id) && has_more_disks(other, own))
			return err_set(err, ERR_REFUSED,
			    "the definition of %.64s on %.64s lacks a disk "
			    "that "
			    "it has on %.64s. If it needs that disk, run: "
			    "xendeck "
			    "def copy %.64s --from %.64s --to %.64s",
			    vm->name, name, h->name, vm->name, h->name, name);
	}
	return 0;
}

/* A VM without disks needs the notice from its first failover on, to overrule
 * the dead host's last report. */
static bool
was_stranded_without_disks(const struct model *m, const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, MODEL_NONE);

	if (d == NULL || d->ndisks > 0)
		return false;
	for (size_t i = 0; i < vm->ncopies; i++)
		if (model_host(m, vm->copies[i].host)->health != HOST_LIVE)
			return true;
	return notice_find(m, NOTICE_RAN, vm->cluster, vm->name) != NULL;
}

void
devreach_note(const struct model *m, const struct vm *vm, uint32_t host,
    const struct notice_sink *to)
{
	if (devices_on(m, vm, host).ndisks > 0 ||
	    was_stranded_without_disks(m, vm))
		notice_keep(m,
		    (struct notice){ .kind = NOTICE_RAN,
			.cluster = vm->cluster,
			.name = vm->name,
			.text = model_host(m, host)->name },
		    to);
}

void
devreach_note_start(const struct model *m, const struct vm *vm, uint32_t host,
    const struct notice_sink *to)
{
	if (devices_on(m, vm, host).ndisks > 0)
		to->put(to->arg,
		    &(struct notice){ NOTICE_STARTED, vm->cluster, vm->name,
			model_host(m, host)->name,
			model_wall_ms(m) + NOTICE_LASTING_MS });
}

/* The other hosts' definitions may have missed a change. */
static bool
is_tied(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why)
{
	struct def d;

	if (vm->defined && !vm->pinned && model_conf(m)->nnetworks == 0)
		return false;
	d = devices_on(m, vm, vm->defined ? vm->def_host : host);
	return hostbound_check(m, &d, host, why) != 0 &&
	    vm_copy_on(vm, host) == NULL;
}

static bool
lacks_bridge(const struct model *m, const struct vm *vm, uint32_t host,
    const struct devreach_scan *stranger, struct err *why)
{
	struct hostneed n;
	struct def d;

	if (hostsetup_get(model_setup(m, host), "link", NULL) == NULL ||
	    vm_copy_on(vm, host) != NULL)
		return false;
	d = stranger != NULL ? stranger->devices : devices_on(m, vm, host);
	FOR_EACH_NEED (&n, m, &d, host)
		if (n.nic == NULL)
			break;
		else if ((n.need.kind == NEED_BRIDGE ||
			     n.need.kind == NEED_VLAN) &&
		    hostneeds_judge(&n, host, why) == NEED_MISSING)
			return true;
	return false;
}

/* --- Its other needs, and the state of a replica --- */

/* A doubt withdraws the promise of a failover, but prevents no attempt. */
static bool
doubts_count(const struct model *m, const struct vm *vm)
{
	return vm->ncopies > 0 && !model_vm_stale(m, vm);
}

/* A start activates a shared volume, or connects to it. */
static bool
lacks_disk(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t host, const char *path)
{
	struct diskid id;

	if (!str_begins(path, "/dev/"))
		return true;
	diskid_of(&id, m, from, &(struct obs_disk){ .target = path });
	if (is_declared(model_conf(m), &id) || has_group(m, host, &id) ||
	    diskspec_is_iscsi(path) || diskspec_is_drbd(path))
		return false;
	return is_local(m, vm, &id) || doubts_count(m, vm);
}

/* Whether a missing need rules the host out. A failover leaves a CD out, and a
 * guest without forwarding at least runs. */
static bool
is_vital(const struct hostneed *n, const struct vm *vm, uint32_t from)
{
	if (n->need.kind == NEED_DISK)
		return lacks_disk(n->m, vm, from, n->host, n->need.path);
	if (n->need.kind == NEED_FORWARDING)
		return doubts_count(n->m, vm) &&
		    hostneeds_judge(n, from, NULL) != NEED_MISSING;
	if (needs_is_worth_trying(&n->need))
		return !model_host_silent(n->m, from);
	return n->need.kind != NEED_CD;
}

static bool
uses_bridge(const struct model *m, const struct vm *vm, const char *bridge)
{
	char name[DISK_PATH_MAX];

	for (size_t i = 0; i < vm->detail.nnics; i++)
		if (!bridge_name(name, m, vm->host, &vm->detail.nics[i]) ||
		    strcmp(name, bridge) == 0)
			return true;
	return false;
}

/* Whether an unknown need withdraws the promise. It does if the VM's own host
 * can tell, as the other one could then tell too. The agent does not look for
 * files on file servers, and an address is rarely on two hosts. */
static bool
is_doubtful(const struct hostneed *n, const struct vm *vm, uint32_t from,
    bool has_def)
{
	if (n->need.kind == NEED_BRIDGE)
		return vm->detail.nnics > 0 && hostneeds_is_unlisted(n) &&
		    !uses_bridge(n->m, vm, n->need.path);
	if (n->need.kind == NEED_VLAN || n->need.kind == NEED_ACCEPTANCE ||
	    n->need.kind == NEED_HVM || (has_def && needs_is_file(&n->need)))
		return false;
	return n->need.kind == NEED_ADDRESS ||
	    hostneeds_judge(n, from, NULL) == NEED_PRESENT;
}

static void
explain_doubt(struct err *why, const struct hostneed *n, const struct vm *vm,
    uint32_t from, bool has_def)
{
	const char *name = model_host(n->m, n->host)->name;

	if (has_def)
		err_set(why, ERR_REFUSED,
		    "cannot verify that %.64s has its %s %.200s", name,
		    needs_noun(&n->need), n->need.path);
	else
		err_set(why, ERR_REFUSED,
		    "cannot verify that %.64s has its %s %.200s; run: xendeck "
		    "def copy %.64s --from %.64s --to %.64s",
		    name, needs_noun(&n->need), n->need.path, vm->name,
		    model_host(n->m, from)->name, name);
}

static bool
lacks_need(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t host, const struct devreach_scan *stranger, struct err *why)
{
	const struct def *there =
	    stranger != NULL ? NULL : hostneeds_def(m, vm, host);
	const struct def *d = stranger != NULL ? stranger->def : there;
	const bool doubts = doubts_count(m, vm);
	struct hostneed n;
	struct err missing;

	if (d == NULL && (d = def_of_vm(m, vm, from)) == NULL)
		return false;
	FOR_EACH_NEED (&n, m, d, host) {
		enum need_state state =
		    hostneeds_judge(&n, host, why != NULL ? &missing : NULL);

		if (state == NEED_MISSING && is_vital(&n, vm, from)) {
			if (why != NULL)
				*why = missing;
			return true;
		}
		if (state == NEED_UNKNOWN && doubts &&
		    is_doubtful(&n, vm, from, there != NULL)) {
			explain_doubt(why, &n, vm, from, there != NULL);
			return true;
		}
	}
	return doubts && model_setup(m, from)->text != NULL &&
	    model_setup(m, host)->text != NULL &&
	    hostneeds_check_defaults(m, d, from, host, why) != 0;
}

bool
devreach_is_orphaned(const struct model *m, const struct vm *vm)
{
	return model_host_silent(m, devreach_origin(m, vm));
}

bool
devreach_is_last_resort(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *why)
{
	uint32_t from = devreach_origin(m, vm);
	const struct def *d;
	struct hostneed n;

	if (from == host || !model_host_silent(m, from))
		return false;
	if ((d = hostneeds_def(m, vm, host)) == NULL)
		d = def_of_vm(m, vm, from);
	FOR_EACH_NEED (&n, m, d, host)
		if (needs_is_worth_trying(&n.need) &&
		    hostneeds_judge(&n, host, why) == NEED_MISSING)
			return true;
	return false;
}

/* xl would hang or fail. Where the data is, the files in an unmounted folder
 * may be the ones that the VM has always used. */
static bool
lacks_share(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t host, struct err *why)
{
	struct def d;

	if (hostsetup_get(model_setup(m, host), "share", NULL) == NULL ||
	    vm_copy_on(vm, host) != NULL)
		return false;
	d = devices_on(m, vm, host);
	for (size_t i = 0; i < d.ndisks; i++) {
		struct obs_disk disk = d.disks[i];

		disk.readonly |= from == host || from >= model_nhosts(m);
		if (hostshare_check_disk(m, host, &disk, why) != 0) {
			err_because(why, BECAUSE_POOL_UNUSABLE);
			return true;
		}
	}
	return false;
}

/* The VM can migrate to that host, but its disk would be lost with its own. */
static bool
is_served_by_origin(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t host, struct err *why)
{
	struct diskid own, there;
	struct def d;

	if (hostsetup_get(model_setup(m, host), "nfs", NULL) == NULL ||
	    vm_copy_on(vm, host) != NULL)
		return false;
	d = devices_on(m, vm, from);
	for (const struct obs_disk *o = d.disks; o < d.disks + d.ndisks; o++) {
		const struct obs_disk *other =
		    counterpart(def_of_vm(m, vm, host), o);

		if (!is_written(o))
			continue;
		diskid_of(&own, m, from, o);
		diskid_of(&there, m, host, other != NULL ? other : o);
		if (diskid_is_served_by(model_conf(m), &there, &own)) {
			err_set(why, ERR_REFUSED,
			    "%.64s is the file server of its disk %.200s",
			    own.host->name, own.name);
			return true;
		}
	}
	return false;
}

/* The path of a volume does not tell which pool of its group it is in. */
static bool
is_pool_full(const struct model *m, const struct vm *vm, uint32_t host,
    const char *path)
{
	struct diskid id;
	struct thincount thin;

	diskid_of(&id, m, host, &(struct obs_disk){ .target = path });
	thin = thinhealth_count(m, host, id.name);
	return thin.full > 0 && (doubts_count(m, vm) || thin.full == thin.all);
}

/* "full" or "suspended"; or NULL. */
static const char *
zfs_fault(const struct model *m, uint32_t host, const char *path)
{
	const struct hostsetup *setup = model_setup(m, host);
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(setup, "zfs", NULL, f)) != NULL)
		if (str_begins(path, f->key))
			return f->value;
	return NULL;
}

static bool
is_replica_unusable(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);
	const char *name = model_host(m, host)->name;

	for (size_t i = 0; c != NULL && i < c->r.needs.n; i++) {
		const char *path = c->r.needs.v[i];

		if (!globs_match("/dev/*/replica.*..*", path))
			continue;
		if (hostneeds_lacks(m, host, path) && doubts_count(m, vm)) {
			err_set(why, ERR_REFUSED,
			    "its replica %.300s is missing or inactive on "
			    "%.64s",
			    path, name);
			return true;
		}
		if (doubts_count(m, vm) && zfs_fault(m, host, path) != NULL) {
			err_set(why, ERR_REFUSED,
			    "the ZFS pool of its replica on %.64s is %.20s; "
			    "extend or repair it",
			    name, zfs_fault(m, host, path));
			err_because(why, BECAUSE_POOL_UNUSABLE);
			return true;
		}
		if (is_pool_full(m, vm, host, path)) {
			err_set(why, ERR_REFUSED,
			    "the thin pool of its replica on %.64s is full or "
			    "has failed; extend or repair it",
			    name);
			err_because(why, BECAUSE_POOL_UNUSABLE);
			return true;
		}
	}
	return false;
}

/* --- Rehearsals, whose simulated devices are the same on all hosts --- */

int
devreach_record(struct buf *setup, const struct vm *vm, enum devreach reach,
    const char *why)
{
	return buf_printf(setup, "reach\t%s\t%d %s\n", vm->name, (int)reach,
	    why);
}

static enum devreach
recorded(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why)
{
	const char *s = hostsetup_get(model_setup(m, host), "reach", vm->name);

	if (s == NULL)
		return DEVREACH_SAME;
	err_set(why, ERR_REFUSED, "%s", s + 2);
	return (enum devreach)(s[0] - '0');
}

/* --- The result --- */

/* After a switch to a mirror that only this host has taken back. */
static bool
lacks_side(const struct model *m, const struct def *d, uint32_t host)
{
	char path[DISK_PATH_MAX];
	struct mirror_side s;

	return mirror_next_disk(path, d, &(size_t){ 0 }) &&
	    !mirror_side(&s, m, host, path);
}

/* Whether the disks that the host seems to share are only its replica. The VM
 * may have got other disks, which are shared, since the last round. */
static bool
is_only_replica(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);
	struct def own;

	if (c == NULL || c->r.mark[0] == '\0')
		return false;
	own = devices_on(m, vm, from);
	return def_of_vm(m, vm, MODEL_NONE) == NULL ||
	    copyindex_has_disk_of(c, &own) ||
	    (def_of_vm(m, vm, host) == NULL && lacks_side(m, &own, host));
}

static bool
has_replica(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t host, struct err *why)
{
	struct replica r;

	if (!replication_find(&r, m, vm, host) || r.source != from)
		return false;
	err_set(why, ERR_REFUSED, "%.64s has only a replica of its disks",
	    model_host(m, host)->name);
	return true;
}

/* No failover starts it while that copy runs. */
static bool
runs_outdated(const struct model *m, const struct vm *vm, struct err *why)
{
	for (size_t i = 0; vm->ncopies > 1 && i < vm->ncopies; i++) {
		const struct host *h = model_host(m, vm->copies[i].host);

		if (h->health == HOST_LIVE &&
		    current_successor(m, vm, h->id) != MODEL_NONE) {
			err_set(why, ERR_REFUSED,
			    "%.64s also runs it, on its outdated disks",
			    h->name);
			return true;
		}
	}
	return false;
}

static bool
is_defined_elsewhere(const struct model *m, const struct vm *vm, uint32_t host)
{
	return vm->defined && def_of_vm(m, vm, host) == NULL &&
	    model_host(m, vm->def_host)->health == HOST_LIVE;
}

/* A stopped VM has no use for a replica while its own host answers. `stranger`
 * is the scan if the host is one, and else NULL. */
static enum devreach
judge(const struct model *m, const struct vm *vm, bool runs, uint32_t host,
    const struct devreach_scan *stranger, struct err *why)
{
	uint32_t from;

	if (model_conf(m)->rehearsal)
		return recorded(m, vm, host, why);
	if (is_tied(m, vm, host, why))
		return DEVREACH_TIED;
	if (lacks_bridge(m, vm, host, stranger, why))
		return DEVREACH_NO_BRIDGE;
	if (stranger == NULL && current_check_superseded(m, vm, host, why) != 0)
		return DEVREACH_OTHER;
	if (runs_outdated(m, vm, why) && vm_copy_on(vm, host) == NULL)
		return DEVREACH_UNKNOWN;
	from = stranger != NULL ? stranger->origin : devreach_origin(m, vm);
	if (lacks_share(m, vm, from, host, why))
		return DEVREACH_INCOMPLETE;
	if (from < model_nhosts(m)) {
		enum devreach reach = stranger != NULL ?
		    stranger->last_reach :
		    reach_from(m, vm, from, host, why);

		if (reach == DEVREACH_SAME && runs &&
		    is_served_by_origin(m, vm, from, host, why))
			reach = DEVREACH_UNKNOWN;
		if (stranger == NULL &&
		    (reach != DEVREACH_SAME ||
			is_only_replica(m, vm, from, host)) &&
		    (runs || model_host(m, from)->health != HOST_LIVE) &&
		    has_replica(m, vm, from, host, why))
			reach = DEVREACH_REPLICA;
		if (reach == DEVREACH_REPLICA &&
		    is_replica_unusable(m, vm, host, why))
			return DEVREACH_INCOMPLETE;
		if (reach <= DEVREACH_REPLICA && from != host &&
		    lacks_need(m, vm, from, host, stranger, why))
			return DEVREACH_INCOMPLETE;
		return reach;
	}
	if (!is_ambiguous(m, vm, host, DEVREACH_OTHER))
		return is_defined_elsewhere(m, vm, host) ?
		    reach_from(m, vm, vm->def_host, host, why) :
		    DEVREACH_SAME;
	err_set(why, ERR_REFUSED,
	    "the hosts have different volumes by the name of its disk; give it "
	    "a home, or start it with --on HOST");
	return DEVREACH_AMBIGUOUS;
}

enum devreach
devreach_of(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why)
{
	return judge(m, vm, vm->ncopies > 0, host, NULL, why);
}

bool
devreach_is_safe(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why)
{
	if (devreach_origin(m, vm) < model_nhosts(m) ||
	    !is_ambiguous(m, vm, host, DEVREACH_UNKNOWN))
		return devreach_of(m, vm, host, why) == DEVREACH_SAME;
	err_set(why, ERR_REFUSED,
	    "cannot verify which host has its data; give it a home, or list "
	    "its disks in shared_paths if all hosts share them");
	return false;
}

/* --- One VM on many hosts --- */

/* False for a file, which depends on each host's mounts. */
static bool
scan_disk(struct devreach_scan *s, uint32_t from, const struct obs_disk *d)
{
	char path[DISK_PATH_MAX];
	struct diskid id;

	diskid_of(&id, s->m, from, d);
	if (s->ngroups == DEVREACH_SCAN_DISKS || !diskspec_path(path, d) ||
	    !str_begins(id.name, "/dev/") || !str_begins(id.real, "/dev/") ||
	    id.nfs != NULL)
		return false;
	mentions_of_path(&s->known, s->m, path);
	s->groups[s->ngroups++] = mentions_of_group(s->m, id.id);
	return true;
}

void
devreach_scan_begin(struct devreach_scan *s, const struct model *m,
    const struct vm *vm, bool forecast)
{
	enum { PAIR = 2 };
	uint32_t from = devreach_origin(m, vm);
	struct def own;

	*s = (struct devreach_scan){ m, vm, forecast || vm->ncopies > 0,
		.origin = from, .last_groups = UINT_MAX };
	if (model_nhosts(m) <= PAIR || model_conf(m)->rehearsal ||
	    from >= model_nhosts(m) || model_setup(m, from)->text == NULL ||
	    current_check_split(m, vm, NULL) != 0)
		return;
	s->known = mentions_of_vm(m, vm);
	hostfilter_add(&s->known, from);
	own = devices_on(m, vm, from);
	s->def = def_of_vm(m, vm, from);
	for (size_t i = 0; i < own.ndisks; i++)
		if (is_written(&own.disks[i]) &&
		    !scan_disk(s, from, &own.disks[i]))
			return;
	s->has_strangers = true;
}

/* Returns the scan, brought up to that host, if it is a stranger; else NULL. */
static const struct devreach_scan *
scan_stranger(struct devreach_scan *s, uint32_t host)
{
	unsigned groups = 0;

	if (!s->has_strangers || hostfilter_passes(&s->known, host) ||
	    model_host(s->m, host)->cluster != s->vm->cluster)
		return NULL;
	for (size_t i = 0; i < s->ngroups; i++)
		groups |= (unsigned)nameindex_has(s->groups[i], host) << i;
	if (s->last_groups == UINT_MAX)
		s->devices = devices_on(s->m, s->vm, host);
	if (groups != s->last_groups)
		s->last_reach = reach_from(s->m, s->vm, s->origin, host, NULL);
	s->last_groups = groups;
	return s;
}

enum devreach
devreach_scan_of(struct devreach_scan *s, uint32_t host, struct err *why)
{
	return judge(s->m, s->vm, s->runs, host,
	    why == NULL ? scan_stranger(s, host) : NULL, why);
}

bool
devreach_scan_rules_out(struct devreach_scan *s, uint32_t host)
{
	return scan_stranger(s, host) != NULL &&
	    s->last_reach > DEVREACH_INCOMPLETE &&
	    !lacks_share(s->m, s->vm, s->origin, host, NULL);
}

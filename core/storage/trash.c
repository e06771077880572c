/* Sets a VM aside, recovers it, or purges it. */
#include "core/storage/trash.h"

#include <assert.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/autostart.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/words.h"
#include "core/commands/unfinished.h"
#include "core/model/crash.h"
#include "core/model/defdiff.h"
#include "core/model/former.h"
#include "core/model/lost.h"
#include "core/model/pacemaker.h"
#include "core/model/unread.h"
#include "core/pools/asidelabel.h"
#include "core/pools/copies.h"
#include "core/pools/dependants.h"
#include "core/pools/diskmove.h"
#include "core/pools/marks.h"
#include "core/pools/mirrordrop.h"
#include "core/pools/replicate.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/pools/volplan.h"
#include "core/storage/aside.h"
#include "core/storage/storenews.h"

/* For each volume of the inventory. */
enum fate { FATE_STAYS, FATE_CHOSEN, FATE_GOES };

/* Observers ignore a definition with this suffix. */
static const char disabled[] = ".disabled";

bool
trash_holds(const struct volume *v)
{
	return fnmatch("deleted.*..*", v->name, 0) == 0 ||
	    fnmatch("replaced.*..*", v->name, 0) == 0;
}

/* A later VM whose disk has the same name must not inherit them. */
static int
delete_away_snapshots(struct task *t, struct buf *listed,
    const struct volume *v, const char *label, const struct model *m,
    struct err *err)
{
	char aside[DISK_PATH_MAX];

	for (const struct volume *s = NULL;
	     (s = snapaway_next(m, v, s)) != NULL;) {
		pool_aside_path(aside, s->path, "deleted", label);
		if (dependants_check_unused(m, s, err) != 0 ||
		    volplan_rename(t, listed, s, aside, m, err) != 0)
			return -1;
	}
	return 0;
}

static int
delete_disk(struct task *t, struct buf *listed, const struct vm *vm,
    const struct obs_disk *d, const char *label, const struct model *m,
    struct err *err)
{
	const struct volume *v = vmdisk_volume(m, t->host, d, NULL);
	const struct vm *other = v != NULL ? vmdisk_user(m, v, vm) : NULL;
	char aside[DISK_PATH_MAX];

	if (v == NULL || other != NULL) {
		buf_printf(listed, "\n  not %s, which is %s%s", d->target,
		    v == NULL ? "missing or in no pool" : "also used by ",
		    other != NULL ? other->name : "");
		return 0;
	}
	pool_aside_path(aside, v->path, "deleted", label);
	if (pool_permit(t, m, pool_of_volume(m, v), POOL_ALTERS, err) != 0 ||
	    delete_away_snapshots(t, listed, v, label, m, err) != 0)
		return -1;
	return volplan_rename(t, listed, v, aside, m, err);
}

static int
delete_definition(struct task *t, struct buf *listed, const struct def *d,
    uint32_t host, const char *label, const struct model *m, struct err *err)
{
	char aside[DISK_PATH_MAX], path[DISK_PATH_MAX + sizeof disabled];

	pool_aside_path(aside, d->path, "deleted", label);
	snprintf(path, sizeof path, "%s%s", aside, disabled);
	return volplan_rename(t, listed,
	    &(struct volume){ .host = host,
		.path = d->path,
		.name = strrchr(d->path, '/') + 1,
		.thin = "-" },
	    path, m, err);
}

/* Under a label of their own, so that `undelete` brings back only one copy. */
static int
delete_outdated(struct task *t, struct buf *listed, const struct vm *vm,
    uint32_t host, const struct model *m, struct err *err)
{
	const struct def *d = def_of_vm(m, vm, host);
	char label[DISKMOVE_LABEL], aside[DISK_PATH_MAX];
	const struct volume *v[OBS_DEVICES_MAX];
	size_t n = replicate_own_disks(v, m, vm, host);

	diskmove_label(label, m, vm->name, "lost");
	for (size_t i = 0; i < n; i++) {
		pool_aside_path(aside, v[i]->path, "deleted", label);
		if (volplan_rename(t, listed, v[i], aside, m, err) != 0)
			return -1;
	}
	if (d == NULL || def_is_another(d, vm))
		return 0;
	return delete_definition(t, listed, d, host, label, m, err);
}

static int
delete_definitions(struct task *t, struct buf *listed, const struct vm *vm,
    const char *label, const struct model *m, struct err *err)
{
	int rc = 0;

	for (uint32_t i = 0; rc == 0 && i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);
		const struct def *d = def_of_vm(m, vm, i);

		if (h->cluster != vm->cluster)
			continue;
		if (h->link != LINK_LIVE ||
		    inventory_of(m)->host_error[i] != NULL)
			buf_printf(listed,
			    "\n  not a definition on %s, which is unreachable",
			    h->name);
		else if (mirrordrop_is_due(vm, i, m))
			buf_printf(listed,
			    "\n  the old side of its mirror on %s", h->name);
		else if (replicate_must_demote(m, vm, i))
			rc = delete_outdated(t, listed, vm, i, m, err);
		else if (d != NULL)
			rc = delete_definition(t, listed, d, i, label, m, err);
	}
	return rc;
}

/* Whether it was deleted while a host with its outdated disks was away. */
static bool
is_only_outdated(const struct vm *vm, const struct model *m)
{
	uint32_t host;

	return vm->ncopies == 0 && current_holder(m, vm) == MODEL_NONE &&
	    current_check_split(m, vm, NULL) == 0 &&
	    current_successor(m, vm, vm->def_host) != MODEL_NONE &&
	    vmdisk_any_definition(&host, vm, m, NULL) == NULL;
}

/* After a failure, its renames are tried again before they are taken back. */
static void
settle_forward(struct task *t)
{
	char id[TASK_VALUE];

	for (size_t i = 0; i < t->n; i++)
		if (t->steps[i].phase == TASK_ASIDE) {
			STEP_NAME(id, t->steps[i].args.p, id);
			STEP_PUT(task_recovery(t, TASK_THEN_SETTLE),
			    .recovery.forward = ONE_TEXT(id));
		}
}

static int
set_aside(struct plan *p, struct buf *listed, const struct vm *vm, bool disks,
    const char *label, const struct model *m, struct err *err)
{
	static const struct def nothing;
	uint32_t host = vm->def_host;
	const struct def *d = is_only_outdated(vm, m) ?
	    &nothing :
	    vmdisk_definition(&host, vm, m, err);
	struct task t;
	int rc = 0;

	if (d == NULL)
		return -1;
	autostart_disable_all(p, m, vm);
	task_init(&t, p, model_conf(m), host);
	t.vm = vm->name;
	STEP_PUT(&t.args, .deletes = disks);
	if (disks && crash_is_logged(m, vm))
		STEP_PUT(&t.args, .name = vm->name);
	for (size_t i = 0; disks && rc == 0 && i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]))
			rc = delete_disk(&t, listed, vm, &d->disks[i], label, m,
			    err);
	if (rc == 0)
		rc = delete_definitions(&t, listed, vm, label, m, err);
	task_add(p, &t, "%s %s",
	    disks ? "delete" : "set aside the old definitions of", vm->name);
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster)
			mirrordrop_plan(p, vm, h->id, m);
	return rc;
}

void
trash_end_replication(struct plan *p, struct buf *listed, const struct vm *vm,
    const struct model *m)
{
	struct buf replicas = BUF_INIT(TASK_MAX);

	copies_plan_end(p, &replicas, m, vm);
	if (replicas.len > 0)
		buf_printf(listed, "\nIt destroys the replicas of %s:%s",
		    vm->name, replicas.p);
	buf_free(&replicas);
}

/* Without a listing, its disks would stay in use by no VM. */
static int
check_listed(const struct vm *vm, const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	char path[DISK_PATH_MAX];
	uint32_t host;
	const struct def *d = vmdisk_any_definition(&host, vm, m, NULL);
	const char *why = d != NULL ? inv->host_error[host] : NULL;

	for (size_t i = 0; d != NULL && why == NULL && i < d->ndisks; i++) {
		const struct unlisted *u = vmdisk_is_own(&d->disks[i]) &&
			vmdisk_path(path, &d->disks[i], NULL) == 0 ?
		    inventory_unlisted(inv, host, path) :
		    NULL;

		why = u != NULL ? u->why : NULL;
	}
	if (why == NULL)
		return 0;
	return err_set(err, ERR_UNREACHABLE,
	    "cannot list the disks of %s on %s: %s; see xendeck doctor",
	    vm->name, model_host(m, host)->name, why);
}

/* A replica that stays where it is becomes no point, and doctor would advise to
 * purge it. */
static int
check_last_copy(const struct vm *vm, const struct model *m, struct err *err)
{
	uint32_t host;
	const struct def *d = vmdisk_any_definition(&host, vm, m, NULL);
	const struct hostcopy *c = d != NULL ? copyindex_on(m, vm, host) : NULL;
	bool lacks_disk = false;

	for (size_t i = 0; c != NULL && i < c->r.disks.n; i++)
		lacks_disk |= pool_volume(m, host, c->r.disks.v[i]) == NULL;
	FOR_EACH_HOST (h, m)
		if (lacks_disk && inventory_of(m)->host_error[h->id] != NULL &&
		    copyrecord_peer(&c->r, h->name) != NULL)
			return err_set(err, ERR_UNREACHABLE,
			    "%s has lost a disk, and its replica on %s, which "
			    "is unreachable, may be the only copy. To give "
			    "that "
			    "up, run: xendeck replica delete %s --on %s",
			    vm->name, h->name, vm->name, h->name);
	return 0;
}

int
trash_delete(struct plan *p, struct buf *listed, const struct vm *vm,
    const struct model *m, struct err *err)
{
	const struct asidelabel label = asidelabel_of(vm, ASIDE_DELETE, m);
	uint32_t deleted;

	if ((!is_only_outdated(vm, m) &&
		vmdisk_check_stopped(vm, m, err) != 0) ||
	    pacemaker_check_unmanaged(m, vm->cluster, vm->name, err) != 0 ||
	    check_listed(vm, m, err) != 0 || check_last_copy(vm, m, err) != 0 ||
	    set_aside(p, listed, vm, true, label.timed, m, err) != 0)
		return -1;
	deleted = (uint32_t)p->n - 1;
	copies_plan_set_aside(p, listed, m, vm);
	plan_chain(p, 0);
	if (deleted < p->n)
		storenews_delete(p, deleted, vm, m);
	return 0;
}

int
trash_moved_definitions(struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err)
{
	const struct asidelabel label = asidelabel_of(vm, ASIDE_MOVE, m);
	struct buf unlisted = BUF_INIT(TASK_MAX);
	int rc;

	rc = set_aside(p, &unlisted, vm, false, label.timed, m, err);
	buf_free(&unlisted);
	return rc;
}

int
trash_moved_disk(struct task *t, const struct vm *vm, const struct volume *v,
    const struct model *m, struct err *err)
{
	const struct asidelabel label = asidelabel_of(vm, ASIDE_MOVE, m);
	char aside[DISK_PATH_MAX];

	pool_aside_path(aside, v->path, "deleted", label.timed);
	if (pool_permit(t, m, pool_of_volume(m, v), POOL_ALTERS, err) != 0)
		return -1;
	return volplan_rename(t, NULL, v, aside, m, err);
}

int
trash_moved_disks(struct plan *p, const struct vm *vm,
    const struct volume *const *v, size_t n, const struct model *m,
    struct err *err)
{
	struct task t;
	int rc = 0;

	if (n == 0)
		return 0;
	task_init(&t, p, model_conf(m), v[0]->host);
	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = trash_moved_disk(&t, vm, v[i], m, err);
	settle_forward(&t);
	task_add(p, &t, "set aside the old disks of %s", vm->name);
	return rc;
}

/* The name that it had before; NULL if it was not deleted under that label. */
static const char *
name_before(const struct volume *v, const char *label)
{
	char prefix[DISK_PATH_MAX];
	struct asidename n;

	if (asidename_read(&n, v->name) && n.time[0] != '\0' &&
	    asidename_is_called(&n, label))
		return n.disk;
	pool_aside_path(prefix, "/", "deleted", label);
	return strncmp(v->name - 1, prefix, strlen(prefix)) == 0 ?
	    v->name - 1 + strlen(prefix) :
	    NULL;
}

/* The same if any deletion of a VM of that name has set it aside. */
static const char *
name_before_deletion(const struct volume *v, const char *vm)
{
	struct asidename n;

	if (asidename_read(&n, v->name) && asidename_is_deleted(&n) &&
	    asidename_is_for(&n, vm))
		return n.disk;
	return name_before(v, vm);
}

/* Of a shared pool's volumes, only those of its first host count. */
static bool
is_set_aside(const struct volume *v, uint32_t cluster, const struct model *m)
{
	const struct pool *pool;

	if (!trash_holds(v) || model_host(m, v->host)->cluster != cluster)
		return false;
	pool = pool_of_volume(m, v);
	return pool == NULL || pool_is_first(m, pool) ||
	    (pool_is_mirror(pool) && pool_other_side(m, v) == NULL);
}

static int
permit(struct task *t, const struct volume *v, const struct model *m,
    struct err *err)
{
	const struct pool *pool = pool_of_volume(m, v);

	if (pool != NULL && pool_permit(t, m, pool, POOL_ALTERS, err) != 0)
		return -1;
	return dependants_check_unused(m, v, err);
}

/* The length of VM in a label "VM-WORD" or "VM-WORD2"; else 0. */
static size_t
owner_in(const char *label, const char *word)
{
	size_t n = strlen(label), k = strlen(word);

	while (n > 0 && label[n - 1] >= '0' && label[n - 1] <= '9')
		n--;
	return n > k + 1 && label[n - k - 1] == '-' &&
		strncmp(label + n - k, word, k) == 0 ?
	    n - k - 1 :
	    0;
}

/* Whether the label is that of an earlier state, and not of a deleted VM. */
static bool
is_earlier_state(const char *label)
{
	return owner_in(label, "moved") > 0 || owner_in(label, "lost") > 0 ||
	    owner_in(label, "undone") > 0 || owner_in(label, "replaced") > 0 ||
	    owner_in(label, "rewound") > 0;
}

/* The VM of that name, unless its disks have gone with its host; or NULL. */
static const struct vm *
living(const struct model *m, uint32_t cluster, const char *name)
{
	const struct vm *vm = vmdisk_existing(m, cluster, name);

	return vm != NULL && !lost_is(m, vm) ? vm : NULL;
}

/* -1 if a VM can return to the volume, which is what the operator wants. */
static int
check_not_point(const struct volume *v, const struct model *m, struct err *err)
{
	const struct vm *vm = aside_owner(v, m);
	struct asidename n;

	if (vm == NULL || !former_read_name(&n, m, v))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%s is an earlier state of %s. To go back to it, run: xendeck "
	    "rewind %s --to %s",
	    n.label, vm->name, vm->name, n.label);
}

/* The outdated disks would get a definition again, and the names that a
 * failover to this host needs. */
static int
check_not_lost(const struct volume *v, const char *path, const struct model *m,
    struct err *err)
{
	char label[DISK_PATH_MAX], owner[DISK_PATH_MAX];
	struct err why;
	size_t n = owner_in(pool_aside_label(label, v), "lost");

	snprintf(owner, sizeof owner, "%.*s", (int)n, label);
	if (n > 0 && living(m, model_host(m, v->host)->cluster, owner) != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s is the outdated copy of %s, and must not start again. "
		    "To read its disks, copy them: see xendeck volume clone "
		    "--help. To go back to it, run: xendeck rewind %s --to %s",
		    label, owner, owner, label);
	if ((pool_disk_at(m, v->host, path) != NULL ||
		marks_check_path(m, v->host, path, NULL, NULL) != 0) &&
	    check_not_point(v, m, err) != 0)
		return -1;
	if (marks_check_path(m, v->host, path, NULL, &why) != 0)
		return err_set(err, ERR_REFUSED,
		    "%s. To read %s, copy it: see xendeck volume clone --help",
		    why.msg, v->name);
	if (is_earlier_state(label) && n == 0)
		return 0;
	return snapaway_check_orphans(m, v->host, path, err);
}

/* Not by what a host that missed the deletion still defines. */
static bool
is_name_taken(const char *name, uint32_t cluster, const struct model *m)
{
	const struct vm *vm = living(m, cluster, name);
	const struct def *d;
	uint32_t host;

	if (vm != NULL && vm->ncopies > 0)
		return true;
	if (vm == NULL || is_only_outdated(vm, m) ||
	    (d = vmdisk_any_definition(&host, vm, m, NULL)) == NULL)
		return false;
	return vmdisk_root(d) != NULL &&
	    vmdisk_volume(m, host, vmdisk_root(d), NULL) != NULL;
}

/* The VM that a label brings back: by its definition, else by the label itself.
 * An earlier state of a VM that exists counts as another. Returns out. */
static const char *
vm_of(char out[DISK_PATH_MAX], uint32_t cluster, const char *label,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct asidename n;

	snprintf(out, DISK_PATH_MAX, "%s", label);
	for (const struct former *f = NULL;
	     (f = former_next(m, cluster, label, f)) != NULL;)
		if (strcmp(f->name.label, label) == 0 &&
		    (asidename_is_deleted(&f->name) ||
			living(m, cluster, f->def.name) == NULL)) {
			snprintf(out, DISK_PATH_MAX, "%s", f->def.name);
			return out;
		}
	for (size_t i = 0; i < inv->nvolumes; i++)
		if (asidename_read(&n, inv->volumes[i].name) &&
		    asidename_is_deleted(&n) && strcmp(n.label, label) == 0)
			out[n.vm_length] = '\0';
	return out;
}

/* A rename leaves the other VM's files and volumes as they are called. */
static int
refuse_taken(const struct volume *v, const char *path, const char *vm,
    const char *label, const struct model *m, struct err *err)
{
	if (defs_at_path(model_defs(m, v->host), path) == NULL)
		return err_set(err, ERR_REFUSED,
		    "another VM is called %s now; first run: xendeck rename %s "
		    "NAME",
		    vm, vm);
	return err_set(err, ERR_REFUSED,
	    "another VM is called %s now, and has its file. Set that one aside "
	    "with xendeck delete %s, and then run: xendeck undelete %s",
	    vm, vm, label);
}

/* Strips the suffix, and returns whether the path is that of a definition. */
static bool
enable(char *path)
{
	if (fnmatch("*.disabled", path, 0) != 0)
		return false;
	path[strlen(path) - strlen(disabled)] = '\0';
	return true;
}

static int
check_name_free(const enum fate *fates, uint32_t cluster, const char *label,
    const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	char vm[DISK_PATH_MAX], path[DISK_PATH_MAX];
	const struct volume *file = NULL;

	if (!is_name_taken(vm_of(vm, cluster, label, m), cluster, m))
		return 0;
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		if (fates[v - inv->volumes] != FATE_CHOSEN)
			continue;
		if (fnmatch("*.disabled", v->name, 0) == 0)
			file = v;
		else if (check_not_point(v, m, err) != 0)
			return -1;
	}
	if (file == NULL)
		return 0;
	inventory_path_as(path, file, name_before(file, label));
	enable(path);
	return refuse_taken(file, path, vm, label, m, err);
}

static int
recover(struct task *t, struct buf *listed, const struct volume *v,
    const char *label, const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];

	/* It was no part of a complete round. */
	if (marks_is_kind(name_before(v, label), MARKS_REPLICA))
		return 0;
	inventory_path_as(path, v, name_before(v, label));
	enable(path);
	if (snapaway_is_displaced(m, v->host, path)) {
		buf_printf(listed,
		    "\n  not %s on %s, as another disk has its name now",
		    v->path, model_host(m, v->host)->name);
		return 0;
	}
	if (check_not_lost(v, path, m, err) != 0 || permit(t, v, m, err) != 0)
		return -1;
	return volplan_rename(t, listed, v, path, m, err);
}

/* Whether the volume is "FILE.~N~", and its host no longer has FILE. */
static bool
is_orphan_version(const struct volume *v, const char *file, size_t length,
    const struct model *m)
{
	char path[DISK_PATH_MAX];

	if (strncmp(v->name, file, length) != 0 ||
	    fnmatch(".~[0-9]*~", v->name + length, 0) != 0)
		return false;
	snprintf(path, sizeof path, "%.*s", (int)(v->name + length - v->path),
	    v->path);
	return defs_at_path(model_defs(m, v->host), path) == NULL;
}

/* A definition's earlier versions go with its last one, also on the hosts that
 * its VM has left. */
static void
remove_versions(struct task *t, struct buf *listed, enum fate *fates,
    const struct volume *last, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const char *file;

	if (fnmatch("deleted.*..*.disabled", last->name, 0) != 0)
		return;
	file = strstr(last->name, "..") + 2;
	for (size_t i = 0; i < inv->nvolumes; i++) {
		const struct volume *v = &inv->volumes[i];

		if (fates[i] == FATE_GOES ||
		    !model_has_fresh_defs(m, v->host) ||
		    model_host(m, v->host)->cluster !=
			model_host(m, last->host)->cluster ||
		    !is_orphan_version(v, file, strlen(file) - strlen(disabled),
			m))
			continue;
		fates[i] = FATE_GOES;
		volplan_change(t, v, TASKSTEP_REMOVE, "remove");
		buf_printf(listed, "\n  %s on %s", v->path,
		    model_host(m, v->host)->name);
	}
}

/* With the ZFS snapshots of other tools. Those may be hundreds, and a question
 * has little room, so it counts more than a few. */
static void
remove_with_foreign(struct task *t, struct buf *listed, const struct volume *v,
    const struct model *m)
{
	enum { NAMED = 3 };
	const struct dependency *first = dependants_next_foreign(m, v, NULL),
				*d;
	char verb[64] = "remove";
	struct buf *args;
	size_t n = 0;

	for (d = first; d != NULL; d = dependants_next_foreign(m, v, d))
		n++;
	if (n > 0)
		snprintf(verb, sizeof verb, "remove %zu ZFS snapshot%s and", n,
		    words_plural(n));
	args = volplan_change(t, v, TASKSTEP_REMOVE, verb);
	buf_printf(listed, "\n  %s on %s", v->path,
	    model_host(m, v->host)->name);
	if (n > NAMED)
		buf_printf(listed, "\n    its %zu ZFS snapshots, such as %s", n,
		    str_base_name(first->path));
	for (d = first; d != NULL; d = dependants_next_foreign(m, v, d)) {
		STEP_PUT(args, .disks = ONE_TEXT(d->path));
		if (n <= NAMED)
			buf_printf(listed, "\n    its ZFS snapshot %s",
			    str_base_name(d->path));
	}
}

/* What depends on it must be chosen too, and goes first. */
static int
add_removal(struct task *t, struct buf *listed, enum fate *fates,
    const struct volume *v, const struct model *m, struct err *err)
{
	const struct volume *all = inventory_of(m)->volumes;

	if (fates[v - all] == FATE_GOES)
		return 0;
	fates[v - all] = FATE_GOES;
	for (const struct volume *s = NULL;
	     (s = dependants_next_snapshot(m, v, s)) != NULL;)
		if (!snapaway_is(m, s) &&
		    add_removal(t, listed, fates, s, m, err) != 0)
			return -1;
	for (const struct dependency *d = NULL;
	     (d = dependants_next(m, v, d)) != NULL;) {
		const struct volume *user = pool_volume(m, v->host, d->path);

		if (user == NULL || fates[user - all] == FATE_STAYS)
			return dependants_refuse(m, v, d, err);
		if (add_removal(t, listed, fates, user, m, err) != 0)
			return -1;
	}
	if (permit(t, v, m, err) != 0 ||
	    unfinished_check_path(m, v->path, err) != 0)
		return -1;
	marks_drop(t, v, m);
	remove_versions(t, listed, fates, v, m);
	remove_with_foreign(t, listed, v, m);
	return 0;
}

int
trash_remove(struct task *t, struct buf *listed, const struct volume *v,
    const struct model *m, struct err *err)
{
	enum fate *fates = x_calloc(inventory_of(m)->nvolumes, sizeof *fates);
	int rc = add_removal(t, listed, fates, v, m, err);

	x_free(fates);
	return rc;
}

/* Whether the volume's former place is free, and that deleted VM had a disk of
 * its name: beside it, or else on any host of the cluster. */
static bool
was_disk_of(const struct volume *v, const char *vm, bool beside,
    const struct model *m)
{
	const char *name = strstr(v->name, "..") + 2;
	const size_t n = (size_t)(v->name - v->path);
	char path[DISK_PATH_MAX];

	snprintf(path, sizeof path, "%.*s%s", (int)n, v->path, name);
	if (is_earlier_state(vm) || pool_volume(m, v->host, path) != NULL)
		return false;
	FOR_EACH_KIN (o, inventory_of(m), beside ? v->host : MODEL_NONE, name)
		if (model_host(m, o->host)->cluster ==
			model_host(m, v->host)->cluster &&
		    (!beside || strncmp(o->path, v->path, n) == 0) &&
		    str_same(name_before_deletion(o, vm), name))
			return true;
	return false;
}

/* Whether a move, a failover, a rollback or a restore set it aside for that
 * deleted VM. The label may have a name that the VM had before a rename. */
static bool
is_remnant(const struct volume *v, const char *vm, const struct model *m)
{
	char label[DISK_PATH_MAX];
	size_t n = owner_in(pool_aside_label(label, v), "lost");
	struct asidename own;

	if (asidename_read(&own, v->name) && own.time[0] != '\0') {
		if (asidename_is_deleted(&own)) /* a VM of its own */
			return false;
		label[own.vm_length] = '\0';
		return (asidename_is_for(&own, vm) ||
			   (was_disk_of(v, vm, true, m) &&
			       !was_disk_of(v, label, true, m))) &&
		    aside_owner(v, m) == NULL;
	}
	if (fnmatch("replaced.*", v->name, 0) == 0)
		return was_disk_of(v, vm, false, m);
	if (n == 0)
		n = owner_in(label, "moved");
	if (n == 0)
		n = owner_in(label, "undone");
	return n == strlen(vm) && strncmp(label, vm, n) == 0;
}

/* By its whole name, with or without a time, or by that of its point. */
static bool
is_named(const struct volume *v, const char *label)
{
	struct asidename n;

	return asidename_is_volume(v->name, label) ||
	    (asidename_read(&n, v->name) && str_same(n.label, label));
}

static bool
is_meant(const struct volume *v, const char *label, bool undelete,
    const struct model *m)
{
	if (label == NULL || name_before(v, label) != NULL)
		return true;
	return !undelete &&
	    (is_named(v, label) || name_before_deletion(v, label) != NULL ||
		(vmdisk_existing(m, model_host(m, v->host)->cluster, label) ==
			NULL &&
		    is_remnant(v, label, m)));
}

bool
trash_is_orphan(const struct hostcopy *c, const struct model *m)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm vm = copyindex_subject(name, m, c);
	const struct hostcopy *top = current_newest(m, &vm);
	uint32_t holder = top != NULL ? current_holder_by(m, top) : MODEL_NONE;

	return !c->cached && copyindex_is_known(m, c->host) &&
	    unread_is_none(m, c->host) && copyindex_owner(m, c) == NULL &&
	    current_arrival(m, &vm) == NULL &&
	    (holder == MODEL_NONE || top->r.role == COPYRECORD_GONE ||
		(copyindex_is_known(m, holder) && unread_is_none(m, holder)));
}

const struct hostcopy *
trash_last_copy(const struct vm *vm, const struct model *m)
{
	const struct hostcopy *top = current_newest(m, vm), *c;

	if (top == NULL || top->r.role == COPYRECORD_GONE)
		return NULL;
	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;)
		if (c->r.mark[0] != '\0')
			return c;
	return NULL;
}

/* The replicas and records of VMs that no longer exist, each VM once. */
static void
purge_orphans(struct plan *p, struct buf *listed, uint32_t cluster,
    const char *label, const struct model *m)
{
	const struct hostcopy *c, *last = NULL;

	for (size_t at = 0; (c = copyindex_next(m, NULL, &at)) != NULL;) {
		char name[OBS_NAME_MAX + 1];
		const struct vm vm = copyindex_subject(name, m, c);

		if (vm.cluster != cluster || !trash_is_orphan(c, m) ||
		    (label != NULL ? strcmp(label, name) != 0 :
				     trash_last_copy(&vm, m) != NULL) ||
		    (last != NULL && copyindex_on(m, &vm, last->host) == last))
			continue;
		last = c;
		copies_plan_end(p, listed, m, &vm);
	}
}

/* Without its definition, nothing would tell whose those disks are. */
static int
check_disks_listed(const struct volume *v, const struct model *m,
    struct err *err)
{
	char label[DISK_PATH_MAX];
	const struct former *f =
	    former_with_label(m, v->host, pool_aside_label(label, v));
	const struct unlisted *u = f != NULL ? former_unlisted(f, m) : NULL;

	if (u == NULL)
		return 0;
	return err_set(err, ERR_UNREACHABLE,
	    "the disks of %s may be in %s on %s, which is not listed: %s",
	    label, u->folder, model_host(m, u->host)->name, u->why);
}

static int
plan_cluster(struct plan *p, struct buf *listed, uint32_t cluster,
    const char *label, bool undelete, const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	enum fate *fates = x_calloc(inv->nvolumes + 1, sizeof *fates);
	struct task t = { .conf = NULL };
	char vm[DISK_PATH_MAX];
	int rc = 0;

	for (size_t i = 0; i < inv->nvolumes; i++) {
		const struct volume *v = &inv->volumes[i];

		if (!is_set_aside(v, cluster, m) ||
		    !is_meant(v, label, undelete, m))
			continue;
		fates[i] = FATE_CHOSEN;
		if (rc == 0)
			rc = check_disks_listed(v, m, err);
		if (t.conf == NULL)
			task_init(&t, p, model_conf(m), v->host);
	}
	if (rc == 0 && undelete)
		rc = check_name_free(fates, cluster, label, m, err);
	for (size_t i = 0; rc == 0 && i < inv->nvolumes; i++) {
		const struct volume *v = &inv->volumes[i];

		if (fates[i] == FATE_CHOSEN)
			rc = undelete ?
			    recover(&t, listed, v, label, m, err) :
			    add_removal(&t, listed, fates, v, m, err);
	}
	if (undelete &&
	    vmdisk_existing(m, cluster, vm_of(vm, cluster, label, m)) == NULL)
		t.vm = vm;
	if (rc == 0 && t.n > 0)
		task_add(p, &t, "%s %s", undelete ? "undelete" : "purge",
		    t.vm != NULL      ? t.vm :
			label != NULL ? label :
					"all that was set aside");
	if (rc == 0 && !undelete)
		purge_orphans(p, listed, cluster, label, m);
	task_free(&t);
	x_free(fates);
	return rc;
}

/* Whether the journal or a record shows that the host has some of it. */
static bool
may_keep(const struct host *h, const char *label, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const struct hostcopy *c;

	for (const struct volume *v = inv->remembered;
	     v < inv->remembered + inv->nremembered; v++)
		if (v->host == h->id && trash_holds(v) &&
		    is_meant(v, label, false, m))
			return true;
	for (size_t at = 0; (c = copyindex_next(m, NULL, &at)) != NULL;)
		if (model_host(m, c->host)->cluster == h->cluster &&
		    (label != NULL ? strcmp(c->r.vm, label) == 0 :
				     c->r.role == COPYRECORD_GONE) &&
		    copyindex_owner(m, c) == NULL &&
		    (c->host == h->id ?
			    c->r.role != COPYRECORD_GONE :
			    copyrecord_peer(&c->r, h->name) != NULL))
			return true;
	return false;
}

/* Whether a VM that is meant has been deleted from a pool that has replicas.
 * Only the replica's own host knows of one that is set aside. */
static bool
may_have_replicas(uint32_t cluster, const char *label, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct asidename n;

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++)
		if (model_host(m, v->host)->cluster == cluster &&
		    asidename_read(&n, v->name) && asidename_is_deleted(&n) &&
		    (label == NULL || asidename_is_for(&n, label)) &&
		    marks_suit(m, pool_of_volume(m, v)))
			return true;
	return false;
}

const struct host *
trash_unlisted_host(const char *cluster, const char *label,
    const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (conf_about(model_conf(m), cluster, h->cluster) &&
		    inventory_of(m)->host_error[h->id] != NULL &&
		    (may_keep(h, label, m) ||
			may_have_replicas(h->cluster, label, m)))
			return h;
	return NULL;
}

/* A name is unique only within a cluster. */
static int
plan_all(struct plan *p, struct buf *listed, const char *cluster,
    const char *label, bool undelete, const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	const struct conf *conf = model_conf(m);
	const struct host *away;

	if (cluster != NULL &&
	    conf_find_cluster(conf, cluster) == CONF_NO_CLUSTER)
		return err_set(err, ERR_USAGE, "no cluster is called '%s'",
		    cluster);
	for (uint32_t i = 0; i < conf->nclusters; i++) {
		size_t before = p->n;

		if (conf_about(conf, cluster, i) &&
		    plan_cluster(p, listed, i, label, undelete, m, err) != 0)
			return -1;
		if (label != NULL && before > 0 && p->n > before)
			return err_set(err, ERR_USAGE,
			    "several clusters have set '%s' aside; add "
			    "--cluster",
			    label);
	}
	for (size_t i = 0; undelete && p->n == 0 && i < inv->nvolumes; i++)
		if (is_named(&inv->volumes[i], label) &&
		    check_not_point(&inv->volumes[i], m, err) != 0)
			return -1;
	if (p->n == 0 && label != NULL &&
	    (away = trash_unlisted_host(cluster, label, m)) != NULL)
		return err_set(err, ERR_UNREACHABLE,
		    "what is left of '%s' may be on %s, which is not listed: "
		    "%s",
		    label, away->name, inv->host_error[away->id]);
	if (p->n == 0 && label != NULL) {
		err_set(err, ERR_FAILED, "nothing called '%s' was set aside",
		    label);
		return err_because(err, BECAUSE_ABSENT);
	}
	plan_chain(p, 0);
	return 0;
}

/* The label itself, unless only a deletion of such a VM has one. */
static const char *
resolve(struct asidename *last, const char *cluster, const char *label,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct asidename n;

	*last = (struct asidename){ .time = "" };
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		if (!trash_holds(v) ||
		    !conf_about(model_conf(m), cluster,
			model_host(m, v->host)->cluster))
			continue;
		if (name_before(v, label) != NULL)
			return label;
		if (asidename_read(&n, v->name) && n.cause == ASIDE_DELETE &&
		    asidename_is_for(&n, label) &&
		    strcmp(n.time, last->time) > 0)
			*last = n;
	}
	return last->time[0] != '\0' ? last->label : label;
}

static void
link_again(struct plan *p, uint32_t after, uint32_t cluster, const char *vm,
    const char *label, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char path[DISK_PATH_MAX];

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		if (!is_set_aside(v, cluster, m) ||
		    name_before(v, label) == NULL)
			continue;
		inventory_path_as(path, v, name_before(v, label));
		if (enable(path) &&
		    autostart_undelete(p, after, m, v->host, vm, path))
			return;
	}
}

/* A lost VM's host may return with its newer disks. */
static void
outdate_lost(struct plan *p, uint32_t after, const char *label,
    const struct model *m)
{
	const struct former *f =
	    former_with_label(m, p->steps->req.host, label);
	const size_t claim = p->n;

	if (f == NULL ||
	    lost_find(m, p->steps->req.cluster, f->def.name) == NULL)
		return;
	copies_plan_restored(p, m, &f->def, p->steps->req.host);
	if (claim < p->n)
		plan_after(p, (uint32_t)claim, after);
}

int
trash_recover(struct plan *p, struct buf *listed, const char *cluster,
    const char *label, const struct model *m, struct err *err)
{
	char vm[DISK_PATH_MAX];
	struct asidename last;
	uint32_t recovered, at;

	assert(label != NULL);
	label = resolve(&last, cluster, label, m);
	if (plan_all(p, listed, cluster, label, true, m, err) != 0)
		return -1;
	at = p->steps->req.cluster;
	if (living(m, at, vm_of(vm, at, label, m)) != NULL)
		return 0;
	recovered = (uint32_t)p->n - 1;
	outdate_lost(p, recovered, label, m);
	storenews_undelete(p, recovered, at, vm, m);
	if (!is_earlier_state(label))
		link_again(p, recovered, at, vm, label, m);
	return 0;
}

int
trash_purge(struct plan *p, struct buf *listed, const char *cluster,
    const char *label, const struct model *m, struct err *err)
{
	return plan_all(p, listed, cluster, label, false, m, err);
}

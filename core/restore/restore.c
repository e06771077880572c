/* Plans the restore of a backup as a new VM, or in place of a lost one. */
#include "core/restore/restore.h"

#include <string.h>

#include "core/actions/autostart.h"
#include "core/base/mem.h"
#include "core/model/backupname.h"
#include "core/model/defdiff.h"
#include "core/model/defedit.h"
#include "core/model/lost.h"
#include "core/pools/copies.h"
#include "core/pools/vmdisk.h"
#include "core/protect/remedy.h"
#include "core/restore/base.h"
#include "core/restore/boot_files.h"
#include "core/restore/restore_priv.h"
#include "core/restore/restoretest.h"
#include "core/safety/start_risk.h"
#include "core/storage/backup_current.h"
#include "core/storage/backup_repair.h"
#include "core/storage/storenews.h"
#include "core/xen/defidentity.h"
#include "core/xen/defread.h"
#include "core/xen/xlpatch.h"

const struct manifest *
restore_manifest(const struct model *m, const char *vm, const char *id,
    struct err *err)
{
	const struct inventory *inv = inventory_of(m);

	if (!backupname_is_chosen(m, vm))
		backup_refuse_unknown(m, vm, id, err);
	else if (inv->manifest.found > 1)
		err_set(err, ERR_USAGE,
		    "several clusters have backups of %s; add --cluster", vm);
	else if (!inv->manifest.readable || inv->manifest.ndisks == 0)
		err_set(err, ERR_FAILED, "this backup needs a newer xendeck");
	else
		return &inv->manifest;
	return NULL;
}

bool
restore_is_foreign(const struct model *m)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	const struct vm *vm = vmdisk_existing(m, x->cluster, x->vm);
	const struct def *d = vm != NULL ? def_of_vm(m, vm, MODEL_NONE) : NULL;
	struct arena a = { NULL };
	struct def was;
	bool foreign = d != NULL &&
	    def_read(&was, &a, x->definition, strlen(x->definition)) &&
	    def_is_other_vm(&was, d);

	arena_free(&a);
	return foreign;
}

const char *
restore_label(char out[BACKUP_LABEL], const struct manifest *x,
    const struct model *m)
{
	return backup_label(out,
	    (struct backup_set){ .vm = x->id, .store = x->store },
	    model_conf(m));
}

bool
restore_has_failed_test(const struct manifest *x, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct backup *b = NULL;
	     (b = inventory_next_backup(inv, x->repository, b)) != NULL;)
		if (b->cluster == x->cluster && strcmp(b->id, x->id) == 0 &&
		    strcmp(b->repository, x->repository) == 0 &&
		    strcmp(b->store, x->store) == 0)
			return strncmp(b->tested, "FAILED", strlen("FAILED")) ==
			    0;
	return false;
}

/* An ID is rounded down to its second. */
int
restore_check_newest(const struct manifest *x, const struct model *m,
    struct err *err)
{
	const struct vm *vm = lost_find(m, x->cluster, x->vm);
	const struct hostcopy *c = vm != NULL ? lost_replica(m, vm) : NULL;
	char ways[LOST_TEXT];

	if (c == NULL ||
	    c->r.ms < backup_current_ms(inventory_of(m), x->cluster,
			  x->repository, x->id))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "the replica of %s is newer than backup %s. %s", x->vm, x->id,
	    lost_ways(ways, m, vm));
}

void
restore_put_source(struct task *t, const struct manifest *x)
{
	backup_put_set(t, BACKUP_SET(x));
	STEP_PUT(&t->args, .backup.id = x->id);
}

const struct obs_disk *
restore_disk_of(const struct def *d, const char *vdev)
{
	for (size_t i = 0; i < d->ndisks; i++)
		if (strcmp(d->disks[i].vdev, vdev) == 0 &&
		    d->disks[i].target != NULL)
			return &d->disks[i];
	return NULL;
}

/* Whether the archive holds an image file as it was, not the guest's view of
 * it. Backups without checksums did that unless it was called *.qcow2. */
bool
restore_is_verbatim(const struct manifest_disk *saved, const char *format)
{
	return strcmp(format, "raw") != 0 &&
	    (!vmdisk_is_file(saved->path) ||
		(saved->sum == NULL &&
		    strcmp(vmdisk_format_by_name(saved->path), "raw") == 0));
}

struct new_volume
restore_volume_for(const struct manifest_disk *saved, const char *format)
{
	return (struct new_volume){ .format = format,
		.kb = (saved->bytes + 1023) / 1024,
		.saved = saved };
}

struct new_volume
restore_empty_volume(const struct manifest_disk *omitted, const char *format)
{
	struct new_volume v = restore_volume_for(omitted, format);

	v.saved = NULL;
	if (vmdisk_is_swap(&(struct obs_disk){ .target = omitted->path }))
		v.image = "swap";
	return v;
}

static bool
has_vdev(const struct manifest_disk *v, size_t n, const char *vdev)
{
	for (size_t i = 0; i < n; i++)
		if (strcmp(v[i].vdev, vdev) == 0)
			return true;
	return false;
}

/* The path of a volume that is gone does not tell whether it was thin. Thin
 * is preferred, since replicas and backups of changes need it. */
const struct pool *
restore_home_of(const struct model *m, uint32_t host, const char *path,
    const struct manifest_disk *saved)
{
	const struct inventory *inv = inventory_of(m);
	const struct pool *home = pool_of(m, host, path);

	if (home == NULL || pool_volume(m, host, path) != NULL)
		return home;
	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (p->host == host && p->thin[0] != '\0' &&
		    strcmp(p->directory, home->directory) == 0 &&
		    (p->free_kb > home->free_kb ||
			(home->thin[0] == '\0' &&
			    p->free_kb > saved->bytes / 1024)))
			home = p;
	return home;
}

/* A new VM begins below the mirror, which needs no second host. */
static const struct pool *
new_home_of(const struct model *m, uint32_t host,
    const struct manifest_disk *saved)
{
	const struct volume *v = pool_volume(m, host, saved->path);

	return v != NULL ? pool_of_snapshots(m, v) :
			   restore_home_of(m, host, saved->path, saved);
}

/* The path that the disk has now, as the backup may be older than a rename or a
 * move. Returns out, or the backup's path. */
static const char *
present_path(char out[DISK_PATH_MAX], const struct manifest *x,
    const struct manifest_disk *saved, const struct model *m)
{
	const struct vm *vm = vmdisk_existing(m, x->cluster, x->vm);
	uint32_t host;
	const struct def *def =
	    vm != NULL ? vmdisk_definition(&host, vm, m, NULL) : NULL;
	const struct obs_disk *d =
	    def != NULL ? restore_disk_of(def, saved->vdev) : NULL;

	return d != NULL && vmdisk_device(out, m, host, d, NULL) == 0 ?
	    out :
	    saved->path;
}

/* Unless a pool was named, each disk returns to its own. */
static int
add_disk(struct newvm *n, const struct manifest *x, const struct def *def,
    const struct manifest_disk *saved, bool home, const struct model *m,
    struct err *err)
{
	const struct obs_disk *d = restore_disk_of(def, saved->vdev);
	const struct pool *was = home ? new_home_of(m, n->host, saved) : NULL;
	bool omitted = has_vdev(x->omitted, x->nomitted, saved->vdev);
	bool verbatim =
	    d != NULL && !omitted && restore_is_verbatim(saved, d->format);
	char name[DISK_PATH_MAX], path[DISK_PATH_MAX];
	struct new_volume v;
	const char *format, *present;

	if (was != NULL && was != n->pool) {
		n->pool = was;
		if (pool_permit(&n->task, m, was, POOL_ADDS, err) != 0)
			return -1;
	}
	if (verbatim && vmdisk_is_file(saved->path) && !pool_has_files(n->pool))
		return err_set(err, ERR_FAILED,
		    "disk %s is stored as a %s file, which must be able to "
		    "grow; restore it into a directory pool",
		    saved->vdev, d->format);
	format = verbatim ? d->format : pool_format(n->pool);
	v = omitted ? restore_empty_volume(saved, format) :
		      restore_volume_for(saved, verbatim ? "raw" : format);
	v.for_test = n->for_test;
	v.pool = n->pool;
	present = present_path(path, x, saved, m);
	if (!omitted)
		v.replaces = pool_volume(m, n->host, present);
	if (n->follows_changes)
		restore_base_use(&v, present, m);
	newvm_disk_name(name, n, def->name, saved->path, saved->vdev);
	if (newvm_disk(path, n, name, format, v, m, err) != 0)
		return -1;
	if (n->salvages && !omitted)
		backup_repair_list_gaps(&n->task, saved->vdev, saved->bytes);
	return d != NULL ? newvm_retarget(n, d, path, format, err) : 0;
}

/* Otherwise the copy would write to a disk of the original. */
static int
check_complete(const struct def *d, const struct manifest *x, struct err *err)
{
	for (size_t i = 0; i < d->ndisks; i++) {
		const char *vdev = d->disks[i].vdev;

		if (vmdisk_is_own(&d->disks[i]) &&
		    !has_vdev(x->disks, x->ndisks, vdev) &&
		    !has_vdev(x->omitted, x->nomitted, vdev))
			return err_set(err, ERR_FAILED,
			    "the backup lacks disk %s of its definition; use "
			    "backup extract",
			    vdev);
	}
	return 0;
}

/* The backup may be older than a rename. Only under its present name is the VM
 * itself restored; under any other, even its old one, it is a copy. */
static int
copy_text(struct newvm *n, const struct manifest *x, const struct def *saved,
    struct arena *a, const struct model *m, struct err *err)
{
	const struct vm *vm = model_find_vm(m, n->cluster, &saved->uuid, "");
	struct buf text = BUF_INIT(DEFS_FILE_MAX);
	struct def d;
	int rc;

	if (n->for_test) /* it keeps its addresses */
		return buf_puts(&n->text, saved->text);
	if (vm != NULL && vm != n->lost && (vm->defined || vm->ncopies > 0) &&
	    strcmp(n->name, x->vm) == 0)
		return err_set(err, ERR_REFUSED,
		    "%s has the UUID of this backup; restore it as a copy, "
		    "with --as NAME",
		    vm->name);
	rc = defedit_rename_keeping(&text, saved, x->vm, x->repository, err);
	if (rc == 0) {
		def_read(&d, a, text.p, text.len);
		rc = newvm_copy_text(n, &d, m, err);
	}
	buf_free(&text);
	return rc;
}

/* A host has one record of a VM, and its replica or outdated disks need that.
 */
static int
check_beside_copy(const struct newvm *n, const struct model *m, struct err *err)
{
	const struct host *h = model_host(m, n->host);
	const struct hostcopy *c =
	    n->lost != NULL ? copyindex_on(m, n->lost, n->host) : NULL;
	bool is_outdated = c != NULL && lost_outdated_host(m, n->lost) == h->id;

	if (!is_outdated && (c == NULL || c->r.mark[0] == '\0'))
		return 0;
	return remedy_refuse(err,
	    (struct remedy){ REMEDY_CHOOSE_ONLY, .vm = n->lost, .host = h }, m,
	    "%s has %s of %s; choose another host, or first", h->name,
	    is_outdated ? "outdated disks" : "a replica", n->name);
}

/* The restored VM's next round would overwrite it. */
static int
check_newer_replica(const struct newvm *n, const struct manifest *x,
    const struct model *m, struct err *err)
{
	const struct hostcopy *c =
	    n->lost != NULL ? lost_replica(m, n->lost) : NULL;

	if (c == NULL || c->r.ms < backup_id_ms(x->id) ||
	    lost_rejection(m, n->lost).cause != NULL)
		return 0;
	return remedy_refuse(err,
	    (struct remedy){ REMEDY_CHOOSE_ONLY, .vm = n->lost,
		.host = model_host(m, c->host) },
	    m, "the replica of %s is newer than backup %s; to keep it, first",
	    n->name, x->id);
}

int
restore_prepare(struct newvm *n, const struct manifest *x, const struct plan *p,
    const struct model *m, struct err *err)
{
	struct arena a = { NULL };
	bool home = n->pool_name == NULL;
	char path[DISK_PATH_MAX];
	struct def d;
	int rc = -1;

	if (n->follows_changes && strcmp(n->name, x->vm) != 0)
		n->beside = restore_base_find(m, MODEL_NONE,
		    present_path(path, x, x->disks, m));
	for (uint32_t i = 0; n->pool_name == NULL && i < model_nhosts(m); i++) {
		const struct pool *was = new_home_of(m, i, x->disks);

		if (was != NULL && model_host(m, i)->cluster == n->cluster &&
		    (n->host == MODEL_NONE || n->host == i))
			n->pool_name = was->name;
	}
	if (!def_read(&d, &a, x->definition, strlen(x->definition))) {
		err_set(err, ERR_FAILED,
		    "the backup's definition is unreadable; use backup "
		    "extract");
	} else {
		n->mem_kb = d.mem_kb;
		if (check_complete(&d, x, err) == 0 &&
		    newvm_begin(n, p, m, err) == 0 &&
		    check_newer_replica(n, x, m, err) == 0 &&
		    check_beside_copy(n, m, err) == 0)
			rc = copy_text(n, x, &d, &a, m, err);
	}
	for (size_t i = 0; rc == 0 && i < x->ndisks; i++)
		rc = add_disk(n, x, &d, &x->disks[i], home, m, err);
	for (size_t i = 0; rc == 0 && i < x->nomitted; i++)
		rc = add_disk(n, x, &d, &x->omitted[i], home, m, err);
	if (rc == 0)
		rc = restore_boot_add(n, x, &d, m, err);
	if (rc == 0 && n->is_isolated)
		rc = restoretest_confine(&n->text, n->name, err);
	if (rc == 0) {
		restore_put_source(&n->task, x);
		newvm_tell_unmirrored(n, &d);
	}
	arena_free(&a);
	return rc;
}

static bool
has_absent_host(uint32_t cluster, const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health != HOST_LIVE)
			return true;
	return false;
}

/* The step of the plan's last VM that writes its definition on that host. */
static uint32_t
definition_step(const struct plan *p, uint32_t host)
{
	uint32_t i = (uint32_t)p->n - 1;

	while (p->steps[i].req.op != REQ_DEF_WRITE ||
	    p->steps[i].req.host != host)
		i--;
	return i;
}

/* While a host is away, the start follows the record and the proofs. */
static int
finish(struct plan *p, struct newvm *n, bool is_itself,
    const struct revive *how, const struct model *m, struct err *err)
{
	bool is_listed = n->lost != NULL && !lost_is_stand_in(n->lost);
	bool starts_late = n->start && has_absent_host(n->cluster, m);
	struct arena a = { NULL };
	uint32_t written, claim;
	struct def d;
	int rc = 0;

	n->start &= !starts_late;
	if (is_listed) /* on its dead host, where it may seem to run */
		n->task.vm = NULL;
	if (newvm_finish(p, n, m, err) != 0)
		return -1;
	written = definition_step(p, n->host);
	def_read(&d, &a, n->text.p, n->text.len);
	d.path = p->steps[written].req.arg;
	claim = (uint32_t)p->n;
	if (is_itself && (is_listed || pool_is_local(n->pool, m)))
		copies_plan_restored(p, m, &d, n->host);
	if (starts_late) {
		plan_chain(p, written);
		rc = revive_start(p, how, &d, n->host, m, err);
	} else if (claim < p->n) { /* even if the start fails */
		plan_after(p, claim, written);
	}
	arena_free(&a);
	return rc;
}

char *
restore_explain_unstarted(const char *vm, const struct err *obstacle)
{
	return x_asprintf(
	    "%s is restored, but not started: %s. Fix the cause, for example "
	    "with xendeck edit %s, and then run: xendeck start %s",
	    vm, obstacle->msg, vm, vm);
}

/* Returns whether it is to be started. */
static bool
judge_start(struct newvm *n, const struct plan *p, bool is_asked,
    struct err *obstacle, const struct model *m)
{
	struct err why;

	if (revive_check_settings(n->text.p, n->host, m, &why) != 0) {
		if (is_asked)
			*obstacle = why;
		else
			newvm_tell(n, "%s cannot start as it is: %s.", n->name,
			    why.msg);
		return false;
	}
	if (is_asked && newvm_check_memory(n, p, m, obstacle) != 0) {
		err_prefix(obstacle, "%s is too full",
		    model_host(m, n->host)->name);
		return false;
	}
	return is_asked;
}

/* Inside, a copy has the addresses of its original. */
static int
check_beside_original(const struct newvm *n, const struct manifest *x,
    const struct model *m, struct err *err)
{
	struct arena a = { NULL };
	const struct vm *original;
	struct def saved;
	bool collides;

	def_read(&saved, &a, x->definition, strlen(x->definition));
	original = model_find_vm(m, n->cluster, &saved.uuid, x->vm);
	collides = saved.nnics > 0 && original != NULL &&
	    original->ncopies > 0 && !lost_is(m, original);
	arena_free(&a);
	if (!collides)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%s would start with the address of %s, which is running; leave "
	    "out --start, or use xendeck rewind with --as and --isolated",
	    n->name, original->name);
}

/* So that each later start is checked too. */
static int
mark_twin(struct newvm *n, const char *original, struct err *err)
{
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	int rc;

	xlpatch_text(&patch, START_RISK_TWIN_OF, original);
	rc = xlpatch_apply(&n->text, patch.p, err);
	buf_free(&patch);
	return rc;
}

int
restore_new(struct plan *p, struct newvm *n, const struct manifest *x,
    const struct revive *how, struct err *obstacle, const struct model *m,
    struct err *err)
{
	bool is_itself = strcmp(n->name, x->vm) == 0;
	struct revive fit = *how;

	*obstacle = (struct err){ .msg = "" };
	n->lost = is_itself ? lost_find(m, n->cluster, n->name) : NULL;
	n->restores = true;
	n->start = false;
	if (restore_prepare(n, x, p, m, err) != 0 ||
	    (!is_itself && mark_twin(n, x->vm, err) != 0))
		return -1;
	fit.start = n->start = judge_start(n, p, how->start, obstacle, m);
	if (n->start && !is_itself && !n->is_isolated &&
	    check_beside_original(n, x, m, err) != 0)
		return -1;
	if (revive_fit(&n->text, &n->told, &fit, n->host, m, err) != 0 ||
	    finish(p, n, is_itself, how, m, err) != 0)
		return -1;
	if (n->is_isolated)
		return 0;
	if (!is_itself) { /* its guest still has the original's addresses */
		newvm_tell(n, "%s",
		    autostart_instead((char[AUTOSTART_TEXT]){ "" }, m,
			n->cluster, n->name));
		return 0;
	}
	autostart_restore(p, &n->told, m, definition_step(p, n->host),
	    x->autostart, pool_is_local(n->pool, m));
	storenews_restore(p, definition_step(p, n->host), x, m);
	return 0;
}

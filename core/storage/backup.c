/* A running VM's backup claims no VM, so that it can never hold a failover up.
 */
#include "core/storage/backup.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/comeback.h"
#include "core/actions/downtime.h"
#include "core/base/globs.h"
#include "core/base/headroom.h"
#include "core/base/nameindex.h"
#include "core/base/units.h"
#include "core/commands/argv.h"
#include "core/config/conf_print.h"
#include "core/ha/survivor.h"
#include "core/jobs/ledger.h"
#include "core/model/backupname.h"
#include "core/model/defdiff.h"
#include "core/model/difference.h"
#include "core/model/hold.h"
#include "core/model/hostoff.h"
#include "core/model/hourly.h"
#include "core/model/notice.h"
#include "core/model/storestate.h"
#include "core/model/surgestate.h"
#include "core/pools/marks.h"
#include "core/pools/privacy.h"
#include "core/pools/vmdisk.h"
#include "core/pools/volplan.h"
#include "core/storage/backup_live.h"
#include "core/storage/snapshot.h"
#include "core/storage/storenews.h"
#include "core/storage/verifyturn.h"
#include "core/xen/defidentity.h"

/* The VM's format for that device; NULL if its definition lacks the disk. */
static const char *
defined_format(const struct def *def, const char *device)
{
	char path[DISK_PATH_MAX], other[DISK_PATH_MAX];

	diskspec_canonical(path, device);
	for (size_t i = 0; i < def->ndisks; i++)
		if (vmdisk_path(other, &def->disks[i], NULL) == 0 &&
		    strcmp(other, path) == 0)
			return def->disks[i].format;
	return NULL;
}

static int
permit_snapshot(struct task *t, const char *path, const struct model *m,
    struct err *err)
{
	const struct pool *pool = pool_of(m, t->host, path);

	if (pool == NULL || !pooldriver_of(path)->groups)
		return 0;
	return pool_permit(t, m, pool, POOL_ADDS, err);
}

static int
refuse_live(const struct vm *vm, const struct err *why, const struct model *m,
    struct err *err)
{
	struct err stop;

	if (comeback_check(m, vm, vm->host, COMEBACK_AS_IT_RAN, &stop) != 0)
		return err_set(err, why->kind,
		    "%s. It cannot be shut down for the backup either: %s",
		    why->msg, stop.msg);
	return err_set(err, why->kind,
	    "%s; use --mode stop, with backup create or protect", why->msg);
}

/* The first step has the space that they take, so that the job engine lets
 * backups in a full group take turns. */
static int
add_snapshots(struct task *t, const struct vm *vm, const char *exclude,
    const struct model *m, struct err *err)
{
	struct backup_live l;
	struct err why;

	if (backup_live_judge(&l, vm, exclude, m, &why) != 0)
		return refuse_live(vm, &why, m, err);
	STEP_PUT(&t->args, .snap.percent = l.size.percent);
	if (l.size.pool != NULL)
		STEP_PUT(&t->steps[0].args, .volume.pool = l.size.pool->id,
		    .volume.needs_kb = l.size.kb,
		    .volume.room_kb = { true, l.size.pool->free_kb });
	if (t->host != vm->host)
		STEP_PUT(&t->args, .source = model_host(m, vm->host)->name);
	snapshot_add_live(t, vm);
	return 0;
}

/* The size is only for people. A disk outside all pools may have none. */
static struct buf *
add_store(struct task *t, const char *path, const struct model *m)
{
	const struct volume *v = pool_volume(m, t->host, path);
	char size[UNITS_TEXT];
	struct buf *args;

	if (v == NULL)
		return &task_step(t, TASK_SWITCH, TASKSTEP_STORE, "store %s",
		    path)
			    ->args;
	args = &task_step(t, TASK_SWITCH, TASKSTEP_STORE, "store %s (%s)", path,
	    units_text_kb(size, v->kb))
		    ->args;
	STEP_PUT(args, .backup.size_kb = v->kb,
	    .volume.encrypted = privacy_is_encrypted(m, v));
	return args;
}

/* A store may share its file system with these. Steps find the declared ones in
 * the configuration. */
static void
put_pool_folders(struct buf *args, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct nameindex seen = { .buckets = NULL };

	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (pool_has_files(p) && p->declared == NULL &&
		    !nameindex_has(nameindex_find(&seen, p->directory), 0)) {
			nameindex_add(&seen, p->directory, 0);
			STEP_PUT(args,
			    .backup.pool_folders = ONE_TEXT(p->directory));
		}
	nameindex_free(&seen);
}

static struct conf_backup
rule_of(const struct conf *conf, uint32_t cluster, const char *vm)
{
	return confstore_vm_rule(conf, cluster, vm, CONFSTORE_MAIN);
}

/* A mirror's marks on the other host would grow for ever. */
static void
put_other_side(struct task *t, const struct volume *v, const struct model *m)
{
	const struct volume *other = pool_other_side(m, v);
	char disk[DISK_PATH_MAX];

	if (other != NULL)
		STEP_PUT(&t->args,
		    .replica.dropped = ONE_ITEM(dropped_volume,
			model_host(m, other->host)->name,
			pool_snapshot_base(disk, other)));
}

/* The snapshot becomes the base of the next backup, if its pool has room. */
static void
put_base(struct task *t, struct buf *args, const struct volume *v,
    const char *vdev, const char *snapshot, const struct model *m)
{
	char store[TASK_VALUE], label[32], base[DISK_PATH_MAX];
	char disk[DISK_PATH_MAX];

	STEP_NAME(store, t->args.p, backup.store);
	snprintf(label, sizeof label, "%08" PRIx32 "%s%.16s", t->token,
	    store[0] != '\0' ? "." : "", store);
	pool_aside_path(base, pool_snapshot_base(disk, v), MARKS_BACKUP, label);
	STEP_PUT(args, .backup.base = base);
	if (marks_room_kb(pool_of_snapshots(m, v)) <= v->snapshot_kb)
		base[0] = '\0';
	STEP_PUT(&t->args,
	    .backup.tracked =
		ONE_ITEM(tracked_disk, vdev, disk, snapshot, base));
	put_other_side(t, v, m);
}

static int
put_disk(struct task *t, const struct obs_disk *d, const struct def *def,
    bool live, const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX], snapshot[DISK_PATH_MAX], base[DISK_PATH_MAX];
	bool snapped = live && !d->readonly, tracked;
	const struct volume *v;
	const char *format;
	struct buf *args;

	if (vmdisk_device(path, m, t->host, d, err) != 0)
		return -1;
	if (d->vdev == NULL ||
	    d->vdev[strspn(d->vdev, ARGV_LOWER ARGV_DIGITS)] != '\0')
		return err_set(err, ERR_FAILED,
		    "%s has no plain device name such as xvda", path);
	format = vmdisk_copy_format(path, defined_format(def, path));
	if (format == NULL) {
		format = vmdisk_format_by_name(path);
		if (!live)
			return err_set(err, ERR_FAILED,
			    "the format of %s is unknown; add the disk to the "
			    "definition of %s",
			    path, def->name);
		STEP_PUT(&t->args,
		    .snap.assumed_raw =
			ONE_TEXT(strcmp(format, "raw") == 0 ? path : NULL));
	}
	pool_route(t, m, t->host, path);
	v = pool_volume(m, t->host, path);
	if (v != NULL && vmdisk_check_side(m, v, err) != 0)
		return -1;
	tracked = v != NULL && marks_suit(m, pool_of_snapshots(m, v)) &&
	    !d->readonly && rule_of(t->conf, t->cluster, def->name).incremental;
	if (snapped || tracked)
		volplan_scratch(snapshot, t,
		    v != NULL ? pool_snapshot_base(base, v) : path);
	if (snapped)
		STEP_PUT(&t->args,
		    .snap.disks = ONE_ITEM(path_pair, path, snapshot));
	STEP_PUT(&t->args, .snap.idle = ONE_TEXT(live ? NULL : path),
	    .disks = ONE_TEXT(d->vdev));
	args = add_store(t, path, m);
	STEP_PUT(args, .path = snapped || tracked ? snapshot : path,
	    .backup.unmarked = tracked && !snapped);
	if (tracked)
		put_base(t, args, v, d->vdev, snapshot, m);
	if (snapped && v != NULL && marks_suit(m, pool_of_snapshots(m, v)))
		STEP_PUT(args, .volume.fill_percent = HEADROOM_DISKS);
	STEP_PUT(args, .format = format, .backup.origin = path,
	    .backup.vdev = d->vdev);
	return snapped ? permit_snapshot(t, path, m, err) : 0;
}

bool
backup_excludes(const char *exclude, const struct obs_disk *d)
{
	char path[DISK_PATH_MAX];

	return exclude != NULL && d->vdev != NULL &&
	    vmdisk_path(path, d, NULL) == 0 &&
	    (globs_match(exclude, d->vdev) || globs_match(exclude, path) ||
		globs_match(exclude, strrchr(path, '/') + 1));
}

static void
put_omitted(struct task *t, const struct obs_disk *d, const struct def *def,
    const struct model *m)
{
	char path[DISK_PATH_MAX];
	const struct volume *v;
	const char *format;

	vmdisk_device(path, m, t->host, d, NULL);
	format = vmdisk_copy_format(path, defined_format(def, path));
	pool_route(t, m, t->host, path);
	STEP_PUT(&t->args,
	    .backup.omitted = ONE_ITEM(omitted_disk, d->vdev, path,
		format != NULL ? format : "raw"));
	v = pool_volume(m, t->host, path);
	if (v == NULL || !marks_suit(m, pool_of_snapshots(m, v)))
		return;
	STEP_PUT(&t->args,
	    .backup.untracked = ONE_TEXT(pool_snapshot_base(path, v)));
	put_other_side(t, v, m);
}

static bool
has_vdev(const struct obs_dom *dom, const char *vdev)
{
	for (size_t i = 0; i < dom->ndisks; i++)
		if (dom->disks[i].vdev != NULL &&
		    strcmp(dom->disks[i].vdev, vdev) == 0)
			return true;
	return false;
}

/* A disk that is read without a snapshot must have no other writer. */
static int
check_unwritten(const struct vm *vm, uint32_t host, const struct obs_disk *d,
    const struct model *m, struct err *err)
{
	const struct volume *v = vmdisk_volume(m, host, d, NULL);
	const struct vm *other = v != NULL ? vmdisk_user(m, v, vm) : NULL;

	if (d->readonly || other == NULL || other->ncopies == 0 ||
	    pool_on(m, pool_of_volume(m, v), other->host) == NULL ||
	    globs_match(model_conf(m)->clusters[vm->cluster].shared_disks,
		v->path))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%s is running on the disk %s of %s; back up %s instead",
	    other->name, v->path, vm->name, other->name);
}

static size_t
count_attached(const struct vm *vm)
{
	return vm->ncopies > 0 ? vm->detail.ndisks : 0;
}

/* Disk i, counting the attached ones and then the definition's. NULL if it is
 * not the VM's own, or has been counted already. */
static const struct obs_disk *
disk_at(const struct vm *vm, const struct def *def, size_t i)
{
	size_t attached = count_attached(vm);
	const struct obs_disk *d =
	    i < attached ? &vm->detail.disks[i] : &def->disks[i - attached];

	assert(d != NULL);
	if (!vmdisk_is_own(d) ||
	    (attached > 0 && i >= attached && has_vdev(&vm->detail, d->vdev)))
		return NULL;
	return d;
}

/* Those that are attached, and those that only the definition has, which need
 * no snapshot. */
static int
put_disks(struct task *t, const struct vm *vm, const struct def *def, bool live,
    const char *exclude, const struct model *m, struct err *err)
{
	size_t attached = count_attached(vm), n = 0, omitted = 0;

	for (size_t i = 0; i < attached + def->ndisks; i++) {
		const struct obs_disk *d = disk_at(vm, def, i);

		if (d == NULL)
			continue;
		if (backup_excludes(exclude, d)) {
			put_omitted(t, d, def, m);
			omitted++;
			continue;
		}
		if (!live && check_unwritten(vm, t->host, d, m, err) != 0)
			return -1;
		if (put_disk(t, d, def, live && (attached == 0 || i < attached),
			m, err) != 0)
			return -1;
		n++;
	}
	if (n == 0 && omitted > 0)
		return err_set(err, ERR_FAILED,
		    "its rule excludes every disk of %s", vm->name);
	return n > 0 && n <= MANIFEST_DISKS ?
	    0 :
	    err_set(err, ERR_FAILED, "%s has %zu writable disks", vm->name, n);
}

/* For a step that may begin a repository. */
static void
put_encryption(struct buf *args, const struct vm *vm, const struct model *m)
{
	uint32_t def_host;
	const struct def *def = vmdisk_any_definition(&def_host, vm, m, NULL);
	bool any = false;

	for (size_t i = 0; def != NULL && i < count_attached(vm) + def->ndisks;
	     i++) {
		const struct obs_disk *d = disk_at(vm, def, i);
		const uint32_t host =
		    vm->ncopies > 0 ? backup_live_host(vm, m) : def_host;

		any |= d != NULL &&
		    privacy_is_encrypted(m, vmdisk_volume(m, host, d, NULL));
	}
	STEP_PUT(args, .volume.encrypted = any);
}

/* Whether the journal knows of a backup in that store's present place. */
static bool
has_past(const struct vm *vm, const char *store, const struct model *m)
{
	const struct notice *n =
	    backupstate_notice(m, NOTICE_BACKUP, vm, store);

	return n != NULL &&
	    strcmp(n->text, backupstate_place(model_conf(m), store)) == 0;
}

static void
put_difference_news(struct buf *args, struct backup_set s,
    const struct model *m)
{
	const struct difference_news news = difference_news(m, s.cluster, s.vm);

	STEP_PUT(args, .backup.differed_held_s = news.held_s,
	    .backup.differed_s = news.latest_s,
	    .backup.differed_acked_s = news.acked_s);
}

static void
put_surge_news(struct buf *args, uint32_t cluster, const char *vm,
    const struct model *m)
{
	const struct surge_news news = surgestate_news(m, cluster, vm);

	STEP_PUT(args, .backup.held_s = news.held_s,
	    .backup.acked_s = news.acked_s,
	    .backup.reverted_s = news.reverted_s,
	    .backup.restored_s = news.restored_s,
	    .backup.hold_s = hold_until_s(m, cluster, vm));
}

enum { KEEP_TEXT = 160 };

/* Returns keep: the retention as retention_read takes it. Without
 * --keep-within, each backup has only the hours that it was promised. */
static const char *
keep_of(char keep[KEEP_TEXT], struct backup_set s, const struct model *m)
{
	const struct conf_backup c = hourly_rule(m, s.cluster, s.vm, s.store);
	const int hours =
	    hourly_promised_hours(model_conf(m), s.cluster, s.vm, s.store);
	char within[32] = "";

	if (hours != 0)
		snprintf(within, sizeof within, " --keep-within=%dH",
		    hours > 0 ? hours : 0);
	snprintf(keep, KEEP_TEXT,
	    "--keep-last=%d --keep-hourly=%d --keep-daily=%d --keep-weekly=%d "
	    "--keep-monthly=%d%s",
	    c.keep_last, confstore_keep_hourly(&c), c.keep_daily, c.keep_weekly,
	    c.keep_monthly, within);
	return keep;
}

static void
add_commit(struct task *t, const struct vm *vm, const char *store, bool live,
    bool is_scheduled, const struct model *m)
{
	bool frozen = rule_of(t->conf, vm->cluster, vm->name).freeze != NULL;
	const int hours =
	    hourly_promised_hours(t->conf, vm->cluster, vm->name, store);
	const struct backup_set set = {
		.cluster = vm->cluster, .vm = vm->name, .store = store
	};
	char keep[KEEP_TEXT];
	struct buf rules,
	    *args = &task_step(t, TASK_FINISH, TASKSTEP_COMMIT,
		"complete the backup of %s", vm->name)
			 ->args;

	buf_init(&rules, BUF_UNLIMITED);
	if (vm->conf != NULL)
		conf_print_vm(vm->conf, &rules);
	STEP_PUT(args, .backup.rules = rules.p,
	    .backup.consistency = !live ? "stopped" :
		frozen                  ? "frozen" :
					  "crash",
	    .backup.has_past = has_past(vm, store, m),
	    .backup.off = vm->ncopies == 0, .backup.manual = !is_scheduled,
	    .backup.promised_hours = hours > 0 ? hours : 0,
	    .backup.retentions =
		ONE_ITEM(path_pair, store, keep_of(keep, set, m)));
	put_surge_news(args, vm->cluster, vm->name, m);
	storenews_put_all(args, vm->cluster, store, m);
	buf_free(&rules);
}

/* The repository may also hold backups of a deleted VM of the same name. The
 * journal has forgotten a deleted VM, so that says nothing about its past. */
static void
put_owner(struct buf *args, struct backup_set s, const struct model *m)
{
	const struct vm *vm = backupname_owner(m, s.cluster, s.repository);
	const struct def *d = vm != NULL ? def_of_vm(m, vm, MODEL_NONE) : NULL;
	struct buf identity = BUF_INIT(BUF_UNLIMITED);

	STEP_PUT(args,
	    .backup.has_past = vm == NULL || has_past(vm, s.store, m));
	if (d == NULL)
		return;
	def_put_identity(&identity, d);
	STEP_PUT(args, .backup.owner = identity.p);
	buf_free(&identity);
}

static void
put_retention(struct buf *args, struct backup_set s, const struct model *m)
{
	char keep[KEEP_TEXT];

	put_owner(args, s, m);
	put_surge_news(args, s.cluster, s.vm, m);
	put_difference_news(args, s, m);
	STEP_PUT(args, .backup.keep = keep_of(keep, s, m));
}

/* Whether the backup may prune that store to make room. A repair needs all
 * that a damaged repository has. */
static bool
may_prune_first(const struct vm *vm, const char *store,
    const struct backup_how *how, const struct model *m)
{
	return how->upkeep && !backupstate_is_suspect(m, vm, store);
}

/* Whether the schedule's verification reads a backup as often as the comparison
 * with the disk would. */
static bool
verifies_enough(const struct conf_backup *rule)
{
	return rule->verify_ms > 0 && rule->verify_ms <= rule->compare_ms;
}

static int
add_task(struct plan *p, const struct vm *vm, struct backup_set s,
    const struct backup_how *how, const struct model *m, struct err *err)
{
	const char *store = confstore_location(model_conf(m), s.store);
	bool live = vm->ncopies > 0 && !how->stop;
	uint32_t def_host;
	const struct def *def = vmdisk_definition(&def_host, vm, m, err);
	uint32_t host = vm->ncopies > 0 ? backup_live_host(vm, m) : def_host;
	const struct vm *owner = backupname_owner(m, vm->cluster, s.repository);
	const struct conf_backup rule =
	    rule_of(model_conf(m), vm->cluster, vm->name);
	char label[BACKUP_LABEL];
	struct buf *args;
	struct task t;
	int rc;

	if (def == NULL)
		return -1;
	if (owner != NULL && strcmp(owner->name, vm->name) != 0)
		return err_set(err, ERR_REFUSED,
		    "%s and %s both name the repository %s; remove " DEF_BACKUPS
		    " from the copy's definition with xendeck edit",
		    vm->name, owner->name, s.repository);
	if (inventory_of(m)->host_error[host] != NULL)
		return err_set(err, ERR_UNREACHABLE, "%s: %s",
		    model_host(m, host)->name,
		    inventory_of(m)->host_error[host]);
	task_init(&t, p, model_conf(m), host);
	t.vm = live ? NULL : vm->name;
	STEP_PUT(&t.args, .backup.records = "backup");
	backup_put_set(&t, s);
	backup_put_hosts_off(&t.args, m);
	put_pool_folders(&t.args, m);
	put_difference_news(&t.args, s, m);
	STEP_PUT(&t.args, .backup.full = how->full,
	    .backup.can_wait = how->upkeep && (live || vm->ncopies == 0),
	    .backup.read_back = backupstate_is_suspect(m, vm, s.store),
	    .backup.reads_once = how->upkeep && verifies_enough(&rule),
	    .backup.compare_ms = rule.compare_ms,
	    .backup.autostart =
		hostsetup_get(model_setup(m, host), "boot", vm->name));
	args = &task_step(&t, TASK_PREPARE, TASKSTEP_OPEN,
	    "open the backups of %s%s%s", vm->name, store != NULL ? " in " : "",
	    store != NULL ? store : "")
		    ->args;
	STEP_PUT(args, .backup.def_host = model_host(m, def_host)->name,
	    .backup.def = def->path);
	put_encryption(args, vm, m);
	if (may_prune_first(vm, s.store, how, m))
		put_retention(args, s, m);
	STEP_PUT(&t.args,
	    .backup.was_full =
		storestate_is_full(storestate_of(m, s.cluster, s.store)));
	rc = put_disks(&t, vm, def, live, how->exclude, m, err);
	if (rc == 0 && live)
		rc = add_snapshots(&t, vm, how->exclude, m, err);
	add_commit(&t, vm, s.store, live, how->upkeep, m);
	task_recovery(&t, TASK_THEN_CLEAN);
	task_add(p, &t, "back up %s", backup_label(label, s, t.conf));
	return rc;
}

/* A step for each disk that the backup will read. */
static void
add_disk_checks(struct task *t, const struct vm *vm, const char *exclude,
    const struct model *m)
{
	uint32_t host = backup_live_host(vm, m), def_host;
	const struct def *def = vmdisk_any_definition(&def_host, vm, m, NULL);

	for (size_t i = 0; def != NULL && i < count_attached(vm) + def->ndisks;
	     i++) {
		const struct obs_disk *d = disk_at(vm, def, i);
		char path[DISK_PATH_MAX];
		struct task_step *s;

		if (d == NULL || backup_excludes(exclude, d) ||
		    vmdisk_device(path, m, host, d, NULL) != 0)
			continue;
		pool_route(t, m, host, path);
		s = task_step(t, TASK_PREPARE, TASKSTEP_DEVICE_CHECK,
		    "check that %s can be read", path);
		s->host = host;
		STEP_PUT(&s->args, .path = path,
		    .format =
			vmdisk_copy_format(path, defined_format(def, path)));
	}
}

/* No VM is shut down unless it can start again, one of its stores can take the
 * backup, and its disks can be read. */
static int
add_shutdown(struct downtime *down, struct plan *p, const struct vm *vm,
    struct backup_set s, const struct backup_how *how, const struct model *m,
    struct err *err)
{
	const struct confstore_list *stores = &how->stores;
	char label[BACKUP_LABEL], keep[KEEP_TEXT];
	uint32_t first = (uint32_t)p->n;
	struct task t;

	if (comeback_plan(p, m, vm, vm->host, COMEBACK_AS_IT_RAN, err) != 0)
		return -1;
	s.store = stores->v[0];
	task_init(&t, p, model_conf(m), vm->host);
	backup_put_set(&t, s);
	backup_put_hosts_off(&t.args, m);
	put_pool_folders(&t.args, m);
	STEP_PUT(&t.args, .backup.records = "failure",
	    .backup.latest_ms = how->latest_ms, .backup.can_wait = how->upkeep);
	put_owner(&t.args, s, m);
	put_surge_news(&t.args, s.cluster, s.vm, m);
	put_difference_news(&t.args, s, m);
	for (size_t i = 0; i < stores->n; i++) {
		struct backup_set each = s;

		each.store = stores->v[i];
		STEP_PUT(&t.args,
		    .backup.checked_stores = ONE_TEXT(each.store));
		if (may_prune_first(vm, each.store, how, m))
			STEP_PUT(&t.args,
			    .backup.retentions = ONE_ITEM(path_pair, each.store,
				keep_of(keep, each, m)));
	}
	put_encryption(&t.args, vm, m);
	task_step(&t, TASK_PREPARE, TASKSTEP_CHECK_STORES,
	    "check the backup store of %s", vm->name);
	add_disk_checks(&t, vm, how->exclude, m);
	task_add(p, &t, "back up %s", backup_label(label, s, t.conf));
	if (survivor_begin_downtime(down, p, vm, m, err) != 0)
		return -1;
	down->first = first;
	return 0;
}

/* The verification of the previous VM's backups may take all night. */
static void
pass_upkeep(struct plan *p, uint32_t check)
{
	uint32_t *before = p->steps[check].behind;

	while (before != NULL && *before > 0 &&
	    (taskstep_of(&p->steps[*before].req)->id == TASKSTEP_PRUNE ||
		taskstep_of(&p->steps[*before].req)->id == TASKSTEP_VERIFY))
		--*before;
}

/* The start follows whether or not the backups succeed. last[i] gets the last
 * step for store i. */
static int
add_tasks(struct plan *p, uint32_t *last, const struct vm *vm,
    struct backup_set s, const struct backup_how *how, const struct model *m,
    struct err *err)
{
	bool stops = how->stop && vm->ncopies > 0;
	struct downtime down = { .vm = vm };

	if (stops && add_shutdown(&down, p, vm, s, how, m, err) != 0)
		return -1;
	for (size_t i = 0; i < how->stores.n; i++) {
		s.store = how->stores.v[i];
		if (add_task(p, vm, s, how, m, err) != 0)
			return -1;
		last[i] = (uint32_t)p->n - 1;
	}
	if (stops && downtime_end(&down, p, true, m, err) != 0)
		return -1;
	if (stops)
		pass_upkeep(p, down.first);
	for (size_t i = 0; i + 1 < how->stores.n; i++) {
		plan_behind(p, last[i] + 1, last[i]);
		if (stops) /* in place of the store before */
			p->steps[last[i] + 1].after[0] = down.shutdown;
	}
	return 0;
}

static uint32_t add_prune(struct plan *p, struct backup_set s,
    const char *records, const struct model *m);
static uint32_t add_verification(struct plan *p, struct backup_set s,
    bool reads_once, const struct model *m);

/* A verification without a result is repeated after each backup. Pruning does
 * not depend on such a retry, or the store would fill up. */
static void
add_upkeep(struct plan *p, uint32_t last, const struct vm *vm,
    struct backup_set s, const struct model *m)
{
	int64_t verify_ms = rule_of(model_conf(m), s.cluster, s.vm).verify_ms;
	const struct notice *verified =
	    backupstate_notice(m, NOTICE_BACKUP_VERIFIED, vm, s.store);
	const struct verifyturn turn = { s.repository, s.store, verify_ms };
	bool reads_once = !backupstate_is_suspect(m, vm, s.store);

	if (verify_ms > 0 && backupstate_why_unknown(verified) != NULL) {
		plan_after(p, add_prune(p, s, "failure", m), last);
		last = (uint32_t)p->n - 1;
		plan_after(p, add_verification(p, s, reads_once, m), last);
		return;
	}
	if (verifyturn_is_due(turn, model_wall_ms(m),
		backupstate_age_ms(m, NOTICE_BACKUP_VERIFIED, vm, s.store))) {
		plan_after(p, add_verification(p, s, reads_once, m), last);
		last = (uint32_t)p->n - 1;
	}
	plan_after(p, add_prune(p, s, "failure", m), last);
}

int
backup_plan(struct plan *p, const struct vm *vm, struct backup_how how,
    const struct model *m, struct err *err)
{
	char repository[BACKUPNAME_SIZE];
	struct backup_set s = { vm->cluster, vm->name,
		backupname_of(repository, m, vm), NULL };
	uint32_t last[CONFSTORE_MAX] = { 0 };
	size_t before = p->n;

	if (how.exclude == NULL)
		how.exclude = rule_of(model_conf(m), s.cluster, s.vm).exclude;
	if (how.stores.n == 0)
		how.stores = backupstate_stores(m, vm);
	if (before + how.stores.n * 2 * MANIFEST_DISKS > LEDGER_STEPS_MAX)
		return err_set(err, ERR_FAILED,
		    "too many VMs for one backup job; back up %s and the VMs "
		    "after it with a second command",
		    vm->name);
	if (vm->ncopies > 1)
		return err_set(err, ERR_REFUSED,
		    "%s is migrating, or runs twice", vm->name);
	if (vm->ncopies == 0 && vmdisk_check_stopped(vm, m, err) != 0)
		return -1;
	if (add_tasks(p, last, vm, s, &how, m, err) != 0) {
		plan_cut(p, before);
		return -1;
	}
	for (size_t i = 0; how.upkeep && i < how.stores.n; i++) {
		s.store = how.stores.v[i];
		if (!confstore_has(&how.verifying, s.store))
			add_upkeep(p, last[i], vm, s, m);
	}
	return 0;
}

const char *
backup_label(char out[BACKUP_LABEL], struct backup_set s,
    const struct conf *conf)
{
	if (conf->nstores == 0 && confstore_is_main(s.store))
		snprintf(out, BACKUP_LABEL, "%s", s.vm);
	else
		snprintf(out, BACKUP_LABEL, "%s in %s", s.vm, s.store);
	return out;
}

void
backup_put_set(struct task *t, struct backup_set s)
{
	STEP_PUT(&t->args, .cluster = t->conf->clusters[s.cluster].name,
	    .vm = s.vm,
	    .backup.store = confstore_is_main(s.store) ? NULL : s.store,
	    .backup.repository =
		strcmp(s.repository, s.vm) != 0 ? s.repository : NULL);
}

void
backup_put_hosts_off(struct buf *args, const struct model *m)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);

		if (hostoff_is(m, h) ||
		    (h->health != HOST_LIVE && notice_fenced_ms(m, h) != 0))
			STEP_PUT(args, .backup.hosts_off = ONE_TEXT(h->name));
	}
}

void
backup_task(struct task *t, const struct plan *p, struct backup_set s,
    const struct conf *conf)
{
	uint32_t host = 0;

	while (conf->hosts[host].cluster != s.cluster)
		host++;
	task_init(t, p, conf, host);
	backup_put_set(t, s);
}

static uint32_t
add_verification(struct plan *p, struct backup_set s, bool reads_once,
    const struct model *m)
{
	char label[BACKUP_LABEL];
	struct task t;

	backup_task(&t, p, s, model_conf(m));
	STEP_PUT(&t.args, .backup.records = "verify",
	    .backup.reads_once = reads_once);
	backup_put_hosts_off(&t.args, m);
	task_step(&t, TASK_FINISH, TASKSTEP_VERIFY, "verify the backups of %s",
	    backup_label(label, s, t.conf));
	return task_add(p, &t, "%s", t.steps[0].text);
}

uint32_t
backup_verify(struct plan *p, struct backup_set s, const struct model *m)
{
	return add_verification(p, s, false, m);
}

static uint32_t
add_prune(struct plan *p, struct backup_set s, const char *records,
    const struct model *m)
{
	const struct conf_backup c = hourly_rule(m, s.cluster, s.vm, s.store);
	char label[BACKUP_LABEL], kept[CONFSTORE_RETENTION];
	struct task t;

	backup_task(&t, p, s, model_conf(m));
	put_retention(&t.args, s, m);
	backup_put_hosts_off(&t.args, m);
	STEP_PUT(&t.args, .backup.records = records,
	    .backup.can_wait = records != NULL);
	task_step(&t, TASK_FINISH, TASKSTEP_PRUNE,
	    "prune the backups of %s to %s", backup_label(label, s, t.conf),
	    confstore_retention(kept, &c));
	task_mark_expendable(&t);
	return task_add(p, &t, "%s", t.steps[0].text);
}

uint32_t
backup_prune(struct plan *p, struct backup_set s, const struct model *m)
{
	return add_prune(p, s, NULL, m);
}

int
backup_plan_scheduled(struct plan *p, const struct vm *vm,
    struct backup_how how, const struct model *m, struct err *err)
{
	how.stop = rule_of(model_conf(m), vm->cluster, vm->name).stop;
	how.upkeep = true;
	return backup_plan(p, vm, how, m, err);
}

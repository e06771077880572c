/* The rules for one volume's snapshots, shared by the commands for a volume
 * and those for a whole VM. */
#include "core/storage/snapshot.h"

#include "core/base/suggest.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/templatecache.h"
#include "core/pools/volplan.h"

const struct volume *
snapshot_find(const struct model *m, const struct volume *v, const char *label)
{
	char path[DISK_PATH_MAX];

	pool_aside_path(path, v->path, "snap", label);
	return pool_volume(m, v->host, path);
}

int
snapshot_refuse_label(const struct model *m, const struct volume *const *v,
    size_t n, const char *owner, const char *label, struct err *err)
{
	char other[DISK_PATH_MAX], hint[128];
	struct arena labels = { NULL };
	struct suggest near;

	suggest_start(&near, label);
	for (size_t i = 0; i < n; i++)
		for (const struct volume *s = NULL;
		     (s = dependants_next_snapshot(m, v[i], s)) != NULL;)
			suggest_offer(&near,
			    arena_strdup(&labels, pool_aside_label(other, s)));
	suggest_text(&near, hint, sizeof hint);
	arena_free(&labels);
	return err_set(err, ERR_FAILED, "%s has no snapshot '%s'%s", owner,
	    label, hint);
}

int
snapshot_take(struct task *t, const struct volume *v, const char *label,
    const struct model *m, struct err *err)
{
	const struct pool *p = pool_of_volume(m, v);
	char path[DISK_PATH_MAX];

	if (pool_check_name(label, err) != 0)
		return -1;
	pool_aside_path(path, v->path, "snap", label);
	if (pool_volume(m, v->host, path) != NULL)
		return err_set(err, ERR_FAILED, "%s already exists", path);
	if (pool_access(p) == POOL_MIRRORED)
		return err_set(err, ERR_REFUSED,
		    "xendeck cannot snapshot a %s volume; back it up instead",
		    p->kind->driver->title);
	if (pool_permit(t, m, p, POOL_ALTERS, err) != 0)
		return -1;
	return volplan_snapshot(t, v, path, m, err);
}

int
snapshot_roll_back(struct task *t, const struct volume *v,
    const struct volume *snapshot, const struct model *m, struct err *err)
{
	if (templatecache_check_change(v->path, err) != 0 ||
	    dependants_check(m, v, DEPENDANTS_BY_DATA, err) != 0 ||
	    dependants_check(m, snapshot, DEPENDANTS_BY_DATA, err) != 0 ||
	    dependants_check_unused(m, snapshot, err) != 0 ||
	    pool_permit(t, m, pool_of_volume(m, v), POOL_ALTERS, err) != 0)
		return -1;
	marks_drop(t, v, m); /* ZFS rolls back only to its newest snapshot */
	STEP_PUT(volplan_change(t, v, TASKSTEP_ROLLBACK, "roll back"),
	    .volume.snapshot = snapshot->path);
	return 0;
}

const char *
snapshot_rollback_cost(const struct pool *p)
{
	return p->kind->rollback_orphans ?
	    "all changes since the snapshot are lost, the snapshot is used "
	    "up, and the volume's other snapshots can then only be cloned." :
	    "all changes since the snapshot are lost, and the snapshot is "
	    "used up.";
}

/* Snapshots of several disks are of one instant only during a pause. A VM that
 * was paused before stays so. */
void
snapshot_add_live(struct task *t, const struct vm *vm)
{
	const struct conf_backup *c =
	    conf_find_backup(t->conf, vm->cluster, vm->name);
	struct arena mem = { NULL };
	size_t ndisks = stepcodec_read(&mem, t->args.p).snap.disks.n;

	arena_free(&mem);
	STEP_PUT(&t->args, .domid = vm_main(vm)->domid,
	    .snap.pause = ndisks > 1);
	if (ndisks == 0)
		return;
	STEP_PUT(&t->args, .snap.freeze = c != NULL ? c->freeze : NULL,
	    .snap.thaw = c != NULL ? c->thaw : NULL);
	task_step(t, TASK_PREPARE, TASKSTEP_SNAPSHOT_VM,
	    "snapshot the disks of %s", vm->name);
	task_recovery(t, TASK_THEN_RESUME);
}

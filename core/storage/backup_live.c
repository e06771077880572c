/* The snapshots that the backup of a running VM needs. Its plan and the preview
 * of protect both ask here. */
#include "core/storage/backup_live.h"

#include "core/model/mirror.h"
#include "core/pools/vmdisk.h"
#include "core/protect/drbdside.h"
#include "core/storage/backup.h"

static bool
are_mirrored(const struct obs_disk *disks, size_t n)
{
	char path[DISK_PATH_MAX];

	for (size_t i = 0; i < n; i++)
		if (vmdisk_is_own(&disks[i]) &&
		    !(diskspec_path(path, &disks[i]) && diskspec_is_drbd(path)))
			return false;
	return true;
}

uint32_t
backup_live_host(const struct vm *vm, const struct model *m)
{
	const struct def *d = mirror_def(m, vm);
	struct mirror mirror;
	bool alone = false;

	if (d == NULL || drbdside_check(m, vm->host, d, NULL, NULL) == 0 ||
	    !are_mirrored(d->disks, d->ndisks) ||
	    !are_mirrored(vm->detail.disks, vm->detail.ndisks))
		return vm->host;
	mirror_of(&mirror, m, vm);
	if (mirror.peer == MODEL_NONE ||
	    drbdside_check(m, mirror.peer, d, &alone, NULL) != 0 || alone)
		return vm->host;
	return mirror.peer;
}

static int
judge_disks(struct backup_live *out, uint32_t host,
    const struct obs_disk *disks, size_t ndisks, const char *exclude,
    const struct model *m, struct err *err)
{
	const struct volume *v[MANIFEST_DISKS] = { NULL };
	size_t n = 0;
	int rc = 0;

	for (size_t i = 0; i < ndisks && n < MANIFEST_DISKS; i++) {
		const struct obs_disk *d = &disks[i];
		char path[DISK_PATH_MAX];
		const struct pool *p;

		if (!vmdisk_is_own(d) || d->readonly ||
		    backup_excludes(exclude, d) ||
		    vmdisk_device(path, m, host, d, NULL) != 0)
			continue;
		p = pool_of(m, host, path);
		if (p == NULL && pooldriver_of(path)->groups)
			rc = err_set(err, ERR_REFUSED,
			    "%s has no safe snapshot", path);
		if (p != NULL &&
		    (p->lacks_reflinks ||
			(p->may_lack_reflinks && out->files == NULL)))
			out->files = p;
		if ((v[n] = pool_volume(m, host, path)) != NULL)
			out->kb += v[n++]->kb;
	}
	out->has_plain_device = rc != 0;
	return rc != 0 ?
	    -1 :
	    snapsize_choose(&out->size, v, n, SNAPSIZE_BRIEF, m, err);
}

int
backup_live_judge(struct backup_live *out, const struct vm *vm,
    const char *exclude, const struct model *m, struct err *err)
{
	const struct def *d;
	uint32_t host;

	*out = (struct backup_live){ .files = NULL };
	if (vm->ncopies > 0 && vm->detail.ndisks > 0)
		return judge_disks(out, backup_live_host(vm, m),
		    vm->detail.disks, vm->detail.ndisks, exclude, m, err);
	if ((d = vmdisk_any_definition(&host, vm, m, err)) == NULL)
		return -1;
	return judge_disks(out, vm->ncopies > 0 ? vm->host : host, d->disks,
	    d->ndisks, exclude, m, err);
}

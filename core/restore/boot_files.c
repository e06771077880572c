/* Restores the kernel and ramdisk of a backup, as the copies that
 * core/pools/bootcopy.h describes. */
#include "core/restore/boot_files.h"

#include <string.h>

#include "core/model/hostneeds.h"
#include "core/pools/bootcopy.h"

static const struct manifest_disk *
find_saved(const struct manifest *x, const struct need *need)
{
	for (size_t i = 0; i < x->nboot; i++)
		if (strcmp(x->boot[i].vdev, needs_noun(need)) == 0)
			return &x->boot[i];
	return NULL;
}

/* The hosts that share its pool get the definition too. */
static bool
gets_copy(const struct newvm *n, const struct model *m, uint32_t host)
{
	return host == n->host ||
	    (!n->for_test && model_host(m, host)->cluster == n->cluster &&
		pool_on(m, n->pool, host) != NULL);
}

static void
add_step(struct task *t, uint32_t host, const struct manifest_disk *file,
    const char *path)
{
	struct task_step *s = task_step(t, TASK_PREPARE, TASKSTEP_RESTORE_BOOT,
	    "restore its %s as %s", file->vdev, path);

	s->host = host;
	STEP_PUT(&s->args, .path = path, .backup.vdev = file->vdev,
	    .backup.bytes = file->bytes, .backup.sum = file->sum);
}

int
restore_boot_add(struct newvm *n, const struct manifest *x,
    const struct def *saved, const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];

	for (size_t i = 0; i < saved->nneeds; i++) {
		const struct need *need = &saved->needs[i];
		const struct manifest_disk *file = find_saved(x, need);

		/* xl finds its own pygrub, whatever Xen's version is. */
		if (needs_is_pygrub_path(need) &&
		    !hostneeds_has(m, n->host, need->path) &&
		    bootcopy_use(&n->text, need, "pygrub", err) != 0)
			return -1;
		if (file == NULL ||
		    (n->for_test && hostneeds_has(m, n->host, need->path)))
			continue;
		bootcopy_path(path, model_conf(m), need->path, file->sum);
		if (bootcopy_use(&n->text, need, path, err) != 0)
			return -1;
		for (uint32_t host = 0; host < model_nhosts(m); host++)
			if (gets_copy(n, m, host))
				add_step(&n->task, host, file, path);
	}
	return 0;
}

int
restore_boot_supply(struct task *t, struct buf *text, const struct def *d,
    const struct manifest *x, const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];

	for (size_t i = 0; i < d->nneeds; i++) {
		const struct need *need = &d->needs[i];
		const struct manifest_disk *file = find_saved(x, need);

		if (file == NULL ||
		    (!hostneeds_lacks(m, t->host, need->path) &&
			!bootcopy_is(model_conf(m), need->path)))
			continue;
		bootcopy_path(path, model_conf(m), need->path, file->sum);
		if (bootcopy_use(text, need, path, err) != 0)
			return -1;
		add_step(t, t->host, file, path);
	}
	return 0;
}

bool
restore_boot_mends(const struct vm *vm, const struct manifest *x,
    const struct model *m)
{
	const struct def *d =
	    vm->ncopies > 0 ? hostneeds_def(m, vm, vm->host) : NULL;
	bool any = false;

	for (size_t i = 0; d != NULL && i < d->nneeds; i++) {
		if (!hostneeds_lacks(m, vm->host, d->needs[i].path))
			continue;
		if (find_saved(x, &d->needs[i]) == NULL)
			return false;
		any = true;
	}
	return any;
}

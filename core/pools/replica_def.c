/* A replica has the disks of its last round. A change to the definition may
 * have added or removed one since. */
#include "core/pools/replica_def.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/pools/vmdisk.h"
#include "core/xen/defread.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

/* The path in `disks` that has this disk's name; or NULL. */
static const char *
counterpart(const struct obs_disk *d, const struct copyrecord_list *disks)
{
	char path[DISK_PATH_MAX];

	if (vmdisk_path(path, d, NULL) != 0)
		return NULL;
	for (size_t i = 0; i < disks->n; i++)
		if (strcmp(strrchr(disks->v[i], '/'), strrchr(path, '/')) == 0)
			return disks->v[i];
	return NULL;
}

/* For a volume that was renamed: the replica's disk that had this vdev, unless
 * the new definition has that elsewhere. */
static const char *
predecessor(const struct obs_disk *d, struct arena *a, const char *text,
    const struct copyrecord *replica)
{
	const struct copyrecord_list used =
	    replica_def_disks(a, text, &replica->disks);
	struct def was;

	if (!def_read(&was, a, replica->def_text, strlen(replica->def_text)))
		return NULL;
	for (size_t i = 0; i < was.ndisks; i++) {
		const char *path = counterpart(&was.disks[i], &replica->disks);

		if (path != NULL && strcmp(was.disks[i].vdev, d->vdev) == 0 &&
		    !copyrecord_has(&used, path))
			return path;
	}
	return NULL;
}

static void
fit_disk(struct buf *patch, struct arena *a, const char *spec, const char *text,
    const struct copyrecord *replica)
{
	const char *path, *at;
	struct obs_disk d;
	char *moved;

	if (!diskspec_read(&d, a, spec) || !vmdisk_is_own(&d))
		return;
	path = counterpart(&d, &replica->disks);
	if (path == NULL)
		path = predecessor(&d, a, text, replica);
	at = strstr(spec, d.target);
	if (path == NULL || at == NULL) {
		xlpatch_drop(patch, "disk", d.vdev);
		return;
	}
	moved = x_asprintf("%.*s%s%s", (int)(at - spec), spec, path,
	    at + strlen(d.target));
	if (strcmp(moved, spec) != 0)
		xlpatch_put(patch, "disk", moved);
	x_free(moved);
}

int
replica_def_fit(struct buf *out, const char *text,
    const struct copyrecord *replica, struct err *err)
{
	const struct xlcfg_setting *specs;
	struct arena a = { NULL };
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	struct xlcfg cfg;
	int rc;

	if (text[0] == '\0' || buf_puts(out, text) != 0)
		return err_set(err, ERR_FAILED,
		    "the replica's definition is empty or too long");
	xlcfg_read(&cfg, &a, text, strlen(text));
	specs = xlcfg_find(&cfg, "disk");
	for (size_t i = 0; specs != NULL && i < specs->n; i++)
		fit_disk(&patch, &a, specs->v[i], text, replica);
	rc = patch.len > 0 ? xlpatch_apply(out, patch.p, err) : 0;
	buf_free(&patch);
	arena_free(&a);
	return rc;
}

struct copyrecord_list
replica_def_disks(struct arena *a, const char *text,
    const struct copyrecord_list *disks)
{
	struct copyrecord_list used = { .n = 0 };
	struct def d;

	if (!def_read(&d, a, text, strlen(text)))
		return *disks;
	for (size_t i = 0; i < d.ndisks; i++) {
		const char *path = vmdisk_is_own(&d.disks[i]) ?
		    counterpart(&d.disks[i], disks) :
		    NULL;

		if (path != NULL)
			copyrecord_add(&used, a, path);
	}
	return used;
}

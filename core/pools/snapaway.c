/* A move leaves "snap.LABEL..NAME" as it is, and the disk keeps its NAME on
 * every host. So the two are together again after any move or failover back,
 * with no step that could fail in between. */
#include "core/pools/snapaway.h"

#include <stdio.h>
#include <string.h>

#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/replicate.h"
#include "core/pools/vmdisk.h"

static const char *
disk_name(const struct volume *s)
{
	return dependants_is_snapshot(s) ? strstr(s->name, "..") + 2 : "";
}

static const char *
disk_path(char out[DISK_PATH_MAX], const struct volume *s)
{
	snprintf(out, DISK_PATH_MAX, "%.*s%s", (int)(s->name - s->path),
	    s->path, disk_name(s));
	return out;
}

/* The evidence that the volume has left that snapshot behind; 0: it has not.
 * The hosts' records tell VMs apart whose disks have the same name. */
static int
evidence(const struct model *m, const struct volume *v, const struct volume *s)
{
	const struct host *h = model_host(m, s->host);
	const struct hostcopy *record;
	const struct vm *vm;

	if (v->host == s->host || strcmp(v->name, disk_name(s)) != 0 ||
	    (vm = vmdisk_user(m, v, NULL)) == NULL ||
	    vm->cluster != h->cluster ||
	    (record = copyindex_on(m, vm, v->host)) == NULL ||
	    replicate_must_demote(m, vm, v->host))
		return 0;
	return 1 + (strcmp(record->r.source, h->name) == 0) +
	    (copyindex_on(m, vm, s->host) != NULL);
}

const struct volume *
snapaway_disk(const struct model *m, const struct volume *snapshot)
{
	const struct inventory *inv = inventory_of(m);
	char path[DISK_PATH_MAX];
	const struct volume *disk =
	    pool_volume(m, snapshot->host, disk_path(path, snapshot));
	int best = 0;

	if (disk != NULL || !marks_suit(m, pool_of_volume(m, snapshot)))
		return disk;
	for (size_t i = 0; i < inv->nvolumes; i++) {
		int weight = evidence(m, &inv->volumes[i], snapshot);

		if (weight >= best) {
			disk = weight > best ? &inv->volumes[i] : NULL;
			best = weight;
		}
	}
	return disk;
}

const struct volume *
snapaway_next(const struct model *m, const struct volume *disk,
    const struct volume *after)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct volume *s = after != NULL ? after + 1 : inv->volumes;
	     s < inv->volumes + inv->nvolumes; s++)
		if (s->host != disk->host &&
		    strcmp(disk_name(s), disk->name) == 0 &&
		    snapaway_disk(m, s) == disk)
			return s;
	return NULL;
}

const struct volume *
snapaway_find(const struct model *m, const struct volume *disk,
    const char *label)
{
	char its[DISK_PATH_MAX];

	for (const struct volume *s = NULL;
	     (s = snapaway_next(m, disk, s)) != NULL;)
		if (strcmp(pool_aside_label(its, s), label) == 0)
			return s;
	return NULL;
}

int
snapaway_check_path(const struct model *m, uint32_t host, const char *path,
    const char *own, struct err *err)
{
	const struct volume planned = {
		.host = host, .path = path, .name = strrchr(path, '/') + 1
	};
	const struct volume *s = dependants_next_snapshot(m, &planned, NULL);
	const struct volume *disk = s != NULL ? snapaway_disk(m, s) : NULL;
	char label[DISK_PATH_MAX];
	const struct vm *vm;

	if (disk == NULL || disk->host == host)
		return 0;
	vm = vmdisk_user(m, disk, NULL);
	if (own != NULL && strcmp(own, replicate_label(m, vm, host)) == 0)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "a snapshot of %s needs the name %s on %s; use another name, or "
	    "run: xendeck snapshot delete %s %s",
	    vm->name, path, model_host(m, host)->name, vm->name,
	    pool_aside_label(label, s));
}

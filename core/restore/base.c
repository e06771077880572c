/* Finds the base of a restore in the inventory. Only the step has the records
 * that show whether it fits. */
#include "core/restore/base.h"

#include "core/base/str.h"
#include "core/pools/marks.h"

static const struct volume *
next_base(const struct model *m, uint32_t host, const char *disk,
    const struct volume *v)
{
	char beside[DISK_PATH_MAX];

	while ((v = inventory_next_kin(inventory_of(m), host, disk, v)) != NULL)
		if (marks_is_kind(v->name, MARKS_BACKUP) &&
		    marks_disk_path(beside, v) && str_same(beside, disk))
			break;
	return v;
}

const struct volume *
restore_base_find(const struct model *m, uint32_t host, const char *disk)
{
	return next_base(m, host, disk, NULL);
}

/* The step may clone any of the disk's bases, so all must be in the pool. */
void
restore_base_use(struct new_volume *v, const char *disk, const struct model *m)
{
	const struct volume *base = restore_base_find(m, v->pool->host, disk);

	if (!marks_suit(m, v->pool) || v->saved == NULL)
		return;
	for (const struct volume *b = base; b != NULL;
	     b = next_base(m, b->host, disk, b))
		if (pool_of_volume(m, b) != v->pool)
			base = NULL;
	if (base == NULL)
		v->why_whole = "its pool has no snapshot of the last backup";
	else if (v->saved->sum == NULL)
		v->why_whole = "the backup has no checksum";
	else
		v->base = base;
}

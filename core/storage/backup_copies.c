/* Matches the backups of one VM across its stores, for backup keep. */
#include "core/storage/backup_copies.h"

#include <stdlib.h>

#include "core/base/str.h"
#include "core/storage/backup.h"

/* One job fills the stores in turn, so its copy may be that much later. */
enum { SAME_JOB_MS = 3600000 };

static bool
is_in(const struct backup *x, const struct backup *b, const char *store)
{
	return x->cluster == b->cluster &&
	    str_same(x->repository, b->repository) && str_same(x->store, store);
}

/* With `as_kept`, it is the one that was chosen when b was kept: a later backup
 * without a mark may have come since. */
static const struct backup *
find_nearest(const struct inventory *inv, const struct backup *b,
    const char *store, bool as_kept)
{
	const struct backup *best = NULL;
	int64_t best_ms = INT64_MAX;

	for (const struct backup *x = inv->backups;
	     x < inv->backups + inv->nbackups; x++) {
		int64_t later_ms;

		if (!is_in(x, b, store))
			continue;
		later_ms = backup_id_ms(x->id) - backup_id_ms(b->id);
		if (later_ms >= SAME_JOB_MS || llabs(later_ms) >= best_ms)
			continue;
		if (as_kept ? x->note == NULL && later_ms > 0 :
			      str_begins(x->verified, "FAILED"))
			continue;
		best = x;
		best_ms = llabs(later_ms);
	}
	return best;
}

const struct backup *
backup_copy_to_keep(const struct inventory *inv, const struct backup *b,
    const char *store)
{
	return find_nearest(inv, b, store, false);
}

const struct backup *
backup_copy_to_release(const struct inventory *inv, const struct backup *b,
    const char *store)
{
	const struct backup *copy = find_nearest(inv, b, store, true);

	if (b->note == NULL || copy == NULL || copy->note == NULL)
		return NULL;
	for (const struct backup *x = inv->backups;
	     x < inv->backups + inv->nbackups; x++)
		if (x != b && x->note != NULL && is_in(x, b, b->store) &&
		    find_nearest(inv, x, store, true) == copy)
			return NULL;
	return copy;
}

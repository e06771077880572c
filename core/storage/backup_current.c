/* How long a backup has stayed current, by the listing of all its VM's stores.
 */
#include "core/storage/backup_current.h"

#include "core/base/str.h"
#include "core/storage/backup.h"

/* Whether that store's newest good backup is later than ms. */
static bool
has_later(const struct inventory *inv, const struct newest_backup *n,
    int64_t ms)
{
	for (const struct backup *b = NULL;
	     (b = inventory_next_backup(inv, n->repository, b)) != NULL;)
		if (b->cluster == n->cluster && str_same(b->store, n->store) &&
		    str_same(b->repository, n->repository) &&
		    !str_begins(b->verified, "FAILED") &&
		    backup_id_ms(b->id) > ms)
			return true;
	return false;
}

/* Any store counts whose time without a change includes the backup. */
int64_t
backup_current_ms(const struct inventory *inv, uint32_t cluster,
    const char *repository, const char *id)
{
	const int64_t own_ms = backup_id_ms(id);
	int64_t ms = own_ms;

	for (const struct newest_backup *n = inv->newest;
	     n < inv->newest + inv->nnewest; n++)
		if (n->cluster == cluster && n->ms > ms &&
		    str_same(n->repository, repository) &&
		    !has_later(inv, n, own_ms))
			ms = n->ms;
	return ms;
}

/* Compares the notices of good backups with what a store has just listed. */
#include <string.h>

#include "core/model/backupname.h"
#include "core/model/backupstate.h"

/* A notice is dated at its job's start, which precedes the backup's own date.
 */
static void
review_repository(const struct model *m, const struct newest_backup *b,
    const struct notice_sink *to)
{
	enum { ID_STEP_MS = 1000 };
	const struct vm *vm = backupname_owner(m, b->cluster, b->repository);
	const struct notice *n = vm != NULL ?
	    backupstate_notice(m, NOTICE_BACKUP, vm, b->store) :
	    NULL;
	const char *place = backupstate_place(model_conf(m), b->store);
	char name[NOTICE_KEY];

	if (n == NULL || notice_at_ms(n) < b->ms + ID_STEP_MS ||
	    (n->text[0] != '\0' && strcmp(n->text, place) != 0))
		return;
	to->put(to->arg,
	    &(struct notice){ NOTICE_BACKUP, b->cluster,
		backupstate_name(name, b->store, vm->name), place,
		b->ms > 0 ? b->ms + NOTICE_LASTING_MS : 0 });
}

void
backupstate_review(const struct model *m, const struct notice_sink *to)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; inv->known && i < inv->nnewest; i++)
		review_repository(m, &inv->newest[i], to);
}

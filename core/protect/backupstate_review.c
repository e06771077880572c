/* Compares the notices of backups with a store's listing, or with new rules. */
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
backupstate_put_finding(struct notice n, enum notice_kind kind,
    const char *text, const struct model *m, const struct notice_sink *to)
{
	if (text[0] != '\0' || notice_find(m, kind, n.cluster, n.name) != NULL)
		to->put(to->arg,
		    &(struct notice){ kind, n.cluster, n.name, text,
			text[0] != '\0' ? n.until_ms : 0 });
}

/* The date of the last verification stays, as the next one counts from it. */
void
backupstate_put_damage(struct notice n, const char *text, const struct model *m,
    const struct notice_sink *to)
{
	const struct notice *was =
	    notice_find(m, NOTICE_BACKUP_VERIFIED, n.cluster, n.name);

	to->put(to->arg,
	    &(struct notice){ NOTICE_BACKUP_VERIFIED, n.cluster, n.name, text,
		was != NULL ? was->until_ms : n.until_ms });
	backupstate_put_finding(n, NOTICE_BACKUP_DAMAGED, text, m, to);
}

void
backupstate_review_damage(const struct model *m, const struct notice_sink *to)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	char name[NOTICE_KEY];

	if (x->found > 0 && x->damaged)
		backupstate_put_damage(notice_now(m, NOTICE_BACKUP, x->cluster,
					   backupstate_name(name, x->store,
					       x->vm),
					   ""),
		    "a listing found its backup damaged", m, to);
}

void
backupstate_review(const struct model *m, const struct notice_sink *to)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; inv->known && i < inv->nnewest; i++)
		review_repository(m, &inv->newest[i], to);
}

static void
withdraw_failure(const struct model *m, enum notice_kind kind,
    const struct vm *vm, const char *store, const struct notice_sink *to)
{
	const struct notice *n = backupstate_notice(m, kind, vm, store);
	char name[NOTICE_KEY];

	if (n != NULL && n->text[0] != '\0')
		to->put(to->arg,
		    &(struct notice){ kind, vm->cluster,
			backupstate_name(name, store, vm->name), "", 0 });
}

static bool
is_scheduled(const struct conf *conf, const char *cluster, const char *vm)
{
	uint32_t id = conf_find_cluster(conf, cluster);

	return id != CONF_NO_CLUSTER &&
	    confstore_vm_rule(conf, id, vm, CONFSTORE_MAIN).every_ms > 0;
}

void
backupstate_review_rules(const struct model *m, const struct conf *after,
    const struct notice_sink *to)
{
	const struct conf *before = model_conf(m);
	const struct confstore_list all = confstore_all(before);

	FOR_EACH_VM (vm, m) {
		const char *cluster = before->clusters[vm->cluster].name;

		if (!is_scheduled(before, cluster, vm->name) ||
		    is_scheduled(after, cluster, vm->name))
			continue;
		withdraw_failure(m, NOTICE_BACKUP_TESTED, vm, CONFSTORE_MAIN,
		    to);
		for (size_t i = 0; i < all.n; i++)
			withdraw_failure(m, NOTICE_BACKUP_TRIED, vm, all.v[i],
			    to);
	}
}

/* What the inventory says about a backup that someone names. */
#include <stdio.h>
#include <string.h>

#include "core/base/suggest.h"
#include "core/base/utc.h"
#include "core/model/backupname.h"
#include "core/storage/backup.h"

int64_t
backup_id_ms(const char *id)
{
	return utc_parse_ms(id);
}

/* What a deleted VM has left is NAME..1 once its name is taken. */
void
backup_put_wanted(struct buf *args, const char *vm, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	size_t n = vm != NULL ? strlen(vm) : 0;
	char name[BACKUPNAME_SIZE];

	for (uint32_t i = 0; vm != NULL && i < conf->nclusters; i++) {
		const struct vm *found =
		    model_find_vm(m, i, &(struct uuid){ { 0 } }, vm);

		if (found != NULL && (found->defined || found->ncopies > 0))
			backupname_of(name, m, found);
		else if (n > 3 && strcmp(vm + n - 3, "..1") == 0)
			snprintf(name, sizeof name, "%.*s", (int)n - 3, vm);
		else
			continue;
		STEP_PUT(args,
		    .list.repositories = ONE_ITEM(listed_repository,
			conf->clusters[i].name, name));
	}
}

const char *
backup_wanted(const struct stepargs *a, const char *cluster)
{
	for (size_t i = 0; i < a->list.repositories.n; i++)
		if (strcmp(a->list.repositories.v[i].cluster, cluster) == 0)
			return a->list.repositories.v[i].name;
	return a->vm;
}

struct backup_set
backup_set_of_ruined(const struct ruined_repository *r, const struct model *m)
{
	const struct vm *vm = backupname_owner(m, r->cluster, r->repository);

	return (struct backup_set){ r->cluster,
		vm != NULL ? vm->name : r->repository, r->repository,
		r->store };
}

int
backup_refuse_unknown(const struct model *m, const char *vm, const char *id,
    struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	struct suggest near_vm, near_id;
	const char *oldest = NULL, *newest = NULL, *heir = NULL;
	char hint[128];

	if (inv->error != NULL)
		return err_set(err, ERR_FAILED,
		    "cannot read the backups of %.100s: %s", vm, inv->error);
	suggest_start(&near_vm, vm);
	suggest_start(&near_id, id != NULL ? id : "");
	for (const struct backup *b = inv->backups;
	     b < inv->backups + inv->nbackups; b++) {
		suggest_offer(&near_vm, b->vm);
		if (strcmp(b->vm, vm) == 0) {
			suggest_offer(&near_id, b->id);
			if (oldest == NULL || strcmp(b->id, oldest) < 0)
				oldest = b->id;
			if (newest == NULL || strcmp(b->id, newest) > 0)
				newest = b->id;
		} else if (strcmp(b->repository, vm) == 0) {
			heir = b->vm;
		}
	}
	for (size_t i = 0; i < model_nvms(m); i++)
		if (strcmp(model_vm_at(m, i)->name, vm) == 0)
			near_vm.best = NULL; /* it was no typo */
	for (size_t i = 0; newest == NULL && i < inv->nruined; i++)
		if (strcmp(backup_set_of_ruined(&inv->ruined[i], m).vm, vm) ==
		    0)
			return err_set(err, ERR_FAILED,
			    "the backups of %.100s have vanished; run: xendeck "
			    "backup missing %.100s",
			    vm, vm);
	if (newest == NULL && heir != NULL)
		return err_set(err, ERR_FAILED,
		    "%.100s has no backup; those made under that name are now "
		    "listed as %.100s",
		    vm, heir);
	if (newest == NULL)
		return err_set(err, ERR_FAILED, "%.100s has no backup%s", vm,
		    suggest_text(&near_vm, hint, sizeof hint));
	if (id == NULL)
		return err_set(err, ERR_FAILED,
		    "%.100s has no intact backup; run xendeck backup repair "
		    "%.100s. "
		    "If gaps remain, extract it or restore a copy with "
		    "--backup %s --salvage",
		    vm, vm, newest);
	if (near_id.best != NULL)
		return err_set(err, ERR_FAILED,
		    "--backup: %.100s has no backup '%.60s'%s", vm, id,
		    suggest_text(&near_id, hint, sizeof hint));
	if (oldest == newest)
		return err_set(err, ERR_FAILED,
		    "--backup: %.100s has no backup '%.60s'; its only one is "
		    "%s",
		    vm, id, newest);
	return err_set(err, ERR_FAILED,
	    "--backup: %.100s has no backup '%.60s'; its oldest is %s, and its "
	    "newest is %s",
	    vm, id, oldest, newest);
}

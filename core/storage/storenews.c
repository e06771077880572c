/* A store must know the present names, because it may be all that is left.
 * backupname.h describes the journal's notices of deletions. */
#include "core/storage/storenews.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/backupname.h"
#include "core/model/defdiff.h"
#include "core/model/mentions.h"
#include "core/pools/vmdisk.h"
#include "core/storage/backup.h"

/* That of its definition, which may be nil; NULL without a definition. */
static const char *
uuid_of(char out[UUID_STR], const struct vm *vm, const struct model *m)
{
	const struct def *d = vm != NULL ? def_of_vm(m, vm, MODEL_NONE) : NULL;

	if (d == NULL)
		return NULL;
	uuid_format(out, &d->uuid);
	return out;
}

static const struct notice *
deletion_of(struct backup_set s, const struct model *m)
{
	char key[NOTICE_KEY];

	return notice_find(m, NOTICE_DELETED, s.cluster,
	    backupname_deletion(key, s.store, s.repository));
}

/* Whether it was undeleted, or restored as vm, which may be NULL. */
static bool
is_back(const struct notice *deletion, const struct vm *vm,
    const struct model *m)
{
	char uuid[UUID_STR];

	return deletion != NULL &&
	    (str_same(deletion->text, BACKUPNAME_UNDELETED) ||
		str_same(deletion->text, uuid_of(uuid, vm, m)));
}

static bool
has_backup(struct backup_set s, const struct model *m)
{
	char key[NOTICE_KEY];

	return notice_find(m, NOTICE_BACKUP, s.cluster,
		   backupstate_name(key, s.store, s.vm)) != NULL;
}

static struct confstore_list
stores_of(struct backup_set s, const struct vm *vm, const struct model *m)
{
	const struct confstore_list all = confstore_all(model_conf(m));
	struct confstore_list own = { .n = 0 };

	for (size_t i = 0; i < all.n; i++) {
		s.store = all.v[i];
		if (has_backup(s, m) || is_back(deletion_of(s, m), vm, m))
			own.v[own.n++] = s.store;
	}
	return own;
}

/* The repository's entry among the deleted names of a catalog. */
static const char *
mark_of(char out[NOTICE_KEY], const char *repository)
{
	return backupname_deletion(out, CONFSTORE_MAIN, repository);
}

bool
storenews_is_deleted(const struct manifest *x, const struct model *m)
{
	const struct notice *n = deletion_of(BACKUP_SET(x), m);

	return x->deleted ||
	    (n != NULL && !is_back(n, NULL, m) &&
		notice_at_ms(n) >= backup_id_ms(x->id));
}

/* --- At once --- */

static void
add_step(struct plan *p, uint32_t after, struct task *t, struct backup_set s,
    const char *event, const struct model *m)
{
	uint32_t step;

	backup_put_hosts_off(&t->args, m);
	task_step(t, TASK_FINISH, TASKSTEP_CATALOG,
	    "record the %s of %s in the backup store %s", event, s.vm, s.store);
	step = task_add(p, t, "%s", t->steps[0].text);
	p->steps[step].req.flags |= REQUEST_OPTIONAL;
	plan_after(p, step, after);
}

/* A failure counts against the VM's backups, until the next one. */
void
storenews_rename(struct plan *p, uint32_t after, const struct vm *vm,
    const char *name, const struct model *m)
{
	char repository[BACKUPNAME_SIZE];
	struct backup_set s = { vm->cluster, vm->name,
		backupname_of(repository, m, vm), NULL };
	const struct confstore_list stores = stores_of(s, vm, m);
	struct task t;

	/* Then the backups stay with the old name. */
	if (def_of_vm(m, vm, MODEL_NONE) == NULL ||
	    (vm->conflict == CONFLICT_NAME && str_same(repository, vm->name)))
		return;
	s.vm = name;
	for (size_t i = 0; i < stores.n; i++) {
		s.store = stores.v[i];
		backup_task(&t, p, s, model_conf(m));
		STEP_PUT(&t.args, .name = name, .backup.records = "failure",
		    .backup.renamed = ONE_ITEM(path_pair, repository, name));
		add_step(p, after, &t, s, "new name", m);
	}
}

/* Another VM that is backed up in that store; or NULL. */
static const char *
neighbour_of(struct backup_set s, const struct model *m)
{
	FOR_EACH_VM (vm, m)
		if (vm->cluster == s.cluster && !str_same(vm->name, s.vm) &&
		    vm->defined && !model_vm_stale(m, vm) &&
		    backupstate_notice(m, NOTICE_BACKUP, vm, s.store) != NULL)
			return vm->name;
	return NULL;
}

/* Without a definition, its repository is unknown. */
void
storenews_delete(struct plan *p, uint32_t after, const struct vm *vm,
    const struct model *m)
{
	char repository[BACKUPNAME_SIZE], uuid[UUID_STR], mark[NOTICE_KEY];
	struct backup_set s = { vm->cluster, vm->name,
		backupname_of(repository, m, vm), NULL };
	const struct confstore_list stores = stores_of(s, vm, m);
	struct task t;

	for (size_t i = 0; i < stores.n; i++) {
		s.store = stores.v[i];
		backup_task(&t, p, s, model_conf(m));
		STEP_PUT(&t.args, .name = neighbour_of(s, m),
		    .backup.deleted_vms = ONE_TEXT(vm->name));
		if (uuid_of(uuid, vm, m) != NULL)
			STEP_PUT(&t.args, .backup.owner = uuid,
			    .backup.deleted_vms =
				ONE_TEXT(mark_of(mark, repository)));
		add_step(p, after, &t, s, "deletion", m);
	}
}

/* Unless the repository is known, only the name ceases to count as deleted. */
static void
add_recovery(struct plan *p, uint32_t after, struct backup_set s, bool known,
    const struct model *m)
{
	char mark[NOTICE_KEY];
	struct task t;

	backup_task(&t, p, s, model_conf(m));
	STEP_PUT(&t.args, .name = s.vm, .backup.undeleted_vms = ONE_TEXT(s.vm));
	if (known)
		STEP_PUT(&t.args, .backup.owner = BACKUPNAME_UNDELETED,
		    .backup.undeleted_vms =
			ONE_TEXT(mark_of(mark, s.repository)));
	add_step(p, after, &t, s, "recovery", m);
}

void
storenews_restore(struct plan *p, uint32_t after, const struct manifest *x,
    const struct model *m)
{
	const struct confstore_list all = confstore_all(model_conf(m));
	struct backup_set s = BACKUP_SET(x);

	for (size_t i = 0; i < all.n; i++) {
		s.store = all.v[i];
		if (deletion_of(s, m) != NULL ||
		    (x->deleted && str_same(s.store, x->store)))
			add_recovery(p, after, s, true, m);
	}
}

void
storenews_undelete(struct plan *p, uint32_t after, uint32_t cluster,
    const char *name, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	const struct notice *n = notice_find(m, NOTICE_DELETED, cluster, name);
	bool known = n != NULL && n->text[0] != '\0';
	struct backup_set s = { cluster, name, known ? n->text : name, NULL };
	const struct confstore_list stores = known ?
	    confstore_all(conf) :
	    confstore_of(conf, conf_find_backup(conf, cluster, name));

	for (size_t i = 0; n != NULL && i < stores.n; i++) {
		s.store = stores.v[i];
		if (!known || deletion_of(s, m) != NULL)
			add_recovery(p, after, s, known, m);
	}
}

/* --- With a backup --- */

/* A later VM of that name may be lost, or on an unreachable host. */
static void
put_name(struct buf *args, const struct notice *n, const char *store,
    const struct model *m)
{
	const struct backup_set s = { n->cluster, n->name, n->text, store };
	const struct notice *deletion = deletion_of(s, m);

	if (vmdisk_existing(m, n->cluster, n->name) != NULL ||
	    is_back(deletion, NULL, m))
		STEP_PUT(args, .backup.undeleted_vms = ONE_TEXT(n->name));
	else if (!has_backup(s, m) && (deletion != NULL || n->text[0] == '\0'))
		STEP_PUT(args, .backup.deleted_vms = ONE_TEXT(n->name));
}

/* If a namesake has the repository, only its own backup ends the deletion. */
static void
put_repository(struct buf *args, const struct notice *n, const char *store,
    const struct model *m)
{
	const char *slash = strchr(n->name, '/');
	const char *mark = slash != NULL ? slash + 1 : n->name;
	char repository[BACKUPNAME_SIZE], key[NOTICE_KEY];
	const struct vm *vm;

	snprintf(repository, sizeof repository, "%.*s",
	    (int)(strlen(mark) - strlen(BACKUPNAME_REPOSITORY)), mark);
	if (!str_same(backupname_deletion(key, store, repository), n->name))
		return;
	vm = backupname_owner(m, n->cluster, repository);
	if (is_back(n, vm, m))
		STEP_PUT(args, .backup.undeleted_vms = ONE_TEXT(mark));
	else if (vm == NULL || (!vm->defined && vm->ncopies == 0))
		STEP_PUT(args, .backup.deleted_vms = ONE_TEXT(mark));
}

void
storenews_put_all(struct buf *args, uint32_t cluster, const char *store,
    const struct model *m)
{
	struct mentions_vms renamed = { .v = NULL };

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_DELETED, n)) != NULL;) {
		if (n->cluster != cluster)
			continue;
		if (strstr(n->name, BACKUPNAME_REPOSITORY) != NULL)
			put_repository(args, n, store, m);
		else
			put_name(args, n, store, m);
	}
	mentions_add_renamed(&renamed, m);
	for (size_t i = 0; i < renamed.n; i++) {
		const struct vm *vm = renamed.v[i];
		const char *repository = backupname_setting(m, vm);

		if (vm->cluster == cluster && repository != NULL)
			STEP_PUT(args,
			    .backup.renamed =
				ONE_ITEM(path_pair, repository, vm->name));
	}
	x_free(renamed.v);
}

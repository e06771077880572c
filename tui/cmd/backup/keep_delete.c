/* backup keep and backup delete, which act on one backup. */
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/model/surgestate.h"
#include "core/restore/restore.h"
#include "core/storage/backup.h"
#include "core/storage/backup_copies.h"
#include "tui/cmd/backup/list.h"

enum { NOTE_MAX = 200 };

/* Without its newest backup, a VM is only as safe as by the one before. */
static void
put_newest_left(struct task *t, const struct backup *gone,
    const struct inventory *inv)
{
	int64_t newest_ms = 0;

	for (const struct backup *b = inv->backups;
	     b < inv->backups + inv->nbackups; b++)
		if (b != gone && b->cluster == gone->cluster &&
		    strcmp(b->vm, gone->vm) == 0 &&
		    strcmp(b->store, gone->store) == 0 &&
		    backup_id_ms(b->id) > newest_ms)
			newest_ms = backup_id_ms(b->id);
	if (newest_ms < backup_id_ms(gone->id))
		STEP_PUT(&t->args,
		    .backup.newest_left_ms = { true, newest_ms });
}

/* A hold without an alarm, as of a deleted VM, has nothing to acknowledge. */
static int
check_unheld(const struct backup *b, const struct model *m, struct err *err)
{
	struct surgestate s;

	if (!surgestate_of(&s, m, b->cluster, b->vm) ||
	    (!b->is_held && strcmp(b->id, s.id) != 0))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "backup %s is the last one before a surge. If that change was "
	    "intended, first run: xendeck acknowledge surge %s",
	    b->id, b->vm);
}

/* It must work without the manifest, which may be the damaged part. */
static int
plan_delete(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	const char *id = verb_call_option(call, "--backup");
	char label[BACKUP_LABEL];
	struct task t;

	if (call->args.n != 1 || id == NULL)
		return err_set(err, ERR_USAGE,
		    "expected one VM and --backup ID");
	for (const struct backup *b = inv->backups;
	     b < inv->backups + inv->nbackups; b++) {
		if (strcmp(b->vm, verb_call_stored_vm(call, 0)) != 0 ||
		    strcmp(b->id, id) != 0)
			continue;
		if (b->note != NULL)
			return err_set(err, ERR_REFUSED,
			    "backup %s is kept (%.200s). First run: xendeck "
			    "backup keep %s %s --release",
			    id, b->note[0] != '\0' ? b->note : "no note", b->vm,
			    id);
		if (check_unheld(b, m, err) != 0)
			return -1;
		backup_label(label, BACKUP_SET(b), model_conf(m));
		backup_task(&t, &out->plan, BACKUP_SET(b), model_conf(m));
		STEP_PUT(&t.args, .backup.id = id);
		put_newest_left(&t, b, inv);
		task_step(&t, TASK_FINISH, TASKSTEP_FORGET,
		    "delete backup %s of %s", id, label);
		task_add(&out->plan, &t, "delete backup %s of %s", id, label);
	}
	snprintf(out->word, sizeof out->word, "%s",
	    verb_call_stored_vm(call, 0));
	if (out->plan.n == 0 && backup_id_ms(id) < 0)
		return err_set(err, ERR_FAILED,
		    "--backup: %.100s has no backup '%.60s'; deleting needs an "
		    "exact ID from xendeck backup list",
		    verb_call_stored_vm(call, 0), id);
	if (out->plan.n == 0)
		return backup_refuse_unknown(m, verb_call_stored_vm(call, 0),
		    id, err);
	if (out->plan.n > 1)
		return err_set(err, ERR_FAILED,
		    "several clusters or stores have that backup; add "
		    "--cluster or --store");
	return 0;
}

static int
check_note(const struct verb_call *call, struct err *err)
{
	const char *note = verb_call_option(call, "--note");
	char clean[NOTE_MAX + 1];

	if (note == NULL)
		return 0;
	utf8_clean(clean, sizeof clean, note, strlen(note));
	if (strcmp(clean, note) != 0)
		return err_set(err, ERR_USAGE,
		    "--note: expected one line of at most %d bytes", NOTE_MAX);
	if (verb_call_flag(call, "--release"))
		return err_set(err, ERR_USAGE, "--note: not with --release");
	return 0;
}

static void
add_pin(struct verb_result *out, const struct backup *b,
    const struct verb_call *call, const struct model *m)
{
	bool release = verb_call_flag(call, "--release");
	char label[BACKUP_LABEL];
	struct task t;

	backup_task(&t, &out->plan, BACKUP_SET(b), model_conf(m));
	STEP_PUT(&t.args, .backup.id = b->id,
	    .backup.note = verb_call_option(call, "--note"),
	    .backup.release = release);
	task_step(&t, TASK_FINISH, TASKSTEP_PIN, "%s backup %s of %s",
	    release ? "release" : "keep", b->id,
	    backup_label(label, BACKUP_SET(b), t.conf));
	task_add(&out->plan, &t, "%s", t.steps[0].text);
	verb_preview(out,
	    release ? "Allow pruning to delete backup %s of %s." :
		      "Keep backup %s of %s from pruning and deletion.",
	    b->id, label);
	out->harmless = !release;
}

/* Whether that store's list has a backup in b's repository, with that ID unless
 * it is NULL. */
static bool
is_listed(const struct backup *b, const char *store, const char *id,
    const struct inventory *inv)
{
	for (const struct backup *x = inv->backups;
	     x < inv->backups + inv->nbackups; x++)
		if (x->cluster == b->cluster && str_same(x->store, store) &&
		    str_same(x->repository, b->repository) &&
		    (id == NULL || str_same(x->id, id)))
			return true;
	return false;
}

/* The stores that lack b's ID. A copy that is kept already keeps its note,
 * unless that is b's too. */
static int
add_other_stores(struct verb_result *out, const struct backup *b,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	const struct confstore_list all = confstore_all(conf),
				    own = confstore_of(conf,
					conf_find_backup(conf, b->cluster,
					    b->vm));
	const bool release = verb_call_flag(call, "--release");
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < all.n; i++) {
		const char *store = all.v[i];
		const struct backup *copy = release ?
		    backup_copy_to_release(inv, b, store) :
		    backup_copy_to_keep(inv, b, store);

		if (is_listed(b, store, b->id, inv))
			continue;
		if (inv->error != NULL && confstore_has(&own, store) &&
		    !is_listed(b, store, NULL, inv))
			return err_set(err, ERR_FAILED,
			    "cannot reach the backups of %s in every store: "
			    "%s. To change the mark in one, add --store %s",
			    b->vm, inv->error, b->store);
		if (copy != NULL &&
		    (release || copy->note == NULL ||
			str_same(copy->note, b->note)))
			add_pin(out, copy, call, m);
		else if (copy == NULL && !release && confstore_has(&own, store))
			verb_warn(out,
			    "The store %s has no backup of %s from that time.",
			    store, b->vm);
	}
	return 0;
}

/* A damaged backup can be released too. */
static int
plan_keep(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	const struct inventory_want want = verb_call_wants(call);
	const char *id = want.backup;
	const struct backup *first = NULL;

	if (check_note(call, err) != 0)
		return -1;
	if (id == NULL || backup_id_ms(id) < 0 || inv->manifest.found > 1) {
		if (restore_manifest(m, want.vm, id, err) == NULL)
			return -1;
		id = inv->manifest.id;
	}
	for (const struct backup *b = inv->backups;
	     b < inv->backups + inv->nbackups; b++)
		if (strcmp(b->vm, want.vm) == 0 && strcmp(b->id, id) == 0) {
			add_pin(out, b, call, m);
			first = first != NULL ? first : b;
		}
	if (first == NULL)
		return backup_refuse_unknown(m, want.vm, id, err);
	return want.store != NULL ? 0 :
				    add_other_stores(out, first, call, m, err);
}

const struct verb verb_backup_delete = {
	.name = "backup delete",
	.title = "Delete a backup",
	.operands = { OPERAND_VM,
	    { "ID", .type = IS_POINT | IS_OPTIONAL, .option = "--backup",
		.alias = "--id" } },
	.options = OPTIONS({ "--backup", "ID", IS_POINT | IS_REQUIRED,
			       .help = "required: the one to delete" },
	    OPTION_CLUSTER, OPTION_STORE),
	.help = "delete one backup",
	.examples = "backup delete web1 --backup ID",
	.plan = plan_delete,
	.promises = RISK_BIT(RISK_LOSS),
	.wants = WANT_BACKUPS,
	.subjects = FOR_BACKUP,
	.fields = &verb_backup_delete_form,
	.done_if = BECAUSE_ABSENT,
	.wants_defs = true,
};

const struct verb verb_backup_keep = {
	.name = "backup keep",
	.title = "Keep a backup from pruning",
	.operands = { OPERAND_VM,
	    { "ID", .type = IS_POINT | IS_OPTIONAL, .option = "--backup",
		.alias = "--id" } },
	.options = OPTIONS({ "--note", "TEXT", .help = "why it is kept" },
	    { "--release", .help = "remove the mark" },
	    { "--backup", "ID", IS_POINT,
		.help = "the same as ID; by default the newest" },
	    OPTION_CLUSTER, OPTION_STORE),
	.help = "keep a backup from pruning and deletion",
	.details = "Each other store of the VM keeps its backup of that time "
		   "too, unless you add --store. The mark is in the store, so "
		   "it holds for every admin machine.",
	.search = "pin protected",
	.examples = "backup keep web1 --note 'before the upgrade'",
	.plan = plan_keep,
	.wants = WANT_MANIFEST | WANT_BACKUPS,
	.subjects = FOR_BACKUP,
	.fields = &verb_backup_keep_form,
	.spans_stores = true,
};

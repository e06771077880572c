/* backup create, run, list, verify and prune. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/storage/backup.h"
#include "tui/cmd/backup/backup_entry.h"
#include "tui/cmd/backup/list.h"
#include "tui/cmd/backup/list_timeline.h"
#include "tui/cmd/backup/space_preview.h"
#include "tui/session/target.h"

/* One VM that cannot be backed up does not stop the others. */
static void
leave_out(struct verb_result *out, const struct vm *vm, const struct err *why)
{
	verb_warn(out, "%.100s is not backed up: %.400s", vm->name, why->msg);
	out->incomplete = true;
}

/* With --cluster, a name or pattern means that cluster's VMs. */
static int
find_vms(struct targets *t, const struct verb_call *call, const struct model *m,
    struct err *err)
{
	const char *cluster = verb_call_option(call, "--cluster");
	char word[2 * (OBS_TEXT_MAX + 1)];
	bool many;

	if (call->args.n == 0)
		return err_set(err, ERR_USAGE, "expected VMs or patterns");
	for (size_t i = 0; i < call->args.n; i++) {
		bool bare =
		    cluster != NULL && strchr(call->args.v[i], '/') == NULL;

		snprintf(word, sizeof word, "%s%s%s", bare ? cluster : "",
		    bare ? "/" : "", call->args.v[i]);
		if (targets_add(t, m, word, &many, err) != 0)
			return -1;
	}
	return 0;
}

/* Only a store of the configuration has a retention, and marks on the hosts. */
static int
read_store(struct confstore_list *l, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *store = verb_call_option(call, "--store");

	*l = (struct confstore_list){ .n = store != NULL };
	if (store == NULL)
		return 0;
	if ((l->v[0] = confstore_resolve(model_conf(m), store, err)) == NULL)
		return -1;
	if (confstore_is_location(l->v[0]))
		return err_set(err, ERR_USAGE,
		    "--store: first give it a name, with xendeck store add");
	return 0;
}

/* A later backup adds only its changes. */
static void
count_first_backups(struct spaceplan *space, const struct vm *vm,
    struct confstore_list stores)
{
	const struct model *m = space->m;

	if (stores.n == 0)
		stores = backupstate_stores(m, vm);
	for (size_t i = 0; i < stores.n; i++)
		if (backupstate_notice(m, NOTICE_BACKUP, vm, stores.v[i]) ==
		    NULL)
			spaceplan_add_backup(space, vm, stores.v[i],
			    backupstate_rule(m, vm).exclude);
}

static int
plan_create(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct targets t = { .v = NULL };
	const char *mode = NULL;
	int rc = verb_call_choice(&mode, call, "--mode", "snapshot|stop", err);
	struct backup_how how = { .full = verb_call_flag(call, "--full") };
	struct spaceplan space;

	if (rc == 0)
		rc = read_store(&how.stores, call, m, err);
	if (rc == 0)
		rc = find_vms(&t, call, m, err);
	out->plan.title = t.n == 1 ?
	    x_asprintf("back up %s", model_vm(m, t.v[0])->name) :
	    x_asprintf("back up %zu VMs", t.n);
	out->harmless = true;
	spaceplan_init(&space, m, model_conf(m));
	for (size_t i = 0; rc == 0 && i < t.n; i++) {
		const struct vm *vm = model_vm(m, t.v[i]);
		const struct conf_backup *c =
		    conf_find_backup(model_conf(m), vm->cluster, vm->name);

		how.stop = mode != NULL ? strcmp(mode, "stop") == 0 :
					  c != NULL && c->stop;
		if (backup_plan(&out->plan, vm, how, m, err) != 0) {
			leave_out(out, vm, err);
			continue;
		}
		if (how.stop && vm->ncopies > 0)
			out->harmless = false;
		if (t.n == 1 && vm->ncopies > 0)
			verb_preview(out,
			    how.stop ?
				"%s is shut down for the backup, and started "
				"again." :
				"%s keeps running while it is backed up.",
			    vm->name);
		count_first_backups(&space, vm, how.stores);
	}
	verb_preview_first_copies(out, &space, call);
	spaceplan_free(&space);
	targets_free(&t);
	return out->plan.n > 0 ? rc : -1;
}

static int
plan_run(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	(void)call;
	out->plan.title = x_strdup("scheduled backups");
	out->harmless = true;
	FOR_EACH_VM (vm, m) {
		const struct confstore_list due = backup_due(vm, m);

		if (due.n > 0 &&
		    backup_plan_scheduled(&out->plan, vm,
			(struct backup_how){ .stores = due }, m, err) != 0)
			leave_out(out, vm, err);
	}
	return 0;
}

/* Of its VM; in that store, unless that is NULL. */
static bool
is_first(const struct backup *b, const char *store, const struct inventory *inv)
{
	for (const struct backup *o = b; o > inv->backups &&
	     o[-1].cluster == b->cluster && strcmp(o[-1].vm, b->vm) == 0;
	     o--)
		if (store == NULL || strcmp(o[-1].store, store) == 0)
			return false;
	return true;
}

/* Returns how many it has added. Their verification fails, and raises the
 * alarm. */
static size_t
verify_ruined(struct plan *p, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	size_t before = p->n;

	for (size_t i = 0; i < inv->nruined; i++) {
		const struct backup_set s =
		    backup_set_of_ruined(&inv->ruined[i], m);

		if (verb_backup_is_meant(&(struct backup){ .vm = s.vm }, call))
			backup_verify(p, s, m);
	}
	return p->n - before;
}

static int
plan_each(struct verb_result *out, bool verifies, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	struct confstore_list named;
	size_t vms = 0;

	out->harmless = verifies;
	if (!verifies && read_store(&named, call, m, err) != 0)
		return -1;
	for (const struct backup *b = inv->backups;
	     b < inv->backups + inv->nbackups; b++) {
		if (!verb_backup_is_meant(b, call) ||
		    !is_first(b, b->store, inv))
			continue;
		(verifies ? backup_verify : backup_prune)(&out->plan,
		    BACKUP_SET(b), m);
		vms += is_first(b, NULL, inv);
	}
	if (verifies)
		vms += verify_ruined(&out->plan, call, m);
	if (out->plan.n > 1) {
		x_free(out->plan.title);
		out->plan.title = x_asprintf("%s the backups of %zu VM%s",
		    verifies ? "verify" : "prune", vms, words_plural(vms));
	}
	if (inv->error != NULL &&
	    (call->args.n != 1 || model_conf(m)->nstores > 0)) {
		snprintf(out->warning, sizeof out->warning,
		    "Not all backups could be listed: %s", inv->error);
		out->incomplete = true;
	}
	if (out->plan.n > 0)
		return 0;
	if (call->args.n == 1)
		return backup_refuse_unknown(m, verb_call_stored_vm(call, 0),
		    NULL, err);
	return err_set(err, ERR_FAILED, "%s",
	    inv->error != NULL ? inv->error : "there are no such backups");
}

static int
plan_verify(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_each(out, true, call, m, err);
}

static int
plan_prune(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_each(out, false, call, m, err);
}

static const struct verb_option creating[] = {
	{ "--mode", "snapshot|stop", IS_CHOICE,
	    .help = "snapshot, or stop to shut the VM down meanwhile" },
	{ "--full", .help = "read unchanged blocks too" },
	{ "--cluster", "NAME", IS_CLUSTER, .help = "the cluster of the VMs" },
	{ "--store", "STORE", IS_STORE,
	    .help = "in place of the stores of their rules" },
	{ .name = NULL },
};
static const struct verb_option selecting[] = {
	OPTION_BACKUP_CLUSTER,
	OPTION_STORE,
	{ .name = NULL },
};

const struct verb verb_backup_create = {
	.name = "backup create",
	.also = ALSO("vm backup", "backup now", "backup run NAME"),
	.title = "Back up now",
	.operands = { OPERAND_VMS },
	.options = creating,
	.help = "back up VMs",
	.callings = "backup, backup now, run backup, start backup, export, "
		    "archive",
	.examples = "backup create web1 'db*'",
	.plan = plan_create,
	.wants = WANT_POOLS,
	.subjects = FOR_VM | FOR_BACKUP,
	.fields = &verb_backup_create_form,
	.key = "back-up",
};

const struct verb verb_backup_run = {
	.name = "backup run",
	.title = "Run the backups that are due",
	.help = "run the scheduled backups that are due; for cron",
	.examples = "backup run --yes",
	.plan = plan_run,
	.wants = WANT_POOLS,
	.subjects = FOR_BACKUP,
};

const struct verb verb_backup_verify = {
	.name = "backup verify",
	.title = "Verify the backups' data",
	.operands = { OPERAND_ANY_VMS },
	.options = selecting,
	.help = "read and check all backed-up data",
	.callings = "verify, integrity, scrub",
	.examples = "backup verify web1",
	.plan = plan_verify,
	.wants = WANT_BACKUPS,
	.subjects = FOR_BACKUP,
};

const struct verb verb_backup_prune = {
	.name = "backup prune",
	.title = "Prune old backups",
	.operands = { OPERAND_ANY_VMS },
	.options = selecting,
	.help = "delete old backups by the retention rules",
	.callings = "prune, cleanup, garbage collection, gc",
	.examples = "backup prune --dry-run",
	.plan = plan_prune,
	.wants = WANT_BACKUPS,
	.subjects = FOR_BACKUP,
	.wants_defs = true,
};

static void
list_backups(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	if (call->on_axis)
		verb_backup_timeline(out, call, m);
	else
		verb_backup_table(out, call, m);
}

const struct verb verb_backup_list = {
	.name = "backup list",
	.also = ALSO("backup show"),
	.title = "List the backups",
	.operands = { OPERAND_ANY_VMS },
	.options = selecting,
	.help = "list the backups",
	.examples = "backup list 'db*'",
	.list = list_backups,
	.wants = WANT_BACKUPS,
	.subjects = FOR_CLUSTER | FOR_VM,
	.wants_defs = true,
	.tab = 3,
	.has_axis = true,
};

/* backup repair and backup missing. */
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/backupname.h"
#include "core/storage/backup_repair.h"
#include "tui/cmd/backup/backup_entry.h"
#include "tui/cmd/backup/list.h"

/* The repositories of the VM that a command names. */
struct found {
	struct backup_set set;
	struct confstore_list stores, damaged;
	bool is_ambiguous;
};

static void
add_store(struct confstore_list *l, const char *store)
{
	if (!confstore_has(l, store) && l->n < CONFSTORE_MAX)
		l->v[l->n++] = store;
}

static void
offer(struct found *f, struct backup_set s, bool has_failed,
    const struct model *m)
{
	char name[NOTICE_KEY];

	if (!str_same(s.vm, f->set.vm))
		return;
	f->is_ambiguous |= f->stores.n > 0 && s.cluster != f->set.cluster;
	f->set = s;
	add_store(&f->stores, s.store);
	if (has_failed ||
	    notice_find(m, NOTICE_BACKUP_DAMAGED, s.cluster,
		backupstate_name(name, s.store, s.vm)) != NULL)
		add_store(&f->damaged, s.store);
}

static int
find(struct found *f, struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);

	*f = (struct found){ .is_ambiguous = false };
	f->set.vm = verb_call_stored_vm(call, 0);
	for (size_t i = 0; i < inv->nbackups; i++)
		offer(f, BACKUP_SET(&inv->backups[i]),
		    str_begins(inv->backups[i].verified, "FAILED"), m);
	for (size_t i = 0; i < inv->nruined; i++)
		offer(f, backup_set_of_ruined(&inv->ruined[i], m), true, m);
	if (f->stores.n == 0)
		return backup_refuse_unknown(m, f->set.vm, NULL, err);
	if (f->is_ambiguous)
		return err_set(err, ERR_USAGE,
		    "several clusters have backups of %s; add --cluster",
		    f->set.vm);
	if (inv->error != NULL)
		verb_warn(out, "Not all backups could be listed: %s",
		    inv->error);
	return 0;
}

static int
add_healing(struct verb_result *out, const struct found *f,
    const struct model *m, struct err *why)
{
	const struct vm *vm =
	    backupname_owner(m, f->set.cluster, f->set.repository);

	if (vm == NULL)
		return err_set(why, ERR_FAILED, "no host has %s", f->set.vm);
	if (confstore_is_location(f->damaged.v[0]))
		return err_set(why, ERR_FAILED,
		    "that store is not in the settings");
	if (backup_repair_heal(&out->plan, vm, f->set, f->damaged, m, why) != 0)
		return -1;
	verb_preview(out,
	    "Back up %s%s, and fill the gaps with the data that it still has.",
	    vm->name,
	    backupstate_rule(m, vm).stop && vm->ncopies > 0 ?
		", which shuts it down meanwhile" :
		"");
	return 0;
}

static int
plan_repair(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	char label[BACKUP_LABEL];
	struct found f;
	struct err why;

	if (find(&f, out, call, m, err) != 0)
		return -1;
	if (f.damaged.n == 0)
		f.damaged = f.stores;
	out->plan.title = x_asprintf("repair the backups of %s", f.set.vm);
	for (size_t i = 0; i < f.damaged.n; i++) {
		f.set.store = f.damaged.v[i];
		verb_preview(out,
		    "Drop the unreadable data from the backups of %s.",
		    backup_label(label, f.set, model_conf(m)));
	}
	if (add_healing(out, &f, m, &why) != 0) {
		backup_repair_alone(&out->plan, f.set, f.damaged, m);
		verb_warn(out, "No new backup can fill the gaps: %s.", why.msg);
	}
	verb_preview(out, "Verify all backups.");
	verb_warn(out,
	    "If the store's disk or memory is failing, replace it first: a "
	    "repair there can lose more. Restores from that store fail until "
	    "the repair ends.");
	return 0;
}

static void
preview_acceptance(struct verb_result *out, struct backup_set s,
    const struct model *m)
{
	char name[NOTICE_KEY], label[BACKUP_LABEL];
	const struct notice *n = notice_find(m, NOTICE_BACKUP_MISSING,
	    s.cluster, backupstate_name(name, s.store, s.vm));

	verb_preview(out,
	    "Give up the missing backups of %s, and end their alarm. Pruning "
	    "resumes, which can make the loss final.",
	    backup_label(label, s, model_conf(m)));
	if (n != NULL)
		verb_warn(out, "The alarm: %s.", n->text);
}

static int
plan_missing(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	bool accepts = verb_call_flag(call, "--accept");
	struct found f;

	if (find(&f, out, call, m, err) != 0)
		return -1;
	if (accepts && f.stores.n > 1)
		return err_set(err, ERR_USAGE,
		    "several stores have backups of %s; add --store", f.set.vm);
	for (size_t i = 0; i < f.stores.n; i++) {
		f.set.store = f.stores.v[i];
		backup_repair_missing(&out->plan, f.set, accepts, m);
	}
	out->harmless = !accepts;
	out->incomplete = inventory_of(m)->error != NULL;
	if (accepts)
		preview_acceptance(out, f.set, m);
	else
		verb_preview(out,
		    "List the backups of %s that have vanished, and the steps "
		    "that bring them back.",
		    f.set.vm);
	return 0;
}

const struct verb verb_backup_repair = {
	.name = "backup repair",
	.title = "Repair damaged backups",
	.operands = { OPERAND_VM },
	.options = OPTIONS(OPTION_BACKUP_CLUSTER, OPTION_STORE),
	.help = "heal damaged backups with the VM's present data",
	.details = "It runs borg check --repair, takes a new backup, repairs "
		   "again and verifies. A backup that keeps a gap can be read "
		   "with --salvage.",
	.examples = "backup repair web1",
	.plan = plan_repair,
	.promises = RISK_BIT(RISK_LOSS),
	.wants = WANT_POOLS | WANT_BACKUPS,
	.subjects = FOR_BACKUP,
};

const struct verb verb_backup_missing = {
	.name = "backup missing",
	.title = "List the backups that have vanished",
	.operands = { OPERAND_VM },
	.options =
	    OPTIONS({ "--accept", .help = "give them up, and end the alarm" },
		OPTION_BACKUP_CLUSTER, OPTION_STORE),
	.help = "list the backups that have vanished, and the way back",
	.details = "It fails if backups are gone that xendeck did not delete. "
		   "Until they are back or given up, no other backup of that "
		   "VM is pruned or deleted in that store.",
	.examples = "backup missing web1",
	.plan = plan_missing,
	.wants = WANT_BACKUPS,
	.subjects = FOR_BACKUP,
	.fields = &verb_backup_missing_form,
};

/* The planners of core/storage, by the tables beside this file. */
#include <inttypes.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/jobs/ledger.h"
#include "core/model/defdiff.h"
#include "core/model/storestate.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"
#include "core/storage/backup_repair.h"
#include "core/storage/confirmed.h"
#include "core/storage/iso.h"
#include "core/storage/leftovers.h"
#include "core/storage/protect.h"
#include "core/storage/revive.h"
#include "core/storage/snapshot.h"
#include "core/storage/storenews.h"
#include "core/storage/trash.h"
#include "tests/lib/plantable.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

/* Returns rc. After a refusal, the steps so far are dropped, as commands do. */
static int
finish(const struct plancall *c, int rc)
{
	if (rc != 0) {
		plan_cut(c->plan, 0);
		buf_clear(c->told);
	}
	return rc;
}

static int
finish_task(const struct plancall *c, struct task *t, int rc)
{
	if (rc == 0 && t->n > 0)
		task_add(c->plan, t, "test");
	task_free(t);
	return finish(c, rc);
}

/* Stands for the part of a command that precedes the steps under test. */
static uint32_t
add_first_step(const struct plancall *c)
{
	struct task t;

	task_init(&t, c->plan, &c->site->conf, 0);
	task_step(&t, TASK_PREPARE, TASKSTEP_LIST, "list");
	return task_add(c->plan, &t, "test");
}

/* --- Deleting --- */

static int
delete_vm(const struct plancall *c)
{
	return finish(c,
	    trash_delete(c->plan, c->told, plancall_vm(c), c->m, c->err));
}

static int
undelete(const struct plancall *c)
{
	return finish(c,
	    trash_recover(c->plan, c->told, plancall_option(c, "cluster"),
		c->line.words[0], c->m, c->err));
}

static int
purge(const struct plancall *c)
{
	const char *label = c->line.words[0];

	return finish(c,
	    trash_purge(c->plan, c->told, plancall_option(c, "cluster"),
		str_same(label, "all") ? NULL : label, c->m, c->err));
}

static int
remove_volume(const struct plancall *c)
{
	const struct volume *v = plancall_volume(c, 0);
	struct task t;

	task_init(&t, c->plan, &c->site->conf, v->host);
	return finish_task(c, &t, trash_remove(&t, c->told, v, c->m, c->err));
}

static int
leave(const struct plancall *c)
{
	const struct volume *v = plancall_volume(c, 1);
	int rc = trash_moved_definitions(c->plan, plancall_vm(c), c->m, c->err);

	if (rc == 0)
		rc = trash_moved_disks(c->plan, plancall_vm(c), &v, 1, c->m,
		    c->err);
	return finish(c, rc);
}

static int
repair(const struct plancall *c)
{
	int rc = leftovers_plan(c->plan, c->m, c->err);

	if (plancall_flag(c, "twice"))
		leftovers_add(c->plan, c->m);
	return rc;
}

static int
add_repairs(const struct plancall *c)
{
	if (!plancall_flag(c, "alone"))
		add_first_step(c);
	leftovers_add(c->plan, c->m);
	return 0;
}

/* --- Snapshots --- */

static int
snapshot(const struct plancall *c)
{
	const struct volume *v = plancall_volume(c, 0);
	struct task t;

	task_init(&t, c->plan, &c->site->conf, v->host);
	return finish_task(c, &t,
	    snapshot_take(&t, v, c->line.words[1], false, c->m, c->err));
}

static int
roll_back(const struct plancall *c)
{
	const char *label = c->line.words[1];
	const struct volume *v = plancall_volume(c, 0);
	const struct volume *s = snapshot_find(c->m, v, label);
	char cost[SNAPSHOT_COST];
	struct task t;

	if (s == NULL)
		return snapshot_refuse_label(c->m, &v, 1, v->name, label,
		    c->err);
	buf_puts(c->told, snapshot_rollback_cost(cost, c->m, v, s));
	task_init(&t, c->plan, &c->site->conf, v->host);
	return finish_task(c, &t, snapshot_roll_back(&t, v, s, c->m, c->err));
}

/* --- Backups --- */

/* A refusal must leave the plan empty by itself. */
static int
back_up(const struct plancall *c)
{
	const struct backup_how how = { .stop = plancall_flag(c, "stop"),
		.exclude = plancall_option(c, "exclude") };

	return backup_plan(c->plan, plancall_vm(c), how, c->m, c->err);
}

/* Adds backups to one job until it refuses, which the journal must still hold.
 */
static int
back_up_often(const struct plancall *c)
{
	while (backup_plan(c->plan, plancall_vm(c), (struct backup_how){ 0 },
		   c->m, c->err) == 0)
		assert_true(c->plan->n <= LEDGER_STEPS_MAX);
	return finish(c, -1);
}

static int
run_schedule(const struct plancall *c)
{
	const char *busy = plancall_option(c, "verifying");
	const struct backup_how how = { .verifying = {
					    { busy }, busy != NULL } };

	return backup_plan_scheduled(c->plan, plancall_vm(c), how, c->m,
	    c->err);
}

static struct backup_set
set_of(const struct plancall *c)
{
	return (struct backup_set){ 0, c->line.words[0], c->line.words[0],
		CONFSTORE_MAIN };
}

static int
prune(const struct plancall *c)
{
	backup_prune(c->plan, set_of(c), c->m);
	return 0;
}

static int
heal(const struct plancall *c)
{
	const struct confstore_list all = confstore_all(&c->site->conf);

	if (!plancall_flag(c, "alone"))
		return backup_repair_heal(c->plan, plancall_vm(c), set_of(c),
		    all, c->m, c->err);
	backup_repair_alone(c->plan, set_of(c), all, c->m);
	return 0;
}

static int
account(const struct plancall *c)
{
	backup_repair_missing(c->plan, set_of(c), plancall_flag(c, "accept"),
	    c->m);
	return 0;
}

static int
refuse_unknown(const struct plancall *c)
{
	return backup_refuse_unknown(c->m, c->line.words[0],
	    plancall_option(c, "id"), c->err);
}

static int
list_backups(const struct plancall *c)
{
	pool_plan_listing(c->plan,
	    &(struct inventory_want){
		.parts = WANT_BACKUPS, .vm = c->line.words[0] },
	    c->m);
	return 0;
}

static int
date(const struct plancall *c)
{
	int64_t ms = backup_id_ms(c->line.words[0]);

	return buf_printf(c->told, "%" PRId64, ms);
}

static int
rename_vm(const struct plancall *c)
{
	storenews_rename(c->plan, add_first_step(c), plancall_vm(c),
	    c->line.words[1], c->m);
	return 0;
}

static int
restore(const struct plancall *c)
{
	const struct manifest *x = &inventory_of(c->m)->manifest;

	storenews_restore(c->plan, add_first_step(c), x, c->m);
	return buf_printf(c->told, "it was%s deleted",
	    storenews_is_deleted(x, c->m) ? "" : " not");
}

static int
tell_store(const struct plancall *c)
{
	storenews_put_all(c->told, plancall_flag(c, "other") ? 1 : 0,
	    c->line.words[0], c->m);
	return 0;
}

/* --- Lost VMs --- */

static struct revive
revival_of(const struct plancall *c)
{
	uint32_t down = plancall_host(c, "confirm-down");

	return (struct revive){ plancall_flag(c, "start"),
		plancall_flag(c, "without-missing"), { down },
		down != MODEL_NONE };
}

static int
revive(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	const struct revive how = revival_of(c);
	int rc = revive_replica(c->plan, c->told, &how, vm,
	    copyindex_on(c->m, vm, plancall_host(c, "on")), c->m, c->err);

	return finish(c, rc);
}

static int
start(const struct plancall *c)
{
	const struct def *d = def_of_vm(c->m, plancall_vm(c), 0);
	const struct revive how = revival_of(c);

	add_first_step(c);
	return finish(c, revive_start(c->plan, &how, d, 0, c->m, c->err));
}

/* The part of a failover that follows its proofs. With to=, it starts the VM.
 */
static int
confirm(const struct plancall *c)
{
	enum proof *proofs = failover_proofs(0, NULL, c->m);
	struct replan_edit left = { .vm = plancall_vm(c)->id };
	struct fleet_host to = { .id = plancall_host(c, "to") };
	struct fleet_vm vm = { .id = left.vm };
	struct move move = { .kind = MOVE_START };
	const struct replan r = { .edits = &left,
		.nedits = plancall_flag(c, "edited"),
		.fleet = { .hosts = &to, .vms = &vm },
		.reorg = { .v = &move, .n = to.id != MODEL_NONE } };
	int rc;

	if (plancall_option(c, "down") != NULL)
		proofs[plancall_host(c, "down")] = PROOF_CONFIRMED;
	rc = failover_add_proofs(c->plan, proofs, c->m, c->err);
	if (rc == 0)
		rc = confirmed_add_choices(c->plan, c->told, &r, proofs, c->m,
		    c->err);
	x_free(proofs);
	return finish(c, rc);
}

/* --- Rules and ISOs --- */

static int
choose_host(const struct plancall *c)
{
	const struct vm *vm = plancall_vm(c);
	const struct pool *better = protect_better_pool(vm, c->m);
	int64_t *promised_kb = protect_promised_kb(c->m);
	uint32_t host = protect_choose_host(promised_kb,
	    better == NULL ? c->plan : NULL, vm, NULL, c->m, c->err);

	x_free(promised_kb);
	if (host == MODEL_NONE)
		return -1;
	if (better != NULL)
		buf_printf(c->told, "after a move into %s, ", better->name);
	return buf_printf(c->told, "to %s", model_host(c->m, host)->name);
}

/* What `protection` says after the inventory's checks of stores. */
static int
advise(const struct plancall *c)
{
	struct protection p;

	storestate_review(c->m,
	    &(struct notice_sink){ world_put_in_model, c->m });
	if (plancall_flag(c, "backed-up")) {
		struct notice n =
		    notice_now(c->m, NOTICE_BACKUP, 0, c->line.words[0], "");

		n.until_ms++;
		notice_apply(c->m, &n);
	}
	if (plancall_flag(c, "failover"))
		protection_failover(&p, c->m, plancall_vm(c));
	else
		protection_backup(&p, c->m, plancall_vm(c));
	return buf_printf(c->told, "gap \"%s\", fix \"%s\"",
	    gap_infos[p.cause.kind].name, p.fix);
}

/* What the alarm of its replicas says. */
static int
advise_replica(const struct plancall *c)
{
	char fix[REMEDY_TEXT];
	struct gap g;

	gap_init(&g, plancall_vm(c));
	replicaduty_judge(&g, c->m, MODEL_NONE);
	return buf_printf(c->told, "gap \"%s\", fix \"%s\"",
	    gap_infos[g.kind].name, remedy_command(fix, &g.remedy, c->m));
}

static int
read_interval(const struct plancall *c)
{
	int64_t ms = 0;

	if (protect_read_interval(&ms, "--every", c->line.words[0], c->err) !=
	    0)
		return -1;
	return buf_printf(c->told, "%" PRId64 " ms", ms);
}

static int
name_rule(const struct plancall *c)
{
	char key[CONFKEY_TEXT];
	bool exists = protect_key(key, CONF_BACKUP, plancall_vm(c), c->m);

	return buf_printf(c->told, "%s %s", exists ? "change" : "add", key);
}

static int
foretell(const struct plancall *c)
{
	protect_put_coverage(c->told, c->line.words[0],
	    pool_of_volume(c->m, plancall_volume(c, 1)), c->m);
	return 0;
}

static int
insert(const struct plancall *c)
{
	const char *name = c->line.words[0];
	const struct vm *user = iso_user(c->m, name);

	if (iso_check_disc(c->m, name, c->err) != 0 ||
	    iso_check_name(name, c->err) != 0)
		return -1;
	return buf_printf(c->told, "%s uses it",
	    user != NULL ? user->name : "no VM");
}

static int
spread_firmware(const struct plancall *c)
{
	struct firmware f = { .file = plancall_option(c, "file") };
	struct task t;

	firmware_name(f.name, 1, !plancall_flag(c, "plain"));
	task_init(&t, c->plan, &c->site->conf, 0);
	return finish_task(c, &t,
	    iso_spread_firmware(&t, c->told, &f, 0, c->m, c->err));
}

static const struct plancommand commands[] = {
	{ "delete", delete_vm },
	{ "undelete", undelete },
	{ "purge", purge },
	{ "remove", remove_volume },
	{ "leave", leave },
	{ "repair", repair },
	{ "add-repairs", add_repairs },
	{ "snapshot", snapshot },
	{ "rollback", roll_back },
	{ "backup", back_up },
	{ "backups", back_up_often },
	{ "scheduled", run_schedule },
	{ "prune", prune },
	{ "heal", heal },
	{ "missing", account },
	{ "unknown", refuse_unknown },
	{ "list", list_backups },
	{ "date", date },
	{ "rename", rename_vm },
	{ "restore", restore },
	{ "tell", tell_store },
	{ "revive", revive },
	{ "start", start },
	{ "confirm", confirm },
	{ "choose", choose_host },
	{ "advise", advise },
	{ "advise-replica", advise_replica },
	{ "interval", read_interval },
	{ "rule", name_rule },
	{ "foretell", foretell },
	{ "insert", insert },
	{ "firmware", spread_firmware },
	{ NULL, NULL },
};

PLANTABLE(deletions, "tests/unit/core/storage/trash.txt", commands)
PLANTABLE(snapshots, "tests/unit/core/storage/snapshot.txt", commands)
PLANTABLE(backups, "tests/unit/core/storage/backup.txt", commands)
PLANTABLE(names, "tests/unit/core/storage/storenews.txt", commands)
PLANTABLE(lost_vms, "tests/unit/core/storage/revive.txt", commands)
PLANTABLE(rules, "tests/unit/core/storage/protect.txt", commands)
PLANTABLE(isos, "tests/unit/core/storage/iso.txt", commands)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(deletions),
		cmocka_unit_test(snapshots),
		cmocka_unit_test(backups),
		cmocka_unit_test(names),
		cmocka_unit_test(lost_vms),
		cmocka_unit_test(rules),
		cmocka_unit_test(isos),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

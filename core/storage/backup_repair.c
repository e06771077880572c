/* Plans for damaged and missing backups. borg's repair puts zeros in place of a
 * bad chunk, and a later repair puts the chunk back if it has been stored
 * again. */
#include "core/storage/backup_repair.h"

static uint32_t
add_repair(struct plan *p, struct backup_set s, bool refilled,
    const struct model *m)
{
	char label[BACKUP_LABEL];
	struct task t;

	backup_task(&t, p, s, model_conf(m));
	backup_put_hosts_off(&t.args, m);
	STEP_PUT(&t.args, .backup.refilled = refilled);
	task_step(&t, TASK_FINISH, TASKSTEP_REPAIR_BACKUPS, "%s of %s",
	    refilled ? "heal the older backups" : "repair the backups",
	    backup_label(label, s, t.conf));
	if (refilled)
		STEP_PUT(&task_step(&t, TASK_FINISH, TASKSTEP_VERIFY,
			     "verify the backups of %s", label)
			      ->args,
		    .backup.records = "verify");
	return task_add(p, &t, "%s", t.steps[0].text);
}

static uint32_t
next_commit(const struct plan *p, uint32_t step)
{
	do
		step++;
	while (taskstep_of(&p->steps[step].req)->id != TASKSTEP_COMMIT);
	return step;
}

int
backup_repair_heal(struct plan *p, const struct vm *vm, struct backup_set s,
    struct confstore_list stores, const struct model *m, struct err *err)
{
	const struct backup_how how = { .stop = backupstate_rule(m, vm).stop,
		.full = true,
		.stores = stores };
	uint32_t commit = 0, last;

	for (size_t i = 0; i < stores.n; i++) {
		s.store = stores.v[i];
		add_repair(p, s, false, m);
	}
	if (backup_plan(p, vm, how, m, err) != 0) {
		plan_cut(p, 0);
		return -1;
	}
	plan_require(p, stores.n);
	last = (uint32_t)p->n - 1;
	for (size_t i = 0; i < stores.n; i++) {
		uint32_t repair = (uint32_t)p->n;

		s.store = stores.v[i];
		commit = next_commit(p, commit);
		add_repair(p, s, true, m);
		plan_after(p, repair, commit);
		plan_behind(p, repair, last);
	}
	return 0;
}

void
backup_repair_alone(struct plan *p, struct backup_set s,
    struct confstore_list stores, const struct model *m)
{
	for (size_t i = 0; i < stores.n; i++) {
		uint32_t repair;

		s.store = stores.v[i];
		repair = add_repair(p, s, false, m);
		plan_after(p, backup_verify(p, s, m), repair);
	}
}

void
backup_repair_list_gaps(struct task *t, const char *vdev, int64_t bytes)
{
	struct task_step *s = task_step(t, TASK_FINISH, TASKSTEP_GAPS,
	    "list the gaps of %s", vdev);

	STEP_PUT(&s->args, .backup.vdev = vdev, .backup.bytes = bytes);
	task_share(t, &(struct stepargs){ .backup.salvage = true });
}

void
backup_repair_missing(struct plan *p, struct backup_set s, bool accepts,
    const struct model *m)
{
	char label[BACKUP_LABEL];
	struct task t;

	backup_task(&t, p, s, model_conf(m));
	backup_put_hosts_off(&t.args, m);
	STEP_PUT(&t.args, .backup.release = accepts);
	task_step(&t, TASK_FINISH, TASKSTEP_MISSING, "%s backups of %s",
	    accepts ? "give up the missing" : "account for all",
	    backup_label(label, s, t.conf));
	task_add(p, &t, "%s", t.steps[0].text);
}

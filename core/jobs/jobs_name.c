/* Notices about a VM are keyed by its name. They follow it to a new name, and
 * those that would mislead about the next VM of its name end with its deletion.
 * Those about its data are parked then, as `undelete` may bring it back. */
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/config/confexempt.h"
#include "core/jobs/jobs_priv.h"
#include "core/jobs/vmdeletion.h"
#include "core/model/backupname.h"
#include "core/model/backupstate.h"
#include "core/model/noticekind.h"
#include "core/model/vacancy.h"

static void
withdraw(const struct model *m, enum notice_kind kind, uint32_t cluster,
    const char *name, const struct notice_sink *to)
{
	notice_keep(m, (struct notice){ kind, cluster, name, NULL, 0 }, to);
}

/* With its time. What an earlier VM of the new name has left goes. */
static void
copy(const struct model *m, enum notice_kind kind, uint32_t cluster,
    const char *old, const char *new, const struct notice_sink *to)
{
	const struct notice *n = notice_find(m, kind, cluster, old);

	if (n != NULL)
		to->put(to->arg,
		    &(struct notice){
			kind, cluster, new, n->text, n->until_ms });
	else
		withdraw(m, kind, cluster, new, to);
}

/* The job writes what is pending for a live host. Any other host may come back
 * with the old name, and its disks are outdated under that too. */
static void
move_of_host(const struct model *m, enum notice_kind kind, const struct host *h,
    const struct request *r, const struct notice_sink *to)
{
	const char *between =
	    noticekinds[kind].subject == ABOUT_COPY ? "/" : "\t";
	bool live = h->health == HOST_LIVE;
	char old[NOTICE_KEY], new[NOTICE_KEY];

	if (kind == NOTICE_PENDING && live)
		return;
	snprintf(old, sizeof old, "%s%s%s", h->name, between, r->name);
	snprintf(new, sizeof new, "%s%s%s", h->name, between, r->arg);
	copy(m, kind, r->cluster, old, new, to);
	if (kind != NOTICE_OUTDATED || live)
		withdraw(m, kind, r->cluster, old, to);
}

static void
move(const struct model *m, enum notice_kind kind, const struct request *r,
    const struct notice_sink *to)
{
	if (noticekinds[kind].subject == ABOUT_VM) {
		copy(m, kind, r->cluster, r->name, r->arg, to);
		withdraw(m, kind, r->cluster, r->name, to);
		return;
	}
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == r->cluster)
			move_of_host(m, kind, model_host(m, i), r, to);
}

/* The repository of a step's VM. Returns out. */
static const char *
repository_of(char out[TASK_VALUE], const struct request *r)
{
	return STEP_HAS(r->body, backup.repository) ?
	    STEP_NAME(out, r->body, backup.repository) :
	    STEP_NAME(out, r->body, vm);
}

/* Sets the deletion of the step's repository in its store; NULL ends it. */
static void
note_repository(const struct model *m, const struct request *r,
    const char *text, const struct notice_sink *to)
{
	char repository[TASK_VALUE], store[TASK_VALUE], key[NOTICE_KEY];

	STEP_NAME(store, r->body, backup.store);
	backupname_deletion(key, store[0] != '\0' ? store : CONFSTORE_MAIN,
	    repository_of(repository, r));
	notice_keep(m,
	    (struct notice){ NOTICE_DELETED, r->cluster, key, text, 0 }, to);
}

/* From the steps that will tell the stores, as the job may end before them.
 * A VM without backups needs the notice only if it leaves exemptions. */
static void
note_deletion(const struct model *m, const struct job *job,
    const struct request *r, const struct notice_sink *to)
{
	const struct notice *was =
	    notice_find(m, NOTICE_DELETED, r->cluster, r->name);
	const bool is_due = was != NULL ?
	    was->text[0] != '\0' :
	    confexempt_any(model_conf(m), r->cluster, r->name);
	struct notice n = notice_now(m, NOTICE_DELETED, r->cluster, r->name,
	    is_due ? "-" : NULL);
	char repository[TASK_VALUE], uuid[TASK_VALUE];

	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *tell = &job->steps[i].plan.req;

		if (taskstep_of(tell)->id != TASKSTEP_CATALOG)
			continue;
		n.text = "";
		if (STEP_NAME(uuid, tell->body, backup.owner)[0] == '\0')
			continue;
		n.text = repository_of(repository, tell);
		note_repository(m, tell, uuid, to);
	}
	if (n.text != NULL)
		to->put(to->arg, &n);
}

/* A recovery counts even if the store has missed it. */
static void
note_return(const struct model *m, const struct job_step *s,
    const struct notice_sink *to)
{
	const struct request *r = &s->plan.req;
	enum taskstep_id id = taskstep_of(r)->id;

	if (id == TASKSTEP_COMMIT && s->result == STEP_DONE)
		note_repository(m, r, NULL, to);
	else if (id == TASKSTEP_CATALOG && s->result != STEP_SKIPPED &&
	    STEP_HAS(r->body, backup.undeleted_vms) &&
	    STEP_HAS(r->body, backup.owner))
		note_repository(m, r, BACKUPNAME_UNDELETED, to);
}

/* Without a new name, they end. */
static void
move_of_stores(const struct model *m, const struct request *r, const char *vm,
    const struct notice_sink *to)
{
	const struct confstore_list all = confstore_all(model_conf(m));
	char old[NOTICE_KEY], new[NOTICE_KEY];

	for (size_t i = 0; i < all.n; i++) {
		backupstate_name(old, all.v[i], r->name);
		if (vm == NULL &&
		    notice_find(m, NOTICE_BACKUP, r->cluster, old) != NULL)
			notice_keep(m,
			    (struct notice){
				NOTICE_DELETED, r->cluster, r->name, "", 0 },
			    to);
		for (enum notice_kind k = 0; k < NOTICE_KINDS; k++) {
			if (noticekinds[k].subject != ABOUT_BACKUPS)
				continue;
			if (vm != NULL)
				copy(m, k, r->cluster, old,
				    backupstate_name(new, all.v[i], vm), to);
			withdraw(m, k, r->cluster, old, to);
		}
	}
}

/* What becomes of a notice about the backups of a VM that is deleted. */
enum parking { PARK, UNPARK, DISCARD };

/* A parked notice keeps its text and its time, under "KIND\tNAME". */
static void
park_one(const struct model *m, enum parking what, struct notice n,
    const struct notice_sink *to)
{
	const struct notice *live = notice_find(m, n.kind, n.cluster, n.name);
	const struct notice *parked;
	char key[NOTICE_KEY];

	snprintf(key, sizeof key, "%s\t%.350s", noticekinds[n.kind].name,
	    n.name);
	parked = notice_find(m, NOTICE_PARKED, n.cluster, key);
	if (what == UNPARK && parked != NULL && live == NULL)
		to->put(to->arg,
		    &(struct notice){ n.kind, n.cluster, n.name, parked->text,
			parked->until_ms });
	if (what == PARK && live != NULL)
		to->put(to->arg,
		    &(struct notice){ NOTICE_PARKED, n.cluster, key, live->text,
			live->until_ms });
	else
		withdraw(m, NOTICE_PARKED, n.cluster, key, to);
}

/* The findings go with the date, so that no damaged backup comes back as good.
 */
static void
park(const struct model *m, enum parking what, uint32_t cluster, const char *vm,
    const struct notice_sink *to)
{
	const struct confstore_list all = confstore_all(model_conf(m));
	char name[NOTICE_KEY];

	for (enum notice_kind k = 0; k < NOTICE_KINDS; k++) {
		if (k == NOTICE_BACKUP_TESTED || k == NOTICE_VERDICT)
			park_one(m, what,
			    (struct notice){ k, cluster, .name = vm }, to);
		for (size_t i = 0;
		     noticekinds[k].subject == ABOUT_BACKUPS && i < all.n; i++)
			park_one(m, what,
			    (struct notice){ k, cluster,
				.name = backupstate_name(name, all.v[i], vm) },
			    to);
	}
}

/* Only an acknowledgement ends these. The last one decides their advice. */
static void
park_alarms(const struct model *m, enum parking what, uint32_t cluster,
    const char *vm, const struct notice_sink *to)
{
	static const enum notice_kind kinds[] = { NOTICE_SURGE,
		NOTICE_DIFFERENCE, NOTICE_DIFFERENCE_LATEST,
		NOTICE_REWOUND_TO };

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		park_one(m, what,
		    (struct notice){ kinds[i], cluster, .name = vm }, to);
}

/* Whether the step tells a store that a deleted VM is back, from any point. */
static bool
tells_return(const struct request *r)
{
	return taskstep_of(r)->id == TASKSTEP_CATALOG &&
	    STEP_HAS(r->body, backup.undeleted_vms) && STEP_HAS(r->body, name);
}

/* For a step that is done. Only a deletion's first step finds the notices. */
static void
follow_parking(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct request *r = &e->job->steps[e->step].plan.req;
	char vm[TASK_VALUE];

	if (vmdeletion_is_step(r) &&
	    (e->step == 0 ||
		!task_is_same(r, &e->job->steps[e->step - 1].plan.req))) {
		park(m, PARK, r->cluster, r->name, to);
		park_alarms(m, PARK, r->cluster, r->name, to);
	} else if (vmdeletion_is_undone_by(r)) {
		park(m, UNPARK, r->cluster, r->name, to);
		park_alarms(m, UNPARK, r->cluster, r->name, to);
	} else if (tells_return(r)) {
		park_alarms(m, UNPARK, r->cluster, STEP_NAME(vm, r->body, name),
		    to);
	} else if (taskstep_of(r)->id == TASKSTEP_FORGET) {
		park(m, DISCARD, r->cluster, STEP_NAME(vm, r->body, vm), to);
	}
}

/* The job ends the exemptions only after these steps. */
static void
note_vacancy(const struct request *r, const struct model *m,
    const struct notice_sink *to)
{
	struct buf changes = BUF_INIT(BUF_UNLIMITED);

	confexempt_put_return(&changes, model_conf(m), r->cluster, r->name);
	vacancy_note(m, r->cluster, r->name, changes.len > 0 ? changes.p : NULL,
	    to);
	buf_free(&changes);
}

/* For a step that is done, and is about a VM. */
static void
follow_vacancy(const struct request *r, const struct model *m,
    const struct notice_sink *to)
{
	if (vmdeletion_is_step(r))
		note_vacancy(r, m, to);
	else if (request_op_renames(r->op) && r->arg != NULL)
		vacancy_note(m, r->cluster, r->arg, NULL, to);
	else if (vmdeletion_is_undone_by(r) || r->op == REQ_DEF_WRITE ||
	    r->op == REQ_START)
		vacancy_note(m, r->cluster, r->name, NULL, to);
}

/* Of two VMs with one name, the other one keeps the notices. */
static bool
renames(const struct request *r, const struct model *m)
{
	const struct vm *vm;

	if (!request_op_renames(r->op) || r->arg == NULL ||
	    strcmp(r->arg, r->name) == 0)
		return false;
	vm = model_find_vm(m, r->cluster, &(struct uuid){ { 0 } }, r->name);
	return vm == NULL || vm->ncopies == 0 ||
	    uuid_cmp(&vm->uuid, &r->uuid) == 0;
}

/* A deletion that is taken back costs an early backup. */
void
jobs_name_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct job_step *s = &e->job->steps[e->step];
	const struct request *r = &s->plan.req;
	bool renamed, deleted;

	if (e->record == RECORD_OUTCOME)
		note_return(m, s, to);
	if (e->record == RECORD_OUTCOME && s->result == STEP_DONE)
		follow_parking(e, m, to);
	if (e->record != RECORD_OUTCOME || s->result != STEP_DONE ||
	    r->name == NULL)
		return;
	follow_vacancy(r, m, to);
	renamed = renames(r, m);
	deleted = vmdeletion_is_step(r);
	if (renamed)
		to->put(to->arg,
		    &(struct notice){ NOTICE_RENAMED, r->cluster, r->arg,
			r->name, model_wall_ms(m) + NOTICE_RENAMED_MS });
	if (renamed || deleted)
		move_of_stores(m, r, renamed ? r->arg : NULL, to);
	if (deleted)
		note_deletion(m, e->job, r, to);
	for (enum notice_kind k = 0; k < NOTICE_KINDS; k++) {
		if (noticekinds[k].subject == ABOUT_BACKUPS)
			continue;
		if (renamed && noticekinds[k].bond != KEEPS_NAME)
			move(m, k, r, to);
		else if (deleted && noticekinds[k].bond == ENDS_WITH_VM)
			withdraw(m, k, r->cluster, r->name, to);
	}
}

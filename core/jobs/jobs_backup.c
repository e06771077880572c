/* The notices of core/model/backupstate.h that jobs write. A task's `records`
 * says what its result counts as: backup, verify, test, replica-test, failure
 * for one that matters to the backup only if it fails, or empty for one that
 * creates a store. Damage counts in any task. */
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/jobs/job_tell.h"
#include "core/jobs/jobs_priv.h"
#include "core/jobs/purpose.h"
#include "core/model/backupstate.h"
#include "core/model/lost.h"
#include "core/model/noticekind.h"
#include "core/model/removal.h"
#include "core/model/replication.h"
#include "core/model/surgestate.h"

/* The NOTICE_BACKUP of the step's VM and store, dated at the job's start. */
static struct notice
notice_of(char name[NOTICE_KEY], const struct job *job, size_t step,
    const struct model *m)
{
	const struct request *r = &job->steps[step].plan.req;
	char vm[TASK_VALUE], store[TASK_VALUE];

	if (STEP_NAME(store, r->body, backup.store)[0] == '\0')
		strcpy(store, CONFSTORE_MAIN);
	return (struct notice){ NOTICE_BACKUP, r->cluster,
		backupstate_name(name, store, STEP_NAME(vm, r->body, vm)),
		backupstate_place(model_conf(m), store),
		job->made_ms + NOTICE_LASTING_MS };
}

enum { FAULT_TEXT = 2 * TASK_VALUE };

/* Returns text: the step's error or warning, or "". */
static const char *
fault_of(char text[FAULT_TEXT], const struct job_step *s)
{
	char title[TASK_VALUE];

	text[0] = '\0';
	STEP_NAME(title, s->plan.req.body, title);
	if (str_same(s->verdict, BACKUPSTATE_LOCKED))
		snprintf(text, FAULT_TEXT, "%s: %s", s->verdict, s->outcome);
	else if (s->result != STEP_DONE &&
	    (s->verdict != NULL || job_outcome_names(s->outcome, title)))
		snprintf(text, FAULT_TEXT, "%s", s->outcome);
	else if (s->result != STEP_DONE)
		snprintf(text, FAULT_TEXT, "could not %s: %s", title,
		    s->outcome);
	else if (s->warning != NULL)
		snprintf(text, FAULT_TEXT, "%s", s->warning);
	return text;
}

static bool
has_found_fault(const struct job_step *s)
{
	return s->result != STEP_DONE &&
	    str_begins(s->verdict, backupstate_results[BACKUPSTATE_FAILED]);
}

/* Stores the result of a verification or a test. Only the step's own verdict
 * makes that bad. */
static void
put_check(struct notice n, enum notice_kind kind, const struct job_step *s,
    const struct notice_sink *to)
{
	char fault[FAULT_TEXT], text[sizeof BACKUPSTATE_UNKNOWN + FAULT_TEXT];
	bool is_unknown = fault_of(fault, s)[0] != '\0' && !has_found_fault(s);

	snprintf(text, sizeof text, "%s%s",
	    is_unknown ? BACKUPSTATE_UNKNOWN : "", fault);
	n.kind = kind;
	n.text = text;
	to->put(to->arg, &n);
}

/* An unknown result does not replace a bad one. */
static void
put_verification(struct notice n, const struct job_step *s,
    const struct model *m, const struct notice_sink *to)
{
	const struct notice *was =
	    notice_find(m, NOTICE_BACKUP_VERIFIED, n.cluster, n.name);

	if (s->result == STEP_DONE || has_found_fault(s) ||
	    (!backupstate_is_bad(was) &&
		!str_same(s->verdict, BACKUPSTATE_BUSY)))
		put_check(n, NOTICE_BACKUP_VERIFIED, s, to);
}

/* Guard's next attempt then waits as after one at the time of n. */
static void
put_off(struct notice n, const struct model *m, const struct notice_sink *to)
{
	const struct notice *was =
	    notice_find(m, NOTICE_BACKUP_TRIED, n.cluster, n.name);

	n.kind = NOTICE_BACKUP_TRIED;
	n.text = was != NULL ? was->text : "";
	to->put(to->arg, &n);
}

/* Whether the step has ended for an operator, or for its VM's restart. */
static bool
has_yielded(const struct job *job, const struct job_step *s,
    const struct model *m)
{
	return s->result != STEP_DONE &&
	    (str_same(s->verdict, BACKUPSTATE_YIELDED) ||
		(job->cancelling && s->verdict == NULL &&
		    purpose_must_yield(job, m)));
}

/* Whether an operator has cancelled guard's step, which is no failure either.
 */
static bool
was_postponed(const struct job *job, const struct job_step *s)
{
	return job->cancelled_by != NULL && purpose_of(job) != 0 &&
	    s->result != STEP_DONE && s->verdict == NULL;
}

/* That is no failure, and is retried as soon as after a lock. */
static void
put_yield(struct notice n, const struct model *m, const struct notice_sink *to)
{
	put_off(n, m, to);
	to->put(to->arg,
	    &(struct notice){
		NOTICE_BACKUP_LOCKED, n.cluster, n.name, "", n.until_ms });
}

/* An attempt that met another job only puts the next one off, and a first
 * backup not for long. */
static void
put_tried(struct notice n, const struct job_step *s, const struct model *m,
    const struct notice_sink *to)
{
	char fault[FAULT_TEXT];

	if (!str_same(s->verdict, BACKUPSTATE_BUSY)) {
		to->put(to->arg,
		    &(struct notice){ NOTICE_BACKUP_TRIED, n.cluster, n.name,
			fault_of(fault, s), n.until_ms });
		if (str_same(s->verdict, BACKUPSTATE_LOCKED))
			to->put(to->arg,
			    &(struct notice){ NOTICE_BACKUP_LOCKED, n.cluster,
				n.name, "", n.until_ms });
		if (str_same(s->verdict, NOTICE_NO_SNAPSHOT))
			to->put(to->arg,
			    &(struct notice){ NOTICE_BACKUP_NO_SNAPSHOT,
				n.cluster, n.name, "", n.until_ms });
		return;
	}
	if (notice_find(m, NOTICE_BACKUP, n.cluster, n.name) == NULL)
		put_yield(n, m, to);
	else
		put_off(n, m, to);
}

/* A backup of an old replica's data would become the newest one, and the
 * advised restore would take that. */
static void
spare_newer_backup(const struct request *r, const struct model *m,
    const struct notice_sink *to)
{
	char word[TASK_VALUE], name[NOTICE_KEY];
	uint32_t cluster = model_host(m, r->host)->cluster;
	const struct vm *vm =
	    model_find_vm(m, cluster, &r->uuid, STEP_NAME(word, r->body, vm));
	struct confstore_list stores;

	if (vm == NULL)
		vm = lost_find(m, cluster, word);
	if (vm == NULL || !lost_has_newer_backup(m, vm))
		return;
	stores = backupstate_stores(m, vm);
	for (size_t i = 0; i < stores.n; i++)
		put_off(notice_now(m, NOTICE_BACKUP_TRIED, cluster,
			    backupstate_name(name, stores.v[i], vm->name), ""),
		    m, to);
}

static void
withdraw_kind(enum notice_kind kind, const char *prefix, const struct model *m,
    const struct notice_sink *to)
{
	for (uint32_t c = 0; c < model_conf(m)->nclusters; c++) {
		struct notice n = { kind, c, .name = "" };

		while (notice_step(m, &n))
			if (str_begins(n.name, prefix))
				to->put(to->arg,
				    &(struct notice){ kind, c, n.name, "", 0 });
	}
}

/* A host that was reinstalled gets a new store at the old location. The VMs
 * that it has lost are not in the model, so this goes by the notices. */
static void
withdraw_backups(const char *args, const struct model *m,
    const struct notice_sink *to)
{
	char store[TASK_VALUE], prefix[NOTICE_KEY];

	snprintf(prefix, sizeof prefix, "%.40s/",
	    STEP_NAME(store, args, backup.store));
	for (enum notice_kind k = 0; k < NOTICE_KINDS; k++)
		if (noticekinds[k].subject == ABOUT_BACKUPS)
			withdraw_kind(k, prefix, m, to);
}

/* A test that came to no verdict says nothing about the replica. */
static void
put_replica_test(struct notice n, const struct job_step *s,
    const struct model *m, const struct notice_sink *to)
{
	const struct request *r = &s->plan.req;
	char vm[TASK_VALUE], name[NOTICE_KEY];

	if (s->verdict == NULL || r->host >= model_nhosts(m))
		return;
	replication_name(name, model_host(m, r->host)->name,
	    STEP_NAME(vm, r->body, vm));
	if (backupstate_test_result(s->verdict) != BACKUPSTATE_FAILED)
		n.until_ms = 0;
	to->put(to->arg,
	    &(struct notice){ NOTICE_REPLICA_TESTED, n.cluster, name,
		s->verdict, n.until_ms });
}

/* Notes the damaged and missing backups that the step has found or ruled out.
 * A backup does not end the alarm of missing ones: its disk may be another.
 * Returns whether the step has failed only because backups are missing. */
static bool
put_findings(struct notice n, const struct job_step *s, const struct model *m,
    const struct notice_sink *to)
{
	enum taskstep_id id = taskstep_of(&s->plan.req)->id;
	bool done = s->result == STEP_DONE, verifies = id == TASKSTEP_VERIFY;
	bool reads_back = STEP_HAS(s->plan.req.body, backup.read_back);
	bool misses = str_begins(s->verdict, BACKUPSTATE_MISSING);

	if (str_same(s->verdict, BACKUPSTATE_DAMAGED))
		backupstate_put_damage(n,
		    verifies || id == TASKSTEP_STORE || id == TASKSTEP_OPEN ?
			s->outcome :
			"a restore found its backup damaged",
		    m, to);
	else if (verifies ? done || misses : done && reads_back)
		backupstate_put_damage(n, "", m, to);
	if (misses)
		backupstate_put_finding(n, NOTICE_BACKUP_MISSING,
		    str_after(s->verdict, BACKUPSTATE_MISSING), m, to);
	else if (done && (verifies || id == TASKSTEP_MISSING))
		backupstate_put_finding(n, NOTICE_BACKUP_MISSING, "", m, to);
	if (misses && verifies)
		to->put(to->arg,
		    &(struct notice){ NOTICE_BACKUP_VERIFIED, n.cluster, n.name,
			"", n.until_ms });
	return misses && !done && id != TASKSTEP_OPEN &&
	    id != TASKSTEP_CHECK_STORES;
}

void
jobs_backup_result(const struct job *job, size_t step, const struct model *m,
    const struct notice_sink *to)
{
	const struct job_step *s = &job->steps[step];
	const char *args = s->plan.req.body;
	char value[TASK_VALUE], vm[TASK_VALUE], name[NOTICE_KEY];
	struct notice n = notice_of(name, job, step, m);
	bool done = s->result == STEP_DONE;

	if (n.cluster >= model_conf(m)->nclusters)
		return;
	if (s->surge != NULL)
		surgestate_put(m, n.cluster, STEP_NAME(vm, args, vm), s->surge,
		    job->made_ms, to);
	if (s->removal != NULL)
		removal_put(m, n.cluster, s->removal, to);
	if (put_findings(n, s, m, to))
		return;
	STEP_NAME(value, args, backup.records);
	if (has_yielded(job, s, m) || was_postponed(job, s)) {
		if (strcmp(value, "backup") == 0)
			put_yield(n, m, to);
	} else if (strcmp(value, "backup") == 0 ||
	    (strcmp(value, "failure") == 0 && !done)) {
		put_tried(n, s, m, to);
		if (done)
			to->put(to->arg, &n);
	} else if (strcmp(value, "verify") == 0) {
		put_verification(n, s, m, to);
	} else if (strcmp(value, "test") == 0) {
		n = (struct notice){ NOTICE_VERDICT, n.cluster,
			STEP_NAME(vm, args, vm), s->verdict, n.until_ms };
		put_check(n, NOTICE_BACKUP_TESTED, s, to);
		if (n.text != NULL)
			to->put(to->arg, &n);
	} else if (strcmp(value, "replica-test") == 0) {
		put_replica_test(n, s, m, to);
	} else if (done && strcmp(value, "empty") == 0) {
		withdraw_backups(args, m, to);
	} else if (done && STEP_HAS(args, backup.newest_left_ms)) {
		n.until_ms = STEP_NUMBER(args, backup.newest_left_ms);
		if (n.until_ms != 0)
			n.until_ms += NOTICE_LASTING_MS;
		to->put(to->arg, &n);
	}
}

/* Whether guard's task has given way to another job, such as a backup by hand.
 * Guard soon tries again. */
static bool
has_given_way(const struct job *job, const char *token, const struct model *m)
{
	char other[TASK_VALUE];

	if ((purpose_of(job) & REQUEST_FOR_BACKUPS) == 0)
		return false;
	for (const struct job_step *s = job->steps;
	     s < job->steps + job->nsteps; s++)
		if (step_over(s) && s->plan.req.op == REQ_TASK &&
		    (str_same(s->verdict, BACKUPSTATE_BUSY) ||
			has_yielded(job, s, m)) &&
		    str_same(STEP_NAME(other, s->plan.req.body, token), token))
			return true;
	return false;
}

/* The notice has the task's token, so that no other task withdraws it. A first
 * backup that has given way is still under way. */
static void
put_begun(const struct job *job, size_t step, bool over, const struct model *m,
    const struct notice_sink *to)
{
	const struct request *r = &job->steps[step].plan.req;
	char name[NOTICE_KEY], token[TASK_VALUE];
	const struct notice *was;
	struct notice n;

	if (taskstep_of(r)->id != TASKSTEP_COMMIT ||
	    r->cluster >= model_conf(m)->nclusters)
		return;
	n = notice_of(name, job, step, m);
	n = notice_now(m, NOTICE_BACKUP_BEGUN, n.cluster, name,
	    STEP_NAME(token, r->body, token));
	was = notice_find(m, n.kind, n.cluster, name);
	if (over && was != NULL && str_same(was->text, token) &&
	    !has_given_way(job, token, m)) {
		n.until_ms = 0;
		to->put(to->arg, &n);
	} else if (!over && was == NULL &&
	    notice_find(m, NOTICE_BACKUP, n.cluster, name) == NULL) {
		to->put(to->arg, &n);
	}
}

void
jobs_backup_progress(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct job *job = e->job;
	const struct job_step *s = &job->steps[e->step];

	if (e->record == RECORD_INTENT && s->plan.req.host < model_nhosts(m) &&
	    taskstep_of(&s->plan.req)->id == TASKSTEP_PROMOTE)
		spare_newer_backup(&s->plan.req, m, to);
	/* The VM would not have started again. Guard must not retry at once. */
	if (e->record == RECORD_OUTCOME && s->result == STEP_SKIPPED &&
	    !job->cancelling &&
	    taskstep_of(&s->plan.req)->id == TASKSTEP_CHECK_STORES)
		jobs_backup_result(job, e->step, m, to);
	if (e->record == RECORD_OUTCOME)
		put_begun(job, e->step, true, m, to);
	else if (taskstep_of(&s->plan.req)->opens_store)
		for (size_t i = e->step; i < job->nsteps; i++)
			put_begun(job, i, step_over(&job->steps[i]), m, to);
}

/* Tasks within a job: core/commands/task.h. A task's recovery steps
 * wait until all its other steps are over, and run whatever became of the job.
 * What they leave undone goes into the journal as a notice. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/unfinished.h"
#include "core/jobs/jobs_priv.h"
#include "core/model/asidename.h"
#include "core/model/notice.h"
#include "core/model/storestate.h"
#include "core/pools/snaptime.h"

/* Its steps: from first to before end, the recovery from `recovery` on. */
struct extent {
	size_t first, recovery, end;
};

bool
step_recovers(const struct job_step *s)
{
	return (s->plan.req.flags & REQUEST_RECOVERY) != 0;
}

bool
step_counts(const struct job_step *s)
{
	return (s->plan.req.flags & REQUEST_OPTIONAL) == 0 &&
	    !(step_recovers(s) && s->result == STEP_SKIPPED);
}

static struct extent
extent_of(const struct job *job, size_t step)
{
	const struct request *r = &job->steps[step].plan.req;
	struct extent x = { step, step, step + 1 };

	while (x.first > 0 &&
	    task_is_same(&job->steps[x.first - 1].plan.req, r))
		x.first--;
	while (x.end < job->nsteps &&
	    task_is_same(&job->steps[x.end].plan.req, r))
		x.end++;
	for (x.recovery = x.first;
	     x.recovery < x.end && !step_recovers(&job->steps[x.recovery]);)
		x.recovery++;
	return x;
}

bool
jobs_task_has_begun(const struct job *job, size_t step)
{
	return request_in_task(&job->steps[step].plan.req) &&
	    job->steps[extent_of(job, step).first].run_id[0] != '\0';
}

bool
jobs_task_uses_place(const struct job *job, size_t step)
{
	struct extent x;

	if (job->steps[step].run_id[0] == '\0')
		return false;
	x = extent_of(job, step);
	for (size_t i = x.first; step == x.first && i < x.end; i++)
		if (!step_over(&job->steps[i]))
			return true;
	return false;
}

bool
jobs_task_completes_switch(const struct job *job, size_t step)
{
	size_t end = extent_of(job, step).end;

	for (size_t i = step + 1; i < end; i++)
		if (taskstep_of(&job->steps[i].plan.req)->replaces_disk)
			return false;
	return taskstep_of(&job->steps[step].plan.req)->replaces_disk;
}

size_t
jobs_task_failure(const struct job *job, size_t step)
{
	struct extent x = extent_of(job, step);

	for (size_t i = x.first; i < x.recovery; i++)
		if (job->steps[i].result != STEP_DONE)
			return i;
	return SIZE_MAX;
}

/* Of a recovery step whose turn has come. A repair has no other steps. */
static bool
is_pending(const struct job *job, size_t step)
{
	const struct job_step *s = &job->steps[step];
	struct extent x = extent_of(job, step);

	return s->result != STEP_DONE &&
	    (x.first == x.recovery || jobs_task_has_begun(job, step)) &&
	    ((s->plan.req.flags & REQUEST_ALWAYS) != 0 ||
		jobs_task_failure(job, step) != SIZE_MAX);
}

bool
jobs_recovery_waits(struct jobs_at *a, const struct jobs_turn *t)
{
	const struct job *job = a->n->job;
	struct extent x = extent_of(job, a->i);

	for (size_t i = a->i; i-- > x.first;)
		if (!step_over(&job->steps[i]))
			return true;
	if (!is_pending(job, a->i)) {
		jobs_skip(a, t, "not needed");
		return true;
	}
	for (size_t i = x.recovery; i < a->i; i++)
		if (taskstep_of(&job->steps[i].plan.req)->id ==
			TASKSTEP_SETTLE &&
		    is_pending(job, i)) {
			jobs_skip(a, t, "left for: xendeck volume repair");
			return true;
		}
	return false;
}

/* Whether the way back has nothing to undo, as no step that renames or replaces
 * a disk has begun. A move's copy changes its target from the first step on. */
static bool
has_left_disks_alone(const struct job *job, size_t step)
{
	const struct request *settle = &job->steps[step].plan.req;
	struct extent x = extent_of(job, step);

	if (x.first == x.recovery || STEP_HAS(settle->body, move.label) ||
	    STEP_HAS(settle->body, recovery.forward))
		return false;
	for (size_t i = x.first; i < x.recovery; i++) {
		const struct job_step *s = &job->steps[i];
		const struct taskstep *kind = taskstep_of(&s->plan.req);

		if (s->run_id[0] != '\0' &&
		    (kind->replaces_disk || kind->places_disk ||
			(s->plan.req.op == REQ_TASK &&
			    STEP_HAS(s->plan.req.body, volume.back))))
			return false;
	}
	return true;
}

/* A step that names a VM keeps it from starting. */
static void
put_pending(struct buf *text, const struct job *job, size_t step,
    const struct model *m)
{
	struct request r = job->steps[step].plan.req;

	if (r.name != NULL && has_left_disks_alone(job, step))
		r.name = NULL;
	unfinished_put(text, &r, model_conf(m));
}

/* Once the task's last step is over. */
static void
put_unfinished(const struct job *job, size_t step, const struct model *m,
    const struct notice_sink *to)
{
	const struct request *r = &job->steps[step].plan.req;
	struct extent x = extent_of(job, step);
	char token[24];
	struct notice n = { NOTICE_UNFINISHED, r->cluster, token, "", 0 };
	struct buf text;

	if (step + 1 != x.end || x.recovery == x.end ||
	    r->cluster >= model_conf(m)->nclusters)
		return;
	snprintf(token, sizeof token, "%08llx", (unsigned long long)r->value);
	buf_init(&text, (size_t)8 * TASK_MAX);
	unfinished_begin(&text, r, model_conf(m));
	for (size_t i = x.recovery; i < x.end; i++)
		if (is_pending(job, i)) {
			put_pending(&text, job, i, m);
			n.text = text.p;
			n.until_ms = model_wall_ms(m) + NOTICE_LASTING_MS;
		}
	if (n.until_ms != 0 || x.first == x.recovery)
		to->put(to->arg, &n);
	buf_free(&text);
}

/* A task's result is that of its step that failed, or else of its last one. */
static bool
is_result(const struct job *job, size_t step)
{
	const struct job_step *s = &job->steps[step];

	return !step_recovers(s) && s->result != STEP_SKIPPED &&
	    (s->result != STEP_DONE ||
		step + 1 == extent_of(job, step).recovery);
}

/* Hosts do not report when a snapshot was taken. */
static void
put_snapshot_notice(const struct job_step *s, const struct model *m,
    const struct notice_sink *to)
{
	const struct request *r = &s->plan.req;
	enum taskstep_id id = taskstep_of(r)->id;
	bool takes = id == TASKSTEP_SNAPSHOT ||
	    (id == TASKSTEP_RENAME && STEP_HAS(r->body, volume.is_new));
	char path[TASK_VALUE] = "";

	if (takes)
		STEP_NAME(path, r->body, to);
	else if (id == TASKSTEP_ROLLBACK && !STEP_HAS(r->body, volume.back))
		STEP_NAME(path, r->body, volume.snapshot);
	else if (id == TASKSTEP_REMOVE)
		STEP_NAME(path, r->body, path);
	if (s->result == STEP_DONE && str_begins(str_base_name(path), "snap."))
		snaptime_note(to, m, r->host, path, takes);
}

/* The name of a set-aside disk has the time of the plan. Its VM may have run
 * for hours after that, while a backup was read. A renamed disk keeps its
 * former name's time until the switch is complete, since it may get that name
 * back. */
static void
put_aside_notice(const struct job_step *s, bool is_switched,
    const struct model *m, const struct notice_sink *to)
{
	const struct request *r = &s->plan.req;
	enum taskstep_id id = taskstep_of(r)->id;
	char gone[TASK_VALUE] = "", made[TASK_VALUE] = "";
	struct notice n = { NOTICE_SNAPSHOT, model_host(m, r->host)->cluster,
		.text = "" };
	struct asidename name;

	if (s->result != STEP_DONE)
		return;
	if ((id == TASKSTEP_RENAME && is_switched) || id == TASKSTEP_REMOVE)
		STEP_NAME(gone, r->body, path);
	if (id == TASKSTEP_RENAME || id == TASKSTEP_SNAPSHOT)
		STEP_NAME(made, r->body, to);
	n.name = str_base_name(gone);
	if (asidename_read(&name, n.name))
		to->put(to->arg, &n);
	n.name = str_base_name(made);
	n.until_ms = model_wall_ms(m) + NOTICE_LASTING_MS;
	if (asidename_read(&name, n.name) && name.cause != ASIDE_FAILOVER)
		to->put(to->arg, &n);
}

/* What a task has set aside is as new as its last change of a disk, such as a
 * long merge. An undo knows by that time that no later task has followed. */
static void
put_aside_notices(const struct job *job, size_t step, const struct model *m,
    const struct notice_sink *to)
{
	const struct job_step *s = &job->steps[step];
	bool is_switched = jobs_task_completes_switch(job, step);
	size_t first = step;

	if (s->result == STEP_DONE && taskstep_of(&s->plan.req)->replaces_disk)
		first = extent_of(job, step).first;
	for (size_t i = first; i <= step; i++)
		put_aside_notice(&job->steps[i], is_switched, m, to);
}

static void
put_store_notice(const struct job_step *s, const struct model *m,
    const struct notice_sink *to)
{
	const struct request *r = &s->plan.req;
	char store[TASK_VALUE];

	if (s->store == NULL || r->cluster >= model_conf(m)->nclusters)
		return;
	STEP_NAME(store, r->body, backup.store);
	storestate_put(m, r->cluster, store[0] != '\0' ? store : CONFSTORE_MAIN,
	    s->store, to);
}

void
jobs_task_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	if (e->record != RECORD_OUTCOME) {
		jobs_backup_progress(e, m, to);
		return;
	}
	put_unfinished(e->job, e->step, m, to);
	if (is_result(e->job, e->step))
		jobs_backup_result(e->job, e->step, m, to);
	jobs_backup_progress(e, m, to);
	put_snapshot_notice(&e->job->steps[e->step], m, to);
	put_aside_notices(e->job, e->step, m, to);
	put_store_notice(&e->job->steps[e->step], m, to);
}

void
jobs_date_backups(struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		struct request *r = &job->steps[i].plan.req;
		struct buf args = BUF_INIT(BUF_UNLIMITED);

		if (taskstep_of(r)->id != TASKSTEP_COMMIT)
			continue;
		buf_puts(&args, r->body != NULL ? r->body : "");
		STEP_PUT(&args, .backup.planned_ms = job->made_ms);
		x_replace(&r->body, args.p);
		buf_free(&args);
	}
}

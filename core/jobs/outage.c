/* Finds the outages in a job's steps, and what has become of them. */
#include "core/jobs/outage.h"

#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/model/notice.h"
#include "core/planner/goal.h"

static const struct request *
request_at(const struct job *job, size_t step)
{
	return &job->steps[step].plan.req;
}

/* A move may start the VM in another cluster, so only its name counts. */
size_t
outage_start(const struct job *job, size_t shutdown)
{
	const char *vm = request_at(job, shutdown)->name;

	for (size_t i = shutdown + 1; i < job->nsteps; i++) {
		const struct request *r = request_at(job, i);

		if (r->op == REQ_START && str_same(r->name, vm))
			return i;
	}
	return SIZE_MAX;
}

/* An older version has recorded the job's own shutdown as the operator's. */
bool
outage_is_waived(const struct job *job, size_t shutdown, const struct model *m)
{
	enum { OWN_MS = 2000 };
	const struct job_step *s = &job->steps[shutdown];
	const struct notice *stop = notice_find(m, NOTICE_STOPPED,
	    s->plan.req.cluster, s->plan.req.name);

	return job->adopted && s->began_ms != 0 && stop != NULL &&
	    str_same(stop->text, NOTICE_BY_OPERATOR) &&
	    notice_at_ms(stop) > s->began_ms + OWN_MS;
}

bool
step_left_untouched(const struct job_step *s)
{
	return s->state == STEP_SKIPPED ||
	    (s->state == STEP_FAILED && s->status == TASKSTEP_EXIT_UNTOUCHED);
}

bool
outage_survives_cancel(const struct job *job, size_t shutdown)
{
	size_t start = outage_start(job, shutdown);
	bool any = false;

	for (size_t i = shutdown + 1; start != SIZE_MAX && i < start; i++) {
		enum taskstep_id id = taskstep_of(request_at(job, i))->id;

		if (id == TASKSTEP_ROLLBACK &&
		    job->steps[i].state != STEP_WAITING &&
		    !step_left_untouched(&job->steps[i]))
			return false;
		any |= id == TASKSTEP_COMMIT || id == TASKSTEP_ROLLBACK;
	}
	return any;
}

enum outage_state
outage_state(const struct job *job, size_t shutdown)
{
	enum step_state down = job->steps[shutdown].state;
	size_t last = outage_start(job, shutdown);

	if (last == SIZE_MAX || down == STEP_FAILED || down == STEP_SKIPPED)
		return OUTAGE_AVOIDED;
	if (last + 1 < job->nsteps &&
	    request_at(job, last + 1)->op == REQ_RELEASE)
		last++;
	if (!step_over(&job->steps[last]))
		return OUTAGE_OPEN;
	return job->steps[last].state == STEP_DONE &&
		(request_at(job, last)->flags & REQUEST_UNDO) == 0 ?
	    OUTAGE_ENDED :
	    OUTAGE_FAILED;
}

/* A task waits with its first step, as it would else hold a place on its host
 * that the trial may need. */
static bool
begins_outage(const struct job *job, size_t step)
{
	const struct request *first = request_at(job, step);

	if (step > 0 && task_is_same(request_at(job, step - 1), first))
		return false;
	for (size_t i = step; i < job->nsteps &&
	     (i == step || task_is_same(request_at(job, i), first));
	     i++)
		if (request_at(job, i)->op == REQ_SHUTDOWN)
			return outage_start(job, i) != SIZE_MAX;
	return false;
}

/* An outage that ends after the step may depend on it, and is no trial. A
 * failover waits for none. */
enum outage_state
outage_trial(size_t *shutdown, const struct job *job, size_t step)
{
	if ((job->goal != NULL && job->goal->kind == REORG_DOWN) ||
	    !begins_outage(job, step))
		return OUTAGE_AVOIDED;
	for (size_t i = 0; i < step; i++) {
		if (request_at(job, i)->op != REQ_SHUTDOWN ||
		    outage_start(job, i) > step ||
		    outage_state(job, i) == OUTAGE_AVOIDED)
			continue;
		*shutdown = i;
		return outage_state(job, i);
	}
	return OUTAGE_AVOIDED;
}

/* What a host that is proven off means for the jobs that were under way. Their
 * steps on that host end, so that they release their VMs for the failover. A
 * start or an unpause on another host goes on, and relies on the proof. */
#include <stdio.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/taskstep.h"
#include "core/jobs/jobs_priv.h"
#include "core/model/hostoff.h"

/* Whether the host was proven off after the job was made. */
static bool
went_off(const struct jobs_at *a, const struct model *m, uint32_t host)
{
	return host < model_nhosts(m) && hostoff_is(m, model_host(m, host)) &&
	    hostoff_proven_ms(m, model_host(m, host)) >= a->n->job->made_ms;
}

static bool
has_fence_step(const struct job *job, uint32_t host)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (job->steps[i].plan.req.op == REQ_FENCE &&
		    job->steps[i].plan.req.host == host)
			return true;
	return false;
}

/* The host that a task needs for its VM's disks, if that went off; else
 * MODEL_NONE. A job that proves a host off has been planned without it. */
static uint32_t
lost_task_host(const struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;
	char vm[TASK_VALUE], source[TASK_VALUE], target[TASK_VALUE];

	FOR_EACH_HOST (h, m) {
		if (!went_off(a, m, h->id) ||
		    has_fence_step(a->n->job, h->id) ||
		    STEP_NAME(vm, r->body, about)[0] == '\0')
			continue;
		if (h->id == r->host ||
		    str_same(h->name, STEP_NAME(source, r->body, source)) ||
		    str_same(h->name, STEP_NAME(target, r->body, target)))
			return h->id;
	}
	return MODEL_NONE;
}

/* The host that went off, without which the step cannot end well; or
 * MODEL_NONE. A recovery runs in any case, and so does a sender: its guest
 * resumes when it gives up. */
static uint32_t
lost_host(const struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;
	bool sends = a->s->state == STEP_RUNNING || a->s->state == STEP_UNHEARD;

	if (step_recovers(a->s))
		return MODEL_NONE;
	if (request_runs_task(r))
		return lost_task_host(a, m);
	if (request_is_local(r) && r->op != REQ_MIGRATE)
		return MODEL_NONE;
	if (went_off(a, m, r->host) && !(sends && request_is_local(r)))
		return r->host;
	return r->op == REQ_MIGRATE && !sends && went_off(a, m, r->to) ?
	    r->to :
	    MODEL_NONE;
}

bool
jobs_off_cancels(const struct jobs_at *a, const struct model *m)
{
	return request_runs_task(&a->s->plan.req) &&
	    lost_host(a, m) != MODEL_NONE;
}

void
jobs_off_end(struct jobs_at *a, const struct jobs_turn *t)
{
	enum step_state state = a->s->state;
	bool has_begun = state != STEP_WAITING && state != STEP_NOTING;
	char why[JOBS_TEXT];
	uint32_t host;

	if (job_over(a->n->job) || a->n->job->state == JOB_NOTING ||
	    (host = lost_host(a, t->m)) == MODEL_NONE)
		return;
	/* A task's step reports its own end, and its recovery waits for that.
	 */
	if ((state == STEP_RUNNING || state == STEP_UNHEARD) &&
	    request_runs_task(&a->s->plan.req))
		return;
	snprintf(why, sizeof why, "%s %s", jobs_host_name(a->j, host),
	    has_begun ? "was lost during this step, and is off" : "is off");
	if (!has_begun)
		jobs_fail(a, t->now, t->wall_ms, why);
	else if (state == STEP_RUNNING || state == STEP_UNHEARD ||
	    state == STEP_SETTLING)
		jobs_end_step(a, STEP_UNKNOWN, why, t->now, t->wall_ms);
	a->r->looking = false;
}

bool
jobs_off_awaits_proof(const struct jobs_at *a)
{
	return a->n->job->steps[0].plan.req.op == REQ_FENCE &&
	    STEP_HAS(a->s->plan.req.body, recovery.repair);
}

void
jobs_off_rely(struct jobs_at *a, const struct model *m)
{
	struct request *r = &a->s->plan.req;

	if ((r->op == REQ_START || r->op == REQ_RELEASE ||
		r->op == REQ_UNPAUSE) &&
	    jobs_is_needed(a) && (r->flags & REQUEST_SWORN) == 0 &&
	    hostoff_covers(m, r->cluster, a->n->job->made_ms))
		r->flags |= REQUEST_SWORN | REQUEST_DEAD;
}

void
jobs_off_tell_recovery(struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;
	struct buf args = BUF_INIT(BUF_UNLIMITED);

	if (!request_runs_task(r) ||
	    (!step_recovers(a->s) &&
		taskstep_of(r)->id != TASKSTEP_COPY_SETTLE))
		return;
	buf_puts(&args, r->body);
	FOR_EACH_HOST (h, m)
		if (hostoff_is(m, h))
			STEP_PUT(&args, .recovery.off = ONE_TEXT(h->name));
	x_replace(&a->r->input, args.p);
	a->r->cmd.input = a->r->input;
	buf_free(&args);
}

/* The VMs that were off for a job's sake when a host was lost. No host's report
 * shows that they should run, so the job leaves a record: core/model/wanted.h.
 * A task that is half done keeps its VM off by its own notice. */
#include "core/jobs/jobs_lost.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/commands/taskstep.h"
#include "core/jobs/outage.h"
#include "core/model/wanted.h"

/* An unreachable host, if possible that of the request; or MODEL_NONE. Any such
 * host holds up a start. */
static uint32_t
find_lost_host(const struct model *m, const struct request *r)
{
	if (!model_host_live(m, r->host))
		return r->host;
	FOR_EACH_HOST (h, m)
		if (h->cluster == r->cluster && h->health != HOST_LIVE &&
		    !host_rests_empty(h))
			return h->id;
	return MODEL_NONE;
}

static bool
is_about(const struct request *r, const char *vm)
{
	char about[TASK_VALUE];

	return r->op == REQ_TASK &&
	    str_same(STEP_NAME(about, r->body, about), vm);
}

/* Whether a rollback or an overwrite may have changed only a part of the disks.
 */
static bool
is_half_rewound(const struct job *job, size_t shutdown, size_t start)
{
	bool begun = false, complete = true;

	for (size_t i = shutdown + 1; i < start; i++) {
		const struct job_step *s = &job->steps[i];
		enum taskstep_id id = taskstep_of(&s->plan.req)->id;

		if ((id != TASKSTEP_ROLLBACK && id != TASKSTEP_OVERWRITE) ||
		    !is_about(&s->plan.req, job->steps[start].plan.req.name))
			continue;
		begun |= s->run_id[0] != '\0' && !step_left_untouched(s);
		complete &= s->state == STEP_DONE;
	}
	return begun && !complete;
}

static void
put_record(enum wanted_state state, const struct request *r, uint32_t host,
    const struct model *m, const struct notice_sink *to)
{
	struct wanted w = { state, .uuid = r->uuid, .host = host,
		.since_ms = model_wall_ms(m) };

	snprintf(w.boot_id, sizeof w.boot_id, "%s",
	    wanted_boot_id(model_host(m, host)));
	wanted_put(&w, m, r->cluster, r->name, to);
	if (state == WANTED_LOST)
		to->put(to->arg,
		    &(struct notice){
			NOTICE_STOPPED, r->cluster, r->name, "", 0 });
}

static bool
is_stopped_as(const struct model *m, const struct request *r, const char *why)
{
	const struct notice *stop =
	    notice_find(m, NOTICE_STOPPED, r->cluster, r->name);

	return stop != NULL && str_same(stop->text, why);
}

/* A step's ssh may find its host gone before the observer does. */
static bool
has_failed_recovery(const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (step_recovers(&job->steps[i]) &&
		    job->steps[i].state == STEP_FAILED)
			return true;
	return false;
}

/* Whether it runs on a live host, or was stopped by a later decision. */
static bool
is_settled(const struct job *job, const struct request *r,
    const struct model *m)
{
	const struct vm *vm = model_vm_alike(m, r->cluster, &r->uuid, r->name);
	const struct notice *stop =
	    notice_find(m, NOTICE_STOPPED, r->cluster, r->name);

	if (stop != NULL && str_same(stop->text, NOTICE_BY_OPERATOR) &&
	    notice_at_ms(stop) > job->ended_ms)
		return true;
	return vm != NULL && vm_is_up(vm) && model_host_live(m, vm->host);
}

static void
note_outage(const struct job *job, size_t shutdown, const struct model *m,
    const struct notice_sink *to)
{
	size_t start = outage_start(job, shutdown);
	const struct request *down = &job->steps[shutdown].plan.req;
	const struct request *up = &job->steps[start].plan.req;
	uint32_t lost;

	if (up->cluster != down->cluster || up->host >= model_nhosts(m))
		return;
	lost = find_lost_host(m, model_host_live(m, up->host) ? down : up);
	if (lost != MODEL_NONE && !is_half_rewound(job, shutdown, start))
		put_record(WANTED_LOST, down, lost, m, to);
	else if (is_stopped_as(m, down, NOTICE_INTERRUPTED) &&
	    (lost == down->host || has_failed_recovery(job)))
		put_record(WANTED_TORN, down, down->host, m, to);
}

/* Whether the step may have taken the guest's domain away, and the host of its
 * next one is lost. */
static bool
has_lost_domain(const struct job_step *s, const struct model *m)
{
	const struct request *r = &s->plan.req;
	const struct vm *vm;

	if (s->state != STEP_UNKNOWN && s->state != STEP_FAILED)
		return false;
	if (r->op == REQ_REBOOT)
		return s->state == STEP_UNKNOWN && !model_host_live(m, r->host);
	if (r->op != REQ_MIGRATE || s->run_id[0] == '\0' ||
	    r->to >= model_nhosts(m) || model_host_live(m, r->to))
		return false;
	vm = model_vm_alike(m, r->cluster, &r->uuid, r->name);
	return vm == NULL || vm_copy_on(vm, r->host) == NULL;
}

static bool
has_shutdown(const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (job->steps[i].plan.req.op == REQ_SHUTDOWN)
			return true;
	return false;
}

/* Whether it is the start of a VM that an earlier job has left off, as in an
 * undo, and has lost its host. */
static bool
has_lost_start(const struct job *job, const struct job_step *s,
    const struct model *m)
{
	const struct request *r = &s->plan.req;

	return r->op == REQ_START && s->state != STEP_DONE &&
	    job->goal == NULL && !model_host_live(m, r->host) &&
	    is_stopped_as(m, r, NOTICE_INTERRUPTED) && !has_shutdown(job);
}

/* Without guard, nothing else notices that such a VM has run on after all. */
static void
forget_running(const struct model *m, const struct notice_sink *to)
{
	struct wanted w;

	if (notice_next(m, NOTICE_WANTED, NULL) == NULL)
		return;
	FOR_EACH_VM (vm, m)
		if (vm_is_up(vm) && model_host_live(m, vm->host) &&
		    notice_find(m, NOTICE_GUARD_FILE, vm->cluster, "") ==
			NULL &&
		    wanted_find(&w, m, vm) &&
		    (w.state == WANTED_LOST || w.state == WANTED_TORN))
			notice_keep(m,
			    (struct notice){
				NOTICE_WANTED, vm->cluster, vm->name, NULL, 0 },
			    to);
}

/* A cancelled job owes no start. */
void
jobs_lost_note(const struct job *job, const struct model *m,
    const struct notice_sink *to)
{
	forget_running(m, to);
	if (job->state == JOB_DONE || job->cancelling ||
	    job->state == JOB_CANCELLED)
		return;
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];
		const struct request *r = &s->plan.req;

		if (r->name == NULL || r->host >= model_nhosts(m) ||
		    is_settled(job, r, m))
			continue;
		if (r->op == REQ_SHUTDOWN &&
		    outage_state(job, i) == OUTAGE_FAILED &&
		    !outage_is_waived(job, i, m))
			note_outage(job, i, m, to);
		else if (has_lost_domain(s, m) || has_lost_start(job, s, m))
			put_record(WANTED_LOST, r,
			    r->op == REQ_MIGRATE ? r->to : r->host, m, to);
	}
}

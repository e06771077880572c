/* Leaves the VMs that other jobs hold out of a failover. */
#include "core/ha/heldvm.h"

#include <stdio.h>

#include "core/actions/cutmove.h"
#include "core/base/str.h"
#include "core/commands/taskstep.h"
#include "core/jobs/outage.h"
#include "core/model/devreach.h"
#include "core/planner/goal.h"

/* A paused job holds no VM. Of two failovers, the journal admits only one. */
static bool
holds_vms(const struct job *job)
{
	return !job_over(job) && job->state != JOB_PAUSED &&
	    (job->goal == NULL || job->goal->kind != REORG_DOWN);
}

static bool
is_unreachable(const struct model *m, uint32_t host)
{
	return host < model_nhosts(m) &&
	    model_host(m, host)->health != HOST_LIVE;
}

static bool
needs_lost_host(const struct request *r, const struct model *m)
{
	char source[TASK_VALUE], target[TASK_VALUE];

	if (is_unreachable(m, r->host) || is_unreachable(m, r->to))
		return true;
	return request_runs_task(r) &&
	    (is_unreachable(m,
		 conf_find_host(model_conf(m),
		     STEP_NAME(source, r->body, source))) ||
		is_unreachable(m,
		    conf_find_host(model_conf(m),
			STEP_NAME(target, r->body, target))));
}

/* Whether the job has begun to shut the VM down, and is to start it again. */
static bool
has_outage(const struct job *job, const struct vm *vm)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (s->plan.req.op == REQ_SHUTDOWN && s->run_id[0] != '\0' &&
		    str_same(s->plan.req.name, vm->name) &&
		    outage_state(job, i) == OUTAGE_OPEN)
			return true;
	}
	return false;
}

/* Whether the VM may be down because of an unreachable host, or soon will be.
 */
static bool
needs_failover(const struct vm *vm, const struct job *job,
    const struct request *r, const struct model *m)
{
	struct cutmove cut;

	if (cutmove_of(&cut, m, vm))
		return true;
	if (vm_is_up(vm) && !model_vm_stale(m, vm) && !has_outage(job, vm))
		return false;
	return is_unreachable(m, devreach_origin(m, vm)) ||
	    needs_lost_host(r, m);
}

static void
spare(struct fleet *f, struct fleet_vm *x, const struct job *job)
{
	char why[300];

	snprintf(why, sizeof why,
	    "the job \"%.150s\" must end first; the next failover starts it",
	    job->title != NULL ? job->title : "");
	x->held = true;
	x->claimed = arena_strdup(&f->mem, why);
	x->allowed =
	    arena_array(&f->mem, f->nhosts / 64 + 1, sizeof *x->allowed);
}

/* The fleet's VM that the step is about; or FLEET_NONE. A job that renames it
 * has both names. */
static uint32_t
vm_of(const struct fleet *f, const struct job_step *s)
{
	const struct request *r = &s->plan.req;
	const char *name = r->name;
	char about[TASK_VALUE];
	uint32_t x = FLEET_NONE;

	if (name == NULL && r->op == REQ_TASK &&
	    (r->flags & REQUEST_RECOVERY) == 0 && taskstep_of(r)->places_disk)
		name = STEP_NAME(about, r->body, about);
	for (size_t i = 0; name != NULL && i < f->nhosts; i++)
		if (f->hosts[i].id == r->host)
			x = fleet_find_vm(f, name);
	if (x == FLEET_NONE && request_op_renames(r->op) && r->arg != NULL)
		return fleet_find_vm(f, r->arg);
	return x;
}

static void
spare_job(struct fleet *f, const struct job *job, const struct model *m)
{
	for (size_t i = 0; holds_vms(job) && i < job->nsteps; i++) {
		uint32_t x = vm_of(f, &job->steps[i]);
		const struct vm *vm =
		    x != FLEET_NONE ? model_vm(m, f->vms[x].id) : NULL;

		if (vm != NULL && !f->vms[x].held &&
		    needs_failover(vm, job, &job->steps[i].plan.req, m))
			spare(f, &f->vms[x], job);
	}
}

void
heldvm_spare(struct fleet *f, const struct jobs *own,
    const struct otherjobs *others, const struct model *m)
{
	for (size_t i = 0; own != NULL && i < jobs_count(own); i++)
		spare_job(f, jobs_at(own, i), m);
	for (size_t i = 0; others != NULL && i < others->n; i++)
		spare_job(f, others->v[i], m);
}

bool
heldvm_is_held_by(const struct fleet *f, const struct job *job)
{
	for (size_t i = 0; holds_vms(job) && i < job->nsteps; i++) {
		uint32_t vm = vm_of(f, &job->steps[i]);

		if (vm != FLEET_NONE && f->vms[vm].held)
			return true;
	}
	return false;
}

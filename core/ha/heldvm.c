/* Leaves the VMs that other jobs hold out of a failover. */
#include "core/ha/heldvm.h"

#include <stdio.h>

#include "core/actions/cutmove.h"
#include "core/jobs/jobs.h"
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

/* Whether the VM may be down because of an unreachable host. */
static bool
needs_failover(const struct vm *vm, const struct request *r,
    const struct model *m)
{
	struct cutmove cut;

	if (cutmove_of(&cut, m, vm))
		return true;
	if (vm_is_up(vm) && !model_vm_stale(m, vm))
		return false;
	return is_unreachable(m, devreach_origin(m, vm)) ||
	    is_unreachable(m, r->host) || is_unreachable(m, r->to);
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

/* The fleet's VM that the step is about; or FLEET_NONE. */
static uint32_t
vm_of(const struct fleet *f, const struct job_step *s)
{
	const struct request *r = &s->plan.req;

	for (size_t i = 0; r->name != NULL && i < f->nhosts; i++)
		if (f->hosts[i].id == r->host)
			return fleet_find_vm(f, r->name);
	return FLEET_NONE;
}

static void
spare_job(struct fleet *f, const struct job *job, const struct model *m)
{
	for (size_t i = 0; holds_vms(job) && i < job->nsteps; i++) {
		uint32_t x = vm_of(f, &job->steps[i]);
		const struct vm *vm =
		    x != FLEET_NONE ? model_vm(m, f->vms[x].id) : NULL;

		if (vm != NULL && !f->vms[x].held &&
		    needs_failover(vm, &job->steps[i].plan.req, m))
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

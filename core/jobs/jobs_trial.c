/* The trial of a job with several outages: its first VM must start again, and
 * stay up, before another is shut down. What keeps one VM down would probably
 * keep the next one down too. */
#include <stdio.h>

#include "core/jobs/jobs_priv.h"
#include "core/jobs/outage.h"
#include "core/model/notice.h"

enum trial_state { TRIAL_OPEN, TRIAL_PASSED, TRIAL_FAILED };

static bool
has_live_domain(const struct vm *vm)
{
	return vm != NULL && vm->ncopies > 0 && vm->state != VM_CRASHED &&
	    vm->state != VM_SHUTDOWN && vm->state != VM_DYING;
}

/* Compares domain IDs, since with on_crash = "restart" a guest that keeps
 * crashing nearly always has a domain. */
static enum trial_state
watch_domain(struct jobs_at *a, struct jobs_trial *trial, const struct vm *vm,
    const struct jobs_turn *t)
{
	const struct vm_copy *c = has_live_domain(vm) ? vm_main(vm) : NULL;

	if (c == NULL || (trial->domid != 0 && trial->domid != c->domid))
		return TRIAL_FAILED;
	if (trial->domid == 0) {
		trial->domid = c->domid;
		trial->end =
		    mono_add_ms(mono_before(c->first, vm->since) ? vm->since :
								   c->first,
			a->j->trial_ms);
	}
	if (mono_reached(trial->end, c->last))
		return TRIAL_PASSED;
	if (mono_reached(trial->end, t->now))
		jobs_look(a, t, c->host, trial->end);
	else
		mono_lower(t->deadline, trial->end);
	return TRIAL_OPEN;
}

/* A job may last for hours, in which that VM may be rebooted or stopped. */
static enum trial_state
check_again(const struct request *start, const struct vm *vm,
    const struct model *m)
{
	if (has_live_domain(vm) ||
	    notice_find(m, NOTICE_STOPPED, start->cluster, start->name) != NULL)
		return TRIAL_PASSED;
	return vm == NULL || vm->state == VM_DORMANT || vm_has_crashed(vm) ?
	    TRIAL_FAILED :
	    TRIAL_OPEN;
}

static enum trial_state
judge(struct jobs_at *a, size_t start, const struct jobs_turn *t)
{
	const struct request *r = &a->n->job->steps[start].plan.req;
	const struct vm *vm =
	    model_vm_alike(t->m, r->cluster, &r->uuid, r->name);
	struct jobs_trial *trial = &a->n->runs[start].trial;
	enum trial_state state;

	/* A job that was taken over may not have heard from that host yet. */
	if (!trial->passed && !model_host_live(t->m, r->host))
		state = TRIAL_OPEN;
	else if (trial->passed)
		state = check_again(r, vm, t->m);
	else
		state = watch_domain(a, trial, vm, t);
	trial->passed |= state == TRIAL_PASSED;
	if (state != TRIAL_OPEN || trial->waits_since.ns == 0)
		trial->waits_since = state == TRIAL_OPEN ? t->now : MONO_ZERO;
	return state == TRIAL_OPEN &&
		mono_diff_ms(t->now, trial->waits_since) > JOBS_UNHEARD_MS ?
	    TRIAL_FAILED :
	    state;
}

/* The first step that waits for a failed trial fails, and so does the job. */
static bool
awaits_proof(struct jobs_at *a, size_t start, const struct jobs_turn *t)
{
	const struct request *r = &a->n->job->steps[start].plan.req;
	struct jobs_trial *trial = &a->n->runs[start].trial;
	enum trial_state state =
	    trial->failed ? TRIAL_FAILED : judge(a, start, t);
	char why[JOBS_TEXT];

	if (state == TRIAL_PASSED)
		return false;
	if (state == TRIAL_OPEN) {
		snprintf(why, sizeof why, "%.100s must first stay up for %d s",
		    r->name, (int)(a->j->trial_ms / 1000));
		jobs_show_wait(a, why);
		return true;
	}
	snprintf(why, sizeof why,
	    "%.100s did not stay up on %.64s, so no further VM is shut down; "
	    "see xendeck console %.100s --log",
	    r->name, jobs_host_name(a->j, r->host), r->name);
	jobs_end_step(a, trial->failed ? STEP_SKIPPED : STEP_FAILED, why,
	    t->now, t->wall_ms);
	trial->failed = true;
	return true;
}

bool
jobs_awaits_trial(struct jobs_at *a, const struct jobs_turn *t)
{
	const struct job *job = a->n->job;
	char why[JOBS_TEXT];
	size_t shutdown;

	switch (outage_trial(&shutdown, job, a->i)) {
	case OUTAGE_OPEN:
		snprintf(why, sizeof why, "%.100s must run again first",
		    job->steps[shutdown].plan.req.name);
		jobs_show_wait(a, why);
		return true;
	case OUTAGE_FAILED:
		jobs_skip(a, t,
		    "no further VM is shut down, because %.100s did not start "
		    "as planned",
		    job->steps[shutdown].plan.req.name);
		return true;
	case OUTAGE_ENDED:
		return awaits_proof(a, outage_start(job, shutdown), t);
	case OUTAGE_AVOIDED: break;
	}
	return false;
}

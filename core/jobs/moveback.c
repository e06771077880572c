/* Lets VMs run and boot where they did before a failed job shut them down. That
 * is a job of its own, which checks the safety rules and inherits no
 * confirmation of the operator's. */
#include "core/jobs/moveback.h"

#include <string.h>

#include "core/actions/connect.h"
#include "core/actions/crm.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/jobs/diskreturn.h"
#include "core/jobs/outage.h"
#include "core/model/defdiff.h"

/* Whether the start has certainly not let the guest run. It fails only if it
 * never began, or if its host has shown no domain afterwards. That leaves a
 * guest that ran until its host rebooted. */
static bool
has_never_run(const struct job_step *start)
{
	return start->state == STEP_SKIPPED ||
	    (start->state == STEP_FAILED &&
		((start->plan.req.flags & REQUEST_PAUSED) != 0 ||
		    start->run_id[0] == '\0' || start->status > 0));
}

/* The hosts may not have reported the recovery yet, so action_plan could
 * refuse. A start that follows another step waits for their reports. d is NULL
 * if its file is only about to come back. */
static void
start_again(struct plan *p, size_t first, const struct request *down,
    const char *path, const struct def *d, const struct model *m)
{
	struct request check, start;

	request_init(&start, REQ_START);
	start.host = down->host;
	start.cluster = down->cluster;
	start.uuid = down->uuid;
	start.name = x_strdup(down->name);
	start.arg = x_strdup(path);
	if (d != NULL && p->n == first) {
		request_copy(&check, &start);
		check.op = REQ_DEF_CHECK;
		check.body = x_strdup(d->text);
		plan_add(p, &check, NULL);
	}
	crm_route(&start, m);
	connect_for_start(p, &start, d, m);
	plan_release(p, plan_add(p, &start, NULL), model_conf(m));
}

/* Returns whether the plan starts the VM on its old host. */
static bool
bring_back(struct plan *p, const struct job *job, size_t shutdown,
    const struct vm *vm, const struct model *m)
{
	const struct request *down = &job->steps[shutdown].plan.req;
	const struct def *d = vm != NULL ? def_of_vm(m, vm, down->host) : NULL;
	size_t first = p->n, step = outage_start(job, shutdown);
	char path[DISK_PATH_MAX];

	if (outage_is_waived(job, shutdown, m) ||
	    (job->adopted && vm != NULL && vm_is_up(vm) &&
		!model_vm_stale(m, vm)))
		return false;
	if (step == SIZE_MAX || !has_never_run(&job->steps[step]) ||
	    !diskreturn_plan(p, path, job, shutdown, m))
		return false;
	/* The same start has just failed twice. */
	if (p->n == first && job->steps[step].state == STEP_FAILED &&
	    job->steps[step].plan.req.host == down->host)
		return false;
	if (path[0] != '\0')
		start_again(p, first, down, path, NULL, m);
	else if (d != NULL)
		start_again(p, first, down, d->path, d, m);
	return path[0] != '\0' || d != NULL;
}

static bool
has_stayed(const struct job_step *s, const struct vm *vm, const struct model *m)
{
	return (s->state == STEP_FAILED || s->state == STEP_SKIPPED) &&
	    vm != NULL && vm->ncopies == 1 && vm->host == s->plan.req.host &&
	    !model_vm_stale(m, vm);
}

/* The entries that the job has disabled on the host that the VM was to leave.
 */
static void
enable_autostart(struct plan *p, const struct job *job,
    const struct request *left)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *off = &job->steps[i].plan.req;
		struct request on;

		if (off->op != REQ_AUTOSTART_OFF || off->host != left->host ||
		    (off->flags & REQUEST_OBSERVED) == 0 ||
		    job->steps[i].state != STEP_DONE ||
		    !str_same(off->name, left->name))
			continue;
		request_copy(&on, off);
		on.op = REQ_AUTOSTART_ON;
		on.flags = 0;
		plan_add(p, &on, "it starts there at boot again");
	}
}

static void
undo(struct plan *p, const struct job *job, size_t step, const struct model *m)
{
	const struct job_step *s = &job->steps[step];
	const struct request *r = &s->plan.req;
	const struct vm *vm = model_vm_alike(m, r->cluster, &r->uuid, r->name);
	size_t first = p->n;

	if (r->host >= model_nhosts(m))
		return;
	if (r->op == REQ_SHUTDOWN && s->state == STEP_DONE ?
		bring_back(p, job, step, vm, m) :
		has_stayed(s, vm, m))
		enable_autostart(p, job, r);
	plan_chain(p, first);
}

static bool
is_undone(const struct job *job, size_t step)
{
	enum request_op op = job->steps[step].plan.req.op;

	if (job->cancelling || job->state == JOB_CANCELLED)
		return op == REQ_SHUTDOWN && outage_survives_cancel(job, step);
	return op == REQ_SHUTDOWN || op == REQ_MIGRATE || op == REQ_SAVE;
}

bool
moveback_plan(struct plan *p, const struct job *job, const struct model *m)
{
	if (job->state != JOB_FAILED && job->state != JOB_CANCELLED)
		return false;
	p->seed = hash_more(HASH_START, job->key, strlen(job->key));
	for (size_t i = 0; i < job->nsteps; i++)
		if (is_undone(job, i))
			undo(p, job, i, m);
	x_replace(&p->title,
	    job->cancelling ? "undo the cancelled job" : "undo the failed job");
	return p->n > 0;
}

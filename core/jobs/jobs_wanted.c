/* What jobs record about which VMs should run: core/model/wanted.h. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/commands/taskstep.h"
#include "core/jobs/jobs_lost.h"
#include "core/jobs/jobs_priv.h"
#include "core/jobs/outage.h"
#include "core/model/current.h"
#include "core/model/libvirt.h"
#include "core/model/model_twin.h"
#include "core/model/wanted.h"
#include "core/planner/goal.h"

struct recording {
	const struct job *job;
	const struct model *m;
	const struct notice_sink *to;
};

/* Even if nothing changes here, as it outranks another journal's decision. NULL
 * withdraws the notice. */
static void
decide(const struct recording *x, enum notice_kind kind,
    const struct request *r, const char *text)
{
	struct notice n = { kind, r->cluster, r->name, "", 0 };

	if (text != NULL)
		n = notice_now(x->m, kind, r->cluster, r->name, text);
	x->to->put(x->to->arg, &n);
}

static void
withdraw(const struct recording *x, enum notice_kind kind, uint32_t cluster,
    const char *name)
{
	notice_keep(x->m, (struct notice){ kind, cluster, name, NULL, 0 },
	    x->to);
}

static bool
stops(const struct request *r)
{
	return r->op == REQ_SHUTDOWN || r->op == REQ_STOP_NOTE ||
	    (r->op == REQ_DESTROY && r->arg == NULL) ||
	    (r->op == REQ_SAVE && (r->flags & REQUEST_LEAVE) == 0);
}

static bool
starts(const struct request *r)
{
	return r->op == REQ_START || r->op == REQ_RESTORE;
}

/* The later step that starts the VM again; or the job's number of steps. */
static size_t
next_start(const struct job *job, size_t stop)
{
	const struct request *r = &job->steps[stop].plan.req;
	size_t i = stop + 1;

	for (; i < job->nsteps; i++) {
		const struct request *later = &job->steps[i].plan.req;

		if (starts(later) && later->cluster == r->cluster &&
		    strcmp(later->name, r->name) == 0)
			break;
	}
	return i;
}

static bool
replaces_disks(const struct job *job, size_t stop)
{
	const size_t start = next_start(job, stop);

	for (size_t i = stop + 1; i < start; i++)
		if (taskstep_of(&job->steps[i].plan.req)->replaces_disk)
			return true;
	return false;
}

/* Guard must leave a VM to the job that restarts it, but not after a power cut.
 */
static const char *
stop_text(const struct recording *x, size_t step)
{
	const struct request *r = &x->job->steps[step].plan.req;

	if (x->job->goal != NULL)
		return NOTICE_PREEMPTED;
	if (r->boot_id != NULL && next_start(x->job, step) < x->job->nsteps)
		return r->boot_id;
	return NOTICE_BY_OPERATOR;
}

/* Whether the job has left the VM in the state that its shutdown announced. */
static bool
is_stopped_for_job(const struct recording *x, const struct vm *vm,
    const struct request *r)
{
	const struct host *h = model_host(x->m, r->host);

	return r->boot_id != NULL &&
	    wanted_is_stopped_as(x->m, vm, r->boot_id) &&
	    h->health == HOST_LIVE &&
	    strcmp(wanted_boot_id(h), r->boot_id) == 0;
}

/* Where guard has a record of the VM, it starts or reports the VM, unless the
 * stop looks like the operator's, or the job was to replace its disks. A guest
 * that still runs may be about to obey its shutdown. */
static bool
is_left_to_nobody(const struct recording *x, const struct vm *vm, size_t step)
{
	const struct notice *stop =
	    notice_find(x->m, NOTICE_STOPPED, vm->cluster, vm->name);

	if (x->job->steps[step].plan.req.op != REQ_SHUTDOWN ||
	    outage_state(x->job, step) != OUTAGE_FAILED ||
	    outage_is_waived(x->job, step, x->m) ||
	    (stop != NULL && notice_at_ms(stop) > x->job->ended_ms))
		return false;
	if (vm_is_up(vm) && x->job->steps[step].state == STEP_DONE)
		return false;
	return !wanted_find(&(struct wanted){ 0 }, x->m, vm) ||
	    (!vm_is_up(vm) &&
		(wanted_is_stopped_as(x->m, vm, NOTICE_BY_OPERATOR) ||
		    replaces_disks(x->job, step)));
}

/* Whether a job that empties a host has stopped or saved the VM and then
 * failed. The update around that job may end before it has seen the VM go. */
static bool
is_left_behind(const struct recording *x, const struct vm *vm, size_t step)
{
	const struct job *job = x->job;
	enum request_op op = job->steps[step].plan.req.op;
	bool stays_off;

	if (job->goal == NULL || job->state == JOB_DONE ||
	    job->steps[step].state != STEP_DONE)
		return false;
	stays_off = op == REQ_SHUTDOWN && job->goal->kind == REORG_EVACUATE &&
	    outage_start(job, step) == SIZE_MAX;
	return (op == REQ_SAVE || stays_off) &&
	    !wanted_find(&(struct wanted){ 0 }, x->m, vm);
}

static void
note_interrupted(const struct recording *x)
{
	for (size_t i = 0; i < x->job->nsteps; i++) {
		const struct request *r = &x->job->steps[i].plan.req;
		/* The job may have set its definition aside. */
		const struct vm undefined = { .cluster = r->cluster,
			.uuid = r->uuid,
			.name = r->name,
			.state = VM_DORMANT };
		const struct vm *vm;

		if (!stops(r) || r->host >= model_nhosts(x->m))
			continue;
		vm = model_vm_alike(x->m, r->cluster, &r->uuid, r->name);
		if (is_left_to_nobody(x, vm != NULL ? vm : &undefined, i) ||
		    (vm != NULL && is_left_behind(x, vm, i)))
			decide(x, NOTICE_STOPPED, r, NOTICE_INTERRUPTED);
		else if (vm != NULL && is_stopped_for_job(x, vm, r))
			decide(x, NOTICE_STOPPED, r,
			    vm_is_up(vm) ? NULL : NOTICE_INTERRUPTED);
	}
}

/* For a VM that an earlier job has stopped, and that this one was to start. The
 * journal may have that stop before this process has seen the VM go. */
static void
note_unreturned(const struct recording *x, const struct vm *vm)
{
	struct notice n;

	if (vm == NULL ||
	    (vm_is_up(vm) &&
		!wanted_is_stopped_as(x->m, vm, NOTICE_PREEMPTED)) ||
	    wanted_is_stopped_as(x->m, vm, NOTICE_BY_OPERATOR) ||
	    wanted_find(&(struct wanted){ 0 }, x->m, vm))
		return;
	n = notice_now(x->m, NOTICE_STOPPED, vm->cluster, vm->name,
	    NOTICE_INTERRUPTED);
	x->to->put(x->to->arg, &n);
}

/* Whether the job has set out to update the host that the VM is away from, or
 * to end its absence. */
static bool
owes_return(const struct job *job, const struct away *a)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (starts(r) && r->cluster == a->cluster &&
		    strcmp(r->name, a->name) == 0)
			return true;
		if (r->host == a->host && job->steps[i].state != STEP_SKIPPED &&
		    taskstep_of(r)->id == TASKSTEP_UPDATE_EMPTY)
			return true;
	}
	return false;
}

void
jobs_note_interrupted(const struct job *job, const struct model *m,
    const struct notice_sink *to)
{
	const struct recording x = { job, m, to };

	note_interrupted(&x);
	for (size_t i = 0; job->state != JOB_DONE && i < model_naway(m); i++) {
		const struct away *a = model_away(m, i);

		if (a->now == MODEL_NONE && owes_return(job, a))
			note_unreturned(&x,
			    model_vm_alike(m, a->cluster, &a->uuid, a->name));
	}
}

/* Without guard, nothing else notices a start with plain xl. */
static void
forget_interruptions(const struct recording *x)
{
	FOR_EACH_VM (vm, x->m)
		if (vm_is_up(vm) && !model_vm_stale(x->m, vm) &&
		    wanted_is_stopped_as(x->m, vm, NOTICE_INTERRUPTED) &&
		    notice_age_ms(x->m, NOTICE_STOPPED, vm) > JOBS_OLD_MS)
			withdraw(x, NOTICE_STOPPED, vm->cluster, vm->name);
}

/* Only guard keeps the records true. Where it never ran, they last only from
 * `cluster stop` until the start. */
static void
note_start(const struct recording *x, const struct request *r)
{
	const struct vm *vm =
	    model_vm_alike(x->m, r->cluster, &r->uuid, r->name);
	struct wanted was, now;

	withdraw(x, NOTICE_STOPPED, r->cluster, r->name);
	if (notice_find(x->m, NOTICE_GUARD_FILE, r->cluster, "") == NULL) {
		withdraw(x, NOTICE_WANTED, r->cluster, r->name);
		return;
	}
	if (vm == NULL || vm->ncopies != 1 || !vm_is_up(vm))
		return;
	now = wanted_now(x->m, vm, WANTED_RUNNING);
	if (x->job->goal == NULL) {
		decide(x, NOTICE_STOPPED, r, NULL);
		withdraw(x, NOTICE_STOP_DUE, r->cluster, r->name);
	} else if (wanted_find(&was, x->m, vm)) {
		return;
	}
	wanted_put(&now, x->m, r->cluster, r->name, x->to);
}

/* The host's NOTICE_HALT is dated at the deadline. */
static void
note_halt(const struct recording *x, const struct request *r)
{
	const struct host *h = model_host(x->m, r->host);
	struct notice halt = notice_now(x->m, NOTICE_HALT, h->cluster, h->name,
	    wanted_boot_id(h));

	halt.until_ms += r->value * 1000;
	x->to->put(x->to->arg, &halt);
	if (notice_find(x->m, NOTICE_HOLD, h->cluster, "") == NULL)
		notice_keep(x->m,
		    (struct notice){
			NOTICE_HOLD, h->cluster, "", NOTICE_BY_HALT, 0 },
		    x->to);
	FOR_EACH_VM (vm, x->m) {
		struct wanted w;

		if (vm_copy_on(vm, h->id) == NULL || !vm_runs(vm) ||
		    libvirt_manages(x->m, vm))
			continue;
		w = wanted_now(x->m, vm, WANTED_HALTED);
		wanted_put(&w, x->m, vm->cluster, vm->name, x->to);
		withdraw(x, NOTICE_RESTARTS, vm->cluster, vm->name);
	}
}

/* They may stop even after `cluster start`, and must then start again. */
static void
note_asked(const struct recording *x, const struct request *r)
{
	for (size_t i = 0; r->arg2 != NULL && i < model_nvms(x->m); i++) {
		const struct vm *vm = model_vm_at(x->m, i);
		const struct vm_copy *c = vm_copy_on(vm, r->host);
		char domid[16];

		if (c == NULL || libvirt_manages(x->m, vm) ||
		    notice_find(x->m, NOTICE_STOPPED, vm->cluster, vm->name) !=
			NULL)
			continue;
		snprintf(domid, sizeof domid, "%u", c->domid);
		if (globs_match(r->arg2, domid))
			notice_keep(x->m,
			    (struct notice){ NOTICE_STOPPED, vm->cluster,
				vm->name, NOTICE_PREEMPTED, 0 },
			    x->to);
	}
}

/* The VM itself goes on elsewhere, and must still fail over. */
static bool
is_outdated_copy(const struct model *m, const struct request *r)
{
	const struct vm *vm = model_find_vm(m, r->cluster, &r->uuid, r->name);

	return vm != NULL &&
	    (model_outdated_twin(m, vm) == r->host ||
		vm_copy_on(vm, current_successor(m, vm, r->host)) != NULL);
}

/* A stop is announced with its intent, so guard knows before the VM is gone. */
static void
note_intent(const struct recording *x, size_t step)
{
	const struct request *r = &x->job->steps[step].plan.req;

	if (stops(r) && !is_outdated_copy(x->m, r))
		decide(x, NOTICE_STOPPED, r, stop_text(x, step));
	else if (r->op == REQ_HALT_GUESTS)
		note_asked(x, r);
	else if (r->op == REQ_HALT_TIMER && r->boot_id != NULL &&
	    strcmp(wanted_boot_id(model_host(x->m, r->host)), r->boot_id) == 0)
		note_halt(x, r);
}

/* Guard's own shutdown begins together with its alarm. */
static bool
is_after_alarm(const struct recording *x, const struct request *r)
{
	enum { TURN_MS = 5000 };
	const struct notice *n =
	    notice_find(x->m, NOTICE_LOST_JOBS, r->cluster, r->name);

	return n != NULL && x->job->made_ms > notice_at_ms(n) + TURN_MS;
}

/* Any other stop or start, or a new disk, may outdate the saved memory. */
static void
note_save(const struct recording *x, const struct job_step *s)
{
	const struct request *r = &s->plan.req;

	if (r->name == NULL || s->result == STEP_SKIPPED)
		return;
	if (r->op == REQ_SAVE && stops(r) && s->result == STEP_DONE)
		decide(x, NOTICE_SAVED, r, r->arg);
	else if (stops(r) || taskstep_of(r)->replaces_disk ||
	    (starts(r) &&
		!(s->result == STEP_FAILED && s->status > 0 &&
		    s->status < 128)))
		withdraw(x, NOTICE_SAVED, r->cluster, r->name);
}

static void
note_outcome(const struct recording *x, const struct job_step *s)
{
	const struct request *r = &s->plan.req;

	if (stops(r) && s->result == STEP_FAILED && s->status > 0)
		withdraw(x, NOTICE_STOPPED, r->cluster, r->name);
	if (s->result != STEP_DONE)
		return;
	/* Either answers the alarm of guard_stop_late(). */
	if (starts(r) || (stops(r) && is_after_alarm(x, r)))
		withdraw(x, NOTICE_LOST_JOBS, r->cluster, r->name);
	if (starts(r) ||
	    (r->op == REQ_RELEASE && (r->flags & REQUEST_UNDO) == 0))
		note_start(x, r);
	else if (r->op == REQ_HALT_CANCEL)
		withdraw(x, NOTICE_HALT, r->cluster,
		    model_host(x->m, r->host)->name);
}

void
jobs_wanted_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct recording x = { e->job, m, to };

	if (e->record == RECORD_END) {
		forget_interruptions(&x);
		jobs_note_interrupted(e->job, m, to);
		jobs_lost_note(e->job, m, to);
	} else if (e->record == RECORD_INTENT) {
		note_intent(&x, e->step);
	} else {
		note_save(&x, &e->job->steps[e->step]);
		note_outcome(&x, &e->job->steps[e->step]);
	}
}

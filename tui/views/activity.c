/* Merges jobs and events into one list, and folds what would repeat itself:
 * a job's own events into that job, and guard's routine into one row for each
 * purpose. Nothing that went wrong is folded away. */
#include "tui/views/activity.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/stepcodec.h"
#include "core/jobs/purpose.h"
#include "tui/session/earlier.h"

enum {
	MOST_VMS = 100, /* that one entry names */
	ECHO_MS = 2000, /* so long after a job, an event is still its own */
};

#define ALARM_IDS (ACTIVITY_NO_JOB | UINT64_C(1) << 61)
#define FOLD_IDS  (ACTIVITY_NO_JOB | UINT64_C(1) << 60)

static struct activity_entry *
add(struct activity *a, uint64_t id, int64_t wall_ms)
{
	struct activity_entry *e = arena_alloc(&a->mem, sizeof *e);

	*e = (struct activity_entry){ id, wall_ms, .leader = e };
	a->v = x_grow(a->v, a->n, &a->cap, sizeof(struct activity_entry *));
	a->v[a->n++] = e;
	return e;
}

static bool
names_vm(const struct activity_entry *e, const char *name)
{
	for (size_t i = e->nvms; i-- > 0;)
		if (strcmp(e->vms[i], name) == 0)
			return true;
	return false;
}

/* `most` is the same in each call for an entry. */
static void
add_vm(struct activity *a, struct activity_entry *e, const char *name,
    size_t most)
{
	most = most < MOST_VMS ? most : MOST_VMS;
	if (name[0] == '\0' || e->nvms == most || names_vm(e, name))
		return;
	if (e->vms == NULL)
		e->vms = arena_alloc(&a->mem, most * sizeof *e->vms);
	e->vms[e->nvms++] = arena_strdup(&a->mem, name);
}

/* --- Jobs --- */

/* A task step has a VM in its request only if that must stay stopped. A restore
 * test has its own domain there, and stands for the VM whose backup it boots.
 */
static const char *
vm_of(char name[TASK_VALUE], const struct request *r)
{
	if (r->op == REQ_SILENCE || r->op == REQ_UNSILENCE)
		return r->arg != NULL ? r->arg : "";
	if (r->op == REQ_TASK && r->body != NULL && STEP_HAS(r->body, test.vm))
		return STEP_NAME(name, r->body, subject);
	if (r->name != NULL || r->op != REQ_TASK)
		return r->name != NULL ? r->name : "";
	if (STEP_NAME(name, r->body, about)[0] != '\0')
		return name;
	return STEP_NAME(name, r->body, subject);
}

static struct activity_entry *
fold_of(struct activity *a, unsigned purpose)
{
	struct activity_entry *fold;

	for (size_t i = 0; i < a->n; i++)
		if (a->v[i]->purpose == purpose)
			return a->v[i];
	fold = add(a, FOLD_IDS | purpose, 0);
	fold->purpose = purpose;
	return fold;
}

static void
add_job(struct activity *a, const struct job *job)
{
	struct activity_entry *e = add(a, job->id, job->made_ms), *fold;
	char name[TASK_VALUE];

	e->job = job;
	for (size_t i = 0; i < job->nsteps && e->nvms < MOST_VMS; i++)
		add_vm(a, e, vm_of(name, &job->steps[i].plan.req), job->nsteps);
	if (purpose_of(job) == 0 || job->state != JOB_DONE || job->partly)
		return;
	e->leader = fold = fold_of(a, purpose_of(job));
	fold->njobs++;
	if (e->wall_ms > fold->wall_ms)
		fold->wall_ms = e->wall_ms;
	for (size_t i = 0; i < e->nvms; i++)
		add_vm(a, fold, e->vms[i], MOST_VMS);
}

static bool
is_followed(const struct frame *f, const struct job *job)
{
	for (size_t i = 0; f->others != NULL && i < f->others->n; i++)
		if (str_same(f->others->v[i]->key, job->key))
			return true;
	return false;
}

/* The earlier jobs are not read again, so one that was not over would be shown
 * wrongly. */
static void
add_jobs(struct activity *a, const struct frame *f)
{
	for (size_t i = 0; f->jobs != NULL && i < jobs_count(f->jobs); i++)
		add_job(a, jobs_at(f->jobs, i));
	for (size_t i = 0; f->others != NULL && i < f->others->n; i++)
		add_job(a, f->others->v[i]);
	for (size_t i = 0; f->earlier != NULL && i < f->earlier->jobs.n; i++) {
		const struct job *job = f->earlier->jobs.v[i];

		if (job_over(job) && !is_followed(f, job))
			add_job(a, job);
	}
}

/* --- Events --- */

/* Whether the event is the job's outcome, or plain news of one of its VMs. */
static bool
is_echo(const struct activity_entry *e, const struct activity_entry *of)
{
	const struct job *job = of->job;

	if (job == NULL || e->wall_ms < job->made_ms ||
	    (job_over(job) && e->wall_ms > job->ended_ms + ECHO_MS))
		return false;
	if (e->nvms > 0)
		return e->event->level == NOTE_INFO && names_vm(of, e->vms[0]);
	return job->outcome != NULL &&
	    strstr(e->event->text, job->outcome) != NULL;
}

/* Folds the event into its job. An outcome gets the VM of that job. */
static void
fold_echo(struct activity *a, struct activity_entry *e,
    const struct activity_entry *of)
{
	e->leader = of->leader;
	if (e->nvms == 0 && of->nvms == 1)
		add_vm(a, e, of->vms[0], 1);
}

static void
add_events(struct activity *a, const struct frame *f)
{
	const size_t njobs = a->n;
	const struct log_entry *event;

	for (size_t i = 0; (event = model_log(f->model, i)) != NULL; i++) {
		struct activity_entry *e =
		    add(a, ACTIVITY_NO_JOB | event->seq, event->wall_ms);
		const struct vm *vm = model_vm(f->model, event->vm);

		e->event = event;
		if (vm != NULL)
			add_vm(a, e, vm->name, 1);
		for (size_t k = njobs; k-- > 0 && e->leader == e;)
			if (is_echo(e, a->v[k]))
				fold_echo(a, e, a->v[k]);
	}
	for (size_t i = 0; f->earlier != NULL && i < f->earlier->nalarms; i++) {
		event = &f->earlier->alarms[i];
		add(a, ALARM_IDS | i, event->wall_ms)->event = event;
	}
}

/* --- Order --- */

static bool
is_in_progress(const struct activity_entry *e)
{
	return e->job != NULL && !job_over(e->job);
}

static int
compare_peers(const struct activity_entry *a, const struct activity_entry *b)
{
	if (is_in_progress(a) != is_in_progress(b))
		return is_in_progress(a) ? -1 : 1;
	if (a->wall_ms != b->wall_ms)
		return a->wall_ms > b->wall_ms ? -1 : 1;
	if ((a->job != NULL) != (b->job != NULL))
		return a->job != NULL ? -1 : 1;
	return (a->id < b->id) - (a->id > b->id);
}

static int
compare_entries(const void *p, const void *q)
{
	const struct activity_entry *a = *(struct activity_entry *const *)p;
	const struct activity_entry *b = *(struct activity_entry *const *)q;

	if (a->leader != b->leader)
		return compare_peers(a->leader, b->leader);
	if (a == a->leader || b == b->leader)
		return (b == b->leader) - (a == a->leader);
	return compare_peers(a, b);
}

void
activity_collect(struct activity *a, const struct frame *f)
{
	*a = (struct activity){ .n = 0 };
	add_jobs(a, f);
	add_events(a, f);
	if (a->n > 0)
		qsort(a->v, a->n, sizeof(struct activity_entry *),
		    compare_entries);
}

void
activity_free(struct activity *a)
{
	x_free(a->v);
	arena_free(&a->mem);
}

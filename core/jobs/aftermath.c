/* The state in which a failed job has left things, from its steps' results. */
#include "core/jobs/aftermath.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/commands/taskstep.h"
#include "core/jobs/job_tell.h"
#include "core/jobs/jobs_priv.h"

struct tally {
	const struct request *vm; /* NULL: none, or several */
	size_t steps, done;       /* without recovery */
	bool changed;             /* by a step that is more than a check */
	bool placed;              /* a disk may have got its name */
	bool unknown, cleaned, unclean;
	bool defined, undefined; /* a definition was written; was not */
	bool unstarted, lacks_more;
};

bool
aftermath_is_consequence(const struct job *job, size_t step)
{
	const struct job_step *s = &job->steps[step];

	if (s->result != STEP_SKIPPED)
		return false;
	if (job->cancelling || step_recovers(s))
		return true;
	for (size_t i = 0; i < s->plan.nafter; i++) {
		size_t before = s->plan.after[i];

		if (before >= step)
			continue;
		if (step_recovers(&job->steps[before]) ?
			jobs_task_failure(job, before) != SIZE_MAX :
			job->steps[before].result != STEP_DONE)
			return true;
	}
	for (size_t i = 0; i < step; i++)
		if (str_same(job->steps[i].outcome, s->outcome))
			return true;
	return false;
}

static const struct request *
only_vm(const struct job *job)
{
	const struct request *vm = NULL;

	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (r->name == NULL)
			continue;
		if (vm != NULL && !str_same(vm->name, r->name))
			return NULL;
		vm = r;
	}
	return vm;
}

static void
count_step(struct tally *t, const struct job_step *s)
{
	enum request_op op = s->plan.req.op;
	bool done = s->state == STEP_DONE;
	bool starts = op == REQ_START || op == REQ_RELEASE || op == REQ_READY ||
	    op == REQ_AUTOSTART_ON;

	t->unknown |= s->state == STEP_UNKNOWN;
	if (step_recovers(s)) {
		t->unclean |= !done;
		t->cleaned |=
		    done && taskstep_of(&s->plan.req)->id == TASKSTEP_CLEAN;
		return;
	}
	t->steps++;
	t->done += done;
	t->changed |= done && op != REQ_PROBE && op != REQ_DEF_CHECK;
	t->placed |=
	    s->state != STEP_SKIPPED && taskstep_of(&s->plan.req)->places_disk;
	t->defined |= done && op == REQ_DEF_WRITE;
	t->undefined |= !done && op == REQ_DEF_WRITE;
	t->unstarted |= !done && op == REQ_START;
	t->lacks_more |= !done && !starts;
}

/* Removes a sentence, which the end of the text may have cut short. */
static void
remove_sentence(char *text, const char *sentence)
{
	for (char *at = text; *at != '\0';) {
		size_t n = strnlen(at, strlen(sentence));
		char *next = strstr(at, "; ");

		if (strncmp(at, sentence, n) == 0) {
			next = at + n + strspn(at + n, "; ");
			if (*next == '\0' && at > text)
				at -= 2;
			memmove(at, next, strlen(next) + 1);
			return;
		}
		at = next != NULL ? next + 2 : at + strlen(at);
	}
}

/* The job's outcome without its steps' errors: the sum over several VMs. */
static void
put_summary(char out[JOBS_TEXT], const struct job *job, const char *title)
{
	snprintf(out, JOBS_TEXT, "%s",
	    job->outcome != NULL ? job_why(title, job->outcome) : "");
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (s->state == STEP_DONE || s->outcome == NULL)
			continue;
		if (str_same(s->outcome, job->outcome))
			out[0] = '\0';
		remove_sentence(out, s->outcome);
	}
}

static bool
was_not_created(const struct tally *t, const struct vm *vm)
{
	return t->vm != NULL && vm == NULL && t->undefined && !t->defined;
}

static void
put_progress(struct buf *out, const struct job *job, const struct tally *t,
    const struct vm *vm, const struct model *m)
{
	buf_printf(out, "%s, with %zu of %zu steps done",
	    job->state == JOB_UNKNOWN ? "result unknown" :
					job_state_name(job->state),
	    t->done, t->steps);
	if (t->vm == NULL || t->unknown ||
	    (vm != NULL && model_vm_stale(m, vm)))
		return;
	if (was_not_created(t, vm))
		buf_printf(out, "; %s was not created", t->vm->name);
	else if (vm != NULL && vm->state == VM_RUNNING)
		buf_printf(out, "; %s is running on %s", vm->name,
		    model_host(m, vm->host)->name);
	else if (vm != NULL ? vm->ncopies == 0 : t->defined && t->unstarted)
		buf_printf(out, "; %s is down", t->vm->name);
}

static enum aftermath_next
next_of(const struct job *job, const struct tally *t, const struct vm *vm)
{
	if (t->unclean)
		return AFTERMATH_REPAIR;
	if (t->unknown || job->state != JOB_FAILED)
		return AFTERMATH_INSPECT;
	if (!t->placed && (!t->changed || was_not_created(t, vm)))
		return AFTERMATH_REPEAT;
	if ((t->vm != NULL || t->defined) && t->unstarted && !t->lacks_more &&
	    job->goal == NULL && (vm == NULL || vm->ncopies == 0))
		return AFTERMATH_START;
	return AFTERMATH_INSPECT;
}

void
aftermath_of(struct aftermath *out, const struct job *job,
    const struct model *m)
{
	const char *title = job->title != NULL ? job->title : "job";
	struct tally t = { .vm = only_vm(job) };
	struct buf state = BUF_INIT(BUF_UNLIMITED);
	const struct vm *vm = NULL;
	char summary[JOBS_TEXT];

	for (size_t i = 0; i < job->nsteps; i++)
		if (step_counts(&job->steps[i]))
			count_step(&t, &job->steps[i]);
	if (t.vm != NULL)
		vm = model_find_vm(m, t.vm->cluster, &t.vm->uuid, t.vm->name);
	put_summary(summary, job, title);
	buf_printf(&state, "%s: %s", title, summary);
	if (summary[0] == '\0')
		put_progress(&state, job, &t, vm, m);
	if (t.unclean)
		buf_puts(&state, "; the clean-up is unfinished");
	else if (t.cleaned)
		buf_puts(&state, "; temporary data is removed");
	snprintf(out->state, sizeof out->state, "%s", state.p);
	out->next = next_of(job, &t, vm);
	buf_free(&state);
}

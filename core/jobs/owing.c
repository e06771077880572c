/* The one rule for debts. A debt spans a job's steps from its stop of a VM, or
 * its first change of that VM's disks, to the VM's start. */
#include "core/jobs/owing.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/commands/debtsteps.h"
#include "core/jobs/outage.h"
#include "core/model/asidename.h"
#include "core/planner/goal.h"

static_assert((int)OWING_NAME == (int)TASK_VALUE, "a name fits into a step");

/* The steps from first to before end. */
struct range {
	size_t first, end;
};

static const struct request *
request_at(const struct job *job, size_t step)
{
	return &job->steps[step].plan.req;
}

static enum taskstep_id
id_at(const struct job *job, size_t step)
{
	return taskstep_of(request_at(job, step))->id;
}

/* An outcome counts from the moment at which it is known. */
static bool
is_done(const struct job_step *s)
{
	return s->result == STEP_DONE || s->state == STEP_DONE;
}

static bool
may_have_acted(const struct job_step *s)
{
	return s->run_id[0] != '\0' && s->result != STEP_SKIPPED &&
	    !(s->result == STEP_FAILED && s->status == TASKSTEP_EXIT_UNTOUCHED);
}

const char *
owing_vm(char out[OWING_NAME], const struct request *r)
{
	if (r->name == NULL && r->op == REQ_TASK)
		return STEP_NAME(out, r->body, about);
	snprintf(out, OWING_NAME, "%s", r->name != NULL ? r->name : "");
	return out;
}

bool
owing_has_job(const struct jobs *jobs, uint32_t cluster, const char *vm)
{
	char name[OWING_NAME];

	for (size_t k = 0; k < jobs_count(jobs); k++) {
		const struct job *job = jobs_at(jobs, k);

		for (size_t i = 0; !job_over(job) && i < job->nsteps; i++)
			if (!step_over(&job->steps[i]) &&
			    request_at(job, i)->cluster == cluster &&
			    strcmp(owing_vm(name, request_at(job, i)), vm) == 0)
				return true;
	}
	return false;
}

bool
owing_stops(const struct request *r)
{
	return r->op == REQ_SHUTDOWN ||
	    (r->op == REQ_DESTROY && r->arg == NULL) ||
	    (r->op == REQ_SAVE && (r->flags & REQUEST_LEAVE) == 0);
}

static bool
changes_disk(const struct request *r)
{
	return r->op == REQ_TASK && (r->flags & REQUEST_RECOVERY) == 0 &&
	    (taskstep_of(r)->replaces_disk ||
		(taskstep_of(r)->id == TASKSTEP_REMOVE &&
		    STEP_HAS(r->body, rewinds)));
}

static bool
has_goal(const struct job *job, enum reorg_goal kind)
{
	return job->goal != NULL && job->goal->kind == kind;
}

/* SIZE_MAX if no later step starts that VM. */
static size_t
find_start(const struct job *job, size_t first, const char *vm)
{
	for (size_t i = first + 1; i < job->nsteps; i++)
		if (request_at(job, i)->op == REQ_START &&
		    str_same(request_at(job, i)->name, vm))
			return i;
	return SIZE_MAX;
}

/* A failover waits for no record, and Pacemaker restarts its own VMs. */
bool
owing_begins(const struct job *job, size_t step, bool has_debt)
{
	const struct request *r = request_at(job, step);
	char vm[OWING_NAME];

	if (has_goal(job, REORG_DOWN) || (r->flags & REQUEST_PACEMAKER) != 0)
		return false;
	if (owing_stops(r))
		return has_goal(job, REORG_EVACUATE) ||
		    find_start(job, step, r->name) != SIZE_MAX;
	if (!changes_disk(r) || owing_vm(vm, r)[0] == '\0')
		return false;
	return STEP_HAS(r->body, rewinds) ||
	    (has_debt && find_start(job, step, vm) != SIZE_MAX);
}

/* Whether it is a step of a task about that VM. */
static bool
works_on(const struct job *job, size_t step, const char *vm)
{
	char name[OWING_NAME];

	return request_at(job, step)->op == REQ_TASK &&
	    strcmp(owing_vm(name, request_at(job, step)), vm) == 0;
}

static struct range
task_around(const struct job *job, size_t step)
{
	const struct request *r = request_at(job, step);
	struct range x = { step, step + 1 };

	while (x.first > 0 && task_is_same(request_at(job, x.first - 1), r))
		x.first--;
	while (x.end < job->nsteps && task_is_same(request_at(job, x.end), r))
		x.end++;
	return x;
}

static struct range
steps_of(const struct job *job, size_t first, const char *vm)
{
	size_t start = find_start(job, first, vm);

	return (struct range){ first,
		start != SIZE_MAX ? start : task_around(job, first).end };
}

bool
owing_needs_record(const struct job *job, size_t first, size_t step)
{
	char vm[OWING_NAME];
	const struct range x =
	    steps_of(job, first, owing_vm(vm, request_at(job, first)));

	for (size_t i = step; i < (step == first ? x.end : step + 1); i++)
		if (changes_disk(request_at(job, i)) && works_on(job, i, vm))
			return true;
	return false;
}

/* --- How far a task has got with the disks --- */

struct progress_of_disks {
	int64_t changes;
	bool has_renamed, lacks_rename;
	bool has_placed;    /* a volume has got a name that the VM uses */
	bool has_destroyed; /* some old data, which no recovery brings back */
	bool lacks_change;
	bool is_settled;
};

static bool
sets_aside(const struct request *r)
{
	char to[TASK_VALUE];
	struct asidename name;

	return asidename_read(&name, str_base_name(STEP_NAME(to, r->body, to)));
}

/* Whether the step removes a volume whose name a new one is to get. */
static bool
removes_disk(const struct job *job, size_t step, struct range task)
{
	char path[TASK_VALUE], to[TASK_VALUE];

	STEP_NAME(path, request_at(job, step)->body, path);
	for (size_t i = step + 1; i < task.end; i++)
		if (id_at(job, i) == TASKSTEP_RENAME &&
		    strcmp(STEP_NAME(to, request_at(job, i)->body, to), path) ==
			0)
			return true;
	return false;
}

static struct progress_of_disks
progress_in(const struct job *job, struct range task)
{
	struct progress_of_disks p = { 0 };

	for (size_t i = task.first; i < task.end; i++) {
		const struct job_step *s = &job->steps[i];
		const enum taskstep_id id = id_at(job, i);

		p.is_settled |= id == TASKSTEP_SETTLE && is_done(s);
		if (!changes_disk(&s->plan.req))
			continue;
		p.changes += s->run_id[0] != '\0';
		if (id == TASKSTEP_RENAME) {
			p.has_renamed |= s->run_id[0] != '\0';
			p.lacks_rename |= !is_done(s);
			p.has_placed |=
			    may_have_acted(s) && !sets_aside(&s->plan.req);
		} else if (id == TASKSTEP_REMOVE) {
			p.has_destroyed |= may_have_acted(s) &&
			    s->result != STEP_FAILED &&
			    removes_disk(job, i, task);
		} else if (id != TASKSTEP_SWITCH) {
			p.has_destroyed |= may_have_acted(s);
			p.lacks_change |= !is_done(s);
		}
	}
	return p;
}

static enum debt_disks
disks_of(const struct progress_of_disks *p)
{
	if (p->has_destroyed && (p->lacks_change || p->lacks_rename))
		return DEBT_MIXED;
	if (p->has_placed && !p->lacks_rename && p->lacks_change)
		return DEBT_MIXED;
	return p->has_renamed && p->lacks_rename && !p->is_settled ?
	    DEBT_UNSETTLED :
	    DEBT_WHOLE;
}

bool
owing_completes_rewind(const struct job *job, size_t step)
{
	const struct request *r = request_at(job, step);
	struct progress_of_disks p;

	if (r->op != REQ_TASK || !taskstep_of(r)->replaces_disk ||
	    !STEP_HAS(r->body, rewinds))
		return false;
	p = progress_in(job, task_around(job, step));
	return !p.lacks_rename && !p.lacks_change;
}

/* --- The steps that are left --- */

/* If the task sets the VM's definitions aside, the later step that is yet to
 * write its new one; else NULL. A job that ends has its own way back. */
static const struct request *
missing_definition(const struct job *job, struct range task, const char *vm)
{
	const size_t start = find_start(job, task.first, vm);
	char to[TASK_VALUE];
	bool removes = false;

	for (size_t i = task.first; i < task.end; i++)
		removes |= id_at(job, i) == TASKSTEP_RENAME &&
		    globs_match("*.disabled",
			STEP_NAME(to, request_at(job, i)->body, to));
	if (!removes || start == SIZE_MAX || job_over(job))
		return NULL;
	for (size_t i = task.end; i < start; i++)
		if (request_at(job, i)->op == REQ_DEF_WRITE &&
		    str_same(request_at(job, i)->name, vm))
			return is_done(&job->steps[i]) ? NULL :
							 request_at(job, i);
	return NULL;
}

/* The new definition counts as the task's last rename, so that the old ones
 * come back unless it exists. */
static void
put_settle(struct buf *out, const struct request *settle,
    const struct request *definition, const struct conf *conf)
{
	struct buf body = BUF_INIT(BUF_UNLIMITED);
	struct request r = *settle;
	char from[TASK_VALUE];

	buf_puts(&body, settle->body);
	if (definition != NULL) {
		snprintf(from, sizeof from, "%s.new", definition->arg);
		STEP_PUT(&body,
		    .recovery.renames = ONE_ITEM(renamed_volume,
			conf->hosts[definition->host].name, from,
			definition->arg, from));
	}
	r.body = body.p;
	debtsteps_put(out, &r, false, conf);
	buf_free(&body);
}

/* Only renames that are half done need to be settled. */
static void
put_recovery(struct buf *out, const struct job *job, struct range task,
    bool settles, const struct request *definition, const struct conf *conf)
{
	for (size_t i = task.first; i < task.end; i++) {
		const struct job_step *s = &job->steps[i];

		if (!step_recovers(s) || is_done(s) ||
		    !debtsteps_can_carry(&s->plan.req))
			continue;
		if (id_at(job, i) != TASKSTEP_SETTLE)
			debtsteps_put(out, &s->plan.req, false, conf);
		else if (settles)
			put_settle(out, &s->plan.req, definition, conf);
	}
}

/* Leaves `out` empty unless a debt can carry all changes that are missing. */
static void
put_rest(struct buf *out, const struct job *job, struct range task,
    const struct conf *conf)
{
	for (size_t i = task.first; i < task.end; i++) {
		const struct job_step *s = &job->steps[i];

		if (step_recovers(s) || is_done(s))
			continue;
		if (debtsteps_can_carry(&s->plan.req)) {
			debtsteps_put(out, &s->plan.req, may_have_acted(s),
			    conf);
		} else if (changes_disk(&s->plan.req)) {
			buf_clear(out);
			return;
		}
	}
}

static const char *
keep_text(struct buf *text, struct arena *mem)
{
	const char *kept = arena_strdup(mem, text->len > 0 ? text->p : "");

	buf_free(text);
	return kept;
}

/* Takes the task in, unless an earlier one has left the disks worse. */
static void
add_task(struct debt *d, struct arena *mem, const struct job *job, size_t step,
    const struct conf *conf)
{
	const struct range task = task_around(job, step);
	const struct request *definition = missing_definition(job, task, d->vm);
	struct progress_of_disks p = progress_in(job, task);
	const char *body = request_at(job, step)->body;
	struct buf recovery = BUF_INIT(BUF_UNLIMITED);
	struct buf rest = BUF_INIT(BUF_UNLIMITED);
	char word[TASK_VALUE];

	p.lacks_rename |= definition != NULL;
	d->changes += p.changes;
	if (job->steps[task.first].run_id[0] == '\0' || disks_of(&p) < d->disks)
		return;
	d->disks = disks_of(&p);
	d->token = arena_strdup(mem, STEP_NAME(word, body, token));
	d->point = arena_strdup(mem, STEP_NAME(word, body, rewinds_to));
	put_recovery(&recovery, job, task,
	    p.has_renamed && p.lacks_rename && !p.is_settled, definition, conf);
	if (d->disks == DEBT_MIXED)
		put_rest(&rest, job, task, conf);
	d->recovery = keep_text(&recovery, mem);
	d->rest = keep_text(&rest, mem);
}

/* --- The start --- */

static bool
has_started(const struct job *job, size_t start)
{
	size_t last = start;

	if (last + 1 < job->nsteps &&
	    request_at(job, last + 1)->op == REQ_RELEASE)
		last++;
	return is_done(&job->steps[last]) &&
	    (request_at(job, last)->flags & REQUEST_UNDO) == 0;
}

static enum debt_owed
owed_of(const struct job *job, size_t first, size_t start)
{
	const struct job_step *s = &job->steps[first];

	if (start != SIZE_MAX && has_started(job, start))
		return DEBT_NOTHING;
	if (!owing_stops(&s->plan.req))
		return start != SIZE_MAX ? DEBT_START : DEBT_NOTHING;
	if (s->result == STEP_FAILED || s->result == STEP_SKIPPED)
		return DEBT_NOTHING;
	return s->plan.req.op == REQ_SAVE ? DEBT_RESTORE : DEBT_START;
}

static bool
may_change_more(const struct job *job, struct range x)
{
	for (size_t i = x.first; i < x.end; i++)
		if (changes_disk(request_at(job, i)) &&
		    job->steps[i].result == STEP_WAITING)
			return true;
	return false;
}

void
owing_update(struct debt *d, struct arena *mem, const struct job *job,
    size_t first, const struct conf *conf)
{
	const size_t start = find_start(job, first, d->vm);
	const struct range x = steps_of(job, first, d->vm);

	d->owed = owed_of(job, first, start);
	d->disks = DEBT_WHOLE;
	d->changes = 0;
	d->token = d->point = d->recovery = d->rest = "";
	for (size_t i = x.first; i < x.end; i++)
		if (works_on(job, i, d->vm)) {
			add_task(d, mem, job, i, conf);
			i = task_around(job, i).end - 1;
		}
	if (d->owed == DEBT_NOTHING && d->disks == DEBT_WHOLE &&
	    (job_over(job) || !may_change_more(job, x)))
		d->state = DEBT_PAID;
	else if (!job_over(job))
		d->state = DEBT_HELD;
	else /* nobody has watched an adopted job fail */
		d->state =
		    job->adopted && !job->cancelling && start != SIZE_MAX ?
		    DEBT_DUE :
		    DEBT_LEFT;
}

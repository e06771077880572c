/* What jobs want done, in the order in which they came to want it, and the
 * journal's acknowledgements. An effect names its job and step; what it says of
 * them is read when it is taken, so that nothing in the queue grows old. */
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/jobs/jobs_priv.h"
#include "core/jobs/purpose.h"
#include "core/base/mem.h"

void
jobs_effects_free(struct jobs *j)
{
	for (size_t i = j->head; i < j->nqueue; i++)
		x_free(j->queue[i].text);
	x_free(j->queue);
	x_free(j->taken.text);
	x_free(j->writes);
}

static struct jobs_item *
push(struct jobs *j, enum job_effect_type type, const struct jobs_node *n,
    size_t step)
{
	struct jobs_item *e;

	e = X_APPEND(j->queue, j->nqueue, j->queue_cap);
	*e = (struct jobs_item){
		.type = type, .job = n->job->id, .step = step,
		.host = MODEL_NONE,
	};
	return e;
}

void
jobs_write(struct jobs *j, const struct jobs_node *n, size_t step,
    enum job_record record)
{
	struct jobs_item *e = push(j, JOB_WRITE, n, step);

	e->record = record;
	e->seq = j->next_seq++;
	*X_APPEND(j->writes, j->nwrites, j->writes_cap) = (struct jobs_write){
		e->seq, n->job->id, step, record
	};
}

void
jobs_do(struct jobs_at *a, enum job_effect_type type)
{
	struct jobs_item *e = push(a->j, type, a->n, a->i);

	snprintf(e->run_id, sizeof e->run_id, "%s", a->s->run_id);
}

void
jobs_ask_look(struct jobs_at *a, uint32_t host)
{
	push(a->j, JOB_LOOK, a->n, a->i)->host = host;
}

void
jobs_tell(struct jobs *j, const struct jobs_node *n, size_t step,
    enum note_level level, const char *text)
{
	struct jobs_item *e = push(j, JOB_TELL, n, step);

	e->level = level;
	e->text = x_strdup(text);
}

bool
jobs_has_effects(const struct jobs *j, const struct jobs_node *n)
{
	for (size_t i = j->head; i < j->nqueue; i++)
		if (j->queue[i].job == n->job->id)
			return true;
	for (size_t i = 0; i < j->nwrites; i++)
		if (j->writes[i].job == n->job->id)
			return true;
	for (size_t i = 0; i < n->job->nsteps; i++)
		if (n->runs[i].write_at.ns != MONO_NEVER.ns)
			return true;
	return n->write_at.ns != MONO_NEVER.ns;
}

/* --- Taking ----------------------------------------------------------------- */

static void
fill_run(struct run *run, const struct jobs_item *item, struct jobs_at *a)
{
	const struct request *req = &a->s->plan.req;

	*run = (struct run){
		.id = item->run_id,
		.host = request_run_host(req),
		.domid = req->domid,
		.uuid = req->uuid,
		.boot_id = req->boot_id,
		.local = request_is_local(req) && !request_on_peer(req),
	};
	if (item->type != JOB_START)
		return;
	run->argv = (const char *const *)a->r->cmd.argv;
	run->there = (const char *const *)a->r->cmd.there;
	run->to = req->to;
	run->settings = a->n->settings != NULL ? a->n->settings->text : NULL;
	run->input = a->r->cmd.input;
	run->input_len = run->input != NULL ? strlen(run->input) : 0;
}

/* Whether it still is what its job wants. */
static bool
is_wanted(const struct jobs_item *item, const struct jobs_at *a)
{
	return item->type != JOB_START || (a->r->has_cmd &&
	    a->s->state == STEP_RUNNING &&
	    strcmp(a->s->run_id, item->run_id) == 0);
}

static bool
fill(struct jobs *j, struct job_effect *e, const struct jobs_item *item)
{
	struct jobs_node *n = jobs_node_find(j, item->job);
	struct jobs_at a;

	*e = (struct job_effect){
		.type = item->type,
		.record = item->record,
		.seq = item->seq,
		.step = item->step,
		.host = item->host,
		.level = item->level,
		.text = item->text,
	};
	if (n == NULL)
		return false;
	e->job = n->job;
	if (item->step >= n->job->nsteps)
		return true; /* a plan of no steps */
	a = jobs_step_at(j, n, item->step);
	if (!is_wanted(item, &a))
		return false;
	if (item->type == JOB_WRITE && item->record == RECORD_INTENT) {
		buf_clear(&j->command);
		if (command_text(&j->command, &a.r->cmd) == 0)
			e->command = j->command.p;
		e->needed = jobs_is_needed(&a);
	}
	if (item->type != JOB_WRITE && item->type != JOB_TELL &&
	    item->type != JOB_LOOK)
		fill_run(&e->run, item, &a);
	return true;
}

bool
jobs_take(struct jobs *j, struct job_effect *e)
{
	while (j->head < j->nqueue) {
		x_free(j->taken.text);
		j->taken = j->queue[j->head++];
		if (j->head == j->nqueue)
			j->head = j->nqueue = 0;
		if (fill(j, e, &j->taken))
			return true;
	}
	return false;
}

/* --- The journal's word ----------------------------------------------------- */

void
jobs_refuse(struct jobs *j, struct jobs_node *n, const char *error,
    struct mono now)
{
	char text[JOBS_TEXT];

	for (size_t i = 0; i < n->job->nsteps; i++) {
		struct jobs_at a = jobs_step_at(j, n, i);

		a.s->result = STEP_SKIPPED;
		jobs_set_state(&a, STEP_SKIPPED, now);
	}
	n->job->state = JOB_REFUSED;
	n->job->ended_ms = n->job->made_ms;
	x_replace(&n->job->outcome, error);
	snprintf(text, sizeof text, "%s: %s",
	    n->job->title != NULL ? n->job->title : "job", error);
	jobs_tell(j, n, 0, NOTE_WARNING, text);
}

/* Its record is written again until guard has cancelled the backup that has the
 * claim, or for two minutes. */
static void
take_job_error(struct jobs *j, struct jobs_node *n, const char *error,
    struct mono now)
{
	enum { AGAIN_MS = 500, TRIES = 240 };
	const char *claim = str_after(error, PURPOSE_YIELDING);

	if (claim == NULL || n->job->cancelling || n->writes == TRIES) {
		jobs_refuse(j, n, claim != NULL ? claim : error, now);
		return;
	}
	if (n->writes++ == 0)
		jobs_tell(j, n, 0, NOTE_INFO,
		    "waiting for guard to interrupt its backup");
	n->write_at = mono_add_ms(now, AGAIN_MS);
}

static void
written(struct jobs *j, struct jobs_node *n, const struct jobs_write *w,
    const char *error, struct mono now)
{
	struct jobs_at a;

	j->generation++;
	if (w->record == RECORD_JOB && n->job->state == JOB_NOTING) {
		if (error != NULL)
			take_job_error(j, n, error, now);
		else
			n->job->state = JOB_RUNNING;
	} else if (w->record == RECORD_PAUSE) {
		if (error != NULL)
			jobs_tell(j, n, 0, NOTE_WARNING, error);
	} else if (w->record == RECORD_END) {
		jobs_end_written(j, n, error, now);
	} else if (w->step < n->job->nsteps) {
		a = jobs_step_at(j, n, w->step);
		if (w->record == RECORD_OUTCOME)
			jobs_outcome_written(&a, error, now);
		else if (a.s->state == STEP_NOTING)
			jobs_intent_written(&a, error, now);
	}
}

void
jobs_written(struct jobs *j, uint64_t seq, const char *error, struct mono now)
{
	for (size_t i = 0; i < j->nwrites; i++) {
		struct jobs_write w = j->writes[i];
		struct jobs_node *n;

		if (w.seq != seq)
			continue;
		j->writes[i] = j->writes[--j->nwrites];
		n = jobs_node_find(j, w.job);
		if (n != NULL)
			written(j, n, &w, error, now);
		return;
	}
}

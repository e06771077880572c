/* The jobs of consoles and of guard, a row each, the newest first. The selection is a
 * job, never a line: it stays on it while new ones come in above. */
#include <stdio.h>
#include <string.h>

#include "core/commands/preview.h"
#include "core/jobs/job_tell.h"
#include "core/jobs/otherjobs.h"
#include "core/planner/admission.h"
#include "core/base/str.h"
#include "core/planner/goal.h"
#include "tui/session/earlier.h"
#include "tui/widgets/doc.h"
#include "tui/views/jobsview.h"
#include "tui/term/text.h"
#include "tui/views/listview.h"

/* Walks this console's jobs and the others together, the newest first. */
struct walk {
	size_t own, others; /* so many are behind it */
};

static const struct job *
next_job(struct walk *w, const struct frame *f)
{
	size_t n = f->jobs != NULL ? jobs_count(f->jobs) : 0;
	const struct job *own = w->own < n ? jobs_at(f->jobs, n - 1 - w->own) : NULL;

	if (f->others != NULL && w->others < f->others->n &&
	    (own == NULL || f->others->v[w->others]->made_ms > own->made_ms))
		return f->others->v[w->others++];
	w->own++;
	return own;
}

const struct job *
jobs_shown(const struct frame *f, uint64_t id)
{
	const struct job *job = f->earlier != NULL && id >= OTHERJOBS_ID ?
	    otherjobs_find(&f->earlier->jobs, id) : NULL;

	if (job != NULL)
		return job;
	if (id >= OTHERJOBS_ID)
		return f->others != NULL ? otherjobs_find(f->others, id) : NULL;
	return f->jobs != NULL ? jobs_find(f->jobs, id) : NULL;
}

const struct job *
jobs_open_plan(const struct frame *f)
{
	struct walk w = { 0, 0 };
	const struct job *job;

	while ((job = next_job(&w, f)) != NULL)
		if (job->goal != NULL && !job_over(job))
			break;
	return job;
}

static size_t
count_running(const struct frame *f)
{
	size_t n = f->jobs != NULL ? jobs_running(f->jobs) : 0;

	for (size_t i = 0; f->others != NULL && i < f->others->n; i++)
		n += f->others->v[i]->state == JOB_RUNNING;
	return n;
}

/* --- One row ------------------------------------------------------------------- */

/* Why it is not done is wanted more than what was remarked when it began. */
static void
add_what(struct listing *out, const struct frame *f, const struct job *job)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int brief = (int)(admission_remark(job->title) - job->title);
	char awaits[300];

	job_awaits(awaits, sizeof awaits, job, f->wall_ms);
	if (awaits[0] != '\0')
		buf_printf(&text, "%.*s: waits %s", brief, job->title, awaits);
	else if (job->outcome != NULL && (job->state != JOB_DONE || job->partly))
		buf_printf(&text, "%.*s: %s", brief, job->title,
		    job_why(job->title, job->outcome));
	else
		buf_printf(&text, "%s", job->title);
	listing_text(out, text.len > 0 ? text.p : "");
	buf_free(&text);
}

static void
add_job(struct listing *out, const struct frame *f, const struct job *job)
{
	int64_t end = job->ended_ms > 0 ? job->ended_ms : f->wall_ms;
	char text[64];

	listing_row(out);
	out->rows[out->n - 1].id = job->id;
	text_when(text, job->made_ms, f->wall_ms);
	listing_number(out, text, "_ms", (double)job->made_ms);
	/* Rounded up, as in its outcome. */
	listing_duration(out, end - job->made_ms + (job_over(job) ? 999 : 0));
	listing_text(out, job->operator != NULL ? job->operator : "");
	job_words(text, sizeof text, job);
	listing_text(out, text);
	listing_style(out, job_style(job));
	add_what(out, f, job);
}

/* --- All of them ----------------------------------------------------------------- */

static bool
is_followed(const struct frame *f, const struct job *job)
{
	for (size_t i = 0; f->others != NULL && i < f->others->n; i++)
		if (str_same(f->others->v[i]->key, job->key))
			return true;
	return false;
}

/* Adds the earlier jobs from *next on that were made after that time. They are
 * not read again, so one that was not over would be shown wrongly. */
static void
add_earlier(struct listing *out, const struct frame *f, size_t *next,
    int64_t after_ms)
{
	for (; f->earlier != NULL && *next < f->earlier->jobs.n; ++*next) {
		const struct job *job = f->earlier->jobs.v[*next];

		if (job->made_ms <= after_ms)
			return;
		if (job_over(job) && !is_followed(f, job))
			add_job(out, f, job);
	}
}

static void
rows(struct listing *out, const struct frame *f)
{
	static const char *const columns[] = { "began", "took", "by", "state",
		"what", NULL };
	static const char *const on_screen[] = { "began", "took", "state",
		"what", NULL };
	struct walk w = { 0, 0 };
	const struct job *job;
	size_t earlier = 0;

	*out = (struct listing){ columns, .on_screen = on_screen,
		.on_wide = columns, .wraps = true };
	while ((job = next_job(&w, f)) != NULL) {
		add_earlier(out, f, &earlier, job->made_ms);
		add_job(out, f, job);
	}
	add_earlier(out, f, &earlier, INT64_MIN);
	snprintf(out->summary, sizeof out->summary, "%zu in progress",
	    count_running(f));
	if (f->earlier != NULL)
		snprintf(out->note, sizeof out->note, "%s",
		    f->earlier->jobs_error);
}

static void
put_step(struct doc *d, const struct conf *conf, const struct job_step *s)
{
	char what[PREVIEW_WORDS], state[64], line[PREVIEW_WORDS + 200];

	preview_words(what, &s->plan, conf);
	step_words(state, sizeof state, s);
	snprintf(line, sizeof line, "%.64s: %s: %s",
	    preview_place(&s->plan.req, conf), what, state);
	doc_text(d, 2, s->state == STEP_DONE ? STYLE_FAINT : step_style(s->state),
	    line);
}

/* Enter shows the checks too, and the steps that were not needed. */
static void
explain(struct doc *d, const struct frame *f, uint64_t id)
{
	const struct job *job = jobs_shown(f, id);
	char text[1600], when[TEXT_MAX];

	if (job == NULL)
		return;
	if (job->state == JOB_DONE && job->outcome != NULL)
		doc_text(d, 0, job_style(job), job->outcome);
	text_date(when, job->made_ms);
	snprintf(text, sizeof text, "Started by %s at %s.",
	    job->operator != NULL ? job->operator : "an unknown user", when);
	doc_text(d, 0, STYLE_NORMAL, text);
	for (const struct job_step *s = job->steps; s < job->steps + job->nsteps; s++)
		if (s->state != STEP_SKIPPED &&
		    (s->plan.req.op != REQ_PROBE || s->state != STEP_DONE))
			put_step(d, model_conf(f->model), s);
}

static void
draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	bool has_error = f->earlier != NULL && f->earlier->jobs_error[0] != '\0';

	if (!listview_draw(c, l, f))
		canvas_text(c, l->body.x + 2, l->body.y + 1, l->body.w - 4,
		    has_error ? STYLE_WARN : STYLE_FAINT,
		    has_error ? f->earlier->jobs_error : "There is no job yet.");
}

const struct view view_jobs = {
	.name = "jobs",
	.ctx = CTX_JOBS,
	.draw = draw,
	.rows = rows,
	.explain = explain,
};

/* The tab Jobs: jobs and events, a row each. The selection is a job, never a
 * line: it stays on it while new ones come in above. */
#include <stdio.h>
#include <string.h>

#include "core/commands/preview.h"
#include "core/jobs/job_tell.h"
#include "core/jobs/otherjobs.h"
#include "core/planner/admission.h"
#include "core/planner/goal.h"
#include "tui/session/earlier.h"
#include "tui/widgets/doc.h"
#include "tui/views/activity.h"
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

	/* Rounded up, as in its outcome. */
	listing_duration(out, end - job->made_ms + (job_over(job) ? 999 : 0));
	listing_text(out, job->operator != NULL ? job->operator : "");
	job_words(text, sizeof text, job);
	listing_text(out, text);
	listing_style(out, job_style(job));
	add_what(out, f, job);
}

/* In the columns that only a job fills. */
static void
add_sentence(struct listing *out, const char *text, enum style style)
{
	listing_text(out, "");
	listing_text(out, "");
	listing_text(out, "");
	listing_text(out, text);
	listing_style(out, style);
}

static void
add_event(struct listing *out, const struct log_entry *e)
{
	struct listing_row *row = &out->rows[out->n - 1];
	char when[TEXT_MAX];

	if (e->level != NOTE_INFO) {
		row->mark = log_level_mark(e->level);
		row->mark_style = log_level_style(e->level);
	}
	add_sentence(out, e->text,
	    e->level == NOTE_ALARM ? STYLE_HIGH : log_level_style(e->level));
	text_date(when, e->wall_ms);
	listing_detail(out, "Seen at %s.", when);
}

static void
add_fold(struct listing *out, const struct activity_entry *e)
{
	char text[64];

	snprintf(text, sizeof text, "routine %s: %zu done",
	    (e->purpose & REQUEST_FOR_ROUND) != 0 ? "replication rounds" :
	    (e->purpose & REQUEST_FOR_BACKUPS) != 0 ? "backups" :
	    (e->purpose & REQUEST_FOR_COMPARISON) != 0 ? "comparisons" :
	    (e->purpose & REQUEST_FOR_TEST) != 0 ? "restore tests" : "cleanups",
	    e->njobs);
	add_sentence(out, text, STYLE_FAINT);
}

/* The last cell is on no screen: with it, a search finds each of the VMs. */
static void
add_entry(struct listing *out, const struct frame *f,
    const struct activity_entry *e)
{
	struct buf names = BUF_INIT(BUF_UNLIMITED);
	char text[TEXT_MAX + OBS_NAME_MAX];

	listing_row(out);
	out->rows[out->n - 1].id = e->id;
	out->rows[out->n - 1].inner = e->leader != e;
	text_when(text, e->wall_ms, f->wall_ms);
	listing_number(out, text, "_ms", (double)e->wall_ms);
	listing_style(out, e->job != NULL ? STYLE_NORMAL : STYLE_FAINT);
	snprintf(text, sizeof text, "%zu VMs", e->nvms);
	listing_text(out, e->nvms > 1 ? text : e->nvms == 1 ? e->vms[0] : "");
	if (e->job != NULL)
		add_job(out, f, e->job);
	else if (e->event != NULL)
		add_event(out, e->event);
	else
		add_fold(out, e);
	for (size_t i = 0; i < e->nvms; i++)
		buf_printf(&names, "%s%s", i > 0 ? ", " : "", e->vms[i]);
	listing_text(out, names.len > 0 ? names.p : "");
	if (e->nvms > 1)
		listing_detail(out, "VMs: %s", names.p);
	buf_free(&names);
}

/* --- All of them ----------------------------------------------------------------- */

static const char *
reading_error(const struct earlier *e)
{
	if (e == NULL)
		return "";
	return e->jobs_error[0] != '\0' ? e->jobs_error : e->alarms_error;
}

static void
rows(struct listing *out, const struct frame *f)
{
	static const char *const columns[] = { "time", "vm", "took", "by",
		"state", "what", "vms", NULL };
	static const char *const on_wide[] = { "time", "vm", "took", "by",
		"state", "what", NULL };
	static const char *const on_screen[] = { "time", "vm", "state", "what",
		NULL };
	struct activity all;

	*out = (struct listing){ columns, .on_screen = on_screen,
		.on_wide = on_wide, .wraps = true };
	activity_collect(&all, f);
	for (size_t i = 0; i < all.n; i++)
		add_entry(out, f, all.v[i]);
	activity_free(&all);
	snprintf(out->summary, sizeof out->summary, "%zu in progress",
	    count_running(f));
	snprintf(out->note, sizeof out->note, "%s", reading_error(f->earlier));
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

/* Of the first step that has one; Enter shows all. */
static void
put_change(struct doc *d, const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (jobs_shows_change(s->plan.req.op) && s->state == STEP_DONE &&
		    s->words != NULL) {
			doc_lines(d, 0, STYLE_NORMAL, s->words);
			return;
		}
	}
}

/* Enter shows the checks too, and the steps that were not needed. */
static void
explain(struct doc *d, const struct frame *f, uint64_t id)
{
	const struct job *job = jobs_shown(f, id);
	char text[1600], when[TEXT_MAX];

	if (job == NULL)
		return;
	put_change(d, job);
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
	const char *error = reading_error(f->earlier);

	if (!listview_draw(c, l, f))
		canvas_text(c, l->body.x + 2, l->body.y + 1, l->body.w - 4,
		    error[0] != '\0' ? STYLE_WARN : STYLE_FAINT,
		    error[0] != '\0' ? error : "There is no job or event yet.");
}

/* A key must not hit a job that has just come in. */
static bool
follows_newest(uint64_t id)
{
	return (id & ACTIVITY_NO_JOB) != 0;
}

const struct view view_jobs = {
	.name = "jobs",
	.ctx = CTX_JOBS,
	.draw = draw,
	.rows = rows,
	.explain = explain,
	.follows_newest = follows_newest,
};

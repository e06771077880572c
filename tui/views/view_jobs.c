/* The jobs of consoles and of guard, a line each, the newest first. The selection is a
 * job, never a line: it stays on it while new ones come in above. */
#include <stdio.h>
#include <string.h>

#include "core/jobs/job_tell.h"
#include "core/jobs/otherjobs.h"
#include "core/planner/admission.h"
#include "core/base/utf8.h"
#include "tui/widgets/doc.h"
#include "tui/views/jobsview.h"
#include "tui/term/text.h"
#include "tui/views/view.h"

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

size_t
jobs_lines(const struct frame *f)
{
	return (f->jobs != NULL ? jobs_count(f->jobs) : 0) +
	    (f->others != NULL ? f->others->n : 0);
}

const struct job *
jobs_shown(const struct frame *f, uint64_t id)
{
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

size_t
jobs_row(const struct frame *f)
{
	struct walk w = { 0, 0 };
	const struct job *job;
	size_t n = 0;

	for (; (job = next_job(&w, f)) != NULL; n++)
		if (job->id == f->ui->job_sel)
			return n;
	return f->ui->job_row < n ? f->ui->job_row : n > 0 ? n - 1 : 0;
}

const struct job *
jobs_line(const struct frame *f, size_t line)
{
	struct walk w = { 0, 0 };
	const struct job *job = next_job(&w, f);

	for (; line > 0 && job != NULL; line--)
		job = next_job(&w, f);
	return job;
}

size_t
jobs_top(const struct frame *f, int lines)
{
	long n = (long)jobs_lines(f);
	long top = f->ui->job_top, at = (long)jobs_row(f);
	long h = lines > 0 ? lines : 1;

	if (top > at)
		top = at;
	if (top < at - h + 1)
		top = at - h + 1;
	if (top > n - h)
		top = n - h;
	return top > 0 ? (size_t)top : 0;
}

/* --- One line ------------------------------------------------------------------ */

enum { AT_BEGAN = 1, AT_TOOK = 13, AT_STATE = 22, AT_TITLE = 38 };

/* Why it is not done is wanted more than what was remarked when it began. */
static int
draw_title(struct canvas *c, struct rect r, const struct job *job,
    const char *awaits)
{
	const char *why = awaits[0] != '\0' ? awaits :
	    job->state != JOB_DONE && job->outcome != NULL ?
	    job_why(job->title, job->outcome) : "";
	size_t n = strlen(job->title);

	if (why[0] != '\0' && utf8_columns(job->title) + 2 +
	    utf8_columns(why) > r.w)
		n = (size_t)(admission_remark(job->title) - job->title);
	return canvas_printf(c, r.x, r.y, r.w, STYLE_NORMAL, "%.*s", (int)n,
	    job->title);
}

static void
draw_job(struct canvas *c, struct rect r, const struct frame *f,
    const struct job *job)
{
	int64_t end = job->ended_ms > 0 ? job->ended_ms : f->wall_ms;
	char text[TEXT_MAX], words[64], awaits[300];
	int x = r.x + AT_TITLE;

	text_when(text, job->made_ms, f->wall_ms);
	canvas_text(c, r.x + AT_BEGAN, r.y, 11, STYLE_NORMAL, text);
	text_uptime(text, (end - job->made_ms) / 1000);
	canvas_right(c, r.x + AT_TOOK, r.y, 7, STYLE_NORMAL, text);
	job_words(words, sizeof words, job);
	canvas_text(c, r.x + AT_STATE, r.y, AT_TITLE - AT_STATE - 1,
	    job_style(job), words);
	job_awaits(awaits, sizeof awaits, job, f->wall_ms);
	x += draw_title(c, (struct rect){ x, r.y, r.w - AT_TITLE, 1 }, job,
	    awaits);
	if (awaits[0] != '\0' && x + 3 < r.x + r.w)
		canvas_printf(c, x + 2, r.y, r.x + r.w - x - 2, STYLE_BUSY,
		    "waits %s", awaits);
	if (job->outcome != NULL && x + 3 < r.x + r.w)
		canvas_text(c, x + 2, r.y, r.x + r.w - x - 2,
		    job->state == JOB_DONE ? STYLE_FAINT : job_style(job),
		    job_why(job->title, job->outcome));
}

static void
draw_titles(struct canvas *c, struct rect r, const struct frame *f)
{
	char text[80];

	canvas_fill(c, r, STYLE_COLUMNS, ' ');
	canvas_text(c, r.x + AT_BEGAN, r.y, 11, STYLE_COLUMNS, "BEGAN");
	canvas_right(c, r.x + AT_TOOK, r.y, 7, STYLE_COLUMNS, "TOOK");
	canvas_text(c, r.x + AT_STATE, r.y, 9, STYLE_COLUMNS, "JOB");
	canvas_text(c, r.x + AT_TITLE, r.y, 9, STYLE_COLUMNS, "WHAT");
	snprintf(text, sizeof text, "%zu in progress", count_running(f));
	canvas_right(c, r.x + AT_TITLE + 5, r.y, r.w - AT_TITLE - 6,
	    STYLE_COLUMNS, text);
}

static void
draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	size_t at = jobs_row(f), top = jobs_top(f, l->body.h);

	draw_titles(c, l->titles, f);
	if (jobs_line(f, 0) == NULL)
		canvas_text(c, l->body.x + 2, l->body.y + 1, l->body.w - 4,
		    STYLE_FAINT, "There is no recent job. "
		    "T shows what was done before.");
	for (size_t i = 0; i < (size_t)l->body.h; i++) {
		struct rect r = { l->body.x, l->body.y + (int)i, l->body.w, 1 };
		const struct job *job = jobs_line(f, top + i);

		if (job == NULL)
			break;
		draw_job(c, r, f, job);
		if (top + i == at)
			canvas_select(c, r);
	}
}

const struct view view_jobs = {
	.name = "jobs",
	.ctx = CTX_JOBS,
	.draw = draw,
};

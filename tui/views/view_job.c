/* One job with all its steps: what ran where, how far it is, what came of it and
 * the host's own words. A plan's job begins as its story instead. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/preview.h"
#include "core/jobs/job_tell.h"
#include "tui/views/jobsview.h"
#include "tui/views/story.h"
#include "tui/term/text.h"
#include "tui/views/view.h"

/* The exact command matters when the step has not gone well. */
static void
put_command(struct doc *d, const struct frame *f, const struct job_step *s)
{
	const struct conf *conf = model_conf(f->model);
	char *tool = preview_tool(&s->plan.req, conf);
	struct buf text = BUF_INIT(1 << 16);

	if ((s->state == STEP_FAILED || s->state == STEP_UNKNOWN) &&
	    !request_runs_task(&s->plan.req) && step_text(&text, &s->plan, conf) == 0)
		doc_text(d, 2, STYLE_FAINT, text.p);
	else if (tool[0] != '\0')
		doc_text(d, 2, STYLE_FAINT, tool);
	buf_free(&text);
	x_free(tool);
}

static void
put_step(struct doc *d, const struct frame *f, const struct job *job, size_t i)
{
	const struct job_step *s = &job->steps[i];
	const struct conf *conf = model_conf(f->model);
	char what[PREVIEW_WORDS], state[64], when[TEXT_MAX] = "";
	char line[PREVIEW_WORDS + 200];

	preview_words(what, &s->plan, conf);
	step_words(state, sizeof state, s);
	if (s->began_ms > 0)
		text_when(when, s->began_ms, f->wall_ms);
	snprintf(line, sizeof line, "%.64s: %s: %s%s%s",
	    preview_place(&s->plan.req, conf), what,
	    s->plan.req.op == REQ_PROBE && s->state == STEP_DONE ? "passed" :
	    state, when[0] != '\0' ? ", started " : "", when);
	doc_blank(d);
	doc_text(d, 0, step_style(s->state), line);
	if (s->plan.why != NULL && strcmp(s->plan.why, what) != 0 &&
	    s->plan.req.op != REQ_TASK)
		doc_text(d, 2, STYLE_NORMAL, s->plan.why);
	put_command(d, f, s);
	if (job_step_has_result(job, i))
		doc_text(d, 2, step_style(s->state), s->outcome);
	if (s->words != NULL && (s->plan.req.op != REQ_TASK ||
	    s->outcome == NULL || strchr(s->words, '\n') != NULL))
		doc_lines(d, 4, STYLE_FAINT, s->words);
}

static void
build(struct doc *d, const struct frame *f, const struct layer *l)
{
	const struct job *job = jobs_shown(f, l->about.id);
	char text[TEXT_MAX], words[64], awaits[300];

	if (job == NULL) {
		doc_text(d, 0, STYLE_FAINT, "This job is now only in the "
		    "history: press T.");
		return;
	}
	if (job->goal != NULL && !l->more) {
		story_put_job(d, f, job);
		return;
	}
	job_words(words, sizeof words, job);
	doc_fact(d, "State", job_style(job), words);
	doc_fact(d, "Outcome", STYLE_NORMAL, job->outcome);
	doc_fact(d, "Started by", STYLE_NORMAL, job->operator);
	text_date(text, job->made_ms);
	doc_fact(d, "Started", STYLE_NORMAL, text);
	job_awaits(awaits, sizeof awaits, job, f->wall_ms);
	if (awaits[0] != '\0')
		doc_fact(d, "Waits", STYLE_BUSY, awaits);
	if (job->ended_ms > 0) {
		text_date(text, job->ended_ms);
		doc_fact(d, "Ended", STYLE_NORMAL, text);
	}
	doc_fact(d, "Journal", STYLE_NORMAL, job->key);
	if (job->adopted)
		doc_text(d, 0, STYLE_WARN, "Started by a console that has "
		    "exited, and taken over by this one.");
	for (size_t i = 0; i < job->nsteps; i++)
		put_step(d, f, job, i);
}

static void
title(char *out, size_t size, const struct frame *f, const struct layer *l)
{
	const struct job *job = jobs_shown(f, l->about.id);
	char when[TEXT_MAX];

	if (job != NULL && job->goal != NULL && !l->more) {
		text_when(when, job->made_ms, f->wall_ms);
		snprintf(out, size, "Job, started at %s", when);
		return;
	}
	snprintf(out, size, "Job: %s", job != NULL ? job->title : "gone");
}

const struct view view_job = {
	.name = "job",
	.ctx = CTX_JOB,
	.build = build,
	.title = title,
};

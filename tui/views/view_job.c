/* One job with all its steps: what ran where, how far it is, what came of it and
 * the host's own words. */
#include <stdio.h>

#include "core/commands/plan.h"
#include "tui/views/jobsview.h"
#include "tui/term/text.h"
#include "tui/views/view.h"

static void
put_command(struct doc *d, const struct frame *f, const struct step *s,
    bool brief)
{
	struct buf text;

	buf_init(&text, 1 << 16);
	if ((brief ? step_brief : step_text)(&text, s,
	    model_conf(f->model)) == 0)
		doc_text(d, 2, STYLE_FAINT, text.p);
	buf_free(&text);
}

static void
put_step(struct doc *d, const struct frame *f, const struct job_step *s)
{
	char what[300], state[64], line[400], when[TEXT_MAX] = "";
	/* Its script's words matter when it has not gone well. */
	bool brief = s->plan.req.op == REQ_PROBE && s->plan.why != NULL &&
	    s->state != STEP_FAILED && s->state != STEP_UNKNOWN;

	request_text(what, sizeof what, &s->plan.req);
	step_words(state, sizeof state, s);
	if (s->began_ms > 0)
		text_when(when, s->began_ms, f->wall_ms);
	snprintf(line, sizeof line, "%s: %s%s%s", what, state,
	    when[0] != '\0' ? ", started " : "", when);
	doc_blank(d);
	doc_text(d, 0, step_style(s->state), line);
	if (s->plan.why != NULL && !brief)
		doc_text(d, 2, STYLE_NORMAL, s->plan.why);
	put_command(d, f, &s->plan, brief);
	if (s->outcome != NULL && !(brief && s->state == STEP_DONE))
		doc_text(d, 2, step_style(s->state), s->outcome);
	doc_lines(d, 4, STYLE_FAINT, s->words);
}

static const struct job *
job_of(const struct frame *f, const struct layer *l)
{
	return f->jobs != NULL ? jobs_find(f->jobs, l->about.id) : NULL;
}

static void
build(struct doc *d, const struct frame *f, const struct layer *l)
{
	const struct job *job = job_of(f, l);
	char text[TEXT_MAX], words[64], awaits[300];

	if (job == NULL) {
		doc_text(d, 0, STYLE_FAINT, "This job is now only in the "
		    "history: press T.");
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
		put_step(d, f, &job->steps[i]);
}

static void
title(char *out, size_t size, const struct frame *f, const struct layer *l)
{
	const struct job *job = job_of(f, l);

	snprintf(out, size, "Job: %s", job != NULL ? job->title : "gone");
}

const struct view view_job = {
	.name = "job",
	.ctx = CTX_JOB,
	.build = build,
	.title = title,
};

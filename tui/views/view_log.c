/* What happened, the newest first: what this console has seen, and below that
 * the jobs and alarms from before it was opened. */
#include <stdio.h>

#include "core/jobs/job_tell.h"
#include "tui/session/earlier.h"
#include "tui/term/text.h"
#include "tui/views/jobsview.h"
#include "tui/views/listview.h"

static enum style
level_style(enum note_level level)
{
	switch (level) {
	case NOTE_ALARM:
		return STYLE_ALARM;
	case NOTE_WARNING:
		return STYLE_WARN;
	case NOTE_INFO:
		break;
	}
	return STYLE_NORMAL;
}

static const char *
level_mark(enum note_level level)
{
	return level == NOTE_ALARM ? "!!" : level == NOTE_WARNING ? "! " : "  ";
}

void
log_draw_line(struct canvas *c, struct rect r, const struct frame *f,
    const struct log_entry *e)
{
	char when[TEXT_MAX];

	text_when(when, e->wall_ms, f->wall_ms);
	canvas_text(c, r.x, r.y, 3, level_style(e->level),
	    level_mark(e->level));
	canvas_text(c, r.x + 3, r.y, 14, STYLE_FAINT, when);
	canvas_text(c, r.x + 15, r.y, r.w - 15,
	    e->level == NOTE_ALARM ? STYLE_HIGH : level_style(e->level), e->text);
}

/* Entries have their numbers as ids; these keep the others apart. */
#define ALARM_IDS (UINT64_C(1) << 62)
#define JOB_IDS   (UINT64_C(1) << 63)

static void
add_entry(struct listing *out, const struct frame *f, const struct log_entry *e,
    uint64_t id)
{
	struct listing_row *row;
	char when[TEXT_MAX];

	listing_row(out);
	row = &out->rows[out->n - 1];
	row->id = id;
	row->mark = level_mark(e->level);
	row->mark_style = level_style(e->level);
	text_date(when, e->wall_ms);
	listing_number(out, when, "_ms", (double)e->wall_ms);
	listing_style(out, STYLE_FAINT);
	listing_text(out, e->text);
	listing_style(out, e->level == NOTE_ALARM ? STYLE_HIGH :
	    level_style(e->level));
	text_when(when, e->wall_ms, f->wall_ms);
	listing_number(out, when, "_ms", (double)e->wall_ms);
	listing_style(out, STYLE_FAINT);
}

static void
add_job(struct listing *out, const struct frame *f, const struct job *job)
{
	struct log_entry e = { .wall_ms = job->made_ms, .level =
	    job->state == JOB_DONE && !job->partly ? NOTE_INFO : NOTE_WARNING };
	bool has_why = job->state != JOB_DONE && job->outcome != NULL;
	char state[64];

	job_words(state, sizeof state, job);
	snprintf(e.text, sizeof e.text, "%s, by %s: %s%s%s",
	    job->title, job->operator, state, has_why ? ": " : "",
	    has_why ? job_why(job->title, job->outcome) : "");
	add_entry(out, f, &e, JOB_IDS | job->id);
}

/* Both kinds come the newest first, and are merged. */
static void
add_earlier(struct listing *out, const struct frame *f, const struct earlier *e)
{
	size_t jobs = 0, alarms = 0;

	while (jobs < e->jobs.n || alarms < e->nalarms) {
		const struct job *job = jobs < e->jobs.n ? e->jobs.v[jobs] : NULL;

		if (job == NULL || (alarms < e->nalarms &&
		    e->alarms[alarms].wall_ms > job->made_ms)) {
			add_entry(out, f, &e->alarms[alarms], ALARM_IDS | alarms);
			alarms++;
			continue;
		}
		if (job->made_ms < e->opened_ms && job_over(job))
			add_job(out, f, job);
		jobs++;
	}
	snprintf(out->note, sizeof out->note, "%s",
	    e->jobs_error[0] != '\0' ? e->jobs_error : e->alarms_error);
}

static void
log_rows(struct listing *out, const struct frame *f)
{
	static const char *const columns[] = { "date", "event", "time", NULL };
	static const char *const on_screen[] = { "time", "event", NULL };
	const struct log_entry *e;

	*out = (struct listing){ columns, .shown = 2, .on_screen = on_screen,
		.on_wide = columns, .wraps = true };
	for (size_t i = 0; (e = model_log(f->model, i)) != NULL; i++)
		add_entry(out, f, e, e->seq);
	if (f->earlier != NULL)
		add_earlier(out, f, f->earlier);
}

static void
log_draw(struct canvas *c, const struct layout *l, const struct frame *f)
{
	if (!listview_draw(c, l, f))
		canvas_text(c, l->body.x + 1, l->body.y, l->body.w - 2,
		    STYLE_FAINT, "No events yet.");
}

const struct view view_log = {
	.name = "log",
	.ctx = CTX_LOG,
	.draw = log_draw,
	.rows = log_rows,
	.follows_newest = true,
};

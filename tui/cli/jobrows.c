/* The lines of a job's progress in the shell. It does no I/O. */
#include "tui/cli/jobrows.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/base/utf8.h"
#include "core/commands/preview.h"
#include "core/commands/preview_brief.h"
#include "core/planner/reorg.h"
#include "tui/views/jobsview.h"

enum {
	LINE_BYTES = 2048,
	NAME_COLUMNS = 24,
	BAR_COLUMNS = 16,
	FIGURES_COLUMNS = 20, /* " 100%  59 min left  " */
	SURE_PM = 20,         /* from here on, the pace gives the time left */
};

/* --- Rows --- */

/* From the end, since the steps of a VM mostly follow each other. */
static size_t
obtain_row(struct jobrows *r, const char *name, bool is_vm)
{
	for (size_t i = r->n; i-- > 0;)
		if (r->v[i].is_vm == is_vm && strcmp(r->v[i].name, name) == 0)
			return i;
	*X_APPEND(r->v, r->n, r->cap) =
	    (struct jobrow){ .name = x_strdup(name), .is_vm = is_vm };
	r->nvms += is_vm;
	return r->n - 1;
}

void
jobrows_init(struct jobrows *r, const struct job *job, const struct conf *conf)
{
	*r = (struct jobrows){ conf,
		.row_of = x_calloc(job->nsteps + 1, sizeof *r->row_of) };
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *q = &job->steps[i].plan.req;
		char vm[TASK_VALUE];
		bool is_vm = preview_brief_vm(vm, q)[0] != '\0';
		struct jobrow *row;

		r->row_of[i] =
		    obtain_row(r, is_vm ? vm : preview_place(q, conf), is_vm);
		row = &r->v[r->row_of[i]];
		*X_APPEND(row->steps, row->n, row->cap) = i;
	}
}

void
jobrows_free(struct jobrows *r)
{
	for (size_t i = 0; i < r->n; i++) {
		x_free(r->v[i].name);
		x_free(r->v[i].steps);
	}
	x_free(r->v);
	x_free(r->row_of);
	*r = (struct jobrows){ .v = NULL };
}

bool
jobrows_is_over(const struct jobrow *row, const struct job *job)
{
	for (size_t i = 0; i < row->n; i++)
		if (!step_over(&job->steps[row->steps[i]]))
			return false;
	return true;
}

/* The first of its steps that has begun and is not over; or NULL. */
static const struct job_step *
active_step(const struct jobrow *row, const struct job *job)
{
	for (size_t i = 0; i < row->n; i++) {
		const struct job_step *s = &job->steps[row->steps[i]];

		if (s->state != STEP_WAITING && !step_over(s))
			return s;
	}
	return NULL;
}

/* --- Figures --- */

static int
row_pm(const struct jobrow *row, const struct job *job)
{
	struct job part = { .steps = x_calloc(row->n, sizeof *job->steps),
		.nsteps = row->n };
	int pm;

	for (size_t i = 0; i < row->n; i++)
		part.steps[i] = job->steps[row->steps[i]];
	pm = job_progress_pm(&part);
	x_free(part.steps);
	return pm > 0 ? pm : 0;
}

/* By the step's own measure, its pace or its estimate; 0 if it has none. */
static int64_t
step_left_ms(const struct job_step *s, int64_t spent_ms)
{
	if (s->left_s > 0)
		return s->left_s * 1000;
	if (s->reached_pm >= SURE_PM && s->round <= 0)
		return spent_ms * (1000 - s->reached_pm) / s->reached_pm;
	return s->plan.ms > spent_ms ? s->plan.ms - spent_ms : 0;
}

/* The time left. If that is unknown, the time that the step has taken. */
static void
put_time(struct buf *out, const struct jobrow *row, const struct job *job,
    const struct job_step *s, int64_t wall_ms)
{
	int64_t spent_ms = s->began_ms > 0 ? wall_ms - s->began_ms : 0;
	int64_t left_ms = step_left_ms(s, spent_ms);
	char time[REORG_TIME], text[REORG_TIME + 8] = "";

	for (size_t i = 0; left_ms > 0 && i < row->n; i++)
		if (job->steps[row->steps[i]].state == STEP_WAITING)
			left_ms += job->steps[row->steps[i]].plan.ms;
	if (left_ms > 0)
		snprintf(text, sizeof text, "%s left",
		    reorg_time_text(time, left_ms));
	else if (spent_ms >= 1000)
		snprintf(text, sizeof text, "for %s",
		    reorg_time_text(time, spent_ms));
	buf_printf(out, "  %-11s", text);
}

/* --- Text --- */

/* Appends as much as fits, and returns its columns. */
static int
put_cut(struct buf *out, const char *text, int columns)
{
	char clean[LINE_BYTES];
	size_t n = utf8_clean(clean, sizeof clean, text, strlen(text)), at = 0;
	int used = 0;

	while (at < n) {
		uint32_t cp;
		size_t length = utf8_decode(&cp, clean + at, n - at);

		if (used + utf8_width(cp) > columns)
			break;
		used += utf8_width(cp);
		at += length;
	}
	buf_add(out, clean, at);
	return used;
}

/* Appends the line, with dots in place of what does not fit. */
static void
put_fitted(struct buf *out, const char *line, int columns)
{
	static const char dots[] = "...";
	const int left = columns - (int)strlen(dots);
	const bool is_cut = left > 0 && utf8_columns(line) > columns;

	put_cut(out, line, is_cut ? left : columns);
	buf_printf(out, "%s\n", is_cut ? dots : "");
}

static void
put_bar(struct buf *out, int pm, int columns, bool is_utf8)
{
	const char *full = is_utf8 ? "\u2588" : "#";
	const char *empty = is_utf8 ? "\u2591" : "-";

	buf_puts(out, columns > 0 ? "  " : "");
	for (int i = 0; i < columns; i++)
		buf_puts(out, i < pm * columns / 1000 ? full : empty);
}

static void
put_doing(struct buf *out, const struct jobrow *row, const struct job_step *s,
    const struct conf *conf)
{
	const struct request *q = &s->plan.req;
	char words[PREVIEW_WORDS], title[TASK_VALUE], rate[UNITS_TEXT];

	preview_words(words, &s->plan, conf);
	buf_puts(out, "  ");
	if (s->kb_s > 0)
		buf_printf(out, "%s/s, ", units_memory(rate, s->kb_s));
	if (s->round > 0)
		buf_printf(out, "round %d, ", s->round);
	if (row->is_vm && q->op == REQ_TASK && q->body != NULL)
		preview_hide_names(out, STEP_NAME(title, q->body, title));
	else
		preview_hide_names(out, words);
}

struct sheet {
	const struct jobrows *rows;
	const struct job *job;
	struct jobrows_room room;
	int name_columns, bar_columns;
	int64_t wall_ms;
};

static void
put_row(struct buf *out, const struct sheet *p, const struct jobrow *row)
{
	const struct job_step *s = active_step(row, p->job);
	struct buf line = BUF_INIT(BUF_UNLIMITED);
	int pm = row_pm(row, p->job);
	int used = put_cut(&line, row->name, p->name_columns);

	buf_printf(&line, "%*s", p->name_columns - used, "");
	put_bar(&line, pm, p->bar_columns, p->room.is_utf8);
	buf_printf(&line, " %3d%%", pm / 10);
	if (s != NULL) {
		put_time(&line, row, p->job, s, p->wall_ms);
		put_doing(&line, row, s, p->rows->conf);
	} else {
		buf_puts(&line, "  waiting");
	}
	put_fitted(out, line.p, p->room.columns);
	buf_free(&line);
}

/* The bar gives way first. */
static void
lay_out(struct sheet *p)
{
	int most = p->room.columns / 3, spare;

	if (most > NAME_COLUMNS)
		most = NAME_COLUMNS;
	for (size_t i = 0; i < p->rows->n; i++)
		if (p->name_columns < utf8_columns(p->rows->v[i].name))
			p->name_columns = utf8_columns(p->rows->v[i].name);
	if (p->name_columns > most)
		p->name_columns = most;
	spare = p->room.columns - p->name_columns - FIGURES_COLUMNS;
	p->bar_columns = spare < BAR_COLUMNS ? spare : BAR_COLUMNS;
	if (p->bar_columns < BAR_COLUMNS / 4)
		p->bar_columns = 0;
}

/* Returns how many lines it has added. */
static int
put_rows(struct buf *out, const struct sheet *p, bool active, int most)
{
	int n = 0;

	for (size_t i = 0; i < p->rows->n && n < most; i++) {
		const struct jobrow *row = &p->rows->v[i];

		if (active != (active_step(row, p->job) != NULL) ||
		    (!active && (!row->is_vm || jobrows_is_over(row, p->job))))
			continue;
		put_row(out, p, row);
		n++;
	}
	return n;
}

int
jobrows_put(struct buf *out, const struct jobrows *r, const struct job *job,
    struct jobrows_room room, int64_t wall_ms)
{
	struct sheet p = { r, job, room, .wall_ms = wall_ms };
	size_t over = 0, active = 0;
	char sum[100];
	int n, most;

	for (const struct jobrow *row = r->v; row < r->v + r->n; row++) {
		over += row->is_vm && jobrows_is_over(row, job);
		active += row->is_vm && active_step(row, job) != NULL;
	}
	lay_out(&p);
	most = room.lines - (r->nvms > 1);
	n = put_rows(out, &p, true, most);
	n += put_rows(out, &p, false, most - n);
	if (r->nvms < 2)
		return n;
	snprintf(sum, sizeof sum, "%zu of %zu VMs finished, %zu under way",
	    over, r->nvms, active);
	put_cut(out, sum, room.columns);
	buf_puts(out, "\n");
	return n + 1;
}

/* A plan while it runs, and the incident that it ends in. Home tells a failover
 * from the incident, which every console has, whoever runs the job. */
#include "tui/views/story.h"

#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/base/words.h"
#include "core/jobs/job_tell.h"
#include "core/planner/goal.h"
#include "tui/table/fates.h"
#include "tui/table/graph.h"
#include "tui/table/rows.h"
#include "tui/table/scales.h"
#include "tui/table/tile.h"
#include "tui/views/jobsview.h"
#include "tui/views/story_incident.h"
#include "tui/views/story_rows.h"
#include "tui/views/view.h"
#include "tui/widgets/meter.h"

enum { ALL_LINES = 3000 };

/* The failure that the job has answered, or NULL. */
static const struct incident *
incident_of(const struct frame *f, const struct job *job)
{
	const struct incidents *all;

	if (f->alarms == NULL || job->goal->kind != REORG_DOWN)
		return NULL;
	all = alarms_incidents(f->alarms);
	for (size_t i = 0; i < all->n; i++) {
		const struct incident *x = &all->v[i];

		if (x->kind != INCIDENT_FAILURE ||
		    x->failed_ms > job->made_ms ||
		    (x->back_ms != 0 && x->back_ms < job->made_ms))
			continue;
		for (size_t k = 0; k < job->goal->n; k++)
			if (strcmp(job->goal->names[k], x->subject) == 0)
				return x;
	}
	return NULL;
}

static void
put_headline(struct doc *d, const struct frame *f, const struct job *job,
    const struct job_rows *rows)
{
	int64_t end_ms = job->ended_ms > 0 ? job->ended_ms : f->wall_ms;
	char state[64], time[TEXT_MAX], count[100];
	int x = 1, y = d->y, end = d->c.w - 1;

	doc_blank(d);
	job_words(state, sizeof state, job);
	text_uptime(time, (end_ms - job->made_ms) / 1000);
	snprintf(count, sizeof count, "%zu of %zu VM%s, %s", rows->vms_done,
	    rows->vms, words_plural(rows->vms), time);
	canvas_right(&d->c, 0, y, end, STYLE_NORMAL, count);
	end -= utf8_columns(count) + 2;
	x += 2 + canvas_text(&d->c, x, y, end - x, job_style(job), state);
	canvas_text(&d->c, x, y, end - x, STYLE_HOST, job->title);
}

/* A job that has ended badly keeps the part that it has not done empty. */
static void
put_meter(struct doc *d, const struct job *job, const struct job_rows *rows)
{
	const struct rect r = { 1, d->y, d->c.w - 2, 1 };

	doc_blank(d);
	if (job_over(job))
		meter_bar(&d->c, r, STYLE_GOOD, (int64_t)rows->vms_done,
		    (int64_t)rows->vms);
	else
		meter_bar(&d->c, r, STYLE_BUSY, job_progress_pm(job), 1000);
}

/* What it waits for, or how it has ended. */
static void
put_summary(struct doc *d, const struct frame *f, const struct job *job)
{
	const struct incident *i = incident_of(f, job);
	char awaits[300], text[sizeof awaits + 16];

	job_awaits(awaits, sizeof awaits, job, f->wall_ms);
	snprintf(text, sizeof text, "Waiting %s.", awaits);
	if (awaits[0] != '\0')
		doc_text(d, 1, STYLE_BUSY, text);
	if (!job_over(job))
		return;
	if (job->outcome != NULL && (i == NULL || job->state != JOB_DONE))
		doc_text(d, 1, job_style(job),
		    job_why(job->title, job->outcome));
	if (i != NULL)
		story_incident_put_summary(d, f, i);
}

/* At least so many lines, so that nothing jumps when it has something to say.
 */
static void
put_steady_summary(struct doc *d, const struct frame *f, const struct job *job,
    int lines)
{
	int end = d->y + lines;

	put_summary(d, f, job);
	while (d->y < end)
		doc_blank(d);
}

/* Below a long list, the summary would be out of sight. */
static void
put_job(struct doc *d, const struct frame *f, const struct job *job, int most)
{
	enum { SUMMARY_H = 2, OTHER_LINES = 3 + SUMMARY_H };
	struct checklist l = { .n = 0 };
	struct job_rows rows;

	job_rows_make(&rows, job, model_conf(f->model));
	story_rows_list(&l, &rows, incident_of(f, job), f);
	put_headline(d, f, job, &rows);
	if (most < ALL_LINES) {
		checklist_put(d, &l, most - 1);
	} else if ((int)rows.n + OTHER_LINES > d->page) {
		put_meter(d, job, &rows);
		put_steady_summary(d, f, job, 1);
		checklist_put(d, &l, most);
	} else {
		put_meter(d, job, &rows);
		checklist_put(d, &l, d->page - OTHER_LINES);
		doc_blank(d);
		put_steady_summary(d, f, job, SUMMARY_H);
	}
	checklist_free(&l);
	job_rows_free(&rows);
}

static bool
involves(const struct job *job, const struct host *h)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (r->host == h->id ||
		    (r->op == REQ_MIGRATE && r->to == h->id))
			return true;
	}
	return false;
}

enum { TILE_W = 26, TILE_H = TILE_METERS + 2, TILES = 6 };

static void
draw_host(struct canvas *c, struct rect r, const struct frame *f,
    const struct host *h)
{
	struct graph g[GRAPHS];
	char count[40];

	snprintf(count, sizeof count, " %u VM%s ", f->rows->host[h->id].running,
	    words_plural(f->rows->host[h->id].running));
	canvas_box(c, (struct rect){ r.x, r.y, r.w, TILE_H }, STYLE_RULE, NULL);
	canvas_printf(c, r.x + 1, r.y, r.w / 2, STYLE_HOST, " %s ", h->name);
	canvas_right(c, r.x, r.y, r.w - 1, STYLE_NORMAL, count);
	tile_meters(c, (struct rect){ r.x + 2, r.y + 1, r.w - 4, TILE_METERS },
	    f->model, h);
	graph_of_host(g, h);
	scales_share(g, f->model);
	if (r.h >= 2 * TILE_H)
		graph_grid(c,
		    (struct rect){ r.x, r.y + TILE_H, r.w, r.h - TILE_H }, g,
		    GRAPH_MEMORY, &h->when, f->now);
}

/* In the lines that the screen has left, the load moves between the hosts. */
static void
put_hosts(struct doc *d, const struct frame *f, const struct job *job,
    int lines)
{
	const struct host *hosts[TILES];
	int n = 0, h = lines - d->y;

	FOR_EACH_HOST (host, f->model)
		if (n < TILES && n < d->c.w / TILE_W &&
		    host->health == HOST_LIVE && involves(job, host))
			hosts[n++] = host;
	if (h < TILE_H)
		return;
	doc_need(d, h);
	for (int i = 0; i < n; i++)
		draw_host(&d->c,
		    (struct rect){ i * (d->c.w / n), d->y, d->c.w / n, h }, f,
		    hosts[i]);
	d->y += h;
}

void
story_put_job(struct doc *d, const struct frame *f, const struct job *job)
{
	put_job(d, f, job, ALL_LINES);
	put_hosts(d, f, job, d->page);
}

void
story_put(struct doc *d, const struct frame *f, int most_lines)
{
	const struct job *job = jobs_open_plan(f);
	struct incident i = { .vms = NULL };

	if (story_incident_find(&i, f) && (job == NULL || !i.repaired))
		story_incident_put(d, f, &i, most_lines);
	else if (job != NULL && f->ui->time.mode == TIME_NOW)
		put_job(d, f, job, most_lines);
	story_incident_free(&i);
}

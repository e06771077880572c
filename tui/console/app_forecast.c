/* Opens the forecast, keeps it current, and handles its keys. Each plan is
 * solved in ui.planning like any other, and then moves to ui.forecast, where
 * nothing can apply it. */
#include "tui/console/app_forecast.h"

#include <stdio.h>

#include "core/base/mem.h"
#include "core/planner/prospect.h"
#include "tui/console/app_action.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_report.h"
#include "tui/console/app_rows.h"
#include "tui/console/command_remedy.h"
#include "tui/console/command_row.h"
#include "tui/console/command_verb.h"
#include "tui/console/command_words.h"
#include "tui/views/listview.h"

/* A slow plan is repeated less often. */
enum { RENEW_MS = 5000, RENEW_PER_PLAN = 10 };

static bool
is_shown(struct app *a)
{
	return app_layer(a)->view == VIEW_FORECAST;
}

/* --- The plan --- */

static void
forget(struct forecast_case *s)
{
	replan_free(&s->r);
	*s = (struct forecast_case){ .is_ready = false };
}

void
app_forecast_free(struct app *a)
{
	struct forecast *s = &a->ui.forecast;

	while (s->ncases > 0)
		forget(&s->cases[--s->ncases]);
	x_free(s->cases);
	s->cases = NULL;
}

static void
finish(struct app *a, const char *error)
{
	const struct forecast *all = &a->ui.forecast;
	struct forecast_case *s = &all->cases[all->solved];
	int64_t pause_ms = mono_diff_ms(a->now, all->asked) * RENEW_PER_PLAN;

	if (all->shows_all)
		pause_ms *= (int64_t)all->ncases;
	planning_close(&a->ui.planning);
	s->is_ready = error[0] == '\0';
	snprintf(s->error, sizeof s->error, "%s", error);
	s->due = mono_add_ms(a->now, pause_ms > RENEW_MS ? pause_ms : RENEW_MS);
}

static void
solve(struct app *a, uint32_t host)
{
	struct planning *p = &a->ui.planning;
	const char *const words[] = { goal_infos[REORG_DOWN].word,
		model_host(a->model, host)->name };
	struct goal g = { .names = NULL };
	struct err err = { 0 };

	if (a->ui.time.mode != TIME_NOW)
		return;
	planning_close(p);
	a->ui.forecast.solved = host;
	a->ui.forecast.asked = a->now;
	p->r.supposed = a->ui.supposed;
	if (goal_parse(&g, words, 2, &err) == 0 &&
	    replan_begin(&p->r, &g, NULL, a->model, &err) == 0) {
		p->state = PLANNING_FORECASTS;
		a->fx.solve = true;
	} else {
		finish(a, err.msg);
	}
	goal_free(&g);
}

void
app_forecast_renew(struct app *a)
{
	struct forecast *s = &a->ui.forecast;

	for (size_t i = 0; i < s->ncases; i++)
		s->cases[i].due = MONO_ZERO;
	solve(a, s->host);
}

void
app_forecast_came(struct app *a, const struct reorg *r)
{
	struct replan *solved = &a->ui.planning.r;
	struct forecast *s = &a->ui.forecast;

	if (r == NULL) {
		finish(a, "Cannot start a process to compute the plan.");
		return;
	}
	solved->reorg = *r;
	replan_free(&s->cases[s->solved].r);
	s->cases[s->solved].r = *solved;
	*solved = (struct replan){ .cluster = 0 };
	finish(a, "");
	if (s->solved != s->host)
		return;
	if (is_shown(a))
		app_rows_settle(a);
	reader_touch(a, false);
}

/* The shown host whose plan is due longest, the chosen one first; or
 * MODEL_NONE. */
static uint32_t
next_due(const struct app *a)
{
	const struct forecast *s = &a->ui.forecast;
	uint32_t host = s->host;

	for (uint32_t i = 0; s->shows_all && i < s->ncases; i++)
		if (forecast_has_host(a->model, i) &&
		    !mono_reached(s->cases[host].due, s->cases[i].due))
			host = i;
	return mono_reached(s->cases[host].due, a->now) ? host : MODEL_NONE;
}

/* A menu or a dialog is about a row, and may use ui.planning. */
bool
app_forecast_follow(struct app *a)
{
	if (ui_context(&a->ui) != CTX_FORECAST || a->ui.time.mode != TIME_NOW ||
	    a->ui.planning.state == PLANNING_FORECASTS ||
	    next_due(a) == MODEL_NONE)
		return false;
	solve(a, next_due(a));
	return true;
}

/* A plan that is not shown is not renewed, and so is dropped. */
void
app_forecast_measure(struct app *a)
{
	const struct frame f = app_frame(a);
	struct forecast *s = &a->ui.forecast;

	if (!is_shown(a))
		return;
	s->head_h = forecast_head_height(&f, a->w, a->h);
	s->shows_all = forecast_head_shows_all(&f, a->w, a->h);
	for (size_t i = 0; !s->shows_all && i < s->ncases; i++)
		if (i != s->host)
			forget(&s->cases[i]);
}

/* --- The host --- */

void
app_forecast_choose(struct app *a, uint32_t host)
{
	struct forecast *s = &a->ui.forecast;
	struct liststate *list = &app_layer(a)->list;

	s->host = host;
	list->sel = 0;
	list->at = list->top = 0;
	app_forecast_measure(a);
	solve(a, host);
}

/* Goes round the hosts in steps of that size. False if none qualifies. */
static bool
choose_next(struct app *a, size_t step, bool only_troubled)
{
	const struct frame f = app_frame(a);
	size_t n = model_nhosts(a->model);

	for (size_t i = 1; i <= n; i++) {
		uint32_t host =
		    (uint32_t)((a->ui.forecast.host + i * step) % n);

		if (forecast_has_host(a->model, host) &&
		    (!only_troubled || forecast_is_troubled(&f, host))) {
			app_forecast_choose(a, host);
			return true;
		}
	}
	return false;
}

void
cmd_forecast_next(struct app *a)
{
	choose_next(a, 1, false);
}

void
cmd_forecast_prev(struct app *a)
{
	choose_next(a, model_nhosts(a->model) - 1, false);
}

void
cmd_forecast_trouble(struct app *a)
{
	if (!choose_next(a, 1, true))
		app_say(a, STYLE_STATUS,
		    "No host is known whose VMs would stay down or wait.");
}

/* The row's own host, else the one of the cluster whose failure hurts most,
 * else its first. MODEL_NONE if it has no Xen host. */
static uint32_t
first_host(const struct app *a, const struct command_row *row, uint32_t cluster)
{
	uint32_t host = MODEL_NONE;

	if (row->vm != NULL)
		host = row->vm->host;
	else if (row->about.host != NULL)
		host = conf_find_host(model_conf(a->model), row->about.host);
	if (host >= model_nhosts(a->model) ||
	    model_host(a->model, host)->cluster != cluster)
		host = a->prospects != NULL &&
			a->prospects->clusters[cluster].known ?
		    a->prospects->clusters[cluster].worst :
		    MODEL_NONE;
	FOR_EACH_HOST (h, a->model)
		if (host == MODEL_NONE && h->cluster == cluster)
			host = h->id;
	return host != MODEL_NONE && forecast_has_host(a->model, host) ?
	    host :
	    MODEL_NONE;
}

/* It replaces an open plan, whose ui.planning it needs. */
static void
open_view(struct app *a, const char *name)
{
	const struct conf *conf = model_conf(a->model);
	struct command_row row;
	uint32_t cluster, host;

	command_row(a, &row);
	name = name != NULL ? name : row.about.cluster;
	cluster = name != NULL ? conf_find_cluster(conf, name) : app_cluster(a);
	host = cluster < conf->nclusters ? first_host(a, &row, cluster) :
					   MODEL_NONE;
	if (host == MODEL_NONE) {
		app_say(a, STYLE_WARN,
		    "There is no such cluster of Xen hosts.");
		return;
	}
	for (size_t i = 1; i < a->ui.nlayers; i++)
		if (a->ui.layer[i].view == VIEW_PLAN ||
		    a->ui.layer[i].view == VIEW_FORECAST)
			a->ui.nlayers = i;
	app_forecast_free(a);
	a->ui.forecast.ncases = model_nhosts(a->model);
	a->ui.forecast.cases =
	    x_calloc(a->ui.forecast.ncases, sizeof *a->ui.forecast.cases);
	app_push(a, VIEW_FORECAST, a->ui.sel);
	app_forecast_choose(a, host);
	if (row.vm != NULL)
		app_layer(a)->list.sel = (uint64_t)row.vm->id + 1;
}

void
app_forecast(struct app *a, const char *args)
{
	const struct verb *v = noun_command(a->nouns, "forecast");
	struct verb_call call;

	if ((a->ui.time.mode != TIME_NOW && !app_can_act(a)) ||
	    !command_read(a, &call, v, args))
		return;
	if (call.args.n > 0 || verb_call_flag(&call, "--if") ||
	    command_check_output(&call, NULL) != 0)
		app_report(a, v, args);
	else
		open_view(a, verb_call_option(&call, "--cluster"));
	verb_call_free(&call);
}

/* --- The VM --- */

struct row_id
app_forecast_row(struct app *a)
{
	const struct frame f = app_frame(a);
	uint64_t id = listview_selected_id(&f);
	uint32_t host = a->ui.forecast.host;

	if (id == 0 || model_vm(a->model, (uint32_t)(id - 1)) == NULL)
		return (struct row_id){ ROW_HOST, host, host };
	return (struct row_id){ ROW_VM, (uint32_t)(id - 1), MODEL_NONE };
}

void
cmd_forecast_remedy(struct app *a)
{
	const struct frame f = app_frame(a);
	const struct row_id row = app_forecast_row(a);
	struct forecast_remedy remedy = { .way = FORECAST_DETAILS };

	if (row.kind == ROW_VM)
		forecast_remedy(&remedy, &f, row.id);
	switch (remedy.way) {
	case FORECAST_DETAILS:
	case FORECAST_BY_HAND: app_push(a, VIEW_DETAIL, row); break;
	case FORECAST_RULES:
		command_choose(a, noun_command(a->nouns, "rule set"));
		break;
	case FORECAST_COMMAND: command_remedy(a, remedy.command); break;
	}
}

/* The console's state as it follows the model. The selection is a VM, host or
 * cluster, never a line: when rows are made anew, the selected one is found
 * again wherever it went, and the list is scrolled so that it stays on the
 * same line of the screen. */
#include "tui/console/app.h"

#include <string.h>

#include "core/alarms/alarm.h"
#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/protect/replicaduty.h"
#include "core/model/vmaddress.h"
#include "tui/console/app_forecast.h"
#include "tui/console/app_sheet.h"
#include "tui/console/app_wall.h"
#include "tui/table/columns.h"
#include "tui/table/table.h"
#include "tui/views/dashboard.h"
#include "tui/views/view.h"

enum { MSG_MS = 6000 };

void
app_init(struct app *a, const struct model *m,
    const struct noun *const *nouns)
{
	size_t ndormant;
	char why[256];

	memset(a, 0, sizeof *a);
	a->model = m;
	a->nouns = nouns;
	a->ui.nlayers = 1;
	a->ui.time.seeking = -1;
	vmcon_init(&a->vmcon);
	a->ui.cluster_folded = x_calloc(model_conf(m)->nclusters + 1,
	    sizeof *a->ui.cluster_folded);
	a->ui.host_folded = x_calloc(model_nhosts(m) + 1,
	    sizeof *a->ui.host_folded);
	a->mouse = model_conf(m)->mouse;
	keymap_init(&a->keys, model_conf(m));
	ndormant = model_nhosts(m) + model_conf(m)->nclusters + 1;
	a->ui.dormant_folded = x_calloc(ndormant,
	    sizeof *a->ui.dormant_folded);
	for (size_t i = 0; i < ndormant; i++)
		a->ui.dormant_folded[i] = true;
	a->ui.kept = a->ui.pinned = MODEL_NONE;
	saved_init(&a->ui.saved, model_conf(m));
	a->ui.clusters = model_conf(m)->nclusters;
	if (model_conf(m)->columns != NULL)
		colset_parse(&a->ui.columns_default, model_conf(m)->columns,
		    why, sizeof why);
	a->ui.columns = a->ui.columns_default;
	a->w = 80;
	a->h = a->ui.screen_h = 24;
	app_remake(a);
}

void
app_free(struct app *a)
{
	reader_free(&a->reader);
	vmcon_free(&a->vmcon);
	while (a->vncs.n > 0)
		vncview_close(&a->vncs.v[--a->vncs.n]);
	rows_free(&a->rows);
	x_free(a->astray);
	keymap_free(&a->keys);
	act_close(&a->ui.act);
	planning_close(&a->ui.planning);
	app_forecast_free(a);
	form_free(&a->ui.form.form);
	verb_call_free(&a->ui.list.call);
	verb_call_free(&a->ui.list.outer);
	listing_free(&a->ui.list.outer_table);
	listing_free(&a->ui.list.table);
	plan_free(&a->acted);
	verb_call_free(&a->past_call);
	plan_free(&a->maintaining.plan);
	lineedit_free(&a->ui.line);
	palette_free(&a->ui.palette);
	words_free(&a->history);
	vmpast_free(&a->past);
	x_free(a->ui.stats.timeline);
	x_free(a->clip);
	x_free(a->ui.output);
	x_free(a->ui.output_title);
	filter_free(&a->ui.filter);
	marks_free(&a->ui.marks);
	saved_free(&a->ui.saved);
	x_free(a->ui.cluster_folded);
	x_free(a->ui.host_folded);
	x_free(a->ui.dormant_folded);
	memset(a, 0, sizeof *a);
}

bool
app_home_top(const struct app *a)
{
	return a->ui.nlayers == 1;
}

struct frame
app_frame(const struct app *a)
{
	bool is_now = a->ui.time.mode == TIME_NOW;
	const struct alarms *present = is_now ? a->alarms : a->present_alarms;

	return (struct frame){
		.model = a->model,
		.ui = &a->ui,
		.rows = &a->rows,
		.keys = &a->keys,
		.nouns = a->nouns,
		.alarms = a->alarms,
		.incidents = present != NULL ? alarms_incidents(present) : NULL,
		/* They are about now. */
		.prospects = a->ui.time.mode == TIME_NOW ? a->prospects : NULL,
		.vmcon = &a->vmcon,
		.vncs = is_now ? &a->vncs : NULL,
		.jobs = a->jobs,
		.others = a->others,
		.earlier = a->earlier,
		.probes = a->probes,
		.now = is_now ? a->now : a->ui.time.at,
		.wall_ms = is_now ? a->wall_ms : a->ui.time.wall_ms,
		.title = a->title,
		.demo = a->demo,
		.read_only = a->read_only,
	};
}

struct layout
app_layout(const struct app *a)
{
	struct layout l;

	layout_make(&l, &a->ui, a->w, a->h);
	return l;
}

static int
home_lines(const struct app *a)
{
	struct layout l;

	layout_home(&l, &a->ui, a->w, a->h);
	return l.body.h;
}

/* --- Selection and scroll ------------------------------------------------------ */

static void
clamp_top(struct app *a)
{
	int lines = home_lines(a), n = (int)a->rows.n;
	int sel = (int)a->ui.sel_row;

	if (a->ui.top > sel)
		a->ui.top = sel;
	if (a->ui.top < sel - lines + 1)
		a->ui.top = sel - lines + 1;
	if (a->ui.top > n - lines)
		a->ui.top = n - lines;
	if (a->ui.top < 0)
		a->ui.top = 0;
}

/* Rows of an unfolded tree that are no VMs. */
static size_t
other_rows(const struct app *a)
{
	return a->ui.flat ? 0 : a->ui.clusters + 2 * model_nhosts(a->model) +
	    services_of(a->model)->n;
}

static bool
is_roomy(const struct app *a)
{
	return !a->ui.grouped &&
	    layout_is_roomy(other_rows(a) + model_nvms(a->model), a->h);
}

/* In the dead host's tile if it fits there, else above the tree. */
static void
place_story(struct app *a)
{
	struct home_facts *home = &a->ui.home;
	struct frame f = app_frame(a);
	struct layout l;

	home->story = home->incident_h = 0;
	if (a->w < SCREEN_MIN_W || a->h < SCREEN_MIN_H)
		return;
	layout_home(&l, &a->ui, a->w, a->h);
	home->incident_h = dashboard_incident_height(&l, &f);
	layout_home(&l, &a->ui, a->w, a->h);
	if (l.tile_h < home->incident_h)
		home->incident_h = 0;
	if (home->incident_h == 0)
		home->story = home_story_height(&f, a->w, a->h);
}

/* WAITS is blank on most days, so it takes the room of other columns only once
 * a VM on the screen waits. It keeps that for a while, so that they stand still.
 */
static void
follow_waits(struct app *a, int lines)
{
	enum { KEPT_MS = 300000 };
	const struct frame f = app_frame(a);
	size_t top = a->ui.top > 0 ? (size_t)a->ui.top : 0;

	for (size_t i = top; i < a->rows.n && i - top < (size_t)lines; i++) {
		const struct item it = row_item(&f, &a->rows.v[i]);

		if (column_count_waiting(&it) > 0)
			a->ui.waits_until = mono_add_ms(a->now, KEPT_MS);
	}
	a->ui.waits = a->ui.waits_until.ns != 0 &&
	    mono_before(a->now, a->ui.waits_until);
}

static void
measure_home(struct app *a)
{
	struct home_facts *home = &a->ui.home;
	const struct sum *all = &a->rows.all;
	struct layout l;

	home->hosts = (int)model_nhosts(a->model);
	home->rows = (int)a->rows.n;
	home->open_rows = (int)(other_rows(a) +
	    (home->roomy ? all->vms : all->running + all->unsure));
	home->journal = notice_is_followed(a->model);
	place_story(a);
	home->name_w = a->rows.name_w;
	layout_home(&l, &a->ui, a->w, a->h);
	home->events = l.events.h > 0;
	if (a->ui.menu != MENU_COLUMNS)
		home->tiles = l.tiles.h + l.meters.h > 0;
	home->side = l.graphs.x > 0;
	home->side_due = l.side_due;
	follow_waits(a, l.body.h);
}

void
app_select(struct app *a, size_t row)
{
	if (a->rows.n == 0)
		return;
	a->ui.sel_row = row < a->rows.n ? row : a->rows.n - 1;
	a->ui.sel = a->ui.anchor = a->rows.v[a->ui.sel_row].id;
	a->ui.sel_set = true;
	clamp_top(a);
}

static bool
has_doubles(const struct model *m)
{
	return model_nconflicts(m, CONFLICT_UUID) +
	    model_nconflicts(m, CONFLICT_MAYBE) > 0;
}

void
app_remake(struct app *a)
{
	app_filter_facts(a);
	a->ui.home.roomy = is_roomy(a);
	rows_make(&a->rows, a->model, &a->ui);
	app_settle(a);
}

/* A sample will do, as this is asked after every observation. */
static bool
has_addresses(const struct model *m)
{
	enum { SAMPLE = 64 };

	for (size_t i = 0; i < model_nvms(m); i += model_nvms(m) / SAMPLE + 1)
		if (vmaddress_of(m, model_vm_at(m, i)).len > 0)
			return true;
	return false;
}

void
app_settle(struct app *a)
{
	struct ui *ui = &a->ui;
	size_t was = ui->sel_row, at;

	a->generation = model_generation(a->model);
	a->shape = model_shape(a->model);
	a->doubled = has_doubles(a->model);
	ui->addresses = ui->addresses || has_addresses(a->model);
	ui->replicas = replicaduty_any(a->model);
	measure_home(a);
	if (a->rows.n == 0) {
		ui->top = 0;
		return;
	}
	at = ui->sel_set ? rows_find_moved(&a->rows, ui->sel) : 0;
	if (at == a->rows.n)
		at = rows_find_around(&a->rows, a->model, ui->sel);
	if (at == a->rows.n)
		at = was < a->rows.n ? was : a->rows.n - 1;
	ui->top += (int)at - (int)was;
	ui->sel_row = at;
	ui->sel = a->rows.v[at].id;
	clamp_top(a);
}

void
app_resize(struct app *a, int w, int h)
{
	a->w = w;
	a->h = a->ui.screen_h = h;
	app_vmconsole_resize(a);
	app_forecast_measure(a);
	app_wall_tick(a);
	reader_touch(a, false);
	if (a->ui.home.roomy != is_roomy(a))
		app_remake(a);
	measure_home(a);
	clamp_top(a);
}

/* Follows the model. Ordered by name and without a filter, rows stay as they
 * are while only figures change, which is nearly always; conflicts come and go
 * without a change of shape, and split a VM over hosts. */
static void
refresh(struct app *a)
{
	if (a->generation == model_generation(a->model))
		return;
	if (a->shape != model_shape(a->model))
		app_marks_follow(a);
	if (a->shape != model_shape(a->model) || a->doubled ||
	    has_doubles(a->model) || a->ui.filter.n > 0 ||
	    a->ui.sort != table_find("name")) {
		/* A filter that finds nothing leaves ui.sel without a row. */
		bool has_row = a->ui.sel_row < a->rows.n;

		a->ui.kept = has_row && a->ui.sel.kind == ROW_VM &&
		    a->ui.sel_set ? a->ui.sel.id : MODEL_NONE;
		a->ui.pinned = has_row && !a->rows.v[a->ui.sel_row].grouped ?
		    a->ui.kept : MODEL_NONE;
		app_remake(a);
		return;
	}
	rows_sum(&a->rows, a->model);
	a->ui.replicas = replicaduty_any(a->model);
	a->generation = model_generation(a->model);
}

/* --- Time ------------------------------------------------------------------------ */

void
app_ready(struct app *a, struct mono now, int64_t wall_ms)
{
	a->now = now;
	a->wall_ms = wall_ms;
	if (a->shape != model_shape(a->model) ||
	    a->doubled != has_doubles(a->model))
		refresh(a);
}

void
app_tick(struct app *a, struct mono now, int64_t wall_ms)
{
	a->now = now;
	a->wall_ms = wall_ms;
	if (a->ui.msg[0] != '\0' && mono_reached(a->ui.msg_until, now))
		a->ui.msg[0] = '\0';
	refresh(a);
	measure_home(a);
	clamp_top(a);
	app_filters_follow(a);
	app_vmconsole_follow(a);
	app_plan_watch(a);
	app_sheet_tick(a);
	app_forecast_measure(a);
	app_wall_tick(a);
	reader_tick(a);
}

void
app_draw(const struct app *a, struct canvas *c)
{
	struct frame f = app_frame(a);

	c->ascii = a->ascii;
	if (ui_context(&a->ui) == CTX_WALL)
		wall_draw(&a->wall, c);
	else if (a->ui.reader && a->ui.layer[a->ui.nlayers - 1].view != VIEW_VMCONSOLE)
		reader_draw(a, c);
	else
		screen_draw(c, &f);
}

void
app_say(struct app *a, enum style style, const char *fmt, ...)
{
	FORMAT_ARGS(a->ui.msg, fmt);
	a->ui.msg_style = style;
	a->ui.msg_is_news = false;
	a->ui.msg_until = mono_add_ms(a->now, MSG_MS);
}

/* The cursor is a time, so it stays with its moment when the period or the
 * screen changes. */
#include "tui/console/app_stats.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/inventory.h"
#include "core/protect/poolforecast.h"
#include "tui/call/stats_query.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_row.h"
#include "tui/console/command_words.h"

enum period { HOUR, DAY, WEEK, MONTH, YEAR, PERIODS };

static const struct {
	const char *name;
	int seconds;
} periods[PERIODS] = {
	{ "hour", STATS_HOUR },
	{ "day", STATS_DAY },
	{ "week", 7 * STATS_DAY },
	{ "month", 31 * STATS_DAY },
	{ "year", 365 * STATS_DAY },
};

/* The shortest that is as long as what is shown. */
static enum period
period_of(const struct statsview *v)
{
	enum period p = HOUR;

	while (p < YEAR && periods[p].seconds < v->want.to - v->want.from)
		p++;
	return p;
}

static void
set_period(struct app *a, enum period p)
{
	struct statsview *v = &a->ui.stats;

	v->period = periods[p].name;
	v->want.to = a->wall_ms / 1000;
	v->want.from = v->want.to - periods[p].seconds;
	v->due = MONO_ZERO;
	x_free(v->timeline);
	v->timeline = NULL;
}

/* Those that a VM has now; 0 for anything else. */
static int
count_vcpus(const struct model *m, const struct timeline_want *w)
{
	FOR_EACH_VM (vm, m)
		if (w->kind == STATS_OF_VM && vm->cluster == w->cluster &&
		    strcmp(vm->name, w->name) == 0 && vm_main(vm) != NULL &&
		    vm_main(vm)->vcpus > 0)
			return vm_main(vm)->vcpus;
	return 0;
}

static void
open_view(struct app *a, const struct timeline_want *w, bool has_period)
{
	x_free(a->ui.stats.timeline);
	a->ui.stats =
	    (struct statsview){ .want = *w, .vcpus = count_vcpus(a->model, w) };
	if (!has_period)
		set_period(a, w->kind == STATS_OF_POOL ? MONTH : DAY);
	app_push(a, VIEW_STATS, a->ui.sel);
}

void
app_stats(struct app *a, const char *args)
{
	struct timeline_want w;
	struct verb_call call;
	struct err err;

	if (args[0] == '\0') {
		cmd_stats(a);
		return;
	}
	if (!command_read(a, &call, noun_command(a->nouns, "stats"), args))
		return;
	command_row_supply(a, &call, false);
	if (command_check_output(&call, &err) != 0 ||
	    verb_call_operands(&call, &err) != 0 ||
	    stats_query(&w, &call, model_conf(a->model), a->wall_ms, &err) != 0)
		command_say(a, &err);
	else
		open_view(a, &w,
		    verb_call_option(&call, "--since") != NULL ||
			verb_call_option(&call, "--until") != NULL);
	verb_call_free(&call);
}

/* The row of a shared pool names no host. */
static const char *
host_of_pool(const struct model *m, uint32_t cluster, const char *pool)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->npools; i++) {
		const struct host *h = model_host(m, inv->pools[i].host);

		if (h->cluster == cluster &&
		    strcmp(inv->pools[i].name, pool) == 0)
			return h->name;
	}
	return "";
}

void
cmd_stats(struct app *a)
{
	struct timeline_want w = { .kind = STATS_OF_POOL };
	struct command_row row;
	const struct subject *s = &row.about;

	command_row(a, &row);
	if (s->cluster == NULL ||
	    (s->vm == NULL && s->host == NULL && s->pool == NULL)) {
		app_say(a, STYLE_WARN,
		    "Select one VM, host or pool to see its graphs.");
		return;
	}
	w.cluster = conf_find_cluster(model_conf(a->model), s->cluster);
	if (s->pool != NULL) {
		poolforecast_name(w.name,
		    s->host != NULL ?
			s->host :
			host_of_pool(a->model, w.cluster, s->pool),
		    s->pool);
	} else if (s->vm != NULL) {
		w.kind = STATS_OF_VM;
		snprintf(w.name, sizeof w.name, "%s",
		    row.vm != NULL ? row.vm->name : s->vm);
	} else {
		w.kind = STATS_OF_HOST;
		snprintf(w.name, sizeof w.name, "%s", s->host);
	}
	open_view(a, &w, false);
}

/* --- Keys --- */

void
cmd_stats_longer(struct app *a)
{
	set_period(a, (period_of(&a->ui.stats) + 1) % PERIODS);
}

void
cmd_stats_shorter(struct app *a)
{
	set_period(a, (period_of(&a->ui.stats) + PERIODS - 1) % PERIODS);
}

/* Without a cursor, it is the empty range after the end. */
static struct timeline_range
cursor_slots(const struct app *a)
{
	const struct chart c =
	    statsview_chart(&a->ui.stats, app_layout(a).body);

	if (c.cursor == 0)
		return (struct timeline_range){ c.timeline->n, c.timeline->n };
	return chart_range(&c);
}

void
cmd_stats_left(struct app *a)
{
	struct statsview *v = &a->ui.stats;

	if (v->timeline != NULL && cursor_slots(a).first > 0)
		v->cursor =
		    timeline_time(v->timeline, cursor_slots(a).first - 1);
}

void
cmd_stats_right(struct app *a)
{
	struct statsview *v = &a->ui.stats;

	if (v->timeline != NULL && cursor_slots(a).end < v->timeline->n)
		v->cursor = timeline_time(v->timeline, cursor_slots(a).end);
	else
		v->cursor = 0;
}

void
cmd_stats_peak(struct app *a)
{
	struct statsview *v = &a->ui.stats;
	const struct timeline *t = v->timeline;

	if (t != NULL)
		v->cursor = timeline_time(t,
		    timeline_peak(t, (enum stats_metric)v->selected,
			timeline_all(t)));
}

/* From the first one, it goes round to the last. */
void
cmd_stats_mark(struct app *a)
{
	struct statsview *v = &a->ui.stats;
	const struct timeline *t = v->timeline;
	size_t i = t != NULL ? t->nmarks : 0;

	if (i == 0) {
		app_say(a, STYLE_STATUS, "This period has no events.");
		return;
	}
	while (i > 0 && v->cursor != 0 && t->marks[i - 1].at >= v->cursor)
		i--;
	v->cursor = t->marks[(i > 0 ? i : t->nmarks) - 1].at;
}

void
app_stats_move(struct app *a, long by)
{
	struct statsview *v = &a->ui.stats;
	long last = (long)chart_count(v->want.kind) - 1;
	long to = (long)v->selected + by;

	if (to > last)
		to = last;
	v->selected = to > 0 ? (size_t)to : 0;
}

/* --- Reading --- */

const struct timeline_want *
app_stats_want(struct app *a, struct mono now, int64_t wall_ms)
{
	enum { AGAIN_MS = 60000 };
	struct statsview *v = &a->ui.stats;

	if (app_layer(a)->view != VIEW_STATS || !mono_reached(v->due, now))
		return NULL;
	v->due = mono_add_ms(now, AGAIN_MS);
	if (v->period != NULL) {
		v->want.from += wall_ms / 1000 - v->want.to;
		v->want.to = wall_ms / 1000;
	}
	return &v->want;
}

void
app_stats_came(struct app *a, const struct timeline *t)
{
	struct statsview *v = &a->ui.stats;

	if (v->due.ns == 0) /* it answers an earlier question */
		return;
	if (v->timeline == NULL)
		reader_touch(a, false);
	x_free(v->timeline);
	v->timeline = x_copyarray(t, 1, sizeof *t);
	if (v->cursor < t->first)
		v->cursor = 0;
}

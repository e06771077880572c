/* stats and busiest: the recorded past, as graphs and tables. */
#include <fnmatch.h>
#include <langinfo.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "tui/call/name_operands.h"
#include "tui/call/stats_query.h"
#include "tui/cli/verb.h"
#include "tui/console/app_stats.h"
#include "tui/session/historyout.h"
#include "tui/session/timelines.h"
#include "tui/table/chart.h"

/* One VM of a ranking. */
struct ranked {
	const struct timeline_want *vm;
	struct stats_sum sums[STATS_METRICS];
	int64_t key; /* of the metric that counts */
};

struct report {
	const struct verb_call *call;
	struct conf conf;
	struct timeline_want want;
	struct listing table;
	const char *columns[LISTING_COLUMNS + 1];
	size_t ncolumns;
	struct err err;
	/* For busiest: */
	enum stats_metric by;
	struct timeline_want *vms;
	struct ranked *ranks;
	size_t nvms, cap, nranks;
};

static bool
wants_text(const struct report *r)
{
	return r->call->format == FORMAT_TEXT;
}

/* --- Tables --- */

static void
add_columns(struct report *r)
{
	const struct chart_metric *m = chart_metrics(r->want.kind);

	for (size_t k = 0; k < STATS_METRICS && m[k].name != NULL; k++) {
		r->columns[r->ncolumns++] = m[k].name;
		r->columns[r->ncolumns++] =
		    wants_text(r) ? "peak" : m[k].peak_name;
	}
}

static void
add_value(struct report *r, const struct chart_metric *m, int64_t value)
{
	char words[TEXT_MAX], text[2 * TEXT_MAX] = "";

	m->words(words, value);
	if (value >= 0)
		snprintf(text, sizeof text, "%s%s", words + strspn(words, " "),
		    m->words == text_percent ? "%" : "");
	listing_number(&r->table, text, m->suffix, (double)value);
}

static void
add_sums(struct report *r, const struct stats_sum sums[STATS_METRICS])
{
	const struct chart_metric *m = chart_metrics(r->want.kind);

	for (size_t k = 0; k < STATS_METRICS && m[k].name != NULL; k++) {
		add_value(r, &m[k], stats_average(&sums[k]));
		add_value(r, &m[k], stats_peak(&sums[k]));
	}
}

/* --- stats --- */

static void
add_events(struct report *r, const struct timeline *t, size_t slot)
{
	struct buf text;

	buf_init(&text, sizeof t->marks);
	for (size_t i = 0; i < t->nmarks; i++)
		if (timeline_slot(t, t->marks[i].at) == slot)
			buf_printf(&text, "%s%s", text.len > 0 ? "; " : "",
			    t->marks[i].text);
	listing_text(&r->table, text.len > 0 ? text.p : "");
	buf_free(&text);
}

static void
print_slots(struct report *r, const struct timeline *t)
{
	r->columns[r->ncolumns++] = "time";
	r->columns[r->ncolumns++] = "step_s";
	add_columns(r);
	r->columns[r->ncolumns++] = "events";
	for (size_t i = 0; i < t->n; i++) {
		time_t at = (time_t)timeline_time(t, i);
		char when[TEXT_MAX] = "";
		struct tm tm;

		if (gmtime_r(&at, &tm) != NULL)
			strftime(when, sizeof when, "%Y-%m-%dT%H:%M:%SZ", &tm);
		listing_row(&r->table);
		listing_text(&r->table, when);
		listing_integer(&r->table, t->step);
		add_sums(r, t->slots[i]);
		add_events(r, t, i);
	}
	verb_call_print(r->call, &r->table);
}

static void
print_graphs(const struct report *r, const struct timeline *t)
{
	enum { USUAL = 80, LEAST = 40, MOST = 400, LINES = 3, POOL_LINES = 8 };
	struct chart c = { t, USUAL,
		t->want.kind == STATS_OF_POOL ? POOL_LINES : LINES,
		.selected = STATS_METRICS };
	char subject[2 * TIMELINE_NAME], period[3 * TEXT_MAX];
	struct winsize size;
	struct buf text = BUF_INIT(1 << 20);
	struct doc d;

	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 &&
	    size.ws_col >= LEAST)
		c.width = size.ws_col < MOST ? size.ws_col : MOST;
	chart_subject(subject, sizeof subject, &t->want);
	chart_period(period, sizeof period, &c);
	printf("%s: %s\n", subject, period);
	doc_init(&d, c.width,
	    r->conf.ascii || strcmp(nl_langinfo(CODESET), "UTF-8") != 0);
	chart_put(&d, &c);
	chart_put_marks(&d, &c, TIMELINE_MARKS);
	chart_put_legend(&d);
	d.c.h = d.y;
	canvas_dump(&d.c, &text);
	verb_print(&text);
	doc_free(&d);
}

static void
explain_empty(struct report *r, const struct timeline_want *w)
{
	bool is_vm = w->kind == STATS_OF_VM;

	if (is_vm && conf_find_cluster(&r->conf, w->name) != CONF_NO_CLUSTER)
		err_set(&r->err, ERR_FAILED,
		    "%.100s is a cluster; name a VM or host, or run xendeck "
		    "busiest",
		    w->name);
	else if (!is_vm ||
	    verb_names_check_recorded(w->name, &r->conf, &r->err) == 0)
		err_set(&r->err, ERR_FAILED, "%.200s: " CHART_NO_DATA, w->name);
}

static void
print_timeline(void *arg, const struct timeline *t)
{
	struct report *r = arg;

	if (t->err.kind != ERR_NONE)
		r->err = t->err;
	else if (timeline_is_empty(t))
		explain_empty(r, &t->want);
	else if (wants_text(r))
		print_graphs(r, t);
	else
		print_slots(r, t);
}

static void
stats(struct report *r)
{
	if (stats_query(&r->want, r->call, &r->conf, loop_wall_ms(), &r->err) ==
	    0)
		timelines_read(&r->conf, &r->want, 1,
		    &(struct timeline_sink){ print_timeline, r });
}

/* --- busiest --- */

static void
take_vm(void *arg, const char *const *fields)
{
	struct report *r = arg;
	struct timeline_want w = r->want;
	bool meant = r->call->args.n == 0;

	for (size_t i = 0; i < r->call->args.n; i++)
		meant |= fnmatch(r->call->args.v[i], fields[1], 0) == 0;
	w.cluster = conf_find_cluster(&r->conf, fields[0]);
	snprintf(w.name, sizeof w.name, "%s", fields[1]);
	if (!meant || w.cluster == CONF_NO_CLUSTER)
		return;
	*X_APPEND(r->vms, r->nvms, r->cap) = w;
}

static void
rank(void *arg, const struct timeline *t)
{
	struct report *r = arg;
	struct ranked *x = &r->ranks[r->nranks];

	if (t->err.kind != ERR_NONE)
		r->err = t->err;
	x->vm = &r->vms[r->nranks++];
	for (enum stats_metric k = 0; k < STATS_METRICS; k++)
		x->sums[k] = timeline_sum(t, k, timeline_all(t));
	x->key = verb_call_flag(r->call, "--peak") ?
	    stats_peak(&x->sums[r->by]) :
	    stats_average(&x->sums[r->by]);
}

/* r->vms is sorted by name. */
static int
busiest_first(const void *x, const void *y)
{
	const struct ranked *a = x, *b = y;

	if (a->key != b->key)
		return a->key > b->key ? -1 : 1;
	return (a->vm > b->vm) - (a->vm < b->vm);
}

static void
print_ranks(struct report *r)
{
	r->columns[r->ncolumns++] = "name";
	add_columns(r);
	r->columns[r->ncolumns++] = "cluster";
	qsort(r->ranks, r->nranks, sizeof *r->ranks, busiest_first);
	for (size_t i = 0; i < r->nranks && r->ranks[i].key >= 0; i++) {
		const struct ranked *x = &r->ranks[i];

		listing_row(&r->table);
		listing_text(&r->table, x->vm->name);
		add_sums(r, x->sums);
		listing_text(&r->table, r->conf.clusters[x->vm->cluster].name);
	}
	if (r->table.n > 0)
		verb_call_print(r->call, &r->table);
	else if (r->nvms == 0 && r->call->args.n > 0)
		err_set(&r->err, ERR_FAILED,
		    "no recorded VM is called '%.100s'; "
		    "expected a name or a pattern such as 'web*'",
		    r->call->args.v[0]);
	else
		err_set(&r->err, ERR_FAILED, CHART_NO_DATA);
}

static void
busiest(struct report *r)
{
	enum { ENOUGH_SLOTS = 24 };
	char from[STATS_NUMBER];
	const char *by = "cpu";

	r->want = (struct timeline_want){ STATS_OF_VM, .enough = ENOUGH_SLOTS,
		.unmarked = true };
	if (verb_call_choice(&by, r->call, "--by", "cpu|memory|network|disk",
		&r->err) != 0 ||
	    stats_query_period(&r->want, r->call, loop_wall_ms(), &r->err) !=
		0 ||
	    historyout_query(&r->conf,
		"SELECT DISTINCT cluster, subject FROM xendeck_history WHERE "
		"kind "
		"= 'vm' AND seen_ms >= $1 ORDER BY subject, cluster",
		(const char *const[]){
		    stats_number(from, r->want.from * 1000), NULL },
		take_vm, r, &r->err) != 0)
		return;
	while (strcmp(chart_metrics(STATS_OF_VM)[r->by].name, by) != 0)
		r->by++;
	r->ranks = x_calloc(r->nvms + 1, sizeof *r->ranks);
	timelines_read(&r->conf, r->vms, r->nvms,
	    &(struct timeline_sink){ rank, r });
	if (r->err.kind == ERR_NONE)
		print_ranks(r);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call, bool of_one)
{
	struct report r = { .call = call, .table.columns = r.columns };
	int rc;

	conf_init(&r.conf);
	rc = verb_conf(ctx, &r.conf);
	r.conf.ascii |= ctx->ascii;
	if (rc == 0 && of_one)
		stats(&r);
	else if (rc == 0)
		busiest(&r);
	if (r.err.kind == ERR_USAGE)
		rc = verb_usage(call->verb, "%s", r.err.msg);
	else if (r.err.kind != ERR_NONE)
		rc = verb_fail(&r.err);
	listing_free(&r.table);
	conf_free(&r.conf);
	x_free(r.vms);
	x_free(r.ranks);
	return rc;
}

static int
run_stats(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx, call, true);
}

static int
run_busiest(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return run(ctx, call, false);
}

const struct verb verb_stats = {
	.name = "stats",
	.also = ALSO("host stats"),
	.title = "Show graphs of the past",
	.operands = { { "VM|HOST", .type = IS_VM | IS_HOST } },
	.options = OPTIONS(OPTIONS_PERIOD,
	    { "--pool", "POOL", IS_POOL,
		.help = "show the use of this pool of the host" },
	    OPTION_JSON, OPTION_FORMAT),
	.help = "show graphs of the past, up to a year",
	.details = "Guard records them. CSV and JSON have a row for each step, "
		   "without values where nothing was recorded.",
	.search = "statistics night load",
	.callings = "graphs, metrics, usage, performance, charts, "
		    "monitoring, cpu usage, memory usage, traffic, network "
		    "traffic, disk io, utilization, resource usage",
	.examples = "stats db1 --since 7d\n"
		    "stats adler --since yesterday --format csv\n"
		    "stats adler --pool vgs --since 30d",
	.run = run_stats,
	.open = app_stats,
	.line_args = "[VM|HOST]",
	.subjects = FOR_HOST | FOR_VM | FOR_POOL,
};

const struct verb verb_busiest = {
	.name = "busiest",
	.also = ALSO("top --since"),
	.title = "Rank the VMs by past load",
	.operands = { { "NAME", .type = IS_REPEATED | IS_OPTIONAL } },
	.options = OPTIONS(OPTIONS_PERIOD,
	    { "--by", "cpu|memory|network|disk", IS_CHOICE,
		.help = "the load that counts (cpu)" },
	    { "--peak", .help = "rank by the peak, not the average" },
	    OPTION_JSON, OPTION_FORMAT),
	.help = "rank the VMs by their past load",
	.details =
	    "A NAME can be a pattern. An average covers the time in which "
	    "the VM ran. Rates are bytes per second.",
	.examples = "busiest --since yesterday\n"
		    "busiest --by disk --peak 'db*'",
	.run = run_busiest,
	.subjects = FOR_CLUSTER,
	.spawn = SPAWN_OUTPUT,
};

/* availability and check history, and the code of alarm history: reports from
 * the history database. */
#include "tui/cmd/check/availability.h"

#include <inttypes.h>
#include <stdio.h>

#include "core/base/span.h"
#include "tui/call/call.h"
#include "tui/call/history_query.h"
#include "tui/call/name_operands.h"
#include "tui/cli/verb.h"
#include "tui/session/historyout.h"
#include "tui/term/loop.h"
#include "tui/term/text.h"

const struct verb_option availability_options[] = {
	{ "--since", "TIME",
	    .help = "the period's start: 7d, yesterday, a date (30d)" },
	{ "--until", "TIME", .help = "its end (now)" },
	{ "--json", .help = "the same as --format json" },
	OPTION_FORMAT,
	{ .name = NULL },
};

struct report {
	const char *sql; /* $1 and $2: the period; $3: a name, or "" */
	const char *columns[LISTING_COLUMNS + 1];
	void (*row)(void *arg, const char *const *fields);
};

#define IN_PERIOD                                                              \
	" FROM xendeck_history WHERE seen_ms >= $1 AND since_ms <= $2 AND $3 " \
	"IN ('', subject, name) AND "
#define SPANS(where)                                                           \
	"SELECT subject, name, state, since_ms, seen_ms - since_ms, text, "    \
	"cluster, kind" IN_PERIOD where " ORDER BY since_ms, subject, name"
#define TIME_IN(states)                                                        \
	"sum(CASE WHEN state IN (" states                                      \
	") THEN CASE WHEN seen_ms < $2 THEN seen_ms ELSE $2 END - CASE WHEN "  \
	"since_ms > $1 THEN since_ms ELSE $1 END ELSE 0 END)"
#define UP_TIME   TIME_IN("'up', 'ok', 'warning'")
#define DOWN_TIME TIME_IN("'down', 'critical', 'unreachable'")

static void
add_span(void *arg, const char *const *fields)
{
	char when[TEXT_MAX];

	text_date(when, span_number(fields[3]));
	listing_row(arg);
	for (size_t i = 0; i < 3; i++)
		listing_text(arg, fields[i]);
	listing_number(arg, when, "_ms", (double)span_number(fields[3]));
	listing_duration(arg, span_number(fields[4]));
	for (size_t i = 5; i < 8; i++)
		listing_text(arg, fields[i]);
}

static void
add_availability(void *arg, const char *const *fields)
{
	int64_t up = span_number(fields[3]), down = span_number(fields[4]);
	double percent =
	    up + down > 0 ? 100 * (double)up / (double)(up + down) : -1;
	char text[TEXT_MAX];

	snprintf(text, sizeof text, "%.3f %%", percent);
	listing_row(arg);
	for (size_t i = 0; i < 3; i++)
		listing_text(arg, fields[i]);
	listing_number(arg, percent >= 0 ? text : "", "_percent", percent);
	listing_duration(arg, up);
	listing_duration(arg, down);
}

static int
read_period(char since[TEXT_MAX], char until[TEXT_MAX],
    const struct verb_call *call, struct err *err)
{
	int64_t from_ms, to_ms;

	if (history_query_period(&from_ms, &to_ms, 30 * INT64_C(86400000), call,
		loop_wall_ms(), err) != 0)
		return -1;
	snprintf(since, TEXT_MAX, "%" PRId64, from_ms);
	snprintf(until, TEXT_MAX, "%" PRId64, to_ms);
	return 0;
}

static int
print_report(const struct report *r, const struct verb_ctx *ctx,
    const struct verb_call *call)
{
	struct listing table = { .columns = r->columns, .shown = 6 };
	char since[TEXT_MAX], until[TEXT_MAX];
	struct err err = { 0 };
	struct conf conf;
	int rc;

	conf_init(&conf);
	if (read_period(since, until, call, &err) != 0)
		rc = verb_usage(call->verb, "%s", err.msg);
	else
		rc = verb_conf(ctx, &conf);
	if (rc == 0 &&
	    historyout_query(&conf, r->sql,
		(const char *const[]){ since, until,
		    call->args.n > 0 ? call->args.v[0] : "", NULL },
		r->row, &table, &err) != 0)
		rc = verb_fail(&err);
	if (rc == 0 && table.n == 0 && call->args.n > 0 &&
	    verb_names_check_recorded(call->args.v[0], &conf, &err) != 0)
		rc = verb_fail(&err);
	if (rc == 0)
		verb_call_print(call, &table);
	listing_free(&table);
	conf_free(&conf);
	return rc;
}

static int
run_availability(const struct verb_ctx *ctx, const struct verb_call *call)
{
	static const struct report r = {
		"SELECT cluster, subject, name, " UP_TIME
		", " DOWN_TIME IN_PERIOD
		"(kind = 'vm' OR kind LIKE '%-check') GROUP BY 1, 2, 3, kind "
		"ORDER BY 1, 2, 3",
		{ "cluster", "subject", "check", "available", "up", "down" },
		add_availability
	};

	return print_report(&r, ctx, call);
}

int
availability_run_alarms(const struct verb_ctx *ctx,
    const struct verb_call *call)
{
	static const struct report r = { SPANS("kind IN ('alarm', 'action')"),
		{ "subject", "what", "state", "since", "for", "text", "cluster",
		    "kind" },
		add_span };

	return print_report(&r, ctx, call);
}

static int
run_checks(const struct verb_ctx *ctx, const struct verb_call *call)
{
	static const struct report r = { SPANS("kind LIKE '%-check'"),
		{ "subject", "check", "state", "since", "for", "output",
		    "cluster", "kind" },
		add_span };

	return print_report(&r, ctx, call);
}

const struct verb verb_availability = {
	.name = "availability",
	.title = "Show the uptime",
	.operands = { { "VM|HOST|CHECK",
	    .type = IS_VM | IS_HOST | IS_OPTIONAL } },
	.options = availability_options,
	.help = "show the uptime of VMs and services over a period",
	.callings = "uptime, sla, downtime",
	.examples = "availability --since 30d",
	.run = run_availability,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM,
	.spawn = SPAWN_OUTPUT,
};

const struct verb verb_check_history = {
	.name = "check history",
	.title = "List past states of checks",
	.operands = { { "VM|HOST|CHECK",
	    .type = IS_VM | IS_HOST | IS_OPTIONAL } },
	.options = availability_options,
	.help = "list the past states of checks",
	.examples = "check history web1",
	.run = run_checks,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM,
	.spawn = SPAWN_OUTPUT,
	.wraps = true,
};

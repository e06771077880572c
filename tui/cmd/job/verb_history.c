/* history: what was done, out of the journal. It reads the database itself, so
 * that it works while a console runs and when none does, and asks no host. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "tui/call/history_query.h"
#include "tui/console/app_cmd.h"
#include "tui/term/jsonout.h"
#include "tui/term/loop.h"
#include "tui/views/report.h"
#include "tui/cli/verb.h"
#include "tui/session/wiring.h"

struct args {
	struct ledger_filter filter;
	bool json;
	bool hides_routine;
};

/* --- JSON Lines ------------------------------------------------------------- */

static void
put_json_step(const struct ledger_step *s)
{
	char what[512], uuid[UUID_STR];

	report_step(what, sizeof what, s);
	printf("{ \"op\": ");
	jsonout_string(s->op != NULL ? s->op : "");
	jsonout_member("what", what);
	jsonout_member("host", s->host);
	jsonout_member("to", s->to);
	jsonout_member("cluster", s->cluster);
	jsonout_member("vm", s->vm);
	if (!uuid_is_nil(&s->uuid)) {
		uuid_format(uuid, &s->uuid);
		jsonout_member("uuid", uuid);
	}
	jsonout_member("why", s->why);
	jsonout_member("state", step_state_name(s->state));
	jsonout_member("run", s->run_id);
	jsonout_member("command", s->command);
	if (s->status >= 0)
		jsonout_number("status", s->status);
	jsonout_member("words", s->words);
	jsonout_member("outcome", s->outcome);
	jsonout_time("began", s->began_ms);
	jsonout_time("ended", s->ended_ms);
	printf(" }");
}

static void
put_json(const struct ledger_job *l)
{
	struct buf changes = BUF_INIT(REPORT_MAX);

	printf("{ \"job\": ");
	jsonout_string(l->key != NULL ? l->key : "");
	jsonout_member("title", l->title);
	jsonout_member("goal", l->goal);
	jsonout_member("operator", l->operator);
	jsonout_member("state", report_job_state(l));
	jsonout_member("outcome", l->outcome);
	report_job_changes(&changes, l, "", SIZE_MAX);
	jsonout_member("changes", changes.p);
	buf_free(&changes);
	jsonout_time("made", l->made_ms);
	jsonout_time("ended", l->ended_ms);
	jsonout_number("made_ms", l->made_ms);
	if (l->ended_ms != 0)
		jsonout_number("ended_ms", l->ended_ms);
	printf(", \"partly\": %s, \"adopted\": %s, \"steps\": [",
	    l->partly ? "true" : "false", l->adopted ? "true" : "false");
	for (size_t i = 0; i < l->nsteps; i++) {
		printf(i > 0 ? ", " : " ");
		put_json_step(&l->steps[i]);
	}
	printf(" ] }\n");
}

/* --- The verb ---------------------------------------------------------------- */

static int
none(const struct args *a)
{
	struct err err;

	if (a->filter.key != NULL) {
		err_set(&err, ERR_FAILED, "there is no job %s in the journal%s",
		    a->filter.key, a->filter.word != NULL ||
		    a->filter.since_ms != 0 ? " that matches" : "");
		return verb_fail(&err);
	}
	if (!a->json && !a->hides_routine)
		fprintf(stderr, "xendeck: the journal has no job%s\n",
		    a->filter.word != NULL || a->filter.since_ms != 0 ||
		    a->filter.by != NULL ?
		    " that matches" : " yet");
	return 0;
}

static void
put(const struct args *a, const struct ledger_job *v, size_t n)
{
	struct buf out = BUF_INIT(REPORT_MAX);

	for (size_t i = n; i-- > 0 && a->json;)
		put_json(&v[i]);
	if (!a->json && a->filter.key != NULL)
		report_job(&out, &v[0], loop_wall_ms());
	else if (!a->json)
		report_jobs(&out, v, n, isatty(STDOUT_FILENO));
	verb_print(&out);
}

static void
put_rows(const struct verb_call *call, const struct ledger_job *v, size_t n)
{
	static const char *const columns[] = { "job", "operator", "state", "title",
		"outcome", "made_ms", "ended_ms", NULL };
	struct listing t = { .columns = columns };

	while (n-- > 0) {
		const char *texts[] = { v[n].key, v[n].operator,
			v[n].partly && v[n].state == JOB_DONE ? "partly" :
			report_job_state(&v[n]), v[n].title, v[n].outcome };

		listing_row(&t);
		for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
			listing_text(&t, texts[i] != NULL ? texts[i] : "");
		listing_integer(&t, v[n].made_ms);
		listing_integer(&t, v[n].ended_ms != 0 ? v[n].ended_ms : -1);
	}
	verb_call_print(call, &t);
	listing_free(&t);
}

/* Reads one job more than is shown. *is_cut: there was one. */
static int
read_jobs(struct ledger_job **v, size_t *n, bool *is_cut,
    const struct conf *conf, struct ledger_filter f, struct err *err)
{
	f.limit++;
	if (wiring_history(conf, &f, v, n, err) != 0)
		return -1;
	*is_cut = *n == f.limit;
	if (*is_cut)
		ledger_job_free(&(*v)[--*n]);
	return 0;
}

/* Whether the filter has hidden a routine job since that time. */
static bool
hides_routine(const struct conf *conf, struct ledger_filter f, int64_t since_ms)
{
	struct ledger_job *v = NULL;
	size_t n = 0;

	if (f.routine == LEDGER_ALL || f.key != NULL)
		return false;
	f.routine = LEDGER_ONLY_ROUTINE;
	f.since_ms = since_ms;
	f.limit = 1;
	wiring_history(conf, &f, &v, &n, NULL);
	wiring_history_free(v, n);
	return n > 0;
}

/* On standard error, so that the rows stay as scripts expect them. */
static void
report_omissions(const struct args *a, bool is_cut, size_t n)
{
	fflush(stdout);
	if (is_cut)
		fprintf(stderr, "xendeck: only the newest %zu %s shown; for older "
		    "ones, use -n or --day\n", n, n == 1 ? "job is" : "jobs are");
	if (a->hides_routine)
		fputs("xendeck: guard's routine jobs are not shown; add --routine\n",
		    stderr);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct ledger_job *v = NULL;
	struct conf conf;
	struct args a = { .json = verb_call_flag(call, "--json") };
	struct err err;
	size_t n = 0;
	bool is_cut = false;
	int rc;

	if (history_query(&a.filter, call, loop_wall_ms(), &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	conf_init(&conf);
	/* Where the journal is, is all that matters of the configuration. */
	rc = ctx->demo ? verb_conf(ctx, &conf) : verb_conf_console(ctx, &conf);
	if (rc == 0 && read_jobs(&v, &n, &is_cut, &conf, a.filter, &err) != 0)
		rc = verb_fail(&err);
	a.hides_routine = rc == 0 && hides_routine(&conf, a.filter,
	    is_cut ? v[n - 1].made_ms : a.filter.since_ms);
	if (rc == 0 && call->format == FORMAT_CSV &&
	    (n > 0 || a.filter.key == NULL))
		put_rows(call, v, n);
	else if (rc == 0 && n == 0)
		rc = none(&a);
	else if (rc == 0)
		put(&a, v, n);
	report_omissions(&a, is_cut, n);
	wiring_history_free(v, n);
	conf_free(&conf);
	return rc;
}

const struct verb verb_history = {
	.name = "history",
	.also = ALSO("log", "log list", "job list", "vm history",
	    "host history", "cluster history"),
	.title = "List past actions",
	.operands = { { "VM|HOST", .type = IS_VM | IS_HOST | IS_OPTIONAL } },
	.options = OPTIONS({ "-n", "COUNT", .help = "at most so many jobs (50, or all of a span)" },
	    { "--since", "TIME", .help = "such as 2h (ago), 14:05 or 2026-11-20" },
	    { "--day", "DAY", .help = "only today, yesterday or such as 2026-11-20" },
	    { "--by", "OPERATOR", .help = "only those of this user, of guard, or from outside" },
	    { "--job", "KEY", .help = "one job, with its steps" },
	    { "--routine", .alias = "--rounds",
		.help = "also guard's recent backups, tests, rounds and retries" },
	    OPTION_JSON, OPTION_FORMAT),
	.help = "list past actions, their operators and results",
	.callings = "log, show log, audit, audit log, job history, job log, "
	    "activity, journal",
	.examples = "history web1\n"
	    "history --since 7d -n 50\n"
	    "history --day yesterday --by alice",
	.run = run,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM,
	.key = "history",
	.open = app_history,
	.line_args = "[VM|HOST|KEY]",
	.complete = app_history_complete,
};

const struct verb verb_job_show = {
	.name = "job show",
	.title = "Show a job's steps",
	.operands = { { "KEY", .option = "--job" } },
	.help = "show a job's steps",
	.examples = "job show KEY",
	.use_of = &verb_history,
};

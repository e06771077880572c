/* report: prints the weekly report, as guard would send it now. */
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "tui/cli/verb.h"
#include "tui/guard/guardlock.h"
#include "tui/guard/reporting.h"
#include "tui/session/known.h"
#include "tui/term/jsonout.h"

static void
print_lines(const char *text)
{
	struct arena mem = { NULL };

	for (const char *s = text; *s != '\0'; s = str_next_line(s)) {
		int lead = (int)strspn(s, "- ");
		size_t n = strcspn(s + lead, "\n");

		if (n == 0) {
			puts("");
			continue;
		}
		printf("%.*s", lead > 0 ? lead - 1 : 0, s);
		verb_print_wrapped(arena_strndup(&mem, s + lead, n),
		    lead > 0 ? lead - 1 : 0, lead);
	}
	arena_free(&mem);
}

static void
take_ack(void *alarms, const char *key, int64_t until_ms, const char *by)
{
	struct alarm_record r;

	if (!str_begins(key, "acked/") && !str_begins(key, "silenced/"))
		return;
	alarm_record_read(&r, key, until_ms, by);
	alarms_heard(alarms, &r, loop_now(), loop_wall_ms());
}

static int
examine(struct session *s, const struct verb_call *call)
{
	struct notification n = { .event = NOTIFY_REPORT };
	struct arena mem = { NULL };
	struct alarms *alarms;
	struct err err;
	bool has_journal = !s->reads_journal ||
	    wiring_maintenance(&s->conf, s->model, &err) == 0;

	session_await(s, NEED_DEFS);
	known_recall_hosts(s);
	verb_read_inventory(s, verb_call_wants(call));
	verb_doubt_guard(s);
	alarms = verb_alarms_now(s);
	if (s->reads_journal)
		wiring_read_ready(&s->conf, take_ack, alarms);
	reporting_compose(&n, &mem,
	    (struct status){ s->model, alarms, .has_journal = has_journal,
		.is_monitored =
		    !s->conf.simulated && guardlock_all_held(&s->conf) });
	if (verb_call_flag(call, "--json")) {
		jsonout_open("text", n.body);
		jsonout_close();
	} else {
		print_lines(n.body);
	}
	arena_free(&mem);
	alarms_free(alarms);
	return 0;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, examine);
}

const struct verb verb_report = {
	.name = "report",
	.title = "Show the weekly report",
	.options = OPTIONS(OPTION_JSON),
	.help = "show the weekly report, as of now",
	.details = "Guard mails it at the time in the setting weekly_report, "
		   "also when all is well. For an exit code, use `status`.",
	.search = "weekly week summary mail digest",
	.examples = "report",
	.run = run,
	.wants = WANT_POOLS,
	.spawn = SPAWN_OUTPUT,
	.subjects = FOR_CLUSTER,
	.rare = true,
};

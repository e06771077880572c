/* notify test. */
#include <stdio.h>

#include "tui/cli/verb.h"
#include "tui/guard/monitoring.h"
#include "tui/term/jsonout.h"

static void
print_line(const char *lead, const char *text)
{
	(void)lead;
	puts(text);
}

static void
print_json(const char *lead, const char *text)
{
	(void)lead;
	jsonout_open("message", text);
	jsonout_close();
}

static int
notify(struct session *s, const struct verb_call *call)
{
	enum { WAIT_MS = 300000 };
	bool json = verb_call_flag(call, "--json");
	struct monitoring o = { .s = s, .log = json ? print_json : print_line };
	size_t sent, failed;

	o.alarms = alarms_new(&s->conf);
	monitoring_open(&o);
	sent = monitoring_test(&o);
	failed = monitoring_close(&o, WAIT_MS);
	failed += monitoring_test_peers(&o);
	alarms_free(o.alarms);
	if (sent == 0)
		fputs("xendeck: \"actions\" has no mail, webhook, popup or "
		      "script. Run: xendeck notify add --mail ADDRESS\n",
		    stderr);
	return sent == 0 || failed > 0 ? ERR_FAILED : 0;
}

static int
run_notify(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, notify);
}

const struct verb verb_notify_test = {
	.name = "notify test",
	.also = ALSO("alarm test"),
	.title = "Send a test alarm",
	.options = OPTIONS(OPTION_JSON),
	.help = "send a test to every receiver of alarms",
	.details = "Each host that may run guard sends the mails and webhooks. "
		   "A failure shows the server's reason.",
	.callings = "test mail, send test mail",
	.examples = "notify test",
	.run = run_notify,
	.subjects = FOR_CLUSTER | FOR_SETTING,
	.spawn = SPAWN_OUTPUT,
};

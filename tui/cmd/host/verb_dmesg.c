/* dmesg: Xen's own log of one host, for pipes. */
#include <stdio.h>

#include "tui/session/session.h"
#include "tui/session/waiting.h"
#include "tui/cli/verb.h"
#include "tui/term/jsonout.h"

static const struct host_answer *
answer_of(const struct session *s, uint32_t host)
{
	return &model_host(s->model, host)->answer[ASK_DMESG];
}

/* Until the host is connected, or will not be. */
static void
await_link(struct waiting *w, uint32_t host)
{
	while (!session_has_heard(w->s, host, NEED_WORD) &&
	    waiting_for(w, host, "its first report", MONO_NEVER))
		;
}

static int
print(const struct session *s, uint32_t host, bool json)
{
	const struct host *h = model_host(s->model, host);
	const struct host_answer *a = answer_of(s, host);

	if (a->error == NULL && a->text != NULL) {
		if (json) {
			jsonout_open("host", h->name);
			jsonout_member("log", a->text);
			jsonout_close();
		} else {
			fputs(a->text, stdout);
		}
		return ERR_NONE;
	}
	if (a->error != NULL)
		fprintf(stderr, "xendeck: %s\n", a->error);
	else
		fprintf(stderr, "xendeck: %s did not answer in time\n",
		    h->name);
	return ERR_UNREACHABLE;
}

static int
ask(struct session *s, uint32_t host, bool json)
{
	struct waiting w;
	bool asked;

	s->brief = s->calm = true;
	waiting_begin(&w, s, 0);
	await_link(&w, host);
	asked = wiring_ask(&s->wiring, host, ASK_DMESG, loop_now()) == 0;
	while (asked && answer_of(s, host)->at.ns == 0 &&
	    waiting_for(&w, host, "xl dmesg", MONO_NEVER))
		;
	waiting_end(&w);
	if (!asked) {
		session_complain(s);
		return ERR_UNREACHABLE;
	}
	return print(s, host, json);
}

static int
dmesg_session(struct session *s, const struct verb_call *call)
{
	bool json = verb_call_flag(call, "--json");
	char hint[128];
	uint32_t host;

	host = conf_find_host(&s->conf, call->args.v[0]);
	if (host != CONF_NO_HOST)
		return ask(s, host, json);
	fprintf(stderr, "xendeck: no host is called '%s'%s\n", call->args.v[0],
	    conf_suggest_host(&s->conf, call->args.v[0], hint, sizeof hint));
	return ERR_FAILED;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, dmesg_session);
}

const struct verb verb_dmesg = {
	.name = "dmesg",
	.title = "Show the Xen log",
	.operands = { OPERAND_HOST },
	.options = OPTIONS(OPTION_JSON),
	.help = "print a host's Xen log (xl dmesg)",
	.callings = "kernel log, host log",
	.examples = "dmesg adler",
	.run = run,
	.subjects = FOR_HOST,
	.key = "xen-log",
};

/* list: hosts or VMs as a table. */
#include "tui/cmd/cluster/verb_list.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/planner/prospect.h"
#include "core/query/query.h"
#include "tui/console/command_complete.h"
#include "tui/console/command_view.h"
#include "tui/session/known.h"
#include "tui/session/measuring.h"
#include "tui/views/report.h"
#include "tui/session/session.h"
#include "tui/session/waiting.h"
#include "tui/cli/verb.h"

struct args {
	bool hosts;
	enum listing_format format;
	int64_t timeout_ms; /* 0: not given */
	char text[QUERY_TEXT_MAX + 1]; /* of the query */
	struct query *query;
};

/* --- Text ----------------------------------------------------------------- */

/* That no VM has crashed is an answer; that none is called so is a mistake. */
static int
complain(const struct args *a)
{
	fprintf(stderr, "xendeck: no %s matches \"%s\"\n", a->hosts ? "host" :
	    "VM", a->text);
	return strpbrk(a->text, ":=<>!~") == NULL ? ERR_FAILED : ERR_NONE;
}

static int
list_text(const struct session *s, const struct args *a)
{
	struct buf out;
	size_t found;

	buf_init(&out, REPORT_MAX);
	found = report_list(&out, a->format, a->hosts ? REPORT_HOSTS : REPORT_VMS,
	    isatty(STDOUT_FILENO),
	    s->model, a->query);
	verb_print(&out);
	return found == 0 && a->text[0] != '\0' ? complain(a) : ERR_NONE;
}

/* --- The verb ------------------------------------------------------------- */

/* For the hosts that answer, but whose `xl info` has failed. */
static void
complain_of_blanks(const struct session *s)
{
	FOR_EACH_HOST (h, s->model)
		if (h->health == HOST_LIVE && h->facts.xen_version == NULL &&
		    h->note != NULL)
			fprintf(stderr, "xendeck: %s: %s\n", h->name, h->note);
}

static int
parse_args(struct args *a, const struct verb_call *call, size_t first)
{
	struct err err = { 0 };

	if (verb_call_time(&a->timeout_ms, call, "--timeout", &err) != 0 ||
	    verb_call_filter(a->text, call, first, &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	return 0;
}

/* The filter begins at that operand. */
static int
list(struct session *s, const struct verb_call *call, bool hosts, size_t first)
{
	struct args a = { .hosts = hosts, .format = call->format };
	size_t missing;
	int rc = parse_args(&a, call, first);

	if (rc == 0)
		rc = verb_query(call->verb, a.text, &s->conf, &a.query);
	s->brief = a.format == FORMAT_TEXT;
	if (rc == 0 && session_gather(s, a.timeout_ms) != 0)
		rc = ERR_USAGE;
	session_report_files(s);
	if (rc != 0) {
		query_free(a.query);
		return rc;
	}
	if (query_asks_load(a.query))
		measuring_await(s, MODEL_NONE);
	if (query_asks(a.query, QUERY_UNPROTECTED)) /* it needs free memory */
		prospects_note_now(s->model);
	known_recall_hosts(s);
	rc = list_text(s, &a);
	/* Metrics, or the VMs that are not running, may be missing. */
	for (uint32_t i = 0; s->reel == NULL && i < s->conf.nhosts; i++)
		if (model_host(s->model, i)->health == HOST_LIVE &&
		    !waiting_complain(s, i) && !a.hosts &&
		    !session_has_heard(s, i, NEED_DEFS))
			fprintf(stderr, "xendeck: %s has not sent its guest files, so "
			    "its stopped VMs are not listed\n", s->conf.hosts[i].name);
	if (a.hosts)
		complain_of_blanks(s);
	missing = session_complain(s);
	if (missing != 0)
		rc = ERR_UNREACHABLE;
	query_free(a.query);
	return rc;
}

int
verb_list_vms(struct session *s, const struct verb_call *call)
{
	return list(s, call, false, 0);
}

int
verb_list_hosts(struct session *s, const struct verb_call *call)
{
	return list(s, call, true, 0);
}

static int
list_session(struct session *s, const struct verb_call *call)
{
	bool hosts;
	const size_t first = report_list_kind(&hosts, call);

	return list(s, call, hosts, first);
}

int
verb_list_run_vms(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, verb_list_vms);
}

int
verb_list_run_hosts(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, verb_list_hosts);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, list_session);
}

const struct verb_option verb_list_options[] = {
	OPTION_JSON,
	{ "--wide", .help = "ignored: the addresses are always listed" },
	OPTION_FORMAT,
	OPTION_TIMEOUT,
	{ .name = NULL },
};

const struct verb verb_list = {
	.name = "list",
	.verb = "overview",
	.title = "List hosts and VMs",
	.operands = { { "hosts|vms", .type = IS_CHOICE | IS_OPTIONAL },
	    { "FILTER", .type = IS_REPEATED | IS_OPTIONAL } },
	.options = verb_list_options,
	.help = "list hosts or VMs with their current metrics",
	.examples = "list --format csv\n"
	    "list 'state:running cpu>50'",
	.run = run,
	.replay = list_session,
	.open = command_list,
	.complete = command_complete_list,
};

/* info: all that is known of one host or VM. */
#include <stdio.h>

#include "core/model/absent.h"
#include "core/planner/prospect.h"
#include "tui/console/command.h"
#include "tui/console/command_view.h"
#include "tui/session/known.h"
#include "tui/views/report.h"
#include "tui/session/session.h"
#include "tui/cli/verb.h"

static int
info_session(struct session *s, const struct verb_call *call)
{
	bool json = verb_call_flag(call, "--json");
	const char *name = call->args.v[0];
	size_t found, missing;
	char hint[128];
	struct buf out = BUF_INIT(REPORT_MAX);

	if (s->reel == NULL)
		session_await(s, NEED_DEFS);
	if (session_gather(s, 0) != 0)
		return ERR_USAGE;
	known_recall_hosts(s);
	if (s->reel == NULL && target_count(s->model, name, hint, sizeof hint) > 0) {
		verb_read_inventory(s, (struct inventory_want){ .parts = WANT_POOLS });
		prospects_note_now(s->model);
	}
	found = report_info(json ? NULL : &out, s->model, name);
	verb_print(&out);
	missing = session_complain(s);
	if (found == 0) {
		struct err err;

		name_suggest(s->model, name, hint, sizeof hint);
		err_set(&err, ERR_FAILED, "no host or VM is called '%.100s'%s",
		    name, hint);
		absent_explain(&err, s->model, MODEL_NONE,
		    "a VM called '%.100s'%s", name, hint);
		return verb_fail(&err);
	}
	return missing != 0 ? ERR_UNREACHABLE : ERR_NONE;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, info_session);
}

const struct verb verb_show = {
	.name = "show",
	.also = ALSO("status NAME"),
	.title = "Show a VM's details",
	.operands = { { "VM|HOST", .type = IS_VM | IS_HOST } },
	.options = OPTIONS(OPTION_JSON),
	.help = "show the details of a host or VM",
	.details = "A VM can also be named by its UUID.",
	.callings = "inspect, info, ip, ip address, mac address, uuid, "
	    "address, describe",
	.examples = "show web1\n"
	    "show db1 --json",
	.run = run,
	.replay = info_session,
	.subjects = FOR_VM | FOR_HOST,
	.open = command_info,
};

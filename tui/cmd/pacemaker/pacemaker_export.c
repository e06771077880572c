/* pacemaker export and pacemaker diff, which change nothing. */
#include <stdio.h>

#include "core/actions/crm.h"
#include "core/base/mem.h"
#include "core/ha/cib.h"
#include "core/planner/goal.h"
#include "tui/call/call.h"
#include "tui/cli/verb.h"
#include "tui/session/preflight.h"
#include "tui/session/work.h"
#include "tui/term/jsonout.h"

/* Replaces the XML by the host's comparison of it. */
static int
compare(struct cib *c, struct session *s, uint32_t cluster, struct err *err)
{
	uint32_t via = pacemaker_usable(s->model, cluster, err);
	struct work *w =
	    via != MODEL_NONE ? work_open(s, false, NULL, err) : NULL;
	struct asking_reply reply = { .text = &c->xml };
	char op[] = "diff", *xml;

	if (w == NULL)
		return -1;
	xml = cib_input(c);
	buf_clear(&c->xml);
	work_ask(w,
	    &(struct request){
		.op = REQ_PACEMAKER, .host = via, .arg2 = op, .body = xml },
	    &reply);
	while (work_probing(w) > 0)
		preflight_wait(w, s);
	work_close(w);
	x_free(xml);
	if (!reply.succeeded)
		err_set(err, ERR_FAILED, "the simulation on %s failed",
		    s->conf.hosts[via].name);
	return 0;
}

static void
print(const struct cib *c, const char *key, bool json)
{
	const char *text = c->xml.len > 0 ? c->xml.p : "",
		   *notes = c->notes.len > 0 ? c->notes.p : "";

	if (json) {
		printf("{ \"notes\": ");
		jsonout_string(notes);
		jsonout_member(key, text);
		puts(" }");
	} else {
		fputs(text, stdout);
		fputs(notes, stderr);
	}
}

static int
show(struct session *s, const struct verb_call *call, bool diff)
{
	struct cib c = { .xml.p = NULL };
	struct err err = { 0 };
	uint32_t cluster;

	if (goal_cluster(&cluster, &(struct goal){ .kind = REORG_BALANCE },
		verb_call_option(call, "--cluster"), s->model, &err) == 0) {
		session_await(s, NEED_DEFS);
		if (cib_export(&c, s->model, cluster, &err) == 0 &&
		    (!diff || compare(&c, s, cluster, &err) == 0))
			print(&c, diff ? "diff" : "xml",
			    verb_call_option(call, "--json") != NULL);
	}
	cib_free(&c);
	return err.kind != ERR_NONE ? verb_fail(&err) : 0;
}

static int
show_xml(struct session *s, const struct verb_call *call)
{
	return show(s, call, false);
}

static int
show_diff(struct session *s, const struct verb_call *call)
{
	return show(s, call, true);
}

static int
run_export(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, show_xml);
}

static int
run_diff(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, show_diff);
}

static const struct verb_option options[] = {
	{ "--cluster", "NAME", IS_CLUSTER, .help = "the cluster" },
	{ "--json", .help = "print JSON" },
	{ .name = NULL },
};

const struct verb verb_pacemaker_export = {
	.name = "pacemaker export",
	.title = "Print Pacemaker's XML",
	.options = options,
	.help = "print VMs, rules and fence devices as CIB XML",
	.examples = "pacemaker export --cluster berlin",
	.run = run_export,
	.exact = true,
};

const struct verb verb_pacemaker_diff = {
	.name = "pacemaker diff",
	.title = "Preview the changes to Pacemaker",
	.options = options,
	.help = "show what pacemaker apply would change and cause",
	.examples = "pacemaker diff",
	.run = run_diff,
	.subjects = FOR_CLUSTER,
	.rare = true,
	.spawn = SPAWN_OUTPUT,
};

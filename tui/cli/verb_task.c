/* task: the hidden command that runs one task step of a job. See
 * share/doc/internals/storage.md. */
#include <string.h>

#include "core/commands/task.h"
#include "core/safety/safety.h"
#include "tui/cli/update_steps.h"
#include "tui/cli/verb.h"
#include "tui/session/settings.h"
#include "tui/session/wiring.h"

/* A step of host add works on hosts that are not saved yet. */
static int
apply_draft(struct conf *conf, const struct verb_call *call, struct err *err)
{
	struct buf changes;
	int rc = 0;

	buf_init(&changes, TASK_MAX);
	for (size_t i = 1; i < call->args.n; i++)
		task_read(&changes, call->args.v[i], "new_hosts");
	if (changes.len > 0)
		rc = settings_draft(conf, conf, changes.p, err);
	buf_free(&changes);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct err err = { 0 };
	struct conf conf;
	int rc;

	if (call->args.n == 0 || ctx->demo)
		return verb_usage(&verb_task, "is for xendeck's own use");
	if ((rc = update_steps_run(ctx, call->args.v)) >= 0)
		return rc;
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc == 0 && conf.read_only && strcmp(call->args.v[0], "list") != 0)
		rc = safety_writable(&conf, 0, &err);
	if (rc == 0)
		rc = apply_draft(&conf, call, &err);
	if (rc == 0)
		rc = wiring_task(&conf, call->args.v, &err);
	conf_free(&conf);
	return rc < 0 ? verb_fail(&err) : rc;
}

const struct verb verb_task = {
	.name = "task", .args = "[WORD...]", .run = run, .raw = true
};

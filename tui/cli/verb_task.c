/* task and task-host: hidden commands that jobs run. See
 * share/doc/internals/tasks.md. */
#include <string.h>

#include "core/safety/safety.h"
#include "tui/cli/verb.h"
#include "tui/session/wiring.h"

static int
run(const struct verb_ctx *ctx, int argc, char **argv)
{
	bool on_host = strcmp(argv[0], verb_task_host.name) == 0;
	int name = on_host ? 3 : 1;
	struct err err = { 0 };
	struct conf conf;
	int rc;

	if (argc <= name || ctx->demo)
		return verb_usage(&verb_task, "is for xendeck's own use");
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc == 0) {
		if (conf.read_only && strcmp(argv[name], "list") != 0)
			safety_writable(&conf, 0, &err);
		else
			wiring_task(&conf, on_host ? argv[1] : NULL,
			    argv + 1 + on_host, &err);
		rc = verb_fail(&err);
	}
	conf_free(&conf);
	return rc;
}

const struct verb verb_task = {
	.name = "task", .args = "", .run = run, .raw = true
};
const struct verb verb_task_host = {
	.name = "task-host", .args = "", .run = run, .raw = true
};

/* task: the hidden command that runs one storage step of a job. See
 * share/doc/internals/storage.md. */
#include <string.h>

#include "core/safety/safety.h"
#include "tui/cli/verb.h"
#include "tui/session/wiring.h"

static int
run(const struct verb_ctx *ctx, int argc, char **argv)
{
	struct err err = { 0 };
	struct conf conf;
	int rc;

	if (argc < 2 || ctx->demo)
		return verb_usage(&verb_task, "is for xendeck's own use");
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc == 0 && conf.read_only && strcmp(argv[1], "list") != 0)
		rc = safety_writable(&conf, 0, &err);
	if (rc == 0)
		rc = wiring_task(&conf, argv + 1, &err);
	conf_free(&conf);
	return rc < 0 ? verb_fail(&err) : rc;
}

const struct verb verb_task = {
	.name = "task", .args = "", .run = run, .raw = true
};

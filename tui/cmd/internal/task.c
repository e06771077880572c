/* task: the hidden command that runs one task step of a job. See
 * share/doc/internals/storage.md. */
#include <string.h>

#include "core/safety/safety.h"
#include "tui/cli/verb.h"
#include "tui/cmd/host/update_steps.h"
#include "tui/session/settings.h"
#include "tui/session/wiring.h"

/* For a step that has read the file itself. The hosts of host add are not saved
 * yet. */
static int
complete_conf(struct conf *conf, char *const *words, struct err *err)
{
	struct arena mem = { NULL };
	int rc = 0;

	if (conf->read_only && !taskstep_named(words[0])->read_only)
		return safety_writable(conf, 0, err);
	while (rc == 0 && *++words != NULL)
		if (STEP_HAS(*words, new_hosts))
			rc = settings_draft(conf, conf,
			    stepcodec_read(&mem, *words).new_hosts, err);
	arena_free(&mem);
	return rc;
}

static int
run_step(const struct verb_ctx *ctx, char *const *words)
{
	struct err err = { 0 };
	struct conf conf;
	int rc;

	if ((rc = update_steps_run(ctx, words)) >= 0)
		return rc;
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc == 0 && ctx->settings == NULL)
		rc = complete_conf(&conf, words, &err);
	if (rc == 0)
		rc = wiring_task(&conf, words, &err);
	conf_free(&conf);
	return rc < 0 ? verb_fail(&err) : rc;
}

/* The input has the job's settings, and then the step's arguments. A guard of
 * an earlier version passes only arguments, on the command line. */
static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct verb_ctx handed = *ctx;
	struct buf input;
	int rc;

	if (call->args.n == 0 || ctx->demo)
		return verb_usage(call->verb, "is for xendeck's own use");
	if (call->args.n > 1)
		return run_step(ctx, call->args.v);
	if (settings_receive(&input) == 0) {
		char *words[] = { call->args.v[0],
			input.p + strlen(input.p) + 1, NULL };

		handed.settings = input.p;
		rc = run_step(&handed, words);
	} else {
		rc = verb_usage(call->verb, "its input has no settings");
	}
	buf_free(&input);
	return rc;
}

const struct verb verb_task = {
	.name = "task",
	.operands = { { "WORD", .type = IS_REPEATED | IS_OPTIONAL } },
	.run = run,
	.raw = true,
	.is_local = true,
};

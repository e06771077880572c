/* complete: what the shell's completion asks. It must be quick and quiet: a
 * configuration that is wrong has no names to offer, and that is all. */
#include "core/config/conf_errors.h"
#include "core/base/mem.h"
#include "tui/cli/complete.h"
#include "tui/cli/verb.h"
#include "tui/session/wiring.h"

enum { ANSWER_MAX = 1 << 20 };

static void
read_quietly(const struct verb_ctx *ctx, struct conf *conf)
{
	struct conf_errors errs;
	char *used = NULL;

	conf_errors_init(&errs);
	if ((ctx->demo ? verb_conf(ctx, conf) : wiring_read_conf(
	    ctx->conf_path, &used, conf, &errs)) != 0) {
		conf_free(conf);
		conf_init(conf);
	}
	conf_errors_free(&errs);
	x_free(used);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct conf conf;
	struct buf out = BUF_INIT(ANSWER_MAX);

	conf_init(&conf);
	read_quietly(ctx, &conf);
	complete_words(&out, ctx, &conf, call->args.v,
	    call->args.n);
	verb_print(&out);
	conf_free(&conf);
	return 0;
}

const struct verb verb_complete = {
	.name = "complete",
	.operands = { { "WORD", .type = IS_REPEATED | IS_OPTIONAL } },
	.run = run,
	.raw = true,
	.exact = true,
	.is_local = true,
};

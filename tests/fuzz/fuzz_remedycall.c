/* Any line can be read, and any word survives its quotes. */
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/quote.h"
#include "tui/call/remedycall.h"
#include "tui/cli/nouns.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	(void)ctx;
	(void)call;
	return 0;
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	static const struct verb verb = { .name = "do",
		.operands = { { "WORD", .type = IS_REPEATED } },
		.run = run,
		.raw = true };
	static const struct verb *const commands[] = { &verb, NULL };
	static const struct noun noun = { .commands = commands };
	static const struct noun *const table[] = { &noun, NULL };
	char *text = x_strndup((const char *)data, n);
	struct buf line = BUF_INIT(BUF_UNLIMITED);
	struct verb_call call;

	remedycall_read(&call, nouns, text, NULL);
	verb_call_free(&call);
	buf_puts(&line, "do ");
	quote_argv(&line, (const char *const[]){ text, NULL });
	if (remedycall_read(&call, table, line.p, NULL) == 0 &&
	    text[0] != '-' &&
	    (call.args.n != 1 || strcmp(call.args.v[0], text) != 0))
		abort();
	verb_call_free(&call);
	buf_free(&line);
	x_free(text);
	return 0;
}

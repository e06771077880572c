/* Any refusal can be read, and a VM's name stays one operand of its remedy. */
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/nextcommand.h"
#include "tui/call/remedycall.h"
#include "tui/call/way_out.h"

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
		.raw = true,
		.spawn = SPAWN_OUTPUT };
	static const struct verb *const commands[] = { &verb, NULL };
	static const struct noun noun = { .commands = commands };
	static const struct noun *const table[] = { &noun, NULL };
	char *text = x_strndup((const char *)data, n);
	struct verb_call call = { .verb = NULL };
	struct way_out way;
	struct err err;

	way_out_find(&way, text, &verb, table);
	err_set(&err, ERR_REFUSED, "it runs; end that first");
	nextcommand_add(&err, "do", text);
	way_out_find(&way, err.msg, &verb, table);
	if (way.kind != WAY_OUT_NONE && text[0] != '-' &&
	    (remedycall_read(&call, table, way.text, NULL) != 0 ||
		call.args.n != 1 || strcmp(call.args.v[0], text) != 0))
		abort();
	verb_call_free(&call);
	x_free(text);
	return 0;
}

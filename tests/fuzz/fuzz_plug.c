/* Any bytes as the answers of a smart plug, with a | between them. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backends/fence/plug.h"
#include "backends/fence/plug_agent.h"
#include "core/base/mem.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static const char *rest;

static int
answer(struct buf *out, const char *request, struct err *err)
{
	size_t n = strcspn(rest, "|");

	(void)request;
	if (rest[0] == '\0')
		return err_set(err, ERR_FAILED, "timed out");
	buf_add(out, rest, n);
	rest += n + (rest[n] == '|');
	return 0;
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	char *text = x_strndup((const char *)data, n);
	struct plug p = { "plug", "admin", "secret", PLUG_ONLY_OUTLET,
		.pinned = "AABBCCDDEEFF", .send = answer };
	struct buf out = BUF_INIT(BUF_UNLIMITED);
	struct err err = { 0 };
	int rc;

	rest = text;
	rc = plug_agent_act(&out, &p, "status", &err);
	if (rc < 0 ? out.len > 0 || err.msg[0] == '\0' : out.len == 0)
		abort();
	buf_free(&out);
	plug_free(&p);
	x_free(text);
	return 0;
}

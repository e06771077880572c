/* convert: prints an xm guest file in xl's syntax. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "core/xen/defs.h"
#include "core/xen/xmconvert.h"
#include "tui/cli/verb.h"

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	static char text[DEFS_FILE_MAX + 1];
	const char *path = call->args.v[0];
	struct err err = { 0 };
	struct buf out;
	size_t n;
	FILE *f;

	(void)ctx;
	if ((f = fopen(path, "r")) == NULL) {
		err_set(&err, ERR_FAILED, "cannot read %s: %s", path,
		    strerror(errno));
		return verb_fail(&err);
	}
	n = fread(text, 1, sizeof text, f);
	fclose(f);
	buf_init(&out, 4 * sizeof text);
	if (n == sizeof text || memchr(text, '\0', n) != NULL)
		err_set(&err, ERR_FAILED, "%s is not a text of at most %d KiB",
		    path, DEFS_FILE_MAX / 1024);
	else if (xmconvert(&out, text, n, &err) == 0)
		fputs(out.p, stdout);
	buf_free(&out);
	return err.kind != ERR_NONE ? verb_fail(&err) : 0;
}

const struct verb verb_convert = {
	.name = "convert",
	.title = "Convert an xm guest file",
	.operands = { { .name = "FILE" } },
	.help = "print an old xm guest file in xl's syntax",
	.examples = "convert /etc/xen/old.xm > new.cfg",
	.run = run,
	.exact = true,
	.is_local = true,
};

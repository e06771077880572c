/* convert: prints an xm guest file in xl's syntax. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "core/xen/defs.h"
#include "core/xen/xmconvert.h"
#include "tui/cli/verb.h"

static int
run(const struct verb_ctx *ctx, int argc, char **argv)
{
	static char text[DEFS_FILE_MAX + 1];
	struct err err = { 0 };
	struct buf out;
	size_t n;
	FILE *f;

	(void)ctx;
	if (argc != 2)
		return verb_usage(&verb_convert, "expected one file");
	if ((f = fopen(argv[1], "r")) == NULL) {
		err_set(&err, ERR_FAILED, "cannot read %s: %s", argv[1],
		    strerror(errno));
		return verb_fail(&err);
	}
	n = fread(text, 1, sizeof text, f);
	fclose(f);
	buf_init(&out, 4 * sizeof text);
	if (n == sizeof text || memchr(text, '\0', n) != NULL)
		err_set(&err, ERR_FAILED, "%s is not a text of at most %d KiB",
		    argv[1], DEFS_FILE_MAX / 1024);
	else if (xmconvert(&out, text, n, &err) == 0)
		fputs(out.p, stdout);
	buf_free(&out);
	return err.kind != ERR_NONE ? verb_fail(&err) : 0;
}

const struct verb verb_convert = {
	.name = "convert",
	.group = GROUP_STORAGE,
	.args = "FILE",
	.help = "print an old xm guest file in xl's syntax",
	.examples = "convert /etc/xen/old.xm > new.cfg",
	.run = run,
	.exact = true,
};

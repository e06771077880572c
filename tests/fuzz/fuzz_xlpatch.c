/* Two texts with a form feed between them. If both parse, the patch between
 * them gives the first one the settings of the second. The second also serves
 * as a patch, which must leave a text that parses. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/defdiff.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static bool
parses(const char *text)
{
	struct arena a = { NULL };
	struct xlcfg c;
	bool good;

	xlcfg_locate(&c, &a, text, strlen(text));
	good = c.error == NULL;
	arena_free(&a);
	return good;
}

/* `want` is NULL if any settings will do. */
static void
check(const char *was, const char *patch, const char *want)
{
	struct def_changes c = { .n = 0 };
	struct buf text;

	buf_init(&text, BUF_UNLIMITED);
	buf_puts(&text, was);
	if (xlpatch_apply(&text, patch, NULL) != 0 || !parses(text.p))
		abort();
	if (want != NULL)
		def_diff(&c, &(struct def){ .text = text.p, .len = text.len },
		    &(struct def){ .text = want, .len = strlen(want) });
	if (c.n > 0)
		abort();
	def_changes_free(&c);
	buf_free(&text);
}

static bool
has_operation(const char *text)
{
	return strstr(text, "put.") != NULL || strstr(text, "drop.") != NULL ||
	    strstr(text, "unset.") != NULL;
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	enum { MOST = 500 }; /* too few bytes for too many settings */
	char *was = x_strndup((const char *)data, n < MOST ? n : MOST);
	char *now = strchr(was, '\f');
	struct buf patch;

	if (now != NULL)
		*now++ = '\0';
	buf_init(&patch, BUF_UNLIMITED);
	if (now != NULL && *was != '\0' && parses(was) && parses(now)) {
		xlpatch_diff(&patch, was, now);
		if (patch.len > 0 && !has_operation(now))
			check(was, patch.p, now);
		check(was, now, NULL);
	}
	buf_free(&patch);
	x_free(was);
	return 0;
}

/* xm ran its guest files as Python. The lines that its examples put into most
 * of them are dropped, and Python's constants are translated. */
#include "core/xen/xmconvert.h"

#include <fnmatch.h>
#include <string.h>
#include <strings.h>

#include "core/base/arena.h"
#include "core/xen/xlcfg.h"

static bool
is_obsolete(const char *line)
{
	static const char *const patterns[] = { "import *", "arch[ =]*",
		"arch_libdir[ =]*", "if *arch*:", "device_model[ =]*",
		"kernel[ =]*hvmloader*", "builder[ =]*linux*", "*=None",
		"*= None" };

	for (size_t i = 0; i < sizeof patterns / sizeof patterns[0]; i++)
		if (fnmatch(patterns[i], line + strspn(line, " \t"), 0) == 0)
			return true;
	return false;
}

int
xmconvert(struct buf *out, const char *text, size_t len, struct err *err)
{
	struct arena a = { NULL };
	bool dropped = false;
	struct xlcfg c;
	int rc = 0;

	for (char *line = arena_strndup(&a, text, len), *next;
	     rc == 0 && *line != '\0'; line = next) {
		size_t n = strcspn(line, "\r\n");
		const char *value;

		next = line + n + (line[n] == '\r');
		next += *next == '\n';
		while (n > 0 && strchr(" \t\r", line[n - 1]) != NULL)
			n--;
		line[n] = '\0';
		value = line + strcspn(line, "=");
		value += strspn(value, "= \t");
		dropped = is_obsolete(line) ||
		    (dropped && strcmp(line, "else:") == 0);
		n = strcspn(value, " \t#;");
		if (!dropped && n >= 4 &&
		    strncasecmp(value, n == 4 ? "true" : "false", n) == 0)
			rc = buf_printf(out, "%.*s%d%s\n", (int)(value - line),
			    line, n == 4, value + n);
		else
			rc = buf_printf(out, "%s%s\n",
			    dropped ? "# xm only: " : "", line);
	}
	xlcfg_read(&c, &a, out->len > 0 ? out->p : "", out->len);
	if (rc != 0 || c.error != NULL || xlcfg_string(&c, "name") == NULL)
		rc = err_set(err, ERR_FAILED, "cannot convert it: %s",
		    rc != 0             ? "it is too large" :
			c.error != NULL ? c.error :
					  "it names no VM");
	arena_free(&a);
	return rc;
}

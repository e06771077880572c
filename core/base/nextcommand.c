/* Adds the next command to an error. */
#include "core/base/nextcommand.h"

#include <stdio.h>
#include <string.h>

#include "core/base/quote.h"

/* A command that is cut short might name another VM, so it is all or nothing.
 */
int
nextcommand_add(struct err *e, const char *command, const char *name)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	size_t n;

	if (e == NULL)
		return -1;
	n = strlen(e->msg);
	buf_puts(&text, ": ");
	quote_argv(&text,
	    (const char *const[]){ "xendeck", command, name, NULL });
	if (text.p[text.len - 1] == '.' || text.p[text.len - 1] == ',')
		buf_puts(&text, "''"); /* or it would read as punctuation */
	if (n + text.len < sizeof e->msg)
		snprintf(e->msg + n, sizeof e->msg - n, "%s", text.p);
	buf_free(&text);
	return -1;
}

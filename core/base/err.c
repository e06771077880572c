/* Errors for the operator: a kind, which becomes the exit code, and one
 * sentence. They are values that the caller owns; nothing is logged here. */
#include "core/base/err.h"

#include <stdio.h>
#include <string.h>

#include "core/base/format.h"

int
err_set(struct err *e, enum err_kind kind, const char *fmt, ...)
{
	if (e == NULL)
		return -1;
	e->kind = kind;
	e->reason = BECAUSE_UNNAMED;
	FORMAT_ARGS(e->msg, fmt);
	return -1;
}

int
err_prefix(struct err *e, const char *fmt, ...)
{
	char old[sizeof e->msg];
	size_t n;

	if (e == NULL)
		return -1;
	memcpy(old, e->msg, sizeof old);
	FORMAT_ARGS(e->msg, fmt);
	n = strlen(e->msg);
	snprintf(e->msg + n, sizeof e->msg - n, ": %.*s",
	    (int)(sizeof e->msg - n), old);
	return -1;
}

int
err_because(struct err *e, enum err_reason reason)
{
	if (e != NULL)
		e->reason = reason;
	return -1;
}

const char *
err_without(const struct err *e, const char *subject)
{
	size_t n = strlen(subject);

	if (strncmp(e->msg, subject, n) == 0 && strncmp(e->msg + n, ": ", 2) == 0)
		return e->msg + n + 2;
	return e->msg;
}

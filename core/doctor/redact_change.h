#ifndef CORE_REDACT_CHANGE_H
#define CORE_REDACT_CHANGE_H

#include "core/config/confdoc.h"
#include "core/xen/defs.h"

/* What an edit has changed, as the history keeps it: lines that begin with "- "
 * or "+ ", without secrets, and at most about REDACT_CHANGE_MAX bytes. Each
 * returns a text to be freed, or NULL if there is no difference. */

enum { REDACT_CHANGE_MAX = 32768 };

/* Between each file's `before` and `text`, as a preview has it. */
char *redact_change_of_settings(const struct confdoc *d);
/* In what two definitions set. */
char *redact_change_of_def(const struct def *was, const struct def *is);

#endif

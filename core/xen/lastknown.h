#ifndef CORE_LASTKNOWN_H
#define CORE_LASTKNOWN_H

#include "core/xen/hostsetup.h"

/* A busy dom0 is no fault: where a health query gave no answer, the rows of its
 * last answer stand. Facts that permit an action are not kept. */

#define LASTKNOWN_PACEMAKER "crm_mon"
#define LASTKNOWN_SINCE     "late-since" /* the kind; its key is the query */

enum { LASTKNOWN_MINUTES = 3 }; /* then no answer is a fault of its own */

/* Adds those rows to a report's text, from the previous report or NULL. */
void
lastknown_keep(struct buf *text, const struct hostsetup *was, int64_t wall_ms);

bool lastknown_is_overdue(const struct hostsetup *s, const char *query,
    int64_t wall_ms);

#endif

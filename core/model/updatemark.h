#ifndef CORE_UPDATEMARK_H
#define CORE_UPDATEMARK_H

#include "core/model/model.h"

/* What shows that a rolling update has begun on a host: its maintenance, and
 * the mark that the inventory finds there. */

/* The stored reason by which an update knows its own maintenance. Never reword
 * it. */
#define UPDATE_REASON "update"

/* The name that the host's mark goes by. */
const char *updatemark_hostname(const struct host *h);
/* Returns the value of that update_fact of the host; or NULL. */
const char *updatemark_fact(const struct host *h, const char *kind,
    const char *key, const struct model *m);

/* Whether an update has put the host into maintenance. */
bool updatemark_holds(const struct host *h);
/* Whether an update has begun that includes the host, and is not done there. */
bool updatemark_is_unfinished(const struct host *h, const struct model *m);

#endif

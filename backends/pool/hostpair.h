#ifndef BACKENDS_HOSTPAIR_H
#define BACKENDS_HOSTPAIR_H

#include <stdbool.h>

#include "backends/step/taskrun.h"

/* The way from a task's `source` host to its `target`: ssh with the options and
 * address in `login`, or without that through the admin machine. All results
 * live in the task's arena. */

/* Whether the data passes the admin machine. */
bool hostpair_is_carried(struct taskrun *t);

/* Unless it is carried: the command on the source that runs argv on the
 * target. */
const char *const *hostpair_reach(struct taskrun *t, const char *const *argv);

/* The shell line on this machine that runs argv as root on that host; NULL and
 * why. */
const char *hostpair_line(struct taskrun *t, const char *host,
    const char *const *argv, struct err *err);

/* As one line for a POSIX shell. */
const char *hostpair_quote(struct taskrun *t, const char *const *argv);
/* The words of both lists, each of which ends with NULL. */
const char *const *
hostpair_join(struct taskrun *t, const char *const *a, const char *const *b);

#endif

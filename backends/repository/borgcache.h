#ifndef BACKENDS_BORGCACHE_H
#define BACKENDS_BORGCACHE_H

#include "backends/step/taskrun.h"

/* If borg's indexes of single archives take too much space on this machine,
 * removes those of the repository with that ID, and keeps borg from making them
 * again. No other borg may be using that repository's cache. */
void borgcache_bound(struct taskrun *t, const char *id);

/* Fails with BECAUSE_IN_RESERVE if borg's caches on this machine are large, and
 * their disk has reached its reserve. */
int borgcache_check(struct taskrun *t, struct err *err);

#endif

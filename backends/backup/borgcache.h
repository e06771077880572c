#ifndef BACKENDS_BORGCACHE_H
#define BACKENDS_BORGCACHE_H

#include "backends/step/taskrun.h"

/* If borg's indexes of single archives take too much space on this machine,
 * removes those of the repository with that ID, and keeps borg from making them
 * again. No other borg may be using that repository's cache. */
void borgcache_bound(struct taskrun *t, const char *id);

#endif

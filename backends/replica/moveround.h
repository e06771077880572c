#ifndef BACKENDS_MOVEROUND_H
#define BACKENDS_MOVEROUND_H

#include "backends/replica/movecopy.h"

/* For a move to the replica that shuts its guest down. */

/* Before that: fails if the round could not be made now. */
int moveround_prepare(const struct movecopy *m, struct err *err);
/* Removes what a failure of that has left. */
int moveround_clean(const struct movecopy *m, struct err *err);
/* Once the copies are complete: makes that a round of replication. Whichever
 * host dies next, the other one then has all writes. */
int moveround_commit(const struct movecopy *m, struct err *err);

#endif

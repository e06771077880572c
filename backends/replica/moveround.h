#ifndef BACKENDS_MOVEROUND_H
#define BACKENDS_MOVEROUND_H

#include "backends/replica/movecopy.h"

/* For a move to the replica of a guest that was shut down, once the copies are
 * complete: makes that a round of replication. Whichever host dies next, the
 * other one then has all writes. */
int moveround_commit(const struct movecopy *m, struct err *err);

#endif

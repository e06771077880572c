#ifndef BACKENDS_POOLLOCK_H
#define BACKENDS_POOLLOCK_H

#include "backends/step/taskrun.h"

/* The lock of a pool that several hosts can change. It is beside the journal.
 * Any other pool has a lock on its one host: see host.sh. */

struct poollock {
	int pool; /* a descriptor; or -1 */
};

#define POOLLOCK_NONE ((struct poollock){ -1 })

bool poollock_is_needed(struct taskrun *t, const char *path);
/* Waits for the lock of that volume's pool, unless it needs none or *lock has
 * it. Call poollock_release in any case. */
int poollock_take(struct poollock *lock, struct taskrun *t, const char *path,
    struct err *err);
void poollock_release(struct poollock *lock);

#endif

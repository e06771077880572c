#ifndef BACKENDS_BORGLOCK_H
#define BACKENDS_BORGLOCK_H

#include "backends/backup/repository.h"

/* The locks that a cluster's hosts leave in a store that they all mount. */

/* On a host, makes borg's locks carry that host's name from now on. */
void borglock_sign(struct taskrun *t);
/* If the step's store is on a host: the command for a borg that signs as that
 * host does, so that each can remove the other's stale locks. Else NULL. */
const char *borglock_host_borg(struct taskrun *t);
/* Removes the locks of a local repository if all their owners are proven dead.
 */
void borglock_clear(struct taskrun *t, const char *location);
/* Adds the owners in a lock.roster, as "HOST-ID.PID-0". One that is malformed
 * gets a name of no host. */
void borglock_parse_roster(struct repository_names *owners, struct taskrun *t,
    const char *json);

#endif

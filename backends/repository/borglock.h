#ifndef BACKENDS_BORGLOCK_H
#define BACKENDS_BORGLOCK_H

#include "backends/repository/repository.h"

/* borg's locks: those that a store cannot take, and those that a cluster's
 * hosts leave in a store that they all mount. */

/* As borg_start. A command that only reads takes no lock if no borg can write:
 * the repository is abandoned, or has proved unwritable and still is. */
int borglock_start(struct tool *borg, const struct repository *r,
    const char *const *words, struct err *err);
/* After a failure: whether the repository has just proved unwritable. A read
 * should then be repeated. */
bool borglock_begin_bypass(struct repository *r);
/* As borg_explain, with r->fault. If a server holds a lock, the error names the
 * command to run there. */
void borglock_explain(struct repository *r, const struct tool *borg,
    struct err *err);
/* Whether that command of borg changes nothing in the repository. */
bool borglock_only_reads(const char *const *words);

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

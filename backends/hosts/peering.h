#ifndef BACKENDS_PEERING_H
#define BACKENDS_PEERING_H

#include "backends/step/taskrun.h"
#include "core/hosts/joining.h"

/* Tries the login that `xl migrate` needs. Unless it works, err has the cause.
 * -1: the first host cannot be asked. */
int peering_try(enum peer_login *out, struct taskrun *t, const char *from,
    const char *to, struct err *err);

/* Lets the step's host log in to its "peer". */
taskrun_step peering_step_trust;
/* Removes from the step's host what that has written about each "peer". */
taskrun_step peering_step_revoke;

#endif

#ifndef BACKENDS_PEERING_H
#define BACKENDS_PEERING_H

#include "backends/step/hostexec.h"
#include "backends/step/taskrun.h"
#include "core/hosts/joining.h"

/* Tries the login that `xl migrate` needs. Unless it works, err has the cause.
 * -1: the first host cannot be asked. */
int peering_try(enum peer_login *out, struct arena *mem, struct hostexec from,
    const char *to, struct err *err);
/* The hosts that the settings no longer list, but whose keys that host accepts:
 * one name per line. NULL and why. */
char *
peering_list_former(struct arena *mem, struct hostexec on, struct err *err);
/* Revokes those keys on each "peer" of the step. */
int peering_step_revoke_former(struct taskrun *t, struct err *err);

#endif

#ifndef BACKENDS_STORELOGIN_H
#define BACKENDS_STORELOGIN_H

#include "backends/step/taskrun.h"

/* What this machine's login to the step's remote store can destroy. */

/* Whether the last probe has found it append-only, and kept from the server's
 * dated copies. False if that is unknown. */
bool storelogin_is_restricted(struct taskrun *t);
/* Whether the last probe is too old, or there is none. */
bool storelogin_is_due(struct taskrun *t);
/* Probes it, unless it is known to have a shell. A failure counts as "no". */
void storelogin_probe(struct taskrun *t, bool has_shell);

#endif

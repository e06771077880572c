#ifndef BACKENDS_HA_MOVE_GUARD_H
#define BACKENDS_HA_MOVE_GUARD_H

#include "backends/journal/local_state.h"

/* Asks Pacemaker to move guard to this host, once no job runs, and waits until
 * it has. */
int move_guard_here(const struct local_state *s, const struct conf *conf,
    struct err *err);
/* Asks that other host to run move_guard_here, in its unit xendeck-take-guard.
 * It waits for no answer: a guard that has stayed asks again. */
void move_guard_to(const struct conf *conf, uint32_t host);

#endif

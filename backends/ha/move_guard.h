#ifndef BACKENDS_HAMOVE_H
#define BACKENDS_HAMOVE_H

#include "backends/journal/local_state.h"

/* Asks Pacemaker to move guard to this host, once no job runs, and waits until
 * it has. */
int
hamove_here(const struct hastate *s, const struct conf *conf, struct err *err);
/* Asks that other host to run hamove_here, in its unit xendeck-take-guard. It
 * waits for no answer: a guard that has stayed asks again. */
void hamove_to(const struct conf *conf, uint32_t host);

#endif

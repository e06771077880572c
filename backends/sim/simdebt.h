#ifndef BACKENDS_SIMDEBT_H
#define BACKENDS_SIMDEBT_H

#include "backends/sim/simproc.h"

/* Begins "sh -c SCRIPT xendeck-debt HOW ID VERSION". */
void simdebt_begin(struct simworld *w, struct simproc *p);

#endif

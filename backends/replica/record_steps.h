#ifndef BACKENDS_RECORD_STEPS_H
#define BACKENDS_RECORD_STEPS_H

#include "backends/step/taskrun.h"

/* The steps that change only a host's record. core/pools/copies.h plans them.
 */
taskrun_step record_step_claim, record_step_outdate, record_step_update,
    record_step_retire;

#endif

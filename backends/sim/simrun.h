#ifndef BACKENDS_SIMRUN_H
#define BACKENDS_SIMRUN_H

#include "backends/sim/simlink.h"
#include "core/model/backend.h"
#include "core/commands/runner.h"

/* The runner of simulated hosts: argv lists reach them over the same simulated
 * links as observations come back, late by the latency and lost with the link,
 * and backends/sim/simxl.h does what xl would. sim is of sim_new. Either may be freed
 * first. */
struct runner *simrun_new(struct backend *sim, const struct run_sink *sink);
/* Of another console at the same hosts, which has links of its own. */
struct runner *simrun_beside(struct backend *sim, struct simlinks *links,
    const struct run_sink *sink);

#endif

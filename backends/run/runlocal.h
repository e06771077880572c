#ifndef BACKENDS_RUNLOCAL_H
#define BACKENDS_RUNLOCAL_H

#include "core/commands/runner.h"
#include "core/config/conf.h"

/* The runner of local runs, for all hosts that are not simulated. Its records
 * are files named PREFIX-run-ID. */
struct runner *runlocal_new(const struct conf *conf, const char *prefix,
    const struct run_sink *sink);

#endif

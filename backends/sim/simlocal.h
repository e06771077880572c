#ifndef BACKENDS_SIMLOCAL_H
#define BACKENDS_SIMLOCAL_H

#include "core/commands/runner.h"
#include "core/model/backend.h"

/* The runner of local runs for simulated hosts. It starts no process. Free it
 * before the simulator. */
struct runner *simlocal_new(struct backend *sim, const struct run_sink *sink);

#endif

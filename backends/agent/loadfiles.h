#ifndef BACKENDS_AGENT_LOADFILES_H
#define BACKENDS_AGENT_LOADFILES_H

#include "backends/meter/loadmeter.h"

/* Reads the meter's files, below the working directory. */

/* Ends a span at that observation, and returns loadmeter_sample(). */
struct obs_load *
loadfiles_sample(struct loadmeter *m, const struct obs *o, struct arena *a);

#endif

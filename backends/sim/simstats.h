#ifndef BACKENDS_SIMSTATS_H
#define BACKENDS_SIMSTATS_H

#include "core/monitor/timeline.h"

/* Fills a new timeline from the demo's past. */
void simstats_fill(struct timeline *t, const struct conf *conf, int64_t now);

#endif

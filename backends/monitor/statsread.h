#ifndef BACKENDS_STATSREAD_H
#define BACKENDS_STATSREAD_H

#include "backends/monitor/historydb.h"
#include "core/monitor/timeline.h"

/* Fills a new timeline, or sets its error. A history without statistics gives a
 * gap. */
void
statsread(struct timeline *t, struct historydb *d, const struct conf *conf);

#endif

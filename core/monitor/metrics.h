#ifndef XENDECK_METRICS_H
#define XENDECK_METRICS_H

#include "core/alarms/alarm.h"

enum { METRICS_MAX = 256 << 20 };

/* Appends the Prometheus text format. */
void
metrics_put(struct buf *out, const struct model *m, const struct alarms *a);

#endif

#ifndef BACKENDS_STATS_H
#define BACKENDS_STATS_H

#include "core/xen/obs.h"

/* CPU and memory metrics from libxenstat. */
struct stats;

struct stats *stats_open(void);    /* NULL: libxenstat does not start */
void stats_close(struct stats *s); /* NULL is fine */

/* Replaces the metrics of o, which libxenctrl listed, and adds the time of each
 * vCPU. Returns the source for obs_host.stats: where libxenstat fails, or s is
 * NULL, o stays as it is. */
const char *stats_read(struct stats *s, struct obs *o);

#endif

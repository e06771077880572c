#ifndef BACKENDS_AGENT_DEV_H
#define BACKENDS_AGENT_DEV_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/arena.h"
#include "core/base/err.h"
#include "core/xen/obs.h"

/* What xenstore knows of one domain. */

struct dev;

struct dev *dev_open(struct err *err); /* NULL and why */
void dev_close(struct dev *d);

/* The domain's name in out; -1 when it has none, being made or torn down. */
int dev_name(struct dev *d, uint32_t domid, char out[OBS_NAME_MAX + 1]);

/* Fills type, start_s, vnc_port, stubdom_of, nics and disks of o, whose domid
 * and uuid are set, with memory of a. A type that xenstore does not know is
 * left alone. again: o was filled before; what never changes is not read. */
void dev_read(struct dev *d, struct obs_dom *o, struct arena *a, bool again);

/* The most memory that mem-set can give it; OBS_UNKNOWN. */
int64_t dev_static_max_kb(struct dev *d, uint32_t domid);

/* The memory that the guest's own tools report; OBS_UNKNOWN without any. */
void dev_meminfo(struct dev *d, uint32_t domid, int64_t *avail_kb,
    int64_t *total_kb);

#endif

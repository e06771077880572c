#ifndef BACKENDS_METER_LOADROWS_H
#define BACKENDS_METER_LOADROWS_H

#include "backends/meter/counters.h"
#include "backends/meter/devfacts.h"
#include "core/xen/obs.h"
#include "core/xen/obsload.h"

/* The parts of the meter that fill a sample's rows. */

struct loadrows {
	struct obs_load
	    *load; /* its doms are in the order of the observation's */
	struct arena *a;
	const struct obs *o;
	const struct counters *counters;
	const struct devfacts *layout;
};

/* Adds the disks and the pools. */
void loadrows_add_storage(const struct loadrows *r);
/* Adds the links, and the domains' traffic. */
void loadrows_add_network(const struct loadrows *r);

/* The domain of a backend's "DOMID-DEVID", or NULL. */
const struct obs_dom *
loadrows_domain(const struct loadrows *r, const char *backend);

#endif

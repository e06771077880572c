#ifndef BACKENDS_SIMPOOL_H
#define BACKENDS_SIMPOOL_H

#include "backends/sim/simworld.h"
#include "core/config/poolkind.h"

/* Where simulated disks live. Every cluster shares one volume group, vgs. The
 * demo also has a DRBD pair and a host with a pool of its own. The hosts of
 * --demo=pair have a thin pool each, and mirrors on those. */

struct simpool {
	const char *word;      /* of its kind */
	const char *location;  /* as in the configuration */
	const char *directory; /* of its volumes */
	const char *hosts;     /* patterns of those that have it */
	const char *vms;       /* patterns of those whose disks begin there */
	int64_t kb;
};

const struct poolkind *simpool_kind(const struct simpool *p);
/* Whether it is the volume group that a cluster shares through lvmlockd. */
bool simpool_has_locks(const struct simpool *p);
/* Fills h->pools. */
void simpool_attach(struct simhost *h, const struct conf *conf);
/* The pool for the disks of a VM that this host has from the beginning. */
const struct simpool *simpool_for(const struct simhost *h, const char *vm);
/* The host's pool that this path would be a volume of; or NULL. */
const struct simpool *simpool_of(const struct simhost *h, const char *path);

/* Equal on the hosts that see the same volumes in that pool. */
uint64_t simpool_id(const struct simhost *h, const struct simpool *p);
uint64_t simpool_volume_id(const struct simhost *h, const struct simpool *p,
    const char *path);

#endif

#ifndef CORE_SIGHTINGS_H
#define CORE_SIGHTINGS_H

#include "core/model/model.h"

/* Finds the starts and stops of VMs, whoever caused them. A reboot, a crash, a
 * migration, a rename and whatever comes or goes with its host is neither. */

struct sighting {
	bool is_start;
	uint32_t host, domid;
	uint64_t boot; /* a hash of the host's boot ID */
	const char *vm;
	int64_t from_ms, to_ms; /* it happened in between */
};

/* All zeroes at first. */
struct sightings {
	struct sightings_vm *v; /* those that run, by cluster and name */
	size_t n;
	struct sightings_host *hosts;
};

/* Calls `found` with what has happened since the last call. */
void sightings_look(struct sightings *s, const struct model *m,
    void (*found)(void *arg, const struct sighting *x), void *arg);
void sightings_free(struct sightings *s);

#endif

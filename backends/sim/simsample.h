#ifndef BACKENDS_SIMSAMPLE_H
#define BACKENDS_SIMSAMPLE_H

#include "backends/sim/simworld.h"

/* Returns the host's load sample from that virtual time until now. It lives in
 * the arena, and borrows the world's texts. */
struct obs_load *simsample(const struct simworld *w, uint32_t host,
    int64_t from, struct arena *a);

/* The bytes that this domain has written as a demo's noisy neighbour. */
int64_t simsample_flood_bytes(const struct simworld *w, const struct simdom *d);

#endif

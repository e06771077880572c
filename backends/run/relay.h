#ifndef BACKENDS_RELAY_H
#define BACKENDS_RELAY_H

#include <stdbool.h>
#include <stdint.h>

#include "backends/run/runjoin.h"
#include "core/model/backend.h"
#include "core/config/conf.h"
#include "core/base/mono.h"

/* Bytes carried between two runs on different hosts, for as long as both are
 * there. Each host gets a connection of its own for it. */

struct relay_end {
	uint32_t host;
	const char *id; /* of its run; borrowed */
};

struct relay;

/* v[0] has much to say, v[1] little: what goes to v[0] takes four times the
 * bytes. remote, conf and at must outlive it. */
struct relay *relay_new(struct backend *remote, const struct conf *conf,
    const struct runscript_places *at, const struct relay_end v[2],
    struct mono now);
/* Once a turn, after the backend's. false: nothing will come any more. */
bool relay_tick(struct relay *r, struct mono now, struct mono *deadline);
/* One sentence when it ended otherwise than by the runs' own end; or NULL. */
const char *relay_why(const struct relay *r);
void relay_free(struct relay *r);

#endif

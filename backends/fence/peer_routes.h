#ifndef BACKENDS_FENCE_PEER_ROUTES_H
#define BACKENDS_FENCE_PEER_ROUTES_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/hosts/nodelist.h"

/* All the addresses at which this host can reach another. */

enum { PEER_ROUTES_MAX = 4, PEER_ROUTES_ADDRESS = 256 };

struct peer_routes {
	const struct conf *conf;
	uint32_t host;
	char v[PEER_ROUTES_MAX]
	      [PEER_ROUTES_ADDRESS]; /* the first is for logins */
	size_t n;
};

/* From this host's corosync.conf; -1 if that cannot be read. */
int peer_routes_read_nodes(struct nodelist *nodes);
/* From the settings, and Corosync's links. */
void
peer_routes_find(struct peer_routes *r, const struct conf *conf, uint32_t host);
bool peer_routes_ping(const struct peer_routes *r);
/* Runs a command as root there, by one address after another until it succeeds.
 */
int peer_routes_run(const struct peer_routes *r, const char *const *words,
    struct buf *out, struct err *err);

#endif

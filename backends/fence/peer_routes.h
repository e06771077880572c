#ifndef BACKENDS_HAROUTES_H
#define BACKENDS_HAROUTES_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/hosts/nodelist.h"

/* All the addresses at which this host can reach another. */

enum { HAROUTES_MAX = 4, HAROUTES_ADDRESS = 256 };

struct haroutes {
	const struct conf *conf;
	uint32_t host;
	char v[HAROUTES_MAX][HAROUTES_ADDRESS]; /* the first is for logins */
	size_t n;
};

/* From this host's corosync.conf; -1 if that cannot be read. */
int haroutes_read_nodes(struct nodelist *nodes);
/* From the settings, and Corosync's links. */
void haroutes_find(struct haroutes *r, const struct conf *conf, uint32_t host);
bool haroutes_ping(const struct haroutes *r);
/* Runs a command as root there, by one address after another until it succeeds.
 */
int haroutes_run(const struct haroutes *r, const char *const *words,
    struct buf *out, struct err *err);

#endif

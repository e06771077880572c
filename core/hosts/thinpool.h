#ifndef CORE_THINPOOL_H
#define CORE_THINPOOL_H

#include "core/hosts/server.h"

/* The thin pool of a server's goal. */

struct thinpool {
	int64_t data_kb, metadata_kb, chunk_kb;
	bool needs_group; /* on the goal's disk */
};

/* Completes a goal that has a group: "auto", and the pool's name. */
int thinpool_choose(struct server *s, struct err *err);
bool thinpool_is_missing(const struct server *s);
/* Whether the server has any thin pool. */
bool thinpool_exists(const struct server *s);
bool thinpool_is_active(const struct server *s);
/* Sizes a missing one. -1 unless it fits into unused space. */
int
thinpool_lay_out(struct thinpool *out, const struct server *s, struct err *err);
/* Whether the other server sees that space too. */
bool thinpool_is_shared(const struct server *s, const struct server *other);

#endif

#ifndef TESTS_LIB_FLEETCASE_H
#define TESTS_LIB_FLEETCASE_H

#include <stdbool.h>

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/planner/fleet.h"
#include "core/base/prng.h"
#include "core/planner/reorg.h"

/* A fleet and what is wanted of it, as text that people read and write:
 *
 *	host cs1 32G: db 16G 4cpu, web 4G
 *	host cs2 16G closed cpus=8 vcpus=20 kind=1:
 *	off: backup 2G
 *	host cs3 8G: mail 1G/3G   (has 1G now, 3G once it is started anew)
 *	priority 1: db
 *	prefer cs2 cs1: web
 *	allow cs1 cs2: db, web
 *	refused cs2 no bridge: db (cs2 did; refused-live: but not cold)
 *	cold: db                  (also live+cold, stays; else live)
 *	expendable: backup        (also unwanted, order N, load N)
 *	ready tcp:5432 120: db    (core/config/ready.h, seconds; also with must behind)
 *	away: db                  (it left its home for that one's maintenance)
 *	gave-way cs1: backup      (it was stopped for the maintenance of cs1)
 *	later 22:00: db           (also later Sat 22:00: only moved then)
 *	apart front: web, db      (also together; with soft in front of the name)
 *	limit migrations 1 2      (per host, all; also starts)
 *	plan down cs1             (also evacuate, return HOST..., balance,
 *	                           start-all, place VM; with still at the end)
 *
 * Lines may be empty or begin with #. */
struct fleetcase {
	struct fleet f;
	struct reorg_want want; /* its hosts are in f's memory */
};

/* The case is sealed then; 0 or -1, and is to be freed in both cases. */
int fleetcase_read(struct fleetcase *c, const char *text, struct err *err);
void fleetcase_text(struct buf *out, const struct fleetcase *c);
void fleetcase_free(struct fleetcase *c);

/* A copy in which something can still be changed: VMs and hosts in the same
 * order, or in a random one; their `id` is their index in the old one. Sealing it
 * takes the goal over by names. */
void fleetcase_copy(struct fleetcase *to, const struct fleetcase *from,
    struct prng *shuffle);
void fleetcase_seal(struct fleetcase *to, const struct fleetcase *from);

/* Whether something is wrong with that case. */
typedef bool fleetcase_fails(const struct fleetcase *c, void *arg);

/* Makes the case as small and plain as it can be while it still fails. */
void fleetcase_shrink(struct fleetcase *c, fleetcase_fails *fails, void *arg);

#endif

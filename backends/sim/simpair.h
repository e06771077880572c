#ifndef BACKENDS_SIMPAIR_H
#define BACKENDS_SIMPAIR_H

#include "backends/sim/simworld.h"
#include "core/model/backend.h"
#include "core/model/model.h"

/* The world of --demo=pair: two hosts with local thin pools, whose VMs are all
 * protected. */

#define SIMPAIR_MIRRORED "mail" /* the VM that has no replica */

enum { SIMPAIR_BOOT_MS = 15000 }; /* of a host, while a newcomer waits */

static inline uint32_t
simpair_peer(uint32_t host)
{
	return 1 - host;
}

/* As sim_demo_conf. */
int simpair_conf(struct conf *c);
/* Gives the VMs their replicas. The VMs' volumes must exist. */
void simpair_stock(struct simworld *w);
/* If b is the simulator, has it do that before the hosts first report. */
void simpair_stock_early(struct backend *b);
/* The same two without any volume, which is enough for the wall. */
void simpair_record(struct simworld *w);
void simpair_record_early(struct backend *b);
/* What its guard would have written to the journal. */
void simpair_notices(struct model *m, int64_t wall_ms);
/* How full the pools are at first, for the wall, which cannot list them. */
void simpair_note_pools(struct model *m, int64_t wall_ms);

#endif

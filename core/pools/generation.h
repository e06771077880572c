#ifndef CORE_GENERATION_H
#define CORE_GENERATION_H

#include "core/commands/stepargs.h"
#include "core/model/copyrecord.h"

/* How a step changes the record of `host`, be that real or simulated. */

/* Gives it the peers of another record too, except its own host. NULL as the
 * boot id keeps theirs. */
void generation_take_peers(struct copyrecord *r, struct arena *a,
    const char *host, const struct copyrecord *from, const char *boot_id);

/* Makes it the current copy in a new generation, which outdates its own and the
 * one in the step's argument `generation`. The argument `peer` lists further
 * peers, and all count as seen in the boot `boot_id`. `overrules` lists those
 * whose own disks it outdates. `generation_token` replaces the random token. */
void generation_raise(struct copyrecord *r, struct arena *a, const char *host,
    const struct stepargs *args, uint32_t token);

#endif

#ifndef CORE_MIRROR_AUTO_REPAIR_H
#define CORE_MIRROR_AUTO_REPAIR_H

#include "core/guard/guard.h"

/* Guard's schedule of repairs and comparisons of mirrors, in the cluster of
 * ha enable. Begin with a zeroed one. */
struct auto_repair {
	struct auto_repair_vm *v;
	size_t n, cap;
	uint64_t comparison; /* the last such job; or 0 */
};

void auto_repair_free(struct auto_repair *c);
/* Begins the jobs that are due. Returns whether one needs a fresh inventory,
 * which it has if `listed`. */
bool auto_repair_turn(struct auto_repair *c, const struct guard_io *io,
    uint32_t cluster, struct mono now, bool listed);

#endif

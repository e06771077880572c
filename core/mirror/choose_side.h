#ifndef CORE_MIRROR_CHOOSE_SIDE_H
#define CORE_MIRROR_CHOOSE_SIDE_H

#include "core/storage/revive.h"

/* replica choose for a mirrored VM. */

/* Whether it has a split brain, or no reachable side may start. */
bool mirrorchoice_is_needed(const struct vm *vm, const struct model *m);
/* Fills an empty plan. `told` gets the consequences, a line each. */
int
mirrorchoice_plan(struct plan *p, struct buf *told, const struct revive *how,
    const struct vm *vm, uint32_t host, const struct model *m, struct err *err);

#endif

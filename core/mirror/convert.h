#ifndef CORE_MIRROR_CONVERT_H
#define CORE_MIRROR_CONVERT_H

#include "core/pools/replicate.h"
#include "core/storage/revive.h"

/* The plans of `protect --mirror` and `unprotect --mirror`. They need the
 * inventory. */

/* Sets both hosts up, makes that replica, and turns it into a mirror. */
int mirrorplan_convert(struct plan *p, const struct replicate *r,
    const struct model *m, struct err *err);
/* For a VM that is on DRBD: sets its hosts up, and fences its resources. */
int mirrorplan_upgrade(struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err);
/* Makes plain volumes of the current side, whose host `keeper` gets. Absent
 * hosts are first proven off, unless `how` confirms that. */
int mirrorplan_end(struct plan *p, uint32_t *keeper, const struct vm *vm,
    const struct revive *how, const struct model *m, struct err *err);

/* -1 while an earlier job needs `repair`. */
int mirrorplan_check_settled(const struct vm *vm, const struct model *m,
    struct err *err);

#endif

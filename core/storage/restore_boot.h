#ifndef CORE_RESTORE_BOOT_H
#define CORE_RESTORE_BOOT_H

#include "core/storage/newvm.h"

/* Adds the steps that bring back the boot files of the saved definition, and
 * makes the new one name them. A file that the host is known to have is used
 * instead. */
int restore_boot_add(struct newvm *n, const struct manifest *x,
    const struct def *saved, const struct model *m, struct err *err);

#endif

#ifndef CORE_RESTORE_BOOT_FILES_H
#define CORE_RESTORE_BOOT_FILES_H

#include "core/create/newvm.h"

/* Adds the steps that bring back the boot files of the saved definition, and
 * makes the new one name them. The host's own file may differ, so only a
 * restore test uses that, to leave nothing behind. */
int restore_boot_add(struct newvm *n, const struct manifest *x,
    const struct def *saved, const struct model *m, struct err *err);
/* The same for an existing VM, whose definition is d and text: the files that
 * its host lacks, and those that are copies already. */
int restore_boot_supply(struct task *t, struct buf *text, const struct def *d,
    const struct manifest *x, const struct model *m, struct err *err);
/* Whether the VM's host has lost files that the VM needs, and the backup has
 * them all. */
bool restore_boot_mends(const struct vm *vm, const struct manifest *x,
    const struct model *m);

#endif

#ifndef CORE_STORAGE_ASIDE_BOOT_H
#define CORE_STORAGE_ASIDE_BOOT_H

#include "core/storage/aside.h"

/* A restore may give a VM its backup's kernel, ramdisk or firmware. The disks
 * that it sets aside need the earlier ones, so the definition keeps those:
 *
 *	xendeck_until_20260131020000_kernel = "/boot/vmlinuz"
 *
 * Both functions change `text`, a copy of the definition d on that host. */

/* Adds such a line for each boot file that `text` has changed, with the time of
 * the disks that this cause sets aside. Drops the lines that no point needs. */
int aside_boot_keep(struct buf *text, const struct def *d, const struct vm *vm,
    uint32_t host, enum aside_cause cause, const struct model *m,
    struct err *err);
/* Gives it the boot files of that point. */
int aside_boot_return(struct buf *text, const struct def *d,
    const struct aside_point *point, struct err *err);

#endif

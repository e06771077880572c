#ifndef CORE_BOOTCOPY_H
#define CORE_BOOTCOPY_H

#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/xen/diskspec.h"
#include "core/xen/needs.h"

/* The copy of a boot file that a replica or a restore brings to a host which
 * lacks the original. */

enum { BOOTCOPY_BYTES_MAX = 512 << 20 };

/* sum: the original's, of cksum(1). Returns out. */
const char *bootcopy_path(char out[DISK_PATH_MAX], const struct conf *conf,
    const char *original, const char *sum);
bool bootcopy_is(const struct conf *conf, const char *path);

/* Makes a definition name the copy. */
int bootcopy_use(struct buf *text, const struct need *n, const char *copy,
    struct err *err);

#endif

#ifndef CORE_SECTORSIZE_H
#define CORE_SECTORSIZE_H

#include "core/base/err.h"
#include "core/model/inventory.h"

enum {
	SECTORSIZE_USUAL = 512, /* also that of a file or a zvol */
	SECTORSIZE_HEAD = 8192,
};

/* -1 if two hosts have reported different sizes, in bytes. "" fits any. */
int sectorsize_compare(const char *host_a, const char *bytes_a,
    const char *host_b, const char *bytes_b, struct err *err);
/* The same for two pools, by the inventory. */
int sectorsize_check(const struct model *m, const struct pool *a,
    const struct pool *b, struct err *err);

/* The sector size that a disk with these first bytes needs, or 0 if any will
 * do. `origin` is the size that it had so far. */
int64_t
sectorsize_needed(const unsigned char head[SECTORSIZE_HEAD], int64_t origin);
/* Always -1: the disk `name` needs other sectors than the host's pool has. */
int sectorsize_refuse(const char *name, int64_t needed, const char *host,
    int64_t bytes, struct err *err);

#endif

#ifndef CORE_SECTORSIZE_H
#define CORE_SECTORSIZE_H

#include "core/base/err.h"
#include "core/model/inventory.h"

enum { SECTORSIZE_USUAL = 512 };

/* -1 if two hosts have reported different sizes, in bytes. "" fits any. */
int sectorsize_compare(const char *host_a, const char *bytes_a,
    const char *host_b, const char *bytes_b, struct err *err);
/* The same for two pools, by the inventory. */
int sectorsize_check(const struct model *m, const struct pool *a,
    const struct pool *b, struct err *err);

#endif

/* What site.c takes from site_inventory.c. */
#ifndef TESTS_LIB_SITE_PRIV_H
#define TESTS_LIB_SITE_PRIV_H

#include "core/base/buf.h"
#include "core/config/conf.h"
#include "tests/lib/siteline.h"

/* What the step "list" would print. */
void site_put_inventory(struct buf *out, struct sitelines *l,
    const struct conf *conf);
/* The definition of a line that begins with the VM's name, and has disks from
 * that word on. */
const char *
site_definition(struct arena *a, const struct siteline *line, size_t first);
/* The identity of a line's volume. */
const char *site_volume_id(struct arena *a, const struct siteline *volume);

#endif

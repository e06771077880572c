#ifndef BACKENDS_BOOTLINKS_H
#define BACKENDS_BOOTLINKS_H

#include "backends/agent/sharegate.h"
#include "core/base/buf.h"

/* Where the entries in `folder`, XENDOMAINS_AUTO, lead. */

/* The facts "boot-link" and "boot-copy". root is "" except in tests. */
void bootlinks_put(struct buf *out, struct sharegate *gate, const char *root,
    const char *folder);

/* `dirs` has one directory in each line. This adds the others that links lead
 * to. `unread` is as for sharegate_blocks. */
void bootlinks_add_dirs(struct buf *dirs, struct buf *unread,
    struct sharegate *gate, const char *folder);

#endif

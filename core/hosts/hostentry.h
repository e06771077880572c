#ifndef CORE_HOSTENTRY_H
#define CORE_HOSTENTRY_H

#include "core/base/buf.h"
#include "core/config/conf.h"

/* Changes of core/config/confedit.h for whole hosts. */

/* Adds the host to that cluster, with its settings and fence devices. */
void hostentry_add(struct buf *changes, const char *cluster,
    const struct conf_host *h);
void hostentry_remove(struct buf *changes, const char *name);

/* Gives an admin machine's HA cluster the hosts that `theirs` has. `keep` is
 * NULL, or marks those of its hosts that stay in any case. */
void hostentry_align(struct buf *changes, const struct conf *ours,
    const struct conf *theirs, const bool *keep);

#endif

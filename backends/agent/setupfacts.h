#ifndef BACKENDS_SETUPFACTS_H
#define BACKENDS_SETUPFACTS_H

#include <limits.h>

#include "backends/agent/sharegate.h"
#include "core/base/buf.h"

/* The facts of core/xen/hostsetup.h. root is "" except in tests. */

/* paths: as hostsetup_add_def writes them. */
void setupfacts_put(struct buf *out, struct sharegate *gate, const char *root,
    const char *paths);

/* A folder setting of xendomains; "" if it is switched off. */
void setupfacts_folder(char out[PATH_MAX], const char *root, const char *key,
    const char *otherwise);

#endif

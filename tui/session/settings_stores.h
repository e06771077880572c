#ifndef TUI_SETTINGS_STORES_H
#define TUI_SETTINGS_STORES_H

#include "core/base/buf.h"
#include "core/config/conf.h"

/* Appends a line for each store that ignores a backup rule's retention or
 * schedule, if those changes are about it. `after` has them applied. */
void settings_stores_put_ignored(struct buf *out, const char *changes,
    const struct conf *after);

#endif

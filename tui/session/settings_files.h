#ifndef TUI_SETTINGS_FILES_H
#define TUI_SETTINGS_FILES_H

#include "tui/session/order.h"

/* On a host under ha enable: if `after` names a file that `before` does not,
 * and that guard would not copy, the plan gets a copy of it in the cluster's
 * folder. The change that names the copy is appended to `changes`. -1: the file
 * cannot be copied. */
int settings_files_adopt(struct verb_result *out, struct buf *changes,
    const struct conf *before, const struct conf *after, struct err *err);

#endif

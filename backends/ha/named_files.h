#ifndef BACKENDS_HA_NAMED_FILES_H
#define BACKENDS_HA_NAMED_FILES_H

#include "core/base/buf.h"
#include "core/config/conf.h"

/* Appends a row of health for each file that a setting names and that this host
 * lacks. with_peers: also for each that differs on another host. */
void
named_files_check(struct buf *rows, const struct conf *conf, bool with_peers);

#endif

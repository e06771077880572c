#ifndef BACKENDS_HA_RECEIVERS_H
#define BACKENDS_HA_RECEIVERS_H

#include "core/base/buf.h"
#include "core/config/conf.h"

/* Appends a health row for each receiver that this host cannot reach for want
 * of a program. It sends nothing. named_files.h covers the scripts. */
void receivers_check(struct buf *rows, const struct conf *conf);

#endif

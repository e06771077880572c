#ifndef BACKENDS_HAPAST_H
#define BACKENDS_HAPAST_H

#include "backends/monitor/spancopy.h"
#include "core/base/bytes.h"

/* The three steps of copying a batch of the history between hosts. Each returns
 * -1 on an error. The last two return 1 if there may be more. */
int hapast_pack_cursor(struct buf *out, struct spandb *to, const char *source,
    struct err *err);
int hapast_pack_batch(struct buf *out, struct spandb *from,
    struct bytes_in *cursor, struct err *err);
int
hapast_store_batch(struct spandb *to, struct bytes_in *batch, struct err *err);

#endif

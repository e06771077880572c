#ifndef BACKENDS_HASYNC_HISTORY_WIRE_H
#define BACKENDS_HASYNC_HISTORY_WIRE_H

#include "backends/monitor/historycopy.h"
#include "core/base/bytes.h"

/* The three steps of copying a batch of the history between hosts. Each returns
 * -1 on an error. The last two return 1 if there may be more. */
int history_wire_pack_cursor(struct buf *out, struct historydb *to,
    const char *source, struct err *err);
int history_wire_pack_batch(struct buf *out, struct historydb *from,
    struct bytes_in *cursor, struct err *err);
int history_wire_store_batch(struct historydb *to, struct bytes_in *batch,
    struct err *err);

#endif

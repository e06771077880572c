#ifndef BACKENDS_HASYNC_HISTORY_SYNC_H
#define BACKENDS_HASYNC_HISTORY_SYNC_H

#include "backends/monitor/historypipe.h"

/* A historypipe that keeps the history of all hosts the same, so that graphs
 * and availability outlast a move of guard. Its errors go to the sink. */
struct backend *
history_sync_new(const struct conf *conf, const struct span_sink *sink);

#endif

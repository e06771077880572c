#ifndef BACKENDS_HAMIRROR_H
#define BACKENDS_HAMIRROR_H

#include "backends/monitor/spanpipe.h"

/* A spanpipe that keeps the history of all hosts the same, so that graphs and
 * availability outlast a move of guard. Its errors go to the sink. */
struct backend *
hamirror_new(const struct conf *conf, const struct span_sink *sink);

#endif

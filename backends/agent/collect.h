#ifndef BACKENDS_AGENT_COLLECT_H
#define BACKENDS_AGENT_COLLECT_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/model/event.h"
#include "core/xen/obs.h"

/* Observations of the machine that this runs on. Everything may block for as
 * long as xenstored does. */

struct collect;

struct collect *collect_open(bool xenstat, struct err *err); /* NULL and why */
void collect_close(struct collect *c);

/* The newest one, borrowed until the next call. news: enum watch_news of what
 * happened since the last. NULL and why. */
const struct obs *collect_run(struct collect *c, unsigned news,
    struct err *err);

/* Appends the text that was asked for, as it is; 0, or -1 and why not. */
int collect_ask(struct collect *c, enum backend_ask what, struct buf *out,
    struct err *err);

/* Samples the guests' waits for a CPU, between observations. Returns when to
 * call it again. */
struct mono collect_turn(struct collect *c);

#endif

#ifndef CORE_MONITOR_SLOWLOG_H
#define CORE_MONITOR_SLOWLOG_H

#include "core/base/span.h"
#include "core/model/slow.h"

/* Guard's record of why a VM was slow: a span of the history for each time in
 * which it had one cause. The span has the sentence of its worst moment. */

#define SLOWLOG_SPAN "slow"

struct slowlog;

/* Takes the VM's present verdict. *log is NULL while it has no cause. */
void slowlog_follow(struct slowlog **log, const struct span_sink *to,
    const struct model *m, const struct vm *vm);
/* Writes the end of the span, and sets *log to NULL. */
void slowlog_end(struct slowlog **log, const struct span_sink *to);

/* Whether a span with that state is about waiting for the host, and not about
 * the guest's own work or memory. */
bool slowlog_is_wait(const char *state);

#endif

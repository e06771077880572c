#ifndef TUI_HISTORY_QUERY_H
#define TUI_HISTORY_QUERY_H

#include "core/jobs/ledger.h"
#include "tui/commands/verb_call.h"

/* Reads a call of `history`. The filter borrows its words. */
int history_query(struct ledger_filter *f, const struct verb_call *call,
    int64_t wall_ms, struct err *err);

/* A past moment, as for --since. It leaves *ms alone without that option. */
int history_query_time(int64_t *ms, const struct verb_call *call,
    const char *option, int64_t wall_ms, struct err *err);

#endif

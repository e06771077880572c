#ifndef TUI_CALL_HISTORY_QUERY_H
#define TUI_CALL_HISTORY_QUERY_H

#include "core/jobs/ledger.h"
#include "tui/call/call.h"

/* Reads a call of `history`. The filter borrows its words. */
int history_query(struct ledger_filter *f, const struct verb_call *call,
    int64_t wall_ms, struct err *err);

/* --since and --until. By default the period ends now, and lasts usual_ms. */
int history_query_period(int64_t *from_ms, int64_t *to_ms, int64_t usual_ms,
    const struct verb_call *call, int64_t wall_ms, struct err *err);

/* Reads the past moment of that option; without it, now. */
int history_query_moment(int64_t *ms, const struct verb_call *call,
    const char *option, int64_t wall_ms, struct err *err);

#endif

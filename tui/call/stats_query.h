#ifndef TUI_CALL_STATS_QUERY_H
#define TUI_CALL_STATS_QUERY_H

#include "core/monitor/timeline.h"
#include "tui/call/call.h"

/* clang-format off */
#define OPTIONS_PERIOD \
	{ "--since", "TIME", .help = "the start: 7d, 22:00, yesterday or a date (1d)" }, \
	{ "--until", "TIME", .help = "the end (now)" }
/* clang-format on */

/* Sets w->from and w->to. */
int stats_query_period(struct timeline_want *w, const struct verb_call *call,
    int64_t wall_ms, struct err *err);
/* Sets the kind, cluster and name from "web1" or "berlin/web1". */
void stats_query_vm(struct timeline_want *w, const char *word,
    const struct conf *conf);
/* Reads a call of `stats`, which has its operand. */
int stats_query(struct timeline_want *w, const struct verb_call *call,
    const struct conf *conf, int64_t wall_ms, struct err *err);

#endif

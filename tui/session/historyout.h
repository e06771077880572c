#ifndef XENDECK_HISTORYOUT_H
#define XENDECK_HISTORYOUT_H

#include "core/base/span.h"
#include "tui/session/wiring.h"

/* Writes the history, without blocking. Zero it to begin. */
struct historyout {
	struct backend *store, *forward; /* from the first span on */
	char *file;
};

void
historyout_put(struct historyout *a, struct wiring *w, const struct span *s);
/* For other machines: a value that replaces its subject's last one. */
void historyout_share(struct historyout *a, struct wiring *w, struct span s,
    int64_t until_ms);
/* The current error of either database, or "". */
const char *historyout_trouble(const struct historyout *a);
/* Waits a few seconds for the last spans to be written. */
void historyout_close(struct historyout *a, struct wiring *w);

/* As historydb_query, on the database for reports or on the demo's past. */
int historyout_query(const struct conf *conf, const char *sql,
    const char *const *params,
    void (*row)(void *arg, const char *const *fields), void *arg,
    struct err *err);

#endif

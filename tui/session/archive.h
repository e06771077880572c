#ifndef XENDECK_ARCHIVE_H
#define XENDECK_ARCHIVE_H

#include "core/base/span.h"
#include "tui/session/wiring.h"

/* Writes the history, without blocking. Zero it to begin. */
struct archive {
	struct backend *store, *forward; /* from the first span on */
	char *file;
};

void archive_put(struct archive *a, struct wiring *w, const struct span *s);
/* For other machines: a value that replaces its subject's last one. */
void archive_share(struct archive *a, struct wiring *w, struct span s,
    int64_t until_ms);
/* The current error of either database, or "". */
const char *archive_trouble(const struct archive *a);
/* Waits a few seconds for the last spans to be written. */
void archive_close(struct archive *a, struct wiring *w);

/* As spandb_query, on the database for reports or on the demo's past. */
int archive_query(const struct conf *conf, const char *sql,
    const char *const *params,
    void (*row)(void *arg, const char *const *fields), void *arg,
    struct err *err);

#endif

#ifndef TUI_MOMENT_H
#define TUI_MOMENT_H

#include <stdbool.h>
#include <stdint.h>

/* Times as people type them and as xendeck prints them, in local time unless
 * they have a zone: "14:05", "yesterday 22:00", "2026-11-20", "11-20 14:05:30",
 * "2026-11-20T13:05:30Z", a backup's ID, ms since 1970, "now", "2h ago", "1y",
 * "monday at 2pm", "Nov 20 14:05:30". "latest" is now, for the last point up
 * to then.
 */

enum moment_kind {
	MOMENT_INSTANT,
	MOMENT_CLOCK, /* a time without a day: today's, which may be to come */
	MOMENT_DAY,   /* a day without a time */
};

struct moment {
	enum moment_kind kind;
	int64_t ms, last_ms; /* of the day, minute or second that was named */
};

/* False if it is no time, or its day does not exist. */
bool moment_read(struct moment *out, const char *text, int64_t now_ms);
/* The same, but a time of day that is still to come means yesterday's, and any
 * other future time is refused. */
bool moment_read_past(struct moment *out, const char *text, int64_t now_ms);
/* The same local time, so many days later. Not every day has 24 hours. */
int64_t moment_add_days(int64_t ms, int days);

#endif

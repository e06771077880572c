#ifndef CORE_WINDOW_H
#define CORE_WINDOW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/err.h"

/* Windows of time as rules say them:
 *
 *	Mon-Fri 22:00-06:00         opens on these days, and is open over midnight
 *	Sat,Sun                     all day
 *	12:00-13:00                 every day
 *	Mon-Fri 22:00-06:00; Sun    both
 *
 * One is open whenever the clock on the wall shows such a time. An hour that a change
 * to summer time leaves out opens nothing, and one that comes twice counts twice. */

enum { WINDOWS_MAX = 16, WINDOW_TEXT = 16, WINDOW_DAY_MS = 86400000 };

struct window {
	unsigned days;    /* on which it opens; bit 0: Monday */
	int from, length; /* minutes of the day, 1 to a whole one */
};

struct windows {
	struct window v[WINDOWS_MAX];
	size_t n;
};

/* Seconds by which local time is ahead of UTC at that moment, ms since 1970. NULL
 * stands for UTC itself. */
typedef int32_t window_ahead(int64_t wall_ms);

/* -1: ERR_CONF and what is wrong with the text. */
int windows_parse(struct windows *w, const char *text, struct err *err);

/* A time of day, "02:30" or "2:30", as minutes since midnight; -1 if the text is
 * none from 00:00 to 23:59. */
int window_minute_of(const char *text);

/* From when on one of them is open: wall_ms itself, when one is; there is one at
 * least. */
int64_t windows_open_at(const struct windows *w, int64_t wall_ms,
    window_ahead *ahead);

/* "22:00", and "Sat 22:00" of what is a day away or more; local time. */
void windows_moment(char out[WINDOW_TEXT], int64_t wall_ms, int64_t now_ms,
    window_ahead *ahead);

#endif

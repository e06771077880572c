#ifndef CORE_BASE_UTC_H
#define CORE_BASE_UTC_H

#include <stdint.h>

/* The milliseconds since 1970 of a text that begins with a time in UTC, as
 * names have it: 20260131T020000Z. -1 for any other text. */
int64_t utc_parse_ms(const char *text);

/* Writes such a time, and returns out. A time before 1970 or after 9999 gives
 * the first second of 1970. */
enum { UTC_STAMP = sizeof "20260131T020000Z" };
const char *utc_stamp(char out[UTC_STAMP], int64_t ms);

/* Writes "2026-01-31T02:00:00Z", which commands accept as a time, and which
 * sorts as text. It is "" for a negative time. Returns out. */
enum { UTC_TEXT = 32 };
const char *utc_text(char out[UTC_TEXT], int64_t ms);
/* The inverse of utc_text; -1 for any other text. */
int64_t utc_text_ms(const char *text);

#endif

#ifndef CORE_BASE_UTC_H
#define CORE_BASE_UTC_H

#include <stdint.h>

/* The milliseconds since 1970 of a text that begins with a time in UTC, as
 * names have it: 20260131T020000Z. -1 for any other text. */
int64_t utc_parse_ms(const char *text);

#endif

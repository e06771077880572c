#ifndef CORE_UNITS_H
#define CORE_UNITS_H

#include <stdint.h>

#include "core/base/buf.h"

/* Quantities as the operator writes them in the configuration: a whole number
 * and its unit, a blank between them allowed. Durations: ms, s, min, h, d,
 * w; several add up, the largest first: "1h30m". Memory, always in powers of
 * 1024: KiB, MiB, GiB, TiB, or K, M, G, T, or Ki, Mi, Gi, Ti. */

int units_parse_ms(int64_t *ms, const char *s); /* 0 or -1; all of s */
int units_parse_kb(int64_t *kb, const char *s);
/* KiB per second: "50M", "10 MB/s", "100 Mbit/s", "1 Gbps". Bits count in powers
 * of 1000. */
int units_parse_rate(int64_t *kb_s, const char *s);

/* In the largest unit that keeps the value exact. */
int units_put_ms(struct buf *out, int64_t ms);
int units_put_kb(struct buf *out, int64_t kb);

/* For people, rounded: "512M", "1.5G", "20G". Returns out. */
enum { UNITS_TEXT = 32 };
const char *units_text_kb(char out[UNITS_TEXT], int64_t kb);
/* "48 s", "7 h". */
const char *units_text_age(char out[UNITS_TEXT], int64_t ms);

#endif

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
/* Memory, as all screens and messages show it. It is rounded to at most 4
 * columns: "512M", "2.0G", "16G". Unknown (negative) is "-". Returns out. */
const char *units_memory(char out[UNITS_TEXT], int64_t kb);
/* The same where that loses nothing, else in whole MiB: "16500M". */
const char *units_memory_exact(char out[UNITS_TEXT], int64_t kb);
/* Two amounts that a sentence compares: exact, if they would look alike. */
void units_memory_pair(char a[UNITS_TEXT], int64_t a_kb, char b[UNITS_TEXT],
    int64_t b_kb);
/* In the same form, of any unit. letters names it and the larger ones, with a
 * blank for a unit without a name: " KMG". */
void units_scaled(char *out, size_t size, int64_t value, const char *letters);
/* "48 s", "7 h". */
const char *units_text_age(char out[UNITS_TEXT], int64_t ms);

#endif

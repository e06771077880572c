#ifndef BACKENDS_METER_LINES_H
#define BACKENDS_METER_LINES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/arena.h"

/* Cuts the meter's input into lines, paths and words. It is safe on any bytes.
 */

/* Returns a copy in the arena as clean lines, and their number in *count. */
char **lines_split(struct arena *a, const char *text, size_t n, size_t *count);

enum { LINES_PARTS = 4 };

/* Whether the line has that pattern, in which each '*' stands for one part of a
 * path. If so, it cuts the line, and `parts` gets those and then the rest. */
bool lines_match(char *line, const char *pattern, char *parts[LINES_PARTS]);

/* Cuts the text at its blanks, and returns how many words it has stored. */
size_t lines_words(char *text, char **words, size_t max);

/* A counter. False for anything but a number below 10^18. */
bool lines_number(const char *word, int64_t *out);

/* These two are for an array of structs that begin with `const char *name`.
 * lines_find returns NULL if there is none. */
void lines_sort(void *v, size_t n, size_t size);
void *lines_find(const char *name, void *v, size_t n, size_t size);

#endif

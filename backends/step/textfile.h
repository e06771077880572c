#ifndef BACKENDS_TEXTFILE_H
#define BACKENDS_TEXTFILE_H

#include <stddef.h>

#include "core/base/arena.h"
#include "core/base/err.h"

/* Reads a file of at most `max` bytes that a user has typed, and decodes it as
 * usertext_decode does. NULL and why; the error names the path. */
char *textfile_read(struct arena *a, const char *path, size_t max,
    const char *encoding, struct err *err);

#endif

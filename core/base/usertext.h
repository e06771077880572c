#ifndef CORE_USERTEXT_H
#define CORE_USERTEXT_H

#include <stddef.h>

#include "core/base/arena.h"
#include "core/base/err.h"

/* Text files as users' editors save them. The result is in the arena. It has no
 * byte order mark, and its lines end with LF. NULL means an error, which names
 * the line. */

/* `encoding` is the one that the file must have, unless a byte order mark shows
 * another. With NULL, its bytes are taken as they are. */
char *usertext_decode(struct arena *a, const void *data, size_t n,
    const char *encoding, struct err *err);

/* Cuts the next line off *rest, without the blanks around it. NULL at the end.
 */
char *usertext_next_line(char **rest);
/* The number of the line that has the byte at that offset, from 1. */
size_t usertext_line_at(const char *text, size_t offset);

#endif

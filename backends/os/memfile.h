#ifndef BACKENDS_MEMFILE_H
#define BACKENDS_MEMFILE_H

#include "core/base/buf.h"

/* Hands texts to another process. Unlike its arguments, no other user can read
 * them. They need no disk space, and nobody waits for the reader. */

/* A file in memory with each text and its NUL; the list ends with NULL. Returns
 * its descriptor, which an exec closes, or -1 and errno. */
int memfile_new(const char *const *texts);

/* Initialises out with such a file from the standard input, which then becomes
 * /dev/null. -1 if the input is anything else. */
int memfile_take(struct buf *out);

#endif

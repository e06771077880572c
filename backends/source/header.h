#ifndef BACKENDS_HEADER_H
#define BACKENDS_HEADER_H

#include <stddef.h>
#include <stdint.h>

#include "core/base/arena.h"

/* The fields of an image's header. What is beyond the file's end, or cannot be
 * read, is zero. */

/* A copy of n bytes, and a NUL after them. */
char *header_bytes(struct arena *a, int fd, uint64_t offset, size_t n);
/* A little-endian or big-endian number of at most 8 bytes. */
uint64_t header_little(int fd, uint64_t offset, size_t n);
uint64_t header_big(int fd, uint64_t offset, size_t n);

#endif

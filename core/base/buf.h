#ifndef CORE_BUF_H
#define CORE_BUF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct err;

/* For text that is made from what is in memory already. */
#define BUF_UNLIMITED (SIZE_MAX / 4)

/* A growing byte buffer with a hard limit. p is NUL-terminated past len, so
 * that text in it can be read as a string. */
struct buf {
	char *p;
	size_t len, cap;
	size_t max; /* bytes; an addition that would pass it is refused whole */
	/* An addition was refused. So is every later one, until the buffer is
	 * cleared or drained: what it holds has no hole, and one check at the
	 * end is enough. */
	bool overflowed;
};

void buf_init(struct buf *b, size_t max);
void buf_free(struct buf *b); /* leaves an empty buffer with the same max */

/* 0, or -1 when the limit would be passed; then nothing was added. */
int buf_add(struct buf *b, const void *data, size_t n);
int buf_puts(struct buf *b, const char *s);
int buf_printf(struct buf *b, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* As buf_add, for a queue: a refusal concerns only this piece. */
int buf_offer(struct buf *b, const void *data, size_t n);

/* -1 and "WHAT is too long" if it has overflowed. */
int buf_check(const struct buf *b, const char *what, struct err *err);

void buf_drop(struct buf *b, size_t n); /* the first n bytes */
void buf_clear(struct buf *b);          /* keeps the memory */

/* As buf_init, for a declaration. */
#define BUF_INIT(limit) ((struct buf){ .max = (limit) })

#endif

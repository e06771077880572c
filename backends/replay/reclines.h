#ifndef BACKENDS_RECLINES_H
#define BACKENDS_RECLINES_H

#include <stddef.h>
#include <stdint.h>

#include "core/base/buf.h"

/* The files that a recording is made of, as one text, and the lines in it from any
 * place on. Read ahead by one line only, in small portions: a long recording must
 * not hold up a key. */

/* The bytes from begin to end of the whole are those of one file. It begins
 * with lines that say again what was known already, up to `fresh`; who comes
 * from the piece before does not need them. */
struct recpiece {
	int fd;
	int64_t begin, fresh, end;
};

struct recpieces {
	struct recpiece *v;
	size_t n, cap;
};

void recpieces_add(struct recpieces *p, int fd); /* empty, at the end */
void recpieces_drop(struct recpieces *p);        /* the first */
void recpieces_free(struct recpieces *p);
/* NULL: no piece has that byte, or not any more. */
const struct recpiece *recpieces_at(const struct recpieces *p, int64_t off);

struct reclines {
	const struct recpieces *from;
	struct buf text;    /* from `base` on, used up to `at` */
	int64_t base;
	size_t at;
	size_t searched;    /* after `at` there is no newline in so many */
};

enum reclines_got {
	RECLINES_LINE,
	RECLINES_LAST, /* it has no newline: the recording was cut off */
	RECLINES_MORE, /* some of it has been read; no more in one call */
	RECLINES_LONG, /* the next one is endless */
	RECLINES_END,
	RECLINES_ERROR, /* errno */
};

enum { RECLINES_CHUNK = 64 * 1024 }; /* bytes read in one call */

void reclines_init(struct reclines *l, const struct recpieces *from,
    int64_t off);
void reclines_free(struct reclines *l);
int64_t reclines_offset(const struct reclines *l); /* of the next line */
void reclines_go_to(struct reclines *l, int64_t off);
/* The next line, without its newline; it holds until the next call. */
enum reclines_got reclines_next(struct reclines *l, const char **line,
    size_t *n);

#endif

/* See reclines.h. A file may end anywhere, and become shorter while it is read. */
#include "backends/replay/reclines.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "backends/wire/wire.h"
#include "core/base/mem.h"

/* --- Pieces --------------------------------------------------------------- */

void
recpieces_add(struct recpieces *p, int fd)
{
	int64_t at = p->n > 0 ? p->v[p->n - 1].end : 0;

	*X_APPEND(p->v, p->n, p->cap) = (struct recpiece){ fd, at, at, at };
}

void
recpieces_drop(struct recpieces *p)
{
	close(p->v[0].fd);
	p->n--;
	memmove(p->v, p->v + 1, p->n * sizeof *p->v);
}

void
recpieces_free(struct recpieces *p)
{
	for (size_t i = 0; i < p->n; i++)
		close(p->v[i].fd);
	x_free(p->v);
}

const struct recpiece *
recpieces_at(const struct recpieces *p, int64_t off)
{
	for (size_t i = 0; i < p->n; i++)
		if (off >= p->v[i].begin && off < p->v[i].end)
			return &p->v[i];
	return NULL;
}

/* 0 at the end. */
static ssize_t
read_at(const struct recpieces *p, int64_t off, char *to, size_t n)
{
	const struct recpiece *piece = recpieces_at(p, off);
	ssize_t got;

	if (piece == NULL)
		return 0;
	if ((int64_t)n > piece->end - off)
		n = (size_t)(piece->end - off);
	do
		got = pread(piece->fd, to, n, (off_t)(off - piece->begin));
	while (got < 0 && errno == EINTR);
	return got;
}

/* --- Lines ---------------------------------------------------------------- */

void
reclines_init(struct reclines *l, const struct recpieces *from, int64_t off)
{
	*l = (struct reclines){ .from = from, .base = off };
	buf_init(&l->text, WIRE_LINE_MAX + 2 * RECLINES_CHUNK);
}

void
reclines_free(struct reclines *l)
{
	buf_free(&l->text);
}

int64_t
reclines_offset(const struct reclines *l)
{
	return l->base + (int64_t)l->at;
}

void
reclines_go_to(struct reclines *l, int64_t off)
{
	int64_t have = l->base + (int64_t)l->text.len;

	if (off != reclines_offset(l))
		l->searched = 0;
	if (off >= l->base && off <= have) {
		l->at = (size_t)(off - l->base);
		return;
	}
	buf_clear(&l->text);
	l->at = 0;
	l->base = off;
}

static ssize_t
read_more(struct reclines *l)
{
	char chunk[RECLINES_CHUNK];
	ssize_t n;

	buf_drop(&l->text, l->at);
	l->base += (int64_t)l->at;
	l->at = 0;
	n = read_at(l->from, l->base + (int64_t)l->text.len, chunk,
	    sizeof chunk);
	if (n > 0)
		buf_add(&l->text, chunk, (size_t)n);
	return n;
}

enum reclines_got
reclines_next(struct reclines *l, const char **line, size_t *n)
{
	size_t left = l->text.len - l->at;
	const char *s = left != 0 ? l->text.p + l->at : "";
	const char *nl = memchr(s + l->searched, '\n', left - l->searched);
	ssize_t more;

	*line = s;
	*n = nl != NULL ? (size_t)(nl - s) : left;
	l->searched = 0;
	if (nl != NULL) {
		l->at += *n + 1;
		return RECLINES_LINE;
	}
	if (left > WIRE_LINE_MAX)
		return RECLINES_LONG;
	more = read_more(l);
	if (more < 0)
		return RECLINES_ERROR;
	if (more > 0) {
		l->searched = left;
		return RECLINES_MORE;
	}
	if (left == 0)
		return RECLINES_END;
	*line = l->text.p;
	l->at = l->text.len;
	return RECLINES_LAST;
}

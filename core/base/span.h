#ifndef XENDECK_SPAN_H
#define XENDECK_SPAN_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/buf.h"

/* The history's only record: a state and how long it was seen to last. A span
 * is identified by kind, cluster, subject, name and since_ms, so writing it
 * again extends it. share/doc/internals/history.md lists the kinds. */
struct span {
	const char *kind, *cluster, *subject, *name;
	const char *state, *text, *data;
	int64_t since_ms, seen_ms; /* wall clock */
};

enum { SPAN_TEXTS = 7, SPAN_FIELDS = 9, SPAN_TEXT_MAX = 1024 };

struct span_sink {
	void (*put)(void *arg, const struct span *s);
	void *arg;
};

/* Appends one line of clean text, with tabs between the fields; NULL is "".
 * -1: the buffer is full. */
int span_format(struct buf *out, const struct span *s);
/* The same, for a sink whose arg is the buffer. */
void span_collect(void *out, const struct span *s);
/* Cuts such a line in place. Missing fields are empty. */
void span_split(const char *fields[SPAN_FIELDS], char *line);
struct span span_of(const char *const fields[SPAN_FIELDS]);
bool span_is(const struct span *s, const char *kind);
/* A time or duration from a field; 0 if it is absurd. */
int64_t span_number(const char *text);

#endif

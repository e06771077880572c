#ifndef CORE_OPENLIST_H
#define CORE_OPENLIST_H

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/model/model.h"

/* A list of problems under a heading, for a mail or the weekly report. Those
 * that differ only in their subject and figures share a row. */

enum { OPENLIST_NAMES = 12 };

/* Only text is required. The list copies it, and borrows the other texts. */
struct openlist_row {
	const char *text;
	const char *subject; /* NULL: it shares no row */
	uint64_t shape;
	int64_t since_ms;     /* of the oldest */
	const char *acked_by; /* of the first */
	const char *next;     /* what to do */

	const char *others[OPENLIST_NAMES];
	size_t nothers;
};

/* Set the first two members, and zero the rest. */
struct openlist {
	const char *heading;
	bool is_long; /* it shows more rows and names */

	struct openlist_row *v;
	size_t n, cap;
	struct arena mem;
};

/* Hashes the text without its subject and digits. The names of two stores may
 * differ only in a digit, so the store counts whole. Both may be NULL. */
uint64_t
openlist_shape(const char *text, const char *subject, const char *store);

/* Returns its row if that is new and will be shown; else NULL. */
struct openlist_row *openlist_add(struct openlist *l, struct openlist_row row);
/* Appends a blank line and the list, unless it is empty, and frees it. */
void
openlist_finish(struct buf *out, struct openlist *l, const struct model *m);

#endif

#ifndef CORE_CONFDOC_H
#define CORE_CONFDOC_H

#include <stdbool.h>

#include "core/base/buf.h"
#include "core/base/err.h"

/* A configuration's files as text and as tokens, so that an edit leaves every
 * other byte alone. Tokens are known by their index. The first and the last are
 * empty braces around the whole, so no other token has the index 0. */

struct confdoc_file {
	char *path;
	char *before, *text; /* as it was read, and as it is now */
};

enum { CONFDOC_WORD = 'w', CONFDOC_STRING = '"' };

struct confdoc_token {
	char kind; /* one of those two, or the punctuation itself */
	size_t file, from, to;
	size_t close; /* the partner of an opening bracket; else 0 */
};

struct confdoc {
	struct confdoc_file *files; /* in the order of their @include lines */
	size_t nfiles;
	struct confdoc_token *v;
	size_t n, cap;
	/* While set, edits keep the old tokens, so they must go from the last
	 * entry to the first. Call confdoc_scan afterwards. */
	bool keeps_tokens;
};

void confdoc_add_file(struct confdoc *d, const char *path, const char *text);
void confdoc_free(struct confdoc *d);
/* Finds the tokens. Each edit does that again. */
int confdoc_scan(struct confdoc *d, struct err *err);

/* An item is a group's setting or a list's element, known by its first token.
 * These return 0 if there is no such item. */
size_t confdoc_first(const struct confdoc *d, size_t open);
size_t confdoc_next(const struct confdoc *d, size_t open, size_t item);
size_t confdoc_member(const struct confdoc *d, size_t group, const char *name);

/* The first token of an item's value. */
size_t confdoc_value(const struct confdoc *d, size_t item);
/* The string that a group's setting has; "" without one. */
void confdoc_string(char *out, size_t size, const struct confdoc *d,
    size_t group, const char *name);
/* Appends a setting on one line, without its comments. */
void confdoc_put_member(struct buf *out, const struct confdoc *d, size_t item);

/* The edits keep all comments, and the indexes of all earlier tokens. */
int confdoc_replace_value(struct confdoc *d, size_t item, const char *text,
    struct err *err);
int confdoc_remove(struct confdoc *d, size_t item, struct err *err);
/* Before that item, or for 0 at the end. It adds a list's commas. */
int confdoc_insert(struct confdoc *d, size_t open, size_t before,
    const char *text, struct err *err);

#endif

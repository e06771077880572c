#ifndef CORE_GLOBS_H
#define CORE_GLOBS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Many names, and patterns (fnmatch) that are to find theirs among them without
 * looking at all. */

struct globs_name {
	const char *name; /* borrowed */
	uint32_t id;      /* the caller's */
};

struct globs {
	struct globs_name *v; /* the caller's, sorted by name, then id */
	size_t n;
};

void globs_sort(struct globs *g);

enum { GLOBS_WORD = 256 };

/* One pattern's way through them. */
struct globs_scan {
	const struct globs *in;
	char word[GLOBS_WORD];
	size_t at, prefix; /* prefix: that many bytes stand for themselves */
	bool plain;        /* and so do all */
	bool any;          /* behind them there is only a * */
};

void globs_begin(struct globs_scan *s, const struct globs *g,
    const char *word);
/* The one that is called so, whatever characters that has. */
void globs_begin_name(struct globs_scan *s, const struct globs *g,
    const char *name);
/* The next name that fits, in order; NULL at the end. */
const struct globs_name *globs_next(struct globs_scan *s);

/* Whether it has * ? [ or \, and is no plain name. */
bool globs_is_pattern(const char *word);

/* Takes the first word off a list, "a b*"; false: there is none left, or the
 * list is NULL. One that is too long is cut. */
bool globs_word(const char **list, char word[GLOBS_WORD]);
/* As fnmatch, but quick for a name and for "*". */
bool globs_fits(const char *word, const char *name);
/* Whether any pattern of the list matches. */
bool globs_match(const char *list, const char *name);
/* And begins with it. */
bool globs_begin_next(struct globs_scan *s, const struct globs *g,
    const char **list);

/* Whether all that b fits is a's already. Certain only while a has no other
 * wildcard than *, or b has none. */
bool globs_covers(const char *a, const char *b);

#endif

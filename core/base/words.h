#ifndef CORE_WORDS_H
#define CORE_WORDS_H

/* Lists and plurals in sentences. */

#include <stddef.h>

struct buf;

enum { WORDS_MOST = 4 };

/* Counts names, and borrows the first ones. A zeroed list is empty. */
struct words_list {
	size_t n;
	const char *first[WORDS_MOST];
};

void words_list_add(struct words_list *list, const char *name);
/* Appends "alpha, beta and gamma", or "alpha, beta, gamma and 2 more". */
void words_put(struct buf *out, const struct words_list *list);
/* Writes the same into out, cut to its size, and returns out. */
const char *words_text(char *out, size_t size, const struct words_list *list);

/* What ends the noun in "1 VM" and "2 VMs". */
static inline const char *
words_plural(size_t n)
{
	return n == 1 ? "" : "s";
}

/* What stands before item i of n in "alpha, beta and gamma". */
static inline const char *
words_between(size_t i, size_t n)
{
	return i == 0 ? "" : i + 1 < n ? ", " : " and ";
}

/* How many of n are named in "alpha, beta, gamma and 2 more". */
static inline size_t
words_named(size_t n)
{
	return n > WORDS_MOST ? WORDS_MOST - 1 : n;
}

#endif

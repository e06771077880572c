#ifndef CORE_WORDS_H
#define CORE_WORDS_H

#include <stddef.h>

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
	return n > 4 ? 3 : n;
}

#endif

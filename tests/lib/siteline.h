#ifndef TESTS_LIB_SITELINE_H
#define TESTS_LIB_SITELINE_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/arena.h"

/* The lines of a site's description, which site.h defines. */

enum { SITELINE_WORDS = 24, SITELINES_MAX = 256 };

/* No text is NULL. */
struct siteline {
	const char *whole;
	const char *host, *kind;
	const char *words[SITELINE_WORDS]; /* after the kind, up to the tail */
	size_t nwords;
	const char *text; /* all after the kind */
	const char *tail; /* after " ; " */
};

struct sitelines {
	struct arena mem;
	struct siteline v[SITELINES_MAX];
	size_t n;
};

/* Adds the lines, each for one host, and drops those that they replace. */
void sitelines_add(struct sitelines *l, const char *description);
/* A NULL name matches any first word. */
const struct siteline *sitelines_find(const struct sitelines *l,
    const char *host, const char *kind, const char *name);

/* Splits a text into words and tail. */
void siteline_split(struct siteline *line, struct arena *a, const char *text);
/* The VALUE of its word KEY=VALUE. */
const char *siteline_option(const struct siteline *line, const char *key,
    const char *usual);
/* The text from that word on. */
const char *siteline_from(const struct siteline *line, size_t word);

/* With tabs, blanks and newlines for |, ~ and \n. A backslash protects any
 * other character. */
const char *siteline_unescape(struct arena *a, const char *text);
/* Of a size such as 8G. */
int64_t siteline_kb(const char *size);

#endif

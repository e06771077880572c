#ifndef TESTS_LIB_RANGETEXT_H
#define TESTS_LIB_RANGETEXT_H

#include <stdio.h>
#include <string.h>

#include "core/base/ranges.h"

/* A text as a host's answer. The fuzz targets link no test library. */

struct rangetext {
	const char *rest;
	char line[128];
};

static inline const char *
rangetext_next(void *arg)
{
	struct rangetext *t = arg;
	size_t n = strcspn(t->rest, "\n");

	if (*t->rest == '\0')
		return NULL;
	snprintf(t->line, sizeof t->line, "%.*s", (int)n, t->rest);
	t->rest += n + (t->rest[n] == '\n');
	return t->line;
}

#define RANGETEXT(text)                                                        \
	((struct ranges_input){                                                \
	    rangetext_next, &(struct rangetext){ .rest = (text) } })

#endif

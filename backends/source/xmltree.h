#ifndef BACKENDS_XMLTREE_H
#define BACKENDS_XMLTREE_H

#include <stdbool.h>

#include "core/base/arena.h"
#include "core/base/err.h"

/* An untrusted XML document as a tree in an arena. Names have no namespace
 * prefix, since exporters disagree about those. An attribute is a child whose
 * name begins with '@'. The functions that search take NULL for an empty node.
 */

enum { XMLTREE_MAX = 4 << 20 }; /* bytes */

struct xmltree {
	const char *name;
	const char *text; /* without blanks around it; "" if it has elements */
	const struct xmltree *child, *next;
};

/* The root element; NULL and why. A document type declaration is refused. */
const struct xmltree *
xmltree_read(struct arena *a, const char *text, size_t n, struct err *err);

/* Whether libxml2 is installed; -1 names its package. */
int xmltree_need(struct err *err);

/* Follows a path such as "Hardware/Firmware/@type", by the first child of each
 * name. NULL if there is none. */
const struct xmltree *xmltree_find(const struct xmltree *x, const char *path);
/* The text there, or "". */
const char *xmltree_text(const struct xmltree *x, const char *path);
bool xmltree_is(const struct xmltree *x, const char *path, const char *text);
/* The next sibling of the same name, or NULL. */
const struct xmltree *xmltree_next(const struct xmltree *x);
/* The first of x and those siblings that has this text at the path. */
const struct xmltree *
xmltree_with(const struct xmltree *x, const char *path, const char *text);

#endif

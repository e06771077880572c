#ifndef BACKENDS_YAMLWALK_H
#define BACKENDS_YAMLWALK_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/err.h"

/* The nodes of a YAML text, in their order. */

enum { YAMLWALK_DEPTH = 100 };

enum yamlwalk_kind {
	YAMLWALK_SCALAR,
	YAMLWALK_ALIAS,
	YAMLWALK_LIST,
	YAMLWALK_MAP
};

/* Its texts hold only during the visit. */
struct yamlwalk_node {
	enum yamlwalk_kind kind;
	size_t line, document; /* each from 1 */
	/* The keys that lead to it. Lists add none, and a key's own is the
	 * last. One that is no scalar is "". */
	const char *const *keys;
	int nkeys;
	bool is_root, is_key, is_item; /* of a document, map or list */
	bool is_plain;                 /* a scalar without quotes, | or > */
	bool in_brackets;
	const char *value;        /* a scalar's text, an alias's name; or "" */
	const char *anchor, *tag; /* or NULL */
};

/* -1 ends the walk. */
typedef int yamlwalk_visit(void *arg, const struct yamlwalk_node *node);

/* Whether libyaml is installed; -1 names its package. */
int yamlwalk_need(struct err *err);

/* -1 if a visit returns that; or for invalid YAML, which also sets *err and
 * *line. Aliases are not resolved. */
int yamlwalk(const char *text, yamlwalk_visit *visit, void *arg, size_t *line,
    struct err *err);

#endif

#ifndef CORE_STEPFIELDS_H
#define CORE_STEPFIELDS_H

#include <stddef.h>

/* The stored form of struct stepargs, for stepcodec.c. */

enum stepfield_type {
	STEPFIELD_TEXT,
	STEPFIELD_NUMBER,
	STEPFIELD_OPTIONAL,
	STEPFIELD_FLAG,
	STEPFIELD_LIST,
};

struct stepfield {
	const char *key; /* NULL ends a table. A list's key begins each item */
	enum stepfield_type type;
	size_t offset;
	size_t item_size;
	const struct stepfield *item;
};

extern const struct stepfield stepfields[];

#endif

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
	STEPFIELD_FAMILY,
};

struct stepfield {
	const char *key; /* NULL ends a table; "" for a list or a family */
	enum stepfield_type type;
	size_t offset;
	size_t item_size;
	const struct stepfield *inner; /* of an item, or of the family */
};

extern const struct stepfield *const stepfields;

#endif

#ifndef CORE_NAMEINDEX_H
#define CORE_NAMEINDEX_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A hash table from names to numbers, such as places in an array. A name may
 * have many numbers, and one of them several times. Zeroed, it is empty. */
struct nameindex {
	struct nameindex_entry **buckets;
	size_t nbuckets, nnames;
};

/* In ascending order. They hold until the index changes. */
struct nameindex_ids {
	const uint32_t *v;
	size_t n;
};

#define NAMEINDEX_END SIZE_MAX

/* It copies the name. */
void nameindex_add(struct nameindex *x, const char *name, size_t id);
/* Undoes one nameindex_add, if there was one. */
void nameindex_remove(struct nameindex *x, const char *name, size_t id);
void nameindex_free(struct nameindex *x);

struct nameindex_ids
nameindex_find(const struct nameindex *x, const char *name);
/* The name's least number that is not below `from`; or NAMEINDEX_END. */
size_t nameindex_next(const struct nameindex *x, const char *name, size_t from);
bool nameindex_has(struct nameindex_ids ids, size_t id);

#endif

#ifndef CORE_LINEAGE_H
#define CORE_LINEAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The history of one copy of a VM's disks. As with DRBD's generation
 * identifiers, two copies can tell by it which is newer, or that both have been
 * written. A zeroed one precedes all others. */

enum {
	LINEAGE_MAX = 32,
	LINEAGE_TEXT = 21 + LINEAGE_MAX * 9,
};

struct lineage {
	int64_t generation;
	uint32_t tokens[LINEAGE_MAX]; /* its own first, then its ancestors' */
	size_t n;
};

/* "3 0badcafe 12345679 ...". Returns out. */
const char *lineage_format(char out[LINEAGE_TEXT], const struct lineage *l);
/* "" is the zeroed one. False: the text is malformed. */
bool lineage_parse(struct lineage *l, const char *text);

/* Whether `later` is `earlier` or has come from it. */
bool
lineage_follows(const struct lineage *later, const struct lineage *earlier);
/* The same, in a later generation. */
bool
lineage_outdates(const struct lineage *later, const struct lineage *earlier);

/* After this, the next generation of l outdates the other too. */
void lineage_merge(struct lineage *l, const struct lineage *other);
/* Begins the next generation. */
void lineage_raise(struct lineage *l, uint32_t token);

#endif

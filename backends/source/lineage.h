#ifndef BACKENDS_LINEAGE_H
#define BACKENDS_LINEAGE_H

#include "backends/source/vmdk.h"

/* What an image's header says about its parent. Each text is in the arena, and
 * is "" if the format or the image has none. */
struct lineage {
	const char *id, *parent_id; /* compare them only within one format */
	const char *parent;         /* its file's name, without a folder */
	struct vmdk descriptor;     /* without extents, unless it is one */
};

/* Opens only that file. Fails only if it cannot be read. */
int lineage_read(struct lineage *l, struct arena *a, const char *path,
    struct err *err);

#endif

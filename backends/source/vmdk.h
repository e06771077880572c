#ifndef BACKENDS_VMDK_H
#define BACKENDS_VMDK_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/base/err.h"

/* The text file that lists the extents of a VMDK disk: VMware's "Virtual Disk
 * Format 5.0". */

enum { VMDK_TEXT_MAX = 1 << 20, VMDK_EXTENTS = 1000 };

struct vmdk {
	struct vmdk_extent {
		const char *file; /* not checked; in the arena */
		bool sparse;
		int64_t sectors;
		int64_t offset; /* into a flat file, in sectors */
	} * extents;
	size_t n;
};

/* Refuses a snapshot, and extents that are not plain flat or sparse files. */
int
vmdk_read(struct vmdk *v, struct arena *a, const char *text, struct err *err);
/* Appends a descriptor of the same disk, whose extents are the files PREFIX0,
 * PREFIX1, ... */
void vmdk_put(struct buf *out, const struct vmdk *v, const char *prefix);

#endif

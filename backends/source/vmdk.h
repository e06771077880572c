#ifndef BACKENDS_VMDK_H
#define BACKENDS_VMDK_H

#include <stdbool.h>
#include <stdint.h>

#include "backends/source/sniff.h"
#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/base/err.h"

/* The text that lists the extents of a VMDK disk, and names its parent:
 * VMware's "Virtual Disk Format 5.0". Texts are in the arena. */

enum { VMDK_TEXT_MAX = 1 << 20, VMDK_EXTENTS = 1000 };

enum vmdk_type { VMDK_FLAT, VMDK_SPARSE, VMDK_SESPARSE };

struct vmdk {
	struct vmdk_extent {
		const char *file; /* not checked; NULL: the descriptor's own */
		enum vmdk_type type;
		int64_t sectors;
		int64_t offset; /* into a flat file, in sectors */
	} * extents;
	size_t n;

	/* These are set even after an error. */
	bool is_snapshot;
	const char *parent;             /* a path, not checked; or "" */
	uint32_t cid, parent_cid;       /* a write changes a disk's CID */
	const char *uuid, *parent_uuid; /* VirtualBox's; or "" */
};

/* Whether such a file is a descriptor, or may hold one. */
bool vmdk_is_format(const struct sniff *format);
/* The last part of a path of Unix or Windows. */
const char *vmdk_file_name(const char *path);

/* Refuses extents that are not plain flat or sparse files. */
int
vmdk_read(struct vmdk *v, struct arena *a, const char *text, struct err *err);
/* The same for a descriptor's file, or the descriptor inside a sparse file. */
int vmdk_load(struct vmdk *v, struct arena *a, const char *path,
    const struct sniff *format, struct err *err);
/* Appends a descriptor of the same disk, whose extents are the files PREFIX0,
 * PREFIX1, ... `parent` is another such descriptor, or NULL. */
void vmdk_put(struct buf *out, const struct vmdk *v, const char *prefix,
    const char *parent);

#endif

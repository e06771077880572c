#ifndef BACKENDS_MANIFEST_H
#define BACKENDS_MANIFEST_H

#include <stddef.h>
#include <stdint.h>

#include "core/base/cksum.h"
#include "core/base/err.h"
#include "core/base/uuid.h"
#include "core/xen/defs.h"

/* The disks that a backup's manifest lists. */

enum { MANIFEST_MAX = 4 << 20, MANIFEST_DISKS_MAX = 256, MANIFEST_VDEV = 64 };

struct manifest_entry {
	char vdev[MANIFEST_VDEV];
	int64_t bytes;
	char sum[CKSUM_TEXT]; /* "" in backups from before checksums */
};

struct manifest_disks {
	struct manifest_entry v[MANIFEST_DISKS_MAX];
	size_t n;
};

/* ERR_REFUSED: it has another format. ERR_FAILED: it is malformed. */
int manifest_parse(struct manifest_disks *m, const char *text, struct err *err);
/* The same, with its boot files as further disks. */
int
manifest_parse_all(struct manifest_disks *m, const char *text, struct err *err);
/* The definition of its VM; an empty one if it has none. */
void manifest_def(struct def *d, struct arena *mem, const char *text);
/* The UUID in that definition; nil if there is none. */
struct uuid manifest_uuid(const char *text);

#endif

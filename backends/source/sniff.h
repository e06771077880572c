#ifndef BACKENDS_SNIFF_H
#define BACKENDS_SNIFF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/err.h"

/* What a file is, by its content. */

enum { SNIFF_HEAD = 4096 };

#define SNIFF_OTHER_FILE                                                       \
	"it refers to a backing file or another file; flatten it with "        \
	"qemu-img convert if you trust it"

enum sniff_kind {
	SNIFF_UNKNOWN,    /* it can only be a raw disk */
	SNIFF_RAW,        /* with a partition table or a known file system */
	SNIFF_IMAGE,      /* qemu-img converts it */
	SNIFF_DESCRIPTOR, /* of a VMDK disk, which is in other files */
	SNIFF_DELTA,      /* the data of an ESXi snapshot */
	SNIFF_VMX,
	SNIFF_OVF,
	SNIFF_COMPRESSED,
	SNIFF_TAR,
	SNIFF_ZIP,
	SNIFF_FOREIGN, /* known, and not usable */
};

struct sniff {
	enum sniff_kind kind;
	const char *name;    /* for people */
	const char *driver;  /* qemu-img's name for a disk; else NULL */
	const char *refusal; /* why it cannot be used; or NULL */
	const char *option;  /* that the driver needs: "KEY=VALUE"; or NULL */
	/* From sniff_file. */
	int64_t bytes;
	bool has_footer; /* of a VHD, which shows that it is whole */
};

/* By the first SNIFF_HEAD bytes, or all if there are fewer. */
struct sniff sniff_bytes(const void *data, size_t n);
/* Of a regular file or block device. */
int sniff_file(struct sniff *out, const char *path, struct err *err);
/* Whether a raw disk has a partition table, a file system, or the label of a
 * volume manager. */
bool sniff_has_content(const char *path);

#endif

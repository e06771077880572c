#ifndef BACKENDS_OVF_H
#define BACKENDS_OVF_H

#include "core/base/arena.h"
#include "core/base/checksum.h"
#include "core/model/sourceinfo.h"

/* The descriptor and manifest of an OVF package: DMTF DSP0243, versions 1 and
 * 2. Texts are in the arena. */

struct ovf {
	struct ovf_disk {
		const char *file; /* not checked; NULL: the disk is blank */
		bool chunked; /* it is FILE.000000000, FILE.000000001, ... */
		int64_t file_bytes; /* 0: unknown */
		int64_t bytes;      /* of a blank disk */
	} disks[SOURCE_DISKS];      /* the boot disk first */
	size_t ndisks;
};

/* Fills in `info`'s memory, vCPUs, firmware, NICs, notes and disks' letters
 * too. */
int ovf_read(struct ovf *o, struct sourceinfo *info, struct arena *a,
    const char *text, size_t n, struct err *err);

/* Looks a file up in a manifest: 1 if it is listed, 0 if not; -1 and why. */
int ovf_checksum(struct checksum *out, const char *manifest, const char *file,
    struct err *err);

#endif

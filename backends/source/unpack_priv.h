#ifndef BACKENDS_UNPACK_PRIV_H
#define BACKENDS_UNPACK_PRIV_H

#include "backends/source/bundle.h"
#include "backends/source/unarchive.h"
#include "backends/source/unpack.h"
#include "backends/source/vmdk.h"

/* What the files unpack*.c share. */

struct unpack {
	struct taskrun *run;
	struct sourceinfo *info;
	const char *directory; /* of the disks */
	const char *scratch;   /* a directory that is removed at the end */
	unsigned nscratch;
	int64_t bytes; /* of the disks so far */
};

/* --- unpack_disk.c --- */

/* The path for a new scratch file. */
const char *unpack_scratch(struct unpack *u);
/* A whole text file; NULL and why if it is larger than max. */
const char *unpack_text(struct unpack *u, const char *path, size_t max,
    size_t *length, struct err *err);
/* Counts a disk of that size, and returns the path to write it to; NULL and
 * why. */
const char *unpack_add_disk(struct unpack *u, int64_t bytes, struct err *err);
/* Adds the disk that an image or a VMDK descriptor holds. */
int unpack_image(struct unpack *u, const struct bundle *b,
    const struct bundle_file *file, const struct sniff *format,
    struct err *err);
/* Fails if qemu-img finds that the image is cut short. */
int unpack_check_whole(const char *driver, const char *file, struct err *err);
/* Adds the disk of a descriptor that vmdk_put has written. */
int unpack_own_vmdk(struct unpack *u, const char *descriptor, struct err *err);

/* --- unpack_vmware.c --- */

/* Adds the disk of the file whose descriptor is v, with its parents' data. */
int unpack_vmdk(struct unpack *u, const struct bundle *b,
    const struct bundle_file *file, const struct vmdk *v, struct err *err);
int unpack_vmx(struct unpack *u, const struct bundle *b,
    const struct bundle_file *definition, struct err *err);

/* --- unpack_ovf.c, unpack_xva.c --- */

int unpack_ovf(struct unpack *u, const struct bundle *b,
    const struct bundle_file *descriptor, struct err *err);
/* The archive's current member is its ova.xml. */
int unpack_xva(struct unpack *u, struct unarchive *archive, struct err *err);

#endif

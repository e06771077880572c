#ifndef BACKENDS_GUESTDISK_H
#define BACKENDS_GUESTDISK_H

#include <stdint.h>

#include "backends/step/taskrun.h"

/* A raw image from outside: its partitions and its boot sector. */

#define GUESTDISK_BIOS_BOOT "21686148-6449-6e6f-744e-656564454649"

enum { GUESTDISK_SECTOR = 512, GUESTDISK_PARTS = 32 };

struct guestdisk_part {
	int number;
	int64_t start, sectors;
	const char *type; /* in the table: "0x83", or a GUID */
	/* As blkid calls it: "ext4", "LVM2_member"; or "". */
	const char *content;
	const char *tags; /* lines such as UUID=..., each between newlines */
};

struct guestdisk {
	bool partitioned; /* else its one part is the whole disk */
	bool gpt;
	bool bios; /* a BIOS can boot it */
	bool uefi; /* it has an EFI system partition */
	struct guestdisk_part parts[GUESTDISK_PARTS];
	size_t nparts;
};

/* Texts belong to the step's arena. */
int guestdisk_read(struct guestdisk *d, struct taskrun *t, const char *image,
    struct err *err);

bool guestdisk_is_ext(const char *content);
bool guestdisk_is_extended(const struct guestdisk_part *p);
bool guestdisk_has(const struct guestdisk *d, const char *content);
/* What it has that may hold a root which only libguestfs can open, such as
 * "LVM"; or "". */
const char *guestdisk_other_storage(const struct guestdisk *d);
/* Whether LVM, encryption or RAID may hide file systems in it. */
bool guestdisk_has_volumes(const struct guestdisk *d);
/* The tags of all its parts. */
const char *guestdisk_tags(const struct guestdisk *d, struct taskrun *t);

#endif

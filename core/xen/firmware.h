#ifndef CORE_FIRMWARE_H
#define CORE_FIRMWARE_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/buf.h"

/* The UEFI firmware of an HVM guest. Hosts keep it among their ISOs, under a
 * name that follows from its content, such as uefi-xen-0a1b2c3d.fd. */

enum { FIRMWARE_NAME = sizeof "uefi-noxen-0a1b2c3d.fd" };

struct firmware {
	char name[FIRMWARE_NAME]; /* "": Xen's BIOS */
	const char *file; /* on the admin machine; NULL: a host has it */
};

void firmware_name(char out[FIRMWARE_NAME], uint32_t crc, bool has_drivers);
bool firmware_is_name(const char *name);
bool firmware_has_drivers(const char *name);
/* Whether that value of --firmware is a file, and not "none" or such a name. */
bool firmware_is_file(const char *value);

/* Appends the settings that boot with that file. With NULL, they are statements
 * of core/xen/xlpatch.h that return to the BIOS. */
void firmware_put(struct buf *out, const char *path);

#endif

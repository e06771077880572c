/* The names of stored firmware files, and their settings in xl.cfg(5). */
#include "core/xen/firmware.h"

#include <inttypes.h>
#include <stdio.h>

#include "core/base/str.h"
#include "core/xen/xlpatch.h"

enum { CRC_DIGITS = 8 };

static const char with_drivers[] = "uefi-xen-";
static const char without_drivers[] = "uefi-noxen-";

void
firmware_name(char out[FIRMWARE_NAME], uint32_t crc, bool has_drivers)
{
	snprintf(out, FIRMWARE_NAME, "%s%08" PRIx32 ".fd",
	    has_drivers ? with_drivers : without_drivers, crc);
}

bool
firmware_is_name(const char *name)
{
	const char *crc = str_after(name,
	    firmware_has_drivers(name) ? with_drivers : without_drivers);

	return crc != NULL && strspn(crc, "0123456789abcdef") == CRC_DIGITS &&
	    strcmp(crc + CRC_DIGITS, ".fd") == 0;
}

bool
firmware_is_file(const char *value)
{
	return strcmp(value, "none") != 0 && !firmware_is_name(value);
}

bool
firmware_has_drivers(const char *name)
{
	return str_after(name, with_drivers) != NULL;
}

void
firmware_put(struct buf *out, const char *path)
{
	xlpatch_text(out, "bios", path != NULL ? "ovmf" : NULL);
	xlpatch_text(out, "bios_path_override", path);
}

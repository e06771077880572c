/* Examines a UEFI firmware file. OVMF keeps its drivers, with their names, in
 * a section that is compressed with LZMA: see the UEFI Platform Initialization
 * Specification, volume 3, EFI_GUID_DEFINED_SECTION. */
#define _GNU_SOURCE /* memmem */
#include "backends/source/ovmf.h"

#include <archive.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/os/library.h"
#include "backends/step/files.h"
#include "core/base/cksum.h"
#include "core/base/mem.h"

#define CALLS(X)                                                               \
	X(archive_read_data)                                                   \
	X(archive_read_free)                                                   \
	X(archive_read_new)                                                    \
	X(archive_read_next_header)                                            \
	X(archive_read_open_memory)                                            \
	X(archive_read_support_filter_lzma)                                    \
	X(archive_read_support_format_raw)
LIBRARY_IMPORT(CALLS);

enum {
	MIB = 1 << 20,
	IMAGE_MAX = 16 * MIB,
	UNPACKED_MAX = 64 * MIB,
	SECTIONS_MAX = 8,
	GUID_TO_DATA = 20, /* the GUID, an offset and attributes */
};

static const unsigned char lzma_guid[] = { 0x98, 0x58, 0x4e, 0xee, 0x14, 0x39,
	0x59, 0x42, 0x9d, 0x6e, 0xdc, 0x7b, 0xd7, 0x94, 0x03, 0xcf };

static bool
names_driver(const void *data, size_t bytes)
{
	static const char utf16[] = "X\0e\0n\0B\0u\0s\0D\0x\0e";

	return memmem(data, bytes, utf16, sizeof utf16) != NULL;
}

static bool
section_has_driver(const void *data, size_t bytes)
{
	struct archive *a = lib.archive_read_new();
	char *unpacked = x_malloc(UNPACKED_MAX);
	struct archive_entry *entry;
	la_ssize_t n = 0;
	bool found;

	lib.archive_read_support_filter_lzma(a);
	lib.archive_read_support_format_raw(a);
	if (lib.archive_read_open_memory(a, data, bytes) == ARCHIVE_OK &&
	    lib.archive_read_next_header(a, &entry) == ARCHIVE_OK)
		n = lib.archive_read_data(a, unpacked, UNPACKED_MAX);
	found = n > 0 && names_driver(unpacked, (size_t)n);
	x_free(unpacked);
	lib.archive_read_free(a);
	return found;
}

static bool
has_driver(const char *image, size_t bytes)
{
	const char *at = image, *end = image + bytes;

	for (int i = 0; i < SECTIONS_MAX; i++) {
		at =
		    memmem(at, (size_t)(end - at), lzma_guid, sizeof lzma_guid);
		if (at == NULL || end - at <= GUID_TO_DATA)
			break;
		at += GUID_TO_DATA;
		if (section_has_driver(at, (size_t)(end - at)))
			return true;
	}
	return names_driver(image, bytes);
}

static int
refuse(struct err *err)
{
	return err_set(err, ERR_USAGE,
	    "expected a UEFI firmware of at most %d MiB, such as OVMF.fd",
	    IMAGE_MAX / MIB);
}

int
ovmf_identify(char name[FIRMWARE_NAME], const void *image, size_t bytes,
    struct err *err)
{
	static const char volume[] = "_FVH";

	if (bytes == 0 || memmem(image, bytes, volume, strlen(volume)) == NULL)
		return refuse(err);
	/* It must end at 4 GiB, and hvmloader's ovmf_load aligns its start. */
	if (bytes % MIB != 0)
		return err_set(err, ERR_USAGE,
		    "it is only a part of a firmware; Xen needs the whole "
		    "OVMF.fd, not OVMF_CODE.fd or OVMF_VARS.fd");
	if (library_load(LIBRARY_ARCHIVE, lib_symbols, err) != 0)
		return -1;
	firmware_name(name, cksum(image, bytes), has_driver(image, bytes));
	return 0;
}

int
ovmf_identify_file(char name[FIRMWARE_NAME], const char *path, struct err *err)
{
	struct buf image = BUF_INIT(IMAGE_MAX + 1);
	struct stat st;
	int rc;

	if (stat(path, &st) != 0)
		return files_fail("read", path, err);
	if (!S_ISREG(st.st_mode) || st.st_size > IMAGE_MAX)
		return refuse(err);
	rc = files_read(&image, path, err);
	if (rc == 0)
		rc = ovmf_identify(name, image.p, image.len, err);
	buf_free(&image);
	return rc;
}

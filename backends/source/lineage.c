/* Reads an image's reference to its parent, in each format that has one in its
 * header. qemu-img cannot tell: it opens no differencing VDI or VHDX, and takes
 * a differencing VHD for a whole disk. */
#include "backends/source/lineage.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/source/header.h"
#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/usertext.h"

enum { UUID = 16, NAME_BYTES = 4096, SECTOR = 512, VHDX_ENTRIES = 2047 };

struct image {
	struct arena *mem;
	int fd;
	int64_t bytes;
};

/* In hexadecimal; "" for zeros. */
static const char *
uuid_at(const struct image *i, uint64_t offset)
{
	const char *bytes = header_bytes(i->mem, i->fd, offset, UUID);
	char *hex = arena_alloc(i->mem, 2 * UUID + 1);

	for (size_t k = 0; k < UUID && !mem_is_zero(bytes, UUID); k++)
		snprintf(hex + 2 * k, 3, "%02x", (unsigned char)bytes[k]);
	return hex;
}

static const char *
name_at(const struct image *i, uint64_t offset, uint64_t n)
{
	return offset == 0 || n > NAME_BYTES ?
	    "" :
	    header_bytes(i->mem, i->fd, offset, (size_t)n);
}

/* Of UTF-16, which ends at the first NUL or after n bytes. */
static const char *
wide_name_at(const struct image *i, uint64_t offset, size_t n,
    const char *encoding)
{
	const char *bytes, *name;
	size_t used = 0;

	if (n > NAME_BYTES)
		return "";
	bytes = header_bytes(i->mem, i->fd, offset, n);
	while (used + 2 <= n && !mem_is_zero(bytes + used, 2))
		used += 2;
	name = usertext_decode(i->mem, bytes, used, encoding, NULL);
	return name != NULL ? name : "";
}

/* qemu's docs/interop/qcow2.txt; version 1 has the same fields. */
static void
read_qcow(struct lineage *l, const struct image *i)
{
	l->parent =
	    name_at(i, header_big(i->fd, 8, 8), header_big(i->fd, 16, 4));
}

/* qemu's docs/interop/qed_spec.txt */
static void
read_qed(struct lineage *l, const struct image *i)
{
	l->parent = name_at(i, header_little(i->fd, 56, 4),
	    header_little(i->fd, 60, 4));
}

/* uuid_image and uuid_link in qemu's block/vdi.c */
static void
read_vdi(struct lineage *l, const struct image *i)
{
	l->id = uuid_at(i, 0x188);
	l->parent_id = uuid_at(i, 0x1a8);
}

/* Microsoft's VHD specification. Only a fixed VHD has no copy of its footer at
 * its start. */
static void
read_vhd(struct lineage *l, const struct image *i)
{
	enum { DIFFERENCING = 4 };
	const bool is_fixed =
	    strcmp(header_bytes(i->mem, i->fd, 0, 8), "conectix") != 0;
	const uint64_t footer = is_fixed ? (uint64_t)i->bytes - SECTOR : 0;
	const uint64_t header = header_big(i->fd, footer + 16, 8);

	l->id = uuid_at(i, footer + 68);
	if (header_big(i->fd, footer + 60, 4) != DIFFERENCING)
		return;
	l->parent_id = uuid_at(i, header + 40);
	l->parent = wide_name_at(i, header + 64, SECTOR, "UTF-16BE");
}

/* Where the entry with that GUID is, in one of VHDX's tables; or 0. */
static uint64_t
vhdx_entry(const struct image *i, uint64_t first, uint64_t n, const char *guid)
{
	enum { ENTRY = 32 };

	for (uint64_t k = 0; k < n && k < VHDX_ENTRIES; k++)
		if (str_same(uuid_at(i, first + k * ENTRY), guid))
			return first + k * ENTRY;
	return 0;
}

/* [MS-VHDX]: the region table leads to the metadata, and that to the parent
 * locator, which is a list of keys and values. */
static void
read_vhdx(struct lineage *l, const struct image *i)
{
	enum { REGIONS = 192 << 10, PAIRS_MAX = 16 };
	const int fd = i->fd;
	uint64_t entry, metadata, locator;

	entry = vhdx_entry(i, REGIONS + 16, header_little(fd, REGIONS + 8, 4),
	    "06a27c8b90479a4bb8fe575f050f886e");
	if (entry == 0)
		return;
	metadata = header_little(fd, entry + 16, 8);
	entry =
	    vhdx_entry(i, metadata + 32, header_little(fd, metadata + 10, 2),
		"2d5fd3a80bb34d45abf7d3d84834ab0c");
	if (entry == 0)
		return;
	locator = metadata + header_little(fd, entry + 16, 4);
	for (uint64_t k = 0; k < header_little(fd, locator + 18, 2) &&
	     k < PAIRS_MAX && *l->parent == '\0';
	     k++) {
		const uint64_t pair = locator + 20 + 12 * k;
		const char *key =
		    wide_name_at(i, locator + header_little(fd, pair, 4),
			header_little(fd, pair + 8, 2), "UTF-16LE");

		if (globs_match("*_path", key))
			l->parent = wide_name_at(i,
			    locator + header_little(fd, pair + 4, 4),
			    header_little(fd, pair + 10, 2), "UTF-16LE");
	}
}

static const struct {
	const char *format;
	void (*read)(struct lineage *l, const struct image *i);
} readers[] = { { "qcow", read_qcow }, { "qcow2", read_qcow },
	{ "QED", read_qed }, { "VDI", read_vdi }, { "VHD", read_vhd },
	{ "VHDX", read_vhdx } };

/* A descriptor with an invalid extent still names its parent. */
static void
read_vmdk(struct lineage *l, struct arena *a, const char *path,
    const struct sniff *format)
{
	struct vmdk v;

	if (vmdk_load(&v, a, path, format, NULL) == 0 &&
	    format->kind == SNIFF_DESCRIPTOR)
		l->descriptor = v;
	l->id = v.uuid;
	l->parent_id = v.parent_uuid;
	l->parent = v.parent;
}

int
lineage_read(struct lineage *l, struct arena *a, const char *path,
    struct err *err)
{
	struct image i = { .mem = a };
	struct sniff format;

	*l = (struct lineage){ .id = "", .parent_id = "", .parent = "" };
	if (sniff_file(&format, path, err) != 0)
		return -1;
	if (vmdk_is_format(&format))
		read_vmdk(l, a, path, &format);
	i.bytes = format.bytes;
	if ((i.fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)) < 0)
		return files_fail("read", path, err);
	for (size_t k = 0; k < sizeof readers / sizeof *readers; k++)
		if (str_same(format.name, readers[k].format))
			readers[k].read(l, &i);
	close(i.fd);
	l->parent = vmdk_file_name(l->parent);
	return 0;
}

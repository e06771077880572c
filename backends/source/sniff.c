/* Recognises formats by their magic numbers. This comes before qemu-img, which
 * opens the files that an image names as soon as it looks at the image. */
#include "backends/source/sniff.h"

#include <fcntl.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum { SECTOR = 512 };

#define MAGIC(text) text, sizeof(text) - 1
#define ONLY_CHANGES                                                           \
	"it holds only the changes since an ESXi snapshot; import the VM's "   \
	".vmx file"

static const struct format {
	size_t offset;
	const char *magic;
	size_t length;
	enum sniff_kind kind;
	const char *name, *driver, *refusal;
} formats[] = {
	{ 0, MAGIC("QFI\xfb\0\0\0\1"), SNIFF_IMAGE, "qcow", "qcow", NULL },
	{ 0, MAGIC("QFI\xfb"), SNIFF_IMAGE, "qcow2", "qcow2", NULL },
	{ 0, MAGIC("QED\0"), SNIFF_IMAGE, "QED", "qed", NULL },
	{ 0, MAGIC("KDMV"), SNIFF_IMAGE, "VMDK", "vmdk", NULL },
	{ 0, MAGIC("conectix"), SNIFF_IMAGE, "VHD", "vpc", NULL },
	{ 0, MAGIC("vhdxfile"), SNIFF_IMAGE, "VHDX", "vhdx", NULL },
	{ 64, MAGIC("\x7f\x10\xda\xbe"), SNIFF_IMAGE, "VDI", "vdi", NULL },
	{ 0, MAGIC("WithoutFreeSpace"), SNIFF_IMAGE, "Parallels", "parallels",
	    NULL },
	{ 0, MAGIC("WithouFreSpacExt"), SNIFF_IMAGE, "Parallels", "parallels",
	    NULL },
	{ 0, MAGIC("\x1f\x8b\x08"), SNIFF_COMPRESSED, "gzip", NULL, NULL },
	{ 0, MAGIC("\3757zXZ\0"), SNIFF_COMPRESSED, "xz", NULL, NULL },
	{ 0, MAGIC("\x28\xb5\x2f\xfd"), SNIFF_COMPRESSED, "zstd", NULL, NULL },
	{ 0, MAGIC("\x50\x2a\x4d\x18"), SNIFF_COMPRESSED, "zstd", NULL, NULL },
	{ 0, MAGIC("BZh"), SNIFF_COMPRESSED, "bzip2", NULL, NULL },
	{ 0, MAGIC("\x04\x22\x4d\x18"), SNIFF_COMPRESSED, "lz4", NULL, NULL },
	{ 0, MAGIC("LZIP"), SNIFF_COMPRESSED, "lzip", NULL, NULL },
	{ 0, MAGIC("\x5d\0\0"), SNIFF_COMPRESSED, "lzma", NULL, NULL },
	{ 0, MAGIC("\x1f\x9d"), SNIFF_COMPRESSED, "compress", NULL, NULL },
	{ 0, MAGIC("PK\3\4"), SNIFF_ZIP, "zip", NULL, NULL },
	{ 0, MAGIC("COWD"), SNIFF_DELTA, "VMDK", NULL, ONLY_CHANGES },
	{ 0, MAGIC("\xbe\xba\xfe\xca\0\0\0\0"), SNIFF_DELTA, "VMDK", NULL,
	    ONLY_CHANGES },
	{ 0, MAGIC("VMA\0"), SNIFF_FOREIGN, "VMA", NULL,
	    "it is a Proxmox backup; take its disks out with vma extract" },
	{ 0, MAGIC("7z\xbc\xaf\x27\x1c"), SNIFF_FOREIGN, "7z", NULL,
	    "it is a 7z archive; unpack it first" },
	{ 0, MAGIC("Rar!\x1a\x07"), SNIFF_FOREIGN, "RAR", NULL,
	    "it is a RAR archive; unpack it first" },
	{ 0, MAGIC("\x89LZO\0"), SNIFF_FOREIGN, "lzop", NULL,
	    "it is compressed with lzop; unpack it first" },
	{ 0, MAGIC("hsqs"), SNIFF_FOREIGN, "squashfs", NULL,
	    "it is a read-only squashfs; make a root tarball of it" },
	{ 510, MAGIC("\x55\xaa"), SNIFF_RAW, "raw", "raw", NULL },
	{ 1080, MAGIC("\x53\xef"), SNIFF_RAW, "raw", "raw", NULL }, /* ext */
	{ 0, MAGIC("XFSB"), SNIFF_RAW, "raw", "raw", NULL },
};

/* By its header's checksum, since xapi's tar has no magic number. */
static bool
is_tar(const unsigned char *head)
{
	enum { FIELD = 148, WIDTH = 8 };
	char field[WIDTH + 1] = "";
	long sum = 0;

	for (size_t i = 0; i < SECTOR; i++)
		sum += i >= FIELD && i < FIELD + WIDTH ? ' ' : head[i];
	memcpy(field, head + FIELD, WIDTH);
	return strtol(field, NULL, 8) == sum;
}

/* The offsets are from qemu's docs/interop/qcow2.txt, VMware's "Virtual Disk
 * Format 5.0" and Microsoft's VHD specification. */
static const char *
check_header(const char *driver, const unsigned char *head)
{
	if (strcmp(driver, "qcow2") == 0) {
		bool has_data_file = head[7] >= 3 && (head[79] & 4) != 0;

		if (!mem_is_zero(head + 8, 8) || has_data_file)
			return SNIFF_OTHER_FILE;
		return mem_is_zero(head + 32, 4) ? NULL : "it is encrypted";
	}
	/* Without a capacity, qemu follows the embedded descriptor. */
	if (strcmp(driver, "vmdk") == 0 && mem_is_zero(head + 12, 8))
		return SNIFF_OTHER_FILE;
	/* qemu reads a differencing VHD as if it had no parent. */
	if (strcmp(driver, "vpc") == 0 && head[63] == 4)
		return "it is a differencing VHD that needs a backing file; "
		       "merge it with its parent first";
	return NULL;
}

/* Only Virtual PC and qemu size a VHD by its geometry, which is rounded down.
 * qemu 7.2 assumes that of every creator that it does not know. */
static const char *
option_for(const char *driver, const unsigned char *head)
{
	enum { CREATOR = 28 };

	if (driver == NULL || strcmp(driver, "vpc") != 0 ||
	    memcmp(head + CREATOR, "vpc ", 4) == 0 ||
	    memcmp(head + CREATOR, "qemu", 4) == 0)
		return NULL;
	return "force_size_calc=current_size";
}

static struct sniff
sniff_text(const char *text)
{
	text += strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
	text += strspn(text, " \t\r\n");
	if (*text == '<' && strstr(text, "Envelope") != NULL)
		return (struct sniff){ .kind = SNIFF_OVF, .name = "OVF" };
	if (strncasecmp(text, "<!DOCTYPE", 9) == 0 ||
	    strncasecmp(text, "<html", 5) == 0 ||
	    strncmp(text, "<?xml", 5) == 0)
		return (struct sniff){ .kind = SNIFF_FOREIGN,
			.name = "text",
			.refusal = "it is a web page or XML, not a disk" };
	if (strncmp(text, "# Disk DescriptorFile", 21) == 0 ||
	    strstr(text, "\ncreateType") != NULL)
		return (struct sniff){ .kind = SNIFF_DESCRIPTOR,
			.name = "VMDK" };
	for (; *text != '\0'; text = str_next_line(text))
		if (str_begins_in_any_case(text, "config.version") ||
		    str_begins_in_any_case(text, "virtualHW.version"))
			return (struct sniff){ .kind = SNIFF_VMX,
				.name = ".vmx" };
	return (struct sniff){ .name = "raw", .driver = "raw" };
}

struct sniff
sniff_bytes(const void *data, size_t n)
{
	unsigned char head[SNIFF_HEAD + 1] = { 0 };

	if (n > 0)
		memcpy(head, data, n < SNIFF_HEAD ? n : SNIFF_HEAD);
	if (n >= SECTOR && is_tar(head))
		return (struct sniff){ .kind = SNIFF_TAR, .name = "tar" };
	for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
		const struct format *f = &formats[i];

		if (memcmp(head + f->offset, f->magic, f->length) == 0)
			return (struct sniff){ .kind = f->kind,
				.name = f->name,
				.driver = f->driver,
				.option = option_for(f->driver, head),
				.refusal = f->kind == SNIFF_IMAGE ?
				    check_header(f->driver, head) :
				    f->refusal };
	}
	return sniff_text((const char *)head);
}

static uint64_t
little32(const unsigned char *at)
{
	return at[0] | (uint64_t)at[1] << 8 | (uint64_t)at[2] << 16 |
	    (uint64_t)at[3] << 24;
}

/* qemu-img does not notice when a VDI is cut short. The offsets are from its
 * block/vdi.c. */
static uint64_t
vdi_length(const unsigned char *head)
{
	enum { DATA_OFFSET = 0x158, BLOCK_SIZE = 0x178, BLOCKS_USED = 0x184 };

	return little32(head + DATA_OFFSET) +
	    little32(head + BLOCK_SIZE) * little32(head + BLOCKS_USED);
}

/* A fixed VHD is a raw disk with a footer. */
static int
sniff_open_file(struct sniff *out, int fd)
{
	unsigned char head[SNIFF_HEAD] = { 0 };
	off_t bytes = lseek(fd, 0, SEEK_END);
	ssize_t n = pread(fd, head, sizeof head, 0);

	if (bytes < 0 || n < 0)
		return -1;
	*out = sniff_bytes(head, (size_t)n);
	if (strcmp(out->name, "VDI") == 0 && vdi_length(head) > (uint64_t)bytes)
		out->refusal = "it is damaged or incomplete: it ends early";
	if (bytes > SECTOR && pread(fd, head, SECTOR, bytes - SECTOR) != SECTOR)
		return -1;
	if (bytes > SECTOR && memcmp(head, "conectix", 8) == 0) {
		if (out->kind <= SNIFF_RAW)
			*out = sniff_bytes(head, SECTOR);
		out->has_footer = strcmp(out->name, "VHD") == 0;
	}
	out->bytes = bytes;
	return 0;
}

/* O_NONBLOCK: a FIFO must fail, and not wait for a writer. */
int
sniff_file(struct sniff *out, const char *path, struct err *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK), rc = 0;

	*out = (struct sniff){ .name = "" };
	if (fd < 0 || sniff_open_file(out, fd) != 0)
		rc = files_fail("read", path, err);
	if (fd >= 0)
		close(fd);
	return rc;
}

/* The offsets are those of util-linux's libblkid. */
bool
sniff_has_content(const char *path)
{
	static const struct {
		off_t offset;
		const char *magic;
		size_t length;
	} signs[] = {
		{ 510, MAGIC("\x55\xaa") }, /* MBR, FAT, NTFS, BitLocker */
		{ 512, MAGIC("EFI PART") },
		{ 4096, MAGIC("EFI PART") },
		{ 512, MAGIC("LABELONE") }, /* LVM */
		{ 0, MAGIC("LUKS\xba\xbe") },
		{ 0, MAGIC("\xfc\x4e\x2b\xa9") },    /* md 1.1 */
		{ 4096, MAGIC("\xfc\x4e\x2b\xa9") }, /* md 1.2 */
		{ 1080, MAGIC("\x53\xef") },         /* ext */
		{ 0, MAGIC("XFSB") },
		{ 65600, MAGIC("_BHRfS_M") },
		{ 1024, MAGIC("\x10\x20\xf5\xf2") }, /* F2FS */
		{ 32768, MAGIC("JFS1") },
		{ 65588, MAGIC("ReIsEr") },
		{ 9564, MAGIC("\x54\x19\x01\0") },    /* UFS 1 */
		{ 66908, MAGIC("\x19\x01\x54\x19") }, /* UFS 2 */
		{ 32769, MAGIC("CD001") },
	};
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	bool found = false;
	char bytes[8];

	if (fd < 0)
		return false;
	for (size_t i = 0; !found && i < sizeof signs / sizeof *signs; i++)
		found = pread(fd, bytes, sizeof bytes, signs[i].offset) ==
			(ssize_t)sizeof bytes &&
		    memcmp(bytes, signs[i].magic, signs[i].length) == 0;
	close(fd);
	return found;
}

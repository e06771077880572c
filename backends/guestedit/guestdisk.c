/* Asks partx and blkid about an image. That is quick, and shows whether
 * libguestfs is worth starting. */
#include "backends/guestedit/guestdisk.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "backends/step/tool.h"

#define GPT_ESP "c12a7328-f81f-11d2-ba4b-00a0c93ec93b"

enum {
	BLKID_NOTHING = 2,
	BLKID_AMBIVALENT = 8,
	PARTX_NO_TABLE = 1,
	BOOT_CODE = 440,
};

bool
guestdisk_is_ext(const char *content)
{
	return strlen(content) == 4 && strncmp(content, "ext", 3) == 0;
}

bool
guestdisk_is_extended(const struct guestdisk_part *p)
{
	return strcmp(p->type, "0x5") == 0 || strcmp(p->type, "0xf") == 0 ||
	    strcmp(p->type, "0x85") == 0;
}

bool
guestdisk_has(const struct guestdisk *d, const char *content)
{
	for (size_t i = 0; i < d->nparts; i++)
		if (strcmp(d->parts[i].content, content) == 0)
			return true;
	return false;
}

const char *
guestdisk_other_storage(const struct guestdisk *d)
{
	static const struct {
		const char *content, *name;
	} kinds[] = {
		{ "LVM2_member", "LVM" },
		{ "xfs", "XFS" },
		{ "btrfs", "Btrfs" },
		{ "f2fs", "F2FS" },
		{ "linux_raid_member", "software RAID" },
	};

	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
		if (guestdisk_has(d, kinds[i].content))
			return kinds[i].name;
	return "";
}

bool
guestdisk_has_volumes(const struct guestdisk *d)
{
	return guestdisk_has(d, "LVM2_member") ||
	    guestdisk_has(d, "crypto_LUKS") ||
	    guestdisk_has(d, "linux_raid_member");
}

const char *
guestdisk_tags(const struct guestdisk *d, struct taskrun *t)
{
	const char *tags = "";

	for (size_t i = 0; i < d->nparts; i++)
		tags = taskrun_text(t, "%s%s", tags, d->parts[i].tags);
	return tags;
}

static int
probe(struct guestdisk_part *p, struct taskrun *t, const char *image,
    struct err *err)
{
	const char *offset =
	    taskrun_text(t, "%lld", (long long)p->start * GUESTDISK_SECTOR);
	const char *size =
	    taskrun_text(t, "%lld", (long long)p->sectors * GUESTDISK_SECTOR);
	const char *type;
	struct buf tags = BUF_INIT(65536);
	int status;

	status = tool_status(TOOL_ARGV("blkid", "-p", "-o", "export", "-O",
				 offset, "-S", size, "--", image),
	    &tags, 0, err);
	p->tags =
	    taskrun_text(t, "%s\n%s", p->tags, tags.len > 0 ? tags.p : "");
	buf_free(&tags);
	type = strstr(p->tags, "\nTYPE=");
	if (type != NULL)
		p->content =
		    arena_strndup(&t->mem, type + 6, strcspn(type + 6, "\n"));
	return status == 0 || status == BLKID_NOTHING ||
		status == BLKID_AMBIVALENT ?
	    0 :
	    -1;
}

/* Takes the space at *at, and the field after it, which may be empty. */
static const char *
next_field(struct taskrun *t, char **at)
{
	char *field = *at + (**at == ' ');
	size_t n = strcspn(field, " ");

	*at = field + n;
	return arena_strndup(&t->mem, field, n);
}

/* Lines of number, start, sectors, type, UUID and name. What lies outside the
 * image is skipped. */
static void
add_parts(struct guestdisk *d, struct taskrun *t, char *lines, int64_t sectors)
{
	char *rest;

	for (char *at = strtok_r(lines, "\n", &rest);
	     at != NULL && d->nparts < GUESTDISK_PARTS;
	     at = strtok_r(NULL, "\n", &rest)) {
		struct guestdisk_part p = { .content = "" };
		const char *uuid;

		p.number = (int)strtol(at, &at, 10);
		p.start = strtoll(at, &at, 10);
		p.sectors = strtoll(at, &at, 10);
		p.type = next_field(t, &at);
		uuid = next_field(t, &at);
		p.tags = taskrun_text(t, "\nPARTUUID=%s\nPARTLABEL=%s\n", uuid,
		    next_field(t, &at));
		if (p.start > 0 && p.sectors > 0 &&
		    p.sectors <= sectors - p.start)
			d->parts[d->nparts++] = p;
	}
}

static int
read_table(struct guestdisk *d, struct taskrun *t, const char *image,
    int64_t sectors, struct err *err)
{
	struct buf lines = BUF_INIT(1 << 20);
	int status;

	status = tool_status(TOOL_ARGV("partx", "-rgo",
				 "NR,START,SECTORS,TYPE,UUID,NAME", "-", image),
	    &lines, 0, err);
	if (lines.len > 0)
		add_parts(d, t, lines.p, sectors);
	buf_free(&lines);
	return status < 0 || status > PARTX_NO_TABLE ? -1 : 0;
}

static bool
has_type(const struct guestdisk *d, const char *type)
{
	for (size_t i = 0; i < d->nparts; i++)
		if (strcmp(d->parts[i].type, type) == 0)
			return true;
	return false;
}

/* Installers for UEFI may leave boot code that has nothing to load. */
static void
find_firmware(struct guestdisk *d, const unsigned char *sector)
{
	bool code = false, grub = has_type(d, GUESTDISK_BIOS_BOOT);

	for (size_t i = 0; i < BOOT_CODE; i++) {
		code |= sector[i] != 0;
		grub |= memcmp(sector + i, "GRUB", 4) == 0;
	}
	d->gpt = strchr(d->parts[0].type, '-') != NULL;
	d->uefi = has_type(d, GPT_ESP) || has_type(d, "0xef");
	d->bios = code && sector[510] == 0x55 && sector[511] == 0xaa &&
	    (grub || !d->gpt || !d->uefi);
}

int
guestdisk_read(struct guestdisk *d, struct taskrun *t, const char *image,
    struct err *err)
{
	unsigned char sector[GUESTDISK_SECTOR] = { 0 };
	struct guestdisk_part whole = { .type = "", .content = "", .tags = "" };
	int fd = open(image, O_RDONLY | O_CLOEXEC);
	off_t bytes = -1;

	*d = (struct guestdisk){ 0 };
	if (fd >= 0 && read(fd, sector, sizeof sector) >= 0)
		bytes = lseek(fd, 0, SEEK_END);
	if (bytes < 0)
		files_fail("read", image, err);
	if (fd >= 0)
		close(fd);
	whole.sectors = bytes / GUESTDISK_SECTOR;
	if (bytes < 0 || probe(&whole, t, image, err) != 0)
		return -1;
	if (!guestdisk_is_ext(whole.content) &&
	    read_table(d, t, image, whole.sectors, err) != 0)
		return -1;
	d->partitioned = d->nparts > 0;
	for (size_t i = 0; i < d->nparts; i++)
		if (!guestdisk_is_extended(&d->parts[i]) &&
		    probe(&d->parts[i], t, image, err) != 0)
			return -1;
	if (!d->partitioned)
		d->parts[d->nparts++] = whole;
	find_firmware(d, sector);
	return 0;
}

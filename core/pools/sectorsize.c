/* Refuses a copy of a disk on another logical sector size. A partition table
 * counts in sectors, and DRBD does not compare them. */
#include "core/pools/sectorsize.h"

#include <inttypes.h>
#include <string.h>

#include "core/base/str.h"

int
sectorsize_compare(const char *host_a, const char *bytes_a, const char *host_b,
    const char *bytes_b, struct err *err)
{
	if (bytes_a[0] == '\0' || bytes_b[0] == '\0' ||
	    str_same(bytes_a, bytes_b))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "the pool on %s has sectors of %.8s bytes, but that on %s of %.8s, "
	    "so a guest would misread its disk. Use pools with one sector size",
	    host_a, bytes_a, host_b, bytes_b);
}

/* Hosts report it for active thin pools. A zvol always has 512 bytes. */
static const char *
bytes_of(const struct inventory *inv, const struct pool *p)
{
	if (p->kind == poolkind_named("zfs"))
		return "512";
	for (size_t i = 0; i < inv->nupdate_facts; i++) {
		const struct update_fact *f = &inv->update_facts[i];
		const char *rest = str_after(f->key, p->directory);

		if (f->host == p->host && str_same(f->kind, "sector") &&
		    str_begins(rest, "/") && str_same(rest + 1, p->thin))
			return f->value;
	}
	return "";
}

int
sectorsize_check(const struct model *m, const struct pool *a,
    const struct pool *b, struct err *err)
{
	const struct inventory *inv = inventory_of(m);

	return sectorsize_compare(model_host(m, a->host)->name,
	    bytes_of(inv, a), model_host(m, b->host)->name, bytes_of(inv, b),
	    err);
}

/* --- By the disk's content --- */

static bool
has_at(const unsigned char *head, size_t offset, const char *magic)
{
	return memcmp(head + offset, magic, strlen(magic)) == 0;
}

static bool
is_blank(const unsigned char *head)
{
	return head[0] == 0 && memcmp(head, head + 1, SECTORSIZE_HEAD - 1) == 0;
}

/* The superblock of ext2, 3 and 4 is at 1024. Its word at 24 is the logarithm
 * of the block size in KiB. */
static bool
is_ext_of_4k(const unsigned char *head)
{
	return has_at(head, 1024 + 56, "\x53\xef") && head[1024 + 24] >= 2;
}

/* A GPT's header is in the second sector. An MBR does not show its unit, nor do
 * most other formats. */
int64_t
sectorsize_needed(const unsigned char head[SECTORSIZE_HEAD], int64_t origin)
{
	enum { LARGE = 4096 };

	if (has_at(head, SECTORSIZE_USUAL, "EFI PART"))
		return SECTORSIZE_USUAL;
	if (has_at(head, LARGE, "EFI PART"))
		return LARGE;
	if (has_at(head, 510, "\x55\xaa"))
		return origin;
	if (is_blank(head) || is_ext_of_4k(head) ||
	    has_at(head, LARGE - 10, "SWAPSPACE2"))
		return 0;
	return origin;
}

int
sectorsize_refuse(const char *name, int64_t needed, const char *host,
    int64_t bytes, struct err *err)
{
	return err_set(err, ERR_REFUSED,
	    "%.150s needs sectors of %" PRId64
	    " bytes, but its place on %s has sectors of %" PRId64
	    ", so the guest would misread it. Use %s",
	    name, needed, host, bytes,
	    needed == SECTORSIZE_USUAL ?
		"a pool on other disks, a ZFS pool or a directory" :
		"an LVM pool on disks with such sectors");
}

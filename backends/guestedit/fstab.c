/* Names such as /dev/sda1, /dev/nvme0n1p1 and /dev/disk/by-id/ata-X-part1
 * depend on the hardware. UUIDs, labels, LVM and RAID names do not, and stay.
 */
#include "backends/guestedit/fstab.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/buf.h"
#include "core/base/str.h"

#define BLANKS  " \t\r"
#define DIGITS  "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

enum { DISKS = 26, UNKNOWN = -1 };

enum place { THIS_DISK, OTHER_DISK, ANY_DISK };

/* A hardware name: the disk's part of it, then perhaps a partition. */
struct name {
	size_t disk, partition, end; /* where these end, begin and end */
	int index;                   /* of the disk; or UNKNOWN */
};

/* One or two digits; NULL if there are none, or if `at` is NULL. */
static const char *
number(int *out, const char *at)
{
	size_t n = at != NULL ? strspn(at, DIGITS) : 0;

	if (n == 0 || n > 2)
		return NULL;
	*out = (int)strtol(at, NULL, 10);
	return at + n;
}

/* These return the end of the disk's name, or NULL. */
static const char *
lettered(int *index, const char *text)
{
	static const char *const kinds[] = { "/dev/sd", "/dev/hd", "/dev/vd",
		"/dev/xvd" };

	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
		const char *at = str_after(text, kinds[i]);

		if (at != NULL && *at >= 'a' && *at <= 'z') {
			*index = *at - 'a';
			return at + 1;
		}
	}
	return NULL;
}

static const char *
numbered(int *index, const char *text)
{
	const char *at = number(index, str_after(text, "/dev/nvme"));
	int space = 0;

	if (at != NULL) {
		at = number(&space, str_after(at, "n"));
		*index += space > 0 ? space - 1 : 0;
		return at;
	}
	at = number(index, str_after(text, "/dev/mmcblk"));
	return at != NULL ? at :
			    number(index, str_after(text, "/dev/cciss/c0d"));
}

static const char *
by_udev(int *index, const char *text, const char *end)
{
	const char *id = str_after(text, "/dev/disk/by-id/"), *part = end;

	if (id == NULL ?
		str_after(text, "/dev/disk/by-path/") == NULL :
		str_after(id, "dm-") != NULL || str_after(id, "md-") != NULL)
		return NULL;
	*index = UNKNOWN;
	while (isdigit((unsigned char)part[-1]))
		part--;
	return str_after(part - 5, "-part") != NULL ? part - 5 : end;
}

static bool
read_name(struct name *out, const char *text)
{
	const char *end = text + strcspn(text, BLANKS "\n,\"'");
	const char *disk = lettered(&out->index, text), *partition = disk;

	if (disk == NULL && (disk = numbered(&out->index, text)) != NULL)
		partition = disk + (*disk == 'p');
	if (disk == NULL && (disk = by_udev(&out->index, text, end)) != NULL)
		partition = disk < end ? disk + strlen("-part") : end;
	if (disk == NULL || partition + strspn(partition, DIGITS) != end)
		return false;
	out->disk = (size_t)(disk - text);
	out->partition = (size_t)(partition - text);
	out->end = (size_t)(end - text);
	return out->index < DISKS;
}

/* The first disk becomes 0, and a disk that was 0 takes its place. */
static int
new_index(const char *text, const struct name *name,
    const struct fstab_names *n)
{
	struct name first;

	if (!read_name(&first, n->first))
		return name->index;
	if (name->disk == first.disk &&
	    strncmp(text, n->first, first.disk) == 0)
		return 0;
	if (name->index != 0)
		return name->index;
	return first.index > 0 ? first.index : 1;
}

/* False for a comment or a blank line. */
static bool
read_entry(struct fstab_entry *out, struct arena *mem, const char *line)
{
	const char **fields[] = { &out->device, &out->path, &out->type,
		&out->options };

	for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
		size_t n;

		line += strspn(line, BLANKS);
		n = strcspn(line, BLANKS "\n");
		*fields[i] = n > 0 ? arena_strndup(mem, line, n) : "";
		line += n;
	}
	return *out->device != '#' && *out->path != '\0';
}

static bool
is_at(const struct fstab_entry *e, const char *path)
{
	const char *rest = str_after(e->path, path);

	return rest != NULL && rest[strspn(rest, "/")] == '\0';
}

bool
fstab_find(struct fstab_entry *out, struct arena *mem, const char *fstab,
    const char *path)
{
	struct fstab_entry e;
	bool found = false;

	for (; *fstab != '\0'; fstab = str_next_line(fstab)) {
		if (read_entry(&e, mem, fstab) && is_at(&e, path)) {
			*out = e;
			found = true;
		}
	}
	return found;
}

struct fstab_names
fstab_names(struct arena *mem, const char *fstab, const char *prefix)
{
	static const char *const paths[] = { "/", "/boot", "/boot/efi" };
	struct fstab_entry e;
	struct name name;

	for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++)
		if (fstab_find(&e, mem, fstab, paths[i]) &&
		    read_name(&name, e.device))
			return (struct fstab_names){
				arena_strndup(mem, e.device, name.disk), prefix
			};
	return (struct fstab_names){ "", prefix };
}

static const char *
finish(struct arena *mem, struct buf *out)
{
	const char *text = arena_strdup(mem, out->len > 0 ? out->p : "");

	buf_free(out);
	return text;
}

const char *
fstab_rename(struct arena *mem, const char *text, const struct fstab_names *n)
{
	bool comment = false, word = false;
	struct buf out = BUF_INIT(BUF_UNLIMITED);

	while (*text != '\0') {
		struct name name;
		int index = UNKNOWN;

		if (!comment && !word && str_after(text, "/dev/") != NULL &&
		    read_name(&name, text))
			index = new_index(text, &name, n);
		if (index != UNKNOWN) {
			buf_printf(&out, "%s%c%.*s", n->prefix, 'a' + index,
			    (int)(name.end - name.partition),
			    text + name.partition);
			text += name.end;
			continue;
		}
		comment = *text != '\n' && (comment || (*text == '#' && !word));
		word = strchr(BLANKS "\n=\"'", *text) == NULL;
		buf_add(&out, text++, 1);
	}
	return finish(mem, &out);
}

static bool
has_tag(const char *tags, const char *device)
{
	size_t n = strlen(device);

	for (const char *at = tags; (at = strstr(at, device)) != NULL; at++)
		if (at > tags && at[-1] == '\n' && at[n] == '\n')
			return true;
	return false;
}

/* The device as blkid prints it, such as "UUID=1". NULL if it has another kind
 * of name, or characters that blkid, udev and fstab each escape differently. */
static const char *
tag_of(struct arena *mem, const char *device)
{
	static const char *const spellings[][2] = {
		{ "UUID=", "UUID=" },
		{ "/dev/disk/by-uuid/", "UUID=" },
		{ "LABEL=", "LABEL=" },
		{ "/dev/disk/by-label/", "LABEL=" },
		{ "PARTUUID=", "PARTUUID=" },
		{ "/dev/disk/by-partuuid/", "PARTUUID=" },
		{ "PARTLABEL=", "PARTLABEL=" },
		{ "/dev/disk/by-partlabel/", "PARTLABEL=" },
	};

	for (size_t i = 0; i < sizeof spellings / sizeof spellings[0]; i++) {
		const char *value = str_after(device, spellings[i][0]);
		struct buf tag = BUF_INIT(BUF_UNLIMITED);
		size_t n;

		if (value == NULL)
			continue;
		value += strspn(value, "\"'");
		n = strspn(value, LETTERS DIGITS "-_./:+");
		if (value[n + strspn(value + n, "\"'")] != '\0')
			return NULL;
		buf_printf(&tag, "%s%.*s", spellings[i][1], (int)n, value);
		return finish(mem, &tag);
	}
	return NULL;
}

/* The length of "/dev/GROUP/" or "/dev/mapper/GROUP-"; 0 for another name. */
static size_t
volume_group(const char *device)
{
	const char *at = str_after(device, "/dev/mapper/");

	if (at != NULL) {
		while ((at = strchr(at, '-')) != NULL && at[1] == '-')
			at += 2;
	} else if (str_after(device, "/dev/disk/") == NULL &&
	    (at = str_after(device, "/dev/")) != NULL) {
		at = strchr(at, '/');
	}
	return at != NULL ? (size_t)(at + 1 - device) : 0;
}

static bool
is_disk(const char *device)
{
	const char *tag = str_after(device, "PART");

	if (tag == NULL)
		tag = device;
	return str_after(device, "/dev/") != NULL ||
	    str_after(tag, "UUID=") != NULL || str_after(tag, "LABEL=") != NULL;
}

static bool
delays_boot(const struct fstab_entry *e)
{
	return is_disk(e->device) && *e->type != '\0' &&
	    strcmp(e->type, "tmpfs") != 0 && strcmp(e->type, "devpts") != 0 &&
	    strstr(e->options, "bind") == NULL &&
	    strstr(e->options, "nofail") == NULL &&
	    strstr(e->options, "noauto") == NULL;
}

static enum place
place_of(struct arena *mem, const struct fstab_entry *e,
    const struct fstab_names *n, const struct fstab_disk *d)
{
	const char *tag = tag_of(mem, e->device);
	struct name name;

	if (read_name(&name, e->device))
		return new_index(e->device, &name, n) == 0 ? THIS_DISK :
							     OTHER_DISK;
	if (is_at(e, "/") || (tag != NULL && has_tag(d->tags, tag)))
		return THIS_DISK;
	if (!d->volumes && (tag != NULL || volume_group(e->device) > 0))
		return OTHER_DISK;
	/* These were mounted when the guest was opened. */
	return is_at(e, "/boot") || is_at(e, "/usr") ? THIS_DISK : ANY_DISK;
}

/* Appends the line of that entry, which has a type. */
static void
add_with_nofail(struct buf *out, const char *line, const struct fstab_entry *e)
{
	bool options = *e->options != '\0';
	const char *at = line;

	for (int field = 0; field < (options ? 4 : 3); field++) {
		at += strspn(at, BLANKS);
		at += strcspn(at, BLANKS "\n");
	}
	buf_printf(out, "%.*s%cnofail%.*s", (int)(at - line), line,
	    options ? ',' : ' ', (int)(str_next_line(line) - at), at);
}

const char *
fstab_adapt(struct arena *mem, const char *fstab, const struct fstab_names *n,
    const struct fstab_disk *d)
{
	struct fstab_entry e;
	struct buf out = BUF_INIT(BUF_UNLIMITED);

	for (; *fstab != '\0'; fstab = str_next_line(fstab)) {
		if (read_entry(&e, mem, fstab) && delays_boot(&e) &&
		    place_of(mem, &e, n, d) == OTHER_DISK)
			add_with_nofail(&out, fstab, &e);
		else
			buf_add(&out, fstab,
			    (size_t)(str_next_line(fstab) - fstab));
	}
	return fstab_rename(mem, finish(mem, &out), n);
}

/* The volumes in the root's group come with the root. */
const struct fstab_entry *
fstab_unchecked(struct arena *mem, const char *fstab,
    const struct fstab_names *n, const struct fstab_disk *d)
{
	struct fstab_entry root, e, *found;
	size_t group = 0, count = 0;

	if (fstab_find(&root, mem, fstab, "/"))
		group = volume_group(root.device);
	for (const char *at = fstab; *at != '\0'; at = str_next_line(at))
		count++;
	found = arena_array(mem, count + 1, sizeof *found);
	for (count = 0; *fstab != '\0'; fstab = str_next_line(fstab)) {
		if (!read_entry(&e, mem, fstab) || !delays_boot(&e) ||
		    place_of(mem, &e, n, d) != ANY_DISK)
			continue;
		if (group == 0 || volume_group(e.device) != group ||
		    strncmp(e.device, root.device, group) != 0)
			found[count++] = e;
	}
	return found;
}

/* Whether the entry may be on one of the vdevs other than xvda. */
static bool
may_be_copied(const struct fstab_entry *e, const struct fstab_names *n,
    const char *vdevs)
{
	char vdev[] = "xvd?";
	struct name name;
	int index;

	if (strchr(vdevs, ' ') == NULL || is_at(e, "/"))
		return false;
	if (!read_name(&name, e->device))
		return true;
	index = new_index(e->device, &name, n);
	vdev[3] = (char)('a' + index);
	return index > 0 && strstr(vdevs, vdev) != NULL;
}

const char *
fstab_for_bare_root(struct arena *mem, const char *fstab, const char *vdevs)
{
	const struct fstab_names n = fstab_names(mem, fstab, "/dev/xvd");
	struct fstab_entry e;
	struct buf out = BUF_INIT(BUF_UNLIMITED);

	for (; *fstab != '\0'; fstab = str_next_line(fstab)) {
		bool kept =
		    read_entry(&e, mem, fstab) && may_be_copied(&e, &n, vdevs);

		if (kept && delays_boot(&e))
			add_with_nofail(&out, fstab, &e);
		else
			buf_printf(&out, "%s%.*s",
			    !kept && is_disk(e.device) ? "# " : "",
			    (int)(str_next_line(fstab) - fstab), fstab);
	}
	return fstab_rename(mem, finish(mem, &out), &n);
}

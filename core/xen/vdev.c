/* Reads the names of virtual disks. One table has the names and the numbers of
 * xen-vbd-interface(7). */
#include "core/xen/vdev.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

enum { DISKS_MAX = 1 << 20 };

/* Consecutive device numbers: each disk's is followed by its partitions'. */
static const struct range {
	const char *prefix;
	long number, first_disk, disks, partitions;
} ranges[] = {
	{ "xvd", 202 << 8, 0, 16, 16 },
	{ "xvd", 1 << 28, 0, DISKS_MAX, 256 },
	{ "sd", 8 << 8, 0, 16, 16 },
	{ "hd", 3 << 8, 0, 2, 64 },
	{ "hd", 22 << 8, 2, 2, 64 },
};

enum { RANGES = sizeof ranges / sizeof *ranges };

struct vdev {
	const char *prefix;
	long disk, partition;
};

static bool
read_number(struct vdev *v, const char *name)
{
	char *end;
	long n = strtol(name, &end, 0);

	if (*end != '\0' || n < 0 || n > INT_MAX)
		return false;
	for (const struct range *r = ranges; r < ranges + RANGES; r++) {
		long offset = n - r->number;

		if (offset >= 0 && offset < r->disks * r->partitions) {
			*v = (struct vdev){ r->prefix,
				r->first_disk + offset / r->partitions,
				offset % r->partitions };
			return true;
		}
	}
	return false;
}

/* "d1p2", and "d1" for the whole disk. */
static bool
read_indexes(struct vdev *v, const char *name)
{
	char *end;

	if (name[0] != 'd')
		return false;
	*v = (struct vdev){ "xvd", strtol(name + 1, &end, 0), 0 };
	if (end == name + 1)
		return false;
	if (end[0] == 'p' && end[1] != '\0')
		v->partition = strtol(end + 1, &end, 0);
	return *end == '\0';
}

/* After "xvdz" comes "xvdaa". */
static bool
read_letters(struct vdev *v, const char *name)
{
	const struct range *r = ranges;
	char *end;

	while (strncmp(name, r->prefix, strlen(r->prefix)) != 0)
		if (++r == ranges + RANGES)
			return false;
	*v = (struct vdev){ r->prefix, -1, 0 };
	for (name += strlen(r->prefix);
	     *name >= 'a' && *name <= 'z' && v->disk < DISKS_MAX; name++)
		v->disk = (v->disk + 1) * 26 + (*name - 'a');
	v->partition = strtol(name, &end, 10);
	return *end == '\0';
}

static bool
read_name(struct vdev *v, const char *name)
{
	return name != NULL &&
	    (read_number(v, name) || read_indexes(v, name) ||
		read_letters(v, name)) &&
	    v->disk >= 0 && v->disk < DISKS_MAX && v->partition >= 0;
}

int
vdev_disk(const char *name)
{
	struct vdev v;

	return read_name(&v, name) ? (int)v.disk : -1;
}

bool
vdev_same(const char *a, const char *b)
{
	struct vdev x, y;

	if (!read_name(&x, a) || !read_name(&y, b))
		return a != NULL && b != NULL && strcmp(a, b) == 0;
	return strcmp(x.prefix, y.prefix) == 0 && x.disk == y.disk &&
	    x.partition == y.partition;
}

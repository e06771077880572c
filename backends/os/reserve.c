/* A reserve is a folder of files, numbered from 0, so it holds inodes as well
 * as blocks. Whatever filled the disk may take all that is freed, so only a
 * little is free at a time. The files are the whole state. */
#define _GNU_SOURCE
#include "backends/os/reserve.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/magic.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/vfs.h>
#include <unistd.h>

enum {
	SLICES = 512,
	BYTES_MAX = 256 << 20,
	SHARE = 8, /* a small disk gives one part in so many */
	HEADROOM_BYTES = 4 << 20,
	HEADROOM_INODES = 64,
	EXT4_OWN_BYTES = 16 << 20, /* counted as free, but refused to root */
	NAME_SIZE = 12,
};

struct space {
	int64_t bytes, root_bytes, inodes; /* that are free */
	int64_t reserve;                   /* its whole size */
};

/* A file system that fails, or is read-only, has none. */
static struct space
measure(const char *folder)
{
	struct space s = { .reserve = BYTES_MAX };
	int64_t size, unused;
	struct statfs fs;

	if (statfs(folder, &fs) != 0 || (fs.f_flags & ST_RDONLY) != 0)
		return s;
	size = (int64_t)fs.f_blocks * fs.f_frsize;
	unused = (int64_t)fs.f_bfree * fs.f_frsize;
	s.bytes = s.root_bytes = (int64_t)fs.f_bavail * fs.f_frsize;
	if (fs.f_type == EXT4_SUPER_MAGIC && unused - EXT4_OWN_BYTES > s.bytes)
		s.root_bytes = unused - EXT4_OWN_BYTES;
	s.inodes = fs.f_files > 0 ? (int64_t)fs.f_ffree : INT64_MAX;
	if (size == 0) /* it has no limit */
		s.bytes = s.root_bytes = INT64_MAX;
	else if (size / SHARE < s.reserve)
		s.reserve = size / SHARE;
	return s;
}

bool
reserve_is_needed(const char *folder)
{
	struct space s = measure(folder);

	return s.root_bytes < HEADROOM_BYTES || s.inodes < HEADROOM_INODES;
}

static const char *
name_of(char out[NAME_SIZE], int slice)
{
	snprintf(out, NAME_SIZE, "%d", slice);
	return out;
}

static int
count_slices(int dir)
{
	char name[NAME_SIZE];
	int n = SLICES;

	while (n > 0 && faccessat(dir, name_of(name, n - 1), F_OK, 0) != 0)
		n--;
	return n;
}

/* The reserve itself must not fill the disk. */
static bool
add_slice(int dir, int slice, struct space s)
{
	char name[NAME_SIZE];
	bool added;
	int fd;

	if (s.bytes < s.reserve / 2 + HEADROOM_BYTES || s.inodes < SLICES)
		return false;
	fd = openat(dir, name_of(name, slice),
	    O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return false;
	added = posix_fallocate(fd, 0, s.reserve / SLICES) == 0;
	close(fd);
	if (!added)
		unlinkat(dir, name, 0);
	return added;
}

/* Returns how many are left. Freed blocks may show only after a commit, so one
 * call frees no more than the headroom. */
static int
free_slices(int dir, int n, int keep, const char *folder)
{
	int64_t slice_bytes = measure(folder).reserve / SLICES, freed = 0;
	char name[NAME_SIZE];

	while (n > keep && freed < HEADROOM_BYTES &&
	    reserve_is_needed(folder)) {
		unlinkat(dir, name_of(name, --n), 0);
		freed += slice_bytes;
	}
	if (freed > 0)
		fsync(dir);
	return n;
}

/* Since Linux 6.12, an ext4 that an error has made read-only still looks
 * writable to statfs() and access(). */
static bool
refuses_writes(int dir)
{
	char name[NAME_SIZE];
	int fd = openat(dir, name_of(name, 0), O_WRONLY | O_CLOEXEC);

	if (fd < 0)
		return errno == EROFS || errno == EIO;
	close(fd);
	return false;
}

bool
reserve_is_read_only(const char *folder)
{
	char path[PATH_MAX];
	bool refuses;
	int dir;

	if (access(folder, W_OK) != 0 && errno == EROFS)
		return true;
	snprintf(path, sizeof path, "%s/.xendeck-reserve", folder);
	dir = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (dir < 0)
		return false;
	refuses = refuses_writes(dir);
	close(dir);
	return refuses;
}

/* The limits lie well above the headroom, or each slice would end the alarm. */
static enum reserve_state
judge(struct space s, int slices)
{
	int64_t little = s.reserve / 4 + HEADROOM_BYTES;
	bool few_inodes = s.inodes < SLICES / 2;

	if (slices <= SLICES / 2 && (s.root_bytes < little || few_inodes))
		return RESERVE_SPENT;
	if (s.bytes < little || few_inodes)
		return RESERVE_IN_USE;
	return slices < SLICES ? RESERVE_PARTIAL : RESERVE_WHOLE;
}

enum reserve_state
reserve_adjust(const char *folder, bool emergency)
{
	char path[PATH_MAX];
	int dir, n;

	snprintf(path, sizeof path, "%s/.xendeck-reserve", folder);
	mkdir(path, 0700);
	dir = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (dir < 0)
		return judge(measure(folder), 0);
	if (refuses_writes(dir)) {
		close(dir);
		return RESERVE_SPENT;
	}
	n = count_slices(dir);
	while (n < SLICES && add_slice(dir, n, measure(folder)))
		n++;
	n = free_slices(dir, n, emergency ? 0 : SLICES / 2, folder);
	close(dir);
	/* Nothing can be freed on a disk that has become read-only. */
	return judge(measure(folder), access(path, W_OK) == 0 ? n : 0);
}

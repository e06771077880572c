/* Directories that several administrators share. Any of them can put a link
 * there, so modes are changed only through descriptors, and only of directories
 * and of regular files that have one name. */
#include "backends/os/groupdir.h"

#include <dirent.h>
#include <fcntl.h>
#include <libgen.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/mem.h"

static bool
is_shared(const struct stat *st)
{
	const mode_t wanted = S_ISGID | S_IRWXG;

	return S_ISDIR(st->st_mode) && (st->st_mode & wanted) == wanted;
}

bool
groupdir_is_shared(const char *directory)
{
	struct stat st;

	return stat(directory, &st) == 0 && is_shared(&st);
}

static bool
has_shared_parent(struct stat *parent, const char *path)
{
	char *copy = x_strdup(path);
	bool yes = stat(dirname(copy), parent) == 0 && is_shared(parent);

	x_free(copy);
	return yes;
}

/* The group gets the owner's permissions. */
static void
give(int fd, gid_t group)
{
	struct stat st;

	if (fstat(fd, &st) != 0 ||
	    !(S_ISDIR(st.st_mode) || (S_ISREG(st.st_mode) && st.st_nlink == 1)))
		return;
	if (st.st_gid == group || fchown(fd, (uid_t)-1, group) == 0)
		fchmod(fd,
		    (st.st_mode & 0777) | (st.st_mode & S_IRWXU) >> 3 |
			(S_ISDIR(st.st_mode) ? S_ISGID : 0));
}

/* A chmod afterwards would lock the others out for a moment. */
int
groupdir_make(const char *path)
{
	struct stat parent;
	mode_t mask = umask(has_shared_parent(&parent, path) ? 007 : 077);
	int r = mkdir(path, 0770);

	umask(mask);
	return r;
}

int
groupdir_make_like(const char *path, const char *like)
{
	struct stat st;
	int fd;

	if (groupdir_make(path) != 0)
		return -1;
	if (groupdir_is_shared(path) || stat(like, &st) != 0 || !is_shared(&st))
		return 0;
	fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return -1;
	give(fd, st.st_gid);
	return close(fd);
}

void
groupdir_share_file(int fd, const char *path)
{
	struct stat parent;

	if (has_shared_parent(&parent, path))
		give(fd, parent.st_gid);
}

static void share_entries(int directory, gid_t group, int depth);

/* A directory comes after its entries, so an interrupted run is repeated. */
static void
share_entry(int directory, const char *name, gid_t group, int depth)
{
	struct stat st;
	int fd;

	if (fstatat(directory, name, &st, AT_SYMLINK_NOFOLLOW) != 0 ||
	    (S_ISDIR(st.st_mode) ? depth == 0 || is_shared(&st) :
				   !S_ISREG(st.st_mode) ||
			(st.st_gid == group && (st.st_mode & S_IRGRP) != 0)))
		return;
	fd = openat(directory, name,
	    O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return;
	if (S_ISDIR(st.st_mode))
		share_entries(fd, group, depth - 1);
	give(fd, group);
	close(fd);
}

static void
share_entries(int directory, gid_t group, int depth)
{
	int fd = openat(directory, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
	const struct dirent *e;

	if (dir == NULL) {
		if (fd >= 0)
			close(fd);
		return;
	}
	while ((e = readdir(dir)) != NULL)
		if (e->d_name[0] != '.' ||
		    strncmp(e->d_name, GROUPDIR_OWN, strlen(GROUPDIR_OWN)) == 0)
			share_entry(fd, e->d_name, group, depth);
	closedir(dir);
}

void
groupdir_share(const char *directory, const char *name, int depth)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	struct stat st;

	if (fd < 0)
		return;
	if (fstat(fd, &st) == 0 && is_shared(&st)) {
		if (name != NULL)
			share_entry(fd, name, st.st_gid, depth);
		else
			share_entries(fd, st.st_gid, depth);
	}
	close(fd);
}

/* Files on the admin machine. */
#define _GNU_SOURCE /* renameat2 */
#include "backends/step/files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/os/groupdir.h"
#include "backends/step/tool.h"
#include "core/base/mem.h"

int
files_fail(const char *action, const char *path, struct err *err)
{
	return err_set(err, ERR_FAILED, "cannot %s %s: %s", action, path,
	    strerror(errno));
}

int
files_read(struct buf *out, const char *path, struct err *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC), rc = 0;
	char block[16384];
	ssize_t n;

	if (fd < 0)
		return files_fail("read", path, err);
	while (rc == 0 && (n = read(fd, block, sizeof block)) != 0) {
		if (n < 0)
			rc = files_fail("read", path, err);
		else if (buf_add(out, block, (size_t)n) != 0)
			rc = err_set(err, ERR_FAILED, "%s is too large", path);
	}
	close(fd);
	return rc;
}

/* NFS knows no RENAME_NOREPLACE. */
int
files_publish(const char *from, const char *to, bool replaces, struct err *err)
{
	struct stat st;

	if (renameat2(AT_FDCWD, from, AT_FDCWD, to,
		replaces ? 0 : RENAME_NOREPLACE) == 0 ||
	    (errno == EINVAL && lstat(to, &st) != 0 && rename(from, to) == 0))
		return 0;
	return files_fail("create", to, err);
}

int
files_sync(const char *path, struct err *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	int rc = fd >= 0 && fsync(fd) == 0 ? 0 : files_fail("write", path, err);

	spawn_close_fd(&fd);
	return rc;
}

int
files_write_with(const char *path, void (*put)(FILE *out, const void *arg),
    const void *arg, struct err *err)
{
	char *new = x_asprintf("%s.%ld", path, (long)getpid());
	int fd = open(new, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	FILE *out = fd >= 0 ? fdopen(fd, "w") : NULL;
	int rc;

	if (out != NULL) {
		groupdir_share_file(fd, new);
		put(out, arg);
	}
	if (out != NULL && fflush(out) == 0 && !ferror(out) && fsync(fd) == 0 &&
	    rename(new, path) == 0) {
		rc = files_sync(dirname(new), err);
	} else {
		rc = files_fail("write", path, err);
		unlink(new);
	}
	if (out != NULL)
		fclose(out);
	else
		spawn_close_fd(&fd);
	x_free(new);
	return rc;
}

struct bytes {
	const void *data;
	size_t n;
};

static void
put_bytes(FILE *out, const void *arg)
{
	const struct bytes *b = arg;

	if (b->n > 0)
		fwrite(b->data, 1, b->n, out);
}

int
files_write(const char *path, const void *data, size_t n, struct err *err)
{
	return files_write_with(path, put_bytes, &(struct bytes){ data, n },
	    err);
}

int
files_make_directories(const char *path, struct err *err)
{
	char *copy = x_asprintf("%s/", path);
	int rc = 0;

	for (char *s = strchr(copy + 1, '/'); rc == 0 && s != NULL;
	     s = strchr(s + 1, '/')) {
		*s = '\0';
		if (groupdir_make(copy) != 0 && errno != EEXIST)
			rc = files_fail("create", copy, err);
		*s = '/';
	}
	x_free(copy);
	return rc;
}

/* An unpacked guest has directories that even their owner may not enter. */
static int
remove_entry(int parent, const char *name, dev_t device)
{
	const struct dirent *e;
	struct stat st;
	DIR *dir;
	int fd;

	if (fstatat(parent, name, &st, AT_SYMLINK_NOFOLLOW) != 0)
		return errno == ENOENT ? 0 : -1;
	if (!S_ISDIR(st.st_mode))
		return unlinkat(parent, name, 0);
	if (parent != AT_FDCWD && st.st_dev != device)
		return -1;
	if ((st.st_mode & S_IRWXU) != S_IRWXU &&
	    fchmodat(parent, name, 0700, 0) != 0)
		return -1;
	fd = openat(parent, name,
	    O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0 || (dir = fdopendir(fd)) == NULL) {
		spawn_close_fd(&fd);
		return -1;
	}
	while ((e = readdir(dir)) != NULL)
		if (strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0)
			remove_entry(fd, e->d_name, st.st_dev);
	closedir(dir);
	return unlinkat(parent, name, AT_REMOVEDIR);
}

int
files_remove_tree(const char *path, struct err *err)
{
	return remove_entry(AT_FDCWD, path, 0) == 0 ?
	    0 :
	    files_fail("remove", path, err);
}

int
files_try_lock(const char *directory, enum files_lock_mode mode,
    struct err *err)
{
	int fd = open(directory, O_RDONLY | O_CLOEXEC);

	if (fd >= 0 &&
	    flock(fd, (mode == FILES_SHARED ? LOCK_SH : LOCK_EX) | LOCK_NB) ==
		0)
		return fd;
	if (errno == EWOULDBLOCK)
		err_set(err, ERR_REFUSED, "%s is locked", directory);
	else
		files_fail("lock", directory, err);
	spawn_close_fd(&fd);
	return -1;
}

int
files_lock(const char *directory, bool wait, struct err *err)
{
	struct err why;
	int fd;

	while ((fd = files_try_lock(directory, FILES_EXCLUSIVE, &why)) < 0 &&
	    wait && why.kind == ERR_REFUSED && tool_sleep(20, &why) == 0)
		continue;
	if (fd < 0 && err != NULL)
		*err = why;
	return fd;
}

/* Writes unpacked data, within the limits. */
#include "backends/source/spool.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/mem.h"

enum { HOLE = 4096, CHECK_BYTES = 16 << 20, CHECK_MS = 100 };

int
spool_check_size(int64_t bytes, struct err *err)
{
	if (bytes >= 0 && bytes <= SPOOL_BYTES_MAX)
		return 0;
	return err_set(err, ERR_FAILED,
	    "it unpacks to more than the limit of %d TiB",
	    (int)(SPOOL_BYTES_MAX >> 40));
}

int
spool_check_space(const char *path, struct err *err)
{
	struct statvfs fs;

	if (statvfs(path, &fs) != 0)
		return files_fail("read", path, err);
	/* Some FUSE file systems report no size. */
	if (fs.f_blocks == 0 ||
	    (uint64_t)fs.f_bavail * fs.f_frsize >> 20 >= SPOOL_RESERVE_MB)
		return 0;
	return err_set(err, ERR_FAILED,
	    "no space to unpack it: less than %d MiB is free at %s",
	    SPOOL_RESERVE_MB, path);
}

int
spool_check_result(const struct taskrun *t, const char *path, struct err *err)
{
	struct stat result, state;

	if (conf_self(t->conf) == CONF_NO_HOST || stat(path, &result) != 0 ||
	    stat(t->state, &state) != 0 || result.st_dev != state.st_dev ||
	    spool_check_space(path, NULL) == 0)
		return 0;
	return err_set(err, ERR_FAILED,
	    "the result would fill the system disk of %s. Name a path on "
	    "another of its disks, and add --there",
	    t->conf->hosts[conf_self(t->conf)].name);
}

int
spool_open(struct spool *s, const char *path, struct err *err)
{
	*s = (struct spool){ .path = path,
		.fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600),
		.unchecked = CHECK_BYTES };
	return s->fd >= 0 ? 0 : files_fail("create", path, err);
}

static int
write_all(struct spool *s, int64_t offset, const char *data, size_t n,
    struct err *err)
{
	s->unchecked += (int64_t)n;
	if (s->unchecked >= CHECK_BYTES) {
		s->unchecked = 0;
		if (spool_check_space(s->path, err) != 0)
			return -1;
	}
	for (size_t put = 0; put < n;) {
		ssize_t more =
		    pwrite(s->fd, data + put, n - put, offset + (int64_t)put);

		if (more < 0)
			return files_fail("write", s->path, err);
		put += (size_t)more;
	}
	return 0;
}

int
spool_write(struct spool *s, int64_t offset, const void *data, size_t n,
    struct err *err)
{
	const char *p = data;
	size_t start = 0, length;

	if (spool_check_size(offset, err) != 0 || tool_check_cancel(err) != 0)
		return -1;
	for (size_t at = 0; at < n; at += length) {
		length = HOLE - ((size_t)offset + at) % HOLE;
		length = length < n - at ? length : n - at;
		if (!mem_is_zero(p + at, length))
			continue;
		if (write_all(s, offset + (int64_t)start, p + start, at - start,
			err) != 0)
			return -1;
		start = at + length;
	}
	return write_all(s, offset + (int64_t)start, p + start, n - start, err);
}

int
spool_set_size(struct spool *s, int64_t bytes, struct err *err)
{
	if (spool_check_size(bytes, err) != 0)
		return -1;
	return ftruncate(s->fd, bytes) == 0 ? 0 :
					      files_fail("write", s->path, err);
}

void
spool_close(struct spool *s)
{
	spawn_close_fd(&s->fd);
}

/* The short stall limit only makes tool_finish return for the next check. */
int
spool_finish(struct tool *tool, const char *path, struct err *err)
{
	struct err why;

	tool->stall_ms = CHECK_MS;
	while (tool_finish(tool, NULL, &why) != 0) {
		if (why.kind != ERR_UNREACHABLE)
			return err_set(err, why.kind, "%s", why.msg);
		if (spool_check_space(path, err) != 0)
			return -1;
	}
	return 0;
}

int
spool_run(const char *const *argv, const char *path, struct err *err)
{
	struct tool tool;
	int rc = tool_start(&tool, argv[0], argv, SPAWN_PIPES, err);

	if (rc == 0)
		rc = spool_finish(&tool, path, err);
	tool_free(&tool);
	return rc;
}

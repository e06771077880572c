/* Raw files on the admin machine as ends of the mover. */
#define _GNU_SOURCE /* SEEK_DATA */

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/pool/disk.h"
#include "backends/step/files.h"
#include "core/base/mem.h"

struct file_source {
	struct source base;
	int fd;
};

struct file_sink {
	struct sink base;
	const char *path;
	int fd;
};

static ssize_t
source_read(struct source *s, int64_t *offset, void *data, size_t n,
    struct err *err)
{
	int fd = ((struct file_source *)(void *)s)->fd;
	off_t next = lseek(fd, *offset, SEEK_DATA);
	ssize_t got;

	if (next >= 0 || errno == ENXIO) /* ENXIO: a hole to the end */
		*offset = next >= 0 ? next : s->bytes;
	got = pread(fd, data, n, *offset);
	return got >= 0 ? got : files_fail("read", s->name, err);
}

static int
source_finish(struct source *s, char sum[CKSUM_TEXT], struct err *err)
{
	(void)s;
	(void)err;
	sum[0] = '\0';
	return 0;
}

static void
source_free(struct source *s)
{
	close(((struct file_source *)(void *)s)->fd);
	x_free(s);
}

struct source *
disk_file_source(const char *path, struct err *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	struct file_source *s;
	struct stat st;

	if (fd < 0 || fstat(fd, &st) != 0) {
		files_fail("read", path, err);
		spawn_close_fd(&fd);
		return NULL;
	}
	s = x_malloc(sizeof *s);
	*s = (struct file_source){ { path, st.st_size, source_read,
				       source_finish, source_free, false },
		fd };
	return &s->base;
}

static int
sink_write(struct sink *base, int64_t offset, const void *data, size_t n,
    struct err *err)
{
	const struct file_sink *s = (struct file_sink *)(void *)base;

	for (size_t put = 0; put < n;) {
		ssize_t more = pwrite(s->fd, (const char *)data + put, n - put,
		    offset + (int64_t)put);

		if (more < 0)
			return files_fail("write", s->path, err);
		put += (size_t)more;
	}
	return 0;
}

static int
sink_finish(struct sink *base, char sum[CKSUM_TEXT], struct err *err)
{
	const struct file_sink *s = (struct file_sink *)(void *)base;

	sum[0] = '\0';
	return fsync(s->fd) == 0 ? 0 : files_fail("write", s->path, err);
}

static void
sink_free(struct sink *s)
{
	close(((struct file_sink *)(void *)s)->fd);
	x_free(s);
}

struct sink *
disk_file_sink(const char *path, int64_t bytes, struct err *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	struct file_sink *s;

	if (fd < 0 || ftruncate(fd, bytes) != 0) {
		files_fail("create", path, err);
		spawn_close_fd(&fd);
		return NULL;
	}
	s = x_malloc(sizeof *s);
	*s = (struct file_sink){ { true, sink_write, sink_finish, sink_free },
		path, fd };
	return &s->base;
}

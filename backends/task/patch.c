/* Compares two sparse files, and sends only what differs. Holes that both have
 * are not read, so the time does not depend on the disk's size. The mover
 * cannot do this: it skips zeros, and here they may replace data. */
#define _GNU_SOURCE /* SEEK_DATA */

#include "backends/task/patch.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "backends/pool/disk.h"
#include "backends/step/files.h"
#include "backends/task/templates.h"
#include "core/base/mem.h"

enum { CHUNK = 64 << 10 }; /* the least that a thin pool copies on a write */

struct file {
	const char *path;
	int fd;
	int64_t bytes;
	char *block; /* MOVER_BLOCK bytes */
};

static int
open_file(struct file *f, struct err *err)
{
	f->block = x_malloc(MOVER_BLOCK);
	f->fd = open(f->path, O_RDONLY | O_CLOEXEC);
	f->bytes = f->fd >= 0 ? lseek(f->fd, 0, SEEK_END) : -1;
	return f->bytes >= 0 ? 0 : files_fail("read", f->path, err);
}

static void
close_file(struct file *f)
{
	spawn_close_fd(&f->fd);
	x_free(f->block);
}

/* The start of its first chunk with data from `at` on; INT64_MAX if none. */
static int64_t
next_data(const struct file *f, int64_t at)
{
	off_t next = lseek(f->fd, at, SEEK_DATA);

	if (next < 0)
		return errno == ENXIO ? INT64_MAX : at;
	return next / CHUNK * CHUNK;
}

static int
read_block(struct file *f, int64_t at, size_t n, struct err *err)
{
	size_t got = 0;

	while (got < n && at + (int64_t)got < f->bytes) {
		ssize_t more =
		    pread(f->fd, f->block + got, n - got, at + (int64_t)got);

		if (more < 0)
			return files_fail("read", f->path, err);
		if (more == 0)
			return err_set(err, ERR_FAILED,
			    "%s shrank while it was read", f->path);
		got += (size_t)more;
	}
	memset(f->block + got, 0, n - got);
	return 0;
}

/* The end of the run of chunks from `at` on that differ, or that do not. */
static size_t
run_end(const char *a, const char *b, size_t at, size_t n, bool differ)
{
	while (at < n) {
		size_t length = n - at < CHUNK ? n - at : CHUNK;

		if ((memcmp(a + at, b + at, length) != 0) != differ)
			break;
		at += length;
	}
	return at;
}

static int
send_block(struct sink *to, struct cksum_state *sum, const char *was,
    const char *now, int64_t offset, size_t n, struct err *err)
{
	for (size_t at = 0; (at = run_end(was, now, at, n, false)) < n;) {
		size_t end = run_end(was, now, at, n, true);

		if (to->write(to, offset + (int64_t)at, now + at, end - at,
			err) != 0)
			return -1;
		cksum_add(sum, now + at, end - at);
		at = end;
	}
	return 0;
}

static int
send_all(struct sink *to, struct cksum_state *sum, struct file *was,
    struct file *now, struct err *err)
{
	int64_t shown_ms = 0;

	for (int64_t at = 0;; at += MOVER_BLOCK) {
		int64_t in_was = next_data(was, at),
			in_now = next_data(now, at);
		size_t n = MOVER_BLOCK;

		at = in_was < in_now ? in_was : in_now;
		if (at >= now->bytes)
			return 0;
		if (now->bytes - at < MOVER_BLOCK)
			n = (size_t)(now->bytes - at);
		if (tool_check_cancel(err) != 0 ||
		    read_block(was, at, n, err) != 0 ||
		    read_block(now, at, n, err) != 0 ||
		    send_block(to, sum, was->block, now->block, at, n, err) !=
			0)
			return -1;
		mover_progress(&shown_ms, at, now->bytes);
	}
}

int
patch_write(struct sink *to, const char *base, const char *image,
    struct err *err)
{
	struct file was = { .path = base, .fd = -1 };
	struct file now = { .path = image, .fd = -1 };
	char sent[CKSUM_TEXT], stored[CKSUM_TEXT];
	struct cksum_state sum = { 0 };
	int rc = -1;

	if (open_file(&was, err) != 0 || open_file(&now, err) != 0 ||
	    send_all(to, &sum, &was, &now, err) != 0 ||
	    to->finish(to, stored, err) != 0)
		goto out;
	cksum_format(sent, &sum);
	rc = strcmp(sent, stored) == 0 ?
	    0 :
	    err_set(err, ERR_FAILED,
		"the changed blocks differ when they are read back");
out:
	close_file(&was);
	close_file(&now);
	return rc;
}

/* Writes to the raw volume `path`, which equals the root disk of `template`,
 * the blocks in which the task's image `file` differs from that. */
int
patch_step(struct taskrun *t, struct err *err)
{
	const struct disk d = { t->args.host, t->args.path, "raw" };
	const char *base = templates_disk(t, t->args.volume.template_name,
	    t->args.volume.template_id, err);
	const char *image =
	    base != NULL ? taskrun_path(t, t->args.file, err) : NULL;
	struct sink *to = image != NULL ? disk_sink(t, &d, err) : NULL;
	int rc = to != NULL ? patch_write(to, base, image, err) : -1;

	mover_free_sink(to);
	return rc;
}

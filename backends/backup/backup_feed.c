/* borg skips a file whose path, size and time are in its cache, and reuses its
 * chunks. So an unchanged segment is an empty sparse file with its old time.
 * Without that cache borg would store the zeros and succeed: it must report
 * each such file as unchanged, and no other. Only a few files exist at once. */
#include "backends/backup/backup_feed.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/backup/borglock.h"
#include "backends/pool/hostpair.h"
#include "backends/pool/mover.h"
#include "backends/pool/rangeread.h"
#include "backends/step/files.h"
#include "core/base/mem.h"

enum {
	/* borg reads its paths in blocks of 4096 characters. */
	WINDOW_BYTES = 12288,
	TICK_MS = 200,
	PATH_BYTES = 4200,
};

struct feeder {
	struct backup_feed *f;
	struct taskrun *t;
	const char *directory;
	struct tool borg;
	struct rangeread reader;
	char *data;
	size_t offered,
	    reported; /* files; the one after the segments is the end */
	int64_t began_ms, shown_ms, done, sent;
};

static void
path_of(char out[PATH_BYTES], const struct feeder *e, size_t index)
{
	snprintf(out, PATH_BYTES, "%s/%08zu", e->directory, index);
}

static int
borg_failed(const struct feeder *e, struct err *err)
{
	borg_explain(&e->borg, &e->f->repository->fault, err);
	return -1;
}

/* borg reports a file before it reads it, so the one before that can go. */
static int
take_reports(struct feeder *e, struct err *err)
{
	const struct segments *s = e->f->segments;
	char path[PATH_BYTES], status;

	while ((status = borg_take_status(&e->borg.errors)) != '\0') {
		size_t i = e->reported++;
		bool old = i < s->n && s->v[i].read_s != e->f->now_s;

		e->f->forgotten = old && (status == 'A' || status == 'M');
		if (e->f->forgotten)
			return err_set(err, ERR_FAILED,
			    "borg has lost its cache, or the last backup");
		if (i >= e->offered || strchr(old ? "U" : "AM", status) == NULL)
			return err_set(err, ERR_FAILED,
			    "borg reports the status %c for segment %zu",
			    status, i);
		if (i > 0) {
			path_of(path, e, i - 1);
			unlink(path);
		}
	}
	return 0;
}

static int
await_room(struct feeder *e, struct err *err)
{
	size_t window = WINDOW_BYTES / (strlen(e->directory) + 10) + 2;
	int64_t since = tool_now_ms();

	for (;;) {
		tool_hear(&e->borg);
		if (take_reports(e, err) != 0 ||
		    tool_check_stall(&e->borg, since, err) != 0)
			return -1;
		if (e->offered - e->reported < window)
			return 0;
		if (e->borg.child.err < 0) {
			if (tool_finish(&e->borg, NULL, err) == 0)
				tool_report(&e->borg, err);
			return borg_failed(e, err);
		}
		poll(&(struct pollfd){ e->borg.child.err, POLLIN, 0 }, 1,
		    TICK_MS);
	}
}

/* Zeros stay holes in the file. */
static int
fill(struct feeder *e, int fd, size_t index, struct err *err)
{
	struct segments *s = e->f->segments;
	int64_t start = (int64_t)index * s->bytes;
	struct cksum_state sum = { 0 };
	bool data = false;

	while ((int64_t)sum.bytes < segments_length(s, index)) {
		struct range piece;
		bool zeros;

		if (rangeread_next(&e->reader, &piece, e->data, &zeros, err) !=
		    0)
			return -1;
		e->done += piece.bytes;
		mover_progress(&e->shown_ms, e->done, ranges_bytes(e->f->read));
		if (zeros) {
			cksum_append(&sum,
			    &(struct cksum_state){ 0, (uint64_t)piece.bytes });
			continue;
		}
		data = true;
		e->sent += piece.bytes;
		cksum_add(&sum, e->data, (size_t)piece.bytes);
		errno = ENOSPC;
		if (pwrite(fd, e->data, (size_t)piece.bytes,
			piece.offset - start) != piece.bytes)
			return files_fail("write to", e->directory, err);
		if (mover_throttle(e->began_ms, e->sent,
			e->t->conf->backup_kb_s, err) != 0)
			return -1;
	}
	s->v[index] = (struct segment){ e->f->now_s, sum.crc, data };
	return 0;
}

/* borg does not cache its newest file, so that is an empty one at the end. */
static int
offer(struct feeder *e, bool changed, struct err *err)
{
	const struct segments *s = e->f->segments;
	size_t i = e->offered;
	char path[PATH_BYTES];
	struct timespec times[2] = { { 0, 0 }, { e->f->now_s + 1, 0 } };
	int fd, rc = 0;

	path_of(path, e, i);
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return files_fail("create", path, err);
	if (changed)
		rc = fill(e, fd, i, err);
	if (i < s->n)
		times[1].tv_sec = s->v[i].read_s;
	if (rc == 0 &&
	    (ftruncate(fd, i < s->n ? segments_length(s, i) : 0) != 0 ||
		futimens(fd, times) != 0))
		rc = files_fail("write", path, err);
	if (close(fd) != 0 && rc == 0)
		rc = files_fail("write", path, err);
	if (rc != 0)
		return -1;
	e->offered++;
	if (tool_write(&e->borg, path, strlen(path) + 1, err) != 0)
		return borg_failed(e, err);
	return 0;
}

static int
offer_all(struct feeder *e, struct err *err)
{
	const struct segments *s = e->f->segments;
	const struct ranges *read = e->f->read;
	size_t next = 0;

	while (e->offered <= s->n) {
		int64_t at = (int64_t)e->offered * s->bytes;

		while (next < read->n &&
		    read->v[next].offset + read->v[next].bytes <= at)
			next++;
		if (await_room(e, err) != 0 ||
		    offer(e, next < read->n && read->v[next].offset <= at,
			err) != 0)
			return -1;
	}
	return rangeread_finish(&e->reader, err);
}

static int
finish(struct feeder *e, struct err *err)
{
	int rc = tool_finish(&e->borg, NULL, err);

	e->f->stored = rc == 0;
	if (rc != 0)
		return borg_failed(e, err);
	if (take_reports(e, err) != 0)
		return -1;
	if (e->reported != e->offered)
		return err_set(err, ERR_FAILED,
		    "borg has reported %zu of %zu segments", e->reported,
		    e->offered);
	return 0;
}

/* Each disk has a cache of its own, which no other archive ages. */
static int
start(struct feeder *e, struct err *err)
{
	const char *const *words = hostpair_join(e->t,
	    TOOL_ARGV("create", "--paths-from-stdin", "--paths-delimiter=\\0",
		"--files-cache=mtime,size", "--sparse", "--list", "--noflags",
		"--noacls", "--noxattrs", "--numeric-ids", e->f->archive),
	    e->f->options);
	int rc;

	if (files_remove_tree(e->directory, err) != 0 ||
	    files_make_directories(e->directory, err) != 0)
		return -1;
	setenv("BORG_FILES_CACHE_SUFFIX", e->t->args.backup.vdev, 1);
	rc = borg_start(&e->borg, borglock_host_borg(e->t), words, err);
	unsetenv("BORG_FILES_CACHE_SUFFIX");
	e->borg.stall_ms = BORG_CREATE_MS;
	if (rc != 0)
		return -1;
	return rangeread_open(&e->reader, e->t, e->t->args.host,
	    e->t->args.path, e->f->read, err);
}

int
backup_feed(struct backup_feed *f, struct err *err)
{
	struct taskrun *t = f->repository->t;
	struct feeder e = { .f = f,
		.t = t,
		.directory =
		    repository_cache_file(f->repository, t->args.backup.vdev),
		.borg = TOOL_NONE,
		.reader.tool = TOOL_NONE,
		.data = x_calloc(1, RANGEREAD_PIECE),
		.began_ms = tool_now_ms() };
	int rc = -1;

	f->forgotten = f->stored = false;
	if (start(&e, err) == 0 && offer_all(&e, err) == 0)
		rc = finish(&e, err);
	rangeread_close(&e.reader);
	tool_free(&e.borg);
	files_remove_tree(e.directory, NULL);
	x_free(e.data);
	return rc;
}

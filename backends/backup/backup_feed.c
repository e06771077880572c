/* borg skips a file whose path, size and time are in its cache, and reuses its
 * chunks. So an unchanged segment is an empty sparse file with its old time.
 * Without that cache borg would store the zeros and succeed: it must report
 * each such file as unchanged, and no other. The files that wait for borg have
 * at most SPOOL_BYTES of data; it reads one more, and we fill another.
 *
 * A file costs borg as much as 50 chunks do, so segments of zeros share one.
 * That really has its content, and needs no cache. */
#include "backends/backup/backup_feed.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/pool/hostpair.h"
#include "backends/pool/mover.h"
#include "backends/pool/rangeread.h"
#include "backends/repository/borglock.h"
#include "backends/repository/borgversion.h"
#include "backends/step/files.h"
#include "core/base/mem.h"

enum {
	BLOCK_CHARACTERS = 4096, /* in which borg reads its paths */
	WINDOW_BYTES = 3 * BLOCK_CHARACTERS,
	SPOOL_BYTES = 16 << 20,
	TICK_MS = 200,
	PATH_BYTES = 4200,
	ZEROS_TIME_S = 1,
};

enum kind { FILE_NEW, FILE_OLD, FILE_ZEROS };

/* The statuses that borg may report. */
static const char *const statuses[] = {
	[FILE_NEW] = "AM", [FILE_OLD] = "U", [FILE_ZEROS] = "AMU"
};

struct file {
	enum kind kind;
	size_t first; /* its segment; the one after the last is the end */
	int64_t bytes, time_s;
};

struct feeder {
	struct backup_feed *f;
	struct taskrun *t;
	const char *directory;
	struct tool borg;
	struct rangeread reader;
	char *data;
	struct file *ring;        /* the last window + 1 that were offered */
	size_t window;            /* the most that wait for borg's report */
	size_t offered, reported; /* files */
	int64_t spooled;          /* the bytes of new files that wait */
	long version;             /* of borg; 0 until it is needed */
	bool is_path_begun;       /* borg has the next path's directory */
	struct file zeros;        /* not yet offered, if it has bytes */
	int64_t began_ms, shown_ms, total, done, sent;
};

static void
path_of(char out[PATH_BYTES], const struct feeder *e, const struct file *file)
{
	snprintf(out, PATH_BYTES, "%s/%0*zu%s", e->directory, SEGMENTS_DIGITS,
	    file->first, file->kind == FILE_ZEROS ? "." SEGMENTS_ZEROS : "");
}

static struct file *
offered_file(const struct feeder *e, size_t number)
{
	return &e->ring[number % (e->window + 1)];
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
	char path[PATH_BYTES], status;

	while ((status = borg_take_status(&e->borg.errors)) != '\0') {
		size_t i = e->reported++;
		const struct file *file = offered_file(e, i);

		e->f->forgotten = i < e->offered && file->kind == FILE_OLD &&
		    strchr(statuses[FILE_NEW], status) != NULL;
		if (e->f->forgotten)
			return err_set(err, ERR_FAILED,
			    "borg has lost its cache, or the store has lost "
			    "the previous backup");
		if (i >= e->offered ||
		    strchr(statuses[file->kind], status) == NULL)
			return err_set(err, ERR_FAILED,
			    "borg did not store segment %zu of the disk as "
			    "expected: its file list has the status %c",
			    file->first, status);
		if (file->kind == FILE_NEW)
			e->spooled -= file->bytes;
		if (i > 0) {
			path_of(path, e, offered_file(e, i - 1));
			unlink(path);
		}
	}
	return 0;
}

/* Whether to wait until borg has taken data. Before 1.2.2, it does not
 * normalise paths, so only the window can bound the files. */
static bool
is_spool_full(struct feeder *e)
{
	struct err ignored;

	if (e->spooled < SPOOL_BYTES)
		return false;
	if (e->version == 0)
		e->version = borgversion_ask(&ignored);
	return e->version >= BORGVERSION(1, 2, 2);
}

/* borg sees no path until its block is full. So this begins the next path, with
 * a block of slashes, which borg reads as one. */
static int
flush_paths(struct feeder *e, struct err *err)
{
	char slashes[BLOCK_CHARACTERS];

	memset(slashes, '/', sizeof slashes);
	e->is_path_begun = true;
	if (tool_write(&e->borg, e->directory, strlen(e->directory), err) !=
		0 ||
	    tool_write(&e->borg, slashes, sizeof slashes, err) != 0)
		return borg_failed(e, err);
	return 0;
}

static int
await_room(struct feeder *e, struct err *err)
{
	int64_t since = tool_now_ms();

	for (;;) {
		tool_hear(&e->borg);
		if (take_reports(e, err) != 0 ||
		    tool_check_stall(&e->borg, since, err) != 0)
			return -1;
		if (e->offered - e->reported < e->window && !is_spool_full(e))
			return 0;
		if (is_spool_full(e) && !e->is_path_begun) {
			if (flush_paths(e, err) != 0)
				return -1;
			continue;
		}
		if (e->borg.child.err < 0) {
			if (tool_finish(&e->borg, NULL, err) == 0)
				tool_report(&e->borg, err);
			return borg_failed(e, err);
		}
		poll(&(struct pollfd){ e->borg.child.err, POLLIN, 0 }, 1,
		    TICK_MS);
	}
}

static int
write_piece(const struct feeder *e, const struct file *file, struct range part,
    struct err *err)
{
	char path[PATH_BYTES];
	int fd, rc = 0;

	path_of(path, e, file);
	fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd < 0)
		return files_fail("create", path, err);
	errno = ENOSPC;
	if (pwrite(fd, e->data, (size_t)part.bytes, part.offset) != part.bytes)
		rc = files_fail("write to", e->directory, err);
	if (close(fd) != 0 && rc == 0)
		rc = files_fail("write", path, err);
	return rc;
}

/* Reads a segment. Zeros stay holes, and only data creates its file. */
static int
fill(struct feeder *e, const struct file *file, struct err *err)
{
	struct cksum_state sum = { 0 };
	bool data = false;

	while ((int64_t)sum.bytes < file->bytes) {
		struct range piece;
		bool zeros;

		if (rangeread_next(&e->reader, &piece, e->data, &zeros, err) !=
		    0)
			return -1;
		e->done += piece.bytes;
		mover_progress(&e->shown_ms, e->done, e->total);
		if (zeros) {
			cksum_append(&sum,
			    &(struct cksum_state){ 0, (uint64_t)piece.bytes });
			continue;
		}
		data = true;
		e->sent += piece.bytes;
		if (write_piece(e, file,
			(struct range){ (int64_t)sum.bytes, piece.bytes },
			err) != 0 ||
		    mover_throttle(e->began_ms, e->sent,
			e->t->conf->backup_kb_s, err) != 0)
			return -1;
		cksum_add(&sum, e->data, (size_t)piece.bytes);
	}
	e->f->segments->v[file->first] =
	    (struct segment){ e->f->now_s, sum.crc, data };
	return 0;
}

/* Gives the file its size and time, and borg its path. */
static int
offer(struct feeder *e, struct file file, struct err *err)
{
	const struct timespec times[2] = { { 0, 0 }, { file.time_s, 0 } };
	char path[PATH_BYTES];
	const char *rest;
	int fd, rc = 0;

	if (await_room(e, err) != 0)
		return -1;
	path_of(path, e, &file);
	fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd < 0)
		return files_fail("create", path, err);
	if (ftruncate(fd, file.bytes) != 0 || futimens(fd, times) != 0)
		rc = files_fail("write", path, err);
	if (close(fd) != 0 && rc == 0)
		rc = files_fail("write", path, err);
	if (rc != 0)
		return -1;
	*offered_file(e, e->offered++) = file;
	if (file.kind == FILE_NEW)
		e->spooled += file.bytes;
	rest = e->is_path_begun ? path + strlen(e->directory) : path;
	e->is_path_begun = false;
	if (tool_write(&e->borg, rest, strlen(rest) + 1, err) != 0)
		return borg_failed(e, err);
	return 0;
}

static int
offer_zeros(struct feeder *e, struct err *err)
{
	const struct file zeros = e->zeros;

	e->zeros.bytes = 0;
	return zeros.bytes > 0 ? offer(e, zeros, err) : 0;
}

/* A run ends at each multiple of SEGMENTS_RUN, so that a write changes no other
 * run. */
static int
add_segment(struct feeder *e, size_t i, bool is_read, struct err *err)
{
	const struct segments *s = e->f->segments;
	struct file file = { is_read ? FILE_NEW : FILE_OLD, i,
		segments_length(s, i), 0 };
	bool is_zeros;

	if (is_read && fill(e, &file, err) != 0)
		return -1;
	file.time_s = s->v[i].read_s;
	is_zeros = i > 0 && !s->v[i].data;
	if ((!is_zeros || i % SEGMENTS_RUN == 0) && offer_zeros(e, err) != 0)
		return -1;
	if (!is_zeros)
		return offer(e, file, err);
	if (e->zeros.bytes == 0)
		e->zeros = (struct file){ FILE_ZEROS, i, 0, ZEROS_TIME_S };
	e->zeros.bytes += file.bytes;
	return 0;
}

/* borg does not cache its newest file, so that is an empty one at the end. */
static int
offer_all(struct feeder *e, struct err *err)
{
	const struct segments *s = e->f->segments;
	const struct ranges *read = e->f->read;
	const struct file end = { FILE_NEW, s->n, 0, e->f->now_s + 1 };
	size_t next = 0;

	for (size_t i = 0; i < s->n; i++) {
		int64_t at = (int64_t)i * s->bytes;

		while (next < read->n &&
		    read->v[next].offset + read->v[next].bytes <= at)
			next++;
		if (add_segment(e, i,
			next < read->n && read->v[next].offset <= at, err) != 0)
			return -1;
	}
	if (offer_zeros(e, err) != 0 || offer(e, end, err) != 0)
		return -1;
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
		    "borg has reported %zu of %zu files", e->reported,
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
		.began_ms = tool_now_ms(),
		.total = ranges_bytes(f->read) };
	int rc = -1;

	f->forgotten = f->stored = false;
	e.window = WINDOW_BYTES / (strlen(e.directory) + 10) + 2;
	e.ring = x_calloc(e.window + 1, sizeof *e.ring);
	if (start(&e, err) == 0 && offer_all(&e, err) == 0)
		rc = finish(&e, err);
	rangeread_close(&e.reader);
	tool_free(&e.borg);
	files_remove_tree(e.directory, NULL);
	x_free(e.data);
	x_free(e.ring);
	return rc;
}

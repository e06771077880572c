/* Chunks, as two of borg's debug commands show them. CRCs can be joined, so one
 * pass over a repository gives the checksum of every disk in it. borg promises
 * no format here: where a sum differs, the caller must read that disk. */
#define _GNU_SOURCE
#include "backends/backup/borg_chunks.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/pool/mover.h"
#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum {
	ID_DIGITS = 64,
	FILE_NAME = 128,
	LINE_BYTES = 1 << 20,
	BLOCK_BYTES = 64 << 10,
	/* borg waits when its pipe is full. That limits the waiting files to
	 * about a hundred. */
	PIPE_BYTES = 4096,
};

typedef int line_reader(void *arg, const char *line, struct err *err);

/* Passes each line of borg's output on, and waits for its end. */
static int
read_lines(struct tool *borg, line_reader *take, void *arg, struct err *err)
{
	struct buf text = BUF_INIT(LINE_BYTES);
	char block[PIPE_BYTES];
	ssize_t n = 0;
	int rc = 0;

	while (rc == 0 &&
	    (n = tool_read_some(borg, block, sizeof block, err)) > 0) {
		char *line, *end;

		buf_add(&text, block, (size_t)n);
		rc = buf_check(&text, "a line from borg", err);
		for (line = text.p;
		     rc == 0 && (end = strchr(line, '\n')) != NULL;
		     line = end + 1) {
			*end = '\0';
			rc = take(arg, line, err);
		}
		buf_drop(&text, (size_t)(line - text.p));
	}
	buf_free(&text);
	return rc != 0 || n < 0 ? -1 : tool_finish(borg, NULL, err);
}

static uint64_t
key_of(const char *id)
{
	return hash_more(HASH_START, id, strnlen(id, ID_DIGITS));
}

/* --- Of an archive --- */

static void
take_id(struct borg_chunks_parser *p, const char *line)
{
	const char *digits = str_after(line, "\"\\u007f");
	uint64_t key = key_of(digits != NULL ? digits : line);
	struct borg_chunks *c = p->out;

	if (p->list == CHUNKS_PRESENT) {
		*X_APPEND(c->v, c->n, c->cap) =
		    (struct borg_chunk){ .key = key };
	} else if (p->compared < c->n) {
		c->v[p->compared].is_lost = c->v[p->compared].key != key;
		p->compared++;
	}
}

/* It is JSON with one value on each line, and too large to parse whole. A file
 * has "chunks": [[ID, SIZE, ...], ...]. After a repair, its former list follows
 * as "chunks_healthy". */
void
borg_chunks_parse_line(struct borg_chunks_parser *p, const char *line)
{
	line += strspn(line, " ");
	if (p->list == CHUNKS_NONE) {
		if (str_same(line, "\"chunks\": [")) {
			p->list = CHUNKS_PRESENT;
			p->compared = p->out->n;
		} else if (str_same(line, "\"chunks_healthy\": [")) {
			p->list = CHUNKS_HEALTHY;
		}
		return;
	}
	switch (p->field) {
	case CHUNK_BETWEEN:
		if (line[0] == '[')
			p->field = CHUNK_ID;
		else
			p->list = CHUNKS_NONE;
		break;
	case CHUNK_ID:
		take_id(p, line);
		p->field = CHUNK_SIZE;
		break;
	case CHUNK_SIZE:
		if (p->list == CHUNKS_PRESENT)
			p->out->v[p->out->n - 1].bytes =
			    (uint32_t)strtoul(line, NULL, 10);
		p->field = CHUNK_REST;
		break;
	case CHUNK_REST:
		if (line[0] == ']')
			p->field = CHUNK_BETWEEN;
		break;
	}
}

static int
take_archive_line(void *parser, const char *line, struct err *err)
{
	(void)err;
	borg_chunks_parse_line(parser, line);
	return 0;
}

int
borg_chunks_of_archive(struct borg_chunks *c, struct repository *r,
    const char *archive, struct err *err)
{
	struct borg_chunks_parser parser = { .out = c };
	struct tool borg;
	int rc = borg_start(&borg, r->host_borg,
	    TOOL_ARGV("debug", "dump-archive", archive, "-"), err);

	borg.stall_ms = BORG_CREATE_MS;
	if (rc == 0)
		rc = read_lines(&borg, take_archive_line, &parser, err);
	borg_explain(&borg, &r->fault, err);
	tool_free(&borg);
	return rc;
}

int64_t
borg_chunks_lost_bytes(const struct borg_chunks *archive)
{
	int64_t bytes = 0;

	for (size_t i = 0; i < archive->n; i++)
		if (archive->v[i].is_lost)
			bytes += archive->v[i].bytes;
	return bytes;
}

/* --- Of the repository --- */

struct dump {
	struct borg_chunks *all;
	int directory;
	char
	    file[FILE_NAME]; /* "NUMBER_ID.obj", which borg is writing; or "" */
	int64_t bytes, estimate, shown_ms;
};

static int
take_file(struct dump *d, struct err *err)
{
	int fd = openat(d->directory, d->file, O_RDONLY | O_CLOEXEC);
	struct cksum_state sum = { 0 };
	char block[BLOCK_BYTES];
	ssize_t n = -1;

	while (fd >= 0 && (n = read(fd, block, sizeof block)) > 0)
		cksum_add(&sum, block, (size_t)n);
	spawn_close_fd(&fd);
	if (n < 0 || unlinkat(d->directory, d->file, 0) != 0)
		return files_fail("read", d->file, err);
	*X_APPEND(d->all->v, d->all->n, d->all->cap) = (struct borg_chunk){
		.key = key_of(d->file + strcspn(d->file, "_") + 1),
		.bytes = (uint32_t)sum.bytes,
		.crc = sum.crc,
	};
	d->bytes += (int64_t)sum.bytes;
	mover_progress(&d->shown_ms, d->bytes, d->estimate);
	return 0;
}

/* borg names a file before it writes it, and ends with a line of its own. */
static int
take_dump_line(void *arg, const char *line, struct err *err)
{
	const char *file = str_after(line, "Dumping ");
	struct dump *d = arg;

	if (strchr(d->file, '_') != NULL && take_file(d, err) != 0)
		return -1;
	snprintf(d->file, sizeof d->file, "%s",
	    file != NULL ? str_base_name(file) : "");
	return 0;
}

/* borg writes into its working directory. */
static int
start_dump(struct tool *borg, const struct repository *r, int directory,
    struct err *err)
{
	int back = open(".", O_PATH | O_CLOEXEC), rc;

	if (fchdir(directory) != 0) {
		spawn_close_fd(&back);
		return files_fail("work in", r->cache, err);
	}
	setenv("PYTHONUNBUFFERED", "1", 1);
	rc = borg_start(borg, r->host_borg,
	    TOOL_ARGV("debug", "dump-repo-objs", r->location), err);
	unsetenv("PYTHONUNBUFFERED");
	if (fchdir(back) != 0 && chdir("/") != 0)
		rc = files_fail("leave", r->cache, err);
	spawn_close_fd(&back);
	borg->stall_ms = BORG_CREATE_MS;
	if (rc == 0)
		fcntl(borg->child.out, F_SETPIPE_SZ, PIPE_BYTES);
	return rc;
}

static int
by_key(const void *x, const void *y)
{
	const struct borg_chunk *a = x, *b = y;

	return (a->key > b->key) - (a->key < b->key);
}

int
borg_chunks_read_all(struct borg_chunks *all, struct repository *r,
    struct err *err)
{
	const char *path = repository_cache_file(r, "chunks.tmp");
	struct dump d = { .all = all };
	struct tool borg = TOOL_NONE;
	int rc;

	if (files_remove_tree(path, err) != 0 ||
	    files_make_directories(path, err) != 0)
		return -1;
	if (r->nbackups > 0)
		d.estimate = (int64_t)(1024 *
		    strtoull(r->backups[r->nbackups - 1].kb, NULL, 10));
	d.directory = open(path, O_RDONLY | O_CLOEXEC);
	rc = start_dump(&borg, r, d.directory, err);
	if (rc == 0)
		rc = read_lines(&borg, take_dump_line, &d, err);
	borg_explain(&borg, &r->fault, err);
	tool_free(&borg);
	spawn_close_fd(&d.directory);
	files_remove_tree(path, NULL);
	if (rc != 0)
		return -1;
	if (all->n == 0)
		return err_set(err, ERR_FAILED, "borg has read no chunk");
	qsort(all->v, all->n, sizeof *all->v, by_key);
	return 0;
}

bool
borg_chunks_sum(struct cksum_state *sum, const struct borg_chunks *archive,
    const struct borg_chunks *all)
{
	*sum = (struct cksum_state){ 0 };
	for (size_t i = 0; i < archive->n; i++) {
		const struct borg_chunk *c = bsearch(&archive->v[i], all->v,
		    all->n, sizeof *all->v, by_key);

		if (c == NULL)
			return false;
		cksum_append(sum, &(struct cksum_state){ c->crc, c->bytes });
	}
	return true;
}

void
borg_chunks_free(struct borg_chunks *c)
{
	x_free(c->v);
	*c = (struct borg_chunks){ 0 };
}

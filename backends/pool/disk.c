/* Disks on hosts as ends of the mover. A raw disk is read by host_data.sh, and
 * written by copy.pl; any other format goes through disk_nbd.c. */
#include "backends/pool/disk.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/pool/disk_nbd.h"
#include "backends/pool/hostcall.h"
#include "backends/pool/iscsi.h"
#include "core/base/mem.h"

/* A host packs what it reads, so that zeros do not cross the network. Each
 * piece begins with a letter: z stands for PIECE zeros; after w follow PIECE
 * bytes, or the last ones; after r follows all the rest. */
enum { PIECE = 256 << 10 };

extern const char copy_pl[];

struct reader {
	struct source base;
	struct tool tool;
	struct disk_piece piece;
};

struct writer {
	struct sink base;
	struct tool tool;
	int64_t bytes;
};

/* op: an operation that answers with the disk's size. */
static int64_t
ask_size(struct taskrun *t, const char *op, const struct disk *d,
    struct err *err)
{
	const char *answer =
	    hostcall(t, d->host, TOOL_ARGV(op, d->path, d->format), err);
	long long bytes;
	char *end;

	if (answer == NULL)
		return -1;
	bytes = strtoll(answer, &end, 10);
	if (*end == '\0' && bytes > 0 && bytes < INT64_C(1) << 60)
		return bytes;
	return err_set(err, ERR_FAILED, "cannot determine the size of %s",
	    d->path);
}

int64_t
disk_size(struct taskrun *t, const struct disk *d, struct err *err)
{
	return ask_size(t, "size_of", d, err);
}

int
disk_check_readable(struct taskrun *t, const struct disk *d, struct err *err)
{
	return ask_size(t, "probe", d, err) < 0 ? -1 : 0;
}

int
disk_check_idle(struct taskrun *t, const struct disk *d, struct err *err)
{
	const char *vm = iscsi_vm(t, d->path);

	return hostcall(t, d->host,
		   vm != NULL ? TOOL_ARGV("iscsi_idle", vm) :
				TOOL_ARGV("idle", d->path),
		   err) != NULL ?
	    0 :
	    -1;
}

static int
read_sum(char sum[CKSUM_TEXT], const char *text, const char *path,
    struct err *err)
{
	size_t n = text != NULL ? strspn(text, "0123456789 ") : 0;

	if (n < 3 || n >= CKSUM_TEXT)
		return err_set(err, ERR_FAILED,
		    "the host reported no checksum of %s", path);
	snprintf(sum, CKSUM_TEXT, "%.*s", (int)n, text);
	return 0;
}

/* The last line that is neither ours nor borg's. */
static const char *
find_complaint(const char *errors)
{
	const char *found = "the reader failed";

	for (; *errors != '\0'; errors += strspn(errors, "\n")) {
		if (*errors != '{' && strncmp(errors, "xendeck-", 8) != 0)
			found = errors;
		errors += strcspn(errors, "\n");
	}
	return found;
}

int
disk_find_sum(char sum[CKSUM_TEXT], const char *errors, const char *path,
    struct err *err)
{
	static const char label[] = "xendeck-sum: ";
	const char *line;

	errors = errors != NULL ? errors : "";
	if (strstr(errors, "xendeck-read: ok") == NULL) {
		line = find_complaint(errors);
		return err_set(err, ERR_FAILED, "cannot read %s: %.*s", path,
		    (int)strcspn(line, "\n"), line);
	}
	line = strstr(errors, label);
	return read_sum(sum, line != NULL ? line + strlen(label) : NULL, path,
	    err);
}

ssize_t
disk_unpack(struct disk_piece *p, struct tool *from, char *data, size_t n,
    struct err *err)
{
	ssize_t got;

	if (p->left == 0) {
		if ((got = tool_read(from, &p->letter, 1, err)) <= 0)
			return got;
		p->left = p->letter == 'r' ? UINT64_MAX : PIECE;
	}
	n = n < p->left ? n : (size_t)p->left;
	p->left -= n;
	if (p->letter == 'w' || p->letter == 'r')
		return tool_read(from, data, n, err);
	if (p->letter != 'z')
		return err_set(err, ERR_FAILED, "the stream from %s is damaged",
		    from->name);
	memset(data, 0, n);
	return (ssize_t)n;
}

static ssize_t
reader_read(struct source *s, int64_t *offset, void *data, size_t n,
    struct err *err)
{
	struct reader *r = (struct reader *)(void *)s;
	ssize_t more = 0;
	size_t got = 0;

	(void)offset;
	while (got < n &&
	    (more = disk_unpack(&r->piece, &r->tool, (char *)data + got,
		 n - got, err)) > 0)
		got += (size_t)more;
	return more < 0 ? -1 : (ssize_t)got;
}

static int
reader_finish(struct source *s, char sum[CKSUM_TEXT], struct err *err)
{
	struct tool *tool = &((struct reader *)(void *)s)->tool;

	if (tool_finish(tool, NULL, err) != 0)
		return -1;
	return disk_find_sum(sum, tool->errors.p, s->name, err);
}

static void
reader_free(struct source *s)
{
	tool_free(&((struct reader *)(void *)s)->tool);
	x_free(s);
}

struct source *
disk_source(struct taskrun *t, const struct disk *d, struct err *err)
{
	struct reader *r;
	int64_t bytes;

	if (strcmp(d->format, "raw") != 0)
		return disk_nbd_source(t, d, err);
	if ((bytes = disk_size(t, d, err)) < 0)
		return NULL;
	r = x_calloc(1, sizeof *r);
	r->base = (struct source){ d->path, bytes, reader_read, reader_finish,
		reader_free, false };
	if (hostcall_start(&r->tool, t, d->host,
		TOOL_ARGV("read", d->path, "packed"), SPAWN_PIPES, err) == 0) {
		mover_widen(r->tool.child.out);
		return &r->base;
	}
	reader_free(&r->base);
	return NULL;
}

static int
writer_write(struct sink *s, int64_t offset, const void *data, size_t n,
    struct err *err)
{
	struct writer *w = (struct writer *)(void *)s;
	char head[48];

	snprintf(head, sizeof head, "%" PRId64 " %zu\n", offset, n);
	w->bytes += (int64_t)n;
	if (tool_write(&w->tool, head, strlen(head), err) != 0)
		return -1;
	return tool_write(&w->tool, data, n, err);
}

/* The host reads the range back, in silence. */
int
disk_sink_discard(struct sink *s, int64_t offset, int64_t bytes,
    struct err *err)
{
	struct writer *w = (struct writer *)(void *)s;
	char line[48];

	snprintf(line, sizeof line, "%" PRId64 " %" PRId64 " free\n", offset,
	    bytes);
	w->tool.stall_ms += bytes / HOSTCALL_BYTES_MS;
	return tool_write(&w->tool, line, strlen(line), err);
}

static int
writer_finish(struct sink *s, char sum[CKSUM_TEXT], struct err *err)
{
	struct writer *w = (struct writer *)(void *)s;
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc;

	w->tool.stall_ms += w->bytes / HOSTCALL_BYTES_MS;
	rc = tool_talk(&w->tool, "end\n", &out, err);
	if (rc == 0)
		rc = read_sum(sum, out.p, "the copy", err);
	buf_free(&out);
	return rc;
}

static void
writer_free(struct sink *s)
{
	tool_free(&((struct writer *)(void *)s)->tool);
	x_free(s);
}

struct sink *
disk_sink(struct taskrun *t, const struct disk *d, struct err *err)
{
	struct writer *w;

	if (strcmp(d->format, "raw") != 0)
		return disk_nbd_sink(t, d, err);
	w = x_calloc(1, sizeof *w);
	w->base =
	    (struct sink){ true, writer_write, writer_finish, writer_free };
	if (hostcall_start(&w->tool, t, d->host,
		TOOL_ARGV("write", d->path, copy_pl), SPAWN_PIPES, err) == 0) {
		mover_widen(w->tool.child.in);
		return &w->base;
	}
	writer_free(&w->base);
	return NULL;
}

int
disk_copy_on_host(struct taskrun *t, const struct disk *from, const char *to,
    struct err *err)
{
	char read[CKSUM_TEXT], written[CKSUM_TEXT];
	int64_t bytes = disk_size(t, from, err);
	struct tool tool;
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc;

	if (bytes < 0)
		return -1;
	rc = hostcall_start(&tool, t, from->host,
	    TOOL_ARGV("copy", from->path, to,
		taskrun_text(t, "%" PRId64, bytes), copy_pl),
	    SPAWN_PIPES, err);
	tool.stall_ms += 2 * bytes / HOSTCALL_BYTES_MS;
	if (rc != 0 || tool_finish(&tool, &out, err) != 0 ||
	    disk_find_sum(read, tool.errors.p, from->path, err) != 0 ||
	    read_sum(written, out.p, to, err) != 0)
		rc = -1;
	else if (strcmp(read, written) != 0)
		rc = err_set(err, ERR_FAILED,
		    "the copy of %s differs from it when it is read back",
		    from->path);
	tool_free(&tool);
	buf_free(&out);
	return rc;
}

int
disk_fetch(struct taskrun *t, const struct disk *d, const char *file,
    struct err *err)
{
	struct mover m = { 0 };
	struct source *from = disk_check_idle(t, d, err) == 0 ?
	    disk_thin_source(t, d, err) :
	    NULL;
	struct sink *to =
	    from != NULL ? disk_file_sink(file, from->bytes, err) : NULL;
	int rc = to != NULL ? mover_copy(&m, from, to, err) : -1;

	mover_free_sink(to);
	mover_free_source(from);
	return rc != 0 ? -1 : disk_check_idle(t, d, err);
}

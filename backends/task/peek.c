/* Reads only the blocks of a disk that lead to some paths. debugfs names the
 * blocks that it can reach in the image so far. Those are fetched, and it is
 * asked again, until it names no new one. No host parses the guest's data. */
#include "backends/task/peek.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/guestedit/guestdisk.h"
#include "backends/os/memfile.h"
#include "backends/pool/hostcall.h"
#include "backends/ssh/sshkey.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum {
	CHUNK = 64 << 10,
	HEAD = 1 << 20,       /* it has the group descriptors of 2 TiB */
	RANGES_MAX = 256,     /* that a guest can make it fetch */
	LISTING_MAX = 1 << 20 /* of debugfs */
};

struct peeking {
	struct taskrun *t;
	const struct disk *d;
	const struct peek *p;
	int64_t bytes;
	struct source *nbd; /* NULL for a raw disk */
	struct {
		int64_t from, to;
	} fetched[RANGES_MAX];
	size_t n;
};

/* These two return n bytes, to be freed; or NULL and why. */

static void *
read_raw(const struct peeking *k, int64_t at, size_t n, struct err *err)
{
	const char *text = hostcall(k->t, k->d->host,
	    TOOL_ARGV("range", k->d->path, taskrun_decimal(k->t, at),
		taskrun_decimal(k->t, (int64_t)n)),
	    err);
	uint8_t *data;
	size_t got;

	if (text == NULL)
		return NULL;
	data = sshkey_base64_decode(text, strlen(text), &got);
	if (data != NULL && got == n)
		return data;
	x_free(data);
	err_set(err, ERR_FAILED, "cannot read %s", k->d->path);
	return NULL;
}

static void *
read_image(const struct peeking *k, int64_t at, size_t n, struct err *err)
{
	void *data = x_malloc(n);

	if (k->nbd->read(k->nbd, &at, data, n, err) >= 0)
		return data;
	x_free(data);
	return NULL;
}

/* Fetches the chunks around that range, unless the image has it already. */
static int
fetch(struct peeking *k, int64_t at, int64_t length, struct err *err)
{
	const int64_t from = at > 0 ? at / CHUNK * CHUNK : 0;
	const int64_t end = (at + length + CHUNK - 1) / CHUNK * CHUNK;
	const int64_t to = end < k->bytes ? end : k->bytes;
	const size_t n = (size_t)(to - from);
	void *data;
	int rc = 0;

	for (size_t i = 0; i < k->n; i++)
		if (k->fetched[i].from <= from && to <= k->fetched[i].to)
			return 0;
	if (from >= to || k->n == RANGES_MAX)
		return err_set(err, ERR_FAILED,
		    "the guest's directories are damaged, or too large");
	data = k->nbd != NULL ? read_image(k, from, n, err) :
				read_raw(k, from, n, err);
	if (data == NULL)
		return -1;
	if (pwrite(k->p->fd, data, n, from) != (ssize_t)n)
		rc = files_fail("write", k->p->image, err);
	x_free(data);
	k->fetched[k->n].from = from;
	k->fetched[k->n++].to = to;
	return rc;
}

/* Takes debugfs's output, of which the second and the fourth line name blocks:
 *
 *	debugfs: imap /etc
 *		located at block 35, offset 0x0100
 *	debugfs: blocks /etc
 *	1291 8203 8204
 */
static int
fetch_named(struct peeking *k, char *lines, int64_t start, int64_t block_bytes,
    struct err *err)
{
	char *rest, *end;

	for (const char *at = strtok_r(lines, "\n", &rest); at != NULL;
	     at = strtok_r(NULL, "\n", &rest)) {
		const char *inode = str_after(at, "\tlocated at block ");
		int64_t block;

		for (at = inode != NULL ? inode : at;
		     (block = strtoll(at, &end, 10)) > 0; at = end) {
			if (block > k->bytes / block_bytes)
				return err_set(err, ERR_FAILED,
				    "the guest's file system is damaged");
			if (fetch(k, start + block * block_bytes, block_bytes,
				err) != 0)
				return -1;
		}
	}
	return 0;
}

/* debugfs complains of each path that it cannot reach yet, and goes on. */
static int
fetch_paths(struct peeking *k, const struct guestdisk_part *part,
    const char *commands, struct err *err)
{
	static const char label[] = "\nBLOCK_SIZE=";
	const int64_t start = part->start * GUESTDISK_SECTOR;
	const char *device =
	    taskrun_text(k->t, "%s?offset=%lld", k->p->image, (long long)start);
	const char *tag = strstr(part->tags, label);
	const int64_t block_bytes =
	    tag != NULL ? strtoll(tag + strlen(label), NULL, 10) : 0;
	size_t before;
	int rc;

	if (block_bytes <= 0 || block_bytes > CHUNK)
		return err_set(err, ERR_FAILED, "blkid reports no block size");
	do {
		struct buf lines = BUF_INIT(LISTING_MAX);

		before = k->n;
		rc = tool_run(TOOL_ARGV("debugfs", "-n", "-f", "-", device),
		    commands, &lines, 0, err);
		if (rc == 0 && lines.len > 0)
			rc = fetch_named(k, lines.p, start, block_bytes, err);
		buf_free(&lines);
	} while (rc == 0 && k->n > before);
	return rc;
}

/* A GPT has a second copy at the end of the disk. */
static int
fetch_all(struct peeking *k, const char *commands, struct err *err)
{
	struct guestdisk disk;

	if (fetch(k, 0, HEAD, err) != 0 ||
	    fetch(k, k->bytes - CHUNK, CHUNK, err) != 0 ||
	    guestdisk_read(&disk, k->t, k->p->image, err) != 0)
		return -1;
	for (size_t i = 0; i < disk.nparts; i++)
		if (fetch(k, disk.parts[i].start * GUESTDISK_SECTOR, HEAD,
			err) != 0)
			return -1;
	if (guestdisk_read(&disk, k->t, k->p->image, err) != 0)
		return -1;
	for (size_t i = 0; i < disk.nparts; i++)
		if (guestdisk_is_ext(disk.parts[i].content) &&
		    fetch_paths(k, &disk.parts[i], commands, err) != 0)
			return -1;
	return 0;
}

static const char *
commands_for(struct taskrun *t, const char *const *reads,
    const char *const *looks)
{
	const char *text = "";

	for (; *reads != NULL; reads++)
		text = taskrun_text(t, "%simap %s\nblocks %s\n", text, *reads,
		    *reads);
	for (; *looks != NULL; looks++)
		text = taskrun_text(t, "%simap %s\n", text, *looks);
	return text;
}

int
peek_open(struct peek *p, struct taskrun *t, const struct disk *d,
    const char *const *reads, const char *const *looks, struct err *err)
{
	struct peeking k = { .t = t, .d = d, .p = p };
	char sum[CKSUM_TEXT];
	int rc;

	p->fd = memfile_new(TOOL_ARGV(NULL));
	p->image = taskrun_text(t, "/proc/%ld/fd/%d", (long)getpid(), p->fd);
	if ((k.bytes = disk_size(t, d, err)) < 0)
		return -1;
	if (p->fd < 0 || ftruncate(p->fd, k.bytes) != 0)
		return files_fail("create", "a file in memory", err);
	if (!str_same(d->format, "raw") &&
	    (k.nbd = disk_source(t, d, err)) == NULL)
		return -1;
	rc = fetch_all(&k, commands_for(t, reads, looks), err);
	if (rc == 0 && k.nbd != NULL)
		rc = k.nbd->finish(k.nbd, sum, err);
	mover_free_source(k.nbd);
	return rc;
}

void
peek_close(struct peek *p)
{
	if (p->fd >= 0)
		close(p->fd);
	p->fd = -1;
}

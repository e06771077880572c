/* The fake hosts' ends of streams: those of host_data.sh, and both of copy.pl.
 */
#define _GNU_SOURCE /* htobe64 */
#include <endian.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/cksum.h"
#include "tests/sweep/fake.h"

static char block[FAKE_CHUNK];

static size_t
part_of(int64_t left)
{
	return left < FAKE_CHUNK ? (size_t)left : FAKE_CHUNK;
}

/* Adds that range to the checksum, and prints it if there is an `out`. */
static void
read_range(struct cksum_state *sum, FILE *out, const struct fake_file *f,
    int64_t at, int64_t bytes)
{
	int64_t end = at + bytes < f->bytes ? at + bytes : f->bytes;

	for (; at < end; at += FAKE_CHUNK) {
		fake_read(f, at, block, part_of(end - at));
		cksum_add(sum, block, part_of(end - at));
		if (out != NULL)
			fwrite(block, 1, part_of(end - at), out);
	}
}

static int
put_sum(FILE *out, const char *label, const struct cksum_state *sum)
{
	char text[CKSUM_TEXT];

	cksum_format(text, sum);
	return fprintf(out, "%s%s\n", label, text) < 0;
}

static int
lacks(const struct sweep_call *c, const char *path)
{
	return fake_die(c, "cannot open %s: No such file or directory", path);
}

/* PATH [packed] */
static int
data_read(const struct sweep_call *c)
{
	const struct fake_file *f = fake_find(c->host, c->words[1]);
	struct cksum_state sum = { 0 };

	if (f == NULL)
		return lacks(c, c->words[1]);
	if (c->words[2] != NULL)
		fputc('r', c->out);
	read_range(&sum, c->out, f, 0, f->bytes);
	return put_sum(c->err, "xendeck-read: ok\nxendeck-sum: ", &sum);
}

/* PATH [OFFSET:LENGTH...] */
static int
data_sum(const struct sweep_call *c)
{
	const struct fake_file *f = fake_find(c->host, c->words[1]);
	struct cksum_state sum = { 0 };

	if (f == NULL)
		return lacks(c, c->words[1]);
	if (c->words[2] == NULL)
		read_range(&sum, NULL, f, 0, f->bytes);
	for (const char *const *w = c->words + 2; *w != NULL; w++)
		read_range(&sum, NULL, f, strtoll(*w, NULL, 10),
		    strtoll(strchr(*w, ':') + 1, NULL, 10));
	return put_sum(c->out, "", &sum);
}

static int
data_write(const struct sweep_call *c)
{
	struct fake_file *f = fake_find(c->host, c->words[1]);
	struct cksum_state sum = { 0 };
	char line[64] = "", *rest;

	if (f == NULL)
		return lacks(c, c->words[1]);
	EXPECT(!f->open, "a guest has %s, and a job writes to it", f->path);
	while (fgets(line, sizeof line, c->in) != NULL &&
	    strcmp(line, "end\n") != 0) {
		int64_t at = strtoll(line, &rest, 10);
		int64_t end = at + strtoll(rest, &rest, 10);

		if (end > f->bytes)
			return fake_die(c, "dd: No space left on device");
		if (strcmp(rest, " free\n") == 0) {
			fake_discard(f, (int)(at / FAKE_CHUNK),
			    (int)((end - at) / FAKE_CHUNK));
			continue;
		}
		for (size_t n; at < end &&
		     (n = fread(block, 1, part_of(end - at), c->in)) > 0;
		     at += (int64_t)n) {
			fake_write(f, at, block, n);
			cksum_add(&sum, block, n);
		}
	}
	if (strcmp(line, "end\n") != 0)
		return fake_die(c, "the copy was cut short");
	return put_sum(c->out, "", &sum);
}

/* --- copy.pl --- */

struct copy {
	const char *host;
	const char *const *paths; /* the receiver's */
	const struct fake_file *from;
	struct fake_file *to;
};

/* Returns the answer to w, z, f or t. */
static int
copy_range(const struct copy *p, char letter, int first, int end)
{
	int written = 0;

	for (int i = first; i < end; i++) {
		int zeros = 0;

		while (letter != 'w' && i + zeros < end &&
		    fake_is_zeros(p->from, i + zeros))
			zeros++;
		if (letter != 'z')
			fake_discard(p->to, i, zeros);
		for (; zeros > 0; zeros--, i++)
			if (letter != 'z' && !fake_is_zeros(p->to, i))
				fake_copy_chunk(p->to, p->from, i);
		if (i < end && letter != 't') {
			fake_copy_chunk(p->to, p->from, i);
			written++;
		}
	}
	return 'A' + written;
}

static int
open_disks(struct copy *p, const struct sweep_call *c, const char *copy,
    int64_t bytes, const char *path)
{
	if ((p->from = fake_find(c->host, path)) == NULL)
		return lacks(c, path);
	if ((p->to = fake_find(p->host, copy)) == NULL)
		return lacks(c, copy);
	if (fake_host(c->host)->sector != fake_host(p->host)->sector)
		return fake_die(c, "the target has other sectors");
	if (strncmp(copy, "/dev/", 5) != 0)
		p->to->bytes = bytes;
	if (p->to->bytes < bytes)
		return fake_die(c, "the disk has grown beyond its copy %s",
		    copy);
	return 0;
}

/* Returns the answer to one line; 0 after a complaint. */
static int
follow_order(struct copy *p, const struct sweep_call *c, char *line)
{
	char *rest;
	int64_t a = strtoll(line + 1, &rest, 10), b = strtoll(rest, &rest, 10);

	rest[strcspn(rest, "\n")] = '\0';
	if (fake_host(p->host)->takes_no_data) {
		fake_die(c, "Broken pipe");
		return 0;
	}
	if (line[0] == 's')
		return 's';
	if (line[0] == 'd')
		return open_disks(p, c, p->paths[a], b, rest + 1) == 0 ? 'd' :
									 0;
	if (a + b > p->from->bytes || p->from->invalid) {
		fake_die(c, "xendeck-unreadable\ncannot read %s",
		    p->from->path);
		return 0;
	}
	EXPECT(!p->to->open, "a guest has %s, and a job writes to it",
	    p->to->path);
	return copy_range(p, line[0], (int)(a / FAKE_CHUNK),
	    (int)((a + b + FAKE_CHUNK - 1) / FAKE_CHUNK));
}

/* The console carries the data, or both ends are on one host. */
static int
copy_pl(const struct sweep_call *c)
{
	struct copy p = { .host = c->piped != NULL ? c->piped[0] : c->host,
		.paths = c->piped != NULL ? c->piped : c->words };
	char line[2 * FAKE_PATH];

	while (*p.paths != NULL && strcmp(*p.paths, "receive") != 0)
		p.paths++;
	if (*p.paths == NULL) {
		sweep_fail("no fake for this script of perl");
		return 1;
	}
	p.paths += 2;
	while (fgets(line, sizeof line, c->in) != NULL) {
		int answer = follow_order(&p, c, line);

		if (answer == 0)
			return 1;
		fputc(answer, c->out);
		fflush(c->out);
	}
	return 0;
}

static void
put_frame(FILE *out, char letter, int64_t at, int64_t bytes, uint32_t bits)
{
	const uint64_t range[] = { htobe64((uint64_t)at),
		htobe64((uint64_t)bytes) };

	bits = htobe32(bits);
	fputc(letter, out);
	fwrite(range, sizeof range, 1, out);
	fwrite(&bits, sizeof bits, 1, out);
}

static void
send_range(FILE *out, const struct fake_file *f, int64_t at, int64_t bytes)
{
	int first = (int)(at / FAKE_CHUNK), n = (int)(bytes / FAKE_CHUNK);
	uint32_t zeros = 0;

	for (int i = 0; i < n; i++)
		zeros |= (uint32_t)fake_is_zeros(f, first + i) << i;
	put_frame(out, 'z', at, bytes, zeros);
	for (int i = first; i < first + n; i++) {
		if (fake_is_zeros(f, i))
			continue;
		fake_read(f, (int64_t)i * FAKE_CHUNK, block, sizeof block);
		fwrite(block, sizeof block, 1, out);
	}
}

/* The sender alone, for a backup. */
static int
send_ranges(const struct sweep_call *c)
{
	const struct fake_file *f = NULL;
	char line[2 * FAKE_PATH], *rest;

	while (fgets(line, sizeof line, c->in) != NULL) {
		int64_t at = strtoll(line + 1, &rest, 10);
		int64_t bytes = strtoll(rest, &rest, 10);

		rest[strcspn(rest, "\n")] = '\0';
		if (line[0] == 'd')
			f = fake_find(c->host, rest + 1);
		if (f == NULL || f->invalid)
			return fake_die(c, "cannot read the disk");
		if (line[0] == 'd')
			put_frame(c->out, 'd', 0, bytes, 0);
		else
			send_range(c->out, f, at, bytes);
		fflush(c->out);
	}
	return 0;
}

/* A step's children have ended with it. */
static int
end_copy(const struct sweep_call *c)
{
	(void)c;
	return 0;
}

const struct sweep_fake fake_data_ops[] = {
	{ "end_copy", end_copy },
	{ "env", send_ranges },
	{ "perl", copy_pl },
	{ "read", data_read },
	{ "sum", data_sum },
	{ "write", data_write },
	{ NULL, NULL },
};

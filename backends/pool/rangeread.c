/* Takes the place of copy.pl's receiver. */
#include "backends/pool/rangeread.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "backends/pool/mover.h"
#include "backends/step/hostexec.h"

enum { WINDOW = 16, FRAME_BYTES = 1 + 8 + 8 + 4 };

extern const char copy_pl[];

static bool
advance(struct range *piece, struct rangeread_at *at, const struct ranges *all)
{
	const struct range *r;

	if (at->index == all->n)
		return false;
	r = &all->v[at->index];
	*piece = (struct range){ r->offset + at->done, r->bytes - at->done };
	if (piece->bytes > RANGEREAD_PIECE) {
		piece->bytes = RANGEREAD_PIECE;
		at->done += RANGEREAD_PIECE;
	} else {
		*at = (struct rangeread_at){ at->index + 1, 0 };
	}
	return true;
}

static int
take(struct rangeread *r, void *data, size_t n, struct err *err)
{
	ssize_t got = tool_read(&r->tool, data, n, err);

	if (got < 0)
		return -1;
	if ((size_t)got == n)
		return 0;
	return tool_finish(&r->tool, NULL, err) != 0 ?
	    -1 :
	    err_set(err, ERR_FAILED, "%s sent too little of the disk",
		r->tool.name);
}

static uint64_t
big_endian(const unsigned char *p, size_t n)
{
	uint64_t value = 0;

	for (size_t i = 0; i < n; i++)
		value = value << 8 | p[i];
	return value;
}

/* The frame must repeat the order. Returns its last field; -1 and why. */
static int64_t
take_frame(struct rangeread *r, char letter, struct range order,
    struct err *err)
{
	unsigned char frame[FRAME_BYTES];

	if (take(r, frame, sizeof frame, err) != 0)
		return -1;
	if (frame[0] != (unsigned char)letter ||
	    big_endian(frame + 1, 8) != (uint64_t)order.offset ||
	    big_endian(frame + 9, 8) != (uint64_t)order.bytes)
		return err_set(err, ERR_FAILED, "the stream from %s is damaged",
		    r->tool.name);
	return (int64_t)big_endian(frame + 17, 4);
}

/* `bits` has one for each block of zeros, which the stream leaves out. */
static int
take_blocks(struct rangeread *r, char *data, int64_t bytes, int64_t bits,
    struct err *err)
{
	for (int64_t at = 0; at < bytes; at += RANGES_GRAIN, bits >>= 1) {
		size_t n = (size_t)(bytes - at < RANGES_GRAIN ? bytes - at :
								RANGES_GRAIN);

		if ((bits & 1) != 0)
			memset(data + at, 0, n);
		else if (take(r, data + at, n, err) != 0)
			return -1;
	}
	return 0;
}

int
rangeread_open(struct rangeread *r, struct taskrun *t, const char *host,
    const char *path, const struct ranges *ranges, struct err *err)
{
	const char *line =
	    taskrun_text(t, "d 0 %" PRId64 " %s\n", ranges->disk_bytes, path);

	*r = (struct rangeread){ .ranges = ranges };
	if (hostexec_start(&r->tool, HOSTEXEC_OF(t, host),
		TOOL_ARGV("env", "LC_ALL=C", "perl", "-e", copy_pl, "send"),
		SPAWN_PIPES, err) != 0 ||
	    tool_write(&r->tool, line, strlen(line), err) != 0 ||
	    take_frame(r, 'd', (struct range){ 0, ranges->disk_bytes }, err) <
		0)
		return -1;
	mover_widen(r->tool.child.out);
	return 0;
}

int
rangeread_next(struct rangeread *r, struct range *piece,
    char data[RANGEREAD_PIECE], bool *zeros, struct err *err)
{
	char line[64];
	int64_t bits, blocks;

	for (; r->ahead < WINDOW && advance(piece, &r->ordered, r->ranges);
	     r->ahead++) {
		snprintf(line, sizeof line, "z %" PRId64 " %" PRId64 "\n",
		    piece->offset, piece->bytes);
		if (tool_write(&r->tool, line, strlen(line), err) != 0)
			return -1;
	}
	assert(r->ahead > 0);
	advance(piece, &r->taken, r->ranges);
	r->ahead--;
	if ((bits = take_frame(r, 'z', *piece, err)) < 0)
		return -1;
	blocks = (piece->bytes + RANGES_GRAIN - 1) / RANGES_GRAIN;
	*zeros = bits == ((int64_t)1 << blocks) - 1;
	return *zeros ? 0 : take_blocks(r, data, piece->bytes, bits, err);
}

int
rangeread_finish(struct rangeread *r, struct err *err)
{
	return tool_finish(&r->tool, NULL, err);
}

void
rangeread_close(struct rangeread *r)
{
	spawn_close_fd(&r->tool.child.in);
	tool_free(&r->tool);
}

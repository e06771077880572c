/* The data mover. It keeps two checksums: of all that it read, to compare with
 * the source's, and of all that it wrote, to compare with the sink's. */
#define _GNU_SOURCE
#include "backends/pool/mover.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/ranges.h"

/* A sparse sink gets no RANGES_GRAIN of zeros. But its pool may allocate in
 * larger chunks, so data is counted by the GRAIN. */
enum { GRAIN = 1 << 20 };

struct tally {
	struct cksum_state read, written;
};

void
mover_progress(int64_t *last_ms, int64_t done, int64_t total)
{
	if (*last_ms != 0 && tool_now_ms() - *last_ms < 1000)
		return;
	*last_ms = tool_now_ms();
	printf("xendeck-progress: %" PRId64 "/%" PRId64 "\n", done / 1024,
	    (total + 1023) / 1024);
	fflush(stdout);
}

int
mover_throttle(int64_t began_ms, int64_t bytes, int64_t kb_s, struct err *err)
{
	return tool_sleep(kb_s > 0 ?
		began_ms + bytes / 1024 * 1000 / kb_s - tool_now_ms() :
		0,
	    err);
}

void
mover_widen(int fd)
{
	fcntl(fd, F_SETPIPE_SZ, GRAIN); /* a refusal costs only time */
}

/* The length of the grains at the start that are alike: all zeros, or none.
 * They are aligned on the disk, where p is at that offset. */
static size_t
measure_run(const char *p, size_t n, int64_t offset, size_t grain, bool *zero)
{
	size_t run = grain - (size_t)offset % grain;

	*zero = mem_is_zero(p, n < run ? n : run);
	while (run < n &&
	    mem_is_zero(p + run, n - run < grain ? n - run : grain) == *zero)
		run += grain;
	return run < n ? run : n;
}

static int64_t
count_data(const char *p, size_t n)
{
	int64_t bytes = 0;

	for (size_t run; n > 0; p += run, n -= run) {
		bool zero;

		run = measure_run(p, n, 0, GRAIN, &zero);
		bytes += zero ? 0 : (int64_t)run;
	}
	return bytes;
}

static int
put_block(struct mover *m, struct tally *tally, struct sink *to, int64_t offset,
    const char *p, size_t n, struct err *err)
{
	m->data_bytes += count_data(p, n);
	if (m->room_bytes > 0 && m->data_bytes > m->room_bytes)
		return err_set(err, ERR_FAILED,
		    "the pool is too full: it has room for %" PRId64
		    " MiB of this disk's data",
		    m->room_bytes >> 20);
	for (size_t run; n > 0; p += run, n -= run, offset += (int64_t)run) {
		struct cksum_state sum = { 0 };
		bool zero;

		run = measure_run(p, n, offset, RANGES_GRAIN, &zero);
		if (zero)
			sum.bytes = run; /* the CRC of zeros is 0 */
		else
			cksum_add(&sum, p, run);
		cksum_append(&tally->read, &sum);
		if (to == NULL || (zero && to->sparse))
			continue;
		cksum_append(&tally->written, &sum);
		if (to->write(to, offset, p, run, err) != 0)
			return -1;
	}
	return 0;
}

/* A stream gets what its pipe can hold, while the next block is read. */
static size_t
block_size(const struct mover *m, const struct sink *to)
{
	enum { SLOW_KB_S = 4096, SLOW_BLOCK = 64 << 10 };

	if (m->kb_s > 0 && m->kb_s < SLOW_KB_S)
		return SLOW_BLOCK;
	return to != NULL && !to->sparse ? GRAIN : MOVER_BLOCK;
}

/* The source has skipped what lies before that offset, which reads as zeros. */
static void
add_hole(struct tally *tally, int64_t offset)
{
	cksum_append(&tally->read,
	    &(struct cksum_state){ 0, (uint64_t)offset - tally->read.bytes });
}

/* *end: the offset that the source has reached. */
static int
pump(struct mover *m, struct tally *tally, struct source *from, struct sink *to,
    int64_t *end, struct err *err)
{
	size_t size = block_size(m, to);
	char *block = x_malloc(size);
	int64_t began = tool_now_ms(), shown = 0, moved = 0;
	ssize_t n;

	while ((n = from->read(from, end, block, size, err)) > 0) {
		if (*end + n > from->bytes) {
			m->mismatch = true;
			n = err_set(err, ERR_FAILED,
			    "%s is longer than the expected %" PRId64 " bytes",
			    from->name, from->bytes);
			break;
		}
		mover_progress(&shown, *end + n, from->bytes);
		add_hole(tally, *end);
		moved += n;
		if (put_block(m, tally, to, *end, block, (size_t)n, err) != 0 ||
		    mover_throttle(began, moved, m->kb_s, err) != 0) {
			n = -1;
			break;
		}
		*end += n;
	}
	x_free(block);
	return n < 0 ? -1 : 0;
}

int
mover_copy(struct mover *m, struct source *from, struct sink *to,
    struct err *err)
{
	char theirs[CKSUM_TEXT] = "", ours[CKSUM_TEXT];
	struct tally tally = { 0 };
	int64_t end = 0;

	if (pump(m, &tally, from, to, &end, err) != 0 ||
	    from->finish(from, theirs, err) != 0)
		return -1;
	add_hole(&tally, end);
	cksum_format(m->sum, &tally.read);
	m->mismatch = end != from->bytes ||
	    (theirs[0] != '\0' && strcmp(theirs, m->sum) != 0);
	if (end != from->bytes)
		return err_set(err, ERR_FAILED,
		    "the copy of %s is incomplete: %" PRId64 " of %" PRId64
		    " bytes",
		    from->name, end, from->bytes);
	from->wrong = m->mismatch;
	if (m->mismatch)
		return err_set(err, ERR_FAILED,
		    "the data of %s does not match its checksum", from->name);
	if (to == NULL)
		return 0;
	theirs[0] = '\0';
	if (to->finish(to, theirs, err) != 0)
		return -1;
	cksum_format(ours, &tally.written);
	if (theirs[0] != '\0' && strcmp(theirs, ours) != 0)
		return err_set(err, ERR_FAILED,
		    "the copy of %s differs from it when it is read back",
		    from->name);
	return 0;
}

void
mover_free_source(struct source *s)
{
	if (s != NULL)
		s->free(s);
}

void
mover_free_sink(struct sink *s)
{
	if (s != NULL)
		s->free(s);
}

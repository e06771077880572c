/* A disk's archive as a stream with holes. borg names each file in its log
 * before it writes the data, and a segment's name gives its place. */
#include "backends/backup/borg_disk.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>

#include "backends/backup/borglock.h"
#include "backends/os/argvcopy.h"
#include "backends/pool/mover.h"
#include "core/base/segments.h"

enum { TICK_MS = 200 };

static int64_t
least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

/* Returns the option that excludes the segments before that one. The first
 * digit in which their names differ from its name is lower. */
static const char *
exclude_before(struct taskrun *t, int64_t segment)
{
	const char *name =
	    taskrun_text(t, "%0*" PRId64, SEGMENTS_DIGITS, segment);
	const char *choices = "";

	for (int i = 0; i < SEGMENTS_DIGITS; i++)
		if (name[i] != '0')
			choices =
			    taskrun_text(t, "%s|%.*s[0-%c][0-9]{%d}", choices,
				i, name, name[i] - 1, SEGMENTS_DIGITS - 1 - i);
	return taskrun_text(t, "--exclude=re:/(%s)$", choices + 1);
}

int
borg_disk_start(struct borg_disk *d, const struct repository *r,
    const char *archive, int64_t from, struct err *err)
{
	int64_t first = from / segments_bytes_for(d->bytes);
	char **words = argvcopy_new(TOOL_ARGV("extract", "--stdout", archive));
	int rc;

	d->r = r;
	d->archive = archive;
	d->at = 0;
	d->end = d->skips ? 0 : INT64_MAX;
	if (d->skips) {
		words = argvcopy_add(words, "--list");
		words =
		    argvcopy_add(words, "--exclude=re:[.]" SEGMENTS_ZEROS "$");
	}
	if (d->skips && first > 0)
		words = argvcopy_add(words, exclude_before(r->t, first));
	rc = borglock_start(&d->borg, r, (const char *const *)words, err);
	argvcopy_free(words);
	if (rc == 0)
		mover_widen(d->borg.child.out);
	return rc;
}

/* Waits for the name of the next file, and sets its segment; -1 if it is none.
 * Returns 1, or 0 if data or the end come without a name. */
static int
await_name(int64_t *segment, struct tool *borg, struct err *err)
{
	int64_t since = tool_now_ms();

	*segment = -1;
	while (tool_check_stall(borg, since, err) == 0) {
		struct pollfd p[] = { { borg->child.out, POLLIN, 0 },
			{ borg->child.err, POLLIN, 0 } };

		poll(p, 2, TICK_MS);
		tool_hear(borg);
		if (borg_take_listed(segment, &borg->errors))
			return 1;
		if (p[0].revents != 0)
			return 0;
	}
	return -1;
}

/* Data without names has no place, so borg must give out the zeros too. A borg
 * that has failed is not tried again. */
static int
start_without_skipping(struct borg_disk *d, struct err *err)
{
	char byte;
	ssize_t n = tool_read(&d->borg, &byte, 1, err);

	if (n < 0 || (n == 0 && tool_finish(&d->borg, NULL, err) != 0))
		return -1;
	tool_free(&d->borg);
	d->skips = false;
	return borg_disk_start(d, d->r, d->archive, 0, err);
}

/* The empty file after the last segment leads to the end of the disk. */
static int
enter_file(struct borg_disk *d, struct err *err)
{
	int64_t size = segments_bytes_for(d->bytes), segment;
	int named = await_name(&segment, &d->borg, err);

	if (named < 0)
		return -1;
	if (named == 0 && d->at == 0)
		return start_without_skipping(d, err);
	if (segment * size < d->at) {
		d->end = INT64_MAX;
		return 0;
	}
	d->has_segments = true;
	d->at = least(segment * size, d->bytes);
	d->end = d->at + size;
	return 0;
}

ssize_t
borg_disk_read(struct borg_disk *d, int64_t *offset, char *data, size_t n,
    struct err *err)
{
	ssize_t got = 0, more = 1;

	*offset = d->at;
	while (more > 0 && (size_t)got < n && d->at < d->bytes) {
		int64_t left;

		if (d->at == d->end && enter_file(d, err) != 0)
			return -1;
		if (got == 0)
			*offset = d->at;
		else if (d->at != *offset + got)
			break;
		left = least(d->end, d->bytes) - d->at;
		more = tool_read(&d->borg, data + got,
		    (size_t)least(left, (int64_t)n - got), err);
		if (more < 0)
			return -1;
		got += more;
		d->at += more;
	}
	return got;
}

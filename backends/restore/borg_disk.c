/* A disk's archive as a stream with holes. borg names each file in its log
 * before it writes the data, and a segment's name gives its place. Several
 * borgs share the segments by the last two digits of their names, and the
 * stream always goes on with the lowest segment that any has named. */
#include "backends/restore/borg_disk.h"

#include <inttypes.h>
#include <stdio.h>

#include "backends/os/argvcopy.h"
#include "core/base/segments.h"

/* In `next`, beside the results of segments_of_file. */
#define NO_NAME  INT64_C(-2) /* data or the end has come without one */
#define FINISHED INT64_MAX

/* Nobody reads the pipes while the caller writes, so that must be short. */
enum { SHARED_BLOCK = 1 << 20 };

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

/* Returns the option that excludes the segments of all borgs but the borg k. */
static const char *
exclude_others(struct taskrun *t, size_t k, size_t count)
{
	const char *choices = "";

	for (size_t ending = 0; ending < 100; ending++)
		if (ending % count != k)
			choices = taskrun_text(t, "%s|%02zu", choices, ending);
	return taskrun_text(t, "--exclude=re:/[0-9]{%d}(%s)$",
	    SEGMENTS_DIGITS - 2, choices + 1);
}

static int
add_borg(struct borg_disk *d, struct err *err)
{
	char **words = argvcopy_new(TOOL_ARGV(d->archive));
	int rc;

	if (d->skips) {
		words = argvcopy_add(words, "--list");
		words =
		    argvcopy_add(words, "--exclude=re:[.]" SEGMENTS_ZEROS "$");
	}
	if (d->skips && d->first > 0)
		words = argvcopy_add(words, exclude_before(d->r->t, d->first));
	if (d->count > 1)
		words = argvcopy_add(words,
		    exclude_others(d->r->t, d->readers.n, d->count));
	d->current = d->readers.n;
	rc = borg_readers_add(&d->readers, d->count, d->r,
	    (const char *const *)words, err);
	argvcopy_free(words);
	return rc;
}

/* The first borg begins alone. It shows whether the archive has segments, and
 * takes care of what borg records about a repository that is new to it. */
static int
start_first(struct borg_disk *d, struct err *err)
{
	borg_disk_stop(d);
	d->count = d->skips ? d->count : 1;
	d->at = 0;
	d->end = d->skips ? 0 : INT64_MAX;
	return add_borg(d, err);
}

int
borg_disk_start(struct borg_disk *d, const struct repository *r,
    const char *archive, int64_t from, struct err *err)
{
	d->r = r;
	d->archive = archive;
	d->first = from / segments_bytes_for(d->bytes);
	return start_first(d, err);
}

/* Waits for the next file of the borg k, and sets its `next`. The segments of a
 * borg that has failed must not pass for holes. */
static int
await_name(struct borg_disk *d, size_t k, struct err *err)
{
	struct tool *borg = &d->readers.v[k].borg;
	const int64_t since = tool_now_ms();

	d->current = k;
	for (bool is_ready = false;
	     !borg_take_listed(&d->next[k], &borg->errors);
	     is_ready = borg_readers_poll(&d->readers, k)) {
		if (tool_check_stall(borg, since, err) != 0)
			return -1;
		if (!is_ready)
			continue;
		d->next[k] = NO_NAME;
		if (!borg_readers_has_ended(&d->readers, k))
			return 0;
		d->next[k] = FINISHED;
		return tool_finish(borg, NULL, err);
	}
	return 0;
}

static int
start_others(struct borg_disk *d, struct err *err)
{
	while (d->readers.n < d->count)
		if (add_borg(d, err) != 0)
			return -1;
	for (size_t k = 1; k < d->count; k++)
		if (await_name(d, k, err) != 0)
			return -1;
	return 0;
}

/* A server may allow only one session, and this machine may lack the memory. */
static int
start_others_or_go_alone(struct borg_disk *d, struct err *err)
{
	if (start_others(d, err) == 0)
		return 0;
	d->count = 1;
	if (tool_check_cancel(err) != 0 || start_first(d, err) != 0)
		return -1;
	return await_name(d, 0, err);
}

/* Makes the borg with the lowest segment the current one. */
static int
choose_next(struct borg_disk *d, struct err *err)
{
	if (await_name(d, d->current, err) != 0)
		return -1;
	if (d->readers.n < d->count && d->next[0] >= 0 &&
	    start_others_or_go_alone(d, err) != 0)
		return -1;
	for (size_t k = 0; k < d->readers.n; k++)
		if (d->next[k] < d->next[d->current])
			d->current = k;
	return 0;
}

/* The empty file after the last segment leads to the end of the disk. Data
 * without names has no place, so borg must then give out the zeros too. */
static int
enter_file(struct borg_disk *d, struct err *err)
{
	int64_t size = segments_bytes_for(d->bytes), segment;

	if (choose_next(d, err) != 0)
		return -1;
	segment = d->next[d->current];
	if ((segment == NO_NAME || segment == FINISHED) && d->at == 0) {
		d->skips = false;
		return start_first(d, err);
	}
	if (segment == FINISHED || segment * size < d->at) {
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

	if (d->count > 1 && n > SHARED_BLOCK)
		n = SHARED_BLOCK;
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
		more = borg_readers_read(&d->readers, d->current, data + got,
		    (size_t)least(left, (int64_t)n - got), err);
		if (more < 0)
			return -1;
		got += more;
		d->at += more;
	}
	return got;
}

/* The current one comes first: if it has died, the others have further data. */
int
borg_disk_finish(struct borg_disk *d, struct err *err)
{
	for (size_t i = 0; i < d->readers.n; i++) {
		char extra;
		ssize_t n =
		    borg_readers_read(&d->readers, d->current, &extra, 1, err);

		if (n != 0)
			return (int)n;
		if (tool_finish(&d->readers.v[d->current].borg, NULL, err) != 0)
			return -1;
		d->current = (d->current + 1) % d->readers.n;
	}
	return 0;
}

const struct tool *
borg_disk_failed(const struct borg_disk *d)
{
	return &d->readers.v[d->current].borg;
}

void
borg_disk_stop(struct borg_disk *d)
{
	borg_readers_free(&d->readers);
	d->current = 0;
}

/* Compares a volume with a backup's CRCs. The host returns one checksum for
 * each half of a window, as each costs it a process. It reads both at once, so
 * the disk never waits for the CPU. A half that differs becomes the next
 * window. */
#include "backends/repository/backup_compare.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "backends/pool/hostcall.h"
#include "core/base/str.h"

enum {
	GRAIN = 16 << 20, /* of many ranges, as each costs a process too */
	WINDOW_BYTES = 1 << 30,
	HALF_RANGES = WINDOW_BYTES / 2 / GRAIN,
	SEARCHES_MAX = 256, /* in the halves that differ */
};

struct comparison {
	struct taskrun *t;
	const struct disk *d;
	const struct segments *record;
	struct ranges where, *differing;
	int searches;
};

struct half {
	struct range window;
	struct ranges parts; /* of `where` */
	const char *words[2 + HALF_RANGES + 1];
	char sum[CKSUM_TEXT]; /* by the record */
	bool differs;
};

/* Returns the call that reads it. Free its parts. */
static struct hostcall
prepare(struct half *h, const struct comparison *c, struct range window)
{
	const struct ranges one = { c->where.disk_bytes, &window, 1, 1 };
	struct cksum_state stored = { 0 };
	struct ranges outside;

	*h = (struct half){ window, .words = { "sum", c->d->path } };
	ranges_split(&h->parts, &outside, &one, &c->where);
	ranges_free(&outside);
	assert(h->parts.n <= HALF_RANGES);
	for (size_t i = 0; i < h->parts.n; i++) {
		h->words[2 + i] = taskrun_text(c->t, "%" PRId64 ":%" PRId64,
		    h->parts.v[i].offset, h->parts.v[i].bytes);
		segments_add_sum(&stored, c->record, h->parts.v[i]);
	}
	cksum_format(h->sum, &stored);
	return (struct hostcall){ c->d->host, h->words,
		.how = { .bytes = 2 * (int64_t)stored.bytes } };
}

/* A reader that fails gives the checksum another length. */
static int
read_halves(struct half halves[2], const struct comparison *c,
    struct range window, struct err *err)
{
	const int64_t bytes = window.bytes / 2;
	struct hostcall calls[2];
	struct half *asked[2];
	size_t n = 0;
	int64_t crc;

	for (int i = 0; i < 2; i++) {
		asked[n] = &halves[i];
		calls[n] = prepare(&halves[i], c,
		    (struct range){ window.offset + i * bytes, bytes });
		n += halves[i].parts.n > 0;
	}
	if (n > 0 && hostcall_all(c->t, calls, n, err) != 0)
		return -1;
	for (size_t i = 0; i < n; i++) {
		if (!str_same(ranges_number(&crc, calls[i].answer, ' '),
			strchr(asked[i]->sum, ' ') + 1))
			return err_set(err, ERR_FAILED,
			    "%s could not read all of %s", c->d->host,
			    c->d->path);
		asked[i]->differs = !str_same(calls[i].answer, asked[i]->sum);
	}
	return 0;
}

/* A window has a power of two of segments, and begins at a multiple of that. A
 * difference that does not show again in a half counts for all of it. */
static int
search(struct comparison *c, struct range window, struct err *err)
{
	struct half halves[2];
	int rc = read_halves(halves, c, window, err);

	for (struct half *h = halves; h < halves + 2; h++) {
		const int64_t found = ranges_bytes(c->differing);

		if (rc == 0 && h->differs &&
		    h->window.bytes > c->record->bytes &&
		    c->searches++ < SEARCHES_MAX)
			rc = search(c, h->window, err);
		if (h->differs && ranges_bytes(c->differing) == found)
			ranges_unite(c->differing, &h->parts);
		ranges_free(&h->parts);
	}
	return rc;
}

/* The first window, which is no larger than the disk needs. */
static struct range
first_window(const struct segments *record)
{
	struct range window = { 0, 2 * record->bytes };

	while (window.bytes < WINDOW_BYTES && window.bytes < record->disk_bytes)
		window.bytes *= 2;
	return window;
}

int
backup_compare(struct ranges *differing, struct taskrun *t,
    const struct disk *d, const struct segments *record,
    const struct ranges *where, struct err *err)
{
	struct comparison c = { t, d, record,
		{ .disk_bytes = record->disk_bytes }, differing, 0 };
	int64_t shown_ms = 0;
	int rc = 0;

	*differing = c.where;
	ranges_unite(&c.where, where);
	ranges_widen(&c.where, where->n > HALF_RANGES ? GRAIN : record->bytes);
	for (struct range window = first_window(record);
	     rc == 0 && window.offset < record->disk_bytes;
	     window.offset += window.bytes) {
		mover_progress(&shown_ms, window.offset, record->disk_bytes);
		rc = search(&c, window, err);
	}
	ranges_free(&c.where);
	return rc;
}

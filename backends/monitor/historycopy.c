/* A batch ends with its new cursor, so both are stored or neither. The newest
 * slot of each tier is still growing, and is sent again each time. */
#include "backends/monitor/historycopy.h"

#include <inttypes.h>
#include <stdio.h>

#include "backends/os/clock.h"
#include "core/base/globs.h"

enum { BATCH_BYTES = 1 << 18, SPANS = 0 };

struct batch {
	struct buf *lines;
	struct historydb *from;
	const char *source;
	int64_t seq;
};

/* step: that of a tier, or SPANS. */
static const char *
cursor_name(char out[SPAN_TEXT_MAX], const char *source, int64_t step)
{
	snprintf(out, SPAN_TEXT_MAX, "from %s %" PRId64, source, step);
	return out;
}

static int64_t
get_cursor(struct historydb *d, const char *source, int64_t step)
{
	char name[SPAN_TEXT_MAX];

	return historydb_number(d,
	    "SELECT value FROM xendeck_meta WHERE name = $1",
	    cursor_name(name, source, step));
}

struct historycopy_cursor
historycopy_cursor(struct historydb *to, const char *source)
{
	struct historycopy_cursor c = { .seq = get_cursor(to, source, SPANS) };

	for (size_t i = 0; i < STATS_TIERS; i++)
		c.at[i] = get_cursor(to, source, stats_tiers[i].step);
	return c;
}

static void
put_cursor(const struct batch *b, int64_t step, int64_t value)
{
	char name[SPAN_TEXT_MAX];

	span_format(b->lines,
	    &(struct span){ "cursor",
		.name = cursor_name(name, b->source, step), .seen_ms = value });
}

/* --- Spans --- */

/* Notifications and limits are the business of the guard that wrote them. */
static void
take_span(void *arg, const char *const *fields)
{
	const struct span s = span_of(fields + 1);
	struct batch *b = arg;

	if (globs_match("vm *-check alarm action mark slow", s.kind))
		span_format(b->lines, &s);
	b->seq = span_number(fields[0]);
}

static bool
read_spans(struct batch *b)
{
	int64_t last = historydb_number(b->from,
	    "SELECT max(seq) FROM xendeck_history", NULL);
	char seq[STATS_NUMBER];

	if (b->seq > last) /* the source has a new history */
		b->seq = 0;
	historydb_query(b->from,
	    "SELECT seq, " HISTORYDB_COLUMNS
	    " FROM xendeck_history WHERE seq > $1 ORDER BY seq LIMIT 1000",
	    (const char *const[]){ stats_number(seq, b->seq), NULL }, take_span,
	    b);
	put_cursor(b, SPANS, b->seq);
	return b->seq < last;
}

/* --- Statistics --- */

static void
take_row(void *lines, const char *const *fields)
{
	struct stats_row row;

	if (stats_read(&row, fields))
		stats_put(&(struct span_sink){ span_collect, lines },
		    STATS_COPY, &row);
}

static void
take_slot(void *at, const char *const *fields)
{
	*(int64_t *)at = span_number(fields[0]);
}

/* Slots in the future are those of a clock that was wrong. */
static bool
read_tier(const struct batch *b, int64_t step, int64_t at)
{
	const size_t full = b->lines->len + BATCH_BYTES;
	int64_t now = clock_wall_s(), next = at <= now ? at : 0;
	char n[2][STATS_NUMBER];
	const char *const params[] = { stats_number(n[0], step), n[1], NULL };

	do {
		at = next;
		stats_number(n[1], at);
		historydb_query(b->from,
		    "SELECT min(at) FROM xendeck_stats WHERE step = $1 AND at "
		    "> $2",
		    params, take_slot, &next);
		historydb_query(b->from,
		    "SELECT step, at, series, metric, samples, total, peak"
		    " FROM xendeck_stats WHERE step = $1 AND at = $2",
		    params, take_row, b->lines);
		if (next < at || next > now)
			next = at;
	} while (next > at && b->lines->len < full);
	put_cursor(b, step, next);
	return next > at;
}

bool
historycopy_read(struct buf *lines, struct historydb *from, const char *source,
    const struct historycopy_cursor *cursor)
{
	struct batch b = { lines, from, source, cursor->seq };
	bool more = cursor->seq >= 0 && read_spans(&b);

	for (size_t i = 0; i < STATS_TIERS; i++)
		more |= read_tier(&b, stats_tiers[i].step, cursor->at[i]);
	return more;
}

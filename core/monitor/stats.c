/* Sums keep their count and their peak, so that adding minutes up to hours
 * loses neither a peak nor a gap. */
#include "core/monitor/stats.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/hash.h"

#define VALUE_MAX  (INT64_C(1) << 42)
#define NUMBER_MAX (INT64_C(1) << 61)

const struct stats_tier stats_tiers[STATS_TIERS] = {
	{ STATS_MINUTE, INT64_C(26) * STATS_HOUR },
	{ INT64_C(30) * STATS_MINUTE, INT64_C(32) * STATS_DAY },
	{ INT64_C(6) * STATS_HOUR, INT64_C(370) * STATS_DAY },
};

void
stats_sample(struct stats_sum *s, int64_t value)
{
	if (value > VALUE_MAX)
		value = VALUE_MAX;
	if (value >= 0)
		stats_add(s, &(struct stats_sum){ 1, value, value });
}

void
stats_add(struct stats_sum *s, const struct stats_sum *more)
{
	s->samples += more->samples;
	s->total += more->total;
	if (s->peak < more->peak)
		s->peak = more->peak;
	/* Halving both keeps the average. */
	if (s->total > NUMBER_MAX || s->samples > NUMBER_MAX) {
		s->total /= 2;
		s->samples = (s->samples + 1) / 2;
	}
}

int64_t
stats_average(const struct stats_sum *s)
{
	return s->samples > 0 ? (s->total + s->samples / 2) / s->samples : -1;
}

int64_t
stats_peak(const struct stats_sum *s)
{
	return s->samples > 0 ? s->peak : -1;
}

/* SQLite stores 47 bits in 6 bytes. */
int64_t
stats_series(enum stats_kind kind, const char *cluster, const char *name)
{
	static const char *const kinds[] = { "vm", "host", "pool" };
	const char *const parts[] = { kinds[kind], cluster, name };
	uint64_t hash = HASH_START;

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		hash = hash_more(hash, parts[i], strlen(parts[i]) + 1);
	return (int64_t)(hash % (UINT64_C(1) << 47));
}

/* --- As text --- */

const char *
stats_number(char out[STATS_NUMBER], int64_t n)
{
	snprintf(out, STATS_NUMBER, "%" PRId64, n);
	return out;
}

void
stats_put(const struct span_sink *to, const char *kind,
    const struct stats_row *row)
{
	char text[STATS_FIELDS * STATS_NUMBER];

	snprintf(text, sizeof text,
	    "%" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64
	    " %" PRId64 " %" PRId64,
	    row->step, row->at, row->series, row->metric, row->sum.samples,
	    row->sum.total, row->sum.peak);
	to->put(to->arg, &(struct span){ kind, .data = text });
}

static bool
is_slot(int64_t step, int64_t at)
{
	for (size_t i = 0; i < STATS_TIERS; i++)
		if (stats_tiers[i].step == step)
			return at % step == 0;
	return false;
}

bool
stats_read(struct stats_row *row, const char *const fields[STATS_FIELDS])
{
	int64_t n[STATS_FIELDS];

	for (size_t i = 0; i < STATS_FIELDS; i++) {
		char *end;

		n[i] = strtoll(fields[i], &end, 10);
		if (end == fields[i] || n[i] < 0 || n[i] > NUMBER_MAX)
			return false;
	}
	*row =
	    (struct stats_row){ n[0], n[1], n[2], n[3], { n[4], n[5], n[6] } };
	return is_slot(row->step, row->at) && row->metric < STATS_METRICS &&
	    row->sum.samples > 0 && row->sum.peak <= VALUE_MAX &&
	    stats_average(&row->sum) <= row->sum.peak;
}

bool
stats_parse(struct stats_row *row, const char *text)
{
	const char *fields[STATS_FIELDS];

	for (size_t i = 0; i < STATS_FIELDS; i++) {
		fields[i] = text;
		text += strcspn(text, " ");
		text += strspn(text, " ");
	}
	return stats_read(row, fields);
}

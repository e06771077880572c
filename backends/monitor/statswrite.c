/* Each minute is added to every tier at once, so thinning only deletes. The
 * table is ordered by time, so a minute dirties few pages. */
#include "backends/monitor/statswrite.h"

#define TABLE                                                                  \
	"CREATE TABLE xendeck_stats (step BIGINT, at BIGINT, series BIGINT, "  \
	"metric INTEGER, samples BIGINT, total BIGINT, peak BIGINT, PRIMARY "  \
	"KEY (step, at, series, metric))"

extern const char add_stats_sql[], merge_stats_sql[], thin_stats_sql[];

/* A new slot deletes at most so many, so a wrong clock cannot erase the past.
 */
enum { THINNED = 2 };

void
statswrite_set_up(struct historydb *d)
{
	if (!historydb_has_table(d, "xendeck_stats"))
		historydb_query(d,
		    d->pg != NULL ? TABLE : TABLE " WITHOUT ROWID", NULL, NULL,
		    NULL);
}

static void
write_row(struct statswrite *w, size_t tier, const char *sql,
    const struct stats_row *row)
{
	const int64_t step = stats_tiers[tier].step,
		      at = row->at - row->at % step;
	const int64_t fields[STATS_FIELDS] = { step, at, row->series,
		row->metric, row->sum.samples, row->sum.total, row->sum.peak };
	const char *params[STATS_FIELDS + 1] = { NULL };
	char texts[STATS_FIELDS][STATS_NUMBER], oldest[STATS_NUMBER];

	for (size_t i = 0; i < STATS_FIELDS; i++)
		params[i] = stats_number(texts[i], fields[i]);
	for (int i = 0; i < THINNED && w->open[tier] != at; i++)
		historydb_query(w->db, thin_stats_sql,
		    (const char *const[]){ params[0], params[1],
			stats_number(oldest, at - stats_tiers[tier].keep),
			NULL },
		    NULL, NULL);
	w->open[tier] = at;
	historydb_query(w->db, sql, params, NULL, NULL);
}

bool
statswrite_span(struct statswrite *w, const struct span *s)
{
	bool is_new = span_is(s, STATS_NEW);
	struct stats_row row;

	if (!is_new && !span_is(s, STATS_COPY))
		return false;
	if (!stats_parse(&row, s->data))
		return true;
	for (size_t i = 0; i < STATS_TIERS; i++)
		if (is_new || stats_tiers[i].step == row.step)
			write_row(w, i,
			    is_new ? add_stats_sql : merge_stats_sql, &row);
	return true;
}

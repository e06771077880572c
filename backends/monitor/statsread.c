/* Rows stay under the name that a VM had when they were written, so a reader
 * follows the marks of its renames back. The wall links this file. */
#include "backends/monitor/statsread.h"

#include <stdio.h>
#include <string.h>

extern const char read_slots_sql[], read_last_rename_sql[], read_alarms_sql[],
    read_marks_sql[];

/* The time in which a VM had one name. */
struct era {
	char name[TIMELINE_NAME];
	int64_t from_ms, until_ms;
	char former[TIMELINE_NAME]; /* or "" */
	bool vacated; /* another VM gave the name up at its beginning */
};

static void
take_row(void *arg, const char *const *fields)
{
	struct timeline *t = arg;
	struct stats_row row;

	if (stats_read(&row, fields))
		stats_add(&t->slots[timeline_slot(t, row.at)][row.metric],
		    &row.sum);
}

static void
take_mark(void *arg, const char *const *fields)
{
	const struct span s = span_of(fields);

	timeline_mark(arg, &s);
}

static void
take_rename(void *arg, const char *const *fields)
{
	const struct span s = span_of(fields);
	struct era *e = arg;

	e->from_ms = s.since_ms;
	e->vacated = strcmp(s.data, e->name) != 0;
	if (!e->vacated)
		snprintf(e->former, sizeof e->former, "%s", s.state);
}

static void
read_slots(struct timeline *t, struct historydb *d, const char *cluster,
    const struct era *e)
{
	int64_t from = e->from_ms / 1000 + (e->vacated ? t->step : 0);
	size_t first = timeline_slot(t, from);
	size_t last = timeline_slot(t, e->until_ms / 1000);
	char n[4][STATS_NUMBER];

	if (from >= timeline_time(t, t->n) || first > last)
		return;
	historydb_query(d, read_slots_sql,
	    (const char *const[]){ stats_number(n[0], t->step),
		stats_number(n[1],
		    stats_series(t->want.kind, cluster, e->name)),
		stats_number(n[2], timeline_time(t, first)),
		stats_number(n[3], timeline_time(t, last)), NULL },
	    take_row, t);
}

/* Finds its beginning too. */
static void
read_era(struct timeline *t, struct historydb *d, const char *cluster,
    struct era *e)
{
	char until[STATS_NUMBER], from[STATS_NUMBER];
	const char *params[] = { cluster, e->name,
		stats_number(until, e->until_ms), NULL, NULL };

	if (t->want.kind == STATS_OF_VM)
		historydb_query(d, read_last_rename_sql, params, take_rename,
		    e);
	read_slots(t, d, cluster, e);
	if (t->want.unmarked)
		return;
	params[3] = stats_number(from,
	    e->from_ms > t->first * 1000 ? e->from_ms : t->first * 1000);
	historydb_query(d, read_alarms_sql, params, take_mark, t);
	historydb_query(d, read_marks_sql, params, take_mark, t);
}

static void
read_eras(struct timeline *t, struct historydb *d, const char *cluster)
{
	struct era e = { .until_ms = INT64_MAX };

	memcpy(e.name, t->want.name, sizeof e.name);
	while (e.name[0] != '\0' && e.until_ms > t->first * 1000) {
		struct era before;

		read_era(t, d, cluster, &e);
		before = (struct era){ .until_ms = e.from_ms };
		memcpy(before.name, e.former, sizeof before.name);
		e = before;
	}
}

static void
take_any(void *arg, const char *const *fields)
{
	(void)fields;
	*(bool *)arg = true;
}

static void
find_cluster(struct timeline *t, struct historydb *d, const struct conf *conf)
{
	char from[STATS_NUMBER];

	for (uint32_t i = 0; i < conf->nclusters; i++) {
		bool has = false;

		historydb_query(d,
		    "SELECT 1 FROM xendeck_history WHERE kind = 'vm' AND "
		    "cluster "
		    "= $1 AND subject = $2 AND seen_ms >= $3 LIMIT 1",
		    (const char *const[]){ conf->clusters[i].name, t->want.name,
			stats_number(from, t->first * 1000), NULL },
		    take_any, &has);
		if (has && t->want.cluster != CONF_NO_CLUSTER)
			err_set(&t->err, ERR_USAGE,
			    "several clusters have had %s; choose one, as in "
			    "%s/%s",
			    t->want.name, conf->clusters[i].name, t->want.name);
		if (has)
			t->want.cluster = i;
	}
}

void
statsread(struct timeline *t, struct historydb *d, const struct conf *conf)
{
	if (historydb_is_set_up(d) && historydb_has_table(d, "xendeck_stats")) {
		if (t->want.cluster == CONF_NO_CLUSTER)
			find_cluster(t, d, conf);
		if (t->want.cluster != CONF_NO_CLUSTER)
			read_eras(t, d, conf->clusters[t->want.cluster].name);
	}
	if (d->err.kind != ERR_NONE)
		t->err = d->err;
}

/* Each report hands the kept rows, and the time of the first missing answer, on
 * to the next. */
#include "core/xen/lastknown.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* The rows of each query, by their kind and the beginning of their key. */
static const struct source {
	const char *query, *kind, *prefix;
} sources[] = {
	{ "drbdsetup", "health", "drbd" },
	{ "dmsetup", "health", "thin " },
	{ "dmsetup", "health", "multipath " },
	{ "dmsetup", "health", "snapshot " },
	{ "corosync-cfgtool", "health", "corosync " },
	{ "poll", "health", "" },
	{ "poll", "share", "" },
	{ "poll", "share-health", "" },
	{ LASTKNOWN_PACEMAKER, "crm-status", "" },
};

enum { SOURCES = sizeof sources / sizeof *sources };

static bool
is_late(const struct hostsetup *s, const char *query)
{
	if (strcmp(query, LASTKNOWN_PACEMAKER) != 0)
		return hostsetup_get(s, "late", query) != NULL;
	return hostsetup_get(s, "crm", "running") != NULL &&
	    hostsetup_get(s, "crm", "quorum") == NULL &&
	    hostsetup_get(s, "crm", "unreadable") == NULL;
}

static bool
is_missing(const struct hostsetup *now, const struct setup_fact *f)
{
	for (const struct source *s = sources; s < sources + SOURCES; s++)
		if (strcmp(f->kind, s->kind) == 0 &&
		    strncmp(f->key, s->prefix, strlen(s->prefix)) == 0 &&
		    is_late(now, s->query))
			return hostsetup_get(now, f->kind, f->key) == NULL;
	return false;
}

static bool
has_rebooted(const struct hostsetup *now, const struct hostsetup *was)
{
	const char *boot = hostsetup_get(now, "crm", "boot");
	const char *before = hostsetup_get(was, "crm", "boot");

	return boot != NULL && before != NULL && strcmp(boot, before) != 0;
}

static int64_t
late_since(const struct hostsetup *s, const char *query, int64_t wall_ms)
{
	const char *text = hostsetup_get(s, LASTKNOWN_SINCE, query);
	int64_t since_ms = text != NULL ? strtoll(text, NULL, 10) : wall_ms;

	return since_ms >= 0 && since_ms < wall_ms ? since_ms : wall_ms;
}

/* While its daemon shows signs of life, a query may take as long as it must. */
static void
put_times(struct buf *text, const struct hostsetup *now,
    const struct hostsetup *was, int64_t wall_ms)
{
	for (size_t i = 0; i < SOURCES; i++) {
		const char *query = sources[i].query;

		if (i > 0 && strcmp(query, sources[i - 1].query) == 0)
			continue;
		if (is_late(now, query) &&
		    hostsetup_get(now, "busy", query) == NULL)
			buf_printf(text, LASTKNOWN_SINCE "\t%s\t%" PRId64 "\n",
			    query, late_since(was, query, wall_ms));
	}
}

void
lastknown_keep(struct buf *text, const struct hostsetup *was, int64_t wall_ms)
{
	static const struct hostsetup none;
	struct arena a = { NULL };
	struct hostsetup now;

	if (text->len == 0)
		return;
	hostsetup_read(&now, &a, text->p, text->len);
	if (was == NULL || has_rebooted(&now, was))
		was = &none;
	put_times(text, &now, was, wall_ms);
	for (size_t i = 0; i < was->n; i++)
		if (is_missing(&now, &was->v[i]))
			buf_printf(text, "%s\t%s\t%s\n", was->v[i].kind,
			    was->v[i].key, was->v[i].value);
	arena_free(&a);
}

bool
lastknown_is_overdue(const struct hostsetup *s, const char *query,
    int64_t wall_ms)
{
	return wall_ms - late_since(s, query, wall_ms) >=
	    LASTKNOWN_MINUTES * INT64_C(60000);
}

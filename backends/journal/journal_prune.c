/* Old jobs that are over go, a few at a time, so that nobody waits for it. When
 * the journal is full, routine rounds of replication go before all others. */
#include "backends/journal/journal_db.h"

enum { AT_ONCE = 100, FREE_PAGES = 256 };

#define KEEP_MS (INT64_C(2) * 366 * 24 * 3600 * 1000)

static int
used_bytes(struct journal_db *d, int64_t *bytes, struct err *err)
{
	int64_t pages = 0, spare = 0, size = 0;

	if (journal_db_number(d, "PRAGMA page_count", &pages, err) != 0 ||
	    journal_db_number(d, "PRAGMA freelist_count", &spare, err) != 0 ||
	    journal_db_number(d, "PRAGMA page_size", &size, err) != 0)
		return -1;
	*bytes = (pages - spare) * size;
	return 0;
}

/* The keys of the oldest that ended before ?1. With ?3, only rounds of
 * replication that succeeded. */
#define OLDEST \
	"(SELECT key FROM job WHERE ended_ms > 0 AND ended_ms < ?1 AND" \
	" (NOT ?3 OR " JOURNAL_DB_IS_ROUND ") ORDER BY ended_ms, id LIMIT ?2)"

/* Drops those; how many, -1. The steps show which jobs they are, so the jobs
 * are noted first. */
static int
drop(struct journal_db *d, int64_t before_ms, bool only_rounds, struct err *err)
{
	int n;

	if (journal_db_exec(d, "CREATE TEMP TABLE IF NOT EXISTS dropped (key);"
	    "DELETE FROM dropped", err) != 0 ||
	    journal_db_run(d, journal_db_prepare(d, err,
	    "INSERT INTO dropped SELECT key FROM " OLDEST, "iii", before_ms,
	    (int64_t)AT_ONCE, (int64_t)only_rounds), err) != 0 ||
	    journal_db_exec(d, "DELETE FROM step WHERE job IN dropped;"
	    "DELETE FROM job WHERE key IN dropped", err) != 0)
		return -1;
	n = sqlite3_changes(d->db);
	if (n == 0)
		return 0;
	if (journal_db_run(d, journal_db_prepare(d, err,
	    "DELETE FROM console WHERE key <> ? AND key NOT IN"
	    " (SELECT console FROM job)", "s", d->key), err) != 0)
		return -1;
	return n;
}

int
journal_db_prune(struct journal_db *d, int64_t now_ms, int64_t max_bytes,
    struct err *err)
{
	int64_t bytes = 0;
	char vacuum[64];
	int n;

	if (journal_db_exec(d, "BEGIN IMMEDIATE", err) != 0)
		return -1;
	n = drop(d, now_ms - KEEP_MS, false, err);
	if (n == 0 && used_bytes(d, &bytes, err) != 0)
		n = -1;
	if (n == 0 && bytes > max_bytes)
		n = drop(d, now_ms, true, err);
	if (n == 0 && bytes > max_bytes)
		n = drop(d, now_ms, false, err);
	if (n >= 0 && journal_db_run(d, journal_db_prepare(d, err,
	    "DELETE FROM ready WHERE until_ms < ? AND change <"
	    " (SELECT max(change) FROM ready)", "i", now_ms), err) != 0)
		n = -1;
	if (n < 0 || journal_db_exec(d, "COMMIT", err) != 0) {
		journal_db_exec(d, "ROLLBACK", NULL);
		return -1;
	}
	sqlite3_snprintf(sizeof vacuum, vacuum, "PRAGMA incremental_vacuum(%d)",
	    FREE_PAGES);
	if (n > 0 && journal_db_exec(d, vacuum, err) != 0)
		return -1;
	return n > 0;
}

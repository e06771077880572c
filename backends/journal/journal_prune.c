/* Keeps the journal small, a little at a time, so that nobody waits for it. A
 * sweep goes from the newest job to the oldest, and deletes the routine beyond
 * a fixed amount. Other jobs go only when the journal is full. No job goes for
 * its age, as the clock may be wrong. */
#include "backends/journal/journal_db.h"
#include "backends/journal/journal_routine.h"
#include "core/base/str.h"

/* The routine that stays. A step takes about 4 KB. */
enum { ROUND_STEPS = 500, HOURLY_STEPS = 1000, OTHER_STEPS = 2500 };
/* The most work in one call. */
enum { JOBS_READ = 2000, JOBS_DELETED = 400, STEPS_DELETED = 1000 };

extern const char outside_prune_sql[];

#define VACUUM_SOME "PRAGMA incremental_vacuum(1500)"

struct batch {
	int64_t ids[JOBS_DELETED], steps;
	size_t n;
};

static bool
has_room(const struct batch *b)
{
	return b->n < JOBS_DELETED && b->steps < STEPS_DELETED;
}

static void
add(struct batch *b, int64_t id, int64_t steps)
{
	b->ids[b->n++] = id;
	b->steps += steps;
}

static int
delete_job(struct journal_db *d, int64_t id, struct err *err)
{
	if (journal_db_run(d, journal_db_prepare(d, err,
	    "DELETE FROM step WHERE job = (SELECT key FROM job WHERE id = ?)",
	    "i", id), err) != 0)
		return -1;
	return journal_db_run(d, journal_db_prepare(d, err,
	    "DELETE FROM job WHERE id = ?", "i", id), err);
}

static int
delete_jobs(struct journal_db *d, const struct batch *b, struct err *err)
{
	int rc;

	if (b->n == 0)
		return 0;
	rc = journal_db_exec(d, "BEGIN IMMEDIATE", err);
	for (size_t i = 0; rc == 0 && i < b->n; i++)
		rc = delete_job(d, b->ids[i], err);
	if (rc == 0 && journal_db_exec(d, VACUUM_SOME "; COMMIT", err) == 0)
		return 0;
	journal_db_exec(d, "ROLLBACK", NULL);
	return -1;
}

#define STEPS "(SELECT count(*) FROM step WHERE step.job = job.key)"

struct quota {
	int64_t *seen, most;
};

/* Each kind of routine has its own, so the frequent ones displace no other. */
static struct quota
quota_of(struct journal_sweep *s, const char *kind)
{
	if (str_same(kind, ROUTINE_ROUND))
		return (struct quota){ &s->round_steps, ROUND_STEPS };
	if (str_same(kind, ROUTINE_HOURLY))
		return (struct quota){ &s->hourly_steps, HOURLY_STEPS };
	return (struct quota){ &s->other_steps, OTHER_STEPS };
}

/* A first failure stays, and so does the success that ends it. */
static int
find_old_routine(struct batch *b, struct journal_db *d, struct err *err)
{
	struct journal_sweep *s = &d->sweep;
	sqlite3_stmt *st = journal_db_prepare(d, err,
	    "SELECT id, kind, CASE WHEN kind NOT NULL AND " ROUTINE_REPEATS
	    " THEN " STEPS " END FROM (SELECT *, " ROUTINE_KIND " AS kind"
	    " FROM job WHERE id < ? ORDER BY id DESC) AS job", "i",
	    s->below_id > 0 ? s->below_id : INT64_MAX);
	int rc = st != NULL ? 1 : -1;

	for (int n = 0; rc == 1 && n < JOBS_READ && has_room(b) &&
	     (rc = journal_db_step(d, st, err)) == 1; n++) {
		const struct quota q =
		    quota_of(s, (const char *)sqlite3_column_text(st, 1));
		int64_t steps = sqlite3_column_int64(st, 2);

		s->below_id = sqlite3_column_int64(st, 0);
		if (steps > 0 && *q.seen >= q.most)
			add(b, s->below_id, steps);
		*q.seen += steps;
	}
	sqlite3_finalize(st);
	s->is_over = rc == 0 || s->below_id <= 0;
	return rc < 0 ? -1 : 0;
}

/* `backup run` has no mark, as it is a person's or cron's. */
static int
find_oldest(struct batch *b, struct journal_db *d, bool only_scheduled,
    struct err *err)
{
	enum { AT_ONCE = 100 };
	sqlite3_stmt *st = journal_db_prepare(d, err,
	    "SELECT id, " STEPS " FROM job WHERE ended_ms <> 0 AND (NOT ? OR"
	    " title GLOB 'scheduled backups*' OR " ROUTINE_PURPOSE " NOT NULL)"
	    " ORDER BY id LIMIT ?", "ii", (int64_t)only_scheduled,
	    (int64_t)AT_ONCE);
	int rc = st != NULL ? 1 : -1;

	while (rc == 1 && has_room(b) && (rc = journal_db_step(d, st, err)) == 1)
		add(b, sqlite3_column_int64(st, 0), sqlite3_column_int64(st, 1));
	sqlite3_finalize(st);
	return rc < 0 ? -1 : 0;
}

static int
find_excess(struct batch *b, struct journal_db *d, int64_t max_bytes,
    struct err *err)
{
	int64_t bytes = 0;

	if (journal_db_number(d, "SELECT (page_count - freelist_count) * "
	    "page_size FROM pragma_page_count, pragma_freelist_count, "
	    "pragma_page_size", &bytes, err) != 0)
		return -1;
	if (bytes <= max_bytes)
		return 0;
	if (find_oldest(b, d, true, err) != 0)
		return -1;
	return b->n > 0 ? 0 : find_oldest(b, d, false, err);
}

/* Gives free pages back to the file system. 1: call it again. */
static int
shrink(struct journal_db *d, struct err *err)
{
	int64_t before = 0, after = 0;

	if (journal_db_number(d, "PRAGMA freelist_count", &before, err) != 0 ||
	    (before > 0 && journal_db_exec(d, VACUUM_SOME, err) != 0) ||
	    journal_db_number(d, "PRAGMA freelist_count", &after, err) != 0)
		return -1;
	return after > 0 && after < before;
}

/* The newest withdrawals stay: a guard or a console that has not read one yet
 * would keep its notice. Notices that have only expired may hold again once the
 * clock is right, so the newest stay, and the others go slowly. The last change
 * stays, as readers count from it. */
static int
delete_leftovers(struct journal_db *d, int64_t now_ms, struct err *err)
{
	if (journal_db_exec(d, outside_prune_sql, err) != 0 ||
	    journal_db_exec(d,
	    "DELETE FROM ready WHERE alarm IN (SELECT alarm FROM ready"
	    " WHERE until_ms = 0 ORDER BY change DESC LIMIT -1 OFFSET 10000)",
	    err) != 0 ||
	    journal_db_run(d, journal_db_prepare(d, err,
	    "DELETE FROM console WHERE key <> ? AND key NOT IN"
	    " (SELECT console FROM job)", "s", d->key), err) != 0)
		return -1;
	return journal_db_run(d, journal_db_prepare(d, err,
	    "DELETE FROM ready WHERE change < (SELECT max(change) FROM ready)"
	    " AND alarm IN (SELECT alarm FROM"
	    "  (SELECT alarm, until_ms FROM ready WHERE until_ms BETWEEN 1 AND ?"
	    "   ORDER BY until_ms DESC LIMIT -1 OFFSET 1000)"
	    "  ORDER BY until_ms LIMIT 10)", "i", now_ms), err);
}

static int
advance(struct journal_db *d, int64_t now_ms, int64_t max_bytes,
    struct err *err)
{
	struct batch b = { .n = 0 };
	int more;

	if (!d->sweep.is_over && find_old_routine(&b, d, err) != 0)
		return -1;
	if (d->sweep.is_over && b.n == 0 &&
	    find_excess(&b, d, max_bytes, err) != 0)
		return -1;
	if (!d->sweep.is_over || b.n > 0)
		return delete_jobs(d, &b, err) == 0 ? 1 : -1;
	more = shrink(d, err);
	return more != 0 ? more : delete_leftovers(d, now_ms, err);
}

int
journal_db_prune(struct journal_db *d, int64_t now_ms, int64_t max_bytes,
    struct err *err)
{
	int more = advance(d, now_ms, max_bytes, err);

	if (more != 1)
		d->sweep = (struct journal_sweep){ .is_over = false };
	return more;
}

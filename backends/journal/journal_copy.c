/* A table travels whole whenever it has changed, so a copy needs no history.
 * Each value is a text, and the columns' types turn numbers back. */
#include "backends/journal/journal_copy.h"

#include <string.h>

#include "backends/journal/journal_db.h"
#include "backends/journal/journal_routine.h"
#include "backends/os/clock.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/jobs/purpose.h"

extern const char read_notices_sql[], merge_notices_sql[],
    read_maintenance_sql[], merge_maintenance_sql[], read_definitions_sql[],
    merge_definitions_sql[], merge_jobs_sql[], merge_steps_sql[],
    note_abandoned_sql[];
extern const char absorb_begin_sql[], absorb_notices_sql[],
    absorb_maintenance_sql[], absorb_jobs_sql[], absorb_steps_sql[];

/* A copied job has this in place of its console. */
#define RUNNING "'running elsewhere'"
#define ENDED   "'ended elsewhere'"

/* The jobs that began or ended lately: within the last `depth` jobs, or within
 * ten minutes of the newest. Most jobs are rounds of replication, which stay
 * unless they are a first failure. */
#define LATE_JOBS                                                              \
	"(SELECT id FROM job WHERE ended_ms = 0 UNION"                         \
	" SELECT id FROM job WHERE id > (SELECT max(id) FROM job) -"           \
	"  (SELECT jobs FROM depth) UNION ALL"                                 \
	" SELECT id FROM job WHERE ended_ms >"                                 \
	"  (SELECT made_ms - 600000 FROM job ORDER BY id DESC LIMIT 1))"
#define RECENT_JOBS                                                            \
	"(SELECT key FROM job WHERE id IN " LATE_JOBS                          \
	" AND CASE WHEN " ROUTINE_PURPOSE " IS NOT '" ROUTINE_ROUND "' THEN 1" \
	" WHEN ended_ms = 0 OR state = 'done' THEN 0 ELSE "                    \
	"NOT " ROUTINE_REPEATS " END ORDER BY +id DESC LIMIT 1000)"

static const struct table {
	const char *select, *merge;
	const char *absorb; /* or NULL */
} tables[] = {
	{ read_notices_sql, merge_notices_sql, absorb_notices_sql },
	{ read_maintenance_sql, merge_maintenance_sql, absorb_maintenance_sql },
	{ "SELECT cluster, host, obs, heard_ms FROM heard",
	    "REPLACE INTO heard SELECT * FROM copied", NULL },
	{ read_definitions_sql, merge_definitions_sql, NULL },
	{ "SELECT key, title, operator, state, outcome, adopted, made_ms, "
	  "CAST(iif(console = " RUNNING
	  ", 0, ended_ms) AS INTEGER) AS ended_ms, goal, partly FROM job WHERE "
	  "key IN " RECENT_JOBS " ORDER BY id",
	    merge_jobs_sql, absorb_jobs_sql },
	{ "SELECT job, i, op, host, host_to, cluster, vm, uuid, domid, "
	  "boot_id, value, cap, flags, arg, arg2, body, why, after, state, "
	  "run_id, tries, NULL AS command, status, words, outcome, began_ms, "
	  "ended_ms FROM step WHERE job IN " RECENT_JOBS,
	    merge_steps_sql, absorb_steps_sql },
};

enum {
	TABLES = sizeof tables / sizeof *tables,
	DECISION_TABLES = 2, /* the first ones */
	JOB_TABLES = 2,      /* the last ones */
	STEP_TABLE = TABLES - 1,
	DECISIONS_MAX = 64 << 20,
	COLUMNS_MAX = 40
};

struct journal_copy {
	struct journal_db d;
	uint32_t ntables;      /* that are read */
	int64_t version;       /* SQLite's, at the last read */
	uint64_t sums[TABLES]; /* of what that gave */
	struct mono prune_at;  /* when the next sweep is due */
};

struct journal_copy *
journal_copy_open(const char *path, struct err *err)
{
	struct journal_copy *c = x_calloc(1, sizeof *c);

	c->d.path = x_strdup(path);
	c->ntables = TABLES;
	if (journal_db_open(&c->d, err) == 0 &&
	    journal_db_exec(&c->d,
		"PRAGMA temp_store = MEMORY;"
		"CREATE TEMP TABLE depth AS SELECT 100 AS jobs",
		err) == 0)
		return c;
	journal_copy_close(c);
	return NULL;
}

void
journal_copy_close(struct journal_copy *c)
{
	if (c != NULL)
		journal_db_close(&c->d);
	x_free(c);
}

static int
finish(struct journal_db *d, int rc, struct err *err)
{
	if (rc == 0 && journal_db_exec(d, "COMMIT", err) == 0)
		return 0;
	journal_db_exec(d, "ROLLBACK", NULL);
	return -1;
}

/* --- Reading --- */

void
journal_copy_omit_jobs(struct journal_copy *c)
{
	c->ntables = TABLES - JOB_TABLES;
}

/* Its number, each row after a 1, and a 0. */
static int
read_table(struct journal_copy *c, uint32_t table, struct buf *out,
    struct err *err)
{
	sqlite3_stmt *st =
	    journal_db_prepare(&c->d, err, tables[table].select, "");
	size_t start = out->len;
	int full = bytes_put_u32(out, table), rc = -1;
	uint64_t sum;

	while (st != NULL && (rc = journal_db_step(&c->d, st, err)) == 1) {
		full |= bytes_put_u32(out, 1);
		for (int i = 0; i < sqlite3_column_count(st); i++)
			full |= bytes_put_text(out,
			    (const char *)sqlite3_column_text(st, i));
	}
	sqlite3_finalize(st);
	if (full != 0 || bytes_put_u32(out, 0) != 0)
		return err_set(err, ERR_FAILED,
		    "the journal's state is too large to copy");
	sum = hash_more(HASH_START, out->p + start, out->len - start);
	if (sum == c->sums[table])
		out->len = start;
	c->sums[table] = sum;
	return rc;
}

int
journal_copy_read(struct journal_copy *c, struct buf *out, int64_t *serial,
    struct err *err)
{
	int64_t was = c->version;
	int rc =
	    journal_db_number(&c->d, "PRAGMA data_version", &c->version, err);

	if (rc != 0 || c->version == was)
		return rc;
	if (journal_db_exec(&c->d, "BEGIN", err) != 0)
		return -1;
	if (c->ntables == TABLES)
		rc = journal_db_number(&c->d, "SELECT max(change) FROM ready",
		    serial, err);
	for (uint32_t i = 0; rc == 0 && i < c->ntables; i++)
		rc = read_table(c, i, out, err);
	return finish(&c->d, rc, err);
}

int
journal_copy_read_old_jobs(struct journal_copy *c, struct buf *out,
    struct err *err)
{
	int rc = journal_db_exec(&c->d, "BEGIN; UPDATE depth SET jobs = 100000",
	    err);

	for (uint32_t i = TABLES - JOB_TABLES; rc == 0 && i < TABLES; i++)
		rc = read_table(c, i, out, err);
	journal_db_exec(&c->d, "ROLLBACK", NULL);
	return rc;
}

/* --- Writing --- */

/* Creates "copied", and returns the statement that adds a row; or NULL. */
static sqlite3_stmt *
begin_table(struct journal_db *d, const struct table *t, struct err *err)
{
	char *sql = x_asprintf("DROP TABLE IF EXISTS temp.copied; CREATE TEMP "
			       "TABLE copied AS %s LIMIT 0",
	    t->select);
	char insert[64 + 2 * COLUMNS_MAX] = "INSERT INTO copied VALUES (?";
	int rc = journal_db_exec(d, sql, err);
	int64_t columns;

	x_free(sql);
	if (rc != 0 ||
	    journal_db_number(d,
		"SELECT count(*) FROM pragma_table_info('copied')", &columns,
		err) != 0)
		return NULL;
	for (int i = 1; i < columns && i < COLUMNS_MAX; i++)
		strcat(insert, ",?");
	return journal_db_prepare(d, err, strcat(insert, ")"), "");
}

static int
write_table(struct journal_db *d, struct bytes_in *in, bool absorbs,
    struct err *err)
{
	uint32_t table = bytes_u32(in);
	sqlite3_stmt *st =
	    table < TABLES ? begin_table(d, &tables[table], err) : NULL;
	int rc = st != NULL ? 0 : -1;
	const char *sql;

	while (rc == 0 && bytes_u32(in) != 0) {
		for (int i = 1; i <= sqlite3_bind_parameter_count(st); i++)
			sqlite3_bind_text(st, i, bytes_text(in), -1, x_free);
		rc = journal_db_step(d, st, err);
		sqlite3_reset(st);
	}
	sqlite3_finalize(st);
	if (in->bad || table >= TABLES)
		return err_set(err, ERR_FAILED,
		    "the journal's copy is damaged");
	if (rc != 0 ||
	    (table == STEP_TABLE &&
		journal_db_mask_urls(d, "copied", err) != 0))
		return -1;
	sql = absorbs ? tables[table].absorb : tables[table].merge;
	return sql != NULL ? journal_db_exec(d, sql, err) : 0;
}

/* Otherwise a guard that returns here after weeks would continue them. */
static int
close_orphans(struct journal_db *d, struct err *err)
{
	sqlite3_stmt *st = journal_db_prepare(d, err,
	    "SELECT key, console FROM job WHERE ended_ms = 0 ORDER BY +id", "");
	int rc = st != NULL ? 0 : -1;

	while (rc == 0 && (rc = journal_db_step(d, st, err)) == 1) {
		const char *key = (const char *)sqlite3_column_text(st, 0);
		const char *console = (const char *)sqlite3_column_text(st, 1);

		rc = journal_db_alive(d, console) ?
		    0 :
		    journal_db_put_unknown(d, key,
			"guard has moved to another host since", err);
	}
	sqlite3_finalize(st);
	return rc;
}

static int
write_tables(struct journal_db *d, struct bytes_in *in, bool absorbs,
    struct err *err)
{
	int rc = absorbs ? journal_db_exec(d, absorb_begin_sql, err) :
			   close_orphans(d, err);

	while (rc == 0 && in->n > 0)
		rc = write_table(d, in, absorbs, err);
	return rc;
}

/* No console may ever open a journal that only receives copies. A failure is
 * tried again later, and must not hold up the copy. */
static void
prune(struct journal_copy *c)
{
	const struct mono now = clock_now();

	if (mono_reached(c->prune_at, now) &&
	    journal_db_prune(&c->d, clock_wall_ms(), JOURNAL_DB_MAX_BYTES,
		NULL) != 1)
		c->prune_at = mono_add_ms(now, JOURNAL_DB_PRUNE_MS);
}

int
journal_copy_write(struct journal_copy *c, struct bytes_in *in, struct err *err)
{
	if (journal_db_exec(&c->d, "BEGIN IMMEDIATE", err) != 0 ||
	    finish(&c->d, write_tables(&c->d, in, false, err), err) != 0)
		return -1;
	prune(c);
	return 0;
}

int
journal_copy_absorb(struct journal_copy *c, struct bytes_in *in,
    struct err *err)
{
	if (journal_db_exec(&c->d, "BEGIN IMMEDIATE", err) != 0)
		return -1;
	return finish(&c->d, write_tables(&c->d, in, true, err), err);
}

int
journal_copy_catch_up(struct journal_copy *c, struct bytes_in *in,
    struct err *err)
{
	struct buf own = BUF_INIT(DECISIONS_MAX);
	int rc = 0;

	if (journal_db_exec(&c->d, "BEGIN IMMEDIATE", err) != 0)
		return -1;
	memset(c->sums, 0, sizeof c->sums);
	for (uint32_t i = 0; rc == 0 && i < DECISION_TABLES; i++)
		rc = read_table(c, i, &own, err);
	if (rc == 0)
		rc = write_tables(&c->d, in, false, err);
	if (rc == 0)
		rc = write_tables(&c->d,
		    &(struct bytes_in){
			(const unsigned char *)own.p, own.len, false },
		    true, err);
	buf_free(&own);
	return finish(&c->d, rc, err);
}

/* --- Jobs of another host --- */

int64_t
journal_copy_running(struct journal_copy *c, struct err *err)
{
	int64_t n;

	return journal_db_number(&c->d,
		   "SELECT count(*) FROM job WHERE console = " RUNNING, &n,
		   err) == 0 ?
	    n :
	    -1;
}

int
journal_copy_abandon(struct journal_copy *c, const char *key, struct err *err)
{
	if (journal_db_run(&c->d,
		journal_db_prepare(&c->d, err, note_abandoned_sql, "si", key,
		    (int64_t)PURPOSES),
		err) != 0)
		return -1;
	return journal_db_exec(&c->d,
	    "UPDATE job SET console = " ENDED " WHERE console = " RUNNING, err);
}

/* The database itself, for who writes: made, brought forward, looked through.
 * The schema has a number and only goes forward; one that is newer than this
 * program is left alone. */
#define _GNU_SOURCE
#include "backends/journal/journal_db.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "core/base/mem.h"

enum { CHECKED_PAGES = 4096 }; /* of a small one all is looked at */

extern const char migrate_5_sql[], mask_urls_sql[];

/* One entry per step of the schema; its number is the index plus one. Entries
 * that were released are never changed. */
static const char *const schema[] = {
	"CREATE TABLE console (key TEXT PRIMARY KEY, operator TEXT NOT NULL,"
	" pid INTEGER NOT NULL, began_ms INTEGER NOT NULL) WITHOUT ROWID;"
	"CREATE TABLE job (id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE,"
	" console TEXT NOT NULL, title TEXT NOT NULL, operator TEXT NOT NULL,"
	" state TEXT NOT NULL, outcome TEXT, adopted INTEGER NOT NULL,"
	" made_ms INTEGER NOT NULL, ended_ms INTEGER NOT NULL);"
	"CREATE INDEX job_open ON job (console) WHERE ended_ms = 0;"
	"CREATE INDEX job_ended ON job (ended_ms);"
	"CREATE TABLE step (job TEXT NOT NULL, i INTEGER NOT NULL,"
	" op TEXT NOT NULL, host TEXT, host_to TEXT, cluster TEXT, vm TEXT,"
	" uuid TEXT NOT NULL, domid INTEGER NOT NULL, boot_id TEXT,"
	" value INTEGER NOT NULL, cap INTEGER NOT NULL,"
	" flags INTEGER NOT NULL, arg TEXT, arg2 TEXT, body TEXT, why TEXT,"
	" after TEXT NOT NULL, state TEXT NOT NULL, run_id TEXT,"
	" tries INTEGER NOT NULL, command TEXT, status INTEGER NOT NULL,"
	" words TEXT, outcome TEXT, began_ms INTEGER NOT NULL,"
	" ended_ms INTEGER NOT NULL, PRIMARY KEY (job, i)) WITHOUT ROWID;"
	"CREATE TABLE claim (cluster TEXT NOT NULL, name TEXT NOT NULL,"
	" uuid TEXT NOT NULL, job TEXT NOT NULL,"
	" PRIMARY KEY (cluster, name, uuid, job)) WITHOUT ROWID;"
	"CREATE INDEX claim_job ON claim (job);"
	"CREATE INDEX claim_uuid ON claim (cluster, uuid);"
	"CREATE TABLE text (id INTEGER PRIMARY KEY, body TEXT NOT NULL,"
	" hash INTEGER NOT NULL);"
	"CREATE INDEX text_hash ON text (hash);"
	"CREATE TABLE def (cluster TEXT NOT NULL, host TEXT NOT NULL,"
	" path TEXT NOT NULL, name TEXT NOT NULL, uuid TEXT NOT NULL,"
	" text INTEGER, since_ms INTEGER NOT NULL, mtime_ms INTEGER NOT NULL,"
	" seen_ms INTEGER NOT NULL,"
	" PRIMARY KEY (cluster, host, path, since_ms)) WITHOUT ROWID;"
	"CREATE INDEX def_name ON def (cluster, name);"
	"CREATE INDEX def_text ON def (text);"
	"CREATE TABLE ready (alarm TEXT PRIMARY KEY,"
	" until_ms INTEGER NOT NULL, who TEXT NOT NULL,"
	" change INTEGER NOT NULL) WITHOUT ROWID;",
	"CREATE TABLE maintenance (cluster TEXT NOT NULL, what TEXT NOT NULL,"
	" host TEXT NOT NULL, vm TEXT, uuid TEXT, was TEXT, now TEXT, who TEXT,"
	" why TEXT, since_ms INTEGER NOT NULL, change INTEGER NOT NULL,"
	" PRIMARY KEY (cluster, what)) WITHOUT ROWID;",
	"CREATE TABLE heard (cluster TEXT NOT NULL, host TEXT NOT NULL,"
	" obs TEXT NOT NULL, heard_ms INTEGER NOT NULL,"
	" PRIMARY KEY (cluster, host)) WITHOUT ROWID;",
	/* Consoles of before may still be writing rows without these. */
	("ALTER TABLE job ADD COLUMN goal TEXT;"
	"ALTER TABLE job ADD COLUMN partly INTEGER NOT NULL DEFAULT 0;"),
	migrate_5_sql,
};

_Static_assert(sizeof schema / sizeof schema[0] == JOURNAL_DB_SCHEMA,
    "readers go by the schema's number");

/* --- Statements ----------------------------------------------------------- */

int
journal_db_full(const struct journal_db *d, struct err *err)
{
	return journal_db_fail_by(d, SQLITE_FULL, err);
}

int
journal_db_exec(struct journal_db *d, const char *sql, struct err *err)
{
	if (sqlite3_exec(d->db, sql, NULL, NULL, NULL) != SQLITE_OK)
		return journal_db_fail(d, err);
	return 0;
}

int
journal_db_run(struct journal_db *d, sqlite3_stmt *st, struct err *err)
{
	int rc = st != NULL ? journal_db_step(d, st, err) : -1;

	sqlite3_finalize(st);
	return rc < 0 ? -1 : 0;
}

/* --- Opening -------------------------------------------------------------- */

/* Where the operator has made a directory that several people share (its group
 * is passed on), the group may write, or read if it may not write there;
 * nowhere else is anything for others. */
static mode_t
mask_for(const char *dir)
{
	struct stat st;

	if (stat(dir, &st) != 0 || (st.st_mode & S_ISGID) == 0)
		return 077;
	return (st.st_mode & S_IWGRP) != 0 ? 007 : 027;
}

/* Sets *mask to what files there are made with. */
static int
make_dirs(const char *path, mode_t *mask, struct err *err)
{
	char *dir = x_strdup(path), *slash;
	int rc = 0;

	for (slash = strchr(dir + 1, '/'); slash != NULL && rc == 0;
	     slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		if (mkdir(dir, 0700) != 0 && errno != EEXIST)
			rc = err_set(err, ERR_FAILED, "cannot create the "
			    "journal directory %s: %s; actions are disabled",
			    dir, strerror(errno));
		*slash = '/';
	}
	slash = strrchr(dir, '/');
	if (slash != NULL && slash != dir)
		*slash = '\0';
	*mask = mask_for(dir);
	x_free(dir);
	return rc;
}

/* SQLite makes one that only its owner may write, whatever the directory says,
 * and its other files after it. What goes wrong here it says better. Whoever
 * may write into the directory can put a link there: no other file is opened to
 * a group by it. */
static void
make_file(const char *path, mode_t want)
{
	struct stat st;
	int fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_NONBLOCK |
	    O_CLOEXEC, want);

	if (fd < 0)
		return;
	if (fstat(fd, &st) == 0 && S_ISREG(st.st_mode) && st.st_nlink == 1 &&
	    st.st_uid == geteuid() && (st.st_mode & want) != want)
		fchmod(fd, (st.st_mode & 07777) | want);
	close(fd);
}

int
journal_db_mask_urls(struct journal_db *d, const char *table, struct err *err)
{
	char *sql = x_asprintf("UPDATE %s %s", table, mask_urls_sql);
	int rc = journal_db_exec(d, sql, err);

	x_free(sql);
	return rc;
}

static int
upgrade(struct journal_db *d, struct err *err)
{
	int64_t version = 0;
	char sql[128];
	int rc;

	if (journal_db_exec(d, "BEGIN IMMEDIATE", err) != 0)
		return -1;
	rc = journal_db_version(d, &version, err);
	for (int64_t v = version; v < JOURNAL_DB_SCHEMA && rc == 0; v++)
		rc = journal_db_exec(d, schema[v], err);
	if (rc == 0 && version < JOURNAL_DB_MIGRATED)
		rc = journal_db_mask_urls(d, "step", err);
	if (rc == 0 && version < JOURNAL_DB_SCHEMA) {
		snprintf(sql, sizeof sql, "PRAGMA application_id = %d;"
		    "PRAGMA user_version = %d; UPDATE schema SET step = %d",
		    JOURNAL_DB_APPLICATION, JOURNAL_DB_NEEDED, JOURNAL_DB_SCHEMA);
		rc = journal_db_exec(d, sql, err);
	}
	if (rc == 0) {
		d->version = JOURNAL_DB_SCHEMA;
		return journal_db_exec(d, "COMMIT", err);
	}
	journal_db_exec(d, "ROLLBACK", NULL);
	return -1;
}

int
journal_db_upgrade_copy(struct journal_db *d, struct err *err)
{
	sqlite3_backup *backup = NULL;
	sqlite3 *copy;
	int code = sqlite3_open("", &copy);

	if (code == SQLITE_OK)
		backup = sqlite3_backup_init(copy, "main", d->db, "main");
	code = backup != NULL ? sqlite3_backup_step(backup, -1) :
	    sqlite3_errcode(copy);
	sqlite3_backup_finish(backup);
	sqlite3_close_v2(d->db);
	d->db = copy;
	if (code != SQLITE_DONE)
		return journal_db_fail_by(d, code, err);
	journal_db_add_step_functions(d);
	return upgrade(d, err);
}

/* wall_ms() in SQL, in place of SQLite's own clock. */
static void
give_wall_ms(sqlite3_context *context, int argc, sqlite3_value **argv)
{
	(void)argc;
	(void)argv;
	sqlite3_result_int64(context, clock_wall_ms());
}

/* Several that find no database make it at the same time; switching to WAL does
 * not wait for its lock by itself. */
static int
use_wal(struct journal_db *d, struct err *err)
{
	for (int waited = 0;; waited += 20) {
		int rc = sqlite3_exec(d->db, "PRAGMA journal_mode = WAL", NULL,
		    NULL, NULL);

		if (rc == SQLITE_OK)
			return 0;
		if ((rc & 0xff) != SQLITE_BUSY ||
		    waited >= clock_limit(JOURNAL_DB_BUSY_MS))
			return journal_db_fail(d, err);
		nanosleep(&(struct timespec){ .tv_nsec = 20000000 }, NULL);
	}
}

/* A small one is looked through, so that a damaged page is known before
 * anything relies on it. */
static int
look_through(struct journal_db *d, struct err *err)
{
	sqlite3_stmt *st;
	int64_t pages;
	int rc;

	if (journal_db_number(d, "PRAGMA page_count", &pages, err) != 0)
		return -1;
	if (pages > CHECKED_PAGES)
		return 0;
	st = journal_db_prepare(d, err, "PRAGMA quick_check(1)", "");
	if (st == NULL)
		return -1;
	rc = journal_db_step(d, st, err);
	if (rc == 1 && strcmp((const char *)sqlite3_column_text(st, 0),
	    "ok") != 0)
		rc = journal_db_fail_by(d, SQLITE_CORRUPT, err);
	sqlite3_finalize(st);
	return rc < 0 ? -1 : 0;
}

static int
set_up(struct journal_db *d, struct err *err)
{
	char sql[64];

	sqlite3_extended_result_codes(d->db, 1);
	sqlite3_busy_timeout(d->db, (int)clock_limit(JOURNAL_DB_BUSY_MS));
	sqlite3_create_function(d->db, "wall_ms", 0, SQLITE_UTF8, NULL,
	    give_wall_ms, NULL, NULL);
	sqlite3_db_config(d->db, SQLITE_DBCONFIG_DEFENSIVE, 1, NULL);
	sqlite3_db_config(d->db, SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0, NULL);
	/* Before the first table; then nothing changes it. */
	if (journal_db_exec(d, "PRAGMA auto_vacuum = INCREMENTAL", err) != 0 ||
	    use_wal(d, err) != 0 ||
	    journal_db_exec(d, "PRAGMA synchronous = FULL", err) != 0 ||
	    look_through(d, err) != 0 || upgrade(d, err) != 0)
		return -1;
	if (d->max_pages == 0)
		return 0;
	snprintf(sql, sizeof sql, "PRAGMA max_page_count = %d",
	    (int)d->max_pages);
	return journal_db_exec(d, sql, err);
}

int
journal_db_open(struct journal_db *d, struct err *err)
{
	int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE |
	    SQLITE_OPEN_NOMUTEX;
	mode_t mask = 077;
	int code;

	d->memory = strcmp(d->path, ":memory:") == 0;
	if (!d->memory && make_dirs(d->path, &mask, err) != 0)
		return -1;
	umask(mask); /* for the files that the library makes */
	if (!d->memory)
		make_file(d->path, 0660 & ~mask);
	code = sqlite3_open_v2(d->path, &d->db, flags, NULL);
	if (code != SQLITE_OK)
		journal_db_fail(d, err);
	else
		journal_db_add_step_functions(d);
	if (code == SQLITE_OK && set_up(d, err) == 0) {
		/* Every notice asks for the last change, and routine for the job
		 * before it. The schema's version stays, as each xendeck works
		 * with and without these indexes. */
		journal_db_exec(d, "CREATE INDEX IF NOT EXISTS ready_change"
		    " ON ready (change);"
		    "CREATE INDEX IF NOT EXISTS job_title ON job (title)", NULL);
		return 0;
	}
	sqlite3_close_v2(d->db);
	d->db = NULL;
	return -1;
}

/* The database for who only looks: asked, never made and never written. The
 * wall screen has this and journal_follow.c of the journal, and nothing that
 * writes. */
#define _GNU_SOURCE
#include "backends/journal/journal_db.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/journal/journal.h"
#include "backends/os/clock.h"
#include "core/base/mem.h"
#include "core/model/noticekind.h"

/* --- What is said when it fails ------------------------------------------- */

/* What follows from it for who writes, beginning with "; ". */
static const char *
follows(const struct journal_db *d, int code)
{
	if (d->reads)
		return "";
	switch (code & 0xff) {
	case SQLITE_FULL:
		return "; actions are disabled until space is freed";
	case SQLITE_BUSY:
	case SQLITE_LOCKED:
		return "; actions are disabled until it is unlocked";
	case SQLITE_CORRUPT:
	case SQLITE_NOTADB:
		return "; actions are disabled until you move it away or "
		    "restore it from a backup";
	default:
		return "; actions are disabled";
	}
}

static int
fail_otherwise(const struct journal_db *d, int code, struct err *err)
{
	bool system = errno != 0 && (code & 0xff) != SQLITE_ERROR;

	return err_set(err, ERR_FAILED, "the journal %s cannot be used: "
	    "%s%s%s%s", d->path, d->db != NULL &&
	    sqlite3_errcode(d->db) != SQLITE_OK ? sqlite3_errmsg(d->db) :
	    sqlite3_errstr(code), system ? ": " : "",
	    system ? strerror(errno) : "", follows(d, code));
}

int
journal_db_fail_by(const struct journal_db *d, int code, struct err *err)
{
	const char *then = follows(d, code);

	switch (code & 0xff) {
	case SQLITE_FULL:
		return err_set(err, ERR_FAILED, "the journal %s cannot be "
		    "written: its disk is full%s", d->path,
		    then);
	case SQLITE_BUSY:
	case SQLITE_LOCKED:
		return err_set(err, ERR_FAILED, "the journal %s has been "
		    "locked by another program for more than %d s%s", d->path,
		    JOURNAL_DB_BUSY_MS / 1000, then);
	case SQLITE_READONLY:
	case SQLITE_PERM:
	case SQLITE_AUTH:
		return err_set(err, ERR_FAILED, d->reads ? "the journal %s "
		    "can be read by this user only while a console has it "
		    "open%s" : "the journal %s may not be written by this "
		    "user, or its disk is read-only%s", d->path, then);
	case SQLITE_CORRUPT:
	case SQLITE_NOTADB:
		return err_set(err, ERR_FAILED, "the journal %s is damaged, "
		    "or not a journal%s", d->path, then);
	default:
		return fail_otherwise(d, code, err);
	}
}

int
journal_db_fail(const struct journal_db *d, struct err *err)
{
	int code = d->db != NULL ? sqlite3_extended_errcode(d->db) :
	    SQLITE_NOMEM;

	errno = d->db != NULL ? sqlite3_system_errno(d->db) : 0;
	return journal_db_fail_by(d, code, err);
}

/* --- Statements ----------------------------------------------------------- */

sqlite3_stmt *
journal_db_prepare(struct journal_db *d, struct err *err, const char *sql,
    const char *types, ...)
{
	sqlite3_stmt *st = NULL;
	int rc = sqlite3_prepare_v2(d->db, sql, -1, &st, NULL);
	va_list ap;

	va_start(ap, types);
	for (int i = 1; types[i - 1] != '\0' && rc == SQLITE_OK; i++)
		if (types[i - 1] == 's')
			rc = sqlite3_bind_text(st, i, va_arg(ap, char *), -1,
			    SQLITE_TRANSIENT);
		else
			rc = sqlite3_bind_int64(st, i, va_arg(ap, int64_t));
	va_end(ap);
	if (rc == SQLITE_OK)
		return st;
	journal_db_fail(d, err);
	sqlite3_finalize(st);
	return NULL;
}

int
journal_db_step(struct journal_db *d, sqlite3_stmt *st, struct err *err)
{
	int rc = sqlite3_step(st);

	if (rc == SQLITE_ROW)
		return 1;
	return rc == SQLITE_DONE ? 0 : journal_db_fail(d, err);
}

char *
journal_db_text(sqlite3_stmt *st, int column)
{
	const unsigned char *s = sqlite3_column_text(st, column);

	return s != NULL ? x_strdup((const char *)s) : NULL;
}

int
journal_db_number(struct journal_db *d, const char *sql, int64_t *value,
    struct err *err)
{
	sqlite3_stmt *st = journal_db_prepare(d, err, sql, "");
	int rc;

	if (st == NULL)
		return -1;
	rc = journal_db_step(d, st, err);
	*value = rc == 1 ? sqlite3_column_int64(st, 0) : 0;
	sqlite3_finalize(st);
	return rc < 0 ? -1 : 0;
}

/* --- Opening -------------------------------------------------------------- */

char *
journal_default_path(struct err *err)
{
	const char *xdg = getenv("XDG_STATE_HOME"), *home = getenv("HOME");

	if (xdg != NULL && xdg[0] == '/')
		return x_asprintf("%s/xendeck/journal.db", xdg);
	/* The package makes it writable for the group xendeck. */
	if (geteuid() == 0 || access("/var/lib/xendeck", W_OK | X_OK) == 0)
		return x_strdup("/var/lib/xendeck/journal.db");
	if (home != NULL && home[0] == '/')
		return x_asprintf("%s/.local/state/xendeck/journal.db", home);
	err_set(err, ERR_FAILED, "no path for the journal: neither "
	    "XDG_STATE_HOME nor HOME is set; set \"journal\" in the "
	    "configuration");
	return NULL;
}

char *
journal_path_of(const struct conf *conf, struct err *err)
{
	if (conf->journal != NULL)
		return x_strdup(conf->journal);
	return conf->sim_journal != NULL ? x_strdup(conf->sim_journal) :
	    journal_default_path(err);
}

int
journal_db_version(struct journal_db *d, int64_t *version, struct err *err)
{
	int64_t tables, application, has_steps;

	if (journal_db_number(d, "PRAGMA user_version", version, err) != 0 ||
	    journal_db_number(d, "PRAGMA application_id", &application,
		err) != 0 ||
	    journal_db_number(d, "SELECT count(*) FROM sqlite_master",
		&tables, err) != 0)
		return -1;
	if (tables > 0 && application != JOURNAL_DB_APPLICATION)
		return err_set(err, ERR_FAILED, "%s is another program's "
		    "database and not touched: choose another path for the "
		    "journal", d->path);
	if (*version > JOURNAL_DB_SCHEMA)
		return err_set(err, ERR_FAILED, "the journal %s was written "
		    "by a newer xendeck%s", d->path, d->reads ? ": use that "
		    "one" : "; this version cannot act: use the newer one");
	if (journal_db_number(d, "SELECT count(*) FROM sqlite_master"
	    " WHERE name = 'schema'", &has_steps, err) != 0)
		return -1;
	return has_steps == 0 ? 0 :
	    journal_db_number(d, "SELECT max(step, 1) FROM schema", version, err);
}

/* immutable=1: for one that nobody writes at the moment; SQLite then wants no
 * other file beside it. readonly_shm=1: the memory that writers share is not
 * written. */
static char *
make_uri(const char *path, const char *how)
{
	static const char hex[] = "0123456789ABCDEF";
	char *uri = x_calloc(strlen(path) * 3 + strlen(how) + 8, 1);
	char *at = uri;

	at += sprintf(at, "file:");
	for (; *path != '\0'; path++) {
		if (strchr("?#%", *path) == NULL) {
			*at++ = *path;
			continue;
		}
		*at++ = '%';
		*at++ = hex[*path >> 4];
		*at++ = hex[*path & 0xf];
	}
	sprintf(at, "?%s", how);
	return uri;
}

/* Nothing is in its log: it is whole without. */
static bool
is_still(const char *path)
{
	char *wal = x_asprintf("%s-wal", path);
	struct stat st;
	bool still = stat(wal, &st) != 0 || st.st_size == 0;

	x_free(wal);
	return still;
}

static int
try_read(struct journal_db *d, const char *name, int flags, struct err *err)
{
	if (sqlite3_open_v2(name, &d->db, SQLITE_OPEN_READONLY |
		SQLITE_OPEN_NOMUTEX | flags, NULL) != SQLITE_OK) {
		journal_db_fail(d, err);
	} else {
		sqlite3_extended_result_codes(d->db, 1);
		sqlite3_busy_timeout(d->db, (int)clock_limit(JOURNAL_DB_BUSY_MS));
		sqlite3_db_config(d->db, SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0,
		    NULL);
		if (journal_db_version(d, &d->version, err) == 0)
			return d->version > 0 ? 0 : 1;
	}
	sqlite3_close_v2(d->db);
	d->db = NULL;
	return -1;
}

static int
try_uri(struct journal_db *d, const char *how, struct err *err)
{
	char *uri = make_uri(d->path, how);
	int rc = try_read(d, uri, SQLITE_OPEN_URI, err);

	x_free(uri);
	return rc;
}

static bool
is_missing(const char *path)
{
	struct stat st;

	return stat(path, &st) != 0 && (errno == ENOENT || errno == ENOTDIR);
}

int
journal_db_open_read(struct journal_db *d, const char *path, struct err *err)
{
	int rc;

	*d = (struct journal_db){ .path = x_strdup(path),
		.reads = true };
	if (is_missing(path))
		return 1;
	rc = try_read(d, path, 0, err);
	if (rc < 0 && access(path, R_OK) == 0 && access(path, W_OK) != 0 &&
	    is_still(path))
		rc = try_uri(d, "immutable=1", err);
	return rc;
}

int
journal_db_open_quiet(struct journal_db *d, const char *path, bool *still,
    struct err *err)
{
	*d = (struct journal_db){ .path = x_strdup(path),
		.reads = true };
	*still = is_still(path);
	if (is_missing(path))
		return 1;
	return try_uri(d, *still ? "immutable=1" : "readonly_shm=1", err);
}

void
journal_db_close(struct journal_db *d)
{
	sqlite3_close_v2(d->db);
	x_free(d->path);
	d->db = NULL;
	d->path = NULL;
}

/* --- What operators said -------------------------------------------------- */

/* A notice has its stored start, and the life that its kind has today. */
static int64_t
until_of(sqlite3_stmt *st)
{
	int64_t since_ms = sqlite3_column_int64(st, 4);
	int64_t life_ms =
	    noticekind_life_ms(or_empty((const char *)sqlite3_column_text(st, 0)));

	if (life_ms == 0 || sqlite3_column_type(st, 4) == SQLITE_NULL ||
	    since_ms > INT64_MAX - life_ms)
		return sqlite3_column_int64(st, 1);
	return since_ms + life_ms;
}

#define SELECT_READY(since) \
	"SELECT alarm, until_ms, who, change, " since " FROM ready" \
	" WHERE change > ? ORDER BY change"

int
journal_db_get_ready(struct journal_db *d, int64_t *change,
    void (*fn)(void *arg, const char *alarm, int64_t until_ms, const char *by),
    void *arg, struct err *err)
{
	sqlite3_stmt *st = journal_db_prepare(d, err,
	    d->version >= JOURNAL_DB_MIGRATED ? SELECT_READY("since_ms") :
	    SELECT_READY("NULL"), "i", *change);
	int rc = -1;

	while (st != NULL && (rc = journal_db_step(d, st, err)) == 1) {
		fn(arg, (const char *)sqlite3_column_text(st, 0), until_of(st),
		    (const char *)sqlite3_column_text(st, 2));
		*change = sqlite3_column_int64(st, 3);
	}
	sqlite3_finalize(st);
	return rc < 0 ? -1 : 0;
}

static const char *
text(sqlite3_stmt *st, int column)
{
	return (const char *)sqlite3_column_text(st, column);
}

int
journal_db_get_maintenance(struct journal_db *d, int64_t *change,
    void (*fn)(void *arg, const struct maintenance_record *r), void *arg,
    struct err *err)
{
	sqlite3_stmt *st = journal_db_prepare(d, err,
	    "SELECT cluster, host, vm, uuid, was, now, who, why, since_ms,"
	    " change FROM maintenance WHERE change > ? ORDER BY change", "i",
	    *change);
	int rc = -1;

	while (st != NULL && (rc = journal_db_step(d, st, err)) == 1) {
		fn(arg, &(struct maintenance_record){ .cluster = text(st, 0),
		    .host = text(st, 1), .vm = text(st, 2),
		    .uuid = text(st, 3), .was = text(st, 4),
		    .now = text(st, 5), .who = text(st, 6),
		    .why = text(st, 7),
		    .since_ms = sqlite3_column_int64(st, 8) });
		*change = sqlite3_column_int64(st, 9);
	}
	sqlite3_finalize(st);
	return rc < 0 ? -1 : 0;
}

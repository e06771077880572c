/* Wraps SQLite and libpq. No statement here writes: the wall links this file.
 */
#include "backends/monitor/historydb.h"

#include <errno.h>
#include <inttypes.h>
#include <libpq-fe.h>
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/library.h"
#include "core/base/utf8.h"

#define CALLS(X)                                                               \
	X(PQclear)                                                             \
	X(PQconnectdbParams)                                                   \
	X(PQconninfoFree)                                                      \
	X(PQconninfoParse)                                                     \
	X(PQerrorMessage)                                                      \
	X(PQexecParams)                                                        \
	X(PQfinish)                                                            \
	X(PQgetvalue)                                                          \
	X(PQnfields)                                                           \
	X(PQntuples)                                                           \
	X(PQresultStatus)                                                      \
	X(PQstatus)
LIBRARY_IMPORT(CALLS);

static int
fail(struct historydb *d)
{
	const char *why =
	    d->pg != NULL ? lib.PQerrorMessage(d->pg) : sqlite3_errmsg(d->lite);

	return err_set(&d->err, ERR_FAILED, "history (%s): %.*s",
	    d->pg != NULL ? "PostgreSQL" : "SQLite", (int)strcspn(why, "\n"),
	    why);
}

static int
open_postgresql(struct historydb *d, const char *url)
{
	/* The URL comes later, so it can override the limits. */
	static const char *const keys[] = { "connect_timeout",
		"keepalives_idle", "tcp_user_timeout", "application_name",
		"dbname", "client_encoding", NULL };
	PQconninfoOption *options;

	if (library_load(LIBRARY_PQ, lib_symbols, &d->err) != 0)
		return -1;
	options = lib.PQconninfoParse(url, NULL);
	if (options == NULL) /* libpq's message would quote the password */
		return err_set(&d->err, ERR_CONF,
		    "\"history\" is not a valid PostgreSQL URL");
	lib.PQconninfoFree(options);
	d->pg = lib.PQconnectdbParams(keys,
	    (const char *const[]){
		"5", "10", "30000", "xendeck", url, "UTF8", NULL },
	    1);
	return lib.PQstatus(d->pg) == CONNECTION_OK ? 0 : fail(d);
}

int
historydb_open(struct historydb *d, const char *place, bool write)
{
	enum { BUSY_MS = 20000 };

	*d = (struct historydb){ .lite = NULL };
	if (place[0] != '/' && strcmp(place, HISTORYDB_MEMORY) != 0)
		return open_postgresql(d, place);
	if (!write && access(place, F_OK) != 0 && errno == ENOENT)
		place = HISTORYDB_MEMORY;
	if (sqlite3_open_v2(place, &d->lite,
		write ? SQLITE_OPEN_READWRITE : SQLITE_OPEN_READONLY,
		NULL) != SQLITE_OK)
		return fail(d);
	sqlite3_busy_timeout(d->lite, BUSY_MS);
	return 0;
}

void
historydb_close(struct historydb *d)
{
	for (size_t i = 0; d->prepared[i].sql != NULL; i++)
		sqlite3_finalize(d->prepared[i].statement);
	sqlite3_close(d->lite);
	if (d->pg != NULL)
		lib.PQfinish(d->pg);
	*d = (struct historydb){ .err = d->err };
}

static void
pass_row(const char *fields[HISTORYDB_ROW_MAX], historydb_row *row, void *arg)
{
	char clean[HISTORYDB_ROW_MAX][SPAN_TEXT_MAX];

	for (size_t i = 0; i < HISTORYDB_ROW_MAX; i++) {
		const char *s = fields[i] != NULL ? fields[i] : "";

		utf8_clean(clean[i], SPAN_TEXT_MAX, s, strlen(s));
		fields[i] = clean[i];
	}
	if (row != NULL)
		row(arg, fields);
	memset(fields, 0, HISTORYDB_ROW_MAX * sizeof fields[0]);
}

static int
query_sqlite(struct historydb *d, const char *sql, const char *const *params,
    int n, historydb_row *row, void *arg)
{
	const char *fields[HISTORYDB_ROW_MAX] = { NULL };
	sqlite3_stmt *s;
	size_t at = 0;
	int r;

	while (d->prepared[at].sql != NULL && d->prepared[at].sql != sql)
		at++;
	if (d->prepared[at].sql == NULL &&
	    sqlite3_prepare_v2(d->lite, sql, -1, &d->prepared[at].statement,
		NULL) != SQLITE_OK)
		return fail(d);
	d->prepared[at].sql = sql;
	s = d->prepared[at].statement;
	for (int i = 0; i < n; i++)
		sqlite3_bind_text(s,
		    sqlite3_bind_parameter_index(s,
			(const char[]){ '$', (char)('1' + i), '\0' }),
		    params[i], -1, SQLITE_STATIC);
	while ((r = sqlite3_step(s)) == SQLITE_ROW) {
		for (int i = 0;
		     i < sqlite3_column_count(s) && i < HISTORYDB_ROW_MAX; i++)
			fields[i] = (const char *)sqlite3_column_text(s, i);
		pass_row(fields, row, arg);
	}
	r = r == SQLITE_DONE ? 0 : fail(d);
	sqlite3_reset(s);
	return r;
}

int
historydb_query(struct historydb *d, const char *sql, const char *const *params,
    historydb_row *row, void *arg)
{
	const char *fields[HISTORYDB_ROW_MAX] = { NULL };
	PGresult *result;
	int n = 0, rc = 0;

	if (d->err.kind != ERR_NONE)
		return -1;
	while (params != NULL && params[n] != NULL)
		n++;
	if (d->lite != NULL)
		return query_sqlite(d, sql, params, n, row, arg);
	result = lib.PQexecParams(d->pg, sql, n, NULL, params, NULL, NULL, 0);
	if (lib.PQresultStatus(result) != PGRES_COMMAND_OK &&
	    lib.PQresultStatus(result) != PGRES_TUPLES_OK)
		rc = fail(d);
	for (int k = 0; k < lib.PQntuples(result); k++) {
		for (int i = 0;
		     i < lib.PQnfields(result) && i < HISTORYDB_ROW_MAX; i++)
			fields[i] = lib.PQgetvalue(result, k, i);
		pass_row(fields, row, arg);
	}
	lib.PQclear(result);
	return rc;
}

static void
take_number(void *arg, const char *const *fields)
{
	*(int64_t *)arg = span_number(fields[0]);
}

int64_t
historydb_number(struct historydb *d, const char *sql, const char *param)
{
	int64_t n = 0;

	historydb_query(d, sql, (const char *const[]){ param, NULL },
	    take_number, &n);
	return n;
}

bool
historydb_has_table(struct historydb *d, const char *name)
{
	return historydb_number(d,
		   d->pg != NULL ?
		       "SELECT count(to_regclass($1))" :
		       "SELECT count(*) FROM sqlite_master WHERE name = $1",
		   name) > 0;
}

bool
historydb_is_set_up(struct historydb *d)
{
	if (!historydb_has_table(d, "xendeck_meta"))
		return false;
	if (historydb_number(d,
		"SELECT value FROM xendeck_meta WHERE name = $1", "format") > 1)
		err_set(&d->err, ERR_FAILED,
		    "the history has a newer format; upgrade xendeck");
	return d->err.kind == ERR_NONE;
}

struct news {
	int64_t cursor;
	const struct span_sink *to;
};

static void
take_news(void *arg, const char *const *fields)
{
	const struct span s = span_of(fields + 1);
	struct news *news = arg;

	news->cursor = span_number(fields[0]);
	news->to->put(news->to->arg, &s);
}

int
historydb_read_news(struct historydb *d, int64_t *cursor,
    const struct span_sink *to)
{
	struct news news = { *cursor, to };
	char from[24];
	int rc;

	snprintf(from, sizeof from, "%" PRId64, *cursor);
	rc = historydb_query(d,
	    "SELECT seq, " HISTORYDB_COLUMNS
	    " FROM xendeck_history WHERE latest = 1 AND seq > $1 ORDER BY seq",
	    (const char *const[]){ from, NULL }, take_news, &news);
	*cursor = news.cursor;
	return rc;
}

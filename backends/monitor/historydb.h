#ifndef XENDECK_HISTORYDB_H
#define XENDECK_HISTORYDB_H

#include "core/base/err.h"
#include "core/base/span.h"

/* The history database, SQLite or PostgreSQL, behind one blocking interface.
 * Both take the same SQL, with text parameters $1, $2 and so on. */

#define HISTORYDB_COLUMNS                                                      \
	"kind, cluster, subject, name, state, text, data, since_ms, seen_ms"

struct historydb {
	struct sqlite3 *lite;
	struct pg_conn *pg;
	struct {
		const char *sql;
		struct sqlite3_stmt *statement;
	} prepared[48];
	struct err
	    err; /* after a failure, every call fails until it is closed */
};

enum { HISTORYDB_ROW_MAX = 12 };

typedef void historydb_row(void *arg, const char *const *fields);

#define HISTORYDB_MEMORY ":memory:"

/* Each returns 0 or -1. place is an absolute path, a URL or HISTORYDB_MEMORY.
 * Close it either way. */
int historydb_open(struct historydb *d, const char *place, bool write);
void historydb_close(struct historydb *d);
/* sql must be a constant. params ends with NULL; it and row may be NULL. Rows
 * come as clean text. */
int historydb_query(struct historydb *d, const char *sql,
    const char *const *params, historydb_row *row, void *arg);
/* The first field of the last row; 0 without one. */
int64_t
historydb_number(struct historydb *d, const char *sql, const char *param);
bool historydb_has_table(struct historydb *d, const char *name);
/* Whether it has the tables. An unknown format is an error. */
bool historydb_is_set_up(struct historydb *d);
/* Passes on each subject's latest span that was written after *cursor. */
int historydb_read_news(struct historydb *d, int64_t *cursor,
    const struct span_sink *to);

#endif

#ifndef XENDECK_SPANDB_H
#define XENDECK_SPANDB_H

#include "core/base/err.h"
#include "core/base/span.h"

/* The history database, SQLite or PostgreSQL, behind one blocking interface.
 * Both take the same SQL, with text parameters $1, $2 and so on. */

#define SPANDB_COLUMNS                                                         \
	"kind, cluster, subject, name, state, text, data, since_ms, seen_ms"

struct spandb {
	struct sqlite3 *lite;
	struct pg_conn *pg;
	struct {
		const char *sql;
		struct sqlite3_stmt *statement;
	} prepared[48];
	struct err
	    err; /* after a failure, every call fails until it is closed */
};

enum { SPANDB_ROW_MAX = 12 };

typedef void spandb_row(void *arg, const char *const *fields);

#define SPANDB_MEMORY ":memory:"

/* Each returns 0 or -1. place is an absolute path, a URL or SPANDB_MEMORY.
 * Close it either way. */
int spandb_open(struct spandb *d, const char *place, bool write);
void spandb_close(struct spandb *d);
/* sql must be a constant. params ends with NULL; it and row may be NULL. Rows
 * come as clean text. */
int spandb_query(struct spandb *d, const char *sql, const char *const *params,
    spandb_row *row, void *arg);
/* The first field of the last row; 0 without one. */
int64_t spandb_number(struct spandb *d, const char *sql, const char *param);
bool spandb_has_table(struct spandb *d, const char *name);
/* Whether it has the tables. An unknown format is an error. */
bool spandb_is_set_up(struct spandb *d);
/* Passes on each subject's latest span that was written after *cursor. */
int
spandb_read_news(struct spandb *d, int64_t *cursor, const struct span_sink *to);

#endif

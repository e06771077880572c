/* The journal for verbs that only read it: no child, no console; they may wait
 * for a disk. */
#include <string.h>

#include "backends/journal/journal.h"
#include "backends/journal/journal_db.h"
#include "backends/journal/journal_int.h"
#include "core/base/mem.h"

struct rows {
	struct ledger_job *v;
	size_t n, cap;
};

static int
add(void *arg, struct ledger_job *l)
{
	struct rows *r = arg;

	r->v = x_grow(r->v, r->n, &r->cap, sizeof *r->v);
	r->v[r->n++] = *l;
	*l = (struct ledger_job){ 0 };
	return 0;
}

int
journal_read(const char *path, const struct ledger_filter *f,
    struct ledger_job **v, size_t *n, struct err *err)
{
	struct rows rows = { 0 };
	struct journal_db d;
	int rc = journal_db_open_read(&d, path, err);

	if (rc == 0 && d.version < JOURNAL_DB_SCHEMA)
		rc = journal_db_upgrade_copy(&d, err);
	if (rc == 0) {
		journal_db_add_step_functions(&d);
		rc = journal_db_read(&d, f, add, &rows, err);
	}
	else if (rc == 1)
		rc = 0; /* nothing is in it yet */
	journal_db_close(&d);
	*v = rows.v;
	*n = rows.n;
	return rc;
}

void
journal_read_free(struct ledger_job *v, size_t n)
{
	for (size_t i = 0; i < n; i++)
		ledger_job_free(&v[i]);
	x_free(v);
}

int
journal_read_definition(const char *path, const char *cluster,
    const char *host, const char *name, struct journal_known *k, struct err *err)
{
	struct journal_db d;
	int rc = journal_db_open_read(&d, path, err);

	*k = (struct journal_known){ .text = NULL };
	if (rc == 0)
		rc = journal_db_get_def(&d, cluster, host, name, k, err);
	else if (rc == 1)
		rc = 0; /* nothing is in it yet */
	journal_db_close(&d);
	return rc;
}

int
journal_read_defined(const char *path, const char *cluster, const char *host,
    void (*fn)(void *arg, const char *name), void *arg, struct err *err)
{
	struct journal_db d;
	int rc = journal_db_open_read(&d, path, err);

	if (rc == 0)
		rc = journal_db_get_defined(&d, cluster, host, fn, arg, err);
	journal_db_close(&d);
	return rc < 0 ? -1 : 0;
}

static void
keep_def(void *arg, const struct def_file *def)
{
	journal_heard_add(arg, def);
}

int
journal_read_heard(const char *path, const char *cluster, const char *host,
    void (*fn)(void *arg, const struct lastreport *h), void *arg,
    struct err *err)
{
	struct journal_heard_defs defs = { NULL, 0, 0 };
	struct journal_db d;
	char *obs = NULL;
	int64_t heard_ms = 0;
	int rc = journal_db_open_read(&d, path, err);

	if (rc == 0 && d.version >= JOURNAL_DB_HEARD)
		rc = journal_db_get_heard(&d, cluster, host, keep_def, &defs,
		    &obs, &heard_ms, err);
	journal_db_close(&d);
	if (rc == 1 && obs != NULL)
		journal_heard_tell(obs, heard_ms, &defs, fn, arg);
	journal_heard_drop(&defs);
	x_free(obs);
	return rc < 0 ? -1 : 0;
}

int
journal_read_maintenance(const char *path,
    void (*fn)(void *arg, const struct maintenance_record *r), void *arg,
    struct err *err)
{
	struct journal_db d;
	int64_t change = 0;
	int rc = journal_db_open_read(&d, path, err);

	if (rc == 0 && d.version >= JOURNAL_DB_MAINTENANCE)
		rc = journal_db_get_maintenance(&d, &change, fn, arg, err);
	journal_db_close(&d);
	return rc < 0 ? -1 : 0;
}

void
journal_known_free(struct journal_known *k)
{
	x_free(k->text);
	x_free(k->host);
	x_free(k->path);
	*k = (struct journal_known){ NULL, NULL, NULL, 0 };
}

int
journal_read_ready(const char *path,
    void (*fn)(void *arg, const char *key, int64_t until_ms, const char *by),
    void *arg, struct err *err)
{
	struct journal_db d;
	int64_t change = 0;
	int rc = journal_db_open_read(&d, path, err);

	if (rc == 0 && d.version >= JOURNAL_DB_MAINTENANCE)
		rc = journal_db_get_ready(&d, &change, fn, arg, err);
	journal_db_close(&d);
	return rc < 0 ? -1 : 0;
}

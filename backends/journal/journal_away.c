/* Hosts that are kept empty and VMs that left them for it: one row each, which stays
 * when it is over, so that whoever listens hears of the end. */
#include "backends/journal/journal_db.h"
#include "core/base/mem.h"

int
journal_db_put_maintenance(struct journal_db *d,
    const struct maintenance_record *r, struct err *err)
{
	char *what = r->vm == NULL ? x_asprintf("host/%s", r->host) :
	    x_asprintf("vm/%s", r->uuid != NULL ? r->uuid : r->vm);
	int rc = journal_db_run(d, journal_db_prepare(d, err,
	    "INSERT INTO maintenance SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,"
	    " coalesce(max(change), 0) + 1 FROM maintenance WHERE true"
	    " ON CONFLICT (cluster, what) DO UPDATE SET host = excluded.host,"
	    " vm = excluded.vm, uuid = excluded.uuid, was = excluded.was,"
	    " now = excluded.now, who = excluded.who, why = excluded.why,"
	    " since_ms = excluded.since_ms, change = excluded.change",
	    "sssssssssi", r->cluster, what, r->host, r->vm, r->uuid, r->was,
	    r->now, r->who, r->why, r->since_ms), err);

	x_free(what);
	return rc;
}

#ifndef BACKENDS_MISSING_H
#define BACKENDS_MISSING_H

#include "backends/repository/expected.h"
#include "backends/repository/repository.h"

/* Backups that have vanished, although xendeck did not delete them. All of
 * these functions follow repository_refresh. */

struct missing {
	struct expected_backup
	    *v; /* the kept ones first; in the step's arena */
	size_t n;
	int64_t removed_s; /* the last time of core/model/removal.h; or 0 */
};

/* Why the record changes. */
enum missing_cause { MISSING_ROUTINE, MISSING_REMOVAL };

/* Also remembers the present backups on this machine. */
struct missing missing_find(const struct repository *r);
bool missing_has(const struct missing *m, const char *id);
/* Prints the verdict that raises the alarm, and returns a sentence for the
 * operator. There must be some. */
const char *missing_report(const struct missing *m, struct repository *r);
/* Prints the report that raises the alarm for a removal, unless that is old. */
void missing_report_removal(const struct repository *r, int64_t removed_s);
/* Keeps the alarm up if backups are missing on a disk that takes turns with
 * this one, and says so. Call it if this one lacks none. */
void missing_report_other_disks(const struct repository *r);
/* Notes that the repository should have had backups before that one, unless it
 * has a record, or this machine has just created it. */
void missing_expect_earlier(const struct repository *r, const char *id);

/* Stores a new record in the repository, in which those backups are deleted.
 * Call it before they are. It reports a removal. */
int missing_record(struct repository *r, const struct repository_names *deleted,
    enum missing_cause cause, struct err *err);
/* Adds the listed records, which missing_record has made obsolete. */
void missing_add_old_records(struct repository_names *archives,
    const struct repository *r);

#endif

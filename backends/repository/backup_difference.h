#ifndef BACKENDS_BACKUP_DIFFERENCE_H
#define BACKENDS_BACKUP_DIFFERENCE_H

#include "backends/repository/repository.h"
#include "core/base/segments.h"
#include "core/model/difference.h"

/* The backups' part in core/model/difference.h. */

/* Prints a step's report, which raises the alarm. Returns its sentence. */
const char *
backup_difference_report(struct taskrun *t, const struct difference *d);

/* Reports that the step's disk, or its base, differs from its record in those
 * ranges, and retires its bases. Returns the sentence. */
const char *backup_difference_found(struct repository *r,
    enum difference_kind kind, const struct ranges *differing);

/* Whether a backup may build on a base. */
bool
backup_difference_trusts(const struct taskrun *t, const struct segments *base);

/* These two follow repository_refresh. The time up to which a difference holds
 * the repository's backups; 0: none. */
int64_t backup_difference_held_s(const struct repository *r);
/* Once a backup is complete: records the hold in the repository, and reports
 * one that the journal lacks. Returns a remark for the operator, or "". */
const char *backup_difference_settle(struct repository *r);

/* Reads this machine's next record, of any store, whose base has one of those
 * names. *at begins as 0. False after the last; else call segments_free. */
bool backup_difference_next_record(struct segments *record, struct taskrun *t,
    const struct repository_names *marks, size_t *at);

#endif

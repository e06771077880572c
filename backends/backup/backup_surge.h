#ifndef BACKENDS_BACKUP_SURGE_H
#define BACKENDS_BACKUP_SURGE_H

#include "backends/backup/repository.h"

/* Measures each backup's change, and holds the last good one after a surge:
 * core/model/surge.h. All but the first follow repository_refresh or _load. */

/* Notes how much of the step's disk has changed, by its pool. */
int backup_surge_note(struct taskrun *t, int64_t bytes, int64_t data_bytes,
    struct err *err);
/* Sets the record of a backup whose disks are stored, before its manifest is.
 * A figure that cannot be had is unknown; it fails only if it is cancelled, or
 * cannot read the job's notes. */
int backup_surge_judge(struct repository_backup *b, struct repository *r,
    const char *manifest, struct err *err);
/* Reports the point that the newest backup holds, which raises the alarm.
 * Returns a remark for the operator, or "". */
const char *backup_surge_report(const struct repository *r);
enum backup_surge_hold {
	BACKUP_SURGE_NO_HOLD,
	BACKUP_SURGE_HOLDS_LAST, /* the one just before it */
	BACKUP_SURGE_HOLDS_EARLIER,
};

/* Which backup the newest one holds. */
enum backup_surge_hold backup_surge_hold(const struct repository *r);
/* Returns for each backup whether it is held. */
const bool *backup_surge_held(const struct repository *r);

#endif

#ifndef BACKENDS_BACKUP_SURGE_H
#define BACKENDS_BACKUP_SURGE_H

#include "backends/repository/repository.h"
#include "core/model/surge.h"

/* Measures each backup's change, and names the last good one after a surge:
 * core/model/surge.h. A repository must have had repository_refresh or _load.
 */

/* Returns its backups as the judges see them, with a place for one more. */
struct surge_point *backup_surge_points(const struct repository *r);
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
/* Returns up to when the journal holds the backups. One that has never seen the
 * repository may not know of another VM's surge, so the newest backup counts.
 */
int64_t backup_surge_until_s(const struct repository *r);
/* When this machine has found a surge in the step's cluster, if that is so
 * recent that the step's plan may not know of it; else 0. */
int64_t backup_surge_just_found_s(struct taskrun *t);

enum backup_surge_hold {
	BACKUP_SURGE_NO_HOLD,
	BACKUP_SURGE_HOLDS_LAST, /* the one just before it */
	BACKUP_SURGE_HOLDS_EARLIER,
};

/* Which backup the newest one holds. */
enum backup_surge_hold backup_surge_hold(const struct repository *r);
/* Returns for each backup whether it is the last good one before a surge. */
const bool *backup_surge_held(const struct repository *r);

#endif

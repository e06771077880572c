#ifndef BACKENDS_BACKUP_PATCH_H
#define BACKENDS_BACKUP_PATCH_H

#include "backends/step/taskrun.h"

/* A restore that follows the changes: share/doc/internals/backups.md. */

enum backup_patch_result {
	BACKUP_PATCH_DONE,
	BACKUP_PATCH_DOUBT,  /* restore everything; the volume may exist */
	BACKUP_PATCH_FAILED, /* that would fail too */
};

struct backup_patch_bytes {
	int64_t written;
	int64_t damaged; /* of the base, by its CRCs */
};

/* Creates the step's volume as a clone of a base, and turns it into the disk
 * `vdev` of `backup`. check_room is asked before that, with the bytes that will
 * be written. Unless it is done, err has the cause. */
enum backup_patch_result
backup_patch(struct backup_patch_bytes *bytes, struct taskrun *t,
    int (*check_room)(struct taskrun *t, int64_t bytes, struct err *err),
    struct err *err);

#endif

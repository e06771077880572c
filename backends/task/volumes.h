#ifndef BACKENDS_VOLUMES_H
#define BACKENDS_VOLUMES_H

#include "backends/step/taskrun.h"

/* The steps on the volume `path` of `host`. */

taskrun_step volumes_step_create, volumes_step_copy, volumes_step_clone;
taskrun_step volumes_step_rename, volumes_step_remove, volumes_step_resize;
taskrun_step volumes_step_snapshot, volumes_step_rollback;
/* Renames it to `to` for good, unless that exists: see
 * core/pools/templatecache.h. */
taskrun_step volumes_step_keep;

/* The identity of the volume that a step of this task began to rename from that
 * path; NULL in *id if none did. */
int volumes_renamed(struct taskrun *t, const char *host, const char *path,
    const char **id, struct err *err);
/* Notes that identity, then renames. */
int volumes_rename(struct taskrun *t, const char *host, const char *path,
    const char *to, const char *id, struct err *err);

#endif

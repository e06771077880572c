#ifndef BACKENDS_VOLUMES_H
#define BACKENDS_VOLUMES_H

#include "backends/step/taskrun.h"

/* The steps on the volume `path` of `host`. */

/* The identity of the volume that a step of this task began to rename from that
 * path; NULL in *id if none did. */
int volumes_renamed(struct taskrun *t, const char *host, const char *path,
    const char **id, struct err *err);
/* Notes that identity, then renames. */
int volumes_rename(struct taskrun *t, const char *host, const char *path,
    const char *to, const char *id, struct err *err);
/* Only notes that the volume with that identity has had that path. */
int volumes_note_rename(struct taskrun *t, const char *host, const char *path,
    const char *id, struct err *err);

#endif

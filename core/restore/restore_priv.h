/* What restore.c shares with in_place.c. */
#ifndef CORE_RESTORE_RESTORE_PRIV_H
#define CORE_RESTORE_RESTORE_PRIV_H

#include "core/restore/restore.h"

void restore_put_source(struct task *t, const struct manifest *x);
const struct obs_disk *restore_disk_of(const struct def *d, const char *vdev);
bool restore_is_verbatim(const struct manifest_disk *saved, const char *format);
struct new_volume
restore_volume_for(const struct manifest_disk *saved, const char *format);
struct new_volume
restore_empty_volume(const struct manifest_disk *omitted, const char *format);
const struct pool *restore_home_of(const struct model *m, uint32_t host,
    const char *path, const struct manifest_disk *saved);

#endif

#ifndef CORE_SNAPSHOTTIE_H
#define CORE_SNAPSHOTTIE_H

#include "core/model/notice.h"

/* The name of a snapshot's volume that ties the VM to its host; or NULL. */
const char *snapshottie_volume(const struct model *m, const struct vm *vm);
/* INT64_MAX: unknown. */
int64_t snapshottie_age_ms(const struct model *m, const struct vm *vm,
    const char *volume);

#endif

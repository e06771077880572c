#ifndef CORE_MIRRORHOST_H
#define CORE_MIRRORHOST_H

#include "core/commands/task.h"

/* Steps of the phase TASK_PREPARE. They need ha enable, and can be repeated. */

/* Installs what the host lacks for fenced DRBD resources. */
void mirrorhost_set_up(struct task *t, uint32_t host);
/* After that on both hosts: gives a running resource the fencing. The step
 * fails for one that xendeck did not create, unless it has that already. */
void mirrorhost_upgrade(struct task *t, const char *path, uint32_t host,
    uint32_t peer);

#endif

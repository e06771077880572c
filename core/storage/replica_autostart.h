#ifndef CORE_REPLICA_AUTOSTART_H
#define CORE_REPLICA_AUTOSTART_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* For a VM that gets a replica, and so must keep no autostart entry. Returns
 * whether guard starts it from now on; an entry that stays is a risk. changes:
 * the edits of the settings, or NULL if the command makes none. */
bool replica_autostart_hand_over(struct plan *p, struct buf *changes,
    const struct model *m, const struct vm *vm);

#endif

#ifndef CORE_CONNECT_H
#define CORE_CONNECT_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* Adds the steps that prepare the DRBD and iSCSI disks of d, which may be NULL,
 * for that start. Each waits for the one before it. */
void connect_for_start(struct plan *p, const struct request *start,
    const struct def *d, const struct model *m);

/* Adds the steps that make a host read the snapshots of the VM's shared volumes
 * again, if the VM has run elsewhere. d may be NULL. */
void connect_reload_snapshots(struct plan *p, const struct vm *vm,
    uint32_t host, const struct def *d, const struct model *m);

/* As connect_for_start for a cold move, if a disk allows only one Primary. */
void connect_for_move(struct plan *p, const struct request *start,
    const struct def *d, const struct model *m);

/* The same for the iSCSI disks and mirrors of a running VM that is to come to
 * the host. */
void connect_for_arrival(struct plan *p, const struct vm *vm, uint32_t host,
    const struct obs_dom *devices, const struct model *m);

/* Whether the host has reported that it lacks block-drbd, which that disk
 * needs. A start or a migration then installs it. */
bool connect_lacks_script(const struct model *m, uint32_t host,
    const struct obs_disk *d);
/* Adds the step that does, if one of these disks needs it. */
void connect_install_script(struct plan *p, const struct vm *vm, uint32_t host,
    const struct obs_disk *disks, size_t n, const struct model *m);

/* Adds the clean-up that a paused migration, that step, leaves to its plan. It
 * follows the plan's last step. */
void connect_after_migration(struct plan *p, uint32_t migration);

/* Adds steps for the reachable sides that a migration has left with two
 * Primaries allowed; false if there are none. Only `user`, which may be
 * MODEL_NONE, stays Primary. */
bool connect_plan_reset(struct plan *p, const struct vm *vm, uint32_t user,
    const struct model *m);

#endif

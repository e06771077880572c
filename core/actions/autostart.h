#ifndef CORE_AUTOSTART_H
#define CORE_AUTOSTART_H

#include "core/commands/plan.h"
#include "core/model/model.h"
#include "core/protect/autostart_fault.h"

/* Steps that let xendomains start a VM on one host only. They are appended and
 * wait for nothing; the caller orders them. */

void autostart_disable(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host);
/* On every reachable host of its cluster except one. */
void autostart_disable_others(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t except);
/* For a deletion: also the links that a host kept through a failover, and that
 * lead nowhere since. They would start the next VM of that name. */
void autostart_disable_all(struct plan *p, const struct model *m,
    const struct vm *vm);
/* Puts back what was disabled there; never a saved memory image. */
void autostart_enable(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host);
/* For a VM whose disks only `to` will have. If it has an entry on `from`, this
 * links one to its new definition. A VM with a replica gets one only where it
 * had one before, and with automatic failover none does. Returns whether it has
 * added that step. */
bool autostart_carry(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t to, const char *definition);
/* Turns its entries that are files into links to `definition`. If that is
 * missing, the first of them supplies it. */
void autostart_replace_copies(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host, const char *definition);
/* -1 if such a file differs from the definition: either may be the right one.
 */
int autostart_check_copies(const struct model *m, const struct vm *vm,
    struct err *err);

/* Replaces the entry that a job took away by one on that host. Returns whether
 * it has added that step. */
bool autostart_relink(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host);

/* Before a save: xendomains would boot the disks without that memory. */
void
autostart_suspend(struct plan *p, const struct model *m, const struct vm *vm);
/* After the start or restore of a saved VM: gives it its entry back. */
void autostart_resume(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host);

/* These order their own steps. */

/* After the step that writes a restored VM's definition. entry: the one that it
 * had, or NULL. If it can have none now, `told` gets a line. */
void autostart_restore(struct plan *p, struct buf *told, const struct model *m,
    uint32_t written, const char *entry, bool is_local);
/* After the start of a new VM whose disks only that host has. It gets an entry
 * if other VMs of the cluster have one, and nothing else is to start it.
 * Returns whether it has added that step. */
bool autostart_link_new(struct plan *p, const struct model *m, uint32_t host,
    const char *name);
/* After the step that recovers a deleted VM's definition to that path. Returns
 * whether it has added a step. */
bool autostart_undelete(struct plan *p, uint32_t after, const struct model *m,
    uint32_t host, const char *name, const char *path);

/* What starts a VM that has no entry, as a sentence without its full stop. */
enum { AUTOSTART_TEXT = 4 * OBS_NAME_MAX + 160 };
const char *autostart_instead(char out[AUTOSTART_TEXT], const struct model *m,
    uint32_t cluster, const char *name);
/* Adds such a line for each VM that the plan takes away from its entry. */
void
autostart_warn(struct buf *out, const struct plan *p, const struct model *m);
/* Whether the VM has an entry, but none on `to` after the plan. */
bool autostart_is_lost(const struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t to);
/* Ends a move whose steps begin at `first`: it says so if the VM is left
 * without an entry. */
void autostart_tell_loss(struct plan *p, size_t first, const struct model *m,
    const struct vm *vm, uint32_t from);

#endif

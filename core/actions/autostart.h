#ifndef CORE_AUTOSTART_H
#define CORE_AUTOSTART_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* Steps that keep xendomains from starting a second copy. They are appended and
 * wait for nothing; the caller orders them. */

void autostart_disable(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host);
/* On every reachable host of its cluster except one. */
void autostart_disable_others(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t except);
/* Puts back what was disabled there; never a saved memory image. */
void autostart_enable(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host);
/* For a VM whose disks only `to` will have. If it has an entry on `from`, this
 * links one to its new definition, unless the VM can fail over. Returns
 * whether it has added that step. */
bool autostart_carry(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t to, const char *definition);
/* Ends a move whose steps begin at `first`: it says so if the VM is left
 * without an entry. */
void autostart_tell_loss(struct plan *p, size_t first, const struct model *m,
    const struct vm *vm, uint32_t from);

#endif

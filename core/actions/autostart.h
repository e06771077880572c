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

#endif

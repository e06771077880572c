#ifndef CORE_COMEBACK_H
#define CORE_COMEBACK_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* Whether a running VM would come back on its host, asked before it stops. */

/* By the host's last report: whether its definition would start. */
int comeback_check_start(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err);
/* -1 if the domain has a disk or a NIC that this definition lacks. */
int comeback_check_devices(const struct model *m, const struct vm *vm,
    const struct def *d, struct err *err);
/* -1 if the domain was given more memory or vCPUs than its definition has. */
int comeback_check_size(const struct model *m, const struct vm *vm,
    struct err *err);
/* All three, for a restart that is only a means. */
int comeback_check(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *err);

/* As comeback_check_start and comeback_check, and a chain of steps that ask the
 * host afresh. The shutdown must wait for the last one. */
int comeback_plan_start(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host, struct err *err);
int comeback_plan(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err);

/* For a host that is to get this definition. Returns whether it has added a
 * step that asks for its writable disks. */
bool comeback_ask_disks(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host, const struct def *d);

#endif

#ifndef CORE_ACTION_PRIV_H
#define CORE_ACTION_PRIV_H

/* What the actions' own files share; nobody else includes this. */

#include "core/actions/action.h"
#include "core/xen/defs.h"

/* A request about that domain, guarded: by its UUID and by its host's boot. */
void action_request(struct request *r, enum request_op op, const struct vm *vm,
    const struct vm_copy *c, const struct model *m);

/* Adds the step when the rules and the commands agree, and takes the request
 * over in any case. */
int action_add(struct plan *p, struct request *r, const char *why,
    const struct model *m, struct err *err);

/* The memory that a step takes on its host, beyond what its VM has there now. */
int64_t action_taken_kb(const struct request *r, const struct model *m);
/* Whether the host has that much memory left, less what is kept free there and
 * what earlier steps of the plan will take. */
int action_has_room(const struct plan *p, const struct vm *vm, uint32_t host,
    int64_t kb, const struct model *m, struct err *err);

/* What a host that is silent now said last of a VM that no live host defines;
 * or NULL. */
const struct def *action_known(const struct model *m, const struct vm *vm);
/* A start from that, behind its writing; takes the request over. */
int action_add_known(struct plan *p, struct request *r, const struct def *d,
    const struct vm *vm, const struct model *m, struct err *err);

/* Whether a stopped VM can be given that name. */
int action_rename_check(const struct vm *vm, const char *name,
    const struct model *m, struct err *err);
/* The same name for its definitions, and all else that follows: for a running VM
 * after the plan's last step, which renames its domain. Only a stopped VM's can
 * fail. */
int action_rename_defs(struct plan *p, const struct vm *vm, const char *name,
    const struct model *m, struct err *err);
/* Appends a line for each thing that keeps the old name. */
void action_rename_warn(struct buf *out, const struct vm *vm, const char *name,
    const struct model *m);

/* Whether it is the plain reboot of a guest that reports no PV drivers. */
bool action_reboot_lacks_drivers(const struct action *a, const struct model *m);
/* Whether it is the plain reboot of a guest whose on_reboot starts none. */
bool action_reboot_leaves_off(const struct action *a, const struct model *m);
/* Whether it is a reboot by a shutdown and a start. If one of those two guests
 * cannot have that, err says why. */
bool action_reboots_cold(const struct action *a, const struct model *m,
    struct err *err);
int action_plan_cold_reboot(struct plan *p, const struct action *a,
    const struct vm_copy *c, const struct model *m, struct err *err);
int action_plan_start(struct plan *p, const struct action *a,
    const struct vm *vm, const struct model *m, struct err *err);

#endif

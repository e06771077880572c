#ifndef CORE_GUARD_LONE_BOOT_H
#define CORE_GUARD_LONE_BOOT_H

#include "core/guard/guard.h"

/* Once a turn, after the hosts were judged. It may disarm HA for a moment. */
void guard_alone_follow(struct guard *g);

/* Whether guard ends the doubt about this VM's disks without an operator. */
bool guard_alone_can_settle(const struct guard *g, const struct vm *vm);
/* Fills an empty plan that does so for all VMs that are due. */
void guard_alone_settle(struct guard *g, struct plan *p);

/* Says why another host may have a newer copy, and how an operator ends that
 * doubt. If there is none, why stays empty. */
void guard_alone_explain(char why[NOTICE_TEXT], const struct guard *g,
    const struct vm *vm);

#endif

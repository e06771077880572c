#ifndef TUI_CALL_IF_NEEDED_H
#define TUI_CALL_IF_NEEDED_H

#include "core/actions/action.h"
#include "tui/call/call.h"

/* --if-needed: what a command would bring about may be so already. Nothing is
 * so if an unreachable host might know better. */

/* Refuses the option with a relative change, which each run would make again.
 */
int if_needed_check(const struct verb_call *call, struct err *err);

/* Whether the call has that option, and the error of its plan builder says no
 * more than that the work is done. */
bool if_needed_excuses(const struct verb_call *call, const struct err *err,
    const struct model *m);

/* Whether the action's VM is in the state that the action would bring about. */
bool if_needed_is_so(const struct action *a, const struct model *m);
/* Whether its domain has the disk or NIC that the action would attach, or lacks
 * the one that it would detach. text is the action's argument, or NULL. */
bool if_needed_has_device(const struct action *a, const char *text,
    const struct model *m);
/* Whether err says that nothing has a name, and all hosts are listed in full.
 */
bool if_needed_is_absent(const struct err *err, const struct model *m);

/* For an entry's has_result. */
bool if_needed_has_vm(const char *name, const struct model *m);
bool if_needed_has_volume(const char *name, const struct model *m);

#endif

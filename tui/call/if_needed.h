#ifndef TUI_CALL_IF_NEEDED_H
#define TUI_CALL_IF_NEEDED_H

#include "core/actions/action.h"
#include "tui/call/call.h"

/* --if-needed: what a command would bring about may be so already. Nothing is
 * so if an unreachable host might know better. */

/* Whether the call has that option, and the error of its plan builder says no
 * more than that the work is done. */
bool if_needed_excuses(const struct verb_call *call, const struct err *err,
    const struct model *m);

/* Whether the action's VM is in the state that the action would bring about. */
bool if_needed_is_so(const struct action *a, const struct model *m);
/* Whether err says that nothing has a name, and all hosts are listed in full.
 */
bool if_needed_is_absent(const struct err *err, const struct model *m);

#endif

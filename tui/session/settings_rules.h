#ifndef TUI_SESSION_SETTINGS_RULES_H
#define TUI_SESSION_SETTINGS_RULES_H

#include "tui/session/order.h"

/* What a change of settings means for the rules of single VMs. `after` is the
 * configuration with those changes. */

/* Warns of each VM that a change to a general rule misses, with the command
 * that includes it, and of the values that an heir loses with its parent.
 * Refuses to change a replica rule that has no hosts. */
int settings_rules_review(struct verb_result *out, const char *changes,
    const struct conf *after, const struct model *m, struct err *err);

/* A rule outranks a definition. So this adds the changes after which the VM has
 * that priority, unless it is 0, and that description, unless NULL. Returns
 * whether it added any. The VM needs only its cluster and name. */
bool settings_rules_follow(struct buf *changes, const struct vm *vm,
    int priority, const char *description, const struct model *m);

#endif

/* What protect learns by planning a VM's backup before it saves a rule. */
#ifndef TUI_CMD_PROTECTION_PROTECT_TRIAL_H
#define TUI_CMD_PROTECTION_PROTECT_TRIAL_H

#include "tui/call/form_fields.h"

/* Warns of what the rule costs that VM. -1 if the VM runs, and only a shutdown
 * can give it a backup. */
int verb_protect_try(struct verb_result *out, const struct vm *vm,
    const struct conf_backup *rule, const struct model *m, struct err *err);
/* Warns of each VM of the cluster that would get no backup by those settings.
 */
void verb_protect_try_all(struct verb_result *out, uint32_t cluster,
    const struct conf *after, const struct model *m);

#endif

#ifndef TUI_CMD_CONFIG_ENTRIES_H
#define TUI_CMD_CONFIG_ENTRIES_H

#include "tui/call/call.h"

/* The code of list, show and remove, for a noun that is a section of the
 * settings. The command's entry names that section. */

void verb_entry_list(struct listing *out, const struct verb_call *call,
    const struct model *m);
/* Without an operand, it shows the settings of all. */
void verb_entry_show(struct listing *out, const struct verb_call *call,
    const struct model *m);
int verb_entry_remove(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err);

#endif

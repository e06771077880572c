#ifndef TUI_CMD_BACKUP_SPACE_PREVIEW_H
#define TUI_CMD_BACKUP_SPACE_PREVIEW_H

#include "core/storage/spaceplan.h"
#include "tui/call/form_fields.h"

/* Adds the rules' copies as spaceplan_add_rules does. Then shows the sum for
 * each pool and store that the command copies to, and warns if one is tight or
 * too small. */
void verb_preview_space(struct verb_result *out, struct spaceplan *p,
    uint32_t asked_cluster);
/* The same for a command that needs no confirmation. The shell then prints the
 * sum only in a dry run. */
void verb_preview_first_copies(struct verb_result *out, struct spaceplan *p,
    const struct verb_call *call);

#endif

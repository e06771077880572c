#ifndef TUI_SESSION_EXEMPTIONS_H
#define TUI_SESSION_EXEMPTIONS_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* A VM's exemptions (core/config/confexempt.h) end with its deletion, since
 * plain xl can give its name to another VM, and they come back with it. A
 * deletion by an earlier release has left them, as does one that cannot save
 * the settings.
 */

/* Makes the plan end those of each VM that it deletes, and set those of each VM
 * that it brings back. If it cannot, `told` gets a line. */
void exemptions_follow(struct plan *p, struct buf *told, const struct model *m);

/* Whether a deleted VM of that name has left any. */
bool
exemptions_are_left(const struct model *m, uint32_t cluster, const char *name);
/* Makes the plan end those of each name that it gives to another VM. `told`
 * gets a line for each. It refuses if the settings cannot be saved. */
int exemptions_end(struct plan *p, struct buf *told, const struct model *m,
    struct err *err);

#endif

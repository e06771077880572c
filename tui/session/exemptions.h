#ifndef TUI_SESSION_EXEMPTIONS_H
#define TUI_SESSION_EXEMPTIONS_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* A deleted VM keeps its exemptions (core/config/confexempt.h) for undelete,
 * until another VM takes its name. */

/* Whether a deleted VM of that name has left any. */
bool
exemptions_are_left(const struct model *m, uint32_t cluster, const char *name);
/* Makes the plan end those of each name that it gives to another VM. `told`
 * gets a line for each. It refuses if the settings cannot be saved. */
int exemptions_end(struct plan *p, struct buf *told, const struct model *m,
    struct err *err);

#endif

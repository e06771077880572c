#ifndef CORE_RESTORE_SAVED_RULE_H
#define CORE_RESTORE_SAVED_RULE_H

#include "core/base/buf.h"
#include "core/model/inventory.h"
#include "core/model/model.h"

/* A backup has the rule of its VM, which the present settings may have lost. */

/* As controller_named. The saved answer counts if no present rule has one. */
enum tristate saved_rule_controller(const struct manifest *x, uint32_t cluster,
    const struct model *m);
/* Adds the change that marks the restored VM `name` as a domain controller, if
 * x is of one, and no present rule answers for that name. */
void saved_rule_put_controller(struct buf *changes, const struct manifest *x,
    uint32_t cluster, const char *name, const struct model *m);

#endif

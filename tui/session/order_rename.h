#ifndef TUI_ORDER_RENAME_H
#define TUI_ORDER_RENAME_H

#include "tui/session/order.h"

/* Adds the change of the settings to a planned rename. If they cannot be saved,
 * o->built has a warning, or it refuses if the VM would lose protection. */
int order_rename_rules(struct order *o, const struct model *m, struct err *err);

#endif

#ifndef TUI_CMD_VM_LOAD_BOXES_H
#define TUI_CMD_VM_LOAD_BOXES_H

#include "core/model/model.h"
#include "tui/call/listing.h"

/* Gives the table of `load` a box for each host's CPUs and for each pool, and
 * its rows their boxes. Each row's graphed_vm must be set. */
void load_boxes_add(struct listing *t, const struct model *m);

#endif

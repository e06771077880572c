/* The commands of the noun snapshot. */
#include "tui/call/noun.h"

extern const struct verb verb_snapshot_list, verb_snapshot,
    verb_snapshot_delete, verb_snapshot_rollback;

const struct noun noun_snapshot = {
	.name = "snapshot",
	.others = "snap",
	.within = "vm",
	.heading = "Data",
	.commands = COMMANDS(&verb_snapshot_list, &verb_snapshot,
	    &verb_snapshot_delete, &verb_snapshot_rollback),
};

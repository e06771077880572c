/* The commands of the noun def. */
#include "tui/call/noun.h"

extern const struct verb verb_def, verb_edit, verb_def_copy, verb_convert;

const struct noun noun_def = {
	.name = "def",
	.others = "definition",
	.within = "vm",
	.is_rare = true,
	.commands =
	    COMMANDS(&verb_def, &verb_edit, &verb_def_copy, &verb_convert),
};

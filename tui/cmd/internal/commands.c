/* The commands that only xendeck itself runs. */
#include "tui/call/noun.h"

extern const struct verb verb_ha_node, verb_ha_files, verb_task, verb_carry_on,
    verb_complete;

const struct noun noun_internal = {
	.commands = COMMANDS(&verb_ha_node, &verb_ha_files, &verb_task,
	    &verb_carry_on, &verb_complete),
};

/* The commands of the noun template. */
#include "tui/call/noun.h"

extern const struct verb verb_template_list, verb_template_add,
    verb_template_delete;

const struct noun noun_template = {
	.name = "template",
	.others = "image",
	.within = "pool vm",
	.commands = COMMANDS(&verb_template_list, &verb_template_add,
	    &verb_template_delete),
};

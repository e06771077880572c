/* The commands of the noun config. */
#include "tui/call/noun.h"

extern const struct verb verb_settings, verb_config_get, verb_config_set,
    verb_config_unset, verb_config_check, verb_completion;

const struct noun noun_config = {
	.name = "config",
	.others = "setting,configuration",
	.commands = COMMANDS(&verb_settings, &verb_config_get, &verb_config_set,
	    &verb_config_unset, &verb_config_check, &verb_completion),
};

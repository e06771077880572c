/* The commands of the noun autostart. */
#include "tui/cmd/vm/commands.h"
#include "tui/call/noun.h"

extern const struct verb verb_autostart_enable, verb_autostart_disable;

static const struct verb verb_autostart_set = {
	.name = "autostart set",
	.operands = { OPERAND_VMS,
	    { "yes|auto|no", .type = IS_CHOICE, .option = "--autostart" } },
	.use_of = &verb_set,
};

const struct noun noun_autostart = {
	.name = "autostart",
	.within = "vm",
	.is_rare = true,
	.commands = COMMANDS(&verb_autostart_enable, &verb_autostart_disable,
	    &verb_autostart_set),
};

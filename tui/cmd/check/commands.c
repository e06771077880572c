/* The commands of the noun check. */
#include "tui/call/noun.h"
#include "tui/cmd/config/entries.h"

extern const struct verb verb_checks, verb_check_add, verb_check_history,
    verb_availability;

static const struct verb verb_check_remove = {
	.name = "check remove",
	.title = "Remove a service check",
	.operands = { { .name = "NUMBER" } },
	.options = OPTIONS(OPTION_UNVERIFIED),
	.help = "remove a service check",
	.examples = "check remove 1",
	.plan = verb_entry_remove,
	.section = CONF_CHECK,
	.done_if = BECAUSE_ABSENT,
};

const struct noun noun_check = {
	.name = "check",
	.within = "vm",
	.commands = COMMANDS(&verb_checks, &verb_check_add, &verb_check_remove,
	    &verb_check_history, &verb_availability),
};

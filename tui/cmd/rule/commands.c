/* The commands of the noun rule. */
#include "tui/call/noun.h"
#include "tui/cmd/config/entries.h"

extern const struct verb verb_rules, verb_rule_set;

static const struct verb verb_rule_delete = {
	.name = "rule delete",
	.title = "Delete a VM's rule",
	.operands = { OPERAND_VM },
	.options = OPTIONS(OPTION_UNVERIFIED),
	.help = "delete a VM's rule",
	.examples = "rule delete mail",
	.plan = verb_entry_remove,
	.section = CONF_VM,
	.done_if = BECAUSE_ABSENT,
};

const struct noun noun_rule = {
	.name = "rule",
	.within = "vm ha",
	.commands = COMMANDS(&verb_rules, &verb_rule_set, &verb_rule_delete),
};

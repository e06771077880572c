/* The commands of the noun fence. */
#include "tui/cmd/fence/commands.h"

#include "tui/call/noun.h"
#include "tui/cmd/config/entries.h"

extern const struct verb verb_fence_add;

static const struct verb verb_fence_list = {
	.name = "fence list",
	.title = "List the fence devices",
	.help = "list the fence devices",
	.examples = "fence list",
	.list = verb_entry_list,
	.section = CONF_FENCE,
	.offline = true,
};

static const struct verb verb_fence_show = {
	.name = "fence show",
	.title = "Show a fence device",
	.operands = { OPERAND_HOST },
	.help = "show a fence device",
	.examples = "fence show adler",
	.list = verb_entry_show,
	.section = CONF_FENCE,
	.offline = true,
};

static const struct verb verb_fence_remove = {
	.name = "fence remove",
	.title = "Remove a fence device",
	.operands = { OPERAND_HOST },
	.options = OPTIONS(OPTION_UNVERIFIED),
	.help = "remove a fence device",
	.examples = "fence remove adler",
	.plan = verb_entry_remove,
	.section = CONF_FENCE,
	.done_if = BECAUSE_ABSENT,
};

static const struct verb verb_fence_status = {
	.name = "fence status",
	.also = ALSO("fence check", "fence test"),
	.operands = { OPERAND_HOST, { .value = "status" } },
	.use_of = &verb_fence,
};

static const struct verb verb_fence_on = {
	.name = "fence on",
	.operands = { OPERAND_HOST, { .value = "on" } },
	.use_of = &verb_fence,
};

static const struct verb verb_fence_off = {
	.name = "fence off",
	.operands = { OPERAND_HOST, { .value = "off" } },
	.use_of = &verb_fence,
};

const struct noun noun_fence = {
	.name = "fence",
	.others = "fence device,fence-device,bmc",
	.within = "host ha",
	.commands = COMMANDS(&verb_fence, &verb_fence_list, &verb_fence_show,
	    &verb_fence_add, &verb_fence_remove, &verb_fence_verify,
	    &verb_fence_status, &verb_fence_on, &verb_fence_off),
};

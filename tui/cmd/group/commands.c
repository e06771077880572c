/* The commands of the noun group. */
#include "tui/call/noun.h"
#include "tui/cmd/config/entries.h"

static const struct verb verb_group_list = {
	.name = "group list",
	.title = "List the groups of VMs",
	.help = "list the groups of VMs",
	.callings = "groups, tags, labels",
	.examples = "group list",
	.list = verb_entry_show,
	.section = CONF_GROUP,
	.offline = true,
};

static const struct verb verb_group_show = {
	.name = "group show",
	.title = "Show a group of VMs",
	.operands = { { "GROUP", .type = IS_GROUP } },
	.help = "show a group of VMs",
	.examples = "group show databases",
	.list = verb_entry_show,
	.section = CONF_GROUP,
	.offline = true,
};

static const struct verb verb_group_delete = {
	.name = "group delete",
	.title = "Delete a group of VMs",
	.operands = { { "GROUP", .type = IS_GROUP } },
	.options = OPTIONS(OPTION_UNVERIFIED),
	.help = "delete a group of VMs",
	.examples = "group delete databases",
	.plan = verb_entry_remove,
	.section = CONF_GROUP,
	.done_if = BECAUSE_ABSENT,
};

const struct noun noun_group = {
	.name = "group",
	.within = "vm ha",
	.is_rare = true,
	.commands =
	    COMMANDS(&verb_group_list, &verb_group_show, &verb_group_delete),
};

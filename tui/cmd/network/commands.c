/* The commands of the noun network. */
#include "tui/call/noun.h"
#include "tui/cmd/config/entries.h"

extern const struct verb verb_network_add, verb_network_set;

static const struct verb verb_network_list = {
	.name = "network list",
	.title = "List the networks",
	.help = "list the networks",
	.callings = "networks, sdn",
	.examples = "network list",
	.list = verb_entry_list,
	.section = CONF_NETWORK,
	.offline = true,
};

static const struct verb verb_network_show = {
	.name = "network show",
	.title = "Show a network",
	.operands = { { "NETWORK", .type = IS_NETWORK } },
	.help = "show a network",
	.examples = "network show dmz",
	.list = verb_entry_show,
	.section = CONF_NETWORK,
	.offline = true,
};

static const struct verb verb_network_remove = {
	.name = "network remove",
	.title = "Remove a network",
	.operands = { { "NETWORK", .type = IS_NETWORK } },
	.options = OPTIONS(OPTION_UNVERIFIED),
	.help = "remove a network",
	.examples = "network remove dmz",
	.plan = verb_entry_remove,
	.section = CONF_NETWORK,
	.done_if = BECAUSE_ABSENT,
};

const struct noun noun_network = {
	.name = "network",
	.others = "net",
	.within = "host cluster",
	.commands = COMMANDS(&verb_network_list, &verb_network_show,
	    &verb_network_add, &verb_network_set, &verb_network_remove),
};

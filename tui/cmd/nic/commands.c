/* The commands of the noun nic. */
#include "tui/cmd/vm/commands.h"
#include "core/actions/action.h"
#include "tui/call/noun.h"
#include "tui/call/option_link.h"

static const struct verb verb_nic_add = {
	.name = "nic add",
	.title = "Add a NIC",
	.operands = { OPERAND_VM,
	    { "BRIDGE|NETWORK", .type = IS_NETWORK, .option = "--add-nic",
		.alias = "--bridge --network" } },
	.help = "add a NIC",
	.callings = "nic, network, network card, add network card, network "
		    "interface, network device, add network device, attach "
		    "network, connect network",
	.examples = "nic add web1 xenbr0",
	.use_of = &verb_set,
};

static const struct verb verb_nic_remove = {
	.name = "nic remove",
	.title = "Remove a NIC",
	.operands = { OPERAND_VM_LIST,
	    { "MAC|NUMBER", .option = "--remove-nic",
		.alias = "--mac --number" } },
	.help = "remove a NIC",
	.callings = "disconnect network, remove network card",
	.examples = "nic remove web1 0",
	.use_of = &verb_set,
};

static const struct verb verb_nic_filter = {
	.name = "nic filter",
	.title = "Keep its NICs from VLANs and hosts",
	.operands = { OPERAND_VMS,
	    { .option = "--filter-nic", .value = "all" } },
	.help = "keep its NICs from VLANs and hosts",
	.examples = "nic filter web1",
	.use_of = &verb_set,
};

static const struct verb verb_nic_trunk = {
	.name = "nic trunk",
	.title = "Let a NIC use VLAN tags",
	.operands = { OPERAND_VM_LIST,
	    { "MAC|NUMBER", .option = "--trunk-nic",
		.alias = "--mac --number" } },
	.help = "let a NIC use VLAN tags",
	.examples = "nic trunk web1 0",
	.use_of = &verb_set,
};

static const struct verb verb_nic_attach = {
	.name = "nic attach",
	.also = ALSO("network-attach"),
	.title = "Attach a NIC until the VM stops",
	.operands = { OPERAND_VM_LIST, { "SPEC", .type = IS_FIELD } },
	.options = OPTIONS(OPTION_SHARED_LINK),
	.help = "attach a network interface, until the VM stops",
	.details = "See xl-network-configuration(5) for SPEC.",
	.examples = "nic attach web1 bridge=xenbr0",
	.action = &action_infos[ACTION_NIC_ATTACH],
	.rare = true,
	.subjects = FOR_VM,
	.relatives = RELATIVES({ NULL, "*mac=*", true,
	    "name the NIC, as in bridge=xenbr0,mac=00:16:3e:00:00:07" }),
};

static const struct verb verb_nic_detach = {
	.name = "nic detach",
	.also = ALSO("network-detach"),
	.title = "Detach a NIC until the VM stops",
	.operands = { OPERAND_VM_LIST, { .name = "MAC|NUMBER" } },
	.help = "detach a network interface, until the VM stops",
	.examples = "nic detach web1 0",
	.action = &action_infos[ACTION_NIC_DETACH],
	.rare = true,
	.subjects = FOR_VM,
	.relatives =
	    RELATIVES({ NULL, "*:*", true, "give the NIC's MAC address" }),
};

const struct noun noun_nic = {
	.name = "nic",
	.others = "interface,vif",
	.within = "vm",
	.commands = COMMANDS(&verb_nic_add, &verb_nic_remove, &verb_nic_filter,
	    &verb_nic_trunk, &verb_nic_attach, &verb_nic_detach),
};

/* The commands of the noun pci. */
#include "tui/cmd/vm/commands.h"
#include "tui/call/noun.h"

extern const struct verb verb_pci_list, verb_pci_release;

static const struct verb verb_pci_add = {
	.name = "pci add",
	.title = "Give a VM a PCI device",
	.operands = { OPERAND_VM,
	    { "ADDRESS", .option = "--add-pci", .alias = "--address" } },
	.help = "give a VM a PCI device",
	.callings = "pci, passthrough, pci passthrough, gpu, gpu passthrough,"
		    " usb",
	.examples = "pci add win-ad1 adler/03:00.0",
	.use_of = &verb_set,
};

static const struct verb verb_pci_remove = {
	.name = "pci remove",
	.title = "Take a PCI device from a VM",
	.operands = { OPERAND_VM,
	    { "ADDRESS", .option = "--remove-pci", .alias = "--address" } },
	.help = "take a PCI device from a VM",
	.examples = "pci remove win-ad1 03:00.0",
	.use_of = &verb_set,
};

const struct noun noun_pci = {
	.name = "pci",
	.within = "vm host",
	.is_rare = true,
	.commands = COMMANDS(&verb_pci_list, &verb_pci_add, &verb_pci_remove,
	    &verb_pci_release),
};

/* The commands of the noun iso. */
#include "tui/cmd/vm/commands.h"
#include "tui/call/noun.h"

extern const struct verb verb_iso_list, verb_iso_add, verb_iso_delete,
    verb_iso_copy;

static const struct verb verb_iso_detach = {
	.name = "iso detach",
	.also = ALSO("iso eject"),
	.operands = { OPERAND_VMS, { .option = "--cd", .value = "none" } },
	.use_of = &verb_set,
};

const struct noun noun_iso = {
	.name = "iso",
	.within = "pool",
	.commands = COMMANDS(&verb_iso_list, &verb_iso_add, &verb_iso_delete,
	    &verb_iso_copy, &verb_iso_detach),
};

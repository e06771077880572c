/* The commands of the noun protection. */
#include "tui/cmd/protection/commands.h"

#include "tui/call/noun.h"

extern const struct verb verb_protection, verb_protect_all;

const struct noun noun_protection = {
	.name = "protection",
	.within = "vm",
	.commands = COMMANDS(&verb_protection, &verb_protect, &verb_protect_all,
	    &verb_unprotect),
};

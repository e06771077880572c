/* The commands of the noun silence. */
#include "tui/call/noun.h"

extern const struct verb verb_silence_list, verb_silence, verb_unsilence;

const struct noun noun_silence = {
	.name = "silence",
	.within = "alarm vm",
	.is_rare = true,
	.commands =
	    COMMANDS(&verb_silence_list, &verb_silence, &verb_unsilence),
};

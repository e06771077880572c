/* The commands of the noun pacemaker. */
#include "tui/call/noun.h"

extern const struct verb verb_pacemaker_status, verb_pacemaker_diff,
    verb_pacemaker_apply, verb_pacemaker_export, verb_pacemaker_move,
    verb_pacemaker_clear, verb_pacemaker_cleanup, verb_pacemaker_unmanage,
    verb_pacemaker_manage;

const struct noun noun_pacemaker = {
	.name = "pacemaker",
	.within = "ha",
	.is_rare = true,
	.commands = COMMANDS(&verb_pacemaker_status, &verb_pacemaker_diff,
	    &verb_pacemaker_apply, &verb_pacemaker_export, &verb_pacemaker_move,
	    &verb_pacemaker_clear, &verb_pacemaker_cleanup,
	    &verb_pacemaker_unmanage, &verb_pacemaker_manage),
};

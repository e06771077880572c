/* The commands of the noun ha. */
#include "tui/call/noun.h"

extern const struct verb verb_ha_status, verb_ha_enable, verb_ha_disable,
    verb_ha_hold, verb_ha_resume, verb_ha_sync;

const struct noun noun_ha = {
	.name = "ha",
	.within = "cluster",
	.commands = COMMANDS(&verb_ha_status, &verb_ha_enable, &verb_ha_disable,
	    &verb_ha_hold, &verb_ha_resume, &verb_ha_sync),
};

/* The commands of the noun guard. */
#include "tui/call/noun.h"
#include "tui/cmd/ha/ha_status.h"

extern const struct verb verb_guard;

static const struct verb verb_guard_status = {
	.name = "guard status",
	.title = "Show whether guard runs",
	.options = OPTIONS(OPTION_JSON),
	.help = "show whether HA is armed",
	.details = "Also shows which VMs would restart if a host failed now. "
		   "Exits with 6 if HA is not armed.",
	.callings = "guard, daemon, watchdog",
	.examples = "guard status",
	.report = ha_status_print_guard,
	.subjects = FOR_CLUSTER,
	.rare = true,
};

const struct noun noun_guard = {
	.name = "guard",
	.within = "ha",
	.is_rare = true,
	.commands = COMMANDS(&verb_guard_status, &verb_guard),
};

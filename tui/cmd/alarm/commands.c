/* The commands of the nouns alarm and incident. */
#include "tui/call/noun.h"
#include "tui/cmd/check/availability.h"

extern const struct verb verb_alarms, verb_acknowledge;

static const struct verb verb_alarm_history = {
	.name = "alarm history",
	.also = ALSO("alarm show"),
	.title = "List past alarms",
	.operands = { { "VM|HOST|CHECK",
	    .type = IS_VM | IS_HOST | IS_OPTIONAL } },
	.options = availability_options,
	.help = "list past alarms and their actions",
	.examples = "alarm history --since 7d",
	.run = availability_run_alarms,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM,
	.spawn = SPAWN_OUTPUT,
	.wraps = true,
};

static const struct verb verb_incident_list = {
	.name = "incident list",
	.operands = { { .option = "--incidents", .value = "" } },
	.use_of = &verb_alarms,
};

const struct noun noun_alarm = {
	.name = "alarm",
	.others = "alert",
	.within = "cluster",
	.heading = "Monitoring and settings",
	.commands =
	    COMMANDS(&verb_alarms, &verb_acknowledge, &verb_alarm_history),
};

const struct noun noun_incident = {
	.name = "incident",
	.within = "alarm ha",
	.is_rare = true,
	.commands = COMMANDS(&verb_incident_list),
};

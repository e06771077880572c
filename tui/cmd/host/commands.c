/* The commands of the nouns host and maintenance. */
#include "tui/cmd/host/commands.h"

#include "tui/call/noun.h"
#include "tui/call/verb_plan_parse.h"
#include "tui/cmd/cluster/verb_list.h"
#include "tui/cmd/cluster/verb_plan.h"
#include "tui/cmd/fence/commands.h"
#include "tui/cmd/vm/commands.h"
#include "tui/console/command_view.h"

extern const struct verb verb_host_add, verb_host_set, verb_maintenance,
    verb_failover, verb_health, verb_dmesg, verb_trust;

static const struct verb verb_host_list = {
	.name = "host list",
	.also = ALSO("maintenance list"),
	.title = "List the hosts",
	.operands = { { "FILTER", .type = IS_REPEATED | IS_OPTIONAL } },
	.options = verb_list_options,
	.help = "list the hosts",
	.callings = "hosts",
	.examples = "host list",
	.run = verb_list_run_hosts,
	.replay = verb_list_hosts,
	.open = command_list_hosts,
};

static const struct verb verb_host_show = {
	.name = "host show",
	.title = "Show a host's details",
	.operands = { OPERAND_HOST },
	.help = "show a host's details",
	.callings = "host info, version, xen version",
	.examples = "host show adler",
	.use_of = &verb_show,
};

static const struct verb verb_evacuate = {
	.name = "evacuate",
	.title = "Move all VMs off a host",
	.operands = { { "HOST", .type = IS_HOST | IS_REPEATED } },
	.options = OPTIONS(OPTION_YES, OPTION_COLD, OPTION_DRY_RUN, OPTION_JSON,
	    OPTION_WITHOUT, OPTION_WITH_DISKS, OPTION_NO_ENCRYPT),
	.help = "move all VMs off hosts",
	.callings = "drain, empty host, bulk migrate, migrate all",
	.examples = "evacuate adler --without db1",
	.run = verb_plan_run,
	.goal = verb_plan_read,
	.aim = "evacuate",
	.subjects = FOR_HOST,
};

static const struct verb verb_failback = {
	.name = "failback",
	.also = ALSO("ha failback"),
	.title = "Bring a host's VMs back",
	.operands = { { "HOST", .type = IS_HOST | IS_REPEATED } },
	.options = OPTIONS(OPTION_YES, OPTION_COLD, OPTION_DRY_RUN, OPTION_JSON,
	    OPTION_WITHOUT, OPTION_WITH_DISKS, OPTION_NO_ENCRYPT),
	.help = "bring back the VMs that left a host, or belong there",
	.examples = "failback adler",
	.run = verb_plan_run,
	.goal = verb_plan_read,
	.aim = "failback",
	.subjects = FOR_HOST,
};

static const struct verb verb_host_start = {
	.name = "host start",
	.operands = { OPERAND_HOST, { .value = "on" } },
	.use_of = &verb_fence,
};

static const struct verb verb_host_reboot = {
	.name = "host reboot",
	.operands = { OPERAND_HOST, { .option = "--run", .value = "true" } },
	.use_of = &verb_update,
};

static const struct verb verb_maintenance_on = {
	.name = "maintenance on",
	.also = ALSO("maintenance enable", "maintenance start"),
	.operands = { OPERAND_HOST, { .value = "on" },
	    { "REASON", .type = IS_OPTIONAL | IS_REPEATED } },
	.use_of = &verb_maintenance,
};

static const struct verb verb_maintenance_off = {
	.name = "maintenance off",
	.also = ALSO("maintenance disable", "maintenance stop"),
	.operands = { OPERAND_HOST, { .value = "off" } },
	.use_of = &verb_maintenance,
};

const struct noun noun_host = {
	.name = "host",
	.others = "node,server",
	.within = "cluster",
	.heading = "Hosts",
	.commands = COMMANDS(&verb_host_list, &verb_host_show, &verb_host_add,
	    &verb_host_remove, &verb_host_set, &verb_update, &verb_maintenance,
	    &verb_evacuate, &verb_failover, &verb_failback, &verb_health,
	    &verb_dmesg, &verb_trust, &verb_host_start, &verb_host_reboot),
};

const struct noun noun_maintenance = {
	.name = "maintenance",
	.within = "host",
	.is_rare = true,
	.commands = COMMANDS(&verb_maintenance_on, &verb_maintenance_off),
};

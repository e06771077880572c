/* The commands of the nouns cluster and forecast. */
#include "tui/call/noun.h"
#include "tui/cmd/alarm/verb_alarms.h"
#include "tui/cmd/config/entries.h"
#include "tui/cmd/vm/verb_console.h"

extern const struct verb verb_status, verb_cluster_set, verb_init, verb_doctor,
    verb_forecast, verb_balance, verb_plan, verb_wall, verb_cluster_start,
    verb_cluster_stop, verb_list, verb_apply, verb_fit, verb_report, verb_watch,
    verb_record, verb_replay, verb_bug_report;

static const struct verb verb_cluster_list = {
	.name = "cluster list",
	.title = "List the clusters",
	.help = "list the clusters",
	.examples = "cluster list",
	.list = verb_entry_list,
	.section = CONF_CLUSTER,
	.offline = true,
};

static const struct verb verb_cluster_show = {
	.name = "cluster show",
	.title = "Show a cluster's settings",
	.operands = { { "CLUSTER", .type = IS_CLUSTER | IS_OPTIONAL } },
	.help = "show a cluster's settings",
	.examples = "cluster show berlin",
	.list = verb_entry_show,
	.section = CONF_CLUSTER,
	.offline = true,
};

static const struct verb verb_metrics = {
	.name = "metrics",
	.title = "Print metrics for Prometheus",
	.help = "print metrics in the Prometheus text format",
	.examples = "metrics > xendeck.prom",
	.run = verb_metrics_run,
	.exact = true,
};

static const struct verb verb_rehearse = {
	.name = "rehearse",
	.title = "Rehearse on a simulated copy",
	.help = "open the console on a simulated copy of your clusters",
	.examples = "rehearse",
	.run = verb_rehearse_run,
};

const struct noun noun_cluster = {
	.name = "cluster",
	.commands = COMMANDS(&verb_status, &verb_cluster_list,
	    &verb_cluster_show, &verb_cluster_set, &verb_init, &verb_doctor,
	    &verb_forecast, &verb_balance, &verb_plan, &verb_wall,
	    &verb_cluster_start, &verb_cluster_stop, &verb_list, &verb_apply,
	    &verb_fit, &verb_report, &verb_metrics, &verb_watch, &verb_rehearse,
	    &verb_record, &verb_replay, &verb_bug_report),
};

const struct noun noun_forecast = {
	.name = "forecast",
	.is_rare = true,
	.commands = NO_COMMANDS,
};

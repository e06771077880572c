/* The commands of the nouns job and log. */
#include "tui/call/noun.h"

extern const struct verb verb_history, verb_job_show, verb_job_cancel;

const struct noun noun_job = {
	.name = "job",
	.others = "tasks",
	.within = "cluster",
	.commands = COMMANDS(&verb_history, &verb_job_show, &verb_job_cancel),
};

const struct noun noun_log = {
	.name = "log",
	.others = "event",
	.is_rare = true,
	.commands = NO_COMMANDS,
};

/* The commands of the noun notify. */
#include "tui/call/noun.h"

extern const struct verb verb_notify_list, verb_notify_add, verb_notify_remove,
    verb_notify_test;

const struct noun noun_notify = {
	.name = "notify",
	.others = "notification,receiver",
	.within = "alarm",
	.commands = COMMANDS(&verb_notify_list, &verb_notify_add,
	    &verb_notify_remove, &verb_notify_test),
};

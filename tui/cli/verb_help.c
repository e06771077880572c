/* What a verb's options mean, and what holds without them. */
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "tui/cli/verb.h"

#define INDENT "                   "

/* Of those verbs that act on VMs: others mean other things by them. */
static const struct {
	const char *name, *text;
} options[] = {
	{ "--to HOST", "the host to go to; without: the one that fits best" },
	{ "--on HOST", "the host that is meant; without: where it runs, or "
	    "belongs" },
	{ "--paused", "leave it paused until it is unpaused" },
	{ "--via-console", "through this machine, where hosts do not let each "
	    "other in" },
	{ "--hard", "destroy what has not ended within --timeout, or 60s" },
	{ "--sworn NAME", "swear that it runs nowhere else, when no host can "
	    "prove\n" INDENT "it: if it does, its disks are destroyed" },
	{ "--yes", "do not ask" },
	{ "--dry-run", "only print the commands that would run" },
	{ "--timeout TIME", "how long to wait for the end, such as 90s or 5m;"
	    "\n" INDENT "without: until it is known. What runs then goes on" },
};

void
verb_print_help(const struct verb *v)
{
	const struct verb_option *o;
	char text[VERB_USAGE_MAX];
	bool acts = false;

	printf("usage: xendeck %s %s\n\n%s\n\n", v->name, verb_synopsis(text, v),
	    v->help);
	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++) {
		snprintf(text, sizeof text, "%s%s%s %s", o->alias != NULL ?
		    o->alias : "", o->alias != NULL ? ", " : "", o->name,
		    o->value != NULL ? o->value : "");
		printf("  %-15s  %s\n", text, o->help);
	}
	for (size_t i = 0; i < ACTION_COUNT; i++)
		acts |= v == &verb_acts[i];
	for (size_t i = 0; acts && i < sizeof options / sizeof options[0]; i++)
		if (strstr(v->args, options[i].name) != NULL)
			printf("  %-15s  %s\n", options[i].name,
			    options[i].text);
	printf("%sxendeck --help lists the options that all verbs take; "
	    "xendeck(1) tells more.\n",
	    acts || verb_option_at(v, 0) != NULL ? "\n" : "");
}

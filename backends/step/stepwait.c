/* The lines that core/xen/progress.c reads as a step's wait. */
#include "backends/step/stepwait.h"

#include <stdbool.h>
#include <stdio.h>

static bool waits;

void
stepwait_begin(const char *what, const char *host)
{
	if (waits)
		return;
	printf("xendeck-waiting: another job is changing %.120s%s%s\n", what,
	    host != NULL ? " on " : "", host != NULL ? host : "");
	fflush(stdout);
	waits = true;
}

void
stepwait_end(void)
{
	if (!waits)
		return;
	puts("xendeck-waiting:");
	fflush(stdout);
	waits = false;
}

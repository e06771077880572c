/* Prints every command and step, as record.c would note it. */
#include <stdio.h>

#include "core/commands/taskstep.h"
#include "tui/cli/verb.h"

int
main(void)
{
	for (const struct verb *const *v = verbs; *v != NULL; v++)
		printf("%s %s\n", verb_in_shell(*v) ? "command" : "console",
		    (*v)->name);
	for (size_t i = TASKSTEP_NONE + 1; i < TASKSTEPS; i++)
		printf("step %s\n", tasksteps[i].name);
	return 0;
}

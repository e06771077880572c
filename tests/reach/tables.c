/* Prints every command and step, as record.c would note it. */
#include <stdio.h>

#include "core/commands/taskstep.h"
#include "tui/cli/nouns.h"

int
main(void)
{
	FOR_EACH_VERB (v, nouns)
		printf("%s %s\n", verb_in_shell(v) ? "command" : "console",
		    verb_code(v)->name);
	for (size_t i = TASKSTEP_NONE + 1; i < TASKSTEPS; i++)
		printf("step %s\n", tasksteps[i].name);
	return 0;
}

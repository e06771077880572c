/* Any text can be read as a step's arguments, and survives as a value. */
#include <stdlib.h>
#include <string.h>

#include "core/commands/taskstep.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct arena mem = { NULL };
	char *text = arena_strndup(&mem, n > 0 ? (const char *)data : "", n);
	struct stepargs a = stepcodec_read(&mem, text);
	char name[TASK_VALUE];
	struct buf out;

	if (taskstep_check(&tasksteps[TASKSTEP_LIST], &a, NULL) == 0 &&
	    strcmp(STEP_NAME(name, text, vm), a.vm) != 0)
		abort();
	buf_init(&out, SIZE_MAX / 4);
	a.title = text;
	stepcodec_write(&out, &a);
	if (strcmp(stepcodec_read(&mem, out.p).title, text) != 0)
		abort();
	buf_free(&out);
	arena_free(&mem);
	return 0;
}

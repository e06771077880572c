/* Notes each command and step that runs to a good end, for tests/reach/check.
 * Only the build of make check has this file: the linker's --wrap puts it
 * between these functions and their callers. */
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "backends/task/taskexec.h"
#include "tui/cli/verb.h"
#include "tui/cmd/host/update_steps.h"
#include "tui/console/command_verb.h"

#define WRAP(name)                                                             \
	__typeof__(name) real_##name __asm__("__real_" #name);                 \
	__typeof__(name) noting_##name __asm__("__wrap_" #name)

WRAP(verb_dispatch);
WRAP(command_call);
WRAP(taskexec_run);
WRAP(update_steps_run);

/* The path is built in, as a mock host passes no environment on. */
static void
note(const char *kind, const char *name)
{
	int fd = open(REACH_LOG, O_WRONLY | O_APPEND | O_CLOEXEC);

	if (fd < 0)
		return;
	dprintf(fd, "%s %s\n", kind, name);
	close(fd);
}

int
noting_verb_dispatch(const struct verb_ctx *ctx, struct verb_call *call)
{
	int rc = real_verb_dispatch(ctx, call);

	if (!verb_call_flag(call, "--dry-run") && (rc == 0 || rc == ERR_ALARM))
		note("command", call->verb->name);
	return rc;
}

bool
noting_command_call(struct app *a, const struct verb *v, const char *args)
{
	bool taken = real_command_call(a, v, args);

	if (taken)
		note("console", v->name);
	return taken;
}

int
noting_taskexec_run(const struct conf *conf, const char *state,
    char *const *argv)
{
	int rc = real_taskexec_run(conf, state, argv);

	if (rc == 0)
		note("step", argv[0]);
	return rc;
}

int
noting_update_steps_run(const struct verb_ctx *ctx, char *const *words)
{
	int rc = real_update_steps_run(ctx, words);

	if (rc == 0)
		note("step", words[0]);
	return rc;
}

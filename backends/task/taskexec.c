/* The start and end of the process that runs a step. */
#include "backends/task/taskexec.h"

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "backends/os/groupdir.h"
#include "backends/pool/hostshell.h"
#include "backends/repository/preempt.h"
#include "backends/ssh/sshbatch.h"
#include "backends/step/taskrun.h"
#include "backends/step/tool.h"
#include "core/commands/task.h"
#include "core/commands/taskstep.h"

enum {
	EXIT_UNKNOWN = 255, /* the job engine takes it as it does a signal */
	RETRY_MS = 2000,
};

static taskrun_step *const functions[TASKSTEPS] = {
#define STEP(id, function, ...) [TASKSTEP_##id] = function,
#define SESSION_STEP(...)
#include "core/commands/taskstep_table.h"
};

static int
run(struct taskrun *t, const char *name, struct err *err)
{
	const struct taskstep *step = taskstep_named(name);
	taskrun_step *code = functions[step->id];

	if (taskstep_check(step, &t->args, err) != 0)
		return -1;
	if (code == NULL)
		return err_set(err, ERR_FAILED, "%s needs a session", name);
	if (preempt_run_step(step->id, code, t, err) == 0)
		return 0;
	if (!step->retried || err->kind == ERR_UNREACHABLE ||
	    tool_sleep(RETRY_MS, NULL) != 0)
		return -1;
	return code(t, err);
}

static void
set_up(struct taskrun *t)
{
	const char *path = getenv("PATH");
	const char *sockets = getenv(SSHBATCH_DIRECTORY);

	umask(077);
	/* Earlier versions made these private. The depths end above the files
	 * that a running step may be working on. */
	groupdir_share(t->state, "replica-cache", 3);
	groupdir_share(t->state, "backup-cache", 3);
	groupdir_share(t->state, "sources", 1);
	setenv("PATH",
	    taskrun_text(t, "%s:/usr/sbin:/sbin",
		path != NULL ? path : "/usr/bin:/bin"),
	    1);
	setenv("LC_ALL", "C.UTF-8", 1);
	setlocale(LC_CTYPE, "C.UTF-8"); /* for the names in archives */
	if (sockets != NULL && sockets[0] == '/')
		t->ssh = arena_strdup(&t->mem, sockets);
	tool_catch_signals();
}

int
taskexec_run(const struct conf *conf, const char *state, char *const *argv)
{
	struct taskrun t = { .conf = conf, .state = state };
	struct err err = { 0 };
	struct buf args;
	int rc;

	buf_init(&args, (size_t)2 * TASK_MAX);
	buf_puts(&args, "\n");
	for (size_t i = 1; argv[i] != NULL; i++)
		buf_printf(&args, "%s\n", argv[i]);
	t.args = stepcodec_read(&t.mem, args.p);
	set_up(&t);
	rc = run(&t, argv[0], &err);
	hostshell_end_all();
	/* Another administrator's console may run the next step. */
	groupdir_share(taskrun_directory(&t), NULL, 0);
	fflush(stdout);
	if (rc != 0) /* the job engine names the step's own host */
		fprintf(stderr, "%s\n", err_without(&err, t.args.host));
	arena_free(&t.mem);
	buf_free(&args);
	if (rc != 0 && err.reason == BECAUSE_UNTOUCHED)
		return TASKSTEP_EXIT_UNTOUCHED;
	return rc == 0 ? 0 : err.kind == ERR_UNKNOWN ? EXIT_UNKNOWN : 1;
}

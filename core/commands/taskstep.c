/* Finds a step's row, and checks its arguments. */
#include "core/commands/taskstep.h"

#include <string.h>

#include "core/base/globs.h"

const struct taskstep tasksteps[TASKSTEPS] = {
	{ "", "", .id = TASKSTEP_NONE },
#define SESSION_STEP(x, name, keys, ...)                                       \
	{ name, keys, RISK_##__VA_ARGS__, .id = TASKSTEP_##x },
#define STEP(x, function, ...) SESSION_STEP(x, __VA_ARGS__)
#include "core/commands/taskstep_table.h"
};

const struct taskstep *
taskstep_named(const char *name)
{
	for (size_t i = 0; name != NULL && i < TASKSTEPS; i++)
		if (strcmp(tasksteps[i].name, name) == 0)
			return &tasksteps[i];
	return &tasksteps[TASKSTEP_NONE];
}

const struct taskstep *
taskstep_of(const struct request *r)
{
	return taskstep_named(request_runs_task(r) ? r->arg2 : NULL);
}

int
taskstep_check(const struct taskstep *step, const struct stepargs *a,
    struct err *err)
{
	const char *const names[] = { a->vm, a->about, a->subject,
		a->backup.store };
	char key[GLOBS_WORD];

	if (step->id == TASKSTEP_NONE)
		return err_set(err, ERR_FAILED,
		    "another version of xendeck planned this job; run its "
		    "command again");
	if (a->bad_key != NULL)
		return err_set(err, ERR_FAILED,
		    "the step %s has an unknown or invalid argument, %.40s; "
		    "another version of xendeck may have planned it",
		    step->name, a->bad_key);
	for (const char *keys = step->keys; globs_word(&keys, key);)
		if (!stepcodec_has_key(a->lines, key))
			return err_set(err, ERR_FAILED,
			    "the step %s lacks its value for %.40s", step->name,
			    key);
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (strlen(names[i]) >= TASK_VALUE)
			return err_set(err, ERR_FAILED,
			    "the name %.40s... is too long", names[i]);
	return 0;
}

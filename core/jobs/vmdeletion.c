/* Recognises the steps that delete a VM, and that bring it back. */
#include "core/jobs/vmdeletion.h"

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/commands/task.h"
#include "core/commands/taskstep.h"

bool
vmdeletion_is_step(const struct request *r)
{
	return r->op == REQ_TASK && r->name != NULL &&
	    STEP_HAS(r->body, deletes);
}

bool
vmdeletion_is_undone_by(const struct request *r)
{
	char path[TASK_VALUE];

	return r->name != NULL && taskstep_of(r)->id == TASKSTEP_RENAME &&
	    globs_match("deleted.*..*.disabled",
		str_base_name(STEP_NAME(path, r->body, path)));
}

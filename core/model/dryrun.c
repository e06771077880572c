/* The model's link to the planners of the commands. */
#include "core/model/dryrun.h"

#include "core/model/model_priv.h"

void
dryrun_install(struct model *m, dryrun_fn *plan)
{
	m->dryrun = plan;
}

int
dryrun_check(const struct model *m, const char *line, struct err *err)
{
	return m->dryrun != NULL ? m->dryrun(line, m, err) : 0;
}

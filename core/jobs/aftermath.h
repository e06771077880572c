#ifndef CORE_AFTERMATH_H
#define CORE_AFTERMATH_H

#include "core/jobs/jobs.h"

/* What is left to say of a job that did not succeed, to someone who has seen
 * the errors of its steps. */

enum aftermath_next {
	AFTERMATH_INSPECT, /* a part is done, or may be */
	AFTERMATH_REPEAT,  /* the same command, once the cause is fixed */
	AFTERMATH_START,   /* only starts are missing */
	AFTERMATH_REPAIR,  /* a storage task's recovery is unfinished */
};

struct aftermath {
	char state[1024]; /* "create web: failed; web was not created" */
	enum aftermath_next next;
};

void aftermath_of(struct aftermath *out, const struct job *job,
    const struct model *m);

/* Whether the step was skipped for a reason that is known without it. */
bool aftermath_is_consequence(const struct job *job, size_t step);

#endif

/* A job's purpose is in its steps' flags, which every journal keeps. */
#include "core/jobs/purpose.h"

#include "core/commands/stepcodec.h"
#include "core/jobs/released.h"

void
purpose_set(struct plan *p, unsigned purpose)
{
	for (size_t i = 0; i < p->n; i++)
		p->steps[i].req.flags |= purpose;
}

unsigned
purpose_of(const struct job *job)
{
	unsigned purpose =
	    job->nsteps > 0 ? job->steps->plan.req.flags & PURPOSES : 0;

	return purpose == 0 && job->adopted ? released_purpose(job->title) :
					      purpose;
}

bool
purpose_is_quiet(const struct request *first, const struct request *last)
{
	return (first->flags & last->flags & REQUEST_FOR_ROUND) != 0 &&
	    STEP_HAS(first->body, replica.routine);
}

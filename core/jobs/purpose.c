/* A job's purpose is in its steps' flags, which every journal keeps. */
#include "core/jobs/purpose.h"

#include "core/commands/stepcodec.h"
#include "core/model/notice.h"

void
purpose_set(struct plan *p, unsigned purpose)
{
	for (size_t i = 0; i < p->n; i++)
		p->steps[i].req.flags |= purpose;
}

unsigned
purpose_of(const struct job *job)
{
	return job->nsteps > 0 ? job->steps->plan.req.flags & PURPOSES : 0;
}

bool
purpose_must_yield(const struct job *job, const struct model *m)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;
		const struct notice *n;

		if ((r->flags & REQUEST_YIELDS) == 0)
			return false;
		if (r->name == NULL)
			continue;
		n = notice_find(m, NOTICE_BACKUP_PAUSED, r->cluster, r->name);
		return n != NULL && notice_at_ms(n) >= job->made_ms;
	}
	return false;
}

bool
purpose_is_quiet(const struct request *first, const struct request *last)
{
	if ((first->flags & REQUEST_HOURLY) != 0)
		return true;
	return (first->flags & last->flags & REQUEST_FOR_ROUND) != 0 &&
	    STEP_HAS(first->body, replica.routine);
}

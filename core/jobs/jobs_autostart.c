/* What jobs record about the autostart entries that they take away. */
#include "core/base/str.h"
#include "core/commands/stepcodec.h"
#include "core/jobs/jobs_priv.h"
#include "core/model/notice.h"

/* Whether a later step gave the VM another entry, or deleted the VM. */
static bool
is_made_good(const struct job *job, size_t step)
{
	for (size_t i = step + 1; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (job->steps[i].state == STEP_DONE &&
		    str_same(r->name, job->steps[step].plan.req.name) &&
		    (r->op == REQ_AUTOSTART_ON ||
			(r->op == REQ_TASK && STEP_HAS(r->body, deletes))))
			return true;
	}
	return false;
}

/* NULL withdraws it. */
static void
note(const struct request *r, const char *entry, const struct model *m,
    const struct notice_sink *to)
{
	notice_keep(m,
	    (struct notice){ NOTICE_UNLINKED, r->cluster, r->name, entry, 0 },
	    to);
}

/* An entry that could not be disabled may lead nowhere now. */
static void
note_losses(const struct job *job, const struct model *m,
    const struct notice_sink *to)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct request *r = &job->steps[i].plan.req;

		if (r->op == REQ_AUTOSTART_OFF &&
		    (r->flags & REQUEST_OBSERVED) != 0 &&
		    (r->flags & REQUEST_CHOSEN) == 0 &&
		    job->steps[i].state != STEP_SKIPPED &&
		    !is_made_good(job, i))
			note(r, r->arg, m, to);
	}
}

/* A loss counts from the job's end, since a move is without an entry for a
 * while. */
void
jobs_autostart_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct job_step *s;

	if (e->record == RECORD_END)
		note_losses(e->job, m, to);
	if (e->record != RECORD_OUTCOME)
		return;
	s = &e->job->steps[e->step];
	if (s->plan.req.op == REQ_AUTOSTART_ON && s->result == STEP_DONE)
		note(&s->plan.req, NULL, m, to);
}

/* Shows the VMs that an abandoned job has stopped. A job records them when it
 * ends, but a command that only reports takes no job over. So it judges each
 * abandoned job as if that had failed now. */
#include "tui/session/abandoned.h"

#include "core/jobs/jobs.h"
#include "core/model/notice.h"

static void
apply(void *model, const struct notice *n)
{
	notice_apply(model, n);
}

static void
break_off(struct job *job, int64_t wall_ms)
{
	job->state = JOB_FAILED;
	job->ended_ms = wall_ms;
	for (struct job_step *s = job->steps; s < job->steps + job->nsteps; s++)
		if (!step_over(s))
			s->state =
			    s->run_id[0] != '\0' ? STEP_UNKNOWN : STEP_SKIPPED;
}

void
abandoned_note(struct session *s)
{
	const struct ledger_filter open = { .only_open = true,
		.routine = LEDGER_ALL };
	struct ledger_job *v = NULL;
	size_t n = 0;

	if (!s->reads_journal ||
	    notice_next(s->model, NOTICE_STOPPED, NULL) == NULL)
		return;
	wiring_history(&s->conf, &open, &v, &n, NULL);
	for (size_t i = 0; i < n; i++) {
		struct job *job =
		    v[i].live ? NULL : ledger_to_job(&v[i], &s->conf, NULL);

		if (job == NULL)
			continue;
		break_off(job, model_wall_ms(s->model));
		jobs_note_interrupted(job, s->model,
		    &(struct notice_sink){ apply, s->model });
		job_free(job);
	}
	wiring_history_free(v, n);
}

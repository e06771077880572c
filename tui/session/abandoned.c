/* Shows the VMs that an abandoned job has stopped. A job records them when it
 * ends, but a command that only reports takes no job over. So it judges each
 * abandoned job as if that had failed now. */
#include "tui/session/abandoned.h"

#include "core/base/str.h"
#include "core/commands/debtsteps.h"
#include "core/jobs/jobs.h"
#include "core/model/debtindex.h"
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

/* --- Debts --- */

/* A copy of another host's journal has its open jobs as ended, so only the
 * job's own machine can tell. */
static bool
is_dead(const struct debt *d, const struct conf *conf)
{
	const struct ledger_filter one = { .key = d->job,
		.routine = LEDGER_ALL };
	const uint32_t self = conf_self(conf);
	struct ledger_job *v = NULL;
	size_t n = 0;
	bool dead;

	if (!str_same(d->machine,
		self != CONF_NO_HOST ? conf->hosts[self].name : conf->machine))
		return false;
	wiring_history(conf, &one, &v, &n, NULL);
	dead = n == 1 && (!v->live || v->ended_ms != 0);
	wiring_history_free(v, n);
	return dead;
}

static const struct hostdebt *
find_orphan(const struct session *s)
{
	const struct hostdebt *x;

	for (size_t at = 0; (x = debtindex_next(s->model, &at)) != NULL;)
		if (debtindex_state(s->model, x) == DEBT_HELD && !x->is_ours &&
		    is_dead(&x->d, &s->conf))
			return x;
	return NULL;
}

/* Only the alarm about an unfinished task shows a VM without a definition. */
static void
note_due(struct model *m, const struct hostdebt *x)
{
	struct arena mem = { NULL };
	struct notice n;

	debtindex_put_wanted(m, x, &(struct notice_sink){ apply, m });
	if (debtindex_vm(m, x) == NULL && debtsteps_unfinished(&n, &mem, x, m))
		notice_apply(m, &n);
	arena_free(&mem);
}

void
abandoned_note_debts(struct session *s)
{
	const struct hostdebt *x;

	if (!s->reads_journal || s->reel != NULL)
		return;
	while ((x = find_orphan(s)) != NULL)
		debtindex_note(s->model,
		    &(struct hostdebt){
			x->cluster, .is_orphan = true, .d = x->d });
	for (size_t at = 0; (x = debtindex_next(s->model, &at)) != NULL;)
		if (debtindex_state(s->model, x) == DEBT_DUE)
			note_due(s->model, x);
}

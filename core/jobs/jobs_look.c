/* Whether what a host shows was looked at after a certain moment: what arrives
 * later may have been on its way for long. Where it was not, the host is asked to
 * look at once; one look is good for all that happened before it was asked for. */
#include "core/jobs/jobs_priv.h"

enum {
	/* Of a host that cannot say when it looked (an old agent): hardly any
	 * observation is on its way for so long. */
	SURE_AT_LAST_MS = 15 * 1000,
	LOST_MS = 5000, /* a question without an answer */
};

bool
jobs_looked(const struct model *m, uint32_t host, struct mono since)
{
	const struct host *h;

	if (!model_host_live(m, host))
		return false;
	h = model_host(m, host);
	return h->looked.ns != MONO_ZERO.ns ? mono_before(since, h->looked) :
	    mono_before(mono_add_ms(since, SURE_AT_LAST_MS), h->last);
}

bool
jobs_look(struct jobs_at *a, const struct jobs_turn *t, uint32_t host,
    struct mono since)
{
	struct mono *asked;

	if (jobs_looked(t->m, host, since))
		return true;
	if (host >= a->j->conf->nhosts)
		return false;
	asked = &a->j->asked[host];
	if (mono_before(*asked, since) ||
	    mono_reached(mono_add_ms(*asked, LOST_MS), t->now)) {
		*asked = t->now;
		jobs_ask_look(a, host);
	}
	mono_lower(t->deadline, mono_add_ms(*asked, LOST_MS));
	return false;
}

/* Whether a look is under way, or has come since the release was last tried. */
static bool
awaits_look(const struct jobs *j, const struct job *job, const struct model *m)
{
	const struct jobs_run *r = &jobs_node_find(j, job->id)->runs[1];
	struct mono tried = MONO_NEVER;

	if (job->steps[1].state == STEP_WAITING && r->vain.ns != MONO_NEVER.ns)
		tried = mono_add_ms(r->again, -JOBS_WAIT_MS);
	for (uint32_t i = 0; i < j->conf->nhosts; i++) {
		const struct host *h = model_host(m, i);

		if (h->health == HOST_LIVE && (mono_before(tried, h->last) ||
		    mono_before(h->looked, j->asked[i])))
			return true;
	}
	return false;
}

/* A storage step asks the hosts itself. The start of one VM asks for its looks,
 * and needs polls only if those have left it waiting. */
bool
jobs_is_calm(const struct jobs *j, const struct job *job, const struct model *m)
{
	bool starts = job->nsteps == 2 && job->steps[0].plan.req.op == REQ_START &&
	    job->steps[1].plan.req.op == REQ_RELEASE;
	bool works = job->state == JOB_NOTING, waits = false;

	if (starts && awaits_look(j, job, m))
		return true;
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *step = &job->steps[i];

		waits |= step->state == STEP_WAITING;
		if (step->state == STEP_WAITING || step_over(step))
			continue;
		if (step->state == STEP_SETTLING ||
		    (!starts && step->plan.req.op != REQ_TASK))
			return false;
		works = true;
	}
	return works || !waits;
}

/* What must hold in a world of jobs, after every turn: nobody runs twice, and of each
 * step that is over it is true what is said. */
#include "tests/lib/jobworld.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"

/* A step that was found over, and how. */
struct jobworld_seen {
	char key[48];
	size_t step;
	enum step_state state;
	bool firm; /* the journal has it */
};

void
jobworld_check_single(struct jobworld *w)
{
	for (uint32_t vm = 0; vm < w->sim->nvms; vm++) {
		size_t running = 0;

		for (size_t h = 0; h < w->sim->nhosts; h++)
			for (size_t k = 0; k < w->sim->hosts[h].ndoms; k++) {
				const struct simdom *d =
				    &w->sim->hosts[h].doms[k];

				running += d->vm == vm && simdom_runs(d);
			}
		w->twice += running > 1;
		jobworld_expect(w, running <= 1 || w->unfenced, "%s runs %zu times",
		    w->sim->vms[vm].conf->name, running);
	}
}

/* The domain that a request was about, if its host has not been rebooted. */
static const struct simdom *
dom_of(struct jobworld *w, const struct request *r, bool *same_boot)
{
	struct simhost *h = &w->sim->hosts[sim_host(w->b, r->host)];
	char boot[UUID_STR];

	simworld_boot_id(h, boot);
	*same_boot = h->power == SIM_POWER_ON && r->boot_id != NULL &&
	    strcmp(boot, r->boot_id) == 0;
	return *same_boot ? simdom_at(h, r->domid) : NULL;
}

static size_t
count_on(struct jobworld *w, uint32_t conf_host, const char *name,
    bool only_plain)
{
	uint32_t vm = simworld_vm(w->sim, name);
	const struct simhost *h = &w->sim->hosts[sim_host(w->b, conf_host)];
	size_t n = 0;

	for (size_t i = 0; i < h->ndoms; i++)
		n += h->doms[i].vm == vm &&
		    (!only_plain || h->doms[i].role == SIM_PLAIN);
	return n;
}

static bool
did_happen(struct jobworld *w, const struct request *r, bool *can_tell)
{
	bool same_boot;
	const struct simdom *d = dom_of(w, r, &same_boot);

	*can_tell = same_boot;
	switch ((int)r->op) {
	case REQ_START:
	case REQ_RESTORE:
		return count_on(w, r->host, r->name, true) > 0;
	case REQ_SHUTDOWN:
		return d == NULL || d->reason == REASON_POWEROFF;
	case REQ_REBOOT:
	case REQ_DESTROY:
	case REQ_SAVE:
		return d == NULL;
	case REQ_PAUSE:
		/* One that crashed since is not paused any more. */
		return d != NULL && (d->paused || d->reason == REASON_CRASH);
	case REQ_UNPAUSE:
		return d != NULL && !d->paused;
	case REQ_MEM_SET:
		/* Near is as good: it may have had that before. */
		return d != NULL && llabs(d->target_kb - r->value) <= 4096;
	case REQ_MIGRATE:
		*can_tell = same_boot &&
		    w->sim->hosts[sim_host(w->b, r->to)].power == SIM_POWER_ON;
		return d == NULL && count_on(w, r->to, r->name, true) > 0;
	default:
		*can_tell = false;
		return false;
	}
}

/* Whether nothing of it happened: not the contrary of the above, for a thing may
 * be half done, and then it is neither. */
static bool
did_not_happen(struct jobworld *w, const struct request *r)
{
	bool same_boot;
	const struct simdom *d = dom_of(w, r, &same_boot);

	switch ((int)r->op) {
	case REQ_START:
	case REQ_RESTORE:
		return count_on(w, r->host, r->name, false) == 0;
	case REQ_MIGRATE:
		return d != NULL && d->role == SIM_PLAIN &&
		    d->reason != REASON_SUSPEND &&
		    count_on(w, r->to, r->name, false) == 0;
	case REQ_PAUSE:
		return d == NULL || !d->paused;
	case REQ_REBOOT: /* it has failed too if the guest has not come up again */
		return d != NULL || count_on(w, r->host, r->name, true) == 0;
	default:
		return !did_happen(w, r, &same_boot);
	}
}

static bool
has_begun(struct jobworld *w, const struct job_step *s)
{
	const struct simproc *p = simprocs_find(simprocs_of(w->b),
	    sim_host(w->b, s->plan.req.host), s->run_id);

	return p != NULL && p->state != SIMPROC_NEVER;
}

/* A guest that was asked to end may do so right after it could not be killed. */
static bool
ends_itself(const struct jobworld *w, const struct job_step *kill)
{
	for (size_t k = 0; k < jobs_count(w->d->jobs); k++) {
		const struct job *job = jobs_at(w->d->jobs, k);

		for (size_t i = 0; i < job->nsteps; i++) {
			const struct job_step *s = &job->steps[i];
			const struct request *r = &s->plan.req;

			if ((r->op == REQ_SHUTDOWN || r->op == REQ_REBOOT) &&
			    r->domid == kill->plan.req.domid &&
			    r->host == kill->plan.req.host && s->began_ms > 0 &&
			    (s->ended_ms == 0 || s->ended_ms >= kill->began_ms))
				return kill->plan.req.op == REQ_DESTROY;
		}
	}
	return false;
}

/* Its host has taken it away right after that, to be rebooted. */
static bool
is_saved(const struct jobworld *w, const struct request *r)
{
	uint32_t vm = r->name != NULL ? simworld_vm(w->sim, r->name) : SIM_NONE;

	return jobworld_will_start(w, r->host, vm) ||
	    (r->op == REQ_MIGRATE && jobworld_will_start(w, r->to, vm));
}

/* That a step was refused before it began says nothing of the world. */
static void
check_outcome(struct jobworld *w, const struct job *job, size_t i,
    enum step_state state)
{
	const struct job_step *s = &job->steps[i];
	const struct request *r = &s->plan.req;
	bool can_tell, yes = did_happen(w, r, &can_tell);
	char text[160];

	request_text(text, sizeof text, r);
	say(w, "  %s step %zu (%s on %u): %s, %s [%s]", job->key, i + 1, text,
	    r->host, step_state_name(state),
	    s->outcome != NULL ? s->outcome : "",
	    !can_tell ? "cannot tell" : yes ? "it did" : "it did not");
	if (!can_tell || s->run_id[0] == '\0' || w->ndesks > 1 || w->restless ||
	    w->odd || w->dark || w->guarded || is_saved(w, r))
		return; /* of two, one undoes what the other has done */
	if (state == STEP_DONE)
		jobworld_expect(w, yes, "%s step %zu, %s on %s, is said to be "
		    "done: %s", job->key, i + 1, text,
		    w->conf.hosts[r->host].name, s->outcome);
	if (state == STEP_FAILED && has_begun(w, s) && !ends_itself(w, s))
		jobworld_expect(w, did_not_happen(w, r), "%s step %zu, %s on "
		    "%s, is said to have failed: %s", job->key, i + 1, text,
		    w->conf.hosts[r->host].name, s->outcome);
}

static struct jobworld_seen *
find_seen(struct jobworld *w, const struct job *job, size_t step)
{
	/* Each turn asks in the same order, so the next one is likely. */
	for (size_t left = w->nseen; left > 0; left--) {
		struct jobworld_seen *at = &w->seen[w->next_seen++ % w->nseen];

		if (at->step == step && strcmp(at->key, job->key) == 0)
			return at;
	}
	return NULL;
}

static bool
is_new(struct jobworld *w, const struct job *job, size_t step,
    enum step_state state, bool firm)
{
	struct jobworld_seen *at = find_seen(w, job, step);

	if (at != NULL && at->state == state) {
		at->firm = at->firm || firm;
		return false;
	}
	if (at == NULL) {
		w->seen = x_reallocarray(w->seen, w->nseen + 1,
		    sizeof *w->seen);
		at = &w->seen[w->nseen++];
		snprintf(at->key, sizeof at->key, "%s", job->key);
		at->step = step;
	} else {
		/* Only what nobody knew is ever told anew, or what a console
		 * did not live to write down. */
		jobworld_expect(w, at->state == STEP_UNKNOWN || !at->firm,
		    "%s step %zu was %s and is %s", job->key, step + 1,
		    step_state_name(at->state), step_state_name(state));
		w->ends[at->state]--;
	}
	at->state = state;
	at->firm = false; /* its record is not even on its way */
	w->ends[state]++;
	return true;
}

/* The outcome counts from the moment when it is settled; the journal has it a
 * while later. */
void
jobworld_check_outcomes(struct jobworld *w)
{
	bool written = !w->d->was_full &&
	    deskjournal_pending(w->d->journal) == 0;

	for (size_t k = 0; k < jobs_count(w->d->jobs); k++) {
		const struct job *job = jobs_at(w->d->jobs, k);

		for (size_t i = 0; i < job->nsteps; i++) {
			const struct job_step *s = &job->steps[i];
			bool ending = s->state == STEP_ENDING;
			enum step_state state = ending ? s->result : s->state;

			if (state >= STEP_DONE && is_new(w, job, i, state,
			    !ending && written))
				check_outcome(w, job, i, state);
		}
	}
}

/* A verb's plan being carried out: until the hosts have shown what became of
 * it, the time is over, or the operator leaves. */
#include <signal.h>
#include <stdio.h>

#include "tui/cli/jobjson.h"
#include "tui/cli/verb.h"
#include "tui/cmd/vm/verb_act.h"
#include "tui/session/work.h"
#include "tui/term/loop.h"
#include "tui/term/signals.h"

struct running {
	struct session *s;
	struct work *work;
	struct signals signals;
	uint64_t job;
	struct mono until;
	bool cancelled;
	bool left;
	bool json, keep;
};

/* The first ^C cancels, the second leaves; ^\ skips waiting until VMs are ready,
 * where that is waited for; other ends leave at once. */
static bool
is_left(struct running *r, struct verb_act_tell *tell)
{
	int end = signals_took_end(&r->signals);

	if (end == 0)
		return mono_reached(r->until, loop_now());
	if (end == SIGQUIT && work_go_on(r->work, r->job) > 0)
		return false;
	if (end != SIGINT || r->cancelled)
		return true;
	r->cancelled = true;
	work_cancel(r->work, r->job);
	jobboard_wipe(&tell->board);
	fprintf(stderr, "xendeck: cancelling: no more steps start; ^C again "
	    "exits and leaves current steps running\n");
	return false;
}

/* Another operator's request counts as the first ^C. */
static void
note_request(struct running *r, const struct job *job, struct verb_act_tell *tell)
{
	if (job->cancelled_by == NULL || r->cancelled)
		return;
	r->cancelled = true;
	jobboard_wipe(&tell->board);
	fprintf(stderr, "xendeck: %s is cancelling this job\n", job->cancelled_by);
}

static int
see_through(struct running *r, struct verb_act_tell *tell)
{
	for (;;) {
		struct mono next = r->until;
		const struct job *job;

		work_turn(r->work, &next);
		job = jobs_find(work_jobs(r->work), r->job);
		if (job == NULL)
			return ERR_UNKNOWN;
		note_request(r, job, tell);
		if (!r->json)
			verb_act_tell_turn(tell, job, &next);
		if (job_over(job))
			return r->json && job->state == JOB_DONE ? ERR_NONE :
			    verb_act_outcome(job, r->json ? NULL : r->s->model);
		if (is_left(r, tell)) {
			jobboard_wipe(&tell->board);
			r->left = true;
			fprintf(stderr, "xendeck: %s is still in progress\n",
			    job->title);
			return ERR_UNKNOWN;
		}
		session_set_calm(r->s,
		    jobs_is_calm(work_jobs(r->work), job, r->s->model));
		session_turn(r->s, next);
	}
}

/* Of several that failed the first: the others are its consequence. */
static void
note_end(struct verb_act_end *end, const struct job *job)
{
	for (size_t i = 0; job != NULL && i < job->nsteps; i++) {
		const struct job_step *step = &job->steps[i];

		if (step->state != STEP_FAILED)
			continue;
		end->failed = step->plan.req.op;
		end->step = i;
		end->status = step->status;
		snprintf(end->words, sizeof end->words, "%s",
		    step->words != NULL ? step->words : "");
		return;
	}
}

/* The job, then those that retry its failed starts. A job has failed even if its
 * VM runs again. */
static int
follow(struct running *r)
{
	int undone = 0;

	for (;;) {
		const struct job *job = jobs_find(work_jobs(r->work), r->job);
		struct verb_act_tell tell;
		int rc;

		verb_act_tell_start(&tell, job, r->s);
		rc = see_through(r, &tell);
		verb_act_tell_end(&tell);
		job = jobs_find(work_jobs(r->work), r->job);
		if (r->json && job != NULL)
			jobjson_print(job, &r->s->conf, false);
		if (work_retry_of(r->work, r->job) == 0) {
			if (!r->json && job != NULL)
				verb_act_tell_next(job, r->s->model, r->keep);
			return undone != 0 ? undone : rc;
		}
		r->job = work_retry_of(r->work, r->job);
		if (jobs_find(work_jobs(r->work), r->job)->goal == NULL)
			undone = rc;
		puts(r->json ? "," : undone == 0 ? "Retrying on other hosts." :
		    job != NULL && job->cancelling ? "Undoing the cancelled job." :
		    "Undoing the failed job.");
	}
}

static int
carry_out(struct running r, const struct plan *plan, bool keep,
    int64_t timeout_ms, struct verb_act_end *end)
{
	struct session *s = r.s;
	struct err err = { 0 };
	int rc;

	r.keep = keep;
	r.until = timeout_ms > 0 ? mono_add_ms(loop_now(), timeout_ms) : MONO_NEVER;
	if (wiring_check_access(&s->conf, plan, true, &err) != 0 ||
	    signals_open(&r.signals, &err) != 0)
		return verb_fail(&err);
	wiring_add(&s->wiring, &r.signals.base);
	r.work = work_open(s, keep, NULL, &err);
	if (r.work == NULL) {
		rc = verb_fail(&err);
	} else {
		uint64_t first = work_add(r.work, plan);

		r.job = first;
		rc = follow(&r);
		if (end != NULL) {
			note_end(end, jobs_find(work_jobs(r.work), first));
			end->interrupted = r.cancelled ||
			    signals_took_end(&r.signals) == SIGINT;
		}
		if (!r.left)
			work_tidy(r.work);
		work_close(r.work);
		session_set_calm(s, false);
	}
	wiring_drop(&s->wiring, &r.signals.base);
	signals_close(&r.signals);
	return rc;
}

int
verb_act_carry_out(struct session *s, const struct plan *plan, bool keep,
    int64_t timeout_ms, struct verb_act_end *end)
{
	return carry_out((struct running){ .s = s }, plan, keep, timeout_ms, end);
}

static int
print_jobs(struct session *s, const struct plan *plan,
    const struct verb_act_how *how)
{
	int rc = 0;

	printf("\"jobs\": [");
	fflush(stdout);
	if (plan->n > 0 && how->dry) {
		struct job *job = job_new("", plan, "", 0);

		jobjson_print(job, &s->conf, true);
		job_free(job);
	} else if (plan->n > 0) {
		rc = carry_out((struct running){ .s = s, .json = true }, plan,
		    how->keep, how->timeout_ms, how->end);
	}
	printf("]");
	return rc;
}

int
verb_act_json(struct session *s, const struct plan *plan, bool keep, bool dry)
{
	return print_jobs(s, plan, &(struct verb_act_how){ .keep = keep, .dry = dry });
}

int
verb_act_apply(struct session *s, const struct plan *plan,
    const struct verb_act_how *how)
{
	int rc = 0;

	if (how->json) {
		printf("{ ");
		rc = print_jobs(s, plan, how);
		printf(" }\n");
	} else if (plan->n > 0 && how->dry) {
		verb_act_print(plan, s);
	} else if (plan->n > 0) {
		rc = verb_act_carry_out(s, plan, how->keep, how->timeout_ms, how->end);
	}
	return rc;
}

/* After a command: what its end and the hosts' word make together. One row per
 * op says what counts.
 *
 * DONE: the hosts show the world as it was wanted, in an observation made after
 * the command's end (or after its beginning, when it says itself that it went
 * well). FAILED: they show positively that it is not, and the command says
 * itself that it failed, or cannot run any more. Everything else is waited for,
 * and in the end unknown. */
#include <stdio.h>
#include <string.h>

#include "core/jobs/jobs_priv.h"
#include "core/jobs/outage.h"

/* How far a migration may be that is broken off: all of its first round but the
 * end, for then the guest may be suspended already. */
enum { CANCEL_ROUND = 0, CANCEL_PM = 900 };

enum rule {
	ZERO_SUFFICES = 1 << 0, /* what it changed may show late or never */
	ZERO_NEEDED = 1 << 1,   /* the same sight has other causes, too */
	TAKES_TIME = 1 << 2,    /* it goes on when the command is over, or
	                         * killed */
	HARMLESS = 1 << 3,      /* changes nothing; may be killed */
	MAY_CANCEL = 1 << 4,
	ALWAYS_ZERO = 1 << 5,   /* xl ignores libxl's result */
	PAGES = 1 << 6,         /* Xen allocates or frees the domain's memory */
	COPIES = 1 << 7,        /* and xl reads or writes all of it */
};

/* The limits of all steps suit a domain of USUAL_GIB. Each further GiB adds time. */
enum { USUAL_GIB = 16, LARGEST_GIB = 16384, PAGES_GIB_MS = 1000,
	COPIES_GIB_MS = 30000 };

static const struct row {
	int64_t limit_ms; /* for the hosts to show it */
	unsigned rules;
} rows[REQ_OPS] = {
	[REQ_START] = { 30000, PAGES },
	[REQ_RESTORE] = { 30000, COPIES },
	[REQ_SHUTDOWN] = { 300000, TAKES_TIME | MAY_CANCEL | PAGES },
	[REQ_REBOOT] = { 300000, TAKES_TIME | MAY_CANCEL | PAGES },
	[REQ_DESTROY] = { 60000, PAGES },
	[REQ_PAUSE] = { 20000, 0 },
	[REQ_UNPAUSE] = { 20000, 0 },
	[REQ_RELEASE] = { 60000, PAGES },
	[REQ_RESUME] = { 20000, COPIES },
	[REQ_SAVE] = { 30000, ZERO_NEEDED | COPIES },
	[REQ_RENAME] = { 20000, 0 },
	[REQ_MEM_SET] = { 20000, ZERO_SUFFICES },
	[REQ_VCPU_SET] = { 20000, ZERO_SUFFICES },
	[REQ_VCPU_PIN] = { 0, ALWAYS_ZERO },
	[REQ_TRIGGER] = { 0, ALWAYS_ZERO },
	[REQ_SYSRQ] = { 0, ALWAYS_ZERO },
	[REQ_DUMP_CORE] = { 0, COPIES },
	[REQ_MIGRATE] = { 60000, COPIES },
	[REQ_DEF_CHECK] = { 0, HARMLESS | MAY_CANCEL },
	[REQ_PROBE] = { 0, HARMLESS | MAY_CANCEL },
	[REQ_CONNECT] = { 0, HARMLESS | MAY_CANCEL },
	[REQ_TASK] = { 0, MAY_CANCEL },
	[REQ_READY] = { 0, HARMLESS | MAY_CANCEL },
};

int64_t
jobs_settle_limit_ms(const struct jobs_at *a)
{
	return rows[a->s->plan.req.op].limit_ms + a->r->large_gib * PAGES_GIB_MS;
}

int64_t
jobs_memory_ms(const struct jobs_at *a)
{
	return a->r->large_gib * ((rows[a->s->plan.req.op].rules & COPIES) != 0 ?
	    COPIES_GIB_MS : PAGES_GIB_MS);
}

void
jobs_watch_memory(struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;
	int64_t gib, had_ms = jobs_memory_ms(a);

	if ((rows[r->op].rules & (PAGES | COPIES)) == 0 || r->name == NULL)
		return;
	gib = jobs_sight_memory_kb(m, r) / (1024 * 1024);
	gib = (gib < LARGEST_GIB ? gib : LARGEST_GIB) - USUAL_GIB;
	if (gib <= a->r->large_gib)
		return;
	a->r->large_gib = gib;
	a->s->deadline = mono_add_ms(a->s->deadline, jobs_memory_ms(a) - had_ms);
}

bool
jobs_may_cancel(const struct jobs_at *a)
{
	const struct progress *p = &a->r->said;

	if ((a->s->plan.req.flags & REQUEST_PACEMAKER) != 0)
		return false; /* it would go on without us */
	if (step_recovers(a->s))
		return false;
	if (request_runs_task(&a->s->plan.req))
		return true;
	if (a->s->plan.req.op == REQ_MIGRATE)
		return (p->pm < 0 ? a->r->copying.early :
		    p->round <= CANCEL_ROUND && p->pm < CANCEL_PM) &&
		    !a->r->copying.suspended && !p->handing && !a->r->replay;
	return (rows[a->s->plan.req.op].rules & MAY_CANCEL) != 0;
}

/* --- Judging ---------------------------------------------------------------- */

static bool
has_spoken(const struct model *m, const struct request *r, struct mono after)
{
	if (!model_host_live(m, r->host) ||
	    !mono_before(after, model_host(m, r->host)->last))
		return false;
	return r->op != REQ_MIGRATE || (model_host_live(m, r->to) &&
	    mono_before(after, model_host(m, r->to)->last));
}

/* Whether the hosts' word is of after the command's end: of a migration that
 * failed the target may have got something until then. */
static bool
spoke_after(const struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;

	return jobs_looked(m, r->host, a->r->ended_at) &&
	    (r->op != REQ_MIGRATE || jobs_looked(m, r->to, a->r->ended_at));
}

/* Ops whose result no observation shows. */
static enum jobs_verdict
judge_status(const struct jobs_at *a, unsigned rules)
{
	int status = a->s->status;

	if (a->r->ended && status == 0)
		return (rules & ALWAYS_ZERO) != 0 && strstr(a->r->said.words,
		    "libxl: error") != NULL ? VERDICT_FAILED : VERDICT_DONE;
	if ((rules & HARMLESS) != 0 && (a->r->ended || a->r->gone))
		return VERDICT_FAILED;
	if (a->r->ended && status < 128)
		return VERDICT_FAILED;
	/* Killed in the middle of it. */
	return a->r->open ? VERDICT_NOT_YET : VERDICT_NEVER;
}

/* A migration with disks asks the hosts itself. When it fails, its recovery must
 * run wherever the VM is, and must not wait for a dead target. */
static bool
shows_by_status(const struct jobs_at *a)
{
	const struct request *r = &a->s->plan.req;

	return !jobs_sees(r->op) ||
	    (request_runs_task(r) && (!a->r->ended || a->s->status != 0)) ||
	    (r->op == REQ_SAVE && (r->flags & REQUEST_LEAVE) != 0);
}

/* A domain that is left paused looks the same while it is being made. */
static bool
is_half_made(const struct jobs_at *a)
{
	const struct request *r = &a->s->plan.req;

	return !a->r->ended && !a->r->gone &&
	    (r->flags & REQUEST_PAUSED) != 0 && r->op != REQ_MIGRATE;
}

/* xl clears away what it could not finish: what is there all the same, and
 * waits, was made by somebody else in that moment, who may want it so. */
static bool
is_anothers(const struct jobs_at *a)
{
	const struct request *r = &a->s->plan.req;

	return (r->op == REQ_START || r->op == REQ_RESTORE) &&
	    (r->flags & REQUEST_PAUSED) != 0 && a->r->ended &&
	    a->s->status > 0 && a->s->status < 128;
}

bool
jobs_is_final(const struct jobs_at *a)
{
	unsigned rules = rows[a->s->plan.req.op].rules;

	if (a->r->gone)
		return true;
	if (!a->r->ended || a->s->status == 0 || a->r->said.handshake)
		return false;
	return (rules & TAKES_TIME) == 0 || a->s->status < 128;
}

enum jobs_verdict
jobs_judge(const struct jobs_at *a, const struct model *m)
{
	const struct request *r = &a->s->plan.req;
	unsigned rules = rows[r->op].rules;
	bool well = a->r->ended && a->s->status == 0;
	enum jobs_sight sight;

	if (a->r->never)
		return VERDICT_FAILED;
	if (shows_by_status(a))
		return judge_status(a, rules);
	if (well && (rules & ZERO_SUFFICES) != 0)
		return VERDICT_DONE;
	if (!(well ? has_spoken(m, r, a->r->began_at) : spoke_after(a, m)))
		return VERDICT_NOT_YET;
	sight = jobs_see(m, r, a->r->new_since);
	if (sight == SIGHT_YES && is_anothers(a))
		return VERDICT_FAILED;
	if (sight == SIGHT_YES && !is_half_made(a) &&
	    (well || (rules & ZERO_NEEDED) == 0))
		return VERDICT_DONE;
	/* The domain went down with its host, so nothing makes it again. */
	if (r->op == REQ_REBOOT && a->r->gone)
		return VERDICT_FAILED;
	/* xl reboot only asks the guest. */
	if (r->op == REQ_REBOOT &&
	    jobs_reboot_failed((char[CRASH_CAUSE]){ "" }, m, r))
		return VERDICT_FAILED;
	/* What else ended well is never called failed. */
	return sight == SIGHT_NO && jobs_is_final(a) ? VERDICT_FAILED :
	    VERDICT_NOT_YET;
}

/* --- Its turns -------------------------------------------------------------- */

/* Hosts that say nothing are given as long as a link that is broken. */
static bool
may_wait_on(struct jobs_at *a, const struct jobs_turn *t)
{
	const struct request *r = &a->s->plan.req;

	if (shows_by_status(a) || (model_host_live(t->m, r->host) &&
	    (r->op != REQ_MIGRATE || model_host_live(t->m, r->to))))
		return false;
	if (mono_diff_ms(t->now, a->s->since) >= JOBS_UNHEARD_MS)
		return false;
	a->s->deadline = mono_add_ms(t->now, 5000);
	return true;
}

/* Whoever cancels does not wait for a guest that takes minutes to end, or never
 * does: nobody could kill it meanwhile. But only the end of a shutdown lets a
 * cancelled backup start its VM again. */
static bool
is_left_alone(const struct jobs_at *a, const struct model *m)
{
	return a->n->job->cancelling &&
	    (rows[a->s->plan.req.op].rules & TAKES_TIME) != 0 &&
	    !(a->s->plan.req.op == REQ_SHUTDOWN &&
	    outage_survives_cancel(a->n->job, a->i)) &&
	    spoke_after(a, m);
}

bool
jobs_has_shut_down(const struct job *job, size_t step, bool begun)
{
	for (size_t i = 0; i < step; i++) {
		const struct job_step *s = &job->steps[i];

		if (s->plan.req.op == REQ_SHUTDOWN && (s->state == STEP_DONE ||
		    (begun && (s->state == STEP_UNKNOWN ||
		    jobs_step_active(s)))) &&
		    jobs_same_vm(&s->plan.req, &job->steps[step].plan.req))
			return true;
	}
	return false;
}

bool
jobs_is_owed(const struct jobs_at *a)
{
	enum request_op op = a->s->plan.req.op;

	return (op == REQ_START || op == REQ_CONNECT) &&
	    jobs_has_shut_down(a->n->job, a->i, false);
}

/* Xen's block script takes one lock per host, so of several starts at once on a
 * slow host, one can run into libxl's time limit for its disks. */
static bool
lost_to_other_start(const struct jobs_at *a)
{
	const struct job *job = a->n->job;
	const struct request *r = &a->s->plan.req;

	if (r->op != REQ_START ||
	    strstr(a->r->said.words, "add because of timeout") == NULL)
		return false;
	for (size_t i = 0; i < job->nsteps; i++)
		if (i != a->i && job->steps[i].plan.req.op == REQ_START &&
		    job->steps[i].plan.req.host == r->host &&
		    job->steps[i].run_id[0] != '\0')
			return true;
	return false;
}

/* Its users wait, and a host that has much to do at that moment may have been too
 * slow for xl: it has shown that nothing came of it, so it is tried once more. */
static bool
is_tried_again(struct jobs_at *a, const struct jobs_turn *t, const char *why)
{
	char text[JOBS_TEXT + 32];

	if (a->r->second || a->n->job->cancelling || !a->r->ended ||
	    !(jobs_is_owed(a) || lost_to_other_start(a)))
		return false;
	a->r->second = true;
	a->r->vain = MONO_NEVER;
	a->r->again = mono_add_ms(t->now, JOBS_SECOND_MS);
	jobs_do(a, JOB_FORGET);
	jobs_set_state(a, STEP_WAITING, t->now);
	snprintf(text, sizeof text, "%s; retrying once", why);
	jobs_tell(a->j, a->n, a->i, NOTE_WARNING, text);
	return true;
}

static void
look(struct jobs_at *a, const struct jobs_turn *t)
{
	const struct request *r = &a->s->plan.req;

	if (shows_by_status(a))
		return;
	jobs_look(a, t, r->host, a->r->ended_at);
	if (r->op == REQ_MIGRATE)
		jobs_look(a, t, r->to, a->r->ended_at);
}

/* xl clears a domain away soon after its guest has stopped, and only then are its
 * disks free for another host; one that nobody clears away is not waited for, and
 * what is known by the end of its time is told. A start that follows would be
 * refused and leave the VM off, and a plan would miss its goal, such as an empty
 * host. So a busy host gets longer then. */
static bool
is_being_cleared(struct jobs_at *a, const struct jobs_turn *t)
{
	enum { CLEARED_MS = 5000, BEFORE_START_MS = 120000 };
	struct mono end;

	if (a->s->plan.req.op != REQ_SHUTDOWN || a->n->job->cancelling ||
	    mono_reached(a->s->deadline, t->now) ||
	    !jobs_sight_left(t->m, &a->s->plan.req))
		return false;
	if (a->r->stopped_at.ns == MONO_NEVER.ns)
		a->r->stopped_at = t->now;
	end = mono_add_ms(a->r->stopped_at,
	    a->n->job->goal != NULL || outage_start(a->n->job, a->i) != SIZE_MAX ?
	    BEFORE_START_MS + jobs_memory_ms(a) : CLEARED_MS);
	mono_lower(t->deadline, end);
	return !mono_reached(end, t->now);
}

void
jobs_turn_settling(struct jobs_at *a, const struct jobs_turn *t)
{
	enum jobs_verdict v = jobs_judge(a, t->m);
	char text[JOBS_TEXT];

	if (v == VERDICT_DONE && is_being_cleared(a, t))
		v = VERDICT_NOT_YET;
	if (v == VERDICT_NOT_YET)
		look(a, t);
	if (v == VERDICT_DONE) {
		jobs_text_done(text, a, t->m);
		jobs_end_step(a, STEP_DONE, text, t->now, t->wall_ms);
	} else if (v == VERDICT_FAILED) {
		jobs_text_failed(text, a, t->m);
		if (!is_tried_again(a, t, text))
			jobs_end_step(a, STEP_FAILED, text, t->now,
			    t->wall_ms);
	} else if (v == VERDICT_NEVER || is_left_alone(a, t->m) ||
	    (mono_reached(a->s->deadline, t->now) && !may_wait_on(a, t))) {
		jobs_text_unknown(text, a, t->m);
		jobs_end_step(a, STEP_UNKNOWN, text, t->now, t->wall_ms);
	}
}

void
jobs_turn_unknown(struct jobs_at *a, const struct jobs_turn *t)
{
	enum jobs_verdict v;
	char text[JOBS_TEXT];

	if (!a->r->looking)
		return;
	if (a->r->open)
		jobs_keep_asking(a, t);
	v = jobs_judge(a, t->m);
	if (v == VERDICT_NOT_YET)
		look(a, t);
	if (v == VERDICT_DONE) {
		jobs_text_done(text, a, t->m);
		jobs_amend(a, STEP_DONE, text, t);
	} else if (v == VERDICT_FAILED) {
		jobs_text_failed(text, a, t->m);
		jobs_amend(a, STEP_FAILED, text, t);
	}
}

/* Before a step runs: what it waits for, whether it may be done now, and its
 * intent in the journal. Whatever is asked here is asked of the hosts' latest
 * word, since a plan may be minutes old when its turn comes. */
#include <stdio.h>
#include <string.h>

#include "core/commands/taskstep.h"
#include "core/jobs/arrivals.h"
#include "core/jobs/jobs_priv.h"
#include "core/jobs/outage.h"
#include "core/base/mem.h"
#include "core/model/defpending.h"
#include "core/model/hostoff.h"
#include "core/model/move_window.h"
#include "core/protect/remedy.h"
#include "core/safety/safety.h"

/* --- Steps before it -------------------------------------------------------- */

/* Whether it must wait for one, and the one because of which it never will
 * begin. */
static bool
is_behind(const struct jobs_at *a, const struct jobs_turn *t,
    size_t *culprit, struct mono *since)
{
	const struct step *p = &a->s->plan;
	struct mono done;
	bool wait = false;

	*culprit = SIZE_MAX;
	*since = MONO_ZERO;
	if (step_recovers(a->s) && !jobs_off_awaits_proof(a))
		return false; /* jobs_recovery_waits has decided */
	for (size_t i = 0; i < p->nbehind; i++)
		wait |= p->behind[i] < a->i &&
		    !jobs_is_through(a->n->job, p->behind[i]);
	for (size_t i = 0; i < p->nafter; i++) {
		const struct job_step *b;

		if (p->after[i] >= a->i) { /* no plan of ours */
			*culprit = a->i;
			continue;
		}
		b = &a->n->job->steps[p->after[i]];
		if (!jobs_is_through(a->n->job, p->after[i]) ||
		    jobs_may_turn_out(a, p->after[i], t))
			wait |= !jobs_may_overtake(a, b, t->m);
		else if (!step_recovers(b) && b->state != STEP_DONE)
			*culprit = p->after[i];
		else if (step_recovers(b) && *culprit == SIZE_MAX)
			*culprit = jobs_task_failure(a->n->job, p->after[i]);
		done = jobs_done_at(a, p->after[i]);
		if (since->ns < done.ns)
			*since = done;
	}
	return wait && *culprit == SIZE_MAX;
}

static void
skip_after(struct jobs_at *a, size_t culprit, const struct jobs_turn *t)
{
	const struct job_step *b = &a->n->job->steps[culprit];
	char text[160];

	request_text(text, sizeof text, &b->plan.req);
	jobs_skip(a, t, "not started because step %zu (%s) %s",
	    culprit + 1, text,
	    b->state == STEP_FAILED ? "failed" :
	    b->state == STEP_UNKNOWN ? "has an unknown result" :
	    "was not done");
}

/* --- Whether it may be done now --------------------------------------------- */

static int
check_host(const struct jobs_at *a, const struct model *m, uint32_t host,
    struct err *err)
{
	const struct host *h;

	if (host >= model_nhosts(m))
		return err_set(err, ERR_FAILED,
		    "its host is no longer in the configuration");
	h = model_host(m, host);
	if (h->health == HOST_LIVE)
		return 0;
	if (hostoff_is(m, h))
		return err_set(err, ERR_UNREACHABLE, "%s is off", h->name);
	return err_set(err, ERR_UNREACHABLE, "%s is not connected%s%s",
	    jobs_host_name(a->j, host), h->reason != NULL ? ": " : "",
	    h->reason != NULL ? h->reason : "");
}

/* The domain may be one that a step before made. */
static int
find_domain(const struct model *m, struct request *r, struct mono since,
    struct err *err)
{
	const struct host *h = model_host(m, r->host);
	const struct vm_copy *c;
	struct uuid uuid;

	if (r->domid != REQUEST_NO_DOMID && r->domid != REQUEST_LATER_DOMID)
		return 0;
	c = jobs_copy_on(m, r, r->host, &uuid);
	if (c == NULL || h->last.ns <= since.ns)
		return err_set(err, ERR_REFUSED,
		    "%s does not show exactly one domain of %s", h->name,
		    r->name != NULL ? r->name : "that VM");
	r->domid = c->domid;
	/* What was just started has another UUID than it had before, where its definition
	 * has none. */
	if (uuid_is_nil(&r->uuid) || r->op == REQ_RELEASE)
		r->uuid = uuid;
	return 0;
}

/* Makes the guard that of this moment. */
static int
refresh(const struct model *m, struct request *r, struct mono since,
    struct err *err)
{
	const struct host *h = model_host(m, r->host);

	if (h->facts.boot_id != NULL && r->boot_id != NULL &&
	    strcmp(h->facts.boot_id, r->boot_id) != 0)
		return err_set(err, ERR_REFUSED,
		    "%s has been rebooted since this was planned", h->name);
	if (h->facts.boot_id != NULL)
		x_replace(&r->boot_id, h->facts.boot_id);
	return request_op_on_domain(r->op) ? find_domain(m, r, since, err) : 0;
}

/* Whether it could do harm by what hosts showed before the step before it was
 * over: let run what runs elsewhere, or destroy what has become the VM. */
static bool
needs_looks(const struct jobs_at *a, struct mono since)
{
	const struct request *r = &a->s->plan.req;

	return (jobs_releases(a) && !jobs_undoes(a)) ||
	    (since.ns != 0 && (r->op == REQ_RESUME || (r->arg != NULL &&
	    (r->op == REQ_DESTROY || r->op == REQ_UNPAUSE))));
}

void
jobs_show_wait(struct jobs_at *a, const char *why)
{
	if (a->s->awaits != NULL && strcmp(a->s->awaits, why) == 0)
		return;
	x_replace(&a->s->awaits, why);
	a->j->generation++;
}

/* An earlier job may have paused it since this was planned. */
static int
check_awake(const struct model *m, const struct request *r, struct err *err)
{
	const struct vm_copy *c;
	struct uuid uuid;

	if ((r->op != REQ_SHUTDOWN && r->op != REQ_REBOOT) ||
	    (r->flags & REQUEST_HARD) != 0)
		return 0;
	c = jobs_copy_on(m, r, r->host, &uuid);
	return c == NULL || (c->flags & DOM_PAUSED) == 0 ? 0 :
	    err_set(err, ERR_REFUSED, "%.100s is paused: unpause or kill it",
	    r->name);
}

/* Its definition may have been changed elsewhere since this was planned. */
static int
check_current(const struct model *m, const struct request *r, struct err *err)
{
	const struct vm vm = { .cluster = r->cluster, .uuid = r->uuid,
		.name = r->name };

	return r->op != REQ_START || !defpending_lacks(m, &vm, r->host) ? 0 :
	    err_set(err, ERR_REFUSED, "the definition of %.100s on %.100s lacks "
	    "a change; start it again, which writes the change first", r->name,
	    model_host(m, r->host)->name);
}

static int
may_begin(struct jobs_at *a, const struct jobs_turn *t, struct mono since,
    struct err *err)
{
	struct request *r = &a->s->plan.req;
	struct mono made = a->n->made;
	struct err unheard;
	int heard;

	if (request_is_local(r) && r->op != REQ_MIGRATE)
		return safety_check(t->m, r, since, err);
	jobs_off_rely(a, t->m);
	heard = needs_looks(a, since) ?
	    jobs_hear_hosts(a, t, since, &unheard) : 0;
	if (check_host(a, t->m, r->host, err) != 0 ||
	    (r->op == REQ_MIGRATE && check_host(a, t->m, r->to, err) != 0))
		return -1;
	if (arrivals_check(a->n->job, r, t->m, err) != 0 && !jobs_is_needed(a))
		return -1;
	if (refresh(t->m, r, since, err) != 0) {
		jobs_look(a, t, r->host, since);
		return -1;
	}
	if (safety_check(t->m, r, since, err) != 0 ||
	    check_awake(t->m, r, err) != 0 ||
	    check_current(t->m, r, err) != 0 ||
	    safety_check_oath(t->m, r, made, err) != 0)
		return -1;
	if (safety_outlives_oath(t->m, r, made, err) ||
	    safety_starts_again(t->m, r, err)) {
		a->r->vain = MONO_NEVER; /* it ends by itself */
		jobs_show_wait(a, err->msg);
		return -1;
	}
	if (heard != 0)
		*err = unheard;
	return heard;
}

/* Whether the hosts may soon say more than they do now. A domain that is being made
 * has no name for a moment, and may be anybody's; a host that makes many may be
 * silent for a while. Of many starts one would be refused because of another. */
static bool
is_unclear(const struct model *m, uint32_t cluster)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == cluster &&
		    model_host(m, i)->health == HOST_STALE)
			return true;
	FOR_EACH_VM (vm, m)
		for (size_t k = 0; k < vm->ncopies; k++)
			if (vm->cluster == cluster &&
			    vm->copies[k].name == NULL &&
			    (vm->copies[k].flags & DOM_DYING) == 0)
				return true;
	return false;
}

static int64_t
connect_ms(const struct jobs_at *a)
{
	return jobs_is_needed(a) ? JOBS_UNHEARD_MS : JOBS_CONNECT_MS;
}

/* A host may come back, what a step before has done may have to be seen first,
 * and domains get their names; whatever else is refused stays so. */
static int64_t
patience_ms(const struct jobs_at *a, const struct model *m,
    const struct err *err)
{
	if (err->kind == ERR_UNREACHABLE)
		return connect_ms(a);
	if (a->r->held && !a->n->job->cancelling)
		return JOBS_HELD_MS;
	/* Two looks of every host, at least. */
	if (jobs_releases(a))
		return JOBS_RELEASE_MS + 3 * (int64_t)a->j->conf->refresh_ms;
	return err->kind == ERR_REFUSED && (a->s->plan.nafter != 0 ||
	    a->s->plan.nbehind != 0 ||
	    is_unclear(m, a->s->plan.req.cluster)) ? JOBS_REFUSED_MS : 0;
}

/* Nobody else starts it. */
static void
add_advice(struct err *err, const struct jobs_at *a)
{
	const char *name = a->s->plan.req.name;
	const struct err why = *err;

	err_set(err, why.kind, "%.250s; it was shut down and is off: make sure "
	    "that it runs nowhere, then xendeck start %.64s --confirm-down "
	    "%.64s",
	    why.msg, name, name);
}

/* Shows why the step waits. While its VM is off for want of a host, it does so
 * as soon as a poll could have answered, and with the way on. */
static void
show_obstacle(struct jobs_at *a, const struct model *m, const char *why,
    int64_t waited_ms)
{
	enum { POLL_MS = 2000 };
	char way[REMEDY_TEXT], text[JOBS_TEXT + REMEDY_TEXT];
	bool held = jobs_is_held_up(a, m);

	if (waited_ms < (held ? POLL_MS : JOBS_SHOWN_MS))
		return;
	FOR_EACH_HOST (h, m) {
		struct remedy r;

		if (!held || h->cluster != a->s->plan.req.cluster ||
		    !host_troubled(h) || notice_host_is_down(m, h))
			continue;
		r = remedy_for_stranded(m, h);
		snprintf(text, sizeof text, "%.500s. %s", why,
		    remedy_sentence(way, &r, "xendeck ", m));
		why = way[0] != '\0' ? text : why;
		break;
	}
	jobs_show_wait(a, why);
}

static void
wait_or_fail(struct jobs_at *a, const struct jobs_turn *t, struct err *err)
{
	bool held = err->kind == ERR_REFUSED && jobs_is_held_up(a, t->m);
	struct jobs_run *r = a->r;
	int64_t ms;
	bool waited;

	if (held && r->held_at.ns == MONO_NEVER.ns)
		r->held_at = t->now;
	/* A host that is back is given the time to say what it has, but hosts that come
	 * and go in turn hold it up no longer than one that is silent. */
	if (r->vain.ns == MONO_NEVER.ns || (r->held && !held &&
	    mono_diff_ms(t->now, r->held_at) < JOBS_HELD_MS))
		r->vain = t->now;
	r->held = held;
	ms = mono_diff_ms(t->now, r->vain);
	waited = ms >= patience_ms(a, t->m, err);
	if (waited && held)
		add_advice(err, a);
	if (jobs_undo(a, t, err, waited))
		return;
	if (waited) {
		jobs_fail(a, t->now, t->wall_ms, err->msg);
		return;
	}
	show_obstacle(a, t->m, err->msg, ms);
	if (!jobs_undoes(a))
		x_replace(&r->why, err->msg);
	r->again = mono_add_ms(t->now, JOBS_WAIT_MS);
	mono_lower(t->deadline, r->again);
}

/* --- Its intent ------------------------------------------------------------- */

int64_t
jobs_limit_ms(struct jobs_at *a)
{
	struct jobs_run *r = a->r;

	/* One that another console began: its command is not known here. */
	if (!r->has_cmd)
		r->has_cmd = command_build(&r->cmd, a->j->conf,
		    &a->s->plan.req, NULL) == 0;
	return (r->has_cmd && r->cmd.limit_ms > 0 ? r->cmd.limit_ms :
	    JOBS_LIMIT_MS) + jobs_memory_ms(a);
}

/* What a VM does from now on tells nothing of an earlier step any more. */
static void
end_looking(const struct jobs_at *a)
{
	for (size_t k = 0; k < a->j->n; k++)
		for (size_t i = 0; i < a->j->v[k]->job->nsteps; i++) {
			struct jobs_at b = jobs_step_at(a->j, a->j->v[k], i);

			if (b.s != a->s && jobs_same_vm(&b.s->plan.req,
			    &a->s->plan.req) && !jobs_helps(a, &b))
				b.r->looking = false;
		}
}

static void
begin(struct jobs_at *a, const struct jobs_turn *t)
{
	struct job_step *s = a->s;
	struct jobs_run *r = a->r;
	struct err err;

	if (r->has_cmd)
		command_free(&r->cmd);
	r->has_cmd = command_build(&r->cmd, a->j->conf, &s->plan.req,
	    &err) == 0;
	if (!r->has_cmd) {
		jobs_fail(a, t->now, t->wall_ms, err.msg);
		return;
	}
	jobs_off_tell_recovery(a, t->m);
	end_looking(a);
	s->tries++;
	snprintf(s->run_id, sizeof s->run_id, "%.*s-%zu-%u",
	    RUN_ID_MAX - 24, a->n->job->key, a->i + 1, s->tries);
	s->status = -1;
	s->began_ms = t->wall_ms;
	s->progress_pm = s->round = -1;
	s->kb_s = 0;
	r->copying = (struct jobs_copying){ .rated = false };
	r->rated_at = (struct mono){ 0 };
	x_replace(&s->words, NULL);
	x_replace(&s->awaits, NULL);
	progress_init(&r->said);
	r->acked = r->started = r->ended = r->gone = r->open = false;
	r->never = r->asked = r->cancelled = r->replay = false;
	r->cancel_lost = false;
	r->writes = 0;
	jobs_set_state(a, STEP_NOTING, t->now);
	jobs_write(a->j, a->n, a->i, RECORD_INTENT);
}

void
jobs_intent_written(struct jobs_at *a, const char *error, struct mono now)
{
	if (error != NULL && jobs_write_later(a, now))
		return;
	a->r->acked = true;
	if (error != NULL) {
		a->n->broken = true;
		x_replace(&a->n->journal, error);
	}
}

/* --- Its turns -------------------------------------------------------------- */

static bool
is_waived_start(const struct jobs_at *a, const struct model *m)
{
	const struct job *job = a->n->job;

	if (!job->adopted || a->s->plan.req.op != REQ_START)
		return false;
	for (size_t i = 0; i < a->i; i++)
		if (job->steps[i].plan.req.op == REQ_SHUTDOWN &&
		    outage_start(job, i) == a->i)
			return outage_is_waived(job, i, m);
	return false;
}

static bool
is_dropped(struct jobs_at *a, const struct jobs_turn *t)
{
	bool wanted = jobs_ends_handover(a) || step_recovers(a->s);
	struct err err;

	if (a->n->job->cancelling && !wanted)
		jobs_skip(a, t, "cancelled before it started");
	else if (a->n->broken && (!jobs_is_needed(a) ||
	    a->r->writes == JOBS_WRITE_AGAIN))
		jobs_skip(a, t, "not started because the journal cannot be "
		    "written: %s", a->n->journal);
	else if (a->n->old && !jobs_may_be_needed(a, t))
		jobs_skip(a, t, "not started because the job was unattended "
		    "for more than an hour");
	else if (a->n->job->adopted && taskstep_of(&a->s->plan.req)->attended)
		jobs_skip(a, t, "not started because its command was interrupted; "
		    "run that again");
	else if ((a->n->job->adopted || a->n->slept) &&
	    a->s->plan.req.op == REQ_TASK && STEP_HAS(a->s->plan.req.body, attended))
		jobs_skip(a, t, "not started because the job was unattended, so "
		    "the guest may have run meanwhile");
	else if (is_waived_start(a, t->m))
		jobs_skip(a, t, "not started because the operator has stopped it "
		    "since");
	else if (move_window_check(t->m, &a->s->plan.req, &err) != 0)
		jobs_skip(a, t, "not started: %s", err.msg);
	else
		return false;
	return true;
}

void
jobs_turn_waiting(struct jobs_at *a, const struct jobs_turn *t)
{
	size_t culprit;
	struct mono since;
	struct err err;

	if (jobs_rests(a) || (step_recovers(a->s) && jobs_recovery_waits(a, t)) ||
	    is_dropped(a, t))
		return;
	if (is_behind(a, t, &culprit, &since)) {
		if (!a->r->ahead && jobs_is_made(a)) {
			a->r->ahead = true;
			jobs_hear_hosts(a, t, since, &err);
		}
		return;
	}
	if (culprit != SIZE_MAX || jobs_waits_for_none(a, &culprit)) {
		skip_after(a, culprit, t);
		return;
	}
	if (jobs_awaits_trial(a, t))
		return;
	if (!mono_reached(a->r->again, t->now)) {
		mono_lower(t->deadline, a->r->again);
		return;
	}
	if (a->r->vain.ns != MONO_NEVER.ns && a->r->why != NULL &&
	    mono_diff_ms(t->now, a->r->vain) >= connect_ms(a)) {
		jobs_fail(a, t->now, t->wall_ms, a->r->why);
		return;
	}
	if (!jobs_has_room(a, t)) {
		if (jobs_only_waits(a->s))
			jobs_wait_for_place(a, t);
		else /* it will be seen then */
			a->r->vain = MONO_NEVER;
		return;
	}
	if (may_begin(a, t, since, &err) != 0) {
		wait_or_fail(a, t, &err);
		return;
	}
	begin(a, t);
}

/* A host that was sworn to be dead may be back, and the next try to reach it a minute
 * away. What is made now is only let run when its hosts have been looked at. */
static void
try_silent(struct jobs_at *a, const struct jobs_turn *t)
{
	const struct request *r = &a->s->plan.req;

	for (uint32_t i = 0; (r->flags & REQUEST_SWORN) != 0 &&
	    i < model_nhosts(t->m); i++)
		if (model_host(t->m, i)->cluster == r->cluster &&
		    model_host(t->m, i)->health == HOST_DOWN)
			jobs_ask_look(a, i);
}

void
jobs_set_gate(struct jobs *j, struct jobs_gate gate)
{
	j->gate = gate;
}

static bool
passes_gate(struct jobs_at *a, const struct jobs_turn *t)
{
	const struct jobs_gate *gate = &a->j->gate;
	struct err err;
	const enum jobs_gate_answer answer = gate->ask == NULL ? JOBS_GATE_OPEN :
	    gate->ask(gate->arg, a->n->job, a->i, t->now, &err);

	if (answer == JOBS_GATE_WAIT)
		mono_lower(t->deadline, mono_add_ms(t->now, JOBS_PAUSE_MS));
	if (answer != JOBS_GATE_SHUT)
		return answer == JOBS_GATE_OPEN;
	if (a->s->plan.req.op == REQ_TASK)
		a->s->status = TASKSTEP_EXIT_UNTOUCHED;
	jobs_fail(a, t->now, t->wall_ms, err.msg);
	return false;
}

/* The journal may have taken its time: what was true when it was asked is
 * asked again. */
void
jobs_turn_noting(struct jobs_at *a, const struct jobs_turn *t)
{
	size_t culprit;
	struct mono since;
	struct err err;

	if (!a->r->acked)
		return;
	if (is_dropped(a, t) || !passes_gate(a, t))
		return;
	is_behind(a, t, &culprit, &since);
	if (may_begin(a, t, since, &err) != 0) {
		jobs_set_state(a, STEP_WAITING, t->now);
		wait_or_fail(a, t, &err);
		return;
	}
	jobs_set_state(a, STEP_RUNNING, t->now);
	a->r->began_at = a->r->new_since = t->now;
	a->s->deadline = mono_add_ms(t->now, jobs_limit_ms(a));
	jobs_watch_memory(a, t->m);
	jobs_do(a, JOB_START);
	try_silent(a, t);
}

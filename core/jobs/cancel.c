/* Requests to cancel a job, and what keeps guard from repeating that job. The
 * operator's process writes both, so they hold for any later guard. */
#include "core/jobs/cancel.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/utf8.h"
#include "core/commands/task.h"
#include "core/jobs/purpose.h"
#include "core/planner/goal.h"

enum {
	HOUR_MS = 3600000,
	WORKDAY_MS = 8 * HOUR_MS,
	REQUEST_MS = 7 * 24 * HOUR_MS, /* for a process that is suspended */
};

/* Such a job has its start as its end: backends/journal/journal_copy.sql. */
bool
cancel_is_elsewhere(const struct job *job)
{
	return job->state == JOB_UNKNOWN && job->ended_ms == job->made_ms;
}

bool
cancel_is_possible(const struct job *job)
{
	return !job_over(job) || cancel_is_elsewhere(job);
}

bool
cancel_needs_word(const struct job *job)
{
	return job->goal != NULL && job->goal->kind == REORG_DOWN;
}

uint32_t
cancel_cluster(const struct job *job, const struct model *m)
{
	uint32_t host =
	    job->nsteps > 0 ? job->steps->plan.req.host : REQUEST_NO_HOST;

	return host < model_nhosts(m) ? model_host(m, host)->cluster : 0;
}

bool
cancel_holds_ha(const struct job *job, const struct model *m)
{
	const struct conf_cluster *c =
	    &model_conf(m)->clusters[cancel_cluster(job, m)];

	return cancel_needs_word(job) && c->on_host_down == ON_AUTO &&
	    c->ha != HA_BY_PACEMAKER;
}

bool
cancel_follows_harm(const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++) {
		const struct job_step *s = &job->steps[i];

		if (s->run_id[0] != '\0' &&
		    taskstep_of(&s->plan.req)->harm != RISK_NONE &&
		    (s->plan.req.flags & REQUEST_EXPENDABLE) == 0)
			return true;
	}
	return false;
}

/* --- Guard's routine --- */

/* Whether that step is one that guard would soon repeat. Other steps, such as
 * the removal of leftovers, only come along. */
static bool
is_repeated(const struct job *job, size_t step)
{
	const struct request *r = &job->steps[step].plan.req;

	switch (purpose_of(job)) {
	case REQUEST_FOR_BACKUPS:
		return r->op == REQ_TASK && STEP_HAS(r->body, backup.records) &&
		    STEP_HAS(r->body, vm) &&
		    job->steps[step].state != STEP_DONE;
	case REQUEST_FOR_ROUND:
	case REQUEST_FOR_TEST:
	case REQUEST_FOR_COMPARISON: return step == 0;
	default: return false;
	}
}

/* Frequent copies wait only an hour, as each hour is then an hour of loss. */
int64_t
cancel_postponement_ms(const struct job *job)
{
	const unsigned frequent = REQUEST_HOURLY | REQUEST_FOR_ROUND;

	for (size_t i = 0; i < job->nsteps; i++)
		if (is_repeated(job, i))
			return (job->steps[i].plan.req.flags & frequent) != 0 ?
			    HOUR_MS :
			    WORKDAY_MS;
	return 0;
}

/* Tests and comparisons take turns, so the next VM's would begin at once. */
static struct notice
postponement_of(char vm[TASK_VALUE], const struct request *r)
{
	struct notice n = { .cluster = r->cluster, .name = "" };

	if ((r->flags & REQUEST_FOR_TEST) != 0) {
		n.kind = NOTICE_TESTS_POSTPONED;
	} else if ((r->flags & REQUEST_FOR_COMPARISON) != 0) {
		n.kind = NOTICE_COMPARISONS_POSTPONED;
	} else {
		n.kind = (r->flags & REQUEST_FOR_ROUND) != 0 ?
		    NOTICE_ROUNDS_POSTPONED :
		    NOTICE_BACKUPS_POSTPONED;
		n.name = STEP_NAME(vm, r->body, vm);
	}
	return n;
}

static void
postpone(const struct job *job, const char *operator, const struct model * m,
    const struct notice_sink *to)
{
	const int64_t until_ms = model_wall_ms(m) + cancel_postponement_ms(job);
	char vm[TASK_VALUE];

	for (size_t i = 0; i < job->nsteps; i++) {
		const struct notice *was;
		struct notice n;

		if (!is_repeated(job, i))
			continue;
		n = postponement_of(vm, &job->steps[i].plan.req);
		if (n.cluster >= model_conf(m)->nclusters)
			n.cluster = cancel_cluster(job, m);
		n.text = operator;
		n.until_ms = until_ms;
		was = notice_find(m, n.kind, n.cluster, n.name);
		if (was == NULL || was->until_ms < until_ms)
			to->put(to->arg, &n);
	}
}

/* --- Requests and answers --- */

static void
put(enum notice_kind kind, const struct job *job, const char *text,
    const struct model *m, const struct notice_sink *to)
{
	to->put(to->arg,
	    &(struct notice){ kind, cancel_cluster(job, m), job->key, text,
		model_wall_ms(m) + REQUEST_MS });
}

void
cancel_note(const struct job *job, const char *operator, const struct model * m,
    const struct notice_sink *to)
{
	put(NOTICE_CANCEL, job, operator, m, to);
}

void
cancel_request(const struct job *job, const char *operator,
    const struct model * m, const struct notice_sink *to)
{
	if (cancel_holds_ha(job, m))
		to->put(to->arg,
		    &(struct notice){ NOTICE_HOLD, cancel_cluster(job, m),
			"", operator, model_wall_ms(m) + NOTICE_LASTING_MS });
	postpone(job, operator, m, to);
	cancel_note(job, operator, m, to);
}

const struct notice *
cancel_find(const struct job *job, const struct model *m)
{
	return notice_find(m, NOTICE_CANCEL, cancel_cluster(job, m), job->key);
}

int64_t
cancel_requested_ms(const struct notice *request)
{
	return request->until_ms - REQUEST_MS;
}

static const struct notice *
find_answer(const struct job *job, const struct model *m)
{
	return notice_find(m, NOTICE_CANCELLING, cancel_cluster(job, m),
	    job->key);
}

/* The first step that has begun and is not over; or SIZE_MAX. */
static size_t
open_step(const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (job->steps[i].state != STEP_WAITING &&
		    !step_over(&job->steps[i]))
			return i;
	return SIZE_MAX;
}

static void
describe_wait(char out[NOTICE_TEXT], const struct job_step *s,
    const struct model *m)
{
	const struct request *r = &s->plan.req;
	char what[200];

	request_text(what, sizeof what, r);
	if (s->state == STEP_RUNNING && s->awaits != NULL)
		snprintf(out, NOTICE_TEXT, "%.300s", s->awaits);
	else if (s->state == STEP_UNHEARD && !request_is_local(r))
		snprintf(out, NOTICE_TEXT,
		    "%.64s has not reported on the step \"%s\"",
		    model_host(m, r->host)->name, what);
	else if (step_recovers(s))
		snprintf(out, NOTICE_TEXT, "it is cleaning up: %s", what);
	else
		snprintf(out, NOTICE_TEXT, "the step \"%s\" has not ended yet",
		    what);
}

void
cancel_answer(const struct job *job, const struct model *m,
    const struct notice_sink *to)
{
	const struct notice *was = find_answer(job, m);
	char text[NOTICE_TEXT] = "its last steps have yet to run",
	     clean[NOTICE_TEXT];
	size_t step = open_step(job);

	if (step != SIZE_MAX)
		describe_wait(text, &job->steps[step], m);
	/* As the model keeps it, or it would be written in every turn. */
	utf8_clean(clean, sizeof clean, text, strlen(text));
	if (was == NULL || !str_same(was->text, clean))
		put(NOTICE_CANCELLING, job, clean, m, to);
}

bool
cancel_is_unanswered(const struct job *job, const struct model *m)
{
	const struct notice *request = cancel_find(job, m);

	return request != NULL && find_answer(job, m) == NULL &&
	    notice_since_ms(m, cancel_requested_ms(request)) >=
	    CANCEL_ANSWER_MS;
}

const char *
cancel_awaited(const struct job *job, const struct model *m)
{
	const struct notice *answer = find_answer(job, m);

	if (cancel_is_unanswered(job, m))
		return "the xendeck that runs it does not answer; it may be "
		       "suspended, or older than 0.6.0";
	return answer != NULL ? answer->text : NULL;
}

void
cancel_show(struct job *job, const struct model *m)
{
	size_t step = open_step(job);

	if (job_over(job) || cancel_find(job, m) == NULL)
		return;
	job->cancelling = true;
	if (step != SIZE_MAX)
		x_replace(&job->steps[step].awaits, cancel_awaited(job, m));
}

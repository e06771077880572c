/* What jobs record for incidents: which VMs are about to start, from which
 * copy, and where their lost writes are kept. See core/alarms/incident.h. */
#include <inttypes.h>
#include <stdio.h>

#include "core/base/str.h"
#include "core/commands/stepcodec.h"
#include "core/commands/taskstep.h"
#include "core/jobs/jobs_priv.h"
#include "core/model/promoted.h"
#include "core/model/replication.h"
#include "core/planner/goal.h"

static void
note_start(const struct request *r, bool is_due, const struct model *m,
    const struct notice_sink *to)
{
	struct notice n = { NOTICE_STARTING, r->cluster, r->name, NULL, 0 };

	if (r->op != REQ_START || r->host >= model_nhosts(m))
		return;
	if (!is_due) {
		notice_keep(m, n, to);
		return;
	}
	n = notice_now(m, n.kind, n.cluster, n.name,
	    model_host(m, r->host)->name);
	to->put(to->arg, &n);
}

static void
note_starts(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct job *job = e->job;
	bool begins = e->record == RECORD_INTENT && e->step == 0;

	if (begins || e->record == RECORD_END)
		for (size_t i = 0; i < job->nsteps; i++)
			note_start(&job->steps[i].plan.req, begins, m, to);
	else if (e->record == RECORD_OUTCOME &&
	    job->steps[e->step].result != STEP_DONE)
		note_start(&job->steps[e->step].plan.req, false, m, to);
}

static bool
may_lose_writes(const struct request *r)
{
	enum taskstep_id id = taskstep_of(r)->id;

	return taskstep_of(r)->replaces_disk || id == TASKSTEP_MIRROR_FORCE ||
	    id == TASKSTEP_MIRROR_DISCARD;
}

/* The host that has the newer disks of a promoted VM; "" if it answers. */
static const char *
absent_origin(const struct stepargs *a, const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (h->health != HOST_LIVE &&
		    str_same(h->name, a->replica.outdates))
			return h->name;
	return "";
}

/* Whether it is a move's handover of the disks that its source had at its boot.
 * A later replacement of them must not be forgotten. */
static bool
moves_every_write(const struct request *r, const struct stepargs *a,
    const struct model *m)
{
	const uint32_t source = conf_find_host(model_conf(m), a->source);
	const struct notice *was;

	if (taskstep_of(r)->id != TASKSTEP_SWITCH || source == CONF_NO_HOST ||
	    r->name == NULL)
		return false;
	was = notice_find(m, NOTICE_PROMOTED, r->cluster, r->name);
	return was == NULL || str_begins(was->text, PROMOTED_BY_MOVE) ||
	    notice_since_ms(m, notice_at_ms(was)) / 1000 >
	    model_host(m, source)->facts.uptime_s;
}

/* Other disks count from the intent, as this process may die before the end. */
static void
note_disks(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct job_step *s = &e->job->steps[e->step];
	const struct request *r = &s->plan.req;
	struct arena mem = { NULL };
	const struct stepargs a = stepcodec_read(&mem, r->body);
	struct notice n = { .name = NULL };
	char text[NOTICE_KEY];

	if (e->record == RECORD_INTENT &&
	    taskstep_of(r)->id == TASKSTEP_PROMOTE) {
		snprintf(text, sizeof text, "%" PRId64 " %s", a.replica.ms,
		    absent_origin(&a, m));
		n = notice_now(m, NOTICE_PROMOTED, r->cluster, a.vm, text);
	} else if (e->record == RECORD_INTENT && moves_every_write(r, &a, m)) {
		snprintf(text, sizeof text, PROMOTED_BY_MOVE "%s", a.source);
		n = notice_now(m, NOTICE_PROMOTED, r->cluster, r->name, text);
	} else if (e->record == RECORD_INTENT && may_lose_writes(r)) {
		n = notice_now(m, NOTICE_PROMOTED, r->cluster,
		    r->name != NULL ? r->name : a.vm, "0");
	} else if (s->result == STEP_DONE &&
	    taskstep_of(r)->id == TASKSTEP_DEMOTE) {
		replication_name(text, a.replica.host, a.vm);
		n = notice_now(m, NOTICE_KEPT, r->cluster, text, a.move.label);
	}
	if (n.name != NULL && n.name[0] != '\0' && !step_recovers(s))
		to->put(to->arg, &n);
	arena_free(&mem);
}

void
jobs_incident_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct goal *goal = e->job->goal;

	if (goal != NULL &&
	    (goal->kind == REORG_DOWN || goal->kind == REORG_START))
		note_starts(e, m, to);
	if ((e->record == RECORD_INTENT || e->record == RECORD_OUTCOME) &&
	    e->job->steps[e->step].plan.req.op == REQ_TASK)
		note_disks(e, m, to);
}

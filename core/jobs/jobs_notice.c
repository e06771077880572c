/* The notices that a step announces. */
#include <stdio.h>
#include <string.h>

#include "core/commands/taskstep.h"
#include "core/jobs/jobs_difference.h"
#include "core/jobs/jobs_mirror.h"
#include "core/jobs/jobs_priv.h"
#include "core/model/defpending.h"
#include "core/model/devreach.h"
#include "core/model/notice.h"
#include "core/model/slowboot.h"
#include "core/model/uptime.h"

static bool
host_notice(struct notice *n, const struct job_effect *e, const struct model *m)
{
	const struct job_step *s = &e->job->steps[e->step];
	const struct request *r = &s->plan.req;
	const struct host *h = model_host(m, r->host);

	if (e->record != RECORD_OUTCOME || s->result != STEP_DONE)
		return false;
	if (r->arg != NULL && request_proves_off(r)) {
		*n = (struct notice){ NOTICE_FENCED, n->cluster, h->name,
			r->arg, n->until_ms };
		return strcmp(r->arg, "off") == 0 || !h->seen ||
		    notice_fenced_ms(m, h) == 0;
	}
	if (r->value > 0)
		n->until_ms = model_wall_ms(m) + r->value * 1000;
	if (r->arg != NULL &&
	    (r->op == REQ_SILENCE || r->op == REQ_UNSILENCE)) {
		*n = (struct notice){ NOTICE_SILENCE, n->cluster, r->arg,
			e->job->operator, r->value> 0 ? n->until_ms : 0 };
		return true;
	}
	*n = (struct notice){ NOTICE_HOLD, n->cluster, "", e->job->operator,
		r->op == REQ_HOLD ? n->until_ms : 0 };
	return r->op == REQ_HOLD || r->op == REQ_UNHOLD;
}

static void
put_powered_notice(const struct host *h, const struct model *m,
    const struct notice_sink *to)
{
	int64_t boot_ms = slowboot_limit_ms(model_conf(m), h->id);
	char text[24];

	snprintf(text, sizeof text, "%lld", (long long)boot_ms);
	to->put(to->arg,
	    &(struct notice){ NOTICE_POWERED, h->cluster, h->name, text,
		model_wall_ms(m) + boot_ms });
}

/* The proof ends with the intent to power on, whatever becomes of that. */
static void
put_down_notice(struct notice n, const struct job_effect *e,
    const struct model *m, const struct notice_sink *to)
{
	const struct job_step *s = &e->job->steps[e->step];
	const struct request *r = &s->plan.req;
	bool done = e->record == RECORD_OUTCOME && s->result == STEP_DONE;

	if (r->arg == NULL)
		return;
	n.kind = NOTICE_DOWN;
	n.name = model_host(m, r->host)->name;
	n.text = request_proves_off(r) ? NOTICE_OFF : NOTICE_CONFIRMED;
	if (done && strcmp(r->arg, "on") == 0)
		put_powered_notice(model_host(m, r->host), m, to);
	if (strcmp(r->arg, "on") == 0)
		n.until_ms = 0;
	else if (!done ||
	    (!request_proves_off(r) && strcmp(r->arg, "confirm") != 0))
		return;
	to->put(to->arg, &n);
}

/* Every plan that writes a definition includes what is pending there, and a
 * start shows that nothing was. */
static void
put_pending_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct job_step *s = &e->job->steps[e->step];
	const struct request *r = &s->plan.req;
	const struct vm vm = {
		.cluster = r->cluster, .uuid = r->uuid, .name = r->name
	};

	if (e->record != RECORD_OUTCOME || s->result != STEP_DONE ||
	    r->name == NULL)
		return;
	if (r->op == REQ_DEF_WRITE || r->op == REQ_START)
		defpending_withdraw(m, &vm, r->host, to);
	if (r->op != REQ_DEF_NOTE || r->body == NULL)
		return;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (i != r->host && model_host(m, i)->cluster == r->cluster)
			defpending_add(m, &vm, r->arg2, i, r->body, to);
}

/* The host that has the step's VM as of this record; or REQUEST_NO_HOST. A stop
 * or a migration counts from its intent, because no later process can see where
 * the VM was. */
static uint32_t
host_with_data(const struct job_effect *e)
{
	const struct job_step *s = &e->job->steps[e->step];
	const struct request *r = &s->plan.req;

	if (e->record == RECORD_INTENT)
		return r->op == REQ_SHUTDOWN || r->op == REQ_SAVE ||
			r->op == REQ_MIGRATE ||
			(r->op == REQ_DESTROY && r->arg == NULL) ?
		    r->host :
		    REQUEST_NO_HOST;
	if (s->result != STEP_DONE)
		return REQUEST_NO_HOST;
	if (r->op == REQ_MIGRATE)
		return r->to;
	return r->op == REQ_START || r->op == REQ_RESTORE ||
		taskstep_of(r)->places_disk ?
	    r->host :
	    REQUEST_NO_HOST;
}

static void
put_ran_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct request *r = &e->job->steps[e->step].plan.req;
	uint32_t host = r->name != NULL ? host_with_data(e) : REQUEST_NO_HOST;
	const struct vm *vm;

	if (host < model_nhosts(m) &&
	    (vm = model_find_vm(m, r->cluster, &r->uuid, r->name)) != NULL) {
		devreach_note(m, vm, host, to);
		if (e->record == RECORD_OUTCOME && r->op != REQ_TASK)
			devreach_note_start(m, vm, host, to);
		uptime_note(m, vm, vm_copy_on(vm, host), to);
	}
	if (r->op != REQ_FENCE || e->record != RECORD_INTENT)
		return;
	for (size_t i = 0; i < model_nvms(m); i++) {
		vm = model_vm_at(m, i);
		if (vm->ncopies == 1 && vm->host == r->host)
			devreach_note(m, vm, r->host, to);
	}
}

void
jobs_notices_of(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	struct notice n = { .until_ms = model_wall_ms(m) + NOTICE_LASTING_MS };
	const struct request *r;

	jobs_incident_notices(e, m, to);
	jobs_autostart_notices(e, m, to);
	if (e->record == RECORD_END)
		jobs_wanted_notices(e, m, to);
	if (e->record != RECORD_INTENT && e->record != RECORD_OUTCOME)
		return;
	r = &e->job->steps[e->step].plan.req;
	if (r->host >= model_nhosts(m))
		return;
	n.cluster = model_host(m, r->host)->cluster;
	put_pending_notices(e, m, to);
	put_ran_notices(e, m, to);
	jobs_wanted_notices(e, m, to);
	jobs_name_notices(e, m, to);
	jobs_replica_notices(e, m, to);
	jobs_mirror_notices(e, m, to);
	jobs_difference_notices(e, m, to);
	if (r->op == REQ_FENCE)
		put_down_notice(n, e, m, to);
	if (r->op == REQ_TASK)
		jobs_task_notices(e, m, to);
	else if (r->name == NULL && host_notice(&n, e, m))
		to->put(to->arg, &n);
}

/* What the steps of replication leave in the journal:
 * share/doc/internals/replication.md. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/task.h"
#include "core/jobs/jobs_priv.h"
#include "core/model/defpending.h"
#include "core/pools/generation.h"
#include "core/pools/replicate.h"

struct news {
	const struct job_step *step;
	const struct notice_sink *to;
	const struct model *m;
	enum taskstep_id id;
	struct stepargs args;
	struct arena mem;
	char vm[TASK_VALUE];
	const char *host; /* of the replica */
};

/* A text of NULL withdraws it. */
static void
put(const struct news *x, enum notice_kind kind, const char *host,
    const char *text, int64_t ms)
{
	char name[NOTICE_KEY];

	replication_name(name, host, x->vm);
	x->to->put(x->to->arg,
	    &(struct notice){ kind, x->step->plan.req.cluster, name,
		text != NULL ? text : "",
		text != NULL ? ms + NOTICE_LASTING_MS : 0 });
}

static void
put_of_vm(const struct news *x, enum notice_kind kind, const char *text)
{
	const struct notice n = notice_now(x->m, kind,
	    x->step->plan.req.cluster, x->args.about, text);

	x->to->put(x->to->arg, &n);
}

/* Else the journal must stand in for its records. */
static bool
has_records(const struct news *x, const char *host)
{
	return copyindex_is_reported(x->m,
	    conf_find_host(model_conf(x->m), host));
}

static void
withdraw(const struct news *x, enum notice_kind kind, const char *host)
{
	char name[NOTICE_KEY];

	replication_name(name, host, x->vm);
	if (notice_find(x->m, kind, x->step->plan.req.cluster, name) != NULL)
		put(x, kind, host, NULL, 0);
}

static void
put_replica(const struct news *x, const char *host, int64_t ms)
{
	const char *record = x->args.replica.record;
	char *source = x_strndup(record, strcspn(record, "\n"));

	if (record[0] != '\0') {
		if (has_records(x, host))
			withdraw(x, NOTICE_REPLICA, host);
		else
			put(x, NOTICE_REPLICA, host, record, ms);
		put(x, NOTICE_REPLICATED, host, source, ms);
	}
	put(x, NOTICE_REPLICA_TRIED, host, "", ms);
	x_free(source);
}

/* In whole seconds, so that few rounds change it. */
static void
put_duration(const struct news *x)
{
	int64_t ms = x->step->ended_ms - x->step->began_ms;
	char name[NOTICE_KEY], seconds[24];

	replication_name(name, x->host, x->vm);
	snprintf(seconds, sizeof seconds, "%" PRId64, (ms + 999) / 1000);
	notice_keep(x->m,
	    (struct notice){ NOTICE_REPLICA_TOOK, x->step->plan.req.cluster,
		name, .text = seconds },
	    x->to);
}

static void
withdraw_replica(const struct news *x)
{
	withdraw(x, NOTICE_REPLICA, x->host);
	withdraw(x, NOTICE_REPLICATED, x->host);
	withdraw(x, NOTICE_REPLICA_TRIED, x->host);
	withdraw(x, NOTICE_REPLICA_TOOK, x->host);
	withdraw(x, NOTICE_REPLICA_TESTED, x->host);
}

static struct uuid
uuid_of(const struct news *x)
{
	struct uuid uuid;

	return uuid_parse(&uuid, x->args.copy.uuid) == 0 ?
	    uuid :
	    (struct uuid){ { 0 } };
}

/* The step has given the host the whole definition. */
static void
withdraw_pending(struct news *x)
{
	const struct vm vm = { .cluster = x->step->plan.req.cluster,
		.uuid = uuid_of(x),
		.name = x->vm };
	uint32_t host = conf_find_host(model_conf(x->m), x->host);

	if (host != CONF_NO_HOST)
		defpending_withdraw(x->m, &vm, host, x->to);
}

/* The host may die before it has reported its new generation. */
static void
cache_generation(struct news *x, uint32_t host)
{
	const struct copy_args *copy = &x->args.copy;
	const struct uuid uuid = uuid_of(x);
	struct copyrecord r;

	copyrecord_init(&r, x->args.about, &uuid);
	if (host >= model_nhosts(x->m) ||
	    !lineage_parse(&r.lineage, copy->generation) ||
	    copy->generation_token[0] == '\0')
		return;
	generation_raise(&r, &x->mem, model_host(x->m, host)->name, &x->args,
	    0);
	copyindex_cache(x->m, host, &r, x->to);
}

/* A mirror has no records, and its host may die before it has reported that. */
static void
forget_generation(struct news *x)
{
	const struct uuid uuid = uuid_of(x);
	struct copyrecord r;

	copyrecord_init(&r, x->args.about, &uuid);
	r.role = COPYRECORD_REPLICA; /* which is never cached */
	copyindex_cache(x->m, x->step->plan.req.host, &r, x->to);
}

static void
put_origin(const struct news *x, const char *host)
{
	x->to->put(x->to->arg,
	    &(struct notice){ NOTICE_RAN, x->step->plan.req.cluster, x->vm,
		host, x->step->began_ms + NOTICE_LASTING_MS });
}

static void
put_success(struct news *x, const struct model *m)
{
	const struct request *r = &x->step->plan.req;
	int64_t began_ms = x->step->began_ms;

	withdraw_pending(x);
	if (x->id == TASKSTEP_REPLICATE) {
		put_replica(x, x->host, began_ms);
		put_duration(x);
		if (notice_find(m, NOTICE_RAN, r->cluster, x->vm) == NULL)
			put_origin(x, model_host(m, r->host)->name);
	} else if (x->id == TASKSTEP_DEMOTE) {
		put(x, NOTICE_REPLICA_TRIED, x->host, "", began_ms);
		withdraw(x, NOTICE_OUTDATED, x->host);
	} else if (x->id == TASKSTEP_PROMOTE) {
		if (!has_records(x, x->host))
			put(x, NOTICE_OUTDATED, x->args.replica.outdates,
			    x->host, began_ms);
		if (x->args.replica.undoes[0] != '\0')
			put_of_vm(x, NOTICE_UNDONE, x->args.rewinds_to);
		put_origin(x, x->host);
		withdraw_replica(x);
	} else if (x->id == TASKSTEP_MIRROR_SWITCH ||
	    x->id == TASKSTEP_MIRROR_DROP) {
		withdraw_replica(x);
		if (x->id == TASKSTEP_MIRROR_SWITCH)
			forget_generation(x);
	} else if (x->id == TASKSTEP_MIGRATE || x->id == TASKSTEP_SWITCH ||
	    x->id == TASKSTEP_SWITCH_BACK) {
		put_replica(x, x->args.source, x->args.replica.ms);
		withdraw_replica(x);
	}
}

/* The operator has chosen the outdated disks, with --other-disk. */
static void
put_start(struct news *x, const struct model *m)
{
	const struct request *r = &x->step->plan.req;

	snprintf(x->vm, sizeof x->vm, "%s", r->name);
	withdraw(x, NOTICE_OUTDATED, model_host(m, r->host)->name);
}

/* Whether the step gives the VM disks that need not come from its present ones.
 */
static bool
chooses_other_disks(const struct news *x)
{
	return (x->id == TASKSTEP_COPY_CLAIM && x->args.disks.n > 0) ||
	    x->id == TASKSTEP_MIRROR_FORCE ||
	    x->id == TASKSTEP_MIRROR_DISCARD ||
	    (tasksteps[x->id].replaces_disk && x->args.backup.id[0] != '\0' &&
		x->args.rewinds[0] == '\0');
}

static void
withdraw_of_vm(const struct news *x, enum notice_kind kind)
{
	const char *vm = x->args.about;

	notice_keep(x->m,
	    (struct notice){ kind, x->step->plan.req.cluster, vm, NULL, 0 },
	    x->to);
}

/* Keeps the notices true that say from which point the VM's disks have come. */
static void
follow_rewind(const struct news *x, const struct job_effect *e)
{
	if (x->args.rewinds[0] != '\0' &&
	    jobs_task_completes_switch(e->job, e->step)) {
		put_of_vm(x, NOTICE_REWOUND, x->args.rewinds);
		put_of_vm(x, NOTICE_REWOUND_TO, x->args.rewinds_to);
		withdraw_of_vm(x, NOTICE_UNDONE);
	} else if (chooses_other_disks(x)) {
		withdraw_of_vm(x, NOTICE_REWOUND_TO);
		withdraw_of_vm(x, NOTICE_UNDONE);
	}
}

/* A new VM of the same name must not inherit this one's notices. */
static void
put_deletion(struct news *x, const struct model *m)
{
	static const enum notice_kind kinds[] = { NOTICE_OUTDATED,
		NOTICE_REPLICA, NOTICE_REPLICATED, NOTICE_REPLICA_TRIED,
		NOTICE_REPLICA_TOOK, NOTICE_REPLICA_TESTED };
	const struct request *r = &x->step->plan.req;

	snprintf(x->vm, sizeof x->vm, "%s", r->name);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++)
			withdraw(x, kinds[k], model_host(m, i)->name);
}

/* Keeps guard's rounds away from the replica that a move fills. Guard does not
 * see other processes' jobs, and a round between the steps fails the move. */
static void
follow_move(const struct news *x)
{
	const struct conf *conf = model_conf(x->m);
	uint32_t id = conf_find_host(conf, x->args.replica.host);
	const struct host *target =
	    id != CONF_NO_HOST ? model_host(x->m, id) : NULL;
	char name[NOTICE_KEY];
	struct notice n;

	if (target == NULL || target->facts.boot_id == NULL)
		return;
	replication_name(name, target->name, x->args.vm);
	n = notice_now(x->m, NOTICE_MOVING, target->cluster, name,
	    target->facts.boot_id);
	if (x->id == TASKSTEP_CLEAN)
		n.until_ms = 0;
	x->to->put(x->to->arg, &n);
}

/* A deletion counts from its intent: half a replica must not be promised. */
static void
follow_replica(struct news *x, const struct job_effect *e)
{
	const struct job_step *s = x->step;
	bool deletes =
	    x->id == TASKSTEP_REPLICA_DROP && x->args.replica.cause[0] == '\0';

	snprintf(x->vm, sizeof x->vm, "%s", x->args.vm);
	x->host = x->args.replica.host;
	if (e->record == RECORD_INTENT && deletes)
		withdraw_replica(x);
	if (e->record != RECORD_OUTCOME || deletes)
		return;
	if (s->result == STEP_DONE)
		put_success(x, x->m);
	else if (s->result != STEP_SKIPPED &&
	    (x->id == TASKSTEP_REPLICATE || x->id == TASKSTEP_REPLICA_DROP ||
		x->id == TASKSTEP_DEMOTE || x->id == TASKSTEP_MIRROR_DROP))
		put(x, NOTICE_REPLICA_TRIED, x->host, s->outcome,
		    s->began_ms > 0 ? s->began_ms : e->job->made_ms);
}

void
jobs_replica_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	const struct job_step *s = &e->job->steps[e->step];
	const struct request *r = &s->plan.req;
	struct news x = { s, to, m, taskstep_of(r)->id, .host = "" };
	bool done = s->result == STEP_DONE;

	x.args = stepcodec_read(&x.mem, request_runs_task(r) ? r->body : NULL);
	if (done && r->op == REQ_START)
		put_start(&x, m);
	if (done && r->name != NULL && x.args.deletes)
		put_deletion(&x, m);
	if (done && e->record == RECORD_OUTCOME && tasksteps[x.id].raises)
		cache_generation(&x, r->op == REQ_MIGRATE ? r->to : r->host);
	if (done && e->record == RECORD_OUTCOME && x.args.about[0] != '\0')
		follow_rewind(&x, e);
	if (x.id == TASKSTEP_PRECOPY ?
		e->record == RECORD_INTENT || done :
		x.id == TASKSTEP_CLEAN && x.args.move.disks.n > 0)
		follow_move(&x);
	if (!step_recovers(s) && x.args.replica.host[0] != '\0')
		follow_replica(&x, e);
	arena_free(&x.mem);
}

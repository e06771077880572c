/* What the steps of replication leave in the journal:
 * share/doc/internals/replication.md. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/jobs/jobs_priv.h"
#include "core/model/defpending.h"
#include "core/pools/copies.h"
#include "core/pools/replicate.h"

struct news {
	const struct job_step *step;
	const struct notice_sink *to;
	const struct model *m;
	char vm[TASK_VALUE], host[TASK_VALUE]; /* of the replica */
};

static bool
is_called(const struct news *x, const char *name)
{
	return strcmp(x->step->plan.req.arg2, name) == 0;
}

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
	char source[TASK_VALUE];
	struct buf record;

	buf_init(&record, TASK_MAX);
	task_read(&record, x->step->plan.req.body, "record");
	if (record.len > 0) {
		snprintf(source, sizeof source, "%.*s",
		    (int)strcspn(record.p, "\n"), record.p);
		if (has_records(x, host))
			withdraw(x, NOTICE_REPLICA, host);
		else
			put(x, NOTICE_REPLICA, host, record.p, ms);
		put(x, NOTICE_REPLICATED, host, source, ms);
	}
	put(x, NOTICE_REPLICA_TRIED, host, "", ms);
	buf_free(&record);
}

static void
withdraw_replica(const struct news *x)
{
	withdraw(x, NOTICE_REPLICA, x->host);
	withdraw(x, NOTICE_REPLICATED, x->host);
	withdraw(x, NOTICE_REPLICA_TRIED, x->host);
}

static struct uuid
uuid_of(const struct news *x)
{
	char text[TASK_VALUE];
	struct uuid uuid;

	task_get(text, x->step->plan.req.body, "copy_uuid");
	return uuid_parse(&uuid, text) == 0 ? uuid : (struct uuid){ { 0 } };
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
	const char *args = x->step->plan.req.body, *at = args;
	const struct uuid uuid = uuid_of(x);
	char value[TASK_VALUE], boot_id[TASK_VALUE];
	struct arena a = { NULL };
	struct copyrecord r;

	task_get(x->vm, args, "about");
	copyrecord_init(&r, x->vm, &uuid);
	r.role = COPYRECORD_CURRENT;
	task_get(value, args, "generation");
	if (host >= model_nhosts(x->m) || !lineage_parse(&r.lineage, value) ||
	    task_get(value, args, "generation_token") == NULL)
		return;
	lineage_raise(&r.lineage, (uint32_t)strtoul(value, NULL, 16));
	task_get(boot_id, args, "boot_id");
	while ((at = task_get(value, at, "peer")) != NULL)
		copyrecord_set_peer(&r, &a, value, boot_id);
	for (at = args; (at = task_get(value, at, "overrules")) != NULL;)
		copyrecord_add(&r.overruled, &a, arena_strdup(&a, value));
	copyindex_cache(x->m, host, &r, x->to);
	arena_free(&a);
}

static void
put_generation(struct news *x)
{
	const struct request *r = &x->step->plan.req;

	if (is_called(x, "migrate"))
		cache_generation(x, r->to);
	else if (is_called(x, "switch") || is_called(x, REPLICATE_PROMOTE) ||
	    is_called(x, COPIES_CLAIM))
		cache_generation(x, r->host);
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
	char value[TASK_VALUE];

	withdraw_pending(x);
	if (is_called(x, REPLICATE_ROUND)) {
		put_replica(x, x->host, began_ms);
		if (notice_find(m, NOTICE_RAN, r->cluster, x->vm) == NULL)
			put_origin(x, model_host(m, r->host)->name);
	} else if (is_called(x, REPLICATE_DEMOTE)) {
		put(x, NOTICE_REPLICA_TRIED, x->host, "", began_ms);
		withdraw(x, NOTICE_OUTDATED, x->host);
	} else if (is_called(x, REPLICATE_PROMOTE)) {
		task_get(value, r->body, "outdates");
		if (!has_records(x, x->host))
			put(x, NOTICE_OUTDATED, value, x->host, began_ms);
		put_origin(x, x->host);
		withdraw_replica(x);
	} else if (is_called(x, "migrate") || is_called(x, "switch")) {
		int64_t ms;

		task_get(value, r->body, "replica_ms");
		ms = strtoll(value, NULL, 10);
		task_get(value, r->body, "source");
		put_replica(x, value, ms);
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

/* A new VM of the same name must not inherit this one's notices. */
static void
put_deletion(struct news *x, const struct model *m)
{
	static const enum notice_kind kinds[] = { NOTICE_OUTDATED,
		NOTICE_REPLICA, NOTICE_REPLICATED, NOTICE_REPLICA_TRIED };
	const struct request *r = &x->step->plan.req;

	snprintf(x->vm, sizeof x->vm, "%s", r->name);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++)
			withdraw(x, kinds[k], model_host(m, i)->name);
}

/* A deletion counts from its intent: half a replica must not be promised. */
void
jobs_replica_notices(const struct job_effect *e, const struct model *m,
    const struct notice_sink *to)
{
	struct news x = { &e->job->steps[e->step], to, m, "", "" };
	const struct request *r = &x.step->plan.req;
	char value[TASK_VALUE];
	bool deletes;

	if (r->op == REQ_START && x.step->result == STEP_DONE)
		put_start(&x, m);
	if (r->op == REQ_TASK && r->name != NULL &&
	    x.step->result == STEP_DONE &&
	    task_get(value, r->body, "deletes") != NULL)
		put_deletion(&x, m);
	if (request_runs_task(r) && e->record == RECORD_OUTCOME &&
	    x.step->result == STEP_DONE)
		put_generation(&x);
	if (!request_runs_task(r) || step_recovers(x.step) ||
	    task_get(x.host, r->body, "replica_on") == NULL)
		return;
	task_get(x.vm, r->body, "vm");
	deletes = is_called(&x, REPLICATE_DROP) &&
	    task_get(value, r->body, "cause") == NULL;
	if (e->record == RECORD_INTENT && deletes)
		withdraw_replica(&x);
	if (e->record != RECORD_OUTCOME || deletes)
		return;
	if (x.step->result == STEP_DONE)
		put_success(&x, m);
	else if (x.step->result != STEP_SKIPPED &&
	    (is_called(&x, REPLICATE_ROUND) || is_called(&x, REPLICATE_DROP) ||
		is_called(&x, REPLICATE_DEMOTE)))
		put(&x, NOTICE_REPLICA_TRIED, x.host, x.step->outcome,
		    x.step->began_ms > 0 ? x.step->began_ms : e->job->made_ms);
}

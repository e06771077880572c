/* Whether a step finds room: nothing else is under way about its VM, and not too
 * much of its kind, on its hosts and in their cluster. */
#include <string.h>

#include "core/base/mem.h"
#include "core/jobs/jobs_priv.h"
#include "core/pools/copies.h"
#include "core/pools/replicate.h"

static bool
uses_place(const struct job_step *s)
{
	return s->state == STEP_NOTING || s->state == STEP_RUNNING ||
	    s->state == STEP_UNHEARD;
}

/* Whether its command is over and only the guest is waited for, be it that nobody
 * knows whether it still listens. Where the command says that it failed, the hosts'
 * next word settles it: a kill before that would make it untrue that nothing has
 * happened. */
static bool
is_up_to_guest(const struct job_step *s, const struct jobs_run *r)
{
	enum request_op op = s->plan.req.op;

	return (s->state == STEP_SETTLING || (s->state == STEP_UNKNOWN &&
	    r->looking)) && r->ended &&
	    (op == REQ_SHUTDOWN || op == REQ_REBOOT) &&
	    (s->status == 0 || s->status >= 128);
}

/* Whether all that is under way there about that VM is to wait for a guest that
 * was asked to end. */
static bool
only_waits_for(const struct jobs_node *n, const struct request *vm)
{
	bool waits = false;

	for (size_t i = 0; i < n->job->nsteps; i++) {
		const struct job_step *s = &n->job->steps[i];

		if (!jobs_same_vm(&s->plan.req, vm))
			continue;
		if (is_up_to_guest(s, &n->runs[i]))
			waits = true;
		else if (jobs_step_active(s))
			return false;
	}
	return waits;
}

/* Whoever wants an end of it need not wait for a guest that may never listen. */
static bool
forces(const struct request *r)
{
	return r->op == REQ_DESTROY || (r->op == REQ_SHUTDOWN &&
	    (r->flags & REQUEST_HARD) != 0);
}

bool
jobs_helps(const struct jobs_at *a, const struct jobs_at *b)
{
	size_t later;

	return forces(&a->s->plan.req) && is_up_to_guest(b->s, b->r) &&
	    jobs_was_needed_by(b, &later) &&
	    !step_over(&b->n->job->steps[later]);
}

/* Whether what b does must be over before a may begin. */
static bool
is_in_the_way(const struct jobs_at *a, const struct jobs_at *b)
{
	const struct request *q = &a->s->plan.req, *r = &b->s->plan.req;

	if (b->n != a->n && forces(q) && only_waits_for(b->n, q))
		return false;
	if (jobs_step_active(b->s) && jobs_same_vm(q, r))
		return b->s != jobs_migration_of(a->n->job, a->i);
	/* An older job has its VMs until it is over. While it is paused, somebody
	 * may want to do by hand what it was paused for. */
	return b->n->job->id < a->n->job->id && !job_over(b->n->job) &&
	    !step_over(b->s) && !jobs_rests(b) && jobs_same_vm(q, r);
}

/* --- How many at once -------------------------------------------------------- */

enum kind { KIND_OTHER, KIND_START, KIND_MIGRATION, KIND_WAIT, KIND_FENCE,
	KIND_TASK, KIND_VERIFY, KIND_ROUND, KIND_FIRST_COPY, KIND_SMALL_COPY };

/* A long backup must hold up neither replication nor a failover. */
static enum kind
kind_of_task(const struct request *r)
{
	const struct taskstep *step = taskstep_of(r);

	if (step->round && STEP_HAS(r->body, replica.small))
		return KIND_SMALL_COPY;
	if (step->round)
		return STEP_HAS(r->body, replica.first) ? KIND_FIRST_COPY :
		    KIND_ROUND;
	if (step->id == TASKSTEP_VERIFY)
		return KIND_VERIFY;
	return step->urgent ? KIND_OTHER : KIND_TASK;
}

static enum kind
kind_of(const struct job_step *s)
{
	if (jobs_only_waits(s))
		return KIND_WAIT;
	if (s->plan.req.op == REQ_FENCE)
		return KIND_FENCE;
	if (s->plan.req.op == REQ_TASK)
		return kind_of_task(&s->plan.req);
	return s->plan.req.op == REQ_START ? KIND_START :
	    s->plan.req.op == REQ_MIGRATE ? KIND_MIGRATION : KIND_OTHER;
}

/* 0: any number. */
struct most {
	int host, cluster;
};

static struct most
most_of(const struct jobs_at *a, enum kind kind)
{
	const struct conf *conf = a->j->conf;
	uint32_t cluster = a->s->plan.req.cluster;
	const struct conf_cluster *c = cluster < conf->nclusters ?
	    &conf->clusters[cluster] : NULL;

	if (c != NULL && kind == KIND_START)
		return (struct most){ c->max_starts_per_host, c->max_starts };
	if (c != NULL && kind == KIND_MIGRATION)
		return (struct most){ c->max_migrations_per_host,
			c->max_migrations };
	return (struct most){ kind == KIND_FENCE ? 1 : JOBS_PER_HOST, 0 };
}

static bool
is_under_way(const struct job_step *s)
{
	/* The source has its copy until the end is seen. */
	return uses_place(s) || (s->state == STEP_SETTLING &&
	    s->plan.req.op == REQ_MIGRATE);
}

struct used {
	int from, to, cluster;
};

/* Of a host that is lost nobody knows for long what it still does: that holds up
 * nothing elsewhere, least of all what its VMs need now. */
static bool
is_on(const struct job_step *s, uint32_t host)
{
	const struct request *r = &s->plan.req;

	return r->host == host || (r->op == REQ_MIGRATE && r->to == host &&
	    s->state != STEP_UNHEARD);
}

static void
count(struct used *u, const struct request *r, const struct job_step *other)
{
	u->cluster += other->plan.req.cluster == r->cluster &&
	    other->state != STEP_UNHEARD;
	u->from += is_on(other, r->host);
	u->to += r->op == REQ_MIGRATE && is_on(other, r->to);
}

/* Each further backup store has places of its own: it may be slow, or hang. */
static bool
is_same_store(const struct request *a, const struct request *b)
{
	char own[TASK_VALUE], other[TASK_VALUE];

	return strcmp(STEP_NAME(own, a->body, backup.store),
	    STEP_NAME(other, b->body, backup.store)) == 0;
}

static bool
may_hold_place(const struct jobs_at *a)
{
	return is_under_way(a->s) || (a->s->plan.req.op == REQ_TASK &&
	    jobs_task_uses_place(a->n->job, a->i));
}

static bool
competes(const struct jobs_at *a, const struct jobs_at *b, enum kind kind)
{
	if (!may_hold_place(b) || kind_of(b->s) != kind)
		return false;
	if (kind != KIND_TASK && kind != KIND_VERIFY)
		return is_under_way(b->s);
	return jobs_task_uses_place(b->n->job, b->i) &&
	    is_same_store(&a->s->plan.req, &b->s->plan.req);
}

/* Whether a round or a backup has taken so long that others may pass it. */
static bool
is_slow(const struct job_step *s, enum kind kind, const struct jobs_turn *t)
{
	enum { ROUND_MS = 30000, BACKUP_MS = 15 * 60000 };
	struct mono from = mono_add_ms(s->since,
	    kind == KIND_ROUND ? ROUND_MS : BACKUP_MS);

	if (kind != KIND_ROUND && taskstep_of(&s->plan.req)->id != TASKSTEP_OPEN)
		return false;
	if (mono_reached(from, t->now))
		return true;
	mono_lower(t->deadline, from);
	return false;
}

/* A VM that was shut down for its backup has waited for its turn before. */
static bool
has_place(const struct jobs_at *a)
{
	return jobs_task_has_begun(a->n->job, a->i) ||
	    (taskstep_of(&a->s->plan.req)->id == TASKSTEP_OPEN && a->i > 0 &&
	    a->s[-1].plan.req.op == REQ_SHUTDOWN);
}

/* Whether a backup's snapshots on thick LVM fit beside those of the others. */
static bool
has_snapshot_space(const struct jobs_at *a)
{
	const struct request *r = &a->s->plan.req;
	char pool[TASK_VALUE], other[TASK_VALUE];
	int64_t kb;

	if (taskstep_of(r)->id != TASKSTEP_OPEN ||
	    STEP_NAME(pool, r->body, volume.pool)[0] == '\0')
		return true;
	kb = STEP_NUMBER(r->body, volume.needs_kb);
	for (size_t k = 0; k < a->j->n; k++) {
		const struct job *job = a->j->v[k]->job;

		for (size_t i = 0; i < job->nsteps; i++) {
			const struct request *o = &job->steps[i].plan.req;

			if (o->op == REQ_TASK && jobs_task_uses_place(job, i) &&
			    strcmp(STEP_NAME(other, o->body, volume.pool),
			    pool) == 0)
				kb += STEP_NUMBER(o->body, volume.needs_kb);
		}
	}
	return kb <= STEP_NUMBER(r->body, volume.room_kb);
}

static void
add_holder(struct jobs_holders *v, const struct jobs_at *a)
{
	uint32_t host = a->s->plan.req.host;

	if (host < a->j->conf->nhosts)
		*X_APPEND(v[host].v, v[host].n, v[host].cap) = *a;
}

struct jobs_holders *
jobs_holders_new(struct jobs *j)
{
	struct jobs_holders *v = x_calloc(j->conf->nhosts + 1, sizeof *v);

	for (size_t k = 0; k < j->n; k++)
		for (size_t i = 0; i < j->v[k]->job->nsteps; i++) {
			const struct jobs_at a = jobs_step_at(j, j->v[k], i);

			if (may_hold_place(&a))
				add_holder(v, &a);
		}
	return v;
}

void
jobs_holders_free(struct jobs_holders *v, const struct jobs *j)
{
	for (size_t i = 0; v != NULL && i < j->conf->nhosts; i++)
		x_free(v[i].v);
	x_free(v);
}

/* The places that the steps of one kind use. */
struct places {
	enum kind kind;
	struct used used, slow;
};

static void
count_place(struct places *p, const struct jobs_at *a, const struct jobs_at *b,
    const struct jobs_turn *t)
{
	if (b->s != a->s && competes(a, b, p->kind))
		count(is_slow(b->s, p->kind, t) ? &p->slow : &p->used,
		    &a->s->plan.req, b->s);
}

static bool
is_full(const struct places *p, const struct jobs_at *a)
{
	const struct most most = most_of(a, p->kind);
	const struct used *u = &p->used;

	/* Each backup has a borg, which needs memory. */
	if (p->kind == KIND_TASK && u->from + p->slow.from >= 2 * JOBS_PER_HOST)
		return true;
	return (most.cluster != 0 && u->cluster >= most.cluster) ||
	    (most.host != 0 && (u->from >= most.host || u->to >= most.host));
}

/* Whether the steps on its own host already leave it no place. That is why most
 * steps wait, and it takes no walk through all jobs. */
static bool
is_host_full(const struct jobs_at *a, enum kind kind, const struct jobs_turn *t)
{
	uint32_t host = a->s->plan.req.host;
	struct places p = { .kind = kind };

	for (size_t i = 0; host < a->j->conf->nhosts && i < t->holders[host].n; i++)
		count_place(&p, a, &t->holders[host].v[i], t);
	return is_full(&p, a);
}

bool
jobs_has_room(const struct jobs_at *a, const struct jobs_turn *t)
{
	enum kind kind = kind_of(a->s);
	bool is_placed = (kind == KIND_TASK || kind == KIND_VERIFY) && has_place(a);
	struct places p = { .kind = kind };

	if (!is_placed && is_host_full(a, kind, t))
		return false;
	if (!may_hold_place(a)) /* but it may in a moment */
		add_holder(t->holders, a);
	for (size_t k = 0; k < a->j->n; k++) {
		struct jobs_node *n = a->j->v[k];

		for (size_t i = 0; i < n->job->nsteps; i++) {
			const struct jobs_at b = jobs_step_at(a->j, n, i);

			if (b.s != a->s && is_in_the_way(a, &b))
				return false;
			count_place(&p, a, &b, t);
		}
	}
	return is_placed || (!is_full(&p, a) && has_snapshot_space(a));
}

/* Each round is a job of its own, so that a slow one holds up no other. */
#include "core/storage/replicator.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/jobs/purpose.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/pools/diskmove.h"
#include "core/pools/replicate.h"
#include "core/protect/replicaduty.h"
#include "core/storage/leftovers.h"

/* The VMs whose copies an open job works on, with their clusters. */
static struct nameindex
find_busy(const struct jobs *jobs)
{
	struct nameindex busy = { .buckets = NULL };
	char name[TASK_VALUE];

	for (size_t k = 0; k < jobs_count(jobs); k++) {
		const struct job *job = jobs_at(jobs, k);

		for (size_t i = 0; !job_over(job) && i < job->nsteps; i++) {
			const struct request *r = &job->steps[i].plan.req;

			if (replicate_vm_of(name, r))
				nameindex_add(&busy, name, r->cluster);
		}
	}
	return busy;
}

/* A VM's rounds run one after the other, and not beside a move or a failover.
 */
static bool
is_busy(const struct guard_io *io, const struct nameindex *busy,
    const struct vm *vm)
{
	size_t step;

	return nameindex_has(nameindex_find(busy, vm->name), vm->cluster) ||
	    jobs_of_vm(io->jobs, vm->cluster, &vm->uuid, vm->name, &step) !=
	    NULL;
}

/* Whether a move is filling that replica. No move outlasts a reboot there. */
static bool
is_moving_to(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct notice *n = replication_notice(m, NOTICE_MOVING, vm, host);

	return n != NULL &&
	    str_same(n->text, model_host(m, host)->facts.boot_id);
}

static int64_t
tried_ms(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct notice *n =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);

	if (n == NULL || notice_since_ms(m, notice_at_ms(n)) == INT64_MAX)
		return 0;
	return n->until_ms;
}

/* A host reports a new domain before its definition. */
static bool
awaits_definition(const struct model *m, const struct vm *vm)
{
	enum { REPORT_MS = 120000 };

	return vm->ncopies > 0 && def_of_vm(m, vm, vm->host) == NULL &&
	    mono_diff_ms(model_now(m), vm_main(vm)->first) < REPORT_MS;
}

/* Until a round has renewed the boot ID in the VM's record, the death of that
 * host would leave the VM's disks in doubt. One early attempt is made. */
static bool
is_due_after_boot(const struct model *m, const struct vm *vm,
    const struct hostcopy *own, uint32_t host)
{
	const struct notice *tried =
	    replication_notice(m, NOTICE_REPLICA_TRIED, vm, host);
	const struct host *peer = model_host(m, host), *h;

	/* A VM that is about to start must not wait for a round. */
	if (vm->ncopies == 0 &&
	    notice_find(m, NOTICE_WANTED, vm->cluster, vm->name) != NULL)
		return false;
	if (own == NULL || tried == NULL || peer->health != HOST_LIVE)
		return false;
	h = model_host(m, own->host);
	return h->facts.uptime_s >= 0 &&
	    notice_since_ms(m, notice_at_ms(tried)) / 1000 >
	    h->facts.uptime_s &&
	    !str_same(copyrecord_peer(&own->r, peer->name), h->facts.boot_id) &&
	    replicaduty_wants(m, vm, host);
}

typedef bool
is_due_fn(const struct model *m, const struct vm *vm, uint32_t host);

/* The host that has waited longest for a round; or MODEL_NONE. An unreachable
 * one counts, as its marks may be filling the source's pool. */
static uint32_t
next_target(const struct guard_io *io, const struct nameindex *busy,
    const struct vm *vm, is_due_fn *is_due)
{
	const struct model *m = io->model;
	uint32_t origin = devreach_origin(m, vm), next = MODEL_NONE;
	const struct hostcopy *own = copyindex_on(m, vm, origin);
	const struct hostfilter hosts = replicaduty_hosts(m, vm);

	/* After a move, the record on its host may not be reported yet. */
	if (vm->ncopies > 1 || current_awaited(m, vm) != MODEL_NONE ||
	    (own != NULL && own->r.role == COPYRECORD_REPLICA) ||
	    (origin < model_nhosts(m) &&
		model_host(m, origin)->health != HOST_LIVE))
		return MODEL_NONE;
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		bool back = model_host(m, i)->health == HOST_LIVE;

		if (!hostfilter_passes(&hosts, i) ||
		    (!back && current_successor(m, vm, i) != MODEL_NONE) ||
		    !(is_due(m, vm, i) || is_due_after_boot(m, vm, own, i)) ||
		    is_moving_to(m, vm, i))
			continue;
		if (next == MODEL_NONE ||
		    tried_ms(m, vm, i) < tried_ms(m, vm, next))
			next = i;
	}
	if (next == MODEL_NONE || is_busy(io, busy, vm) ||
	    notice_find(m, NOTICE_ROUNDS_POSTPONED, vm->cluster, vm->name) !=
		NULL ||
	    awaits_definition(m, vm))
		return MODEL_NONE;
	return next;
}

bool
replicator_is_due(const struct guard_io *io, uint32_t cluster)
{
	const struct model *m = io->model;
	struct nameindex busy = find_busy(io->jobs);
	bool due = false;

	for (size_t i = 0; !due && replicaduty_any(m) && i < model_nvms(m); i++)
		due = model_vm_at(m, i)->cluster == cluster &&
		    next_target(io, &busy, model_vm_at(m, i),
			replicaduty_is_due) != MODEL_NONE;
	nameindex_free(&busy);
	return due;
}

static void
note_tried(const struct guard_io *io, const struct replicate *r,
    const char *answer)
{
	char name[NOTICE_KEY];

	replication_name(name, model_host(io->model, r->to)->name, r->vm->name);
	io->notice(io->arg,
	    &(struct notice){ NOTICE_REPLICA_TRIED, r->vm->cluster, name,
		answer, model_wall_ms(io->model) + NOTICE_LASTING_MS });
}

static void
note_refusal(const struct guard_io *io, const struct replicate *r,
    const struct err *why)
{
	const char *host = model_host(io->model, r->to)->name;
	char text[NOTICE_TEXT];

	snprintf(text, sizeof text, "cannot replicate it to %.64s: %.300s",
	    host, why->msg);
	if (model_host(io->model, r->to)->health != HOST_LIVE)
		snprintf(text, sizeof text, REPLICADUTY_MISSED);
	note_tried(io, r, text);
}

/* Whether the plan could only fail as the last attempt did: its pool is still
 * full, and it has nothing to free. */
static bool
has_same_answer(const struct plan *p, const struct notice *tried)
{
	struct arena mem = { NULL };
	const struct replica_args a =
	    stepcodec_read(&mem, p->steps->req.body).replica;
	bool is_same = tried != NULL && a.cause[0] != '\0' &&
	    a.dropped.n == 0 && strstr(tried->text, a.cause) != NULL;

	arena_free(&mem);
	return is_same;
}

/* Plans one round. One that first sets outdated disks aside is no routine. */
static void
plan_attempt(struct plan *p, const struct guard_io *io,
    const struct replicate *r)
{
	const struct model *m = io->model;
	const struct notice *tried;
	char answer[NOTICE_TEXT];
	enum taskstep_id first;
	struct err err;

	replicaduty_note_attempt(m, r->vm, r->to,
	    &(struct notice_sink){ io->notice, io->arg });
	if (replicate_plan(p, r, m, &err) != 0)
		note_refusal(io, r, &err);
	if (p->n == 0)
		return;
	first = taskstep_of(&p->steps->req)->id;
	if (first != TASKSTEP_REPLICATE && first != TASKSTEP_REPLICA_DROP)
		return;
	purpose_set(p, REQUEST_FOR_ROUND);
	tried = replication_notice(m, NOTICE_REPLICA_TRIED, r->vm, r->to);
	if (has_same_answer(p, tried)) {
		snprintf(answer, sizeof answer, "%s", tried->text);
		note_tried(io, r, answer);
		plan_cut(p, 0);
	}
}

struct turn {
	struct replicate r;
	int64_t kb; /* of a first copy; else 0 */
	int64_t due_ms;
	size_t place; /* in the model */
};

/* Jobs get their places in this order: the most urgent round first, and the
 * smallest first copy. */
static int
by_urgency(const void *x, const void *y)
{
	const struct turn *a = x, *b = y;

	if (a->kb != b->kb)
		return a->kb < b->kb ? -1 : 1;
	if (a->due_ms != b->due_ms)
		return a->due_ms < b->due_ms ? -1 : 1;
	return (a->place > b->place) - (a->place < b->place);
}

static int64_t
first_copy_kb(const struct model *m, const struct vm *vm, uint32_t to)
{
	uint32_t from = devreach_origin(m, vm);

	if (from >= model_nhosts(m))
		from = vm->def_host;
	if (from >= model_nhosts(m) || replicaduty_time_ms(m, vm, to) != 0)
		return 0;
	return diskmove_kb(m, vm, from, MODEL_NONE);
}

/* v has room for every VM. Returns how many get a round. */
static size_t
queue_up(struct turn *v, const struct guard_io *io, uint32_t cluster)
{
	const struct model *m = io->model;
	struct nameindex busy = find_busy(io->jobs);
	size_t n = 0;

	for (size_t i = 0; i < model_nvms(m); i++) {
		const struct vm *vm = model_vm_at(m, i);
		uint32_t to = vm->cluster == cluster ?
		    next_target(io, &busy, vm, replicaduty_is_nearly_due) :
		    MODEL_NONE;

		if (to == MODEL_NONE)
			continue;
		v[n++] = (struct turn){ { vm, to, .scheduled = true },
			first_copy_kb(m, vm, to), replicaduty_due_ms(m, vm, to),
			i };
	}
	nameindex_free(&busy);
	qsort(v, n, sizeof *v, by_urgency);
	return n;
}

void
replicator_run(const struct guard_io *io, uint32_t cluster)
{
	const struct model *m = io->model;
	struct turn *queue = x_calloc(model_nvms(m) + 1, sizeof *queue);
	size_t n = queue_up(queue, io, cluster);
	struct nameindex begun = { .buckets = NULL }; /* for namesakes */
	bool first = true;

	for (const struct turn *t = queue; t < queue + n; t++) {
		struct plan p;

		if (nameindex_has(nameindex_find(&begun, t->r.vm->name),
			cluster))
			continue;
		plan_init(&p);
		p.seed = hash_more((uint64_t)model_wall_ms(m), &t->place,
		    sizeof t->place);
		plan_attempt(&p, io, &t->r);
		if (p.n > 0 && first)
			leftovers_add(&p, m);
		if (p.n > 0) {
			io->apply(io->arg, &p);
			nameindex_add(&begun, t->r.vm->name, cluster);
		}
		first &= p.n == 0;
		plan_free(&p);
	}
	nameindex_free(&begun);
	x_free(queue);
}

bool
replicator_is_pausing(const struct jobs *jobs, const struct vm *vm,
    int64_t wall_ms)
{
	enum { REPORT_MS = 5000 };
	char name[TASK_VALUE];

	for (size_t i = 0; i < jobs_count(jobs); i++) {
		const struct job *job = jobs_at(jobs, i);

		if (purpose_of(job) == REQUEST_FOR_ROUND &&
		    job->steps->began_ms != 0 &&
		    (!job_over(job) || wall_ms - job->ended_ms < REPORT_MS) &&
		    job->steps->plan.req.cluster == vm->cluster &&
		    STEP_HAS(job->steps->plan.req.body, snap.pause) &&
		    replicate_vm_of(name, &job->steps->plan.req) &&
		    strcmp(name, vm->name) == 0)
			return true;
	}
	return false;
}

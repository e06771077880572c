/* Ends each way back in time with a round. It finds the ways back in the
 * finished plan, so that no command can forget that.
 *
 * The records change once the last disk is replaced. Before, a failure takes
 * the task back, and a round that begins would still send the old disks. The
 * VM's start waits for none of these steps. */
#include "core/pools/rejection.h"

#include <string.h>

#include "core/base/str.h"
#include "core/model/defdiff.h"
#include "core/pools/copies.h"
#include "core/pools/replicate.h"
#include "core/protect/replicaduty.h"
#include "core/xen/defread.h"

struct way_back {
	struct plan *p;
	const struct model *m;
	const struct vm *vm;
	struct stepargs args;
	struct arena mem;
	/* Steps: the last that replaces a disk, the last of its task, and the
	 * number of those that the plan came with. */
	uint32_t switched, done, own;
	struct buf *told;
};

/* Reads the task that ends with the step `done`. False: it is no way back. */
static bool
read_task(struct way_back *w)
{
	const struct step *steps = w->p->steps;
	const struct request *last = &steps[w->done].req;

	for (w->switched = w->done;
	     !taskstep_of(&steps[w->switched].req)->replaces_disk;
	     w->switched--)
		if (w->switched == 0 ||
		    !task_is_same(&steps[w->switched - 1].req, last))
			return false;
	w->args = stepcodec_read(&w->mem, steps[w->switched].req.body);
	w->vm = model_find_vm(w->m, last->cluster, &(struct uuid){ { 0 } },
	    w->args.about);
	return w->args.rewinds[0] != '\0' && w->vm != NULL;
}

static uint32_t
add_record(const struct way_back *w, uint32_t host, const char *what)
{
	const char *point = w->args.rewinds_to;
	struct task t;
	uint32_t step;

	task_init(&t, w->p, model_conf(w->m), host);
	STEP_PUT(&t.args, .vm = w->vm->name, .rewinds = w->args.rewinds,
	    .rewinds_to = point[0] != '\0' ? point : NULL);
	copies_put_uuid(&t.args, w->m, w->vm);
	task_step(&t, TASK_FINISH, TASKSTEP_COPY_REJECT, "record that %s %s",
	    w->vm->name, what);
	step = task_add(w->p, &t, "%s", t.steps[0].text);
	plan_after(w->p, step, w->switched);
	return step;
}

/* Lets the step wait until the plan's own later steps are over: only the tasks,
 * which may write the same record, or all. */
static void
wait_for_rest(const struct way_back *w, uint32_t step, bool all)
{
	for (uint32_t i = w->switched + 1; i < w->own; i++)
		if (all || w->p->steps[i].req.op == REQ_TASK)
			plan_behind(w->p, step, i);
}

/* The definition that the plan gives the VM on that host; or NULL. */
static const struct def *
new_definition(struct way_back *w, uint32_t host)
{
	const struct def *old = def_of_vm(w->m, w->vm, host);

	for (uint32_t i = w->done; old != NULL && i < w->own; i++) {
		const struct request *r = &w->p->steps[i].req;
		struct def *d;

		if (r->op != REQ_DEF_WRITE || r->host != host ||
		    !str_same(r->arg, old->path))
			continue;
		d = arena_alloc(&w->mem, sizeof *d);
		if (!def_read(d, &w->mem, r->body, strlen(r->body)))
			return NULL;
		d->path = old->path;
		return d;
	}
	return NULL;
}

static int
plan_round(struct way_back *w, uint32_t to, struct err *err)
{
	const struct replicate r = { w->vm, to, .follows = true,
		.def = new_definition(w, replicaduty_source(w->m, w->vm)) };
	const struct host *h = model_host(w->m, to);
	const size_t first = w->p->n;

	if (h->health != HOST_LIVE)
		return err_set(err, ERR_UNREACHABLE, "%s is unreachable",
		    h->name);
	if (replicate_plan(w->p, &r, w->m, err) != 0)
		return -1;
	/* Such a plan only frees space. */
	if (taskstep_of(&w->p->steps[first].req)->id != TASKSTEP_REPLICATE)
		return err_set(err, ERR_REFUSED, "its pool is over 90 %% full");
	return 0;
}

static void
add_round(struct way_back *w, uint32_t to)
{
	const uint32_t first = (uint32_t)w->p->n;
	struct err why;

	if (plan_round(w, to, &why) != 0) {
		plan_cut(w->p, first);
		buf_printf(w->told,
		    "Its replica on %s cannot be updated now: %s. No failover "
		    "uses that replica until its next round.\n",
		    model_host(w->m, to)->name, why.msg);
		return;
	}
	plan_after(w->p, first, w->done);
	wait_for_rest(w, first, true);
	for (uint32_t i = w->own; i < first; i++)
		plan_behind(w->p, first, i);
}

/* Whether the host has a replica, or may have one and is away. */
static bool
has_replica(const struct way_back *w, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(w->m, w->vm, host);

	if (model_host(w->m, host)->cluster != w->vm->cluster ||
	    host == replicaduty_source(w->m, w->vm))
		return false;
	if (c != NULL)
		return c->r.role == COPYRECORD_REPLICA;
	return replicaduty_time_ms(w->m, w->vm, host) != 0 ||
	    current_absent_peer(w->m, w->vm) == host;
}

static void
add_ending(struct way_back *w)
{
	const uint32_t own = replicaduty_source(w->m, w->vm);
	const uint32_t nhosts = (uint32_t)model_nhosts(w->m);
	bool any = false;

	for (uint32_t i = 0; i < nhosts; i++) {
		if (!has_replica(w, i))
			continue;
		any = true;
		if (copyindex_is_known(w->m, i))
			add_record(w, i, "has rejected this replica");
	}
	if (any && copyindex_on(w->m, w->vm, own) != NULL)
		wait_for_rest(w, add_record(w, own, "has gone back in time"),
		    false);
	for (uint32_t i = 0; i < nhosts; i++)
		if (has_replica(w, i))
			add_round(w, i);
}

void
rejection_plan(struct plan *p, struct buf *told, const struct model *m)
{
	const uint32_t own = (uint32_t)p->n;

	for (uint32_t i = 0; i < own; i++) {
		struct way_back w = { p, m, .done = i, .own = own,
			.told = told };

		if (p->steps[i].req.op != REQ_TASK ||
		    (i + 1 < own &&
			task_is_same(&p->steps[i].req, &p->steps[i + 1].req)))
			continue;
		if (read_task(&w))
			add_ending(&w);
		arena_free(&w.mem);
	}
	for (size_t i = own; i < p->n; i++)
		p->steps[i].req.flags |= REQUEST_OPTIONAL;
}

/* Each move is an action, and an action's steps wait for those of the moves that
 * must be done before it. VMs of a later tier are started when those of the tier
 * before are ready, or it is known that they are not. */
#include "core/planner/reorg_plan.h"

#include <string.h>

#include "core/actions/comeback.h"
#include "core/actions/readygate.h"
#include "core/base/mem.h"
#include "core/commands/taskstep.h"
#include "core/model/defdiff.h"
#include "core/model/move_window.h"

/* The steps of one move: [from, to) of the plan. */
struct part {
	uint32_t from, to;
};

static const struct move *
earlier_move(const struct reorg *r, size_t move)
{
	const struct move *m = &r->v[move];

	for (size_t i = 0; i < m->nafter; i++)
		if (r->v[m->after[i]].vm == m->vm)
			return &r->v[m->after[i]];
	return NULL;
}

void
reorg_action(struct action *a, const struct reorg *r, size_t move,
    const struct fleet *f, bool sworn)
{
	static const enum action_kind kinds[] = {
		[MOVE_START] = ACTION_START, [MOVE_STOP] = ACTION_SHUTDOWN,
		[MOVE_LIVE] = ACTION_MIGRATE, [MOVE_COLD] = ACTION_MOVE,
	};
	const struct move *m = &r->v[move];

	action_init(a, kinds[m->kind], f->vms[m->vm].id);
	a->sworn = a->dead = sworn;
	a->later = m->nafter > 0;
	a->with_disks = f->with_disks;
	if (m->kind == MOVE_START)
		a->host = f->hosts[m->to].id;
	else if (m->kind != MOVE_STOP)
		a->to = f->hosts[m->to].id;
	if (m->kind != MOVE_START && earlier_move(r, move) != NULL)
		a->host = f->hosts[m->from].id;
}

static bool
waits_within(const struct plan *p, uint32_t step, const struct part *part)
{
	for (size_t i = 0; i < p->steps[step].nafter; i++)
		if (p->steps[step].after[i] >= part->from)
			return true;
	return false;
}

/* What others come behind is no end either: they do not need it done. */
static bool
is_last(const struct plan *p, uint32_t step, const struct part *part)
{
	for (uint32_t i = step + 1; i < part->to; i++) {
		const struct step *s = &p->steps[i];

		for (size_t k = 0; k < s->nafter; k++)
			if (s->after[k] == step)
				return false;
		for (size_t k = 0; k < s->nbehind; k++)
			if (s->behind[k] == step)
				return false;
	}
	return true;
}

typedef void link_steps(struct plan *p, uint32_t step, uint32_t before);

/* Everything of `part` waits for that step. */
static void
link_part(struct plan *p, const struct part *part, uint32_t before,
    link_steps *link)
{
	for (uint32_t i = part->from; i < part->to; i++)
		if (!waits_within(p, i, part))
			link(p, i, before);
}

/* The same for everything of `before`. */
static void
link_parts(struct plan *p, const struct part *part, const struct part *before,
    link_steps *link)
{
	for (uint32_t k = before->from; k < before->to; k++)
		if (is_last(p, k, before))
			link_part(p, part, k, link);
}

/* --- Tiers ------------------------------------------------------------------- */

/* Starts are in the order of their tiers. Who starts later waits for those of the
 * tier before, and they for those before them. */
struct tiers {
	struct plan *p;
	const struct reorg *r;
	const struct fleet *f;
	const struct model *m;
	struct part *parts;  /* by move */
	bool *awaited;       /* by move: a step waits until it is ready */
	int order, before;   /* of the tier at hand, and of the one before; -1 */
	struct part gates[2]; /* those steps, of the one before; [1]: that must
	                       * end well */
};

static bool
is_of_tier(const struct tiers *t, size_t move, int order)
{
	const struct move *m = &t->r->v[move];

	return m->kind == MOVE_START && t->f->vms[m->vm].order == order;
}

/* Whether it must be ready: nobody else keeps later ones from being started. */
static link_steps *const links[2] = { plan_behind, plan_after };

static void
await(struct tiers *t, struct readygate *gate, size_t move)
{
	const struct fleet_vm *x = &t->f->vms[t->r->v[move].vm];

	readygate_add(gate, model_vm(t->m, x->id), x->ready, x->ready_s);
	for (uint32_t k = t->parts[move].from; k < t->parts[move].to; k++)
		if (is_last(t->p, k, &t->parts[move]))
			plan_behind(t->p, gate->step, k);
	t->awaited[move] = true;
}

/* All on that move's host that matter as much are waited for by one command. */
static void
add_gate(struct tiers *t, size_t first)
{
	const struct move *m = &t->r->v[first];
	bool must = t->f->vms[m->vm].ready_must;
	struct readygate gate;

	readygate_begin(&gate, t->p, t->f->hosts[m->to].id);
	for (size_t i = first; i < t->r->n; i++)
		if (is_of_tier(t, i, t->order) && t->r->v[i].gate &&
		    t->r->v[i].to == m->to &&
		    t->f->vms[t->r->v[i].vm].ready_must == must)
			await(t, &gate, i);
	readygate_end(&gate);
}

/* The first start of a later tier is move n: all before it are there. */
static void
end_tier(struct tiers *t, size_t n)
{
	for (int must = 0; must < 2; must++) {
		t->gates[must].from = (uint32_t)t->p->n;
		for (size_t i = 0; i < n; i++)
			if (is_of_tier(t, i, t->order) && t->r->v[i].gate &&
			    t->f->vms[t->r->v[i].vm].ready_must == must &&
			    !t->awaited[i])
				add_gate(t, i);
		t->gates[must].to = (uint32_t)t->p->n;
	}
	t->before = t->order;
}

static void
begin_start(struct tiers *t, size_t move)
{
	int order = t->f->vms[t->r->v[move].vm].order;

	if (t->order >= 0 && order > t->order)
		end_tier(t, move);
	t->order = order;
}

static void
link_tier(struct tiers *t, size_t move)
{
	const struct part *part = &t->parts[move];

	if (t->before < 0)
		return;
	for (int must = 0; must < 2; must++)
		for (uint32_t k = t->gates[must].from; k < t->gates[must].to;
		    k++)
			link_part(t->p, part, k, links[must]);
	for (size_t i = 0; i < move; i++)
		if (is_of_tier(t, i, t->before) && !t->awaited[i])
			link_parts(t->p, part, &t->parts[i], links[
			    t->f->vms[t->r->v[i].vm].ready_must]);
}

/* The move's estimate has the copy of its disks, which is a step of its own. That
 * step has next to nothing to do if the target has a replica. */
static void
share_time(struct plan *p, const struct part *part, const struct move *m,
    const struct fleet *f)
{
	int64_t all_ms = m->end_ms - m->begin_ms;
	int64_t copy_ms = f->vms[m->vm].copy_kb * 1000 /
	    (f->rate_kb_s > 0 ? f->rate_kb_s : 1);

	for (uint32_t i = part->from; i < part->to; i++) {
		struct step *s = &p->steps[i];

		if (s->req.op == REQ_MIGRATE)
			s->ms = all_ms > copy_ms ? all_ms - copy_ms : all_ms;
		else if (taskstep_of(&s->req)->id == TASKSTEP_PRECOPY)
			s->ms = copy_ms + 1;
	}
}

static void
say_why(struct plan *p, const struct part *part, const struct move *m,
    const struct fleet *f)
{
	char why[400];

	reorg_move_why(why, sizeof why, m, f);
	for (uint32_t i = part->from; i < part->to; i++)
		if (p->steps[i].why == NULL)
			p->steps[i].why = x_strdup(why);
}

/* What takes a VM from where it runs is only done while its window is open: now, and
 * when its turn comes. Who was taken away is started at any time. */
static int
mark_no_need(struct plan *p, const struct part *part, const struct model *m,
    struct err *err)
{
	for (uint32_t i = part->from; i < part->to; i++) {
		struct request *r = &p->steps[i].req;

		if (r->op != REQ_MIGRATE && r->op != REQ_SHUTDOWN)
			continue;
		r->flags |= REQUEST_NO_NEED;
		if (move_window_check(m, r, err) != 0)
			return -1;
	}
	return 0;
}

bool
reorg_wants_oath(const struct reorg_want *want, uint32_t host,
    const struct fleet *f, const struct model *m)
{
	const struct host *h = model_host(m, f->hosts[host].id);

	return reorg_names_host(want, host) || ((h->health == HOST_DOWN ||
	    h->health == HOST_STALE) && !host_rests_empty(h));
}

/* What can be done about it. One that has only just been asked, or lacks a key,
 * is most likely alive: of those nobody is to swear anything. */
static int
refuse_silent(const struct host *h, struct err *err)
{
	if (h->health == HOST_WAITING)
		return err_set(err, ERR_REFUSED, "%.64s has not answered yet: "
		    "wait until it does, or is known to be down, and try "
		    "again", h->name);
	if (h->health == HOST_REFUSED)
		return err_set(err, ERR_REFUSED, "%.64s refuses the login "
		    "(%.150s) and may run any VM: fix that, then try again",
		    h->name, h->reason != NULL ? h->reason : "its key");
	return err_set(err, ERR_REFUSED, "%.64s is also unreachable (%s): "
	    "bring it back, or confirm that it is down too", h->name,
	    host_health_name(h->health));
}

static int
check_oath(const struct reorg_want *sworn, const struct fleet *f,
    const struct model *m, struct err *err)
{
	for (uint32_t i = 0; i < f->nhosts; i++) {
		const struct host *h = model_host(m, f->hosts[i].id);
		bool meant = reorg_names_host(sworn, i);

		if (meant && h->health == HOST_LIVE)
			return err_set(err, ERR_REFUSED, "%.64s is live and "
			    "cannot be confirmed down", h->name);
		if (!meant && h->health != HOST_LIVE && !host_rests_empty(h))
			return refuse_silent(h, err);
	}
	return 0;
}

/* Who asks what becomes of a host's VMs when it dies gets a plan that is not
 * for now. */
static int
check_dead(const struct reorg *r, const struct fleet *f, const struct model *m,
    struct err *err)
{
	for (size_t i = 0; r->goal == REORG_DOWN && i < r->n; i++) {
		uint32_t at = f->vms[r->v[i].vm].at;

		if (r->v[i].why == WHY_DEAD && at != FLEET_NONE &&
		    model_host(m, f->hosts[at].id)->health == HOST_LIVE)
			return err_set(err, ERR_REFUSED, "%.64s is live: there "
			    "is nothing to fail over; to empty it, plan its "
			    "maintenance", f->hosts[at].name);
	}
	return 0;
}

/* A VM that makes room for a maintenance is to start again after it. */
static int
check_return(const struct vm *vm, const struct model *m, struct err *err)
{
	return def_of_vm(m, vm, vm->host) == NULL ? 0 :
	    comeback_check(m, vm, vm->host, COMEBACK_AS_IT_RAN, err);
}

int
reorg_plan(struct plan *p, const struct reorg *r, const struct fleet *f,
    const struct model *m, const struct probes *probes,
    const struct reorg_want *sworn, uint32_t *stuck, struct err *err)
{
	struct tiers t = { .p = p, .r = r, .f = f, .m = m, .order = -1,
		.before = -1 };
	struct part *parts;
	int rc = 0;

	if (stuck != NULL)
		*stuck = MODEL_NONE;
	if ((sworn != NULL && check_oath(sworn, f, m, err) != 0) ||
	    check_dead(r, f, m, err) != 0)
		return -1;
	t.parts = parts = x_calloc(r->n + 1, sizeof *parts);
	t.awaited = x_calloc(r->n + 1, sizeof *t.awaited);
	for (size_t i = 0; i < r->n && rc == 0; i++) {
		bool starts = r->v[i].kind == MOVE_START;
		struct action a;

		reorg_action(&a, r, i, f, sworn != NULL);
		a.probes = probes;
		if (starts)
			begin_start(&t, i);
		parts[i].from = (uint32_t)p->n;
		rc = action_plan(p, &a, m, err);
		parts[i].to = (uint32_t)p->n;
		if (rc == 0 && r->goal == REORG_EVACUATE && r->v[i].kind == MOVE_STOP)
			rc = check_return(model_vm(m, a.vm), m, err);
		if (rc == 0 && !reorg_is_need(r->goal) &&
		    !f->vms[r->v[i].vm].asked)
			rc = mark_no_need(p, &parts[i], m, err);
		if (rc != 0 && stuck != NULL)
			*stuck = a.vm;
		if (rc != 0)
			break;
		say_why(p, &parts[i], &r->v[i], f);
		share_time(p, &parts[i], &r->v[i], f);
		for (size_t k = 0; k < r->v[i].nafter; k++)
			link_parts(p, &parts[i], &parts[r->v[i].after[k]],
			    plan_after);
		if (starts)
			link_tier(&t, i);
	}
	p->ms = r->ms;
	x_free(parts);
	x_free(t.awaited);
	return rc;
}

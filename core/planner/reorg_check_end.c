/* Whether what a plan says of its outcome is true: the room that is left on each
 * host, the VMs that are not where they should be, and what it costs. */
#include <string.h>

#include "core/base/mem.h"
#include "core/planner/reorg_check_priv.h"

/* --- Cost --------------------------------------------------------------------- */

/* Where it is the VM must leave, for the goal's sake. */
static bool
drained(const struct replay *p, uint32_t host)
{
	return p->want->goal == REORG_EVACUATE && p->named[host];
}

/* Nobody minds a VM that did not run and that the goal is not about. */
static bool
missing(const struct replay *p, uint32_t vm)
{
	return (p->first[vm] != FLEET_NONE || p->about[vm]) &&
	    (p->at[vm] == FLEET_NONE || drained(p, p->at[vm]));
}

static bool
astray(const struct replay *p, uint32_t vm)
{
	uint32_t home = fleet_home(&p->f->vms[vm]);

	return p->want->goal == REORG_RETURN && p->at[vm] != FLEET_NONE &&
	    home != FLEET_NONE && p->named[home] && p->at[vm] != home;
}

static uint32_t
pairs_broken(const struct replay *p, const struct fleet_group *g)
{
	uint32_t n = 0;

	for (size_t i = 0; i < g->n; i++)
		for (size_t k = i + 1; k < g->n; k++) {
			uint32_t a = p->at[g->vms[i]], b = p->at[g->vms[k]];

			n += a != FLEET_NONE && b != FLEET_NONE &&
			    (a == b) == g->apart;
		}
	return n;
}

static int64_t
uneven(const struct replay *p, uint32_t host)
{
	const struct fleet_host *h = &p->f->hosts[host];
	int64_t used = (h->mem_kb - p->free_kb[host]) / 1024;
	int64_t mib = h->mem_kb / 1024;
	int64_t vcpus = replay_vcpus(h) - p->free_vcpus[host];

	if (!p->takes[host])
		return 0;
	return (mib > 0 ? used * used / mib : 0) +
	    (h->cpus > 0 ? 256 * vcpus * vcpus / h->cpus : 0);
}

static void
count_moves(const struct replay *p, struct reorg_cost *c)
{
	bool *broken = x_calloc(p->f->nvms, sizeof *broken);

	for (size_t i = 0; i < p->r->n; i++) {
		const struct move *v = &p->r->v[i];

		if (p->first[v->vm] == FLEET_NONE)
			continue;
		if (v->kind == MOVE_STOP || v->kind == MOVE_COLD)
			broken[v->vm] = true;
		c->moves += v->to != FLEET_NONE &&
		    v->to != (v->from != FLEET_NONE ? v->from :
		    p->r->v[p->prev[i]].from);
	}
	for (size_t i = 0; i < p->f->nvms; i++)
		c->interrupted += broken[i];
	x_free(broken);
}

static void
count(const struct replay *p, struct reorg_cost *c)
{
	const struct fleet *f = p->f;

	*c = (struct reorg_cost){ .moves = 0 };
	count_moves(p, c);
	for (uint32_t i = 0; i < f->nvms; i++) {
		c->missing[f->vms[i].priority] += missing(p, i);
		c->astray[f->vms[i].priority] += astray(p, i);
		if (p->at[i] != FLEET_NONE)
			c->soft += fleet_rank(&f->vms[i], p->at[i]);
	}
	for (size_t i = 0; i < f->ngroups; i++)
		if (!f->groups[i].hard)
			c->soft += pairs_broken(p, &f->groups[i]);
	for (uint32_t i = 0; i < f->nhosts; i++)
		c->uneven += uneven(p, i);
}

static int
check_cost(const struct replay *p)
{
	const struct reorg_cost *said = &p->r->cost;
	struct reorg_cost c;

	count(p, &c);
	for (int i = 0; i < 10; i++) {
		if (c.missing[i] != said->missing[i])
			return err_set(p->err, ERR_REFUSED, "the plan claims "
			    "that %lu VMs of priority %d will not run, but it "
			    "is %lu", (unsigned long)said->missing[i], i,
			    (unsigned long)c.missing[i]);
		if (c.astray[i] != said->astray[i])
			return err_set(p->err, ERR_REFUSED, "the plan claims "
			    "that %lu VMs of priority %d will not be at home, "
			    "but it is %lu", (unsigned long)said->astray[i], i,
			    (unsigned long)c.astray[i]);
	}
#define SAME(member, words) \
	if (c.member != said->member) \
		return err_set(p->err, ERR_REFUSED, "the plan claims " \
		    "that " words \
		    " %lld, but it is %lld", (long long)said->member, \
		    (long long)c.member)
	SAME(interrupted, "the number of VMs that are interrupted is");
	SAME(moves, "the number of moves is");
	SAME(soft, "the sum of soft rules broken is");
	SAME(uneven, "its imbalance is");
#undef SAME
	return 0;
}

/* --- What is left ------------------------------------------------------------- */

/* Whether it could have been brought there. */
static bool
may_go(const struct replay *p, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &p->f->vms[vm];
	uint32_t ran = p->first[vm];

	return p->takes[host] && fleet_allows(v, host) &&
	    p->at[vm] != host && (ran == FLEET_NONE || v->cold ||
	    replay_live(p->f, vm, ran, host));
}

/* Most that any host has free which the VM may go to; -1: there is no host. */
static int64_t
roomiest(const struct replay *p, uint32_t vm, const int64_t *free)
{
	int64_t most = -1;

	for (uint32_t i = 0; i < p->f->nhosts; i++) {
		int64_t kb = free[i] > 0 ? free[i] : 0;

		if (may_go(p, vm, i) && kb > most)
			most = kb;
	}
	return most;
}

static bool
reason_holds(const struct replay *p, const struct left *l)
{
	const struct fleet *f = p->f;
	const struct fleet_vm *vm = &f->vms[l->vm];
	const struct move *v;
	int64_t kb;

	switch (l->why) {
	case LEFT_MEMORY:
		kb = l->home ? p->free_kb[vm->prefer[0]] :
		    roomiest(p, l->vm, p->free_kb);
		return l->host < f->nhosts && l->number == (kb > 0 ? kb : 0) &&
		    l->need_kb == replay_needs_kb(p, l->vm, l->host) &&
		    l->number < l->need_kb;
	case LEFT_VCPUS:
		return l->host < f->nhosts && may_go(p, l->vm, l->host) &&
		    l->number == p->free_vcpus[l->host] &&
		    l->number < vm->vcpus;
	case LEFT_HOSTS:
		return l->home ? !may_go(p, l->vm, vm->prefer[0]) : roomiest(p, l->vm, p->free_kb) < 0;
	case LEFT_GROUP:
		return l->group < f->ngroups && f->groups[l->group].hard;
	case LEFT_NEVER:
		return !vm->live && !vm->cold;
	case LEFT_KIND:
		return vm->live && !vm->cold;
	case LEFT_REFUSED:
		return l->host < f->nhosts && !may_go(p, l->vm, l->host) &&
		    fleet_refusal(vm, l->host) != NULL;
	case LEFT_SACRIFICED:
		if (p->last[l->vm] == FLEET_NONE)
			return false;
		v = &p->r->v[p->last[l->vm]];
		return v->kind == MOVE_STOP && v->whom == l->whom;
	case LEFT_ORDER:
		return l->host < f->nhosts && may_go(p, l->vm, l->host) &&
		    replay_needs_kb(p, l->vm, l->host) <=
		    p->free_kb[l->host];
	case LEFT_OMITTED:
		return false; /* no planner omits anybody */
	case LEFT_LATER:
		return vm->not_before != NULL && !reorg_is_need(p->want->goal);
	}
	return false;
}

/* By priority, then name, which is by number in a sealed fleet. */
static int
check_left(const struct replay *p)
{
	const struct fleet_vm *vms = p->f->vms;
	bool *told = x_calloc(p->f->nvms, sizeof *told);
	int rc = 0;

	for (size_t i = 0; i < p->r->nleft && rc == 0; i++) {
		const struct left *l = &p->r->left[i], *last = l - 1;

		if (l->vm >= p->f->nvms || told[l->vm] || (i > 0 &&
		    (vms[l->vm].priority < vms[last->vm].priority ||
		    (vms[l->vm].priority == vms[last->vm].priority &&
		    l->vm < last->vm))))
			rc = err_set(p->err, ERR_REFUSED, "the plan's list of "
			    "what is left is not in order");
		else if (!missing(p, l->vm) && !astray(p, l->vm) &&
		    (l->why != LEFT_LATER || p->want->goal != REORG_BALANCE))
			rc = err_set(p->err, ERR_REFUSED, "the plan claims "
			    "that %s is left, and it is not", vms[l->vm].name);
		else if (!reason_holds(p, l))
			rc = err_set(p->err, ERR_REFUSED, "the plan's reason "
			    "why %s is left is not true", vms[l->vm].name);
		else
			told[l->vm] = true;
	}
	for (uint32_t i = 0; i < p->f->nvms && rc == 0; i++)
		if (!told[i] && (missing(p, i) || astray(p, i)))
			rc = err_set(p->err, ERR_REFUSED, "the plan does not "
			    "say that %s is left", vms[i].name);
	x_free(told);
	return rc;
}

/* --- Room --------------------------------------------------------------------- */

static int
check_room(const struct replay *p)
{
	const struct fleet *f = p->f;
	int64_t *free = x_calloc(f->nhosts, sizeof *free);
	char step[REPLAY_STEP];
	int rc = 0;

	memcpy(free, p->free_kb, f->nhosts * sizeof *free);
	for (size_t i = p->r->n; i-- > 0 && rc == 0;) {
		const struct move *v = &p->r->v[i];

		if (v->to != FLEET_NONE && v->room_kb != free[v->to])
			rc = err_set(p->err, ERR_REFUSED, "the plan's %s "
			    "claims that %lld KiB are free there then, but it "
			    "is %lld",
			    replay_step(step, p, i),
			    (long long)v->room_kb, (long long)free[v->to]);
		if (v->to != FLEET_NONE)
			free[v->to] += replay_kb(p, v->vm, (uint32_t)i);
		if (v->from != FLEET_NONE)
			free[v->from] -= replay_kb(p, v->vm, p->prev[i]);
	}
	x_free(free);
	return rc;
}

int
replay_claims(struct replay *p)
{
	return check_room(p) == 0 && check_left(p) == 0 && check_cost(p) == 0 ?
	    0 : -1;
}

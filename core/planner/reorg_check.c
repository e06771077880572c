/* The checker's first part: each move taken by itself, in the order of the list.
 * Whether `after` keeps apart what must not overlap is for reorg_check_room.c,
 * what the plan says of its outcome for reorg_check_end.c. */
#include "core/planner/reorg_check.h"

#include <stdio.h>

#include "core/base/format.h"
#include "core/planner/reorg_check_priv.h"

const char *
replay_step(char out[REPLAY_STEP], const struct replay *p, size_t move)
{
	const struct move *v = &p->r->v[move];
	const struct fleet *f = p->f;

	if (v->to != FLEET_NONE)
		snprintf(out, REPLAY_STEP, "step %zu (%s to %s)", move + 1,
		    f->vms[v->vm].name, f->hosts[v->to].name);
	else
		snprintf(out, REPLAY_STEP, "step %zu (stop %s)", move + 1,
		    f->vms[v->vm].name);
	return out;
}

/* Goes on with the walk at hand. */
static void
walk_back(struct replay *p, uint32_t move)
{
	size_t n = 0;

	p->stack[n++] = move;
	while (n > 0) {
		const struct move *v = &p->r->v[p->stack[--n]];

		for (size_t i = 0; i < v->nafter; i++) {
			if (p->seen[v->after[i]] == p->walk)
				continue;
			p->seen[v->after[i]] = p->walk;
			p->stack[n++] = v->after[i];
		}
	}
}

void
replay_walk(struct replay *p, uint32_t move)
{
	p->walk++;
	walk_back(p, move);
}

/* --- One move --------------------------------------------------------------- */

__attribute__((format(printf, 3, 4)))
static int
wrong(const struct replay *p, size_t move, const char *fmt, ...)
{
	char step[REPLAY_STEP], why[256];

	FORMAT_ARGS(why, fmt);
	return err_set(p->err, ERR_REFUSED, "the plan's %s %s",
	    replay_step(step, p, move), why);
}

/* Before anything of it is used as an index. */
static int
check_form(const struct replay *p, size_t i)
{
	const struct move *v = &p->r->v[i];
	const struct fleet *f = p->f;
	bool starts = v->kind == MOVE_START, stops = v->kind == MOVE_STOP;

	if (v->vm >= f->nvms || (unsigned)v->kind > MOVE_COLD ||
	    (v->from >= f->nhosts && v->from != FLEET_NONE) ||
	    (v->to >= f->nhosts && v->to != FLEET_NONE) ||
	    (v->whom >= f->nvms && v->whom != FLEET_NONE) ||
	    (v->from == FLEET_NONE) != starts || (v->to == FLEET_NONE) != stops)
		return err_set(p->err, ERR_REFUSED,
		    "step %zu of the plan is invalid", i + 1);
	for (size_t k = 0; k < v->nafter; k++)
		if (v->after[k] >= i)
			return wrong(p, i, "waits for step %lu, which is not "
			    "before it", (unsigned long)v->after[k] + 1);
	return 0;
}

static int
check_where(struct replay *p, size_t i)
{
	const struct move *v = &p->r->v[i];
	const struct fleet *f = p->f;
	const char *name = f->vms[v->vm].name;

	if (v->from != p->at[v->vm])
		return v->from == FLEET_NONE ? wrong(p, i,
		    "starts %s, which runs on %s", name,
		    f->hosts[p->at[v->vm]].name) :
		    wrong(p, i, "takes %s from %s, where it does not run",
		    name, f->hosts[v->from].name);
	if (p->last[v->vm] != FLEET_NONE) {
		replay_walk(p, (uint32_t)i);
		if (!replay_before(p, p->last[v->vm]))
			return wrong(p, i, "does not wait for step %lu, which "
			    "is about %s too", (unsigned long)p->last[v->vm] +
			    1, name);
	}
	if (v->to == FLEET_NONE)
		return 0;
	if (v->to == v->from)
		return wrong(p, i, "has no effect: %s is already there", name);
	if (!p->takes[v->to])
		return wrong(p, i, "targets a host that accepts no VMs");
	if (!fleet_allows(&f->vms[v->vm], v->to))
		return wrong(p, i, "targets a host that %s may not run on",
		    name);
	return 0;
}

/* Nobody is interrupted so that others feel at home or hosts are more even. */
static int
check_interrupts(const struct replay *p, size_t i)
{
	const struct move *v = &p->r->v[i];

	if ((p->want->goal != REORG_RETURN && p->want->goal != REORG_BALANCE) ||
	    (p->about[v->vm] && p->f->vms[v->vm].cold))
		return 0;
	return wrong(p, i, "interrupts a VM without an urgent reason");
}

static int
check_kind(const struct replay *p, size_t i)
{
	const struct move *v = &p->r->v[i];
	const struct fleet *f = p->f;
	const struct fleet_vm *vm = &f->vms[v->vm];
	const struct fleet_refusal *no = fleet_refusal(vm, v->to);

	switch (v->kind) {
	case MOVE_START:
		if (p->first[v->vm] != FLEET_NONE && !vm->live && !vm->cold &&
		    v->to != p->first[v->vm])
			return wrong(p, i, "moves a VM that has to stay where "
			    "it is");
		if (p->first[v->vm] == FLEET_NONE && !p->about[v->vm])
			return wrong(p, i, "starts a VM that was off already, "
			    "and the goal is not about it");
		return 0;
	case MOVE_STOP:
		return check_interrupts(p, i);
	case MOVE_LIVE:
		if (!vm->live)
			return wrong(p, i, "migrates a VM that cannot migrate "
			    "live");
		if (f->hosts[v->from].kind != f->hosts[v->to].kind)
			return wrong(p, i, "migrates live from %s, whose "
			    "processors are of another kind",
			    f->hosts[v->from].name);
		if (no != NULL)
			return wrong(p, i, "migrates live to a host that "
			    "refuses it: %s", no->why);
		return 0;
	case MOVE_COLD:
		return vm->cold ? check_interrupts(p, i) : wrong(p, i,
		    "shuts down a VM that may only migrate live");
	}
	return 0;
}

/* What may be moved later is not moved now, unless something needs it. */
static int
check_time(const struct replay *p, size_t i)
{
	const struct fleet_vm *vm = &p->f->vms[p->r->v[i].vm];

	if (reorg_is_need(p->want->goal) || vm->not_before == NULL ||
	    p->first[p->r->v[i].vm] == FLEET_NONE)
		return 0;
	return wrong(p, i, "comes too early: %s may be moved from %s on",
	    vm->name, vm->not_before);
}

/* `still`: what runs is left alone, but where the goal is about it. */
static int
check_still(const struct replay *p, size_t i)
{
	const struct move *v = &p->r->v[i];

	if (!p->want->still || p->about[v->vm])
		return 0;
	return wrong(p, i, "affects a running VM, but moving or stopping VMs "
	    "to free capacity is not allowed");
}

static void
carry_out(struct replay *p, size_t i)
{
	const struct move *v = &p->r->v[i];
	const struct fleet_vm *vm = &p->f->vms[v->vm];

	p->prev[i] = p->last[v->vm];
	p->last[v->vm] = (uint32_t)i;
	if (v->from != FLEET_NONE) {
		p->free_kb[v->from] += replay_kb(p, v->vm, p->prev[i]);
		p->free_vcpus[v->from] += vm->vcpus;
	}
	if (v->to != FLEET_NONE) {
		p->free_kb[v->to] -= replay_kb(p, v->vm, (uint32_t)i);
		p->free_vcpus[v->to] -= vm->vcpus;
	}
	p->at[v->vm] = v->to;
}

/* Who was stopped for somebody's sake comes back for it as well, and so does what
 * that waits for. False: the walk has found nothing more. */
static bool
walk_returns(struct replay *p)
{
	bool any = false;

	for (uint32_t i = 0; i < p->r->n; i++) {
		uint32_t stop = p->prev[i];

		if (p->r->v[i].kind != MOVE_START || stop == FLEET_NONE ||
		    !replay_before(p, stop) || replay_before(p, i))
			continue;
		p->seen[i] = p->walk;
		walk_back(p, i);
		any = true;
	}
	return any;
}

/* Whether it is the other one, or a rule wants it to be where that one is. */
static bool
belongs_to(const struct replay *p, uint32_t vm, uint32_t whom)
{
	const struct fleet *f = p->f;
	const struct fleet_vm *v = &f->vms[vm];

	if (vm == whom || p->at[vm] != p->at[whom])
		return vm == whom;
	for (size_t i = 0; i < v->ngroups; i++) {
		const struct fleet_group *g = &f->groups[v->groups[i]];

		for (size_t k = 0; g->hard && !g->apart && k < g->n; k++)
			if (g->vms[k] == whom)
				return true;
	}
	return false;
}

/* Whether that VM came by a move that had to wait for this one, be it through others. */
static bool
made_room(struct replay *p, uint32_t stop, uint32_t whom)
{
	for (uint32_t i = 0; i < p->r->n; i++) {
		const struct move *v = &p->r->v[i];

		if (v->to == FLEET_NONE || !belongs_to(p, v->vm, whom))
			continue;
		replay_walk(p, i);
		while (!replay_before(p, stop) && walk_returns(p))
			;
		if (replay_before(p, stop))
			return true;
	}
	return false;
}

/* Whether the VM can be on that host, where others are now. */
static bool
has_place(const struct replay *p, uint32_t vm, uint32_t host)
{
	const struct fleet *f = p->f;
	const struct fleet_vm *v = &f->vms[vm];

	for (uint32_t i = 0; v->ngroups > 0 && i < f->nvms; i++)
		if (p->at[i] == host && fleet_apart(f, vm, i))
			return false;
	return p->takes[host] && fleet_allows(v, host) &&
	    replay_needs_kb(p, vm, host) <= p->free_kb[host] &&
	    v->vcpus <= p->free_vcpus[host] &&
	    (v->cold || replay_live(f, vm, p->first[vm], host));
}

/* Whether the VM had to be with one that the plan brought elsewhere for that one's sake,
 * and had no place there, or could only get there so. */
static bool
left_behind(struct replay *p, uint32_t vm, uint32_t whom)
{
	for (uint32_t i = 0; i < p->r->n; i++) {
		uint32_t w = p->r->v[i].vm, at = p->at[w];

		if (at != FLEET_NONE && at != p->first[w] &&
		    at != p->first[vm] && fleet_together(p->f, vm, w) &&
		    (p->at[vm] == at || !has_place(p, vm, at)) &&
		    (p->at[whom] == at || made_room(p, i, whom)))
			return true;
	}
	return false;
}

/* Known only when all is done: whether it comes back, and who got its room. */
static int
check_stopped(struct replay *p, uint32_t i)
{
	const struct fleet_vm *vms = p->f->vms, *vm = &vms[p->r->v[i].vm];
	uint32_t whom = p->r->v[i].whom;
	bool for_good = p->at[p->r->v[i].vm] == FLEET_NONE;

	if (vm->cold && !for_good)
		return 0;
	if (!vm->expendable)
		return wrong(p, i, "stops a VM that may not be preempted%s",
		    vm->cold ? ", and does not start it again" : "");
	if (whom == FLEET_NONE || vms[whom].priority >= vm->priority)
		return wrong(p, i, "stops a VM, and not for a more important "
		    "one");
	if (!made_room(p, i, whom) && !left_behind(p, p->r->v[i].vm, whom))
		return wrong(p, i, "stops a VM for %s, which does not need "
		    "that", vms[whom].name);
	return 0;
}

static int
check_each(struct replay *p)
{
	for (size_t i = 0; i < p->r->n; i++) {
		if (check_form(p, i) != 0 || check_where(p, i) != 0 ||
		    check_time(p, i) != 0 || check_kind(p, i) != 0 ||
		    check_still(p, i) != 0)
			return -1;
		carry_out(p, i);
	}
	for (uint32_t i = 0; i < p->r->n; i++)
		if (p->r->v[i].kind == MOVE_STOP && check_stopped(p, i) != 0)
			return -1;
	return 0;
}

/* --- The whole plan ----------------------------------------------------------- */

static void
begin_hosts(struct replay *p)
{
	const struct fleet *f = p->f;
	enum reorg_goal goal = p->want->goal;

	for (size_t i = 0; i < p->want->nhosts; i++)
		p->named[p->want->hosts[i]] = true;
	for (size_t i = 0; i < f->nhosts; i++) {
		const struct fleet_host *h = &f->hosts[i];

		p->takes[i] = h->use == FLEET_OPEN && (!p->named[i] ||
		    (goal != REORG_DOWN && goal != REORG_EVACUATE));
		p->free_kb[i] = h->mem_kb;
		p->free_vcpus[i] = replay_vcpus(h);
	}
}

static bool
is_about(const struct replay *p, uint32_t i)
{
	const struct fleet_vm *vm = &p->f->vms[i];
	bool runs = p->first[i] != FLEET_NONE;

	switch (p->want->goal) {
	case REORG_DOWN:
		return vm->wanted && vm->at != FLEET_NONE && p->named[vm->at];
	case REORG_EVACUATE:
		return runs && p->named[vm->at];
	case REORG_RETURN:
		if (!runs && vm->gave_way != FLEET_NONE &&
		    p->named[vm->gave_way])
			return vm->wanted;
		if (fleet_home(vm) == FLEET_NONE || !p->named[fleet_home(vm)])
			return false;
		return runs ? vm->at != fleet_home(vm) : vm->away && vm->wanted;
	case REORG_START:
		return vm->wanted && !runs;
	case REORG_PLACE:
		return p->want->vm == i && !runs;
	case REORG_BALANCE:
	case REORG_GOALS:
		break;
	}
	return false;
}

static void
begin_vm(struct replay *p, uint32_t i)
{
	const struct fleet_vm *vm = &p->f->vms[i];
	uint32_t at = vm->at;

	if (at != FLEET_NONE && (p->f->hosts[at].use == FLEET_DOWN ||
	    (p->want->goal == REORG_DOWN && p->named[at])))
		at = FLEET_NONE;
	p->first[i] = p->at[i] = at;
	p->last[i] = FLEET_NONE;
	p->about[i] = is_about(p, i);
	if (at != FLEET_NONE) {
		p->free_kb[at] -= vm->mem_kb;
		p->free_vcpus[at] -= vm->vcpus;
	}
}

static void
begin(struct replay *p, const struct fleet *f, const struct reorg_want *want,
    const struct reorg *r, struct err *err)
{
	*p = (struct replay){ .f = f, .want = want, .r = r, .err = err };
	p->named = arena_array(&p->mem, f->nhosts, sizeof *p->named);
	p->takes = arena_array(&p->mem, f->nhosts, sizeof *p->takes);
	p->free_kb = arena_array(&p->mem, f->nhosts, sizeof *p->free_kb);
	p->free_vcpus = arena_array(&p->mem, f->nhosts, sizeof *p->free_vcpus);
	p->first = arena_array(&p->mem, f->nvms, sizeof *p->first);
	p->at = arena_array(&p->mem, f->nvms, sizeof *p->at);
	p->about = arena_array(&p->mem, f->nvms, sizeof *p->about);
	p->last = arena_array(&p->mem, f->nvms, sizeof *p->last);
	p->prev = arena_array(&p->mem, r->n + 1, sizeof *p->prev);
	p->seen = arena_array(&p->mem, r->n + 1, sizeof *p->seen);
	p->stack = arena_array(&p->mem, r->n + 1, sizeof *p->stack);
	begin_hosts(p);
	for (uint32_t i = 0; i < f->nvms; i++)
		begin_vm(p, i);
}

static int
check(const struct fleet *f, const struct reorg_want *want,
    const struct reorg *r, bool claims, struct err *err)
{
	struct replay p;
	int rc;

	begin(&p, f, want, r, err);
	rc = check_each(&p) == 0 && replay_rooms(&p) == 0 &&
	    replay_groups(&p) == 0 && (!claims || (replay_times(&p) == 0 &&
	    replay_claims(&p) == 0)) ? 0 : -1;
	arena_free(&p.mem);
	return rc;
}

int
reorg_check_moves(const struct fleet *f, const struct reorg_want *want,
    const struct reorg *r, struct err *err)
{
	return check(f, want, r, false, err);
}

int
reorg_check(const struct fleet *f, const struct reorg_want *want,
    const struct reorg *r, struct err *err)
{
	return check(f, want, r, true, err);
}

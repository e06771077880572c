/* The judge of planners: slow, and with no idea of its own. A state is where each
 * VM is; a VM that may be interrupted can also be off, and then it is known where
 * it ran, for what it costs to come up elsewhere. States are looked at by the
 * number of moves that lead there, once for each set of VMs that are let to be
 * interrupted, small sets first. */
#include "tests/lib/exhaust.h"

#include <assert.h>
#include <string.h>

#include "core/base/mem.h"

enum { H = EXHAUST_HOSTS, V = EXHAUST_VMS, FAR = 255 };

struct search {
	const struct fleet *f;
	const struct reorg_want *want;
	uint32_t nh, nv;
	bool takes[H], drained[H];
	uint32_t first[V];   /* where it ran, or FLEET_NONE */
	bool about[V], homing[V], fixed[V], may_stop[V];
	unsigned off;        /* VMs that are let to be interrupted, bits */
	uint32_t step[V];    /* of a state's number, for each VM's place */
	uint8_t *far;        /* per state: moves to get there */
	uint32_t *queue[2];  /* states as far as now, and one farther */
	size_t n[2];
	struct reorg_cost *best;
	uint32_t *at;
	bool found;
	bool bounding;           /* first only: what could be reached at all, */
	struct reorg_cost bound; /* as far as VMs run and are at home */
};

/* A VM's place in a state: a host; nh + a host where it ran, and is off; or, of
 * one that did not run at first, nh when it is off. */
struct state {
	uint32_t number;
	uint32_t place[V];
	int64_t free_kb[H], free_vcpus[H];
};

static uint32_t
host_of(const struct search *s, const struct state *t, uint32_t vm)
{
	return t->place[vm] < s->nh ? t->place[vm] : FLEET_NONE;
}

static uint32_t
places(const struct search *s, uint32_t vm)
{
	if (s->first[vm] == FLEET_NONE)
		return s->nh + 1;
	return (s->off >> vm & 1) != 0 ? 2 * s->nh : s->nh;
}

static bool
goes_live(const struct search *s, uint32_t vm, uint32_t from, uint32_t to)
{
	return s->f->vms[vm].live &&
	    fleet_refusal(&s->f->vms[vm], to) == NULL &&
	    s->f->hosts[from].kind == s->f->hosts[to].kind;
}

/* What it takes there: where it could not go as it is it was started, and has again
 * what its definition says. */
static int64_t
takes_kb(const struct search *s, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];
	uint32_t ran = s->first[vm];

	return ran != FLEET_NONE && (host == ran ||
	    goes_live(s, vm, ran, host)) ? v->mem_kb : v->start_kb;
}

static void
unpack(const struct search *s, struct state *t, uint32_t number)
{
	t->number = number;
	for (uint32_t h = 0; h < s->nh; h++) {
		t->free_kb[h] = s->f->hosts[h].mem_kb;
		t->free_vcpus[h] = s->f->hosts[h].vcpus_max;
	}
	for (uint32_t i = 0; i < s->nv; i++) {
		uint32_t h = t->place[i] = number / s->step[i] % places(s, i);

		if (h < s->nh) {
			t->free_kb[h] -= takes_kb(s, i, h);
			t->free_vcpus[h] -= s->f->vms[i].vcpus;
		}
	}
}

/* --- Steps -------------------------------------------------------------------- */

static bool
apart_from(const struct search *s, const struct state *t, uint32_t vm,
    uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];

	for (size_t i = 0; i < v->ngroups; i++) {
		const struct fleet_group *g = &s->f->groups[v->groups[i]];

		for (size_t k = 0; g->hard && g->apart && k < g->n; k++)
			if (g->vms[k] != vm && t->place[g->vms[k]] == host)
				return true;
	}
	return false;
}

static bool
fits(const struct search *s, const struct state *t, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];

	return s->takes[host] && fleet_allows(v, host) &&
	    t->free_kb[host] >= takes_kb(s, vm, host) && (t->free_vcpus[host] >= v->vcpus ||
	    s->f->hosts[host].vcpus_max == INT32_MAX) &&
	    !apart_from(s, t, vm, host);
}

static void
reach(struct search *s, const struct state *t, uint32_t vm, uint32_t place,
    unsigned moves)
{
	uint32_t to = t->number + (place - t->place[vm]) * s->step[vm];
	unsigned far = s->far[t->number] + moves;

	if (s->far[to] <= far)
		return;
	s->far[to] = (uint8_t)far;
	s->queue[moves][s->n[moves]++] = to;
}

/* All that can be done to one VM. */
static void
steps(struct search *s, const struct state *t, uint32_t vm)
{
	const struct fleet_vm *v = &s->f->vms[vm];
	uint32_t at = t->place[vm];
	bool ran = s->first[vm] != FLEET_NONE, runs = at < s->nh;

	if (s->fixed[vm] || (runs && !ran))
		return;
	for (uint32_t h = 0; h < s->nh; h++) {
		if (runs ? h == at || !goes_live(s, vm, at, h) :
		    ran && !v->live && !v->cold && h != at - s->nh)
			continue;
		/* Nobody comes back larger than it went. */
		if (!runs && takes_kb(s, vm, h) < v->start_kb)
			continue;
		if (fits(s, t, vm, h))
			reach(s, t, vm, h, runs || (ran && h != at - s->nh));
	}
	if (runs && (s->off >> vm & 1) != 0)
		reach(s, t, vm, at + s->nh, 0);
}

/* --- What a state is worth ---------------------------------------------------- */

static bool
are_apart(const struct fleet *f, uint32_t a, uint32_t b)
{
	const struct fleet_vm *v = &f->vms[a];

	for (size_t i = 0; i < v->ngroups; i++) {
		const struct fleet_group *g = &f->groups[v->groups[i]];

		for (size_t k = 0; g->apart && g->hard && k < g->n; k++)
			if (g->vms[k] == b)
				return true;
	}
	return false;
}

/* Whether the goal is about a VM that is more important than that: this one, or one
 * that is where it is and may be nowhere else. */
static bool
is_wanted_there(const struct search *s, const struct state *t, uint32_t vm,
    unsigned priority)
{
	const struct fleet *f = s->f;
	bool is = s->about[vm] && f->vms[vm].priority < priority;

	for (size_t i = 0; i < f->ngroups; i++) {
		const struct fleet_group *g = &f->groups[i];
		bool in = false;

		for (size_t k = 0; k < g->n; k++)
			in |= g->vms[k] == vm;
		for (size_t k = 0; in && g->hard && !g->apart && k < g->n; k++)
			is |= s->about[g->vms[k]] &&
			    t->place[g->vms[k]] == t->place[vm] &&
			    f->vms[g->vms[k]].priority < priority;
	}
	return is;
}

static bool ousted(const struct search *s, const struct state *t, uint32_t vm,
    unsigned priority, unsigned depth);

/* Whether it came where it is for the sake of one that is more important than that: one
 * that the goal is about, or one that had no room any more itself. */
static bool
comes_for(const struct search *s, const struct state *t, uint32_t vm,
    unsigned priority, unsigned depth)
{
	return is_wanted_there(s, t, vm, priority) || (!s->about[vm] &&
	    depth > 0 && ousted(s, t, vm, priority, depth - 1));
}

/* Where the VM belongs: with one that it has to be together with and that came
 * somewhere for such a one's sake, else where it ran. */
static uint32_t
belongs(const struct search *s, const struct state *t, uint32_t vm,
    unsigned priority, unsigned depth)
{
	for (size_t i = 0; i < s->f->ngroups; i++) {
		const struct fleet_group *g = &s->f->groups[i];
		bool in = false;

		for (size_t k = 0; k < g->n; k++)
			in |= g->vms[k] == vm;
		for (size_t k = 0; in && g->hard && !g->apart && k < g->n; k++) {
			uint32_t w = g->vms[k], at = t->place[w];

			if (w != vm && at < s->nh && at != s->first[w] &&
			    at != s->first[vm] &&
			    comes_for(s, t, w, priority, depth))
				return at;
		}
	}
	return s->first[vm];
}

/* Whether a VM has no room any more where it belongs, because of those that came there
 * for the sake of one that is more important than that. */
static bool
ousted(const struct search *s, const struct state *t, uint32_t vm,
    unsigned priority, unsigned depth)
{
	const struct fleet_vm *v = s->f->vms;
	uint32_t host = belongs(s, t, vm, priority, depth);
	int64_t kb = takes_kb(s, vm, host), vcpus = v[vm].vcpus;
	bool comes = false, apart = false;

	if (host != s->first[vm] && (t->place[vm] < s->nh || !s->takes[host] ||
	    !fleet_allows(&v[vm], host) || !(v[vm].cold ||
	    goes_live(s, vm, s->first[vm], host))))
		return true;
	for (uint32_t i = 0; i < s->nv; i++) {
		bool new = s->first[i] != host;

		if (t->place[i] != host || i == vm ||
		    (new && !comes_for(s, t, i, priority, depth)))
			continue;
		kb += takes_kb(s, i, host);
		vcpus += v[i].vcpus;
		comes |= new;
		apart |= new && are_apart(s->f, i, vm);
	}
	return comes && (apart || kb > s->f->hosts[host].mem_kb ||
	    vcpus > s->f->hosts[host].vcpus_max);
}

/* Whether those that the goal is about, and that have come somewhere, are all more
 * important. */
static bool
below_all(const struct search *s, const struct state *t, unsigned priority)
{
	unsigned least = 0;

	for (uint32_t i = 0; i < s->nv; i++)
		if (s->about[i] && t->place[i] < s->nh &&
		    t->place[i] != s->first[i] &&
		    s->f->vms[i].priority > least)
			least = s->f->vms[i].priority;
	return least > 0 && least < priority;
}

/* One that was interrupted may be so for its own sake, or gave way, be it for a
 * moment. */
static bool
justified(const struct search *s, const struct state *t, uint32_t vm)
{
	const struct fleet_vm *v = &s->f->vms[vm];

	return (v->cold && t->place[vm] < s->nh) || (v->expendable &&
	    s->want->goal != REORG_RETURN && (t->place[vm] == s->first[vm] ? below_all(s, t, v->priority) :
	    ousted(s, t, vm, v->priority, 3)));
}

static bool
together(const struct search *s, const struct state *t)
{
	for (size_t i = 0; i < s->f->ngroups; i++) {
		const struct fleet_group *g = &s->f->groups[i];

		for (size_t k = 0; !g->apart && g->hard && k < g->n; k++)
			for (size_t l = 0; l < g->n; l++) {
				uint32_t a = host_of(s, t, g->vms[k]);
				uint32_t b = host_of(s, t, g->vms[l]);

				if (a != FLEET_NONE && b != FLEET_NONE &&
				    a != b && a != s->first[g->vms[k]])
					return false;
			}
	}
	return true;
}

static uint32_t
soft(const struct search *s, const struct state *t)
{
	const struct fleet *f = s->f;
	uint32_t n = 0;

	for (uint32_t i = 0; i < s->nv; i++)
		if (t->place[i] < s->nh)
			n += fleet_rank(&f->vms[i], t->place[i]);
	for (size_t i = 0; i < f->ngroups; i++)
		for (size_t k = 0; !f->groups[i].hard && k < f->groups[i].n; k++)
			for (size_t l = 0; l < k; l++) {
				uint32_t a = host_of(s, t, f->groups[i].vms[k]);
				uint32_t b = host_of(s, t, f->groups[i].vms[l]);

				n += a != FLEET_NONE && b != FLEET_NONE &&
				    (a == b) == f->groups[i].apart;
			}
	return n;
}

static int64_t
uneven(const struct search *s, const struct state *t)
{
	int64_t n = 0;

	for (uint32_t h = 0; h < s->nh; h++) {
		const struct fleet_host *host = &s->f->hosts[h];
		int64_t mib = (host->mem_kb - t->free_kb[h]) / 1024;
		int64_t vcpus = host->vcpus_max - t->free_vcpus[h];

		if (s->takes[h])
			n += mib * mib / (host->mem_kb / 1024) +
			    256 * vcpus * vcpus / host->cpus;
	}
	return n;
}

static void
judge(struct search *s, const struct state *t)
{
	struct reorg_cost c = { .moves = s->far[t->number] };

	for (uint32_t i = 0; i < s->nv; i++) {
		const struct fleet_vm *v = &s->f->vms[i];
		uint32_t at = host_of(s, t, i);

		if (s->first[i] != FLEET_NONE || s->about[i])
			c.missing[v->priority] += at == FLEET_NONE ||
			    s->drained[at];
		c.astray[v->priority] += s->homing[i] && at != FLEET_NONE &&
		    at != v->prefer[0];
	}
	if (s->bounding) {
		c.moves = 0;
		if (reorg_cost_cmp(&c, &s->bound) < 0)
			s->bound = c;
		return;
	}
	for (uint32_t i = 0; i < s->nv; i++)
		if ((s->off >> i & 1) != 0) {
			c.interrupted++;
			if (!justified(s, t, i))
				return;
		}
	if ((s->found && reorg_cost_cmp(&c, s->best) > 0) || !together(s, t))
		return;
	c.soft = soft(s, t);
	c.uneven = uneven(s, t);
	if (s->found && reorg_cost_cmp(&c, s->best) >= 0)
		return;
	s->found = true;
	*s->best = c;
	for (uint32_t i = 0; i < s->nv; i++)
		s->at[i] = host_of(s, t, i);
}

/* --- The search --------------------------------------------------------------- */

/* All states that can be reached when just these may be interrupted. */
static void
look(struct search *s)
{
	uint32_t all = 1, begin = 0;
	struct state t;

	for (uint32_t i = 0; i < s->nv; i++) {
		s->step[i] = all;
		begin += all * (s->first[i] != FLEET_NONE ? s->first[i] :
		    s->nh);
		all *= places(s, i);
	}
	s->far = x_malloc(all);
	memset(s->far, FAR, all);
	/* A state is queued again when a shorter way is found, so at most once
	 * for each distance from both sides. */
	s->queue[0] = x_calloc(2 * (size_t)all + 1, sizeof(uint32_t));
	s->queue[1] = x_calloc(2 * (size_t)all + 1, sizeof(uint32_t));
	s->far[begin] = 0;
	s->queue[0][0] = begin;
	s->n[0] = 1;
	s->n[1] = 0;
	for (uint8_t far = 0; s->n[0] > 0; far++) {
		uint32_t *now = s->queue[0];

		for (size_t i = 0; i < s->n[0]; i++) {
			if (s->far[s->queue[0][i]] != far)
				continue;
			unpack(s, &t, s->queue[0][i]);
			judge(s, &t);
			for (uint32_t vm = 0; vm < s->nv; vm++)
				steps(s, &t, vm);
		}
		s->queue[0] = s->queue[1];
		s->n[0] = s->n[1];
		s->queue[1] = now;
		s->n[1] = 0;
	}
	x_free(s->far);
	x_free(s->queue[0]);
	x_free(s->queue[1]);
}

static bool
names(const struct reorg_want *w, uint32_t host)
{
	for (size_t i = 0; i < w->nhosts; i++)
		if (w->hosts[i] == host)
			return true;
	return false;
}

static bool
is_about(const struct search *s, uint32_t i)
{
	const struct fleet_vm *v = &s->f->vms[i];
	bool runs = s->first[i] != FLEET_NONE;

	switch ((int)s->want->goal) {
	case REORG_DOWN:
		return v->wanted && v->at != FLEET_NONE && names(s->want, v->at);
	case REORG_EVACUATE:
		return runs && names(s->want, v->at);
	case REORG_RETURN:
		if (!runs && v->wanted && v->gave_way != FLEET_NONE &&
		    names(s->want, v->gave_way))
			return true;
		return v->nprefer > 0 && names(s->want, v->prefer[0]) &&
		    ((runs && v->at != v->prefer[0]) ||
		    (!runs && v->away && v->wanted));
	case REORG_START:
		return !runs && v->wanted;
	default:
		return !runs && s->want->vm == i;
	}
}

static void
begin(struct search *s)
{
	enum reorg_goal goal = s->want->goal;

	for (uint32_t h = 0; h < s->nh; h++) {
		bool named = names(s->want, h);

		s->takes[h] = s->f->hosts[h].use == FLEET_OPEN && (!named ||
		    (goal != REORG_DOWN && goal != REORG_EVACUATE));
		s->drained[h] = named && goal == REORG_EVACUATE;
	}
	for (uint32_t i = 0; i < s->nv; i++) {
		const struct fleet_vm *v = &s->f->vms[i];
		bool runs = v->at != FLEET_NONE && s->f->hosts[v->at].use !=
		    FLEET_DOWN && (goal != REORG_DOWN || !names(s->want, v->at));

		s->first[i] = runs ? v->at : FLEET_NONE;
		s->about[i] = is_about(s, i);
		s->homing[i] = goal == REORG_RETURN && v->nprefer > 0 &&
		    names(s->want, v->prefer[0]);
		s->fixed[i] = !s->about[i] && (!runs || s->want->still);
		s->may_stop[i] = runs && !s->fixed[i] && (v->cold ||
		    (v->expendable && goal != REORG_RETURN)) &&
		    (s->about[i] || goal != REORG_RETURN);
	}
}

static uint32_t
bits(unsigned v)
{
	uint32_t n = 0;

	for (; v != 0; v &= v - 1)
		n++;
	return n;
}

/* Nobody needs these to be moved now. */
static void
hold(struct fleet *f, struct fleet_vm own[V])
{
	for (size_t i = 0; i < f->nvms; i++) {
		own[i] = f->vms[i];
		if (own[i].not_before != NULL)
			own[i].live = own[i].cold = false;
	}
	f->vms = own;
}

void
exhaust(struct reorg_cost *best, uint32_t at[EXHAUST_VMS],
    const struct fleet *f, const struct reorg_want *want)
{
	struct fleet_vm own[V];
	struct fleet held = *f;
	struct search s = { .f = &held, .want = want, .best = best, .at = at,
		.nh = (uint32_t)f->nhosts, .nv = (uint32_t)f->nvms };
	unsigned may = 0;
	bool done = false;

	assert(f->nhosts <= H && f->nvms <= V && want->goal != REORG_BALANCE);
	if (want->goal == REORG_RETURN)
		hold(&held, own);
	begin(&s);
	for (uint32_t i = 0; i < s.nv; i++)
		may |= (unsigned)s.may_stop[i] << i;
	memset(s.bound.missing, 0xff, sizeof s.bound.missing);
	s.off = may;
	s.bounding = true;
	look(&s);
	s.bounding = false;
	for (uint32_t n = 0; n <= bits(may) && !done; n++) {
		for (s.off = 0; s.off < 1u << V; s.off++)
			if ((s.off & ~may) == 0 && bits(s.off) == n)
				look(&s);
		done = s.found && memcmp(s.bound.astray, best->astray,
		    sizeof best->astray) == 0 && memcmp(s.bound.missing, best->missing,
		    sizeof best->missing) == 0;
	}
}

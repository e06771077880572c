/* Room for a VM that no host has any for. On the hosts that lack least, others give
 * way: one whose going is enough, or several together. Each of them gets another
 * host, for which yet others may have to give way, or none when it is expendable
 * and less important. The cheapest of all that was tried is kept. */
#include "core/planner/settle_priv.h"

#include <stdlib.h>

#include "core/base/mem.h"

enum {
	DEPTH = 2,        /* who gives way may make another one give way */
	HOSTS_TRIED = 12, /* per VM that needs room: those that lack least */
	GUESTS = 256,     /* of one host, looked at */
};

/* What a VM needs and a host does not have free. */
struct lack {
	int64_t kb, vcpus;
};

static struct lack
lack(const struct seats *s, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &s->f->vms[vm];

	return (struct lack){ seats_kb(s, vm, host) - s->free_kb[host],
		(int64_t)v->vcpus - s->free_vcpus[host] };
}

/* Whether w may give way to vm. */
static bool
gives_way(const struct settling *t, uint32_t w, uint32_t vm)
{
	const struct fleet_vm *v = &t->s->f->vms[w];

	if (w == vm)
		return false;
	if ((t->s->part[w] & SEATS_NAMED) != 0)
		return true;
	return !t->still && (v->live || seats_cold(t->s, w) ||
	    (seats_yields(t->s, w) &&
	    v->priority > t->s->f->vms[vm].priority));
}

static bool make_room(struct settling *t, uint32_t vm, unsigned depth);

/* A new place for one that gave way, or the old one; or none, which costs what it
 * costs. */
static void
resettle(struct settling *t, uint32_t w, uint32_t whom, unsigned depth)
{
	const struct fleet_vm *vms = t->s->f->vms;
	uint32_t host = settle_host(t->s, w);

	t->work -= (long)t->s->f->nhosts;
	if (host != FLEET_NONE) {
		seats_put(t->s, w, host);
		return;
	}
	if (depth > 0 && (!seats_yields(t->s, w) ||
	    vms[w].priority <= vms[whom].priority) &&
	    make_room(t, w, depth - 1))
		return;
	if ((t->s->part[w] & SEATS_NAMED) != 0)
		settle_put_back(t->s, w);
}

void
settle_keep_attempt(struct attempt *a, const struct seats *s, size_t mark)
{
	a->cost = s->cost;
	a->n = 0;
	for (size_t i = mark; i < s->nlog; i++)
		*X_APPEND(a->v, a->n, a->cap) =
		    (struct seats_change){ s->log[i].vm, s->at[s->log[i].vm] };
}

void
settle_use_attempt(struct attempt *a, struct seats *s)
{
	for (size_t i = 0; i < a->n; i++)
		seats_put(s, a->v[i].vm, a->v[i].was);
	x_free(a->v);
}

/* Tries it with these gone from the host; *best becomes that when it is cheaper. */
static void
attempt(struct settling *t, struct attempt *best, uint32_t vm, uint32_t host,
    const uint32_t *out, size_t nout, unsigned depth)
{
	struct seats *s = t->s;
	size_t mark = seats_mark(s);
	bool lawful = true;

	for (size_t i = 0; i < nout; i++)
		seats_put(s, out[i], FLEET_NONE);
	if (seats_judge(s, vm, host) == SEAT_OK) {
		seats_put(s, vm, host);
		for (size_t i = 0; i < nout; i++)
			resettle(t, out[i], vm, depth);
		for (size_t i = mark; i < s->nlog; i++)
			lawful = lawful && seats_is_lawful(s, s->log[i].vm);
		if (lawful && reorg_cost_cmp(&s->cost, &best->cost) < 0)
			settle_keep_attempt(best, s, mark);
	}
	seats_undo(s, mark);
}

struct guest {
	uint32_t vm;
	bool barred;   /* a rule keeps the two apart: it has to go */
	uint32_t dear; /* how little one wants to disturb it */
	uint8_t priority;
	struct lack is;
};

static int
guest_cmp(const void *x, const void *y)
{
	const struct guest *a = x, *b = y;

	if (a->barred != b->barred)
		return a->barred ? -1 : 1;
	if (a->dear != b->dear)
		return a->dear < b->dear ? -1 : 1;
	if (a->is.kb != b->is.kb)
		return a->is.kb < b->is.kb ? -1 : 1;
	return a->vm < b->vm ? -1 : a->vm > b->vm;
}

static int
size_cmp(const void *x, const void *y)
{
	const struct guest *a = x, *b = y;

	return a->barred != b->barred ? guest_cmp(a, b) : guest_cmp(b, a);
}

/* Those without whom one can do best, and of these the largest. */
static int
sacrifice_cmp(const void *x, const void *y)
{
	const struct guest *a = x, *b = y;

	if (a->barred != b->barred)
		return a->barred ? -1 : 1;
	if (a->priority != b->priority)
		return a->priority > b->priority ? -1 : 1;
	if (a->is.kb != b->is.kb)
		return a->is.kb > b->is.kb ? -1 : 1;
	if (a->is.vcpus != b->is.vcpus)
		return a->is.vcpus > b->is.vcpus ? -1 : 1;
	return a->vm < b->vm ? -1 : a->vm > b->vm;
}

static size_t
list_guests(const struct settling *t, uint32_t vm, uint32_t host,
    struct guest *v, size_t max)
{
	const struct seats *s = t->s;
	size_t n = 0;

	for (uint32_t w = s->first[host]; w != FLEET_NONE && n < max;
	    w = s->next[w]) {
		const struct fleet_vm *f = &s->f->vms[w];

		if (gives_way(t, w, vm))
			v[n++] = (struct guest){ w, s->f->vms[vm].ngroups > 0 &&
				fleet_apart(s->f, vm, w), s->from[w] ==
				FLEET_NONE ? 0 : f->live ? 1 : f->cold ? 2 : 3,
				f->priority, { seats_kb(s, w, host), f->vcpus } };
	}
	qsort(v, n, sizeof *v, guest_cmp);
	return n;
}

/* Of them those that are less important than the VM, and may be left without a
 * place. */
static size_t
list_sacrifices(const struct settling *t, uint32_t vm, struct guest *v,
    size_t n)
{
	size_t k = 0;

	for (size_t i = 0; i < n; i++)
		if (v[i].barred || (v[i].priority >
		    t->s->f->vms[vm].priority && (seats_yields(t->s,
		    v[i].vm) || (t->s->part[v[i].vm] & SEATS_NAMED) != 0)))
			v[k++] = v[i];
	qsort(v, k, sizeof *v, sacrifice_cmp);
	return k;
}

static bool
is_enough(struct lack need)
{
	return need.kb <= 0 && need.vcpus <= 0;
}

static struct lack
lack_without(struct lack need, const struct guest *g)
{
	return (struct lack){ need.kb - g->is.kb, need.vcpus - g->is.vcpus };
}

/* One after the other in the list, until it is enough. */
static void
clear_together(struct settling *t, struct attempt *best, uint32_t vm,
    uint32_t host, const struct guest *v, size_t n, unsigned depth)
{
	struct lack need = lack(t->s, vm, host);
	uint32_t out[GUESTS];
	size_t nout = 0;

	while (nout < n && (v[nout].barred || !is_enough(need))) {
		need = lack_without(need, &v[nout]);
		out[nout] = v[nout].vm;
		nout++;
	}
	if (nout > 1 && is_enough(need) && t->work > 0)
		attempt(t, best, vm, host, out, nout, depth);
}

/* Each one whose going is enough, and several together. */
static void
clear_host(struct settling *t, struct attempt *best, uint32_t vm,
    uint32_t host, unsigned depth)
{
	struct guest v[GUESTS];
	size_t n = list_guests(t, vm, host, v, GUESTS);
	struct lack need = lack(t->s, vm, host);

	for (size_t i = 0; i < n && t->work > 0; i++)
		if (v[i].barred >= v[0].barred &&
		    is_enough(lack_without(need, &v[i])))
			attempt(t, best, vm, host, &v[i].vm, 1, depth);
	clear_together(t, best, vm, host, v, n, depth);
	qsort(v, n, sizeof *v, size_cmp);
	clear_together(t, best, vm, host, v, n, depth);
	n = list_sacrifices(t, vm, v, n);
	clear_together(t, best, vm, host, v, n, depth);
}

struct near {
	uint32_t host;
	int64_t lack;
};

/* Hosts that lack least, as far as the rules allow it there at all. */
static size_t
list_near(const struct settling *t, uint32_t vm, struct near *v)
{
	size_t n = 0;

	for (uint32_t i = 0; i < t->s->f->nhosts; i++) {
		enum seat_no no = seats_judge(t->s, vm, i);
		struct near x = { i, lack(t->s, vm, i).kb };
		size_t k;

		if (no == SEAT_CLOSED || no == SEAT_FORBIDDEN ||
		    no == SEAT_STAYS)
			continue;
		for (k = n; k > 0 && v[k - 1].lack > x.lack; k--)
			if (k < HOSTS_TRIED)
				v[k] = v[k - 1];
		if (k < HOSTS_TRIED)
			v[k] = x;
		n += n < HOSTS_TRIED;
	}
	return n;
}

static bool
make_room(struct settling *t, uint32_t vm, unsigned depth)
{
	struct attempt best = { .cost = reorg_cost_worth(&t->s->cost) };
	struct near v[HOSTS_TRIED];
	size_t n = list_near(t, vm, v);
	bool found;

	t->work -= (long)t->s->f->nhosts;
	for (size_t i = 0; i < n && t->work > 0; i++)
		clear_host(t, &best, vm, v[i].host, depth);
	found = best.n > 0;
	settle_use_attempt(&best, t->s);
	return found;
}

bool
settle_make_room(struct settling *t, uint32_t vm)
{
	return make_room(t, vm, DEPTH);
}

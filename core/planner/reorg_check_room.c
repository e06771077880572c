/* Whether memory and vCPUs suffice at every moment that a plan's `after` allow,
 * not only in the order in which it is written.
 *
 * On one host a VM counts from when its move there begins until the one away is
 * done. At worst some set of arrivals has begun, and of what leaves just that is
 * gone which they had to wait for. So for each set of arrivals what was free, and
 * what leaves before any of them, must be as much as they need: Hall's condition,
 * which holds just when every arrival can be given all it needs out of what was
 * free and what left before it, nothing given twice. That is tried, as a flow. */
#include "core/planner/reorg_check_priv.h"

#include <string.h>

/* One host's traffic, for one resource. given[] and before[] have a row per
 * arrival and a column per departure; column 0 is what was free at first. */
struct traffic {
	const uint32_t *in, *out; /* moves; out[0] unused */
	size_t nin, nout;
	const bool *before;
	int64_t *need, *have, *given;
	/* Of one search. */
	uint32_t *queue, *via, *back;
	bool *seen_in, *seen_out;
};

/* The way back from a departure that has something left: what it gives passes
 * from arrival to arrival. */
static void
give(struct traffic *t, size_t to, size_t from)
{
	int64_t n = t->have[from] < t->need[to] ? t->have[from] : t->need[to];
	size_t out = from, in;

	while ((in = t->via[out]) != to) {
		out = t->back[in];
		if (t->given[in * t->nout + out] < n)
			n = t->given[in * t->nout + out];
	}
	t->have[from] -= n;
	t->need[to] -= n;
	for (out = from; (in = t->via[out]) != to; out = t->back[in]) {
		t->given[in * t->nout + out] += n;
		t->given[in * t->nout + t->back[in]] -= n;
	}
	t->given[to * t->nout + out] += n;
}

/* Looks for a departure that can still give something to this arrival, perhaps by
 * another one that takes its share elsewhere. False: there is none. */
static bool
find_more(struct traffic *t, size_t to)
{
	size_t n = 0;

	memset(t->seen_in, 0, t->nin * sizeof *t->seen_in);
	memset(t->seen_out, 0, t->nout * sizeof *t->seen_out);
	t->seen_in[to] = true;
	t->queue[n++] = (uint32_t)to;
	for (size_t i = 0; i < n; i++)
		for (size_t in = t->queue[i], out = 0; out < t->nout; out++) {
			if (t->seen_out[out] || !t->before[in * t->nout + out])
				continue;
			t->seen_out[out] = true;
			t->via[out] = (uint32_t)in;
			if (t->have[out] > 0) {
				give(t, to, out);
				return true;
			}
			for (size_t k = 0; k < t->nin; k++)
				if (!t->seen_in[k] &&
				    t->given[k * t->nout + out] > 0) {
					t->seen_in[k] = true;
					t->back[k] = (uint32_t)out;
					t->queue[n++] = (uint32_t)k;
				}
		}
	return false;
}

/* What the VM takes where the move leads to, or had where it leaves. */
static int64_t
weight(const struct replay *p, uint32_t move, bool leaves, bool vcpus)
{
	uint32_t vm = p->r->v[move].vm;

	return vcpus ? p->f->vms[vm].vcpus :
	    replay_kb(p, vm, leaves ? p->prev[move] : move);
}

/* The first arrival that may lack something, or nin; *lacks: how much. A host
 * that had too much already is taken as each arrival's own debt, one after the
 * other: none may come before it is paid. */
static size_t
first_lacking(struct traffic *t, const struct replay *p, bool vcpus,
    int64_t free, int64_t *lacks)
{
	size_t rounds = free < 0 ? t->nin : 1;

	for (size_t debtor = 0; debtor < rounds; debtor++) {
		memset(t->given, 0, t->nin * t->nout * sizeof *t->given);
		t->have[0] = free < 0 ? 0 : free;
		for (size_t i = 1; i < t->nout; i++)
			t->have[i] = weight(p, t->out[i], true, vcpus);
		for (size_t i = 0; i < t->nin; i++) {
			t->need[i] = weight(p, t->in[i], false, vcpus);
			if (free < 0 && i == debtor && t->need[i] > 0)
				t->need[i] -= free;
			while (t->need[i] > 0 && find_more(t, i))
				;
			*lacks = t->need[i];
			if (*lacks > 0)
				return i;
		}
	}
	return t->nin;
}

static int
check_traffic(struct replay *p, struct traffic *t, uint32_t host, bool vcpus,
    int64_t free)
{
	char step[REPLAY_STEP];
	int64_t lacks;
	size_t bad = first_lacking(t, p, vcpus, free, &lacks);

	if (bad == t->nin)
		return 0;
	replay_step(step, p, t->in[bad]);
	return vcpus ? err_set(p->err, ERR_REFUSED, "the plan's %s may begin "
	    "when %s has %lld vCPUs too many for it", step,
	    p->f->hosts[host].name, (long long)lacks) :
	    err_set(p->err, ERR_REFUSED, "the plan's %s may begin when %s "
	    "lacks %lld MiB of memory for it", step, p->f->hosts[host].name,
	    (long long)(lacks + 1023) / 1024);
}

static const bool *
orders(struct replay *p, struct arena *mem, const struct traffic *t)
{
	bool *before = arena_array(mem, t->nin * t->nout, sizeof *before);

	for (size_t i = 0; i < t->nin; i++) {
		before[i * t->nout] = true;
		if (t->nout > 1)
			replay_walk(p, t->in[i]);
		for (size_t k = 1; k < t->nout; k++)
			before[i * t->nout + k] = replay_before(p, t->out[k]);
	}
	return before;
}

/* --- Host by host ------------------------------------------------------------- */

static int
check_host(struct replay *p, struct arena *mem, uint32_t host,
    struct traffic *t)
{
	int64_t kb = p->free_kb[host], vcpus = p->free_vcpus[host];
	int64_t need_kb = 0, need_vcpus = 0;

	for (size_t i = 0; i < t->nin; i++) {
		need_kb += weight(p, t->in[i], false, false);
		need_vcpus += weight(p, t->in[i], false, true);
	}
	kb += need_kb; /* what was free before all this */
	vcpus += need_vcpus;
	for (size_t i = 1; i < t->nout; i++) {
		kb -= weight(p, t->out[i], true, false);
		vcpus -= weight(p, t->out[i], true, true);
	}
	if (t->nin == 0 || (need_kb <= kb && need_vcpus <= vcpus))
		return 0;
	t->before = orders(p, mem, t);
	t->need = arena_array(mem, t->nin, sizeof *t->need);
	t->have = arena_array(mem, t->nout, sizeof *t->have);
	t->given = arena_array(mem, t->nin * t->nout, sizeof *t->given);
	t->queue = arena_array(mem, t->nin, sizeof *t->queue);
	t->via = arena_array(mem, t->nout, sizeof *t->via);
	t->back = arena_array(mem, t->nin, sizeof *t->back);
	t->seen_in = arena_array(mem, t->nin, sizeof *t->seen_in);
	t->seen_out = arena_array(mem, t->nout, sizeof *t->seen_out);
	return check_traffic(p, t, host, false, kb) == 0 &&
	    check_traffic(p, t, host, true, vcpus) == 0 ? 0 : -1;
}

/* Moves sorted by the host that they lead to, or from: those of host h begin at
 * list[first[h]], with one unused element in front. */
struct by_host {
	uint32_t *first, *list;
};

static struct by_host
sort_by_host(struct replay *p, struct arena *mem, bool arrivals)
{
	size_t n = p->f->nhosts;
	struct by_host b = {
		arena_array(mem, n + 1, sizeof *b.first),
		arena_array(mem, p->r->n + n, sizeof *b.list),
	};
	uint32_t *next = arena_array(mem, n + 1, sizeof *next);

	for (size_t i = 0; i < p->r->n; i++) {
		uint32_t h = arrivals ? p->r->v[i].to : p->r->v[i].from;

		if (h != FLEET_NONE)
			b.first[h + 1]++;
	}
	for (size_t i = 0; i < n; i++) {
		b.first[i + 1] += b.first[i] + 1;
		next[i] = b.first[i] + 1;
	}
	for (uint32_t i = 0; i < p->r->n; i++) {
		uint32_t h = arrivals ? p->r->v[i].to : p->r->v[i].from;

		if (h != FLEET_NONE)
			b.list[next[h]++] = i;
	}
	return b;
}

int
replay_rooms(struct replay *p)
{
	struct by_host in = sort_by_host(p, &p->mem, true);
	struct by_host out = sort_by_host(p, &p->mem, false);
	struct arena mem = { NULL };
	int rc = 0;

	for (uint32_t h = 0; h < p->f->nhosts && rc == 0; h++) {
		struct traffic t = {
			.in = in.list + in.first[h] + 1,
			.nin = in.first[h + 1] - in.first[h] - 1,
			.out = out.list + out.first[h],
			.nout = out.first[h + 1] - out.first[h],
		};

		rc = check_host(p, &mem, h, &t);
		arena_reset(&mem);
	}
	arena_free(&mem);
	return rc;
}

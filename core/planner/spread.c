/* One migration after the other, always the one that evens out most. Of a sum of
 * standard deviations the slope tells which that is: the change of each variance,
 * weighed by how small it is already. The few best by slope are then measured.
 *
 * Figures are fractions of a host, or VMs, times ONE. */
#include "core/planner/spread.h"

#include <stdlib.h>

#include "core/base/mem.h"
#include "core/planner/settle.h"

enum { MEMORY, VCPUS, LOAD, FIGURES };
enum { MEASURED = 8 }; /* candidates per step */
enum { WORTH_PM = 3 }; /* of what is uneven, per mille: less is not worth it */

#define ONE 65536

static const int64_t weights[FIGURES] = { 1, 1, 4 };

struct figures {
	int64_t v[FIGURES];
};

struct spreading {
	struct seats *s;
	struct figures *host; /* per host */
	int64_t n;            /* open hosts */
	struct figures sum, squares;
	bool counts;          /* no VM's load is known */
	int64_t cpus, vms;    /* of all open hosts */
	uint32_t *targets;    /* hosts that are worth a look, in order */
	size_t ntargets;
};

/* --- The measure --------------------------------------------------------------- */

static int64_t
root(int64_t x)
{
	int64_t r = 0;

	for (int64_t bit = INT64_C(1) << 62; bit > 0; bit >>= 2) {
		if (x >= r + bit) {
			x -= r + bit;
			r = (r >> 1) + bit;
		} else {
			r >>= 1;
		}
	}
	return r;
}

/* What the VM is of that host. */
static struct figures
share(const struct spreading *p, uint32_t vm, uint32_t host)
{
	const struct fleet_vm *v = &p->s->f->vms[vm];
	const struct fleet_host *h = &p->s->f->hosts[host];
	int64_t cpus = h->cpus > 0 ? h->cpus : 1;

	return (struct figures){ {
		[MEMORY] = h->mem_kb > 0 ? seats_kb(p->s, vm, host) * ONE /
		    h->mem_kb : 0,
		[VCPUS] = v->vcpus * (int64_t)ONE / cpus,
		/* By number, a host of twice the size gets twice as many. */
		[LOAD] = p->counts ? ONE * p->cpus / (p->n * cpus) :
		    v->load > 0 ? v->load * (int64_t)ONE / 1000 / cpus : 0,
	} };
}

static void
set_figure(struct spreading *p, uint32_t host, size_t k, int64_t x)
{
	int64_t *v = &p->host[host].v[k];

	p->sum.v[k] += x - *v;
	p->squares.v[k] += x * x - *v * *v;
	*v = x;
}

static void
add_share(struct spreading *p, uint32_t vm, uint32_t host, int sign)
{
	struct figures x = share(p, vm, host);

	for (size_t k = 0; k < FIGURES; k++)
		set_figure(p, host, k, p->host[host].v[k] + sign * x.v[k]);
}

/* n times the standard deviation. */
static int64_t
deviation(const struct spreading *p, size_t k)
{
	return root(p->n * p->squares.v[k] - p->sum.v[k] * p->sum.v[k]);
}

static int64_t
unevenness(const struct spreading *p)
{
	int64_t sum = 0;

	for (size_t k = 0; k < FIGURES; k++)
		sum += weights[k] * deviation(p, k);
	return sum;
}

/* --- Steps ---------------------------------------------------------------------- */

struct step_to {
	uint32_t vm, host;
	int64_t slope; /* below 0: evens out */
};

static void
keep_best(struct step_to *best, size_t *n, struct step_to c)
{
	size_t i;

	if (*n == MEASURED && c.slope >= best[MEASURED - 1].slope)
		return;
	*n += *n < MEASURED;
	for (i = *n - 1; i > 0 && best[i - 1].slope > c.slope; i--)
		best[i] = best[i - 1];
	best[i] = c;
}

static void
try_host(const struct spreading *p, const struct figures *steep, uint32_t vm,
    uint32_t h, int64_t slope, struct step_to *best, size_t *n)
{
	const struct seats *s = p->s;
	uint32_t at = s->at[vm];
	struct figures on;

	if (h == at || s->free_kb[h] < seats_kb(s, vm, h))
		return;
	on = share(p, vm, h);
	for (size_t k = 0; k < FIGURES; k++)
		slope += steep->v[k] * ((on.v[k] * (on.v[k] +
		    2 * p->host[h].v[k]) - 2 * on.v[k] * p->sum.v[k] /
		    p->n) / ONE);
	if (slope < 0 && (*n < MEASURED || slope < best[MEASURED - 1].slope) &&
	    seats_live(s->f, vm, s->from[vm], h) &&
	    seats_judge(s, vm, h) == SEAT_OK &&
	    seats_soft(s, vm, h) <= seats_soft(s, vm, at))
		keep_best(best, n, (struct step_to){ vm, h, slope });
}

/* Whom no rule keeps from any host is only offered those that could be best. */
static void
look_at(const struct spreading *p, const struct figures *steep, uint32_t vm,
    struct step_to *best, size_t *n)
{
	const struct fleet_vm *v = &p->s->f->vms[vm];
	uint32_t at = p->s->at[vm];
	struct figures off = share(p, vm, at);
	int64_t leaves = 0;

	for (size_t k = 0; k < FIGURES; k++)
		leaves += steep->v[k] * ((off.v[k] * (off.v[k] -
		    2 * p->host[at].v[k]) + 2 * off.v[k] * p->sum.v[k] /
		    p->n) / ONE);
	if (v->ngroups == 0 && v->allowed == NULL && v->nprefer == 0 &&
	    v->nrefused == 0) {
		for (size_t i = 0; i < p->ntargets; i++)
			try_host(p, steep, vm, p->targets[i], leaves, best, n);
		return;
	}
	for (uint32_t h = 0; h < p->s->f->nhosts; h++)
		if (p->s->open[h])
			try_host(p, steep, vm, h, leaves, best, n);
}

/* Whether a is as good as b for every VM: of the same make, and with no more of
 * anything. Of equal ones the first stands for all. */
static bool
stands_for(const struct spreading *p, uint32_t a, uint32_t b)
{
	const struct fleet_host *x = &p->s->f->hosts[a], *y = &p->s->f->hosts[b];
	bool same = true;

	if (x->kind != y->kind || x->mem_kb != y->mem_kb ||
	    x->cpus != y->cpus || x->vcpus_max != y->vcpus_max)
		return false;
	for (size_t k = 0; k < FIGURES; k++) {
		if (p->host[a].v[k] > p->host[b].v[k])
			return false;
		same = same && p->host[a].v[k] == p->host[b].v[k];
	}
	return !same || a < b;
}

static void
list_targets(struct spreading *p)
{
	uint32_t n = (uint32_t)p->s->f->nhosts;

	p->ntargets = 0;
	for (uint32_t h = 0; h < n; h++) {
		bool worse = !p->s->open[h];

		for (uint32_t i = 0; i < n && !worse; i++)
			worse = i != h && p->s->open[i] && stands_for(p, i, h);
		if (!worse)
			p->targets[p->ntargets++] = h;
	}
}

/* By how much a deviation changes with its square: by half of 1 / d where d is
 * large, and where it is small by what one VM makes of it. */
static struct figures
slopes(const struct spreading *p)
{
	struct figures steep;

	for (size_t k = 0; k < FIGURES; k++) {
		int64_t d = deviation(p, k);
		int64_t one = root(2 * p->n) * p->sum.v[k] / (p->vms + 1);

		steep.v[k] = weights[k] * (INT64_C(1) << 33) /
		    (d + (d > one ? d : one) + 1);
	}
	return steep;
}

static void
take_step(struct spreading *p, uint32_t vm, uint32_t host)
{
	add_share(p, vm, p->s->at[vm], -1);
	add_share(p, vm, host, 1);
	seats_put(p->s, vm, host);
}

static bool
step(struct spreading *p)
{
	struct step_to best[MEASURED], *chosen = NULL;
	int64_t was = unevenness(p), least = was - was * WORTH_PM / 1000;
	struct figures steep = slopes(p);
	size_t n = 0;

	list_targets(p);
	for (uint32_t i = 0; i < p->s->f->nvms; i++)
		if (p->s->at[i] != FLEET_NONE && p->s->f->vms[i].live &&
		    p->s->open[p->s->at[i]])
			look_at(p, &steep, i, best, &n);
	for (size_t i = 0; i < n; i++) {
		uint32_t at = p->s->at[best[i].vm];
		size_t mark = seats_mark(p->s);
		int64_t now;

		take_step(p, best[i].vm, best[i].host);
		now = unevenness(p);
		take_step(p, best[i].vm, at);
		seats_undo(p->s, mark);
		if (now < least) {
			least = now;
			chosen = &best[i];
		}
	}
	if (chosen != NULL)
		take_step(p, chosen->vm, chosen->host);
	return chosen != NULL;
}

/* --- All of it -------------------------------------------------------------------- */

static bool
put_right(struct spreading *p)
{
	struct seats *s = p->s;
	bool any = false;

	for (uint32_t i = 0; i < s->f->nvms; i++) {
		size_t mark = seats_mark(s);
		uint32_t host;

		if (!seats_is_wrong(s, i))
			continue;
		seats_put(s, i, FLEET_NONE);
		host = settle_host(s, i);
		seats_undo(s, mark);
		if (host == FLEET_NONE || host == s->at[i])
			continue;
		take_step(p, i, host);
		any = true;
	}
	return any;
}

void
spread(struct seats *s)
{
	struct spreading p = { .s = s, .counts = true };

	p.host = x_calloc(s->f->nhosts + 1, sizeof *p.host);
	p.targets = x_calloc(s->f->nhosts + 1, sizeof *p.targets);
	for (size_t i = 0; i < s->f->nhosts; i++) {
		p.n += s->open[i];
		p.cpus += s->open[i] ? s->f->hosts[i].cpus : 0;
	}
	for (size_t i = 0; i < s->f->nvms; i++)
		if (s->f->vms[i].load >= 0)
			p.counts = false;
	for (uint32_t i = 0; i < s->f->nvms; i++)
		if (s->at[i] != FLEET_NONE && s->open[s->at[i]]) {
			add_share(&p, i, s->at[i], 1);
			p.vms++;
		}
	for (size_t i = 0; i < 2 * s->f->nvms; i++)
		if (!put_right(&p) && !step(&p))
			break;
	x_free(p.host);
	x_free(p.targets);
}

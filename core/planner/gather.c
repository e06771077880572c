/* Where a rule wants VMs together, none of them has a place by itself: the first one
 * that came would be kept from every host by those that run elsewhere. */
#include "core/planner/gather.h"

enum { FELLOWS_MAX = 16 };

static bool
holds(const uint32_t *v, size_t n, uint32_t vm)
{
	for (size_t i = 0; i < n; i++)
		if (v[i] == vm)
			return true;
	return false;
}

/* The VM and those with it, and those with them; 0: nobody is, or too many are. Who
 * does not run, and is not to, does not count. */
static size_t
list_fellows(const struct seats *s, uint32_t vm, uint32_t v[FELLOWS_MAX])
{
	size_t n = 1;

	v[0] = vm;
	for (size_t i = 0; i < n; i++) {
		const struct fleet_vm *x = &s->f->vms[v[i]];

		for (size_t k = 0; k < x->ngroups; k++) {
			const struct fleet_group *g =
			    &s->f->groups[x->groups[k]];

			for (size_t l = 0; g->hard && !g->apart && l < g->n;
			     l++) {
				uint32_t w = g->vms[l];

				if (holds(v, n, w) || (s->at[w] == FLEET_NONE &&
				    (s->part[w] & SEATS_NAMED) == 0))
					continue;
				if (n == FELLOWS_MAX)
					return 0;
				v[n++] = w;
			}
		}
	}
	return n > 1 ? n : 0;
}

static bool
bring(struct seats *s, const uint32_t *v, size_t n, uint32_t host)
{
	for (size_t i = 0; i < n; i++) {
		if (s->still && s->from[v[i]] != host &&
		    (s->part[v[i]] & SEATS_NAMED) == 0)
			return false;
		seats_put(s, v[i], FLEET_NONE);
	}
	for (size_t i = 0; i < n; i++) {
		if (seats_judge(s, v[i], host) != SEAT_OK)
			return false;
		seats_put(s, v[i], host);
	}
	for (size_t i = 0; i < n; i++)
		if (!seats_is_lawful(s, v[i]))
			return false;
	return true;
}

bool
gather(struct seats *s, uint32_t vm)
{
	struct reorg_cost best = reorg_cost_worth(&s->cost);
	uint32_t v[FELLOWS_MAX], to = FLEET_NONE;
	size_t n = list_fellows(s, vm, v), mark = seats_mark(s);

	for (uint32_t h = 0; n > 0 && h < s->f->nhosts; h++) {
		if (s->open[h] && bring(s, v, n, h) &&
		    reorg_cost_cmp(&s->cost, &best) < 0) {
			best = s->cost;
			to = h;
		}
		seats_undo(s, mark);
	}
	return to != FLEET_NONE && bring(s, v, n, to);
}

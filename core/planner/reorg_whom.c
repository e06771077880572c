/* For whom others give way. Hosts tell who came to them, but not who needed it: that
 * one's move waits, by itself or through others, for the one that makes room. */
#include "core/base/mem.h"
#include "core/planner/reorg_priv.h"

static bool
waits(const struct move *v, const bool *waiting)
{
	for (size_t i = 0; i < v->nafter; i++)
		if (waiting[v->after[i]])
			return true;
	return false;
}

/* Those that the goal is about come first, then the most important one. */
static bool
is_better(const struct seats *s, uint32_t a, uint32_t b)
{
	const struct fleet_vm *vms = s->f->vms;
	bool named = (s->part[a] & SEATS_NAMED) != 0;

	if (b == FLEET_NONE || named != ((s->part[b] & SEATS_NAMED) != 0))
		return b == FLEET_NONE || named;
	if (vms[a].priority != vms[b].priority)
		return vms[a].priority < vms[b].priority;
	return a < b;
}

/* The better one of best and those that have to be where the VM is, but for the one
 * that makes room. */
static uint32_t
best_fellow(const struct seats *end, uint32_t vm, uint32_t but, uint32_t best)
{
	const struct fleet_vm *v = &end->f->vms[vm];

	for (size_t i = 0; i < v->ngroups; i++) {
		const struct fleet_group *g = &end->f->groups[v->groups[i]];

		for (size_t k = 0; g->hard && !g->apart && k < g->n; k++)
			if (g->vms[k] != but &&
			    end->at[g->vms[k]] == end->at[vm] &&
			    is_better(end, g->vms[k], best))
				best = g->vms[k];
	}
	return best;
}

/* Who was stopped for a moment and waits to come back waits for the sake of those
 * for whom it was stopped. */
static bool
spread_back(const struct reorg *r, bool *waiting)
{
	bool any = false;

	for (size_t i = 0; i < r->n; i++) {
		const struct move *m = &r->v[i];

		for (size_t k = 0; m->why == WHY_AGAIN && waiting[i] &&
		     k < m->nafter; k++) {
			uint32_t stop = m->after[k];

			if (r->v[stop].vm != m->vm || waiting[stop])
				continue;
			waiting[stop] = any = true;
		}
	}
	return any;
}

/* Who comes somewhere by a move that waits for this one. */
static uint32_t
best_waiting(const struct reorg *r, const struct seats *end, size_t move,
    bool *waiting, bool fellows)
{
	uint32_t best = FLEET_NONE;

	for (size_t i = 0; i < r->n; i++) {
		uint32_t vm = r->v[i].vm;

		waiting[i] = waiting[i] || waits(&r->v[i], waiting);
		if (!waiting[i] || r->v[i].to == FLEET_NONE)
			continue;
		if (vm != r->v[move].vm && is_better(end, vm, best))
			best = vm;
		if (fellows)
			best = best_fellow(end, vm, r->v[move].vm, best);
	}
	return best;
}

/* A VM is only stopped for a more important one: who that is may be farther to
 * seek. to: from whom comes there on, as well. */
static uint32_t
find_whom(const struct reorg *r, const struct seats *end, size_t move,
    uint32_t to, bool *waiting)
{
	const struct fleet_vm *vms = end->f->vms;
	bool fellows = false, more = true;
	uint32_t best = FLEET_NONE;

	for (size_t i = 0; i < r->n; i++)
		waiting[i] = i == move || (to != FLEET_NONE &&
		    r->v[i].to == to);
	while (more) {
		best = best_waiting(r, end, move, waiting, fellows);
		more = r->v[move].kind == MOVE_STOP && (best == FLEET_NONE ||
		    vms[best].priority >= vms[r->v[move].vm].priority) &&
		    (!fellows || spread_back(r, waiting));
		fellows = true;
	}
	return best;
}

static bool
has_fellows(const struct fleet *f, uint32_t vm)
{
	for (size_t i = 0; i < f->vms[vm].ngroups; i++) {
		const struct fleet_group *g = &f->groups[f->vms[vm].groups[i]];

		if (g->hard && !g->apart)
			return true;
	}
	return false;
}

static bool
outranks(const struct fleet *f, uint32_t whom, uint32_t vm)
{
	return whom != FLEET_NONE && f->vms[whom].priority < f->vms[vm].priority;
}

/* Who has the room where a rule wants the VM to be, but for those with whom it is to be
 * there. */
static uint32_t
best_stranger(const struct seats *end, uint32_t vm, uint32_t host)
{
	uint32_t best = FLEET_NONE;

	for (uint32_t w = end->first[host]; w != FLEET_NONE; w = end->next[w])
		if (end->from[w] != host && outranks(end->f, w, vm) &&
		    !fleet_together(end->f, vm, w) && is_better(end, w, best))
			best = w;
	return best;
}

/* For whom one is stopped that could have stayed, had others not gone to `to`, where it
 * has to be as well. */
static uint32_t
find_whom_there(const struct reorg *r, const struct seats *end, size_t move,
    uint32_t to, bool *waiting)
{
	uint32_t vm = r->v[move].vm, whom = FLEET_NONE;

	if (to != FLEET_NONE && end->at[vm] == FLEET_NONE)
		whom = best_stranger(end, vm, to);
	return to == FLEET_NONE || whom != FLEET_NONE ? whom :
	    find_whom(r, end, move, to, waiting);
}

void
reorg_name_whom(struct reorg *r, const struct seats *end)
{
	bool *waiting = x_calloc(r->n + 1, sizeof *waiting);

	for (size_t i = 0; i < r->n; i++) {
		struct move *m = &r->v[i];
		uint32_t whom = m->why != WHY_ROOM ? FLEET_NONE :
		    find_whom(r, end, i, FLEET_NONE, waiting);

		if (m->why == WHY_ROOM && m->kind == MOVE_STOP &&
		    !outranks(end->f, whom, m->vm))
			whom = find_whom_there(r, end, i,
			    seats_drawn_to(end, m->vm), waiting);
		if (whom != FLEET_NONE) {
			m->whom = whom;
		} else if (m->why == WHY_ROOM && has_fellows(end->f, m->vm)) {
			m->why = WHY_RULE; /* it follows its group */
			m->whom = FLEET_NONE;
		}
	}
	x_free(waiting);
}

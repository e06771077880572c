/* The lines of a plan on the screen. The selection is a VM: when the plan is made
 * anew it stays with it. */
#include "tui/session/planning.h"

#include "core/base/mem.h"
#include "core/model/model.h"

void
planning_close(struct planning *p)
{
	replan_free(&p->r);
	x_free(p->stays);
	x_free(p->down);
	x_free(p->reason);
	*p = (struct planning){ .state = PLANNING_NONE };
}

bool
planning_is_confirmed(const struct planning *p, uint32_t host)
{
	for (size_t i = 0; i < p->ndown; i++)
		if (p->down[i] == host)
			return true;
	return false;
}

const struct host *
planning_live_host(const struct planning *p, const struct model *m)
{
	for (size_t i = 0; i < p->r.want.nhosts; i++) {
		const struct host *h = model_host(m,
		    p->r.fleet.hosts[p->r.want.hosts[i]].id);

		if (h->health == HOST_LIVE)
			return h;
	}
	return NULL;
}

static size_t
count_out(const struct replan *r)
{
	size_t n = 0;

	for (size_t i = 0; i < r->nedits; i++)
		n += r->edits[i].host == MODEL_NONE;
	return n;
}

/* One that is left out is on no other line: the planner says "it is left" of it. */
static bool
is_out(const struct replan *r, const struct left *l)
{
	const struct replan_edit *e = replan_edit_of(r,
	    r->fleet.vms[l->vm].id);

	return e != NULL && e->host == MODEL_NONE;
}

static size_t
count_left(const struct replan *r)
{
	size_t n = 0;

	for (size_t i = 0; i < r->reorg.nleft; i++)
		n += !is_out(r, &r->reorg.left[i]);
	return n;
}

size_t
planning_count(const struct planning *p)
{
	return p->r.reorg.n + count_left(&p->r) + count_out(&p->r) + p->nstays;
}

struct planning_line
planning_line(const struct planning *p, size_t i)
{
	const struct replan *r = &p->r;

	if (i < r->reorg.n)
		return (struct planning_line){ .kind = PLANNING_MOVE,
			.move = &r->reorg.v[i],
			.vm = r->fleet.vms[r->reorg.v[i].vm].id };
	i -= r->reorg.n;
	for (size_t k = 0; k < r->reorg.nleft; k++) {
		const struct left *l = &r->reorg.left[k];

		if (!is_out(r, l) && i-- == 0)
			return (struct planning_line){ .kind = PLANNING_LEFT,
				.left = l, .vm = r->fleet.vms[l->vm].id };
	}
	for (size_t k = 0; k < r->nedits; k++)
		if (r->edits[k].host == MODEL_NONE && i-- == 0)
			return (struct planning_line){ .kind = PLANNING_OUT,
				.vm = r->edits[k].vm };
	if (i < p->nstays)
		return (struct planning_line){ .kind = PLANNING_STAY,
			.stay = &p->stays[i], .vm = p->stays[i].vm };
	return (struct planning_line){ .kind = PLANNING_OUT,
		.vm = MODEL_NONE };
}

size_t
planning_row(const struct planning *p)
{
	size_t n = planning_count(p);

	for (size_t i = 0; i < n; i++)
		if (planning_line(p, i).vm == p->vm)
			return i;
	return p->row < n ? p->row : n > 0 ? n - 1 : 0;
}

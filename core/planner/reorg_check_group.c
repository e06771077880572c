/* Hard groups: those that are to be apart are at every moment that a plan's `after`
 * allow, those that are to be together are in the end. */
#include "core/planner/reorg_check_priv.h"

/* Whether the VM may be on that host when the move, whose walk was done, begins.
 * What comes by a later move is for that one's turn. */
static bool
may_be_there(const struct replay *p, uint32_t vm, uint32_t host, uint32_t move)
{
	uint32_t leaves = FLEET_NONE;

	for (uint32_t i = p->last[vm];; i = p->prev[i]) {
		uint32_t at = i == FLEET_NONE ? p->first[vm] : p->r->v[i].to;

		if (at == host && (i == FLEET_NONE || i < move) &&
		    (leaves == FLEET_NONE || !replay_before(p, leaves)))
			return true;
		if (i == FLEET_NONE)
			return false;
		leaves = i;
	}
}

static int
check_apart(struct replay *p, const struct fleet_group *g, uint32_t move)
{
	const struct move *v = &p->r->v[move];
	char step[REPLAY_STEP];

	replay_walk(p, move);
	for (size_t i = 0; i < g->n; i++)
		if (g->vms[i] != v->vm &&
		    may_be_there(p, g->vms[i], v->to, move))
			return err_set(p->err, ERR_REFUSED, "the plan's %s may "
			    "begin while %s is there, and %s keeps them apart",
			    replay_step(step, p, move),
			    p->f->vms[g->vms[i]].name, g->name);
	return 0;
}

/* Whom the plan brought somewhere is with all others that run. */
static int
check_together(const struct replay *p, const struct fleet_group *g)
{
	for (size_t i = 0; i < g->n; i++) {
		uint32_t a = g->vms[i];

		if (p->last[a] == FLEET_NONE || p->at[a] == FLEET_NONE ||
		    p->at[a] == p->first[a])
			continue;
		for (size_t k = 0; k < g->n; k++) {
			uint32_t b = g->vms[k];

			if (p->at[b] != FLEET_NONE && p->at[b] != p->at[a])
				return err_set(p->err, ERR_REFUSED, "the plan "
				    "leaves %s on %s and %s on %s, and %s "
				    "keeps them together", p->f->vms[a].name,
				    p->f->hosts[p->at[a]].name,
				    p->f->vms[b].name,
				    p->f->hosts[p->at[b]].name, g->name);
		}
	}
	return 0;
}

int
replay_groups(struct replay *p)
{
	const struct fleet *f = p->f;

	for (uint32_t i = 0; i < p->r->n; i++) {
		const struct fleet_vm *vm = &f->vms[p->r->v[i].vm];

		for (size_t k = 0; k < vm->ngroups; k++) {
			const struct fleet_group *g = &f->groups[vm->groups[k]];

			if (p->r->v[i].to != FLEET_NONE && g->hard &&
			    g->apart && check_apart(p, g, i) != 0)
				return -1;
		}
	}
	for (size_t i = 0; i < f->ngroups; i++)
		if (f->groups[i].hard && !f->groups[i].apart &&
		    check_together(p, &f->groups[i]) != 0)
			return -1;
	return 0;
}

/* Decides when guard moves VMs, and itself, off a host that is up but has lost
 * its uplink or a disk. Each wait runs only while another host would do better,
 * so a fault that all share starts none. A new guard begins its waits again. */
#include <string.h>

#include "core/alarms/incident.h"
#include "core/guard/guard_priv.h"
#include "core/model/pacemaker.h"
#include "core/protect/hostfault.h"
#include "core/protect/poolfault.h"

enum {
	PATIENCE_MS = 75000, /* a minute, and the age of a host's report */
	RETURN_MS = 600000,  /* the same, for a host that the VM has fled */
	FLED_MS = 3600000,   /* for so long after that host's repair */
	RETRY_MS = 20000,
	DOUBLINGS = 5,
};

/* --- Waiting --- */

static void
follow(struct guard_wait *w, bool holds, struct mono now)
{
	if (!holds)
		*w = (struct guard_wait){ .runs = false };
	else if (!w->runs)
		*w = (struct guard_wait){ true, now,
			.due = mono_add_ms(now, PATIENCE_MS) };
}

static bool
is_due(const struct guard_wait *w, struct mono now)
{
	return w->runs && mono_reached(w->due, now);
}

static void
count_try(struct guard_wait *w, struct mono now)
{
	w->due = mono_add_ms(now, (int64_t)RETRY_MS << w->tries);
	w->tries += w->tries < DOUBLINGS;
}

static bool
may_act(const struct guard *g)
{
	return g->conf->on_host_down == ON_AUTO && !g->io.quiet &&
	    notice_find(g->m, NOTICE_HOLD, g->cluster, "") == NULL;
}

/* --- VMs --- */

static bool
should_leave(const struct guard *g, const struct vm *vm)
{
	return hostfault_hits_any(g->m, vm) &&
	    !host_kept_empty(model_host(g->m, vm->host)) &&
	    poolfault_host(g->m, vm) == MODEL_NONE &&
	    hostfault_has_refuge(g->m, vm) && !hostfault_is_tied(g->m, vm);
}

static bool
has_fled(const struct guard *g, const struct vm *vm, const struct host *h)
{
	const struct incidents *all =
	    g->io.alarms != NULL ? alarms_incidents(g->io.alarms) : NULL;

	for (size_t k = 0; all != NULL && k < all->n; k++) {
		const struct incident *i = &all->v[k];
		const struct incident_vm *v = incident_vm(i, vm->name);

		if (incident_spares_vms(i) && v != NULL &&
		    strcmp(v->from, h->name) == 0 &&
		    strcmp(v->to, h->name) != 0 &&
		    (i->over_ms == 0 ||
			notice_since_ms(g->m, i->over_ms) < FLED_MS))
			return true;
	}
	return false;
}

static bool
may_flee_to(struct guard *g, const struct vm *vm, const struct host *h)
{
	const struct guard_wait *w = &guard_vm_of(g, vm->name)->retreat;

	return w->runs && hostfault_is_refuge(g->m, vm, h) &&
	    mono_diff_ms(g->now, w->since) >=
	    (has_fled(g, vm, h) ? RETURN_MS : PATIENCE_MS);
}

static bool
may_flee(struct guard *g, const struct vm *vm)
{
	if (vm->state != VM_RUNNING || !should_leave(g, vm) ||
	    !is_due(&guard_vm_of(g, vm->name)->retreat, g->now) ||
	    guard_has_job(g, vm))
		return false;
	FOR_EACH_HOST (h, g->m)
		if (may_flee_to(g, vm, h))
			return true;
	return false;
}

bool
guard_retreat_goal(struct guard *g, struct goal *goal)
{
	if (!may_act(g) || g->job != 0)
		return false;
	FOR_EACH_VM (vm, g->m)
		if (vm->cluster == g->cluster && may_flee(g, vm)) {
			const char *const words[] = {
				goal_infos[REORG_EVACUATE].word,
				model_host(g->m, vm->host)->name
			};

			return goal_parse(goal, words, 2, NULL) == 0;
		}
	return false;
}

static void
adjust_retreat(struct guard *g, struct replan *r, struct fleet_vm *x)
{
	const struct vm *vm = model_vm(g->m, x->id);

	x->wanted &= x->at != FLEET_NONE;
	if (!reorg_names_host(&r->want, x->at) || !may_flee(g, vm)) {
		x->live = false;
		x->stuck = "it has no need to move now";
		return;
	}
	count_try(&guard_vm_of(g, vm->name)->retreat, g->now);
	for (uint32_t i = g->first; i < g->end; i++)
		if (i != vm->host && !may_flee_to(g, vm, model_host(g->m, i)))
			refusals_add(&r->refused, vm->id, i,
			    "that host has a fault too");
}

/* For a failback or a balance. */
static void
refuse_return(struct guard *g, struct replan *r, const struct vm *vm)
{
	for (uint32_t i = g->first; i < g->end; i++)
		if (i != vm->host &&
		    (g->hosts[i].sick || has_fled(g, vm, model_host(g->m, i))))
			refusals_add(&r->refused, vm->id, i,
			    "that host has had a fault within the last hour");
}

void
guard_retreat_adjust(struct guard *g, struct replan *r, struct fleet_vm *x)
{
	if (r->goal.kind == REORG_EVACUATE)
		adjust_retreat(g, r, x);
	else if (!reorg_is_need(r->goal.kind))
		refuse_return(g, r, model_vm(g->m, x->id));
}

/* --- Guard itself --- */

static uint32_t
better_host(const struct guard *g)
{
	uint32_t self = conf_self(model_conf(g->m));

	if (g->conf->ha != HA_ON_HOSTS || self == CONF_NO_HOST ||
	    !g->hosts[self].sick)
		return MODEL_NONE;
	for (uint32_t i = g->first; i < g->end; i++)
		if (model_has_fresh_defs(g->m, i) && !g->hosts[i].sick &&
		    !host_kept_empty(model_host(g->m, i)) &&
		    health_check_space(g->m, i, NULL) == 0 &&
		    pacemaker_check_armed(g->m, i, NULL) == 0)
			return i;
	return MODEL_NONE;
}

/* The next guard would let them wait again. */
static bool
has_untried_vms(struct guard *g)
{
	FOR_EACH_VM (vm, g->m)
		if (vm->cluster == g->cluster && may_flee(g, vm) &&
		    guard_vm_of(g, vm->name)->retreat.tries == 0)
			return true;
	return false;
}

uint32_t
guard_take_successor(struct guard *g)
{
	uint32_t host =
	    is_due(&g->retreat, g->now) ? better_host(g) : MODEL_NONE;

	if (host == MODEL_NONE || g->hosts[host].unsynced[0] != '\0' ||
	    g->drafting || jobs_running(g->io.jobs) > 0 || has_untried_vms(g))
		return MODEL_NONE;
	count_try(&g->retreat, g->now);
	return host;
}

void
guard_follow_faults(struct guard *g)
{
	bool acts = may_act(g);

	for (uint32_t i = g->first; i < g->end; i++)
		g->hosts[i].sick = hostfault_is_sick(g->m, model_host(g->m, i));
	follow(&g->retreat, acts && better_host(g) != MODEL_NONE, g->now);
	for (struct guard_vm *s = g->vms; s < g->vms + g->nvms; s++)
		s->should_leave = false;
	FOR_EACH_VM (vm, g->m)
		if (acts && vm->cluster == g->cluster && vm->ncopies > 0 &&
		    g->hosts[vm->host].sick && should_leave(g, vm))
			guard_vm_of(g, vm->name)->should_leave = true;
	for (struct guard_vm *s = g->vms; s < g->vms + g->nvms; s++)
		follow(&s->retreat, s->should_leave, g->now);
}

/* Goal, fleet and plan together. An edit is a rule for this plan alone: the
 * planner works with it as with all others, so that an edited plan is as right
 * as any. */
#include "core/planner/replan.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/model/wanted.h"
#include "core/planner/fleet_arrivals.h"
#include "core/planner/fleet_disks.h"
#include "core/planner/fleet_model.h"
#include "core/planner/reorg_check.h"
#include "core/planner/reorg_plan.h"

int
replan_begin(struct replan *r, struct goal *g, const char *cluster,
    const struct model *m, struct err *err)
{
	r->goal = *g;
	*g = (struct goal){ .names = NULL };
	goal_expand_sites(&r->goal, model_conf(m), cluster);
	if (goal_cluster(&r->cluster, &r->goal, cluster, m, err) != 0)
		return -1;
	return replan_look(r, m, err);
}

static void
forget(struct replan *r)
{
	reorg_free(&r->reorg);
	fleet_free(&r->fleet);
	x_free(r->hosts);
	r->hosts = NULL;
}

void
replan_free(struct replan *r)
{
	forget(r);
	goal_free(&r->goal);
	x_free(r->edits);
	refusals_free(&r->refused);
	*r = (struct replan){ .cluster = 0 };
}

/* --- Edits -------------------------------------------------------------------
 */

const struct replan_edit *
replan_edit_of(const struct replan *r, uint32_t vm)
{
	for (size_t i = 0; i < r->nedits; i++)
		if (r->edits[i].vm == vm)
			return &r->edits[i];
	return NULL;
}

void
replan_drop_edit(struct replan *r, uint32_t vm)
{
	size_t n = 0;

	for (size_t i = 0; i < r->nedits; i++)
		if (r->edits[i].vm != vm)
			r->edits[n++] = r->edits[i];
	r->nedits = n;
}

void
replan_set_edit(struct replan *r, uint32_t vm, uint32_t host)
{
	replan_drop_edit(r, vm);
	r->edits = x_reallocarray(r->edits, r->nedits + 1, sizeof *r->edits);
	r->edits[r->nedits++] = (struct replan_edit){ vm, host };
}

static void
only_on(struct fleet *f, struct fleet_vm *vm, uint32_t host)
{
	uint64_t *bits = arena_array(&f->mem, f->nhosts / 64 + 1, sizeof *bits);

	for (uint32_t i = 0; i < f->nhosts; i++)
		if (f->hosts[i].id == host)
			bits[i / 64] |= UINT64_C(1) << (i % 64);
	vm->allowed = bits;
}

static void
leave_alone(struct fleet_vm *vm)
{
	vm->live = vm->cold = vm->expendable = vm->wanted = false;
	vm->stuck = "you skipped it";
}

/* Who is given a host by name goes there, whatever its move_window says. */
static void
apply_edits(const struct replan *r, struct fleet *f)
{
	for (size_t i = 0; r->live_only && i < f->nvms; i++)
		f->vms[i].cold = f->vms[i].expendable = false;
	for (size_t i = 0; r->nedits > 0 && i < f->nvms; i++) {
		struct fleet_vm *vm = &f->vms[i];
		const struct replan_edit *e = replan_edit_of(r, vm->id);

		if (e == NULL)
			continue;
		vm->not_before = NULL;
		vm->asked = e->host != MODEL_NONE;
		if (vm->asked)
			only_on(f, vm, e->host);
		else
			leave_alone(vm);
	}
}

/* Those that never left have no home for this plan. */
static void
only_away(struct replan *r)
{
	for (size_t i = 0; r->only_away && i < r->fleet.nvms; i++) {
		struct fleet_vm *vm = &r->fleet.vms[i];
		uint32_t home = fleet_home(vm);

		if (vm->away || home == FLEET_NONE ||
		    !reorg_names_host(&r->want, home))
			continue;
		vm->prefer++;
		vm->nprefer--;
		if (vm->rank != NULL)
			vm->rank++;
	}
}

/* A dead host's stored report may be older than the stop of a VM in it. */
static void
keep_stopped(struct fleet *f, const struct model *m)
{
	for (struct fleet_vm *x = f->vms; x < f->vms + f->nvms; x++) {
		const struct vm *vm = model_vm(m, x->id);

		if (vm != NULL && vm->ncopies == 1 &&
		    model_host(m, vm->host)->recalled &&
		    wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR) &&
		    notice_at_ms(notice_find(m, NOTICE_STOPPED, vm->cluster,
			vm->name)) > model_host(m, vm->host)->last_wall_ms)
			x->wanted = false;
	}
}

/* A VM without a domain counts as one of the unreachable host that has kept it
 * off. */
static void
place_lost(struct fleet *f, const struct reorg_want *want,
    const struct model *m)
{
	for (struct fleet_vm *x = f->vms; x < f->vms + f->nvms; x++) {
		const struct vm *vm = model_vm(m, x->id);
		struct wanted w;

		if (vm == NULL || x->at != FLEET_NONE || !x->wanted ||
		    !wanted_is_lost(m, vm) || !wanted_find(&w, m, vm) ||
		    w.state != WANTED_LOST)
			continue;
		for (uint32_t i = 0; i < f->nhosts; i++)
			if (f->hosts[i].id == w.host && f->hosts[i].silent &&
			    reorg_names_host(want, i))
				x->at = i;
	}
}

/* Another host of its cluster, if none of them answers; else NULL. */
static const struct host *
find_unreachable_peer(const struct host *h, const struct model *m)
{
	const struct host *found = NULL;

	FOR_EACH_HOST (peer, m) {
		if (peer == h || peer->cluster != h->cluster)
			continue;
		if (peer->seen || peer->reason == NULL)
			return NULL;
		found = peer;
	}
	return found;
}

/* --- The plan
 * ------------------------------------------------------------------- */

/* Nothing to be done and nobody knows what is to be done are two answers. A
 * failover still proves its host off, and names the VMs in doubt: staydown.h.
 */
static int
check_seen(const struct replan *r, const struct model *m, struct err *err)
{
	for (size_t i = 0; i < r->want.nhosts; i++) {
		uint32_t id = r->fleet.hosts[r->want.hosts[i]].id;
		const struct host *h =
		    id < model_nhosts(m) ? model_host(m, id) : NULL;
		const struct host *peer;

		/* Its VMs' replicas show what ran there, too. */
		if (h != NULL && h->ncopies > 0 && r->goal.kind == REORG_DOWN)
			continue;
		if (!r->told && h != NULL && !h->seen &&
		    r->goal.kind == REORG_DOWN &&
		    (peer = find_unreachable_peer(h, m)) != NULL)
			return err_set(err, ERR_UNREACHABLE,
			    "it is unknown what ran on %.64s, and %.64s is "
			    "unreachable too: %.300s",
			    h->name, peer->name, peer->reason);
		if (!r->told && !r->failover && h != NULL &&
		    (!h->seen || (h->recalled && r->goal.kind != REORG_DOWN)))
			return err_set(err, ERR_UNREACHABLE,
			    "%.64s has been unreachable since xendeck started, "
			    "so it is unknown what %s",
			    model_host(m, id)->name,
			    r->goal.kind == REORG_DOWN ?
				"ran there; a failover names the VMs that "
				"may have" :
				"runs there: try again when it answers, or, if "
				"it is down, fail it over");
	}
	return 0;
}

int
replan_look(struct replan *r, const struct model *m, struct err *err)
{
	forget(r);
	r->heeded = 0;
	if (r->failover || r->goal.kind == REORG_DOWN) {
		fleet_for_failover(&r->fleet, m, r->cluster);
		keep_stopped(&r->fleet, m);
	} else {
		fleet_of_model(&r->fleet, m, r->cluster);
		r->fleet.with_disks = r->with_disks ||
		    model_conf(m)->clusters[r->cluster].move_disks;
	}
	fleet_disks_measure(&r->fleet, m);
	fleet_mark(&r->fleet, &r->mark, m);
	if (supposed_apply(&r->supposed, &r->fleet, r->cluster, err) != 0)
		return -1;
	apply_edits(r, &r->fleet);
	refusals_apply(&r->refused, &r->fleet);
	if (goal_aim(&r->want, &r->hosts, &r->goal, &r->fleet, err) != 0)
		return -1;
	if (r->goal.kind == REORG_DOWN)
		place_lost(&r->fleet, &r->want, m);
	fleet_arrivals(&r->fleet, &r->want, m);
	only_away(r);
	return check_seen(r, m, err);
}

static int
compare_hosts(const struct fleet *now, const struct fleet *was, struct err *err)
{
	if (now->nhosts != was->nhosts)
		return err_set(err, ERR_REFUSED,
		    "the cluster has %zu hosts "
		    "now",
		    now->nhosts);
	for (size_t i = 0; i < now->nhosts; i++) {
		const struct fleet_host *h = &now->hosts[i];

		if (h->id != was->hosts[i].id || h->use != was->hosts[i].use)
			return err_set(err, ERR_REFUSED, "%.64s accepts %s",
			    h->name,
			    h->use == FLEET_OPEN ? "VMs now" : "no more VMs");
	}
	return 0;
}

/* Both have them by name. */
static int
compare_vms(const struct fleet *now, const struct fleet *was, struct err *err)
{
	for (size_t i = 0; i < now->nvms && i < was->nvms; i++) {
		const struct fleet_vm *a = &now->vms[i], *b = &was->vms[i];

		if (a->id != b->id)
			return strcmp(a->name, b->name) > 0 ?
			    err_set(err, ERR_REFUSED, "%.100s is gone",
				b->name) :
			    err_set(err, ERR_REFUSED,
				"%.100s is "
				"new",
				a->name);
		if (a->at != b->at)
			return a->at == FLEET_NONE ?
			    err_set(err, ERR_REFUSED,
				"%.100s is no longer running", a->name) :
			    err_set(err, ERR_REFUSED,
				"%.100s runs on %.64s "
				"now",
				a->name, now->hosts[a->at].name);
	}
	return now->nvms == was->nvms ? 0 :
	    now->nvms > was->nvms ? err_set(err, ERR_REFUSED, "%.100s is new",
					now->vms[was->nvms].name) :
				    err_set(err, ERR_REFUSED,
					"%.100s is "
					"gone",
					was->vms[now->nvms].name);
}

int
replan_holds(const struct replan *r, const struct model *m, struct err *err)
{
	struct fleet now;
	int rc;

	fleet_of_model(&now, m, r->cluster);
	fleet_mark(&now, &r->mark, m);
	apply_edits(r, &now);
	refusals_apply(&r->refused, &now);
	rc = compare_hosts(&now, &r->fleet, err);
	if (rc == 0) /* only then do the goal's hosts have the same indexes */
		fleet_arrivals(&now, &r->want, m);
	if (rc == 0)
		rc = compare_vms(&now, &r->fleet, err);
	/* Guard knows better than the rules which VMs should run. */
	for (size_t i = 0; rc == 0 && r->failover && i < now.nvms; i++)
		now.vms[i].wanted |= r->fleet.vms[i].wanted;
	if (rc == 0 && reorg_check_moves(&now, &r->want, &r->reorg, err) != 0)
		rc = -1;
	fleet_free(&now);
	return rc;
}

void
replan_solve(struct replan *r)
{
	reorg_free(&r->reorg);
	fleet_disks_solve(&r->reorg, &r->fleet, &r->want);
}

/* --- What hosts have against it ------------------------------------------- */

int
replan_steps_if_off(struct plan *p, const struct replan *r,
    const struct model *m, const struct probes *probes, uint32_t *stuck,
    struct err *err)
{
	uint32_t *off = x_calloc(r->fleet.nhosts + 1, sizeof *off);
	struct reorg_want sworn = { .goal = REORG_DOWN, .hosts = off };
	bool all_live = true;
	int rc;

	for (uint32_t i = 0; i < r->fleet.nhosts; i++) {
		enum host_health h =
		    model_host(m, r->fleet.hosts[i].id)->health;

		all_live &= h == HOST_LIVE;
		if (h == HOST_DOWN || h == HOST_STALE)
			off[sworn.nhosts++] = i;
	}
	rc = reorg_plan(p, &r->reorg, &r->fleet, m, probes,
	    all_live ? NULL : &sworn, stuck, err);
	x_free(off);
	return rc;
}

static bool
refuse_stuck(struct replan *r, const struct model *m,
    const struct probes *probes)
{
	struct err err = { 0 };
	bool news = false;
	uint32_t stuck;
	struct plan p;

	plan_init(&p);
	replan_steps_if_off(&p, r, m, probes, &stuck, &err);
	plan_free(&p);
	for (size_t i = 0; stuck != MODEL_NONE && i < r->fleet.nhosts; i++)
		if (r->fleet.hosts[i].use == FLEET_OPEN)
			news |= refusals_add(&r->refused, stuck,
			    r->fleet.hosts[i].id, err.msg);
	return news;
}

bool
replan_heed(struct replan *r, const struct model *m,
    const struct probes *probes)
{
	enum { OFTEN = 5 };

	if (fleet_disks_measure(&r->fleet, m))
		return true;
	if (r->heeded < OFTEN &&
	    refusals_find(&r->refused, &r->reorg, &r->fleet, m, probes) > 0)
		r->heeded++;
	else if (!r->failover || !refuse_stuck(r, m, probes))
		return false;
	if (r->spares_slow)
		refusals_spare_slow(&r->refused);
	refusals_apply(&r->refused, &r->fleet);
	return true;
}

void
replan_forget_refusals(struct replan *r)
{
	refusals_free(&r->refused);
	r->heeded = 0;
}

bool
replan_cuts_off(const struct replan *r)
{
	for (size_t i = 0; i < r->reorg.n; i++)
		if (r->reorg.v[i].kind == MOVE_COLD ||
		    r->reorg.v[i].kind == MOVE_STOP)
			return true;
	return false;
}

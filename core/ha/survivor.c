/* Renews the proof that hosts are off, for a command that is no failover. It
 * serves only a VM that loses nothing by it: no replica is promoted, and no CD
 * is left out. */
#include "core/ha/survivor.h"

#include "core/ha/failover.h"
#include "core/ha/witness.h"
#include "core/model/bootentry.h"
#include "core/model/current.h"
#include "core/model/devreach.h"
#include "core/model/hostneeds.h"
#include "core/model/hostoff.h"
#include "core/model/mirror.h"
#include "core/model/pacemaker.h"
#include "core/safety/safety.h"

enum { UNWATCHED_MS = 60 * 60 * 1000 };

static bool
is_confirmed(const struct model *m, const struct host *h)
{
	return notice_is_down_as(m, h, NOTICE_CONFIRMED);
}

/* Whether a confirmation still shows that the host does not run the VM. It
 * cannot be repeated without the operator, and somebody may have switched the
 * host on since. Only a guard would have seen that. */
static bool
still_covers(const struct model *m, const struct host *h, const char *vm)
{
	if (notice_since_ms(m, hostoff_proven_ms(m, h)) > UNWATCHED_MS &&
	    notice_find(m, NOTICE_GUARD, h->cluster, "") == NULL)
		return false;
	return model_setup(m, h->id)->text != NULL ?
	    bootentry_find(m, h->id, vm) == NULL :
	    model_conf(m)->hosts[h->id].transport == TRANSPORT_SIM;
}

bool
survivor_can_restart(const struct model *m, uint32_t cluster)
{
	if (!hostoff_covers(m, cluster, 0) || pacemaker_is_declared(m, cluster))
		return false;
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health != HOST_LIVE &&
		    !is_confirmed(m, h) &&
		    failover_proof(h, NULL, m) != PROOF_VERIFY)
			return false;
	return true;
}

/* For the VM of that name, or for any if it is NULL. */
static bool
can_prove(const struct model *m, uint32_t cluster, const char *vm)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && is_confirmed(m, h) &&
		    !still_covers(m, h, vm))
			return false;
	return survivor_can_restart(m, cluster);
}

bool
survivor_can_prove(const struct model *m, uint32_t cluster)
{
	return can_prove(m, cluster, NULL);
}

void
survivor_add_proofs(struct plan *p, const struct model *m, uint32_t cluster)
{
	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster || h->health == HOST_LIVE)
			continue;
		if (is_confirmed(m, h)) {
			witness_add_pings(p, h, m);
			continue;
		}
		failover_add_fence(p, h, "verify", REQUEST_DEAD,
		    failover_proof_text(PROOF_VERIFY), m);
		witness_add_steps(p, (uint32_t)p->n - 1, m);
	}
}

static bool
restart_needs_proofs(const struct vm *vm, const struct model *m)
{
	return survivor_can_restart(m, vm->cluster) &&
	    safety_could_restart(m, vm, vm->host, MODEL_NONE, NULL) != 0;
}

int
survivor_begin_downtime(struct downtime *d, struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err)
{
	if (!restart_needs_proofs(vm, m))
		return downtime_begin(d, p, vm, m, err);
	return downtime_begin_proven(d, p, vm, survivor_add_proofs, m, err);
}

/* Whether a start on that host has every write and every disk. */
static bool
is_whole_on(const struct model *m, const struct vm *vm, uint32_t host)
{
	struct mirror mirror;

	return devreach_of(m, vm, host, NULL) == DEVREACH_SAME &&
	    hostneeds_eject(NULL, m, vm, host) == NULL &&
	    (devreach_origin(m, vm) == host ||
		mirror_of(&mirror, m, vm) == MIRROR_NONE || mirror.fenced);
}

/* Whether the start that the proof allows would lose nothing. */
static bool
is_lossless_start(struct action a, const struct vm *vm, const struct model *m)
{
	bool lossless = false;
	struct plan p;

	if (current_doubt(m, vm) != MODEL_NONE ||
	    devreach_origin(m, vm) >= model_nhosts(m))
		return false;
	a.sworn = a.dead = true;
	plan_init(&p);
	if (action_plan(&p, &a, m, NULL) != 0) {
		plan_free(&p);
		/* Its own refusal says more than a missing proof would. */
		return vm->ncopies == 0 &&
		    model_host(m, devreach_origin(m, vm))->health == HOST_LIVE;
	}
	for (size_t i = 0; i < p.n; i++)
		if (p.steps[i].req.op == REQ_START)
			lossless = is_whole_on(m, vm, p.steps[i].req.host);
		else if (p.steps[i].req.op == REQ_UNPAUSE)
			lossless = true;
	plan_free(&p);
	return lossless;
}

static bool
is_refused(const struct action *a, const struct model *m)
{
	struct plan p;
	bool refused;

	plan_init(&p);
	refused = action_plan(&p, a, m, NULL) != 0;
	plan_free(&p);
	return refused;
}

static bool
is_cold_with_proofs(struct action a, const struct model *m)
{
	bool starts = false;
	struct plan p;

	a.sworn = a.dead = true;
	plan_init(&p);
	if (action_plan(&p, &a, m, NULL) != 0)
		starts = a.cold; /* its own refusal says more */
	for (size_t i = 0; i < p.n; i++)
		starts |= p.steps[i].req.op == REQ_START;
	plan_free(&p);
	return starts;
}

static bool
needs_proofs(const struct action *a, const struct vm *vm, const struct model *m)
{
	if (a->kind == ACTION_REBOOT)
		return restart_needs_proofs(vm, m) &&
		    is_cold_with_proofs(*a, m);
	if (a->sworn || !can_prove(m, vm->cluster, vm->name))
		return false;
	if (a->kind == ACTION_START)
		return is_lossless_start(*a, vm, m);
	return (a->kind == ACTION_UNPAUSE || a->kind == ACTION_REPAIR) &&
	    is_refused(a, m);
}

void
survivor_prepare(struct plan *p, struct action *v, size_t n,
    const struct model *m)
{
	for (uint32_t cluster = 0; cluster < model_conf(m)->nclusters;
	     cluster++) {
		bool any = false;

		for (struct action *a = v; a < v + n; a++) {
			const struct vm *vm = model_vm(m, a->vm);

			if (vm != NULL && vm->cluster == cluster &&
			    needs_proofs(a, vm, m))
				any = a->sworn = a->dead = true;
		}
		if (any)
			survivor_add_proofs(p, m, cluster);
	}
}

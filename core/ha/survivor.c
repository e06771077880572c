/* The proof is that of a failover, but it serves only a VM that loses nothing
 * by its start: no replica is promoted, and no CD is left out. */
#include "core/ha/survivor.h"

#include "core/ha/failover.h"
#include "core/ha/witness.h"
#include "core/model/current.h"
#include "core/model/devreach.h"
#include "core/model/hostneeds.h"
#include "core/model/pacemaker.h"

bool
survivor_can_prove(const struct model *m, uint32_t cluster)
{
	bool any = false;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster || h->health == HOST_LIVE)
			continue;
		if (!notice_is_down_as(m, h, NOTICE_OFF) ||
		    failover_proof(h, NULL, m) != PROOF_VERIFY)
			return false;
		any = true;
	}
	return any && !pacemaker_is_declared(m, cluster);
}

void
survivor_add_proofs(struct plan *p, const struct model *m, uint32_t cluster)
{
	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster || h->health == HOST_LIVE)
			continue;
		failover_add_fence(p, h, "verify", REQUEST_DEAD,
		    failover_proof_text(PROOF_VERIFY), m);
		witness_add_steps(p, (uint32_t)p->n - 1, m);
	}
}

/* Whether its data is on a reachable host, and no other one is asked for. */
static bool
is_plain_start(const struct action *a, const struct vm *vm,
    const struct model *m)
{
	uint32_t host;

	if (a->kind != ACTION_START || a->sworn || vm == NULL ||
	    vm->ncopies > 0)
		return false;
	host = devreach_origin(m, vm);
	return host < model_nhosts(m) &&
	    model_host(m, host)->health == HOST_LIVE &&
	    (a->host == MODEL_NONE || a->host == host) &&
	    current_doubt(m, vm) == MODEL_NONE &&
	    hostneeds_eject(NULL, m, vm, host) == NULL;
}

void
survivor_prepare_starts(struct plan *p, struct action *v, size_t n,
    const struct model *m)
{
	for (uint32_t cluster = 0; cluster < model_conf(m)->nclusters;
	     cluster++) {
		bool any = false;

		if (!survivor_can_prove(m, cluster))
			continue;
		for (struct action *a = v; a < v + n; a++) {
			const struct vm *vm = model_vm(m, a->vm);

			if (is_plain_start(a, vm, m) && vm->cluster == cluster)
				any = a->sworn = a->dead = true;
		}
		if (any)
			survivor_add_proofs(p, m, cluster);
	}
}

/* Declares the risk of starting a VM on an outdated DRBD side. Without fencing,
 * a side stays UpToDate after its link has broken, while the Primary writes on.
 * Only a report from just before that host's death rules this out. */
#include "core/safety/unfenced_risk.h"

#include "core/commands/taskstep.h"
#include "core/model/devreach.h"
#include "core/model/hostoff.h"

enum { WATCHED_MS = 5 * 60000 };

static bool
was_connected_to_its_end(const struct mirror_side *peer, const struct model *m)
{
	const struct host *h = model_host(m, peer->host);
	const int64_t end_ms =
	    hostoff_is(m, h) ? hostoff_proven_ms(m, h) : model_wall_ms(m);

	return peer->link == MIRROR_CONNECTED &&
	    end_ms - h->last_wall_ms <= WATCHED_MS;
}

/* core/protect/drbdside.c judges a side whose peer reports. */
static bool
may_be_outdated(const struct mirror_side *own, const struct vm *vm,
    const struct model *m)
{
	struct mirror_side peer;

	if (own->fenced || own->other_handler || own->primary ||
	    own->link == MIRROR_CONNECTED || mirror_side_is_ahead(own))
		return false;
	if (devreach_origin(m, vm) == own->host &&
	    own->peer_was != MIRROR_PRIMARY)
		return false;
	return !mirror_peer_side(&peer, m, own->host, own->path) ||
	    !(peer.fresh || was_connected_to_its_end(&peer, m));
}

bool
unfenced_risk_find(struct mirror_side *own, const struct model *m,
    const struct vm *vm, uint32_t host)
{
	char path[DISK_PATH_MAX];

	for (size_t at = 0; mirror_next_disk(path, mirror_def(m, vm), &at);)
		if (mirror_side(own, m, host, path) &&
		    may_be_outdated(own, vm, m))
			return true;
	return false;
}

static void
declare(struct risks *out, const struct request *r, const struct model *m)
{
	const struct vm *vm = model_find_vm(m, r->cluster, &r->uuid, r->name);
	struct mirror_side own;

	if (vm != NULL && unfenced_risk_find(&own, m, vm, r->host))
		risks_add(out, RISK_STALE,
		    "DRBD %.64s has no fencing, so %.64s may lack on %.64s all "
		    "writes since its link broke. That host's kernel log has "
		    "the time",
		    own.name, vm->name, model_host(m, r->host)->name);
}

void
unfenced_risk_of_steps(struct plan *p, const struct model *m)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		/* The operator has chosen this side by name. */
		if (taskstep_of(r)->id == TASKSTEP_MIRROR_FORCE)
			return;
		if (r->op == REQ_START || r->op == REQ_RESTORE)
			declare(&p->risks, r, m);
	}
}

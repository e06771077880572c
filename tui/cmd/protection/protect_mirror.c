/* What the operator reads before a mirror begins or ends. */
#include "tui/cmd/protection/protect_mirror.h"

#include "core/model/mirror.h"
#include "core/pools/mirrordrop.h"
#include "tui/call/form_fields.h"

/* In the demo's pair, the console stands in for HA on the hosts. */
bool
verb_mirror_is_possible(const struct vm *vm, const struct model *m)
{
	const struct conf *conf = model_conf(m);

	return conf->clusters[vm->cluster].ha == HA_ON_HOSTS || conf->sim.pair;
}

/* What has kept one VM down would probably keep the next one down too. */
static void
follow(struct plan *p, size_t first)
{
	if (first > 0 && first < p->n)
		plan_after(p, (uint32_t)first, (uint32_t)first - 1);
}

static void
explain_price(struct verb_result *out, const char *vm, const char *peer)
{
	verb_preview(out,
	    "The price: every write waits for %s. If that host dies, %s "
	    "stalls for about a minute, until the host is fenced. If fencing "
	    "fails, it stalls until you confirm that the host is off.",
	    peer, vm);
	verb_preview(out,
	    "A switch outage stalls it too, unless the hosts have a direct "
	    "cable.");
}

static void
warn_if_manual(struct verb_result *out, const struct vm *vm,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);

	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    h->cluster == conf_ha_cluster(conf) &&
		    conf->hosts[h->id].nfences == 0)
			verb_warn(out,
			    "%s has no fence device. If it fails, mirrored VMs "
			    "on its peer stall until you confirm that it is "
			    "off. A VM with a replica does not stall.",
			    h->name);
}

static int
upgrade(struct verb_result *out, const struct vm *vm, const struct model *m,
    struct err *err)
{
	struct mirror now;

	verb_preview(out,
	    "%s is on DRBD already. Install what its hosts lack, and turn on "
	    "DRBD's fencing, without a restart.",
	    vm->name);
	explain_price(out, vm->name, "the other host");
	if (mirror_of(&now, m, vm) > MIRROR_UNFENCED)
		verb_warn(out, "%s: %s.", vm->name, now.why);
	return mirrorplan_upgrade(&out->plan, vm, m, err);
}

static int
convert(struct verb_result *out, const struct replicate *r,
    const struct model *m, struct err *err)
{
	const char *vm = r->vm->name, *peer = model_host(m, r->to)->name;

	verb_preview(out,
	    "Mirror %s to %s with DRBD, in place of a replica. A failover then "
	    "loses no acknowledged write.",
	    vm, peer);
	explain_price(out, vm, peer);
	if (r->vm->ncopies > 0)
		verb_warn(out,
		    "%s is copied while it runs, and then restarts once.", vm);
	return mirrorplan_convert(&out->plan, r, m, err);
}

int
verb_mirror_begin(struct verb_result *out, const struct replicate *r,
    const struct model *m, struct err *err)
{
	size_t first = out->plan.n;
	int rc = mirror_has(m, r->vm) ? upgrade(out, r->vm, m, err) :
					convert(out, r, m, err);

	if (rc == 0)
		warn_if_manual(out, r->vm, m);
	out->explains = true;
	follow(&out->plan, first);
	return rc;
}

int
verb_mirror_end(struct verb_result *out, const struct vm *vm,
    const struct revive *how, const struct model *m, struct err *err)
{
	size_t first = out->plan.n;
	uint32_t keeper;

	if (mirrorplan_check_settled(vm, m, err) != 0)
		return -1;
	FOR_EACH_HOST (h, m)
		if (mirrordrop_plan(&out->plan, vm, h->id, m))
			return 0;
	if (!mirror_has(m, vm))
		return 0;
	if (mirrorplan_end(&out->plan, &keeper, vm, how, m, err) != 0)
		return -1;
	follow(&out->plan, first);
	out->explains = true;
	verb_preview(out,
	    "End the mirror of %s, and keep its disks on %s. The other side "
	    "and its snapshots are set aside until you purge them.",
	    vm->name, model_host(m, keeper)->name);
	verb_preview(out, "It cannot fail over until it has a replica.");
	if (vm->ncopies > 0)
		verb_warn(out, "%s restarts once.", vm->name);
	return 0;
}

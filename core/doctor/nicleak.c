/* Finds the guests that can reach what the user has kept apart, as their NICs
 * have no filter. */
#include "core/doctor/nicleak.h"

#include <strings.h>

#include "core/actions/nicfilter.h"
#include "core/base/globs.h"
#include "core/model/bridge.h"
#include "core/model/defdiff.h"
#include "core/xen/vifspec.h"
#include "core/xen/xlcfg.h"

bool
nicleak_has_vlans(const struct model *m, uint32_t cluster)
{
	const struct conf *conf = model_conf(m);

	for (size_t i = 0; i < conf->nnetworks; i++)
		if (conf->networks[i].vlan > 0)
			return true;
	FOR_EACH_HOST (h, m) {
		const struct setup_fact *f = NULL;

		while (h->cluster == cluster &&
		    (f = hostsetup_next(model_setup(m, h->id), "link", NULL,
			 f)) != NULL)
			if (globs_match("*.[0-9]* vlan[0-9]*", f->key))
				return true;
	}
	return false;
}

/* LEAKS for none. A NIC in a VLAN can add only an inner tag. */
static enum leak
leak_of(const struct obs_nic *nic, bool vlans, const struct model *m,
    uint32_t host)
{
	const struct conf_network *n = bridge_forwarded(m, host, nic);

	if (n != NULL)
		return n->reach_hosts ? LEAKS : LEAK_HOSTS;
	if (bridge_type(m, host, nic) != NETWORK_BRIDGE)
		return LEAK_OWN_HOSTS;
	return vlans && !vifspec_is_tagged(nic) ? LEAK_VLANS : LEAK_ANY_VLANS;
}

static bool
lacks_filter(const struct def *def, size_t nic, const struct model *m,
    uint32_t host)
{
	const struct xlcfg_setting *vifs;
	struct arena a = { NULL };
	struct xlcfg cfg;
	bool lacks;

	if (vifspec_is_filtered(def->nics[nic].script))
		return false; /* that spares most VMs the parsing */
	xlcfg_read(&cfg, &a, def->text, def->len);
	vifs = xlcfg_find(&cfg, "vif");
	lacks = vifs != NULL && nic < vifs->n &&
	    nicfilter_state(vifs->v[nic], m, host) == NICFILTER_MISSING;
	arena_free(&a);
	return lacks;
}

bool
nicleak_has(const struct vm *vm, enum leak kind, bool vlans,
    const struct model *m)
{
	const struct def *def =
	    vm->defined ? def_of_vm(m, vm, vm->def_host) : NULL;

	for (size_t i = 0; def != NULL && i < def->nnics; i++)
		if (leak_of(&def->nics[i], vlans, m, vm->def_host) == kind &&
		    lacks_filter(def, i, m, vm->def_host))
			return true;
	return false;
}

/* Its NIC in the running guest; or NULL. */
static const struct obs_nic *
running_nic(const struct vm *vm, const struct def *def, size_t index)
{
	const char *mac = def->nics[index].mac;

	for (const struct obs_nic *nic = vm->detail.nics;
	     vm->ncopies > 0 && nic < vm->detail.nics + vm->detail.nnics; nic++)
		if (mac != NULL && nic->mac != NULL ?
			strcasecmp(mac, nic->mac) == 0 :
			nic->devid == (int32_t)index)
			return nic;
	return NULL;
}

bool
nicleak_awaits_start(const struct vm *vm, enum leak kind, bool vlans,
    const struct model *m)
{
	const struct def *def =
	    vm->defined ? def_of_vm(m, vm, vm->def_host) : NULL;

	for (size_t i = 0; def != NULL && i < def->nnics; i++) {
		const struct obs_nic *nic = running_nic(vm, def, i);

		if (nic != NULL && vifspec_is_filtered(def->nics[i].script) &&
		    !vifspec_is_filtered(bridge_script(m, vm->host, nic)) &&
		    leak_of(&def->nics[i], vlans, m, vm->def_host) == kind)
			return true;
	}
	return false;
}

/* Judges the VMs' autostart entries: which can start a second copy, which a job
 * has taken away, and where a new one is safe. */
#include "core/protect/autostart_fault.h"

#include "core/base/str.h"
#include "core/model/defdiff.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"
#include "core/model/replication.h"
#include "core/xen/hostsetup.h"

const struct autostart_fault_info autostart_fault_infos[AUTOSTART_FAULTS] = {
	[AUTOSTART_TWICE] = { "autostart-twice",
	    "several hosts would start a copy at boot" },
	[AUTOSTART_BESIDE_REPLICA] = { "autostart-replica",
	    "after a failover, an autostart entry would start a second copy" },
	[AUTOSTART_LOST] = { "autostart-lost", "no longer started at boot" },
};

static bool
fails_over_by_itself(const struct model *m, uint32_t cluster)
{
	const struct conf_cluster *c = &model_conf(m)->clusters[cluster];

	return c->ha != HA_BY_XENDECK || c->on_host_down == ON_AUTO;
}

bool
autostart_allows_links(const struct model *m, uint32_t host)
{
	return !fails_over_by_itself(m, model_host(m, host)->cluster) &&
	    !str_same(hostsetup_get(model_setup(m, host), "xendomains",
			  "starts"),
		"no");
}

bool
autostart_is_replicated(const struct model *m, const struct vm *vm,
    uint32_t cluster)
{
	struct replica known;

	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    replication_find(&known, m, vm, h->id))
			return true;
	return conf_find_replica(model_conf(m), cluster, vm->name) != NULL;
}

bool
autostart_is_beside_replica(const struct model *m, const struct vm *vm)
{
	return vm->host != MODEL_NONE &&
	    hostsetup_get(model_setup(m, vm->host), "boot", vm->name) != NULL &&
	    autostart_is_replicated(m, vm, vm->cluster);
}

bool
autostart_can_link(const struct model *m, const struct vm *vm, uint32_t host)
{
	return host != MODEL_NONE && def_of_vm(m, vm, host) != NULL &&
	    autostart_allows_links(m, host) &&
	    !autostart_is_replicated(m, vm, vm->cluster);
}

bool
autostart_is_left_to_guard(const struct model *m, uint32_t cluster,
    const char *name)
{
	const struct conf_vm *rule = conf_find_vm(model_conf(m), cluster, name);

	if (rule != NULL && rule->autostart != TRI_AUTO)
		return rule->autostart == TRI_YES;
	return model_conf(m)->clusters[cluster].on_host_down == ON_AUTO;
}

bool
autostart_has_guard(const struct model *m, uint32_t cluster)
{
	return notice_find(m, NOTICE_GUARD, cluster, "") != NULL ||
	    pacemaker_has_guard(m, cluster);
}

static size_t
count_linked_hosts(const struct model *m, const struct vm *vm)
{
	size_t n = 0;

	FOR_EACH_HOST (h, m)
		n += h->cluster == vm->cluster &&
		    hostsetup_get(model_setup(m, h->id), "boot", vm->name) !=
			NULL;
	return n;
}

/* For a VM without an entry; REMEDY_NONE if it needs none. */
static struct remedy
remedy_for_loss(const struct model *m, const struct vm *vm)
{
	const struct remedy none = { .id = REMEDY_NONE };
	bool guarded = autostart_has_guard(m, vm->cluster);

	if (notice_find(m, NOTICE_UNLINKED, vm->cluster, vm->name) == NULL ||
	    (vm->ncopies == 0 &&
		notice_find(m, NOTICE_SAVED, vm->cluster, vm->name) != NULL) ||
	    pacemaker_is_declared(m, vm->cluster) ||
	    (vm->conf != NULL && vm->conf->autostart == TRI_NO))
		return none;
	if (autostart_is_left_to_guard(m, vm->cluster, vm->name))
		return guarded ? none : remedy_for_unarmed(m, vm->cluster);
	if (!guarded && autostart_can_link(m, vm, vm->host))
		return (struct remedy){ REMEDY_ENABLE_AUTOSTART, .vm = vm };
	return (struct remedy){ REMEDY_GUARD_AUTOSTART, .vm = vm };
}

enum autostart_fault
autostart_fault_of(struct remedy *r, const struct model *m, const struct vm *vm)
{
	size_t hosts = count_linked_hosts(m, vm);

	if (hosts > 0 && autostart_is_beside_replica(m, vm)) {
		*r = (struct remedy){ REMEDY_DISABLE_AUTOSTART, .vm = vm };
		return AUTOSTART_BESIDE_REPLICA;
	}
	if (hosts > 1 && vm->ncopies == 0) {
		*r = (struct remedy){ REMEDY_ENABLE_AUTOSTART, .vm = vm };
		return AUTOSTART_TWICE;
	}
	*r = hosts == 0 && vm->defined ? remedy_for_loss(m, vm) :
					 (struct remedy){ .id = REMEDY_NONE };
	return r->id != REMEDY_NONE ? AUTOSTART_LOST : AUTOSTART_FINE;
}

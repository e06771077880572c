/* The status of the VMs' NICs: the leaks that doctor grades as problems. Doctor
 * has their cures. */
#include "core/doctor/nicleak.h"
#include "core/doctor/status_priv.h"
#include "core/model/defdiff.h"
#include "core/network/vlan.h"

static void
judge(struct status *s, enum leak leak, const char *kind, const char *state)
{
	struct status_group group = { .n = 0 };

	for (uint32_t i = 0; i < model_conf(s->m)->nclusters; i++) {
		const bool vlans = nicleak_has_vlans(s->m, i);

		FOR_EACH_VM (vm, s->m)
			if (vm->cluster == i &&
			    nicleak_has(vm, leak, vlans, s->m))
				status_join(&group, vm->name,
				    STATUS_REMEDY(DOCTOR));
	}
	status_add_group(s, GRADE_PROBLEM, kind, state, &group);
}

static bool
awaits_start(const struct vm *vm, bool vlans, const struct model *m)
{
	return nicleak_awaits_start(vm, LEAK_VLANS, vlans, m) ||
	    nicleak_awaits_start(vm, LEAK_HOSTS, vlans, m) ||
	    nicleak_awaits_start(vm, LEAK_OWN_HOSTS, vlans, m);
}

static void
judge_running(struct status *s)
{
	struct status_group group = { .n = 0 };

	for (uint32_t i = 0; i < model_conf(s->m)->nclusters; i++) {
		const bool vlans = nicleak_has_vlans(s->m, i);

		FOR_EACH_VM (vm, s->m)
			if (vm->cluster == i && awaits_start(vm, vlans, s->m))
				status_join(&group, vm->name,
				    STATUS_REMEDY(NONE));
	}
	status_add_group(s, GRADE_PROBLEM, "filter-pending",
	    "unfiltered until you run xendeck reboot VM --cold", &group);
}

static void
judge_tags(struct status *s)
{
	struct status_group group = { .n = 0 };

	FOR_EACH_VM (vm, s->m)
		if (vm->defined &&
		    vlan_any_ignored(def_of_vm(s->m, vm, vm->def_host), s->m,
			vm->def_host))
			status_join(&group, vm->name, STATUS_REMEDY(DOCTOR));
	status_add_group(s, GRADE_PROBLEM, "vlan-ignored",
	    "outside the VLAN, as Xen ignores vlan=", &group);
}

void
status_judge_nics(struct status *s)
{
	judge_tags(s);
	judge(s, LEAK_VLANS, "reach-vlans",
	    "can reach your VLANs, as a NIC has no filter");
	judge(s, LEAK_HOSTS, "reach-hosts",
	    "can reach the hosts and fence devices, as a NIC has no filter");
	judge(s, LEAK_OWN_HOSTS, "reach-own-hosts",
	    "can reach the hosts, as a routed or NAT NIC has no filter");
	judge_running(s);
}

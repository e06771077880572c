/* Doctor's checks of a VM on DRBD, and of what its hosts need for that. A fault
 * of the running mirror is an alarm. */
#include "core/doctor/doctor_mirror.h"

#include "core/doctor/doctor_fix.h"
#include "core/model/defdiff.h"
#include "core/model/mirror.h"
#include "core/model/pacemaker.h"
#include "core/xen/hostsetup.h"

static void
check_host(struct doctor *d, const struct vm *vm, uint32_t host)
{
	static const struct {
		const char *key, *text;
	} needs[] = {
		{ "service", "does not start DRBD at boot" },
		{ "options", "lacks DRBD's module options for Xen" },
		{ "filter", "lets LVM scan DRBD devices, which can hang it" },
	};

	if (host == MODEL_NONE || !model_has_fresh_defs(d->m, host))
		return;
	for (size_t i = 0; i < sizeof needs / sizeof *needs; i++)
		if (hostsetup_get(model_setup(d->m, host), "drbd-lacks",
			needs[i].key) != NULL)
			doctor_fix_add(d, TOPIC_STORAGE, GRADE_PROBLEM,
			    (struct remedy){ REMEDY_MIRROR, .vm = vm },
			    vm->name, "%s has a mirror of %s, but %s.",
			    model_host(d->m, host)->name, vm->name,
			    needs[i].text);
}

static void
report_unfenced(struct doctor *d, const struct vm *vm,
    const struct mirror *mirror)
{
	static const struct fault needs_ha = {
		TOPIC_STORAGE, GRADE_HINT,
		"Run `xendeck ha enable`, then `xendeck protect %s --mirror`."
	};
	/* Pacemaker starts an outdated side without asking. */
	const bool is_unasked = pacemaker_is_declared(d->m, vm->cluster);
	const struct fault by_hand = { TOPIC_STORAGE,
		is_unasked ? GRADE_PROBLEM : GRADE_HINT,
		"Give its resources `fencing resource-and-stonith` and a "
		"fence-peer handler; see drbd.conf(5)." };

	if (model_conf(d->m)->clusters[vm->cluster].ha == HA_ON_HOSTS)
		doctor_fix_add(d, TOPIC_STORAGE, GRADE_PROBLEM,
		    (struct remedy){ REMEDY_MIRROR, .vm = vm }, vm->name,
		    "%s: %s.", vm->name, MIRROR_LACKS_FENCING);
	else
		findings_check(&d->found, true,
		    mirror->ours && !is_unasked ? &needs_ha : &by_hand,
		    vm->name, "%s: %s.", vm->name, MIRROR_LACKS_FENCING);
}

void
doctor_mirror(struct doctor *d, const struct vm *vm)
{
	struct mirror mirror;

	if (mirror_of(&mirror, d->m, vm) == MIRROR_NONE)
		return;
	findings_pass(&d->found, TOPIC_STORAGE);
	if (mirror.lacks_fencing)
		report_unfenced(d, vm, &mirror);
	if (!mirror.fenced)
		return;
	check_host(d, vm, mirror.host);
	check_host(d, vm, mirror.peer);
	if (mirror.peer != MODEL_NONE &&
	    model_has_fresh_defs(d->m, mirror.peer) &&
	    def_of_vm(d->m, vm, mirror.peer) == NULL)
		doctor_fix_add(d, TOPIC_DEFINITIONS, GRADE_PROBLEM,
		    (struct remedy){ REMEDY_REPLICATE, .vm = vm }, vm->name,
		    "%s has the mirror of %s, but not its definition.",
		    model_host(d->m, mirror.peer)->name, vm->name);
}

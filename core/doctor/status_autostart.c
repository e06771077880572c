/* The status of the VMs' autostart entries: those that can start a second copy,
 * and those that a job has taken away. An entry on another host than that of a
 * running VM has an alarm instead. */
#include "core/actions/autostart.h"
#include "core/doctor/status_priv.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"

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
	bool guarded = autostart_has_guard(m, vm->cluster);

	if (notice_find(m, NOTICE_UNLINKED, vm->cluster, vm->name) == NULL ||
	    pacemaker_is_declared(m, vm->cluster) ||
	    (vm->conf != NULL && vm->conf->autostart == TRI_NO))
		return STATUS_REMEDY(NONE);
	if (autostart_is_left_to_guard(m, vm->cluster, vm->name))
		return guarded ? STATUS_REMEDY(NONE) :
				 remedy_for_unarmed(m, vm->cluster);
	if (!guarded && autostart_can_link(m, vm, vm->host))
		return (struct remedy){ REMEDY_ENABLE_AUTOSTART, .vm = vm };
	return (struct remedy){ REMEDY_GUARD_AUTOSTART, .vm = vm };
}

void
status_judge_autostart(struct status *s)
{
	struct status_group twice = { .n = 0 }, beside = twice, lost = twice;

	FOR_EACH_VM (vm, s->m) {
		size_t hosts = count_linked_hosts(s->m, vm);
		struct remedy r;

		if (hosts > 0 && autostart_is_beside_replica(s->m, vm))
			status_join(&beside, vm->name,
			    (struct remedy){
				REMEDY_DISABLE_AUTOSTART, .vm = vm });
		else if (hosts > 1 && vm->ncopies == 0)
			status_join(&twice, vm->name,
			    (struct remedy){
				REMEDY_ENABLE_AUTOSTART, .vm = vm });
		else if (hosts == 0 && vm->defined &&
		    (r = remedy_for_loss(s->m, vm)).id != REMEDY_NONE)
			status_join(&lost, vm->name, r);
	}
	status_add_group(s, GRADE_PROBLEM, "autostart-twice",
	    "several hosts would start a copy at boot", &twice);
	status_add_group(s, GRADE_PROBLEM, "autostart-replica",
	    "after a failover, an autostart entry would start a second copy",
	    &beside);
	status_add_group(s, GRADE_PROBLEM, "autostart-lost",
	    "no longer started at boot", &lost);
}

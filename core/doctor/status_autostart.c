/* The status of the VMs' autostart entries. An entry on another host than that
 * of a running VM has only an alarm. */
#include "core/doctor/status_priv.h"
#include "core/protect/autostart_fault.h"

void
status_judge_autostart(struct status *s)
{
	struct status_group groups[AUTOSTART_FAULTS] = { { .n = 0 } };

	FOR_EACH_VM (vm, s->m) {
		struct remedy r;
		enum autostart_fault f = autostart_fault_of(&r, s->m, vm);

		if (f != AUTOSTART_FINE)
			status_join(&groups[f], vm->name, r);
	}
	for (enum autostart_fault f = AUTOSTART_TWICE; f < AUTOSTART_FAULTS;
	     f++)
		status_add_group(s, GRADE_PROBLEM,
		    autostart_fault_infos[f].name,
		    autostart_fault_infos[f].text, &groups[f]);
}

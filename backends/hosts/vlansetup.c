/* Installs vif_vlan.sh among Xen's hotplug scripts. */
#include "backends/step/hostexec.h"
#include "backends/step/taskrun.h"
#include "core/xen/vifspec.h"

extern const char vlansetup_sh[], vif_vlan_sh[];

int
vlansetup_step(struct taskrun *t, struct err *err)
{
	struct buf out = BUF_INIT(OBS_TEXT_MAX);
	struct tool tool;
	int rc = hostexec_script(&tool, HOSTEXEC_OF(t, t->args.host),
	    TOOL_ARGV(vlansetup_sh), TOOL_ARGV(VIFSPEC_VLAN_PATH, vif_vlan_sh),
	    SPAWN_PIPES, err);

	if (rc == 0)
		rc = tool_finish(&tool, &out, err);
	tool_free(&tool);
	buf_free(&out);
	return rc;
}

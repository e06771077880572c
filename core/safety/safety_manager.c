/* A VM has one manager. */
#include "core/model/libvirt.h"
#include "core/model/pacemaker.h"
#include "core/safety/safety.h"

int
safety_check_libvirt(const struct model *m, const struct request *r,
    struct err *err)
{
	/* A task names a VM if it works on its disks. */
	bool changes = (r->op >= REQ_START && r->op <= REQ_MIGRATE) ||
	    r->op == REQ_DEF_WRITE || r->op == REQ_AUTOSTART_ON ||
	    r->op == REQ_TASK;

	if (!changes || r->name == NULL || (r->flags & REQUEST_RECOVERY) != 0)
		return 0;
	/* A second copy that xl runs can be stopped. */
	if ((r->op == REQ_SHUTDOWN || r->op == REQ_DESTROY) &&
	    !libvirt_runs(m, r->host, r->name))
		return 0;
	if (r->op == REQ_RENAME &&
	    libvirt_check(m, r->cluster, r->arg, err) != 0)
		return -1;
	return libvirt_check(m, r->cluster, r->name, err);
}

int
safety_check_manager(const struct model *m, const struct request *r,
    struct err *err)
{
	/* What makes a domain come or go, as Pacemaker's monitor sees it. */
	static const bool noticed[REQ_OPS] = { [REQ_START] = true,
		[REQ_RESTORE] = true,
		[REQ_SHUTDOWN] = true,
		[REQ_REBOOT] = true,
		[REQ_DESTROY] = true,
		[REQ_SAVE] = true,
		[REQ_RENAME] = true,
		[REQ_MIGRATE] = true };

	if (safety_check_libvirt(m, r, err) != 0)
		return -1;
	if ((r->flags & REQUEST_PACEMAKER) != 0)
		return pacemaker_usable(m, r->cluster, err) != MODEL_NONE ? 0 :
									    -1;
	return noticed[r->op] ?
	    pacemaker_check_unmanaged(m, r->cluster, r->name, err) :
	    0;
}

/* A VM has one manager. */
#include "core/model/pacemaker.h"
#include "core/safety/safety.h"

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

	if ((r->flags & REQUEST_PACEMAKER) != 0)
		return pacemaker_usable(m, r->cluster, err) != MODEL_NONE ? 0 :
									    -1;
	return noticed[r->op] ?
	    pacemaker_check_unmanaged(m, r->cluster, r->name, err) :
	    0;
}

/* The alarm action restart-vm. */
#include "core/actions/restart.h"

#include "core/actions/comeback.h"
#include "core/base/mem.h"
#include "core/model/notice.h"
#include "core/safety/safety.h"

int
restart_plan(struct plan *p, const struct vm *vm, const struct model *m,
    struct err *err)
{
	struct action stop, start;

	action_init(&stop,
	    vm->state == VM_CRASHED ? ACTION_KILL : ACTION_SHUTDOWN, vm->id);
	action_init(&start, ACTION_START, vm->id);
	stop.hard = true;
	start.later = vm->ncopies > 0;
	start.host = start.later ? vm->host : MODEL_NONE;
	p->title = x_asprintf("restart %s", vm->name);
	if (!start.later &&
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) != NULL)
		return err_set(err, ERR_REFUSED, "%s was stopped on purpose",
		    vm->name);
	if (start.later &&
	    (safety_could_restart(m, vm, vm->host, MODEL_NONE, err) != 0 ||
		comeback_check(m, vm, vm->host, COMEBACK_FORCED, err) != 0 ||
		action_plan(p, &stop, m, err) != 0))
		return -1;
	if (action_plan(p, &start, m, err) != 0)
		return -1;
	for (uint32_t i = 1; start.later && i < p->n; i++)
		if (p->steps[i].req.op == REQ_START)
			plan_after(p, i, 0);
		else if (p->steps[i].req.op == REQ_CONNECT)
			plan_behind(p, i, 0);
	return 0;
}

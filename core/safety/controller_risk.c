/* Declares the risk of taking a domain controller back in time. */
#include "core/safety/controller_risk.h"

#include "core/commands/stepcodec.h"
#include "core/commands/taskstep.h"
#include "core/model/current.h"

void
controller_risk_declare(struct risks *out, enum tristate is, const char *name)
{
	if (is == TRI_YES)
		risks_add(out, RISK_CONTROLLER,
		    "%.64s is one of several domain controllers, so its older "
		    "disks can break Active Directory's replication (USN "
		    "rollback)",
		    name);
	else if (is == TRI_AUTO)
		risks_add(out, RISK_CONTROLLER,
		    "if %.64s is one of several domain controllers, its older "
		    "disks can break Active Directory's replication (USN "
		    "rollback). If it is not, run: xendeck rule set %.64s "
		    "--domain-controller no",
		    name, name);
}

void
controller_risk_of_outdated(struct risks *out, const struct model *m,
    const struct vm *vm, uint32_t host)
{
	if (current_successor(m, vm, host) != MODEL_NONE)
		controller_risk_declare(out, controller_of(m, vm, host),
		    vm->name);
}

/* Whether the VM goes on from a copy that may lack its last writes. */
static bool
chooses_copy(const struct request *r)
{
	const enum taskstep_id id = taskstep_of(r)->id;

	return id == TASKSTEP_PROMOTE || id == TASKSTEP_MIRROR_FORCE ||
	    id == TASKSTEP_MIRROR_DISCARD;
}

void
controller_risk_of_steps(struct plan *p, const struct model *m)
{
	char name[TASK_VALUE];

	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		const struct vm *vm;

		if (!chooses_copy(r))
			continue;
		vm = model_find_vm(m, model_host(m, r->host)->cluster, &r->uuid,
		    STEP_NAME(name, r->body, vm));
		if (vm != NULL)
			controller_risk_declare(&p->risks,
			    controller_of(m, vm, r->host), vm->name);
	}
}

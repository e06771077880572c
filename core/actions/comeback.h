#ifndef CORE_COMEBACK_H
#define CORE_COMEBACK_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* The judge of a stop that is only a means: whether the VM would come back, and
 * whether other guests can do without it. Every plan that stops or reboots a
 * running VM to have it run again asks here first. */

/* How it comes back. comeback.c has the questions for each. */
enum comeback_way {
	COMEBACK_AS_IT_RAN,  /* on its host: a backup, a rollback */
	COMEBACK_WITH_HOST,  /* the same, and all other guests there stop too */
	COMEBACK_RESTORED,   /* the same, with the boot files of a backup */
	COMEBACK_AS_DEFINED, /* with its pending changes: reboot --cold */
	COMEBACK_FORCED,     /* the same, as it hangs or has crashed */
	COMEBACK_REBOOTED, /* xl rebuilds it from the domain's configuration */
	COMEBACK_MOVED,    /* the move judges its target's needs */
	COMEBACK_MIGRATED, /* the same, without a stop */
	COMEBACK_WAYS,
};

/* By the hosts' last reports. `host` is where it is to come back. */
int comeback_check(const struct model *m, const struct vm *vm, uint32_t host,
    enum comeback_way way, struct err *err);
/* The same after the plan's steps so far. It adds a chain of steps that ask the
 * host afresh, which may be empty. The stop must wait for the last one. */
int comeback_plan(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, enum comeback_way way, struct err *err);
/* For a job that gives the VM the definition `next` while it is down. Judges
 * both, and may add one step. The job answers for the new disks. */
int comeback_plan_as(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const struct def *next, struct err *err);

/* -1 if the domain has a disk or a NIC that this definition lacks. */
int comeback_check_devices(const struct model *m, const struct vm *vm,
    const struct def *d, struct err *err);

/* For a host that is to get this definition. Returns whether it has added a
 * step that asks for its writable disks. */
bool comeback_ask_disks(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host, const struct def *d);

#endif

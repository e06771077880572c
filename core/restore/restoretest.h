#ifndef CORE_RESTORE_RESTORETEST_H
#define CORE_RESTORE_RESTORETEST_H

#include "core/create/newvm.h"

/* Restore tests: a copy of a VM boots in a network of its own. */

struct restoretest {
	uint32_t id;      /* core/model/restoretest_vm.h */
	uint32_t host;    /* MODEL_NONE: any. It gets the chosen one */
	const char *pool; /* or NULL */
	int seconds;      /* for the copy to answer; 0: as its rule says */
	bool by_id;       /* the operator has chosen the backup */
	bool force;       /* even with memory that a failover needs */
};

/* After -1 the plan is as it was. */
int restoretest_plan_backup(struct plan *p, struct restoretest *t,
    const struct manifest *x, const struct model *m, struct err *err);
int restoretest_plan_replica(struct plan *p, struct restoretest *t,
    const struct vm *vm, const struct model *m, struct err *err);

/* Ends that test on the host, if the model shows its domain or, with
 * `volumes`, the inventory one of those. */
void restoretest_plan_end(struct plan *p, uint32_t id, const struct host *h,
    bool volumes, const struct model *m);

/* Ends each test whose domain a host still has, and removes its volumes. The
 * steps wait for the claim of a job that still runs that test. */
void restoretest_plan_repair(struct plan *p, const struct model *m);

/* --- restoretest_definition.c --- */

/* Makes a definition that of the test, and adds the addresses that it had to
 * the arguments of the step "boot". Its own disks must be the test's already.
 */
int restoretest_isolate(struct buf *text, struct buf *args, uint32_t id,
    struct err *err);
/* Cuts off the VM of that name in the same way, but for good. Its own disks
 * must be in place already. */
int restoretest_confine(struct buf *text, const char *name, struct err *err);

#endif

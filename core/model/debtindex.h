#ifndef CORE_DEBTINDEX_H
#define CORE_DEBTINDEX_H

#include "core/model/debt.h"
#include "core/model/notice.h"

/* The debts that the live hosts report, and those that this process has just
 * written. Of one debt, the highest version counts. */

struct hostdebt {
	uint32_t cluster;
	uint32_t holder; /* that reports it; MODEL_NONE: this process's word */
	bool is_ours;    /* its job runs in this process */
	bool is_orphan;  /* our journal shows that its job is dead */
	struct debt d;
	struct arena mem;
	struct mono until; /* of this process's word */
};

/* The next debt, or the first for *at == 0; NULL after the last. That includes
 * paid ones. */
const struct hostdebt *debtindex_next(const struct model *m, size_t *at);
/* Both NULL if there is none. */
const struct hostdebt *debtindex_find(const struct model *m, const char *id);
const struct hostdebt *
debtindex_on(const struct model *m, const char *id, uint32_t host);

/* Takes this process's word for some seconds, until the hosts report it. */
void debtindex_note(struct model *m, const struct hostdebt *x);

/* Its VM; or NULL. */
const struct vm *debtindex_vm(const struct model *m, const struct hostdebt *x);
/* The host of that name in its cluster; or MODEL_NONE. */
uint32_t debtindex_host(const struct model *m, const struct hostdebt *x,
    const char *name);

/* Its state, in which a held debt is due once its job is known to be dead, or
 * has stopped renewing it. */
enum debt_state
debtindex_state(const struct model *m, const struct hostdebt *x);

/* The VM's debt that is due or left, with the worst disks, and of those the
 * newest; or NULL. */
const struct hostdebt *
debtindex_open(const struct model *m, const struct vm *vm);
/* Whether its job is over, and something else has started its VM on the mixed
 * disks. Only a person ends such a debt. */
bool debtindex_runs_mixed(const struct model *m, const struct hostdebt *x);
/* Whether the operator has stopped its VM since its job was made. */
bool debtindex_is_waived(const struct model *m, const struct hostdebt *x);
/* Whether an open debt says that the VM should run. */
bool debtindex_wants(const struct model *m, const struct vm *vm);

/* Writes what the journal would say if it had seen the job of a due debt fail,
 * so that guard and a failover start the VM. It writes nothing while the
 * guest may still be shutting down. */
void debtindex_put_wanted(const struct model *m, const struct hostdebt *x,
    const struct notice_sink *to);

#endif

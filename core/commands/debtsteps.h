#ifndef CORE_DEBTSTEPS_H
#define CORE_DEBTSTEPS_H

#include "core/commands/task.h"
#include "core/model/debtindex.h"

/* The steps that a debt carries, as the `pending` list of step arguments. A
 * host supplies that text, so only the steps and arguments that change volumes
 * on the hosts of the debt's own cluster pass. */

/* The exit codes of debt.sh. */
enum {
	DEBT_EXIT_OUTRANKED = 3,  /* another process has changed the debt */
	DEBT_EXIT_FORBIDDEN = 77, /* this login may keep no records there */
};

/* Whether a debt can carry that step. */
bool debtsteps_can_carry(const struct request *r);
/* Appends it. has_begun: it may have had its effect. */
void debtsteps_put(struct buf *out, const struct request *r, bool has_begun,
    const struct conf *conf);

/* Makes its recovery the text of a NOTICE_UNFINISHED. False: it has none, or
 * the journal has that task already. */
bool debtsteps_unfinished(struct notice *n, struct arena *mem,
    const struct hostdebt *x, const struct model *m);
/* Adds the steps that make its mixed disks whole, each after the one before. */
void debtsteps_plan_rest(struct plan *p, const struct hostdebt *x,
    const struct model *m);

#endif

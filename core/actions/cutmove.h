#ifndef CORE_CUTMOVE_H
#define CORE_CUTMOVE_H

#include "core/commands/plan.h"
#include "core/commands/unfinished.h"
#include "core/model/model.h"

/* A migration that has lost one of its hosts, and the steps that settle it on
 * the other. Those steps need proof that the unreachable hosts are off. */

/* What becomes of the domain that is left. */
enum cutmove_cure {
	CUTMOVE_KEEP,    /* there is none, or it runs */
	CUTMOVE_REMOVE,  /* it must never run, so the VM needs a start */
	CUTMOVE_UNPAUSE, /* it has arrived whole */
	CUTMOVE_RESUME,  /* it has never left */
};

struct cutmove {
	const struct vm *vm;
	uint32_t lost; /* the unreachable host; MODEL_NONE if it has rebooted */
	const struct vm_copy *domain; /* on a live host; or NULL */
	enum cutmove_cure cure;
	/* A move with disks is open, by the journal or by the target's record.
	 */
	const struct notice *unfinished;
	struct unfinished_move move; /* of that notice */
	bool has_arrival;
};

/* Whether the VM has such a migration. */
bool cutmove_of(struct cutmove *c, const struct model *m, const struct vm *vm);
/* Whether some migration has lost that unreachable host. */
bool cutmove_has_lost(const struct model *m, const struct host *h);

/* Whether the domain goes on, so that the VM needs no start. */
bool cutmove_goes_on(const struct cutmove *c);
/* Whether a start can be planned only after these steps, as they find out which
 * host has the VM's disks. */
bool cutmove_defers_start(const struct cutmove *c);
/* Whether the VM ran until its move. */
bool cutmove_was_running(const struct cutmove *c, const struct model *m);
/* Its cure, as a clause for a plan. */
const char *cutmove_text(const struct cutmove *c);

/* Adds the steps, unless the plan has them. Returns the last one. */
uint32_t
cutmove_plan(struct plan *p, const struct cutmove *c, const struct model *m);

#endif

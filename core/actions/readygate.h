#ifndef CORE_ACTIONS_READYGATE_H
#define CORE_ACTIONS_READYGATE_H

#include "core/commands/plan.h"
#include "core/model/model.h"

/* The step that waits until VMs of one host are ready, so that those of a later
 * start order may start. The caller links it to the other steps. */
struct readygate {
	struct plan *p;
	uint32_t step;
	struct buf lines, names;
};

void readygate_begin(struct readygate *g, struct plan *p, uint32_t host);
/* word and timeout_s: the VM's `ready` and `ready_timeout`. */
void readygate_add(struct readygate *g, const struct vm *vm, const char *word,
    int timeout_s);
/* After at least one VM. Returns the step. */
uint32_t readygate_end(struct readygate *g);

#endif

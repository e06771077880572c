#ifndef CORE_DOWNTIME_H
#define CORE_DOWNTIME_H

#include "core/actions/action.h"

/* A running VM is shut down for the steps that are added between these two. */

/* Adds the steps that prove the cluster's unreachable hosts off. */
typedef void
downtime_prove(struct plan *p, const struct model *m, uint32_t cluster);

struct downtime {
	const struct vm *vm;
	uint32_t first, shutdown; /* steps */
	bool is_proven;
	downtime_prove *prove;
};

int downtime_begin(struct downtime *d, struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err);
/* The same while hosts are off. `prove` runs before the shutdown and before the
 * start; NULL if the whole plan requires those proofs. */
int
downtime_begin_proven(struct downtime *d, struct plan *p, const struct vm *vm,
    downtime_prove *prove, const struct model *m, struct err *err);
/* always: it starts again even if those steps fail. */
int downtime_end(const struct downtime *d, struct plan *p, bool always,
    const struct model *m, struct err *err);

enum { DOWNTIME_ADVICE = 700 };
/* "run: xendeck reboot VM --cold", after whatever would keep that from stopping
 * the running VM now. Returns out. */
const char *downtime_advise_reboot(char out[DOWNTIME_ADVICE],
    const struct vm *vm, const struct model *m);

#endif

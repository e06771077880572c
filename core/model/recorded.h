#ifndef CORE_MODEL_RECORDED_H
#define CORE_MODEL_RECORDED_H

#include "core/model/model.h"

/* Guard's last hour before this model began. Only graphs read it. */

enum {
	RECORDED_CPU,
	RECORDED_NETWORK,
	RECORDED_DISK,
	RECORDED_MEMORY,
	RECORDED_LOADS
};

enum { RECORDED_STEP_MS = 3600 * 1000 / HISTORY_LEN };

/* In the units of a host's or VM's own histories. */
struct recorded_loads {
	struct history of[RECORDED_LOADS];
};

struct recorded {
	struct recorded_loads *hosts; /* by ID */
	uint32_t vm;                  /* the one that of_vm is about */
	struct recorded_loads of_vm;
};

/* The model borrows it; NULL takes it back. */
void recorded_attach(struct model *m, const struct recorded *r);
/* NULL if there is none. */
const struct recorded *recorded_of(const struct model *m);

#endif

#ifndef CORE_SETTLE_PRIV_H
#define CORE_SETTLE_PRIV_H

/* What core/planner/settle.c and core/planner/settle_room.c share; nobody else includes this. */

#include "core/planner/settle.h"

struct settling {
	struct seats *s;
	const uint32_t *vms; /* the most important first */
	size_t n;
	bool still;          /* others stay where they are */
	long work;           /* hosts that may still be looked at */
};

/* Back to where it ran, or did not: whether that is still possible. */
bool settle_put_back(struct seats *s, uint32_t vm);

/* Others give way to the VM, when that is worth what it costs. Whether it has a place
 * now. */
bool settle_make_room(struct settling *t, uint32_t vm);

/* The best that was tried, to be done again after it was taken back. */
struct attempt {
	struct reorg_cost cost;
	struct seats_change *v; /* .was: where the VM comes */
	size_t n, cap;
};

/* *a becomes what was changed since mark. */
void settle_keep_attempt(struct attempt *a, const struct seats *s, size_t mark);
/* Does it, and frees what *a holds. */
void settle_use_attempt(struct attempt *a, struct seats *s);

#endif

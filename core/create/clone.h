#ifndef CORE_CREATE_CLONE_H
#define CORE_CREATE_CLONE_H

#include "core/create/newvm.h"

/* The plan that copies a VM under a new identity. It needs the inventory's
 * pools. */

struct clone {
	const struct vm *origin;
	bool keep_identity; /* nothing inside the guest is to change */
	bool seeded;        /* the result: a new seed disk sets the guest up */
};

/* What n leaves at 0 or NULL is the original's. The caller frees n, whose text
 * is the definition. */
int clone_plan(struct plan *p, struct newvm *n, struct clone *c,
    const struct model *m, struct err *err);

#endif

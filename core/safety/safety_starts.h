#ifndef CORE_SAFETY_STARTS_H
#define CORE_SAFETY_STARTS_H

#include "core/base/nameindex.h"
#include "core/commands/plan.h"
#include "core/model/model.h"

/* The starts among a plan's first n steps, by their disks. While it is in use,
 * neither those steps nor the model may change. */
struct safety_starts {
	const struct plan *plan;
	size_t n;
	struct nameindex steps; /* by diskid_keys() */
};

/* Adds the steps that the plan has gained. */
void safety_starts_extend(struct safety_starts *s, const struct model *m);
void safety_starts_free(struct safety_starts *s);

/* As safety_check_pair with each step in turn. An index that is NULL, or is
 * another plan's, is not used. */
int safety_starts_check(const struct safety_starts *s, const struct plan *p,
    const struct request *r, const struct model *m, struct err *err);

#endif

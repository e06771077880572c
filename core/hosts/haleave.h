#ifndef CORE_HALEAVE_H
#define CORE_HALEAVE_H

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/model.h"

/* The steps of `host remove` while HA is on. They run on guard's host. */

/* -1 if the other hosts could not go on without it. */
int haleave_check(const struct host *h, const struct model *m, struct err *err);

/* For guard's own host: a peer takes guard over, and runs the command again.
 * Returns that peer's name. */
const char *
haleave_hand_over(struct plan *p, const struct host *h, const struct model *m);

/* For another host: before its entry is removed, and after that. */
void haleave_begin(struct plan *p, const struct host *h, const struct model *m);
void haleave_end(struct plan *p, const struct host *h, const struct model *m);

#endif

#ifndef CORE_FENCING_H
#define CORE_FENCING_H

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/model.h"

/* Completes a REQ_FENCE with what the model knows: the peer that runs the
 * agents, and the SBD slots that the host watches. */
void fencing_prepare(struct request *r, const struct model *m);

/* Why the host's devices cannot prove it off now, as the rest of a sentence
 * about the host; NULL if they may. */
const char *fencing_obstacle(const struct model *m, const struct host *h);

/* Adds a step that tests each device which only the configuration `after` has.
 */
int fencing_plan_tests(struct plan *p, const struct conf *after,
    const struct model *m, struct err *err);

#endif

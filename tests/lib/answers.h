#ifndef TESTS_LIB_ANSWERS_H
#define TESTS_LIB_ANSWERS_H

#include <stdbool.h>

#include "core/actions/action.h"
#include "core/commands/probe.h"

/* What hosts answer when they are asked whether the VM of a migration or move
 * can go elsewhere: yes to everything. id: they can tell which disk one is and
 * what their processors can do. All that are live are asked, or only a->to. */
void answers_take(struct probes *p, const struct action *a,
    const struct model *m, bool id, struct mono now);

#endif

#ifndef CORE_STARTORDER_H
#define CORE_STARTORDER_H

#include "core/model/model.h"

/* The stage in which a VM starts; it stops in the reverse order. Each value of
 * start_order has several stages, so that a driver domain can come just before
 * its first client. Stages are above 0. */

enum { STARTORDER_STEP = 4, STARTORDER_LAST = 9 * STARTORDER_STEP };

/* The start_order of a rule, which may be NULL, as users see it. */
int startorder_setting(const struct conf_vm *rule);
/* By a rule alone, which may be NULL. */
int startorder_of_rule(const struct conf_vm *rule);
int startorder_of(const struct model *m, const struct vm *vm);

#endif

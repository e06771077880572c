#ifndef TESTS_DEATHS_STEPS_H
#define TESTS_DEATHS_STEPS_H

#include "core/commands/request.h"

/* The simulator's task steps take no time, and few of them notice a dead host.
 * Here they wait for it, as ssh does, and a live move has its phases. */

/* Its step stops waiting. */
void steps_cancel(const struct request *r);

#endif

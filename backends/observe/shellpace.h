#ifndef BACKENDS_SHELLPACE_H
#define BACKENDS_SHELLPACE_H

#include <stdbool.h>

#include "backends/observe/shellobs.h"
#include "core/base/mono.h"

/* The agentless observer's timing: when it lists the domains, how long a
 * command may take, and when it needs a second shell. */

/* Whether rates are wanted, and xl's CPU time of a domain is too coarse for
 * them. */
bool shellpace_needs_top(const struct shellobs *o);
/* A command's time limit: least_s, or what the terms grant beyond it. */
int shellpace_limit_s(const struct shellobs *o, int least_s);
int shellpace_list_limit_s(const struct shellobs *o);

struct mono shellpace_next_list(const struct shellobs *o);
/* A list has been answered. */
void shellpace_plan_list(struct shellobs *o);
/* A list before the next refresh, because there are new facts to report. */
void shellpace_soon(struct shellobs *o);

/* Whether a slow command runs in the only shell. */
bool shellpace_is_occupied(const struct shellobs *o);
struct mono shellpace_split_due(const struct shellobs *o);
/* A calm shell command has its first full report. */
bool shellpace_rests(const struct shellobs *o);

#endif

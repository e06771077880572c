#ifndef BACKENDS_OBSERVE_SHELLLOAD_H
#define BACKENDS_OBSERVE_SHELLLOAD_H

#include "backends/observe/shellrun.h"
#include "core/base/mono.h"
#include "core/xen/obs.h"

/* The agentless observer's load samples. The shell reads the counters with its
 * builtins. The layout and the scheduler's settings are slow facts. */

struct shellload;

struct shellload *shellload_new(void);
void shellload_free(struct shellload *l);

/* Whether the list that is being asked for should bring the counters. */
bool shellload_wants_counters(struct shellload *l, struct mono now);
void shellload_take_counters(struct shellload *l, const struct shell_answer *a);

/* Sets o->load, if counters have come since the last observation. */
void shellload_observe(struct shellload *l, struct obs *o, struct mono now);

/* Whether it needs a slow fact. That only changes with an observation. */
bool shellload_has_question(const struct shellload *l);
/* Returns its command, for x_free. */
char *shellload_ask(struct shellload *l, struct mono now);
void shellload_answer(struct shellload *l, const struct shell_answer *a);

#endif

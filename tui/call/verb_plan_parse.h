#ifndef TUI_CALL_VERB_PLAN_PARSE_H
#define TUI_CALL_VERB_PLAN_PARSE_H

#include "tui/call/call.h"
#include "tui/session/planning.h"

/* The goal that a call names. Free it in any case. */
int
verb_plan_goal(struct goal *g, const struct verb_call *call, struct err *err);
/* Only the call's options, for a goal that comes from a file. */
int verb_plan_options(struct planning *p, const struct verb_call *call,
    const struct model *m, struct err *err);

/* These two are for struct verb's goal. */
int verb_plan_read(struct planning *p, const struct verb_call *call,
    const struct model *m, struct err *err);
/* It gives only the mark for an unreachable host, and without on or off. The
 * state is PLANNING_NONE then. */
int verb_plan_read_maintenance(struct planning *p, const struct verb_call *call,
    const struct model *m, struct err *err);
int verb_plan_check_maintenance(const struct verb_call *call, struct err *err);

#endif

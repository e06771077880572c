#ifndef TUI_CALL_SEVERAL_VMS_H
#define TUI_CALL_SEVERAL_VMS_H

#include "tui/call/call.h"

/* A command with `each_vm` takes names, commas and patterns for its VM. */

/* Whether the call has several names, or a pattern. */
bool verb_several_is(const struct verb_call *call, const struct model *m);

typedef int verb_several_one(struct verb_result *out,
    const struct verb_call *call, const struct model *m, struct err *err);

/* Plans the VMs one after another, or refuses all. */
int verb_several_plan(struct verb_result *out, verb_several_one *plan_one,
    const struct verb_call *call, const struct model *m, struct err *err);

/* Moves a VM's steps to the plan. They wait for the previous VM's, which begin
 * at that index, but do not need them to succeed. */
void verb_several_take(struct plan *p, uint32_t previous, struct plan *part);

#endif

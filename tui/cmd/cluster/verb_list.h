#ifndef TUI_CMD_CLUSTER_VERB_LIST_H
#define TUI_CMD_CLUSTER_VERB_LIST_H

#include "tui/call/call.h"

/* For the entries of vm list and host list, whose operands are all a filter. */

extern const struct verb_option verb_list_options[];

int verb_list_vms(struct session *s, const struct verb_call *call);
int verb_list_hosts(struct session *s, const struct verb_call *call);
int verb_list_run_vms(const struct verb_ctx *ctx, const struct verb_call *call);
int
verb_list_run_hosts(const struct verb_ctx *ctx, const struct verb_call *call);

#endif

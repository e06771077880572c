#ifndef TUI_CMD_CLUSTER_CLUSTER_START_H
#define TUI_CMD_CLUSTER_CLUSTER_START_H

#include "tui/call/call.h"

/* What cluster stop and cluster start share. */

extern const struct verb verb_cluster_start;

/* The cluster that the operand names, or the only one. */
int verb_cluster_choose(uint32_t *cluster, const struct verb_call *call,
    const struct model *m, struct err *err);
/* Whether a guard will run when the hosts are back. */
bool verb_cluster_has_guard(const struct model *m, uint32_t cluster);

#endif

#ifndef TUI_CMD_SNAPSHOT_SNAPSHOT_H
#define TUI_CMD_SNAPSHOT_SNAPSHOT_H

#include "tui/call/call.h"

struct verb_rollback {
	const struct vm *vm;
	const char *label;
	bool may_stop; /* a running VM, which is then started again */
};

/* The planner of snapshot rollback. */
int verb_rollback_plan(struct verb_result *out, const struct verb_rollback *r,
    const struct model *m, struct err *err);

#endif

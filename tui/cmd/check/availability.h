#ifndef TUI_CMD_CHECK_AVAILABILITY_H
#define TUI_CMD_CHECK_AVAILABILITY_H

#include "tui/call/call.h"

/* For the entry of alarm history. */
extern const struct verb_option availability_options[];
int availability_run_alarms(const struct verb_ctx *ctx,
    const struct verb_call *call);

#endif

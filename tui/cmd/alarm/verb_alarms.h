#ifndef TUI_CMD_ALARM_VERB_ALARMS_H
#define TUI_CMD_ALARM_VERB_ALARMS_H

#include "tui/call/call.h"

/* metrics, which polls the hosts as alarms does. */
int verb_metrics_run(const struct verb_ctx *ctx, const struct verb_call *call);

#endif

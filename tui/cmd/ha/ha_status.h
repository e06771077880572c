#ifndef TUI_CMD_HA_HA_STATUS_H
#define TUI_CMD_HA_HA_STATUS_H

#include "tui/call/call.h"

/* guard status, which is the first part of ha status. */
int ha_status_print_guard(struct session *s, const struct verb_call *call);

#endif

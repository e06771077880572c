#ifndef TUI_CMD_HOST_HEALTH_H
#define TUI_CMD_HOST_HEALTH_H

#include "tui/call/call.h"

/* Adds the host's items of that kind, with the label in the first column. */
void verb_health_add_rows(struct listing *out, const struct model *m,
    const struct host *h, const char *label, const char *kind);

#endif

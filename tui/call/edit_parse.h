#ifndef TUI_CALL_EDIT_PARSE_H
#define TUI_CALL_EDIT_PARSE_H

#include "tui/call/call.h"
#include "tui/session/editing.h"

int verb_edit_read(struct editing_want *w, const struct verb_call *call,
    const struct model *m, struct err *err);

#endif

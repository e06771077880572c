#ifndef TUI_CALL_ROW_FILTER_H
#define TUI_CALL_ROW_FILTER_H

#include "tui/call/call.h"

/* The option of that name, which every list takes; or NULL. */
const struct verb_option *row_filter_option(const char *name);
/* Drops the rows that the call's filter excludes. */
void row_filter_apply(struct listing *l, const struct verb_call *call);

#endif

#ifndef TUI_CALL_ROW_FILTER_H
#define TUI_CALL_ROW_FILTER_H

#include "tui/call/call.h"

/* Keeps the rows whose cell in that column matches. */
void
row_filter_keep(struct listing *l, const char *column, const char *pattern);
/* The same for the call's operand, if it has one. Then no row is an error. */
void row_filter_named(struct listing *l, const char *column,
    const struct verb_call *call);

#endif

#ifndef TUI_CALL_USAGE_H
#define TUI_CALL_USAGE_H

#include "tui/call/entry.h"

/* A command's usage, for people. Each function returns out. */

enum { USAGE_MAX = 800 };

/* "VM [DISK] SIZE". */
const char *usage_operands(char out[USAGE_MAX], const struct verb *v);
/* All that follows the name: operands and options. */
const char *usage_synopsis(char out[USAGE_MAX], const struct verb *v);
/* What follows the name on the console's line. */
const char *usage_on_line(char out[USAGE_MAX], const struct verb *v);

#endif

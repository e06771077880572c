#ifndef TUI_CLI_NOUNS_H
#define TUI_CLI_NOUNS_H

#include "tui/call/noun.h"

/* Ends with NULL. */
extern const struct noun *const nouns[];

#endif

#ifndef TUI_CLI_FORWARD_RELEASED_H
#define TUI_CLI_FORWARD_RELEASED_H

#include "tui/term/words.h"

/* Gives a command that xendeck 0.5.0 has forwarded the name that was typed
 * there. The words begin with that command. */
void forward_released_rename(struct words *words);

#endif

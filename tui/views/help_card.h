#ifndef TUI_HELP_CARD_H
#define TUI_HELP_CARD_H

#include "tui/views/keymap.h"
#include "tui/views/ui.h"
#include "tui/widgets/doc.h"

/* The everyday keys of home or the details, on one screen of 80x24. */
void help_card(struct doc *d, const struct frame *f, enum context ctx);

#endif

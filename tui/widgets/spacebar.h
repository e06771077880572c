#ifndef TUI_SPACEBAR_H
#define TUI_SPACEBAR_H

#include "core/protect/space.h"
#include "tui/widgets/doc.h"

/* Adds a pool's account as one bar across the page, and its legend. */
void spacebar_put(struct doc *d, const struct space *s);

#endif

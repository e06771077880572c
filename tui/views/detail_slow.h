#ifndef TUI_VIEWS_DETAIL_SLOW_H
#define TUI_VIEWS_DETAIL_SLOW_H

#include "tui/views/ui.h"
#include "tui/widgets/doc.h"

/* Why a VM is slow, for the status line and for its details. */

/* Writes the sentence of that row's VM. False if it has no cause. */
bool detail_slow_sentence(const struct frame *f, struct row_id id, char *out,
    size_t size);
/* The sentence, the largest users and the remedy, if it has a cause. */
void detail_slow_put(struct doc *d, const struct frame *f, const struct vm *vm);
/* One line with its requests and its wait for a CPU, if those are known. */
void detail_slow_put_figures(struct doc *d, const struct frame *f,
    const struct vm *vm);

#endif

#ifndef TUI_CMD_VOLUME_ROWS_H
#define TUI_CMD_VOLUME_ROWS_H

#include "tui/call/call.h"

/* The rows of volume list for one pool. */

enum { VOLUME_ROWS_VM = 5, VOLUME_ROWS_OWNER = 13 };
extern const char *const volume_rows_columns[];

/* Adds the pool's row, and those of its volumes by their owners. */
void volume_rows_add(struct listing *out, const struct pool *p,
    const struct verb_call *call, const struct model *m);
/* Adds the pool's row, and one for each owner with its sum. Only for text. */
void volume_rows_add_sums(struct listing *out, const struct pool *p,
    const struct model *m);

/* Whether the call is the shell's overview, which should fit into 80 columns.
 */
bool volume_rows_are_brief(const struct verb_call *call);

#endif

#ifndef TESTS_DUMP_H
#define TESTS_DUMP_H

#include "core/commands/runner.h"
#include "core/model/model.h"
#include "core/query/query.h"
#include "tui/term/canvas.h"

/* The lasting truth of the model as text, one line per host and VM, sorted,
 * without ids, times, rates or history. */
void model_dump(const struct model *m, struct buf *out);
/* A query that reads back as this one, without what was left out. */
int query_print(const struct query *q, struct buf *out);
/* One character per cell (style_mark), "<" behind lines that the cursor is on.
 */
void canvas_dump_styles(const struct canvas *c, struct buf *out);
const char *run_what_name(enum run_what w);

#endif

#ifndef TUI_TILE_H
#define TUI_TILE_H

#include "core/model/model.h"
#include "tui/term/canvas.h"

enum tile_meter { TILE_CPU, TILE_MEM, TILE_POOL, TILE_METERS };

/* One meter of a host, as thick as r. It is stale unless the host is live. */
void tile_meter(struct canvas *c, struct rect r, const struct model *m,
    const struct host *h, enum tile_meter which);
/* Only its bar and per cent. */
void tile_brief(struct canvas *c, struct rect r, const struct model *m,
    const struct host *h, enum tile_meter which);
/* One on each line of r. */
void tile_meters(struct canvas *c, struct rect r, const struct model *m,
    const struct host *h);

#endif

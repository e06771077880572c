#ifndef BACKENDS_VNCLINE_H
#define BACKENDS_VNCLINE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "backends/os/transport.h"
#include "core/model/backend.h"

/* Connections to hosts that carry screens: each viewer has one of its own, so
 * that none waits for another and the observer for none. The one that was used
 * last is kept for who comes next. */

struct vncline {
	struct transport *t;
	struct backend *backend; /* that has the host */
	uint32_t host;
	bool up, down;
	char why[512];           /* it is down */
};

enum { VNCLINES_BACKENDS = 2 };

struct vnclines {
	struct backend *backends[VNCLINES_BACKENDS]; /* with hosts; NULL: none */
	struct vncline *spare;
};

/* NULL: the host is not connected now. */
struct vncline *vnclines_take(struct vnclines *l, uint32_t host,
    struct mono now);
/* Its turns, where they do not come with its backend's. */
void vncline_prepoll(struct vncline *line, struct pollset *ps, struct mono now,
    struct mono *deadline);
void vncline_postpoll(struct vncline *line, const struct pollset *ps,
    struct mono now);
/* All its channels are closed. Not from a callback, as the next. */
void vnclines_give(struct vnclines *l, struct vncline *line);
void vnclines_free(struct vnclines *l);

#endif

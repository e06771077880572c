/* See vncline.h. */
#include "backends/guest/vncline.h"

#include <stdio.h>

#include "backends/observe/remote.h"
#include "backends/sim/simline.h"
#include "core/base/mem.h"

static void
on_up(void *arg)
{
	((struct vncline *)arg)->up = true;
}

static void
on_down(void *arg, enum link_fault fault, const char *reason)
{
	struct vncline *line = arg;

	(void)fault;
	line->up = false;
	line->down = true;
	snprintf(line->why, sizeof line->why, "%s", reason);
}

static void
drop(struct vncline *line)
{
	if (line == NULL)
		return;
	if (simline_is(line->t))
		line->t->ops->close(line->t);
	else
		remote_drop_line(line->backend, line->t);
	x_free(line);
}

static bool
connect(struct vncline *line, struct backend *b, struct mono now)
{
	static const struct transport_cb cb = { on_up, on_down };

	line->backend = b;
	line->t = simline_open(b, line->host, &cb, line);
	if (line->t == NULL)
		line->t = remote_line(b, line->host, &cb, line, now);
	return line->t != NULL;
}

struct vncline *
vnclines_take(struct vnclines *l, uint32_t host, struct mono now)
{
	struct vncline *line = l->spare;

	l->spare = NULL;
	if (line != NULL && line->host == host && !line->down)
		return line;
	drop(line);
	line = x_calloc(1, sizeof *line);
	line->host = host;
	for (size_t i = 0; i < VNCLINES_BACKENDS; i++)
		if (l->backends[i] != NULL && connect(line, l->backends[i], now))
			return line;
	x_free(line);
	return NULL;
}

void
vncline_prepoll(struct vncline *line, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	if (simline_is(line->t))
		line->t->ops->prepoll(line->t, ps, now, deadline);
}

void
vncline_postpoll(struct vncline *line, const struct pollset *ps,
    struct mono now)
{
	if (simline_is(line->t))
		line->t->ops->postpoll(line->t, ps, now);
}

void
vnclines_give(struct vnclines *l, struct vncline *line)
{
	if (line == NULL)
		return;
	if (line->down) {
		drop(line);
		return;
	}
	drop(l->spare);
	l->spare = line;
}

void
vnclines_free(struct vnclines *l)
{
	drop(l->spare);
	l->spare = NULL;
}

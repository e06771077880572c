/* One child at a time, and the bytes it has written so far. */
#include "backends/os/beside.h"

#include <errno.h>
#include <poll.h>
#include <unistd.h>

#include "backends/os/spawn.h"
#include "core/base/buf.h"
#include "core/base/mem.h"

struct beside {
	struct backend base;
	struct spawn child;
	size_t slot;
	struct buf answer;
	beside_done *done;
	void *arg;
};

void
beside_stop(struct beside *b)
{
	if (b->done != NULL)
		spawn_end(&b->child);
	b->done = NULL;
	buf_clear(&b->answer);
}

static void
finish(struct beside *b, bool ok)
{
	beside_done *done = b->done;

	spawn_end(&b->child);
	b->done = NULL;
	done(b->arg, b->answer.p, b->answer.len, ok);
	buf_clear(&b->answer);
}

/* --- As a backend ----------------------------------------------------------- */

static void
prepoll(struct backend *base, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	struct beside *b = (struct beside *)base;

	(void)now;
	(void)deadline;
	if (b->done != NULL)
		b->slot = pollset_add(ps, b->child.out, POLLIN);
}

static void
postpoll(struct backend *base, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct beside *b = (struct beside *)base;
	char part[65536];
	ssize_t n;

	(void)now;
	(void)wall_ms;
	if (b->done == NULL ||
	    pollset_revents(ps, b->slot, b->child.out) == 0)
		return;
	while ((n = read(b->child.out, part, sizeof part)) > 0)
		if (buf_add(&b->answer, part, (size_t)n) != 0) {
			finish(b, false);
			return;
		}
	if (n == 0)
		finish(b, true);
	else if (errno != EAGAIN && errno != EINTR)
		finish(b, false);
}

static void
free_beside(struct backend *base)
{
	struct beside *b = (struct beside *)base;

	beside_stop(b);
	buf_free(&b->answer);
	x_free(b);
}

static const struct backend_ops ops = {
	.name = "beside",
	.prepoll = prepoll,
	.postpoll = postpoll,
	.free = free_beside,
};

struct backend *
beside_backend(struct beside *b)
{
	return &b->base;
}

struct beside *
beside_new(void)
{
	struct beside *b = x_calloc(1, sizeof *b);

	b->base.ops = &ops;
	b->child = SPAWN_NONE;
	buf_init(&b->answer, BESIDE_MAX);
	return b;
}

int
beside_start(struct beside *b, void (*fn)(void *arg, int fd), void *fn_arg,
    beside_done *done, void *done_arg, struct err *err)
{
	beside_stop(b);
	if (spawn_fork(&b->child, fn, fn_arg, err) != 0)
		return -1;
	b->done = done;
	b->arg = done_arg;
	return 0;
}

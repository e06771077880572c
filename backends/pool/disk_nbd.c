/* Images such as qcow2, as their guest sees them and without a raw copy:
 * qemu-nbd on the host speaks NBD through ssh. NBD reports the result of every
 * request, so a read error cannot pass for zeros. */
#include "backends/pool/disk_nbd.h"

#include <fcntl.h>
#include <libnbd.h>

#include "backends/os/library.h"
#include "backends/pool/hostcall.h"
#include "core/base/mem.h"

#define CALLS(X)                                                               \
	X(nbd_aio_command_completed)                                           \
	X(nbd_aio_connect_socket)                                              \
	X(nbd_aio_disconnect)                                                  \
	X(nbd_aio_flush)                                                       \
	X(nbd_aio_is_connecting)                                               \
	X(nbd_aio_is_processing)                                               \
	X(nbd_aio_is_ready)                                                    \
	X(nbd_aio_pread)                                                       \
	X(nbd_aio_pwrite)                                                      \
	X(nbd_close)                                                           \
	X(nbd_create)                                                          \
	X(nbd_get_error)                                                       \
	X(nbd_get_size)                                                        \
	X(nbd_poll)
LIBRARY_IMPORT(CALLS);

enum { TICK_MS = 200 };

struct link {
	struct tool tool;
	struct nbd_handle *nbd;
	const char *path;
};

struct image_source {
	struct source base;
	struct link link;
};

struct image_sink {
	struct sink base;
	struct link link;
	struct cksum_state read_back;
	char *block;
};

/* If the connection is gone, ssh or qemu-nbd knows the cause. */
static int
fail(struct link *l, struct err *err)
{
	const char *why = lib.nbd_get_error();

	err_set(err, ERR_FAILED, "%s: %s: %s", l->tool.name, l->path,
	    why != NULL ? why : "the NBD connection ended");
	if (l->nbd != NULL && !lib.nbd_aio_is_ready(l->nbd) &&
	    !lib.nbd_aio_is_processing(l->nbd)) {
		lib.nbd_close(l->nbd);
		l->nbd = NULL;
		if (tool_finish(&l->tool, NULL, err) == 0 &&
		    l->tool.errors.len > 0)
			tool_report(&l->tool, err);
	}
	return -1;
}

/* One turn of the connection. *heard: when it last made progress. */
static int
turn(struct link *l, int64_t *heard, struct err *err)
{
	int rc = lib.nbd_poll(l->nbd, TICK_MS);

	tool_hear(&l->tool);
	if (tool_check_cancel(err) != 0)
		return -1;
	if (rc < 0)
		return fail(l, err);
	if (rc > 0)
		*heard = tool_now_ms();
	return tool_check_stall(&l->tool, *heard, err);
}

static int
complete(struct link *l, int64_t cookie, struct err *err)
{
	int64_t heard = tool_now_ms();
	int rc = cookie < 0 ? -1 : 0;

	while (rc == 0 &&
	    (rc = lib.nbd_aio_command_completed(l->nbd, (uint64_t)cookie)) == 0)
		if (turn(l, &heard, err) != 0)
			return -1;
	return rc > 0 ? 0 : fail(l, err);
}

static int
link_open(struct link *l, struct taskrun *t, const struct disk *d,
    const char *option, struct err *err)
{
	int64_t heard = tool_now_ms();

	l->path = d->path;
	if (hostcall_start(&l->tool, t, d->host,
		TOOL_ARGV("nbd", d->path, d->format, option), SPAWN_SOCKET,
		err) != 0)
		return -1;
	if ((l->nbd = lib.nbd_create()) == NULL ||
	    lib.nbd_aio_connect_socket(l->nbd,
		fcntl(l->tool.child.in, F_DUPFD_CLOEXEC, 0)) != 0)
		return fail(l, err);
	while (lib.nbd_aio_is_connecting(l->nbd))
		if (turn(l, &heard, err) != 0)
			return -1;
	return lib.nbd_aio_is_ready(l->nbd) ? 0 : fail(l, err);
}

static void
link_free(struct link *l)
{
	if (l->nbd != NULL)
		lib.nbd_close(l->nbd);
	tool_free(&l->tool);
}

/* qemu-nbd closes the image and exits when its client has gone. */
static int
link_finish(struct link *l, struct err *err)
{
	lib.nbd_aio_disconnect(l->nbd, 0);
	lib.nbd_close(l->nbd);
	l->nbd = NULL;
	return tool_finish(&l->tool, NULL, err);
}

static int
link_read(struct link *l, int64_t offset, void *data, size_t n, struct err *err)
{
	return complete(l,
	    lib.nbd_aio_pread(l->nbd, data, n, (uint64_t)offset,
		NBD_NULL_COMPLETION, 0),
	    err);
}

static ssize_t
source_read(struct source *base, int64_t *offset, void *data, size_t n,
    struct err *err)
{
	struct image_source *s = (struct image_source *)(void *)base;

	if ((int64_t)n > base->bytes - *offset)
		n = (size_t)(base->bytes - *offset);
	if (n > 0 && link_read(&s->link, *offset, data, n, err) != 0)
		return -1;
	return (ssize_t)n;
}

static int
source_finish(struct source *s, char sum[CKSUM_TEXT], struct err *err)
{
	sum[0] = '\0';
	return link_finish(&((struct image_source *)(void *)s)->link, err);
}

static void
source_free(struct source *s)
{
	link_free(&((struct image_source *)(void *)s)->link);
	x_free(s);
}

struct source *
disk_nbd_source(struct taskrun *t, const struct disk *d, struct err *err)
{
	struct image_source *s;

	if (library_load(LIBRARY_NBD, lib_symbols, err) != 0)
		return NULL;
	s = x_calloc(1, sizeof *s);
	if (link_open(&s->link, t, d, "--read-only", err) != 0) {
		source_free(&s->base);
		return NULL;
	}
	s->base = (struct source){ d->path, lib.nbd_get_size(s->link.nbd),
		source_read, source_finish, source_free, false };
	return &s->base;
}

static int
sink_write(struct sink *base, int64_t offset, const void *data, size_t n,
    struct err *err)
{
	struct image_sink *s = (struct image_sink *)(void *)base;

	if (complete(&s->link,
		lib.nbd_aio_pwrite(s->link.nbd, data, n, (uint64_t)offset,
		    NBD_NULL_COMPLETION, 0),
		err) != 0 ||
	    link_read(&s->link, offset, s->block, n, err) != 0)
		return -1;
	cksum_add(&s->read_back, s->block, n);
	return 0;
}

static int
sink_finish(struct sink *base, char sum[CKSUM_TEXT], struct err *err)
{
	struct image_sink *s = (struct image_sink *)(void *)base;

	cksum_format(sum, &s->read_back);
	if (complete(&s->link,
		lib.nbd_aio_flush(s->link.nbd, NBD_NULL_COMPLETION, 0),
		err) != 0)
		return -1;
	return link_finish(&s->link, err);
}

static void
sink_free(struct sink *base)
{
	struct image_sink *s = (struct image_sink *)(void *)base;

	link_free(&s->link);
	x_free(s->block);
	x_free(s);
}

struct sink *
disk_nbd_sink(struct taskrun *t, const struct disk *d, struct err *err)
{
	struct image_sink *s;

	if (library_load(LIBRARY_NBD, lib_symbols, err) != 0)
		return NULL;
	s = x_calloc(1, sizeof *s);
	s->base = (struct sink){ true, sink_write, sink_finish, sink_free };
	s->block = x_malloc(MOVER_BLOCK);
	if (link_open(&s->link, t, d, "", err) == 0)
		return &s->base;
	sink_free(&s->base);
	return NULL;
}

/* A thin volume as a source of the mover, which reads only where its pool has
 * data. */
#include <string.h>

#include "backends/pool/changes.h"
#include "backends/pool/disk.h"
#include "backends/pool/rangeread.h"
#include "core/base/mem.h"
#include "core/config/poolkind.h"

struct thin_source {
	struct source base;
	struct ranges data;
	struct rangeread reader;
};

/* Reads whole pieces of one range. */
static ssize_t
source_read(struct source *base, int64_t *offset, void *data, size_t n,
    struct err *err)
{
	struct thin_source *s = (struct thin_source *)(void *)base;
	const struct rangeread_at from = s->reader.taken;
	size_t got = 0;

	if (from.index == s->data.n) {
		*offset = base->bytes;
		return 0;
	}
	*offset = s->data.v[from.index].offset + from.done;
	while (s->reader.taken.index == from.index &&
	    got + RANGEREAD_PIECE <= n) {
		char *to = (char *)data + got;
		struct range piece;
		bool zeros;

		if (rangeread_next(&s->reader, &piece, to, &zeros, err) != 0)
			return -1;
		if (zeros)
			memset(to, 0, (size_t)piece.bytes);
		got += (size_t)piece.bytes;
	}
	return (ssize_t)got;
}

static int
source_finish(struct source *base, char sum[CKSUM_TEXT], struct err *err)
{
	sum[0] = '\0';
	return rangeread_finish(&((struct thin_source *)(void *)base)->reader,
	    err);
}

static void
source_free(struct source *base)
{
	struct thin_source *s = (struct thin_source *)(void *)base;

	rangeread_close(&s->reader);
	ranges_free(&s->data);
	x_free(s);
}

/* Whether it is a thin volume that is at least half empty. */
static bool
list_data(struct ranges *data, struct taskrun *t, const struct disk *d)
{
	const struct pooldriver *driver = pooldriver_of(d->path);
	struct err ignored;

	if (strcmp(d->format, "raw") != 0 || !driver->chunks ||
	    driver->access != POOL_DIRECT ||
	    changes_data(data, t, d->host, d->path, &ignored) != 0)
		return false;
	ranges_widen(data, RANGEREAD_PIECE);
	return ranges_bytes(data) < data->disk_bytes / 2;
}

struct source *
disk_thin_source(struct taskrun *t, const struct disk *d, struct err *err)
{
	struct ranges data = { .v = NULL };
	struct thin_source *s;

	if (!list_data(&data, t, d)) {
		ranges_free(&data);
		return disk_source(t, d, err);
	}
	s = x_calloc(1, sizeof *s);
	s->base = (struct source){ d->path, data.disk_bytes, source_read,
		source_finish, source_free, false };
	s->data = data;
	if (rangeread_open(&s->reader, t, d->host, d->path, &s->data, err) == 0)
		return &s->base;
	source_free(&s->base);
	return NULL;
}

/* The messages that carry the history. Either end may send or receive. */
#include "backends/ha/hapast.h"

#include "backends/monitor/spanwrite.h"
#include "core/base/mem.h"

/* Closing it ends a failed transaction, and with it the lock. */
static int
result(struct spandb *d, bool more, struct err *err)
{
	if (d->err.kind == ERR_NONE)
		return more;
	spandb_close(d);
	*err = d->err;
	return -1;
}

static int
incomplete(struct err *err)
{
	return err_set(err, ERR_FAILED,
	    "a message about the history is incomplete");
}

int
hapast_pack_cursor(struct buf *out, struct spandb *to, const char *source,
    struct err *err)
{
	struct spancopy_cursor c;

	if (source == NULL)
		return incomplete(err);
	c = spancopy_cursor(to, source);
	bytes_put_i64(out, c.seq);
	for (size_t i = 0; i < STATS_TIERS; i++)
		bytes_put_i64(out, c.at[i]);
	bytes_put_text(out, source);
	return result(to, false, err);
}

int
hapast_pack_batch(struct buf *out, struct spandb *from, struct bytes_in *cursor,
    struct err *err)
{
	struct spancopy_cursor c = { .seq = bytes_i64(cursor) };
	struct buf lines;
	char *source;
	bool more;

	for (size_t i = 0; i < STATS_TIERS; i++)
		c.at[i] = bytes_i64(cursor);
	if ((source = bytes_text(cursor)) == NULL)
		return incomplete(err);
	buf_init(&lines, out->max / 2);
	more = spancopy_read(&lines, from, source, &c);
	bytes_put_u32(out, more);
	buf_add(out, lines.p, lines.len);
	buf_free(&lines);
	x_free(source);
	return result(from, more, err);
}

int
hapast_store_batch(struct spandb *to, struct bytes_in *batch, struct err *err)
{
	bool more = bytes_u32(batch) != 0;

	if (batch->bad)
		return incomplete(err);
	spanwrite_lines(to, (const char *)batch->p, batch->n, SPANWRITE_PEER);
	return result(to, more, err);
}

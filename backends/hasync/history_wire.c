/* The messages that carry the history. Either end may send or receive. */
#include "backends/hasync/history_wire.h"

#include "backends/monitor/historywrite.h"
#include "core/base/mem.h"

/* Closing it ends a failed transaction, and with it the lock. */
static int
result(struct historydb *d, bool more, struct err *err)
{
	if (d->err.kind == ERR_NONE)
		return more;
	historydb_close(d);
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
history_wire_pack_cursor(struct buf *out, struct historydb *to,
    const char *source, struct err *err)
{
	struct historycopy_cursor c;

	if (source == NULL)
		return incomplete(err);
	c = historycopy_cursor(to, source);
	bytes_put_i64(out, c.seq);
	for (size_t i = 0; i < STATS_TIERS; i++)
		bytes_put_i64(out, c.at[i]);
	bytes_put_text(out, source);
	return result(to, false, err);
}

int
history_wire_pack_batch(struct buf *out, struct historydb *from,
    struct bytes_in *cursor, struct err *err)
{
	struct historycopy_cursor c = { .seq = bytes_i64(cursor) };
	struct buf lines;
	char *source;
	bool more;

	for (size_t i = 0; i < STATS_TIERS; i++)
		c.at[i] = bytes_i64(cursor);
	if ((source = bytes_text(cursor)) == NULL)
		return incomplete(err);
	buf_init(&lines, out->max / 2);
	more = historycopy_read(&lines, from, source, &c);
	bytes_put_u32(out, more);
	buf_add(out, lines.p, lines.len);
	buf_free(&lines);
	x_free(source);
	return result(from, more, err);
}

int
history_wire_store_batch(struct historydb *to, struct bytes_in *batch,
    struct err *err)
{
	bool more = bytes_u32(batch) != 0;

	if (batch->bad)
		return incomplete(err);
	historywrite_lines(to, (const char *)batch->p, batch->n,
	    HISTORYWRITE_PEER);
	return result(to, more, err);
}

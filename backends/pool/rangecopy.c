/* Directs copy.pl. One connection serves all disks and rounds, so the last
 * round needs no login. */
#include "backends/pool/rangecopy.h"

#include <inttypes.h>
#include <string.h>

#include "backends/pool/hostcall.h"
#include "backends/pool/hostpair.h"
#include "backends/pool/mover.h"
#include "core/base/mem.h"

enum { PIECE = 1 << 20, SLOW_PIECE = 128 << 10, SLOW_KB_S = 4096 };

extern const char copy_pl[];

/* The token lets the task's last step find the process. */
static const char *const *
command_for(struct taskrun *t, const char *end, const char *const *words)
{
	const char *script = taskrun_text(t,
	    "eval('%s' =~ s/\\\\(...)/chr oct $1/ger); die $@ if $@",
	    hostcall_script(t, copy_pl, "\\"));

	return hostpair_join(t,
	    TOOL_ARGV("perl", "-e", script, end,
		taskrun_text(t, "XENDECK_COPY=%s", t->args.token)),
	    words);
}

static int
ask_grains(struct rangecopy *c, struct taskrun *t, const char *const *copies,
    struct err *err)
{
	size_t n = 0;

	while (copies[n] != NULL)
		n++;
	c->grains = arena_array(&t->mem, n + 1, sizeof *c->grains);
	for (size_t i = 0; i < n; i++)
		if (changes_grain(&c->grains[i], t, t->args.target, copies[i],
			err) != 0)
			return -1;
	return 0;
}

static bool
take_notice(void *arg, const char *line)
{
	struct rangecopy *c = arg;

	if (strcmp(line, "xendeck-unreadable") != 0)
		return false;
	c->reason = BECAUSE_SOURCE_UNREADABLE;
	return true;
}

int
rangecopy_open(struct rangecopy *c, struct taskrun *t,
    const char *const *copies, struct err *err)
{
	/* The sender may be idle when the receiver ends. */
	static const char pipeline[] = "eval \"$0\" | { eval \"$1\"; kill 0; }";
	const char *const *receive = command_for(t, "receive", copies);
	const char *source = t->args.source, *from, *to;
	bool carried = hostpair_is_carried(t);

	*c = (struct rangecopy){ .t = t, .tool = TOOL_NONE };
	if (ask_grains(c, t, copies, err) != 0)
		return -1;
	from = hostpair_line(t, source,
	    command_for(t, "send",
		carried ? TOOL_ARGV(NULL) : hostpair_reach(t, receive)),
	    err);
	to = carried ? hostpair_line(t, t->args.target, receive, err) : "";
	if (from == NULL || to == NULL)
		return -1;
	if (tool_start(&c->tool, "the copy failed",
		TOOL_ARGV("sh", "-c", carried ? pipeline : "eval \"exec $0\"",
		    from, to),
		SPAWN_PIPES, err) != 0)
		return -1;
	c->tool.notice = take_notice;
	c->tool.arg = c;
	return 0;
}

void
rangecopy_close(struct rangecopy *c)
{
	spawn_close_fd(&c->tool.child.in);
	tool_free(&c->tool);
}

void
rangecopy_begin(struct rangecopy *c, int64_t total)
{
	c->total = total;
	c->done = c->written = c->shown_ms = 0;
	c->began_ms = tool_now_ms();
}

static bool
is_slow(const struct rangecopy *c)
{
	return c->kb_s > 0 && c->kb_s < SLOW_KB_S;
}

static int
take_answer(struct rangecopy *c, struct err *err)
{
	int32_t length = c->lengths[c->answered++ % RANGECOPY_WINDOW];
	char letter = '\0';
	int64_t written;
	ssize_t n = tool_read(&c->tool, &letter, 1, err);

	if (n < 0)
		return -1;
	if (n == 0) {
		tool_finish(&c->tool, NULL, NULL);
		return c->tool.errors.len > 0 ?
		    tool_report(&c->tool, err) :
		    err_set(err, ERR_FAILED, "the copy broke off");
	}
	if (length > 0 ? letter < 'A' || letter > 'A' + PIECE / RANGES_GRAIN :
			 letter != 'd' && letter != 's')
		return err_set(err, ERR_FAILED,
		    "the copy got an unknown answer; does a host's login print "
		    "text?");
	if (length == 0)
		return 0;
	c->flying -= length;
	c->done += length;
	written = (int64_t)(letter - 'A') * RANGES_GRAIN;
	c->written += written < length ? written : length;
	mover_progress(&c->shown_ms, c->done, c->total);
	if (mover_throttle(c->began_ms, c->written, c->kb_s, err) != 0)
		return -1;
	return c->watch != NULL ? c->watch(c->arg, err) : 0;
}

/* A limit of the bandwidth acts only on the answers, so it keeps them close. */
static bool
is_full(const struct rangecopy *c)
{
	return c->sent - c->answered == RANGECOPY_WINDOW ||
	    c->flying >=
	    (is_slow(c) ? 16 * SLOW_PIECE : RANGECOPY_WINDOW_BYTES);
}

/* Takes the line over. length: of the data that it moves. */
static int
order(struct rangecopy *c, char *line, int32_t length, struct err *err)
{
	int rc = 0;

	while (rc == 0 && is_full(c))
		rc = take_answer(c, err);
	if (rc == 0) {
		c->flying += length;
		c->lengths[c->sent++ % RANGECOPY_WINDOW] = length;
		rc = tool_write(&c->tool, line, strlen(line), err);
	}
	x_free(line);
	return rc == 0 ? 0 : err_because(err, c->reason);
}

/* Orders the ranges in pieces, with that letter of copy.pl. */
static int
order_ranges(struct rangecopy *c, char letter, const struct ranges *r,
    struct err *err)
{
	int64_t piece = is_slow(c) ? SLOW_PIECE : PIECE;
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < r->n; i++) {
		int64_t end = r->v[i].offset + r->v[i].bytes;

		for (int64_t at = r->v[i].offset; rc == 0 && at < end;
		     at += piece) {
			int32_t n =
			    (int32_t)(end - at < piece ? end - at : piece);

			rc = order(c,
			    x_asprintf("%c %" PRId64 " %" PRId32 "\n", letter,
				at, n),
			    n, err);
		}
	}
	return rc;
}

/* Where a copy with stale holes must have no holes, in its own grain. Zeros
 * that the guest relies on would turn into old data after a failover. Only a
 * hole that is stale in the source too is known not to be such zeros. If the
 * source cannot list its holes, the copy only takes more space. */
static void
list_solid(struct ranges *out, struct rangecopy *c, const char *path,
    int64_t disk_bytes, int64_t grain)
{
	const char *host = c->t->args.source;
	struct grain source;
	struct err unknown; /* a disk outside LVM has no answer */

	if (changes_grain(&source, c->t, host, path, &unknown) == 0 &&
	    source.holes == GRAIN_STALE_HOLES &&
	    changes_data(out, c->t, host, path, &unknown) == 0) {
		ranges_widen(out, grain);
		return;
	}
	ranges_free(out);
	ranges_whole(out, disk_bytes);
}

/* Parts the ranges into those whose zeros may be freed, and the others. */
static void
part_ranges(struct ranges *solid, struct ranges *freeable, struct rangecopy *c,
    struct grain grain, const char *path, const struct ranges *r)
{
	struct ranges all = { .v = NULL };

	if (grain.holes == GRAIN_NO_HOLES)
		ranges_whole(&all, r->disk_bytes);
	else if (grain.holes == GRAIN_STALE_HOLES && r->n > 0)
		list_solid(&all, c, path, r->disk_bytes, grain.bytes);
	ranges_split(solid, freeable, r, &all);
	ranges_free(&all);
}

int
rangecopy_send(struct rangecopy *c, size_t index, const char *path,
    struct ranges *r, enum rangecopy_mode mode, struct err *err)
{
	struct grain grain = c->grains[index];
	/* A new copy with stale holes was filled with zeros. */
	bool is_filled =
	    mode == RANGECOPY_FRESH && grain.holes == GRAIN_STALE_HOLES;
	struct ranges whole, solid, freeable;
	const struct ranges *copied = mode == RANGECOPY_FRESH ? r : &solid;
	int rc;

	if (mode == RANGECOPY_VERBATIM ||
	    (mode == RANGECOPY_FRESH && !is_filled))
		grain.holes = GRAIN_NO_HOLES;
	c->total -= ranges_bytes(r);
	ranges_widen(r, grain.bytes);
	ranges_whole(&whole, r->disk_bytes);
	part_ranges(&solid, &freeable, c, grain, path, is_filled ? &whole : r);
	if (mode == RANGECOPY_TRIM)
		solid.n = 0;
	c->total += ranges_bytes(copied) + ranges_bytes(&freeable);
	rc = order(c,
	    x_asprintf("d %zu %" PRId64 " %s\n", index, r->disk_bytes, path), 0,
	    err);
	if (rc == 0)
		rc = order_ranges(c, mode == RANGECOPY_FRESH ? 'z' : 'w',
		    copied, err);
	if (rc == 0)
		rc = order_ranges(c, mode == RANGECOPY_TRIM ? 't' : 'f',
		    &freeable, err);
	ranges_free(&whole);
	ranges_free(&solid);
	ranges_free(&freeable);
	return rc;
}

int
rangecopy_sync(struct rangecopy *c, struct err *err)
{
	int rc = order(c, x_strdup("s 0 0\n"), 0, err);

	while (rc == 0 && c->answered < c->sent)
		rc = take_answer(c, err);
	return rc == 0 ? 0 : err_because(err, c->reason);
}

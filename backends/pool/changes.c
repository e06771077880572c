/* Which parts of a volume have changed. The pool drivers list them. */
#include "backends/pool/changes.h"

#include <inttypes.h>

#include "backends/pool/hostcall.h"
#include "backends/step/files.h"

int
changes_mark(struct taskrun *t, const char *host, const char *path,
    const char *mark, struct err *err)
{
	const char *percent = taskrun_text(t, "%d", t->conf->snapshot_percent);

	return hostcall_with(t, host, TOOL_ARGV("track", path, mark, percent),
		   HOSTCALL_INSIST, err) != NULL ?
	    0 :
	    -1;
}

/* The answer may be large and is asked for often, so it avoids the arena. */
static int
hear(struct buf *out, struct tool *tool, struct err *err)
{
	return tool_finish(tool, out, err) != 0 ? -1 : buf_puts(out, "");
}

int
changes_since(struct ranges *out, struct ranges *after,
    const struct ranges *before, struct taskrun *t, const char *host,
    const char *path, const char *base, struct err *err)
{
	struct tool tool;
	struct buf text;
	int rc;

	*out = *after = (struct ranges){ .v = NULL };
	buf_init(&text, TOOL_OUTPUT_MAX);
	rc = hostcall_start(&tool, t, host, TOOL_ARGV("changes", path, base),
	    SPAWN_PIPES, err);
	if (rc == 0)
		rc = hear(&text, &tool, err);
	if (rc == 0)
		rc = ranges_read(out, after, before, text.p, err);
	tool_free(&tool);
	buf_free(&text);
	return rc;
}

int
changes_check(struct taskrun *t, const char *host, const char *mark,
    struct err *err)
{
	return hostcall(t, host, TOOL_ARGV("headroom", mark), err) != NULL ? 0 :
									     -1;
}

/* The words are those of the operation `sums`, for each host. */
static int
compare(struct ranges *out, struct taskrun *t, const char *host,
    const char *const *words, const char *copy_host,
    const char *const *copy_words, int64_t bytes, struct err *err)
{
	struct tool here, there = TOOL_NONE;
	struct buf ours, theirs;
	int rc = -1;

	*out = (struct ranges){ .v = NULL };
	buf_init(&ours, TOOL_OUTPUT_MAX);
	buf_init(&theirs, TOOL_OUTPUT_MAX);
	if (hostcall_start(&here, t, host, words, SPAWN_PIPES, err) != 0 ||
	    hostcall_start(&there, t, copy_host, copy_words, SPAWN_PIPES,
		err) != 0)
		goto out;
	here.stall_ms += bytes / HOSTCALL_BYTES_MS;
	there.stall_ms += bytes / HOSTCALL_BYTES_MS;
	if (hear(&ours, &here, err) == 0 && hear(&theirs, &there, err) == 0)
		rc = ranges_compare(out, ours.p, theirs.p, err);
out:
	tool_free(&here);
	tool_free(&there);
	buf_free(&ours);
	buf_free(&theirs);
	return rc;
}

int
changes_compare(struct ranges *out, struct taskrun *t, const char *host,
    const char *path, const char *copy_host, const char *copy, int64_t bytes,
    struct err *err)
{
	return compare(out, t, host, TOOL_ARGV("sums", path), copy_host,
	    TOOL_ARGV("sums", copy), bytes, err);
}

int
changes_agree(bool *agree, struct taskrun *t, const char *host,
    const char *path, const char *copy_host, const char *copy,
    struct range part, struct err *err)
{
	const char *offset = taskrun_text(t, "%" PRId64, part.offset);
	const char *bytes = taskrun_text(t, "%" PRId64, part.bytes);
	struct ranges differ;
	int rc = compare(&differ, t, host,
	    TOOL_ARGV("sums", path, offset, bytes), copy_host,
	    TOOL_ARGV("sums", copy, offset, bytes), part.bytes, err);

	*agree = differ.n == 0;
	ranges_free(&differ);
	return rc;
}

/* In the format of a host's answer, which shows when it is cut short. */
int
changes_save(const struct ranges *r, const char *file, struct err *err)
{
	struct buf text;
	int rc;

	buf_init(&text, SIZE_MAX / 4);
	buf_printf(&text, "%" PRId64 "\n", r->disk_bytes);
	for (size_t i = 0; i < r->n; i++)
		buf_printf(&text, "%" PRId64 " %" PRId64 "\n", r->v[i].offset,
		    r->v[i].bytes);
	buf_puts(&text, "end\n");
	rc = files_write(file, text.p, text.len, err);
	buf_free(&text);
	return rc;
}

int
changes_load(struct ranges *r, const char *file, struct err *err)
{
	struct ranges widened = { .v = NULL };
	struct buf text;
	int rc;

	*r = widened;
	buf_init(&text, SIZE_MAX / 4);
	rc = files_read(&text, file, err);
	if (rc == 0)
		rc = ranges_read(&widened, r, &(struct ranges){ .v = NULL },
		    text.len > 0 ? text.p : "", err);
	ranges_free(&widened);
	buf_free(&text);
	return rc;
}

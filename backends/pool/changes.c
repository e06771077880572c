/* Which parts of a volume have changed. The pool drivers list them. */
#include "backends/pool/changes.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "backends/pool/hostcall.h"
#include "backends/step/files.h"
#include "core/config/poolkind.h"

enum { CHUNK_MAX = 1 << 30, LINE_MAX_BYTES = 64 };

int
changes_mark(struct taskrun *t, const char *host, const char *path,
    const char *mark, struct err *err)
{
	const char *percent = taskrun_text(t, "%d", t->conf->snapshot_percent);
	const char *answer = hostcall_with(t, host,
	    TOOL_ARGV("track", path, mark, percent), HOSTCALL_INSIST, err);

	if (answer == NULL)
		return -1;
	if (strcmp(answer, "marked") != 0)
		return err_set(err, ERR_FAILED, "%s did not create %s", host,
		    mark);
	return 0;
}

static const char *
next_line(void *shell)
{
	return hostshell_line(shell);
}

static struct ranges_input
lines_of(struct hostshell *s)
{
	return (struct ranges_input){ next_line, s };
}

/* A host's own complaint says more than that its list is incomplete. */
int
changes_since(struct ranges *out, struct ranges *after,
    const struct ranges *before, struct taskrun *t, const char *host,
    const char *path, const char *base, struct err *err)
{
	struct hostshell *s = hostcall_ask(t, host,
	    TOOL_ARGV("changes", path, base), (struct hostcall_how){ 0 }, err);
	int rc;

	*out = (struct ranges){ .v = NULL };
	if (after != NULL)
		*after = *out;
	if (s == NULL)
		return -1;
	rc = ranges_read(out, after, before, lines_of(s), err);
	return hostshell_finish(s, err) != 0 ? -1 : rc;
}

int
changes_data(struct ranges *out, struct taskrun *t, const char *host,
    const char *path, struct err *err)
{
	return changes_since(out, NULL, &(struct ranges){ .v = NULL }, t, host,
	    path, NULL, err);
}

int
changes_grain(struct grain *out, struct taskrun *t, const char *host,
    const char *path, struct err *err)
{
	const struct pooldriver *driver = pooldriver_of(path);
	const char *answer, *kind;

	*out = (struct grain){ RANGES_GRAIN,
		driver->chunks || driver->old_holes || driver->files ?
		    GRAIN_ZERO_HOLES :
		    GRAIN_NO_HOLES };
	if (!driver->chunks || t->args.replica.zeroed)
		return 0;
	if ((answer = hostcall(t, host, TOOL_ARGV("grain", path), err)) == NULL)
		return -1;
	kind = ranges_number(&out->bytes, answer, ' ');
	if (kind == NULL || out->bytes == 0 || out->bytes > CHUNK_MAX ||
	    out->bytes % RANGES_GRAIN != 0)
		return err_set(err, ERR_FAILED,
		    "%s did not report the size of the chunks of %s", host,
		    path);
	if (strcmp(kind, "unzeroed") == 0)
		out->holes = GRAIN_STALE_HOLES;
	else if (strcmp(kind, "zeroed") != 0)
		out->holes = GRAIN_NO_HOLES;
	return 0;
}

int
changes_check(struct taskrun *t, const char *host, const char *mark,
    int64_t percent, struct err *err)
{
	const char *limit = taskrun_text(t, "%" PRId64, percent);

	if (hostcall(t, host, TOOL_ARGV("headroom", mark, limit), err) == NULL)
		return -1;
	return 0;
}

/* After a failure, a host that is still reading its disk is not waited for. */
static int
finish_sums(struct hostshell *s, int rc, struct err *err)
{
	if (s == NULL)
		return -1;
	if (rc == 0 || !hostshell_is_answering(s))
		return hostshell_finish(s, err) != 0 ? -1 : rc;
	hostshell_abandon(s);
	return -1;
}

/* The words are those of the operation `sums`, for each host. */
static int
compare(struct ranges *out, struct taskrun *t, const char *host,
    const char *const *words, const char *copy_host,
    const char *const *copy_words, struct err *err)
{
	const struct hostcall_how how = { 0 };
	struct hostshell *here = hostcall_ask(t, host, words, how, err);
	struct hostshell *there = here != NULL ?
	    hostcall_ask(t, copy_host, copy_words, how, err) :
	    NULL;
	int rc = -1;

	*out = (struct ranges){ .v = NULL };
	if (there != NULL)
		rc = ranges_compare(out, lines_of(here), lines_of(there), err);
	return finish_sums(there, finish_sums(here, rc, err), err);
}

int
changes_compare(struct ranges *out, struct taskrun *t, const char *host,
    const char *path, const char *copy_host, const char *copy, struct err *err)
{
	return compare(out, t, host, TOOL_ARGV("sums", path), copy_host,
	    TOOL_ARGV("sums", copy), err);
}

int
changes_agree(bool *agree, struct taskrun *t, const char *host,
    const char *path, const char *copy_host, const char *copy,
    struct range part, struct err *err)
{
	const char *offset = taskrun_text(t, "%" PRId64, part.offset);
	const char *bytes = taskrun_text(t, "%" PRId64, part.bytes);
	struct ranges differ;
	int rc =
	    compare(&differ, t, host, TOOL_ARGV("sums", path, offset, bytes),
		copy_host, TOOL_ARGV("sums", copy, offset, bytes), err);

	*agree = differ.n == 0;
	ranges_free(&differ);
	return rc;
}

/* In the format of a host's answer, which shows when it is cut short. */
static void
put_ranges(FILE *out, const void *arg)
{
	const struct ranges *r = arg;

	fprintf(out, "%" PRId64 "\n", r->disk_bytes);
	for (size_t i = 0; i < r->n; i++)
		fprintf(out, "%" PRId64 " %" PRId64 "\n", r->v[i].offset,
		    r->v[i].bytes);
	fputs("end\n", out);
}

int
changes_save(const struct ranges *r, const char *file, struct err *err)
{
	return files_write_with(file, put_ranges, r, err);
}

struct saved {
	FILE *in;
	char line[LINE_MAX_BYTES];
};

static const char *
next_saved(void *arg)
{
	struct saved *s = arg;

	if (fgets(s->line, sizeof s->line, s->in) == NULL)
		return NULL;
	s->line[strcspn(s->line, "\n")] = '\0';
	return s->line;
}

int
changes_load(struct ranges *r, const char *file, struct err *err)
{
	struct saved saved = { .in = fopen(file, "re") };
	struct ranges widened;
	int rc;

	*r = (struct ranges){ .v = NULL };
	if (saved.in == NULL)
		return files_fail("read", file, err);
	rc = ranges_read(&widened, r, &(struct ranges){ .v = NULL },
	    (struct ranges_input){ next_saved, &saved }, err);
	ranges_free(&widened);
	fclose(saved.in);
	return rc;
}

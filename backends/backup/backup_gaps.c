/* The step that lists the gaps of a salvaged disk: the ranges that a repair has
 * filled with zeros. */
#include <inttypes.h>
#include <stdio.h>

#include "backends/backup/borg_chunks.h"
#include "backends/backup/preempt.h"
#include "core/base/str.h"
#include "core/base/units.h"

enum { GAPS_SHOWN = 20 };

/* Adds a line for each gap, and returns their number. */
static size_t
put_gaps(struct buf *out, const struct borg_chunks *c, const char *vdev)
{
	int64_t start = 0, end = 0;
	size_t n = 0;

	for (size_t i = 0; i < c->n; i++) {
		end += c->v[i].bytes;
		if (!c->v[i].is_lost) {
			start = end;
		} else if (i + 1 == c->n || !c->v[i + 1].is_lost) {
			buf_printf(out,
			    "gap in %s: %" PRId64 " bytes at offset %" PRId64
			    "\n",
			    vdev, end - start, start);
			n++;
		}
	}
	return n;
}

/* A job keeps only the end of a step's output, so a long list goes to a file.
 */
static int
print_gaps(const struct repository *r, const char *lines, struct err *err)
{
	const char *file =
	    taskrun_text(r->t, "%s.gaps", r->t->args.backup.vdev);
	const char *rest = lines;

	for (int i = 0; i < GAPS_SHOWN; i++)
		rest = str_next_line(rest);
	printf("%.*s", (int)(rest - lines), lines);
	if (*rest == '\0')
		return 0;
	printf("the whole list is in %s\n", repository_cache_file(r, file));
	return repository_write_cache(r, file, lines, err);
}

static int
report(const struct repository *r, const struct borg_chunks *c, struct err *err)
{
	const struct backup_args *a = &r->t->args.backup;
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	size_t n = put_gaps(&lines, c, a->vdev);
	char size[UNITS_TEXT];
	int rc = 0;

	if (c->n == 0)
		rc = err_set(err, ERR_FAILED, "borg lists no chunk of %s",
		    a->vdev);
	else if (n == 0)
		printf("%s of backup %s has no gap\n", a->vdev, a->id);
	else if ((rc = print_gaps(r, lines.p, err)) == 0)
		printf("%s of backup %s has %zu gap%s, with %s of zeros; check "
		       "its file systems before you use it\n",
		    a->vdev, a->id, n, n == 1 ? "" : "s",
		    units_text_kb(size,
			(borg_chunks_lost_bytes(c) + 1023) / 1024));
	buf_free(&lines);
	return rc;
}

int
backups_step_gaps(struct taskrun *t, struct err *err)
{
	struct borg_chunks chunks = { 0 };
	struct repository r;
	int rc = -1;

	if (preempt_open(&r, t, err) == 0 &&
	    borg_chunks_of_archive(&chunks, &r,
		repository_archive(&r, t->args.backup.id, t->args.backup.vdev),
		err) == 0)
		rc = report(&r, &chunks, err);
	borg_chunks_free(&chunks);
	repository_close(&r);
	return rc;
}

/* The step that lists the gaps of a salvaged disk: the ranges that a repair has
 * filled with zeros. */
#include <inttypes.h>
#include <stdio.h>

#include "backends/repository/borg_check.h"
#include "backends/repository/preempt.h"
#include "core/base/segments.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/words.h"

enum { GAPS_SHOWN = 20 };

/* borg reports them in the order of the disk. */
static void
take_gap(void *arg, const struct borg_gap *gap)
{
	struct ranges *gaps = arg;
	int64_t file = gap->segment > 0 ?
	    gap->segment * segments_bytes_for(gaps->disk_bytes) :
	    0;

	ranges_append(gaps, file + gap->part.offset, gap->part.bytes);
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
report_gaps(const struct repository *r, const struct ranges *gaps,
    struct err *err)
{
	const struct backup_args *a = &r->t->args.backup;
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	char size[UNITS_TEXT];
	int rc;

	for (size_t i = 0; i < gaps->n; i++)
		buf_printf(&lines,
		    "gap in %s: %" PRId64 " bytes at offset %" PRId64 "\n",
		    a->vdev, gaps->v[i].bytes, gaps->v[i].offset);
	if ((rc = print_gaps(r, lines.p, err)) == 0)
		printf("%s of backup %s has %zu gap%s, with %s of zeros; check "
		       "its file systems before you use it\n",
		    a->vdev, a->id, gaps->n, words_plural(gaps->n),
		    units_text_kb(size, (ranges_bytes(gaps) + 1023) / 1024));
	buf_free(&lines);
	return rc;
}

/* borg promises no wording for its log, so its listing must agree. */
static int
report_no_gap(struct repository *r, const char *archive, struct err *err)
{
	const struct backup_args *a = &r->t->args.backup;
	struct buf health = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc = repository_run(r,
	    TOOL_ARGV("list", "--format={health}{NL}", archive), NULL, &health,
	    BORG_CREATE_MS, err);

	if (rc == 0 && (health.len == 0 || strstr(health.p, "broken") != NULL))
		rc = err_set(err, ERR_FAILED,
		    "%s may have gaps, but borg does not report where; check "
		    "its file systems before you use it",
		    a->vdev);
	if (rc == 0)
		printf("%s of backup %s has no gap\n", a->vdev, a->id);
	buf_free(&health);
	return rc;
}

static int
list_gaps(struct repository *r, struct err *err)
{
	const struct backup_args *a = &r->t->args.backup;
	const char *archive = repository_archive(r, a->id, a->vdev);
	struct ranges gaps = { .disk_bytes = a->bytes };
	int rc = borg_check_archive(r, archive,
	    (struct borg_check_gaps){ take_gap, &gaps }, err);

	if (rc == 0)
		rc = gaps.n > 0 ? report_gaps(r, &gaps, err) :
				  report_no_gap(r, archive, err);
	ranges_free(&gaps);
	return rc;
}

int
backups_step_gaps(struct taskrun *t, struct err *err)
{
	struct repository r;
	int rc = preempt_open(&r, t, err) == 0 ? list_gaps(&r, err) : -1;

	repository_close(&r);
	return rc;
}

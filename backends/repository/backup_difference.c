/* What backups do about a difference that no write explains. The hold is also
 * the name of an empty archive, differed.SECONDS, so it outlives the journal. A
 * base's record becomes VDEV.retired, which only serves as a witness. */
#include "backends/repository/backup_difference.h"

#include <glob.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "backends/os/clock.h"
#include "backends/repository/successor.h"
#include "backends/step/files.h"
#include "core/base/str.h"
#include "core/storage/backup.h"
#include "core/xen/progress.h"

#define MARKER "differed."

const char *
backup_difference_report(struct taskrun *t, const struct difference *d)
{
	char report[DIFFERENCE_REPORT], text[NOTICE_TEXT];

	printf(PROGRESS_DIFFERENCE " %s\n", difference_format(report, d));
	fflush(stdout);
	return arena_strdup(&t->mem, difference_describe(text, d));
}

/* --- The hold --- */

/* The time in a marker's name; 0 for any other archive. */
static int64_t
time_of(const struct borg_archive *a)
{
	int64_t at_s;

	return ranges_number(&at_s, str_after(a->name, MARKER), '\0') != NULL ?
	    at_s :
	    0;
}

static int64_t
marked_s(const struct repository *r)
{
	int64_t newest = 0;

	for (size_t i = 0; i < r->archives.n; i++)
		if (time_of(&r->archives.v[i]) > newest)
			newest = time_of(&r->archives.v[i]);
	return newest > r->t->args.backup.differed_acked_s ? newest : 0;
}

int64_t
backup_difference_held_s(const struct repository *r)
{
	const int64_t told_s = r->t->args.backup.differed_held_s;

	return marked_s(r) > told_s ? marked_s(r) : told_s;
}

static int
mark(const struct repository *r, int64_t at_s, struct err *err)
{
	struct repository own = *r; /* `created` stays the manifest */

	return repository_create(&own,
	    taskrun_text(r->t, MARKER "%" PRId64, at_s), "", NULL, err);
}

/* The last backup up to then that has not failed a verification; or "". */
static const char *
last_good_until(const struct repository *r, int64_t at_s)
{
	struct repository until = *r;

	while (until.nbackups > 0 &&
	    backup_id_ms(r->backups[until.nbackups - 1].id) / 1000 > at_s)
		until.nbackups--;
	return repository_last_good(&until);
}

/* One that stays holds nothing any more, and the next backup tries again. */
static void
remove_old_markers(struct repository *r, int64_t held_s)
{
	struct repository_names old = { 0 };
	struct err ignored;

	for (size_t i = 0; i < r->archives.n; i++)
		if (time_of(&r->archives.v[i]) != 0 &&
		    time_of(&r->archives.v[i]) != held_s)
			repository_add_name(&old, r->t, r->archives.v[i].name);
	if (old.n > 0)
		successor_delete(r, &old, &ignored);
}

const char *
backup_difference_settle(struct repository *r)
{
	const int64_t held_s = backup_difference_held_s(r);
	struct difference d =
	    difference_new(DIFFERENCE_EARLIER, held_s, NULL, NULL, NULL);
	struct err why;

	if (held_s > marked_s(r) && mark(r, held_s, &why) != 0)
		return taskrun_text(r->t,
		    "; only the journal holds the backups from before its "
		    "difference: %s",
		    why.msg);
	remove_old_markers(r, held_s);
	if (held_s == 0)
		return "";
	d.point = last_good_until(r, held_s);
	backup_difference_report(r->t, &d);
	return taskrun_text(r->t,
	    "; it may have damaged data, so the backups from before its "
	    "difference are kept until: xendeck acknowledge difference %s",
	    r->t->args.vm);
}

/* --- The base --- */

/* The next backup then reads everything, and a restore takes no clone. */
static void
retire(const struct repository *r, const char *vdev)
{
	static const char *const ends[] = { ".held", ".last", "" };
	const char *retired =
	    repository_cache_file(r, taskrun_text(r->t, "%s.retired", vdev));

	for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
		rename(repository_cache_file(r,
			   taskrun_text(r->t, "%s.base%s", vdev, ends[i])),
		    retired);
	files_sync(r->cache, NULL);
}

/* A restore writes nothing to its store. The report is enough for a hold, so a
 * marker that fails is left to the next backup. */
const char *
backup_difference_found(struct repository *r, enum difference_kind kind,
    const struct ranges *differing)
{
	const struct stepargs *a = &r->t->args;
	struct difference d =
	    difference_new(kind, clock_wall_s(), a->backup.vdev, a->host, NULL);
	struct repository listed = *r;
	struct err ignored;
	const char *text;

	for (size_t i = 0; i < differing->n; i++)
		difference_add(&d, differing->v[i]);
	if (kind == DIFFERENCE_BASE)
		d.bad = DIFFERENCE_HOST;
	else if (repository_load(&listed))
		d.point = repository_last_good(&listed);
	if (backup_id_ms(d.point) / 1000 > d.at_s) /* the clock was set back */
		d.at_s = backup_id_ms(d.point) / 1000;
	text = backup_difference_report(r->t, &d);
	retire(r, a->backup.vdev);
	if (kind == DIFFERENCE_BACKUP && a->backup.differed_held_s == 0)
		mark(r, d.at_s, &ignored);
	return text;
}

/* A date far ahead would make every backup read everything. */
bool
backup_difference_trusts(const struct taskrun *t, const struct segments *base)
{
	enum { AHEAD_S = 3600 };
	const int64_t differed_s = t->args.backup.differed_s;

	return base->whole_s > differed_s ||
	    differed_s > clock_wall_s() + AHEAD_S;
}

/* --- Witnesses --- */

/* Whether the record in that file is of one of the marks. It is long, and its
 * third line is the mark. */
static bool
is_record_of(const char *file, const struct repository_names *marks)
{
	char line[SEGMENTS_NAME + 1] = "";
	FILE *in = fopen(file, "re");
	int lines = 0;

	if (in == NULL)
		return false;
	while (lines < 3 && fgets(line, sizeof line, in) != NULL)
		lines++;
	fclose(in);
	line[strcspn(line, "\n")] = '\0';
	return lines == 3 && repository_has_name(marks, str_base_name(line));
}

static bool
read_record(struct segments *record, const char *file)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	bool is_read = files_read(&text, file, NULL) == 0 && text.len > 0;

	if (is_read && segments_read(record, text.p, NULL) != 0) {
		segments_free(record);
		is_read = false;
	}
	buf_free(&text);
	return is_read;
}

bool
backup_difference_next_record(struct segments *record, struct taskrun *t,
    const struct repository_names *marks, size_t *at)
{
	static const char *const ends[] = { "base", "base.*", "retired" };
	glob_t files = { .gl_pathc = 0 };
	bool found = false;

	for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
		glob(taskrun_text(t, "%s/backup-cache*/*/*/*.%s", t->state,
			 ends[i]),
		    files.gl_pathc > 0 ? GLOB_APPEND : 0, NULL, &files);
	while (!found && *at < files.gl_pathc) {
		const char *file = files.gl_pathv[(*at)++];

		found = is_record_of(file, marks) && read_record(record, file);
	}
	globfree(&files);
	return found;
}

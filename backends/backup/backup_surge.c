/* The backup steps' side of surges. The hold is part of the comment of each new
 * manifest. So it exists as soon as the surge's backup does, for every machine,
 * and ends with the first backup after the acknowledgement. */
#include "backends/backup/backup_surge.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "backends/backup/manifest.h"
#include "backends/backup/successor.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/model/surge.h"
#include "core/storage/backup.h"
#include "core/xen/progress.h"

static struct surge_point
point_of(const struct repository *r, const struct repository_backup *b)
{
	struct surge_point p = { backup_id_ms(b->id) / 1000,
		.is_damaged =
		    str_begins(repository_result(r, b->id, "verified"),
			"FAILED") };

	ranges_number(&p.size_kb, b->kb, '\0');
	surge_read(&p.r, b->change);
	return p;
}

/* There is a place for one more. */
static struct surge_point *
points_of(const struct repository *r)
{
	struct surge_point *v =
	    arena_array(&r->t->mem, r->nbackups + 1, sizeof *v);

	for (size_t i = 0; i < r->nbackups; i++)
		v[i] = point_of(r, &r->backups[i]);
	return v;
}

static struct surge_record
newest_record(const struct repository *r)
{
	struct surge_record newest;

	surge_read(&newest,
	    r->nbackups > 0 ? r->backups[r->nbackups - 1].change : "");
	return newest;
}

/* --- The figures --- */

static const char *
note_of(struct taskrun *t, const char *vdev)
{
	return taskrun_text(t, "backup change %s", vdev);
}

int
backup_surge_note(struct taskrun *t, int64_t bytes, int64_t data_bytes,
    struct err *err)
{
	return taskrun_note(t, note_of(t, t->args.backup.vdev),
	    taskrun_text(t, "%" PRId64 " %" PRId64, bytes, data_bytes), err);
}

/* Whether a broken backup since the last one has left an archive of that disk.
 * What it has stored is then not new to borg. */
static bool
has_orphan(const struct repository *r, const char *id, const char *vdev)
{
	const char *last = r->backups[r->nbackups - 1].id;

	for (size_t i = 0; i < r->archives.n; i++) {
		const char *name = r->archives.v[i].name;

		if (backup_id_ms(name) > backup_id_ms(last) &&
		    !str_begins(name, id) &&
		    str_same(strchr(name, '.'),
			taskrun_text(r->t, ".%s", vdev)))
			return true;
	}
	return false;
}

/* For a disk that was read in full: what is new to the repository, compressed.
 */
static int
ask_borg(struct borg_usage *u, struct repository *r, const char *id,
    const char *vdev)
{
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	struct err ignored;
	int rc = repository_run(r,
	    TOOL_ARGV("info", "--json", repository_archive(r, id, vdev)), NULL,
	    &out, BORG_CREATE_MS, &ignored);

	if (rc == 0)
		rc = borg_parse_usage(u, out.len > 0 ? out.p : "");
	buf_free(&out);
	return rc;
}

/* Sums up the disks. *is_whole is false if the change may be larger. */
static int
measure(struct surge_record *sum, bool *is_whole, struct repository *r,
    const char *id, struct err *err)
{
	struct taskrun *t = r->t;

	sum->is_known = *is_whole = true;
	for (size_t i = 0; sum->is_known && i < t->args.disks.n; i++) {
		const char *vdev = t->args.disks.v[i], *note;
		struct borg_usage u = { 0 };

		if (taskrun_recall(t, note_of(t, vdev), &note, err) != 0)
			return -1;
		if (ranges_number(&u.bytes,
			ranges_number(&u.new_bytes, note, ' '), '\0') == NULL) {
			/* All data is new to a repository that has just begun.
			 */
			sum->is_known = !successor_is_earlier(r,
					    r->backups[r->nbackups - 1].id) &&
			    ask_borg(&u, r, id, vdev) == 0;
			*is_whole &= !has_orphan(r, id, vdev);
		}
		sum->kb += u.new_bytes / 1024;
		sum->data_kb += u.bytes / 1024;
	}
	return 0;
}

/* Whether the last backup is known to be of another VM that had this name. */
static bool
is_first_of_vm(struct repository *r, const char *manifest)
{
	const struct uuid own = manifest_uuid(manifest);
	struct buf text = BUF_INIT(MANIFEST_MAX);
	struct uuid other = own;
	struct err ignored;

	if (repository_read_manifest(r, r->backups[r->nbackups - 1].id, &text,
		&ignored) == 0 &&
	    text.len > 0)
		other = manifest_uuid(text.p);
	buf_free(&text);
	return !uuid_is_nil(&other) && uuid_cmp(&own, &other) != 0;
}

int
backup_surge_judge(struct repository_backup *b, struct repository *r,
    const char *manifest, struct err *err)
{
	const struct backup_args *a = &r->t->args.backup;
	const struct surge_news news = { a->held_s, a->acked_s, a->reverted_s };
	struct surge_point *v = points_of(r), *p = &v[r->nbackups];
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	bool is_whole = true;

	b->change = "";
	*p = point_of(r, b);
	if (r->nbackups > 0 && measure(&p->r, &is_whole, r, b->id, err) != 0)
		return -1;
	surge_judge(v, r->nbackups + 1, news);
	if (p->r.kind == SURGE_FOUND ? is_first_of_vm(r, manifest) :
				       !is_whole) {
		*p = point_of(r, b);
		surge_judge(v, r->nbackups + 1, news);
	}
	surge_put(&text, &p->r);
	b->change = arena_strdup(&r->t->mem, text.p);
	buf_free(&text);
	return tool_check_cancel(err);
}

/* --- The hold --- */

const char *
backup_surge_report(const struct repository *r)
{
	const struct surge_record newest = newest_record(r);
	const struct surge_point *v;
	const int64_t held_s = newest.held_s;
	char id[SURGE_ID], size[UNITS_TEXT];
	int64_t kb = 0, percent = 0;

	if (held_s == 0)
		return "";
	surge_id(id, held_s);
	v = points_of(r);
	for (size_t i = 0; percent == 0 && i < r->nbackups; i++) {
		if (v[i].at_s <= held_s)
			continue;
		kb += v[i].r.kb;
		if (v[i].r.kind == SURGE_FOUND && v[i].r.data_kb > 0) {
			kb = kb < v[i].r.data_kb ? kb : v[i].r.data_kb;
			percent = 100 * kb / v[i].r.data_kb;
		}
	}
	printf(PROGRESS_SURGE " %s %" PRId64 " %" PRId64 " %" PRId64, id,
	    held_s, percent > 0 ? kb : 0, percent);
	if (newest.nfurther > 0)
		printf(" %" PRId64, newest.further_s[newest.nfurther - 1]);
	puts("");
	return taskrun_text(r->t,
	    "; %s changed after backup %s, which is kept until: xendeck "
	    "acknowledge surge %s",
	    percent > 0 ?
		taskrun_text(r->t, "a surge of %s", units_text_kb(size, kb)) :
		"far more than usual",
	    id, r->t->args.vm);
}

/* The step's own point counts too: another store may have shown the surge. */
const bool *
backup_surge_held(const struct repository *r)
{
	const struct backup_args *a = &r->t->args.backup;
	bool *held = arena_array(&r->t->mem, r->nbackups + 1, sizeof *held);
	const struct surge_record own = newest_record(r);
	const struct surge_point *v;

	if (own.held_s == 0 && a->held_s == 0)
		return held;
	v = points_of(r);
	if (!surge_is_acked(own.held_s, a->acked_s, time(NULL)))
		surge_mark(held, v, r->nbackups, own.held_s);
	for (size_t i = 0; i < own.nfurther; i++)
		if (!surge_is_acked(own.further_s[i], a->acked_s, time(NULL)))
			surge_mark(held, v, r->nbackups, own.further_s[i]);
	surge_mark(held, v, r->nbackups, a->held_s);
	return held;
}

enum backup_surge_hold
backup_surge_hold(const struct repository *r)
{
	if (r->nbackups < 2 || newest_record(r).held_s == 0)
		return BACKUP_SURGE_NO_HOLD;
	return backup_surge_held(r)[r->nbackups - 2] ?
	    BACKUP_SURGE_HOLDS_LAST :
	    BACKUP_SURGE_HOLDS_EARLIER;
}

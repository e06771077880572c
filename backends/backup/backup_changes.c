/* Decides what a backup must read. The record of the last one is removed before
 * borg runs and written after the manifest, so a failure costs a full read.
 * Meanwhile restores have it under another name: see backup_diff.c. So has the
 * next backup, if this one was interrupted and has found nothing wrong.
 */
#include "backends/backup/backup_changes.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/backup/backup_feed.h"
#include "backends/backup/backup_surge.h"
#include "backends/os/clock.h"
#include "backends/pool/changes.h"
#include "backends/pool/disk.h"
#include "backends/pool/diskvols.h"
#include "backends/pool/volume.h"
#include "backends/repository/backup_compare.h"
#include "backends/repository/backup_difference.h"
#include "backends/restore/backup_read.h"
#include "backends/step/files.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/config/confstore.h"
#include "core/pools/marks.h"

struct store {
	struct repository *r;
	struct taskrun *t;
	const char *id, *host, *path, *vdev;
	struct look snapshot;
	struct segments segments;
	struct ranges read;
	struct ranges written; /* since the last backup, unless all is read */
	bool reads_all, has_fed;
	struct backup_feed feed;
};

static const char *
record_of(const struct repository *r, const char *vdev)
{
	return repository_cache_file(r, taskrun_text(r->t, "%s.base", vdev));
}

static const char *
retired_record_of(const struct repository *r, const char *vdev)
{
	return taskrun_text(r->t, "%s.last", record_of(r, vdev));
}

/* The file that vouches for the retired record. It has the newest time that
 * borg has seen since. */
static const char *
resume_name(const struct repository *r, const char *vdev)
{
	return taskrun_text(r->t, "%s.resume", vdev);
}

static int
forbid_resume(const struct repository *r, const char *vdev, struct err *err)
{
	const char *file = repository_cache_file(r, resume_name(r, vdev));

	if (unlink(file) == 0)
		return files_sync(r->cache, err);
	return errno == ENOENT ? 0 : files_fail("remove", file, err);
}

/* If this fails, the next backup reads all. */
static void
allow_resume(const struct store *s)
{
	if (!s->reads_all && s->has_fed)
		repository_write_cache(s->r, resume_name(s->r, s->vdev),
		    taskrun_decimal(s->t, s->feed.now_s), NULL);
}

void
backup_changes_forget(const struct repository *r, const char *vdev)
{
	forbid_resume(r, vdev, NULL);
	if (unlink(record_of(r, vdev)) == 0)
		files_sync(r->cache, NULL);
}

static int
load_record(struct store *s, struct err *why)
{
	const char *file = record_of(s->r, s->vdev);
	const char *resume =
	    repository_read_cache(s->r, resume_name(s->r, s->vdev));
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (resume != NULL && access(file, F_OK) != 0) {
		file = retired_record_of(s->r, s->vdev);
		s->feed.now_s = strtoll(resume, NULL, 10);
	}
	if (access(file, F_OK) != 0 && errno == ENOENT)
		return err_set(why, ERR_FAILED,
		    "this machine has no record of a complete last backup");
	rc = files_read(&text, file, why);
	if (rc == 0)
		rc = segments_read(&s->segments, text.len > 0 ? text.p : "",
		    why);
	buf_free(&text);
	return rc;
}

/* Adds where the snapshot may have data, from that offset on. */
static int
add_data(struct ranges *r, struct store *s, int64_t from, struct err *err)
{
	struct ranges data;
	int rc = changes_data(&data, s->t, s->host, s->path, err);

	if (rc == 0 && data.disk_bytes != s->snapshot.bytes)
		rc = err_set(err, ERR_FAILED, "%s reports two sizes for %s",
		    s->host, s->path);
	if (rc == 0) {
		ranges_keep_from(&data, from);
		ranges_unite(r, &data);
	}
	ranges_free(&data);
	return rc;
}

/* The last segment may be longer now. A thin volume that was once larger still
 * has its data beyond the old end, which is no change to its pool. */
static int
add_growth(struct ranges *changed, struct store *s, int64_t old_bytes,
    struct err *err)
{
	struct range last = { old_bytes - 1, 1 };

	ranges_unite(changed, &(struct ranges){ .v = &last, .n = 1 });
	return add_data(changed, s, old_bytes, err);
}

/* Fails unless the host has that record's base, and it can be trusted. */
static int
check_base(const struct store *s, const struct segments *record,
    struct err *why)
{
	struct look base;

	if (!backup_difference_trusts(s->t, record))
		return err_set(why, ERR_FAILED,
		    "a comparison has found a difference since the last one");
	if (volume_look(&base, s->t, s->host, record->mark, "raw", why) != 0)
		return -1;
	if (!base.present || !base.valid ||
	    strcmp(base.id, record->mark_id) != 0)
		return err_set(why, ERR_FAILED,
		    "%s lacks the snapshot of the last backup", s->host);
	return 0;
}

static int
list_changes(struct store *s, struct err *why)
{
	struct ranges before, after, changed, trimmed;
	int64_t old_bytes;
	int rc;

	if (s->t->args.backup.full)
		return err_set(why, ERR_FAILED, "--full was given");
	if (load_record(s, why) != 0 || check_base(s, &s->segments, why) != 0)
		return -1;
	old_bytes = s->segments.disk_bytes;
	if (old_bytes != s->snapshot.bytes &&
	    !segments_grow(&s->segments, s->snapshot.bytes))
		return err_set(why, ERR_FAILED, "its size has changed");
	segments_data(&before, &s->segments);
	rc = changes_since(&changed, &after, &before, s->t, s->host, s->path,
	    s->segments.mark, why);
	ranges_split(&s->written, &trimmed, &changed, &after);
	if (rc == 0 && old_bytes != s->snapshot.bytes)
		rc = add_growth(&changed, s, old_bytes, why);
	if (rc == 0)
		segments_cover(&s->read, &s->segments, &changed);
	ranges_free(&before);
	ranges_free(&after);
	ranges_free(&trimmed);
	ranges_free(&changed);
	return rc;
}

/* A time must never come twice, or borg would take new data for old. */
static int
feed(struct store *s, struct err *err)
{
	int64_t now_s = clock_wall_s(),
		last_s = segments_newest_s(&s->segments);

	last_s = s->feed.now_s > last_s ? s->feed.now_s : last_s;
	s->feed.now_s = now_s > last_s ? now_s : last_s + 1;
	if (forbid_resume(s->r, s->vdev, err) != 0)
		return -1;
	s->has_fed = true;
	if (rename(record_of(s->r, s->vdev),
		retired_record_of(s->r, s->vdev)) == 0 ?
		files_sync(s->r->cache, err) != 0 :
		errno != ENOENT &&
		    files_fail("remove", record_of(s->r, s->vdev), err) != 0)
		return -1;
	return backup_feed(&s->feed, err);
}

/* Adds where the snapshot may have data, by its pool. If that cannot tell, or
 * with --full, it is everywhere. The result has whole segments. */
static void
cover_data(struct ranges *r, struct store *s)
{
	struct err ignored;

	if (s->t->args.backup.full || add_data(r, s, 0, &ignored) != 0) {
		ranges_free(r);
		ranges_whole(r, s->snapshot.bytes);
	}
	ranges_widen(r, s->segments.bytes);
}

/* Sets `differing` to the segments that have another CRC than in the last
 * record, although the pool lists no write to them. */
static int
list_unexplained(struct ranges *differing, struct store *s,
    const struct segments *last, struct err *err)
{
	struct ranges other = { .disk_bytes = last->disk_bytes };
	struct ranges before, changed = { .v = NULL }, written;
	int rc = -1;

	for (size_t i = 0; i < last->n; i++)
		if (last->v[i].crc != s->segments.v[i].crc)
			ranges_append(&other, (int64_t)i * last->bytes,
			    last->bytes);
	segments_data(&before, last);
	if (other.n > 0 && check_base(s, last, err) == 0 &&
	    (rc = changes_since(&changed, NULL, &before, s->t, s->host, s->path,
		 last->mark, err)) == 0) {
		ranges_widen(&changed, last->bytes);
		ranges_split(&written, differing, &other, &changed);
		ranges_free(&written);
	}
	ranges_free(&other);
	ranges_free(&before);
	ranges_free(&changed);
	return rc;
}

/* Reading everything, as after a failed backup, is a comparison too. Else it
 * would store decay in silence, and no later comparison could find that. */
static int
compare_with_last(struct store *s, struct err *err)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct ranges differing = { .v = NULL };
	struct segments last = { .v = NULL };
	struct err unknown;
	int rc = 0;

	if (files_read(&text, retired_record_of(s->r, s->vdev), NULL) == 0 &&
	    text.len > 0 && segments_read(&last, text.p, NULL) == 0 &&
	    last.disk_bytes == s->segments.disk_bytes &&
	    list_unexplained(&differing, s, &last, &unknown) == 0 &&
	    differing.n > 0)
		rc = err_set(err, ERR_FAILED, "%s",
		    backup_difference_found(s->r, DIFFERENCE_BACKUP,
			&differing));
	ranges_free(&differing);
	segments_free(&last);
	buf_free(&text);
	return rc;
}

static int
read_all(struct store *s, const struct err *why, struct err *err)
{
	s->reads_all = true;
	if (segments_newest_s(&s->segments) > s->feed.now_s)
		s->feed.now_s = segments_newest_s(&s->segments);
	segments_free(&s->segments);
	ranges_free(&s->read);
	if (tool_check_cancel(err) != 0 ||
	    (s->feed.stored &&
		repository_run(s->r, TOOL_ARGV("delete", s->feed.archive), NULL,
		    NULL, BORG_LONG_MS, err) != 0) ||
	    segments_init(&s->segments, s->snapshot.bytes, err) != 0)
		return -1;
	s->read = (struct ranges){ .disk_bytes = s->snapshot.bytes };
	ranges_append(&s->read, 0, 1); /* segment 0 always has a file */
	cover_data(&s->read, s);
	s->segments.whole_s = clock_wall_s();
	if (feed(s, err) != 0 || compare_with_last(s, err) != 0)
		return -1;
	printf("read all of %s: %s\n", s->vdev, why->msg);
	return 0;
}

/* Both are read, each on its own machine, wherever either has data. With
 * reads_once, the verification reads the backup, against the same checksum. */
static int
compare(struct store *s, struct err *err)
{
	struct manifest_entry entry = { .bytes = s->segments.disk_bytes };
	struct backup_read_progress progress = { 0 };
	const struct disk snapshot = { s->host, s->path, "raw" };
	struct ranges data, differing;
	int rc;

	segments_data(&data, &s->segments);
	cover_data(&data, s);
	rc = backup_compare(&differing, s->t, &snapshot, &s->segments, &data,
	    err);
	if (differing.n > 0)
		rc = err_set(err, ERR_FAILED, "%s",
		    backup_difference_found(s->r, DIFFERENCE_BACKUP,
			&differing));
	ranges_free(&data);
	ranges_free(&differing);
	if (rc != 0)
		return -1;
	s->segments.whole_s = clock_wall_s();
	if (s->t->args.backup.reads_once)
		return 0;
	snprintf(entry.vdev, sizeof entry.vdev, "%s", s->vdev);
	segments_sum(entry.sum, &s->segments);
	return backup_read_check(&progress, s->r, s->id, &entry, err);
}

static bool
is_comparison_due(const struct store *s)
{
	int64_t every_ms = s->t->args.backup.compare_ms;
	int64_t age_s = clock_wall_s() - s->segments.whole_s;

	return every_ms > 0 && (age_s < 0 || age_s * 1000 >= every_ms);
}

static int
store(struct store *s, struct err *err)
{
	char size[UNITS_TEXT], all[UNITS_TEXT];
	struct err why;

	if (list_changes(s, &why) != 0)
		return read_all(s, &why, err);
	if (feed(s, &why) != 0) {
		*err = why;
		return s->feed.forgotten ? read_all(s, &why, err) : -1;
	}
	if (is_comparison_due(s) && compare(s, err) != 0)
		return -1;
	printf("read the changed %s of %s (%s)\n",
	    units_text_kb(size, ranges_bytes(&s->read) / 1024), s->vdev,
	    units_text_kb(all, s->snapshot.bytes / 1024));
	return 0;
}

static const char *
draft_of(struct taskrun *t, const char *vdev, struct err *err)
{
	return taskrun_path(t, taskrun_text(t, "base.%s", vdev), err);
}

static int
write_draft(struct store *s, struct err *err)
{
	const char *file = draft_of(s->t, s->vdev, err);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc;

	snprintf(s->segments.mark, sizeof s->segments.mark, "%s",
	    s->t->args.backup.base);
	snprintf(s->segments.mark_id, sizeof s->segments.mark_id, "%s",
	    s->snapshot.id);
	segments_put(&text, &s->segments);
	rc = file != NULL ? files_write(file, text.p, text.len, err) : -1;
	buf_free(&text);
	return rc;
}

/* A disk that no guest has open has no snapshot yet. */
static int
find_snapshot(struct store *s, struct err *err)
{
	const char *disk = s->t->args.backup.origin;

	if ((s->t->args.backup.unmarked &&
		changes_mark(s->t, s->host, disk, s->path, err) != 0) ||
	    volume_look(&s->snapshot, s->t, s->host, s->path, "raw", err) != 0)
		return -1;
	return s->snapshot.present ?
	    0 :
	    err_set(err, ERR_FAILED, "the snapshot of %s is missing", disk);
}

static void
keep_within(struct ranges *r, const struct ranges *other)
{
	struct ranges within, outside;

	ranges_split(&within, &outside, r, other);
	ranges_free(r);
	ranges_free(&outside);
	*r = within;
}

/* Neither a trim nor a segment of zeros counts as a change. Thin LVM lists
 * trims among the writes, so it is asked for its data if they could make a
 * surge. */
static int
note_change(struct store *s, struct err *err)
{
	enum { LARGE_BYTES = 32 << 20, LARGE_PART = 10 };
	struct ranges data, mapped = { .disk_bytes = s->snapshot.bytes };
	int64_t data_bytes, bytes;
	struct err ignored;

	segments_data(&data, &s->segments);
	keep_within(&s->written, &data);
	data_bytes = ranges_bytes(&data);
	bytes = ranges_bytes(&s->written);
	if (pooldriver_of(s->path)->chunks && bytes >= LARGE_BYTES &&
	    bytes >= data_bytes / LARGE_PART &&
	    add_data(&mapped, s, 0, &ignored) == 0)
		keep_within(&s->written, &mapped);
	ranges_free(&data);
	ranges_free(&mapped);
	return backup_surge_note(s->t, ranges_bytes(&s->written), data_bytes,
	    err);
}

int64_t
backup_changes_store(struct repository *r, const char *id,
    const char *const *options, struct mover *m, struct err *err)
{
	struct store s = { .r = r,
		.t = r->t,
		.id = id,
		.host = r->t->args.host,
		.path = r->t->args.path,
		.vdev = r->t->args.backup.vdev };
	int64_t bytes = -1;

	s.feed = (struct backup_feed){ .repository = r,
		.archive = repository_archive(r, id, s.vdev),
		.options = options,
		.segments = &s.segments,
		.read = &s.read };
	if (find_snapshot(&s, err) == 0 && store(&s, err) == 0 &&
	    (s.reads_all || note_change(&s, err) == 0) &&
	    write_draft(&s, err) == 0) {
		bytes = s.segments.disk_bytes;
		segments_sum(m->sum, &s.segments);
		ranges_free(&s.read);
		segments_data(&s.read, &s.segments);
		m->data_bytes = ranges_bytes(&s.read);
	}
	if (r->t->args.backup.can_wait &&
	    (bytes >= 0 || tool_check_cancel(NULL) != 0))
		allow_resume(&s);
	segments_free(&s.segments);
	ranges_free(&s.read);
	ranges_free(&s.written);
	return bytes;
}

static bool
is_unchanged(struct repository *r, const struct tracked_disk *d)
{
	struct store s = { .r = r,
		.t = r->t,
		.host = r->t->args.host,
		.path = d->snapshot,
		.vdev = d->vdev };
	struct err why;
	bool is_same = d->base[0] != '\0' &&
	    volume_look(&s.snapshot, s.t, s.host, s.path, "raw", &why) == 0 &&
	    s.snapshot.present && s.snapshot.valid &&
	    list_changes(&s, &why) == 0 && s.read.n == 0 &&
	    !is_comparison_due(&s);

	segments_free(&s.segments);
	ranges_free(&s.read);
	ranges_free(&s.written);
	return is_same;
}

bool
backup_changes_are_none(struct repository *r)
{
	if (r->t->args.backup.tracked.n != r->t->args.disks.n)
		return false;
	for (size_t i = 0; i < r->t->args.backup.tracked.n; i++)
		if (!is_unchanged(r, &r->t->args.backup.tracked.v[i]))
			return false;
	return true;
}

/* Whether another store of the VM's rule needs that mark. */
static bool
is_for_other_store(struct taskrun *t, const char *mark)
{
	uint32_t cluster = conf_find_cluster(t->conf, t->args.cluster);
	char store[32] = CONFSTORE_MAIN;
	struct confstore_list stores;

	if (cluster == CONF_NO_CLUSTER)
		return false;
	stores = confstore_of(t->conf,
	    conf_find_backup(t->conf, cluster, t->args.vm));
	sscanf(mark, MARKS_BACKUP ".%*[^.].%31[^.]", store);
	return strcmp(store, taskrun_store_name(t)) != 0 &&
	    confstore_has(&stores, store);
}

/* spared: the name of one that stays; or "". */
static int
drop_marks(struct taskrun *t, const char *host, const char *disk,
    const char *spared, struct err *err)
{
	struct diskvols s;

	if (diskvols_read(&s, t, host, disk, err) != 0)
		return -1;
	for (const struct diskvol *v = s.v; v < s.v + s.n; v++)
		if (marks_is_kind(v->name, MARKS_BACKUP) &&
		    !is_for_other_store(t, v->name) &&
		    !str_same(v->name, spared) &&
		    volume_remove(t, s.host, v->path, NULL, err) != 0)
			return -1;
	return 0;
}

/* Keeps the record of the last base from before a surge, so that the way back
 * takes neither time nor space. Returns the name of its mark, or "". */
static const char *
hold_base(struct repository *r, const struct tracked_disk *d)
{
	const char *file = taskrun_text(r->t, "%s.held", record_of(r, d->vdev));
	const enum backup_surge_hold hold = backup_surge_hold(r);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct segments s = { .v = NULL };
	const char *mark = "";

	if (hold == BACKUP_SURGE_NO_HOLD || d->base[0] == '\0')
		unlink(file);
	else if (hold == BACKUP_SURGE_HOLDS_LAST)
		rename(retired_record_of(r, d->vdev), file);
	if (files_read(&text, file, NULL) == 0 && text.len > 0 &&
	    segments_read(&s, text.p, NULL) == 0)
		mark = arena_strdup(&r->t->mem, str_base_name(s.mark));
	segments_free(&s);
	buf_free(&text);
	return mark;
}

/* `base` is "" if the pool is too full for one. */
static int
keep(struct repository *r, const struct tracked_disk *d, struct err *err)
{
	struct taskrun *t = r->t;
	const char *host = t->args.host;
	const char *draft = draft_of(t, d->vdev, err);

	if (draft == NULL ||
	    drop_marks(t, host, d->path, hold_base(r, d), err) != 0)
		return -1;
	unlink(retired_record_of(r, d->vdev));
	unlink(repository_cache_file(r, resume_name(r, d->vdev)));
	if (d->base[0] == '\0')
		return err_set(err, ERR_FAILED, "its pool is over 90 %% full");
	if (volume_rename(t, host, d->snapshot, d->base, NULL, err) != 0)
		return -1;
	return rename(draft, record_of(r, d->vdev)) == 0 ?
	    0 :
	    files_fail("keep", draft, err);
}

const char *
backup_changes_keep(struct repository *r)
{
	const struct backup_args *a = &r->t->args.backup;
	const char *remark = "";
	struct err why;

	for (size_t i = 0; i < r->t->args.backup.untracked.n; i++)
		if (drop_marks(r->t, r->t->args.host,
			r->t->args.backup.untracked.v[i], "", &why) != 0)
			remark = taskrun_text(r->t, "; %s", why.msg);
	for (size_t i = 0; i < r->t->args.replica.dropped.n; i++) {
		const struct dropped_volume *side =
		    &r->t->args.replica.dropped.v[i];

		if (drop_marks(r->t, side->host, side->path, "", &why) != 0)
			remark = taskrun_text(r->t, "; %s", why.msg);
	}
	for (size_t i = 0; i < a->tracked.n; i++)
		if (keep(r, &a->tracked.v[i], &why) != 0)
			remark = taskrun_text(r->t,
			    "; the next one reads all of %s: %s",
			    a->tracked.v[i].vdev, why.msg);
	return remark;
}

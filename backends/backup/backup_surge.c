/* The backup steps' side of surges. The hold is part of the comment of each new
 * manifest. So it exists as soon as the surge's backup does, for every machine,
 * and ends with the first backup after the acknowledgement. */
#include "backends/backup/backup_surge.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/backup/backup_routine.h"
#include "backends/os/clock.h"
#include "backends/repository/manifest.h"
#include "backends/repository/successor.h"
#include "backends/step/files.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/model/retention.h"
#include "core/model/surgestate.h"
#include "core/storage/backup.h"
#include "core/xen/progress.h"

static struct surge_point
point_of(const struct repository *r, const struct repository_backup *b)
{
	struct surge_point p = { backup_id_ms(b->id) / 1000,
		.is_damaged =
		    str_begins(repository_result(r, b->id, "verified"),
			"FAILED"),
		.is_kept = b->note != NULL };

	ranges_number(&p.size_kb, b->kb, '\0');
	surge_read(&p.r, b->change);
	return p;
}

struct surge_point *
backup_surge_points(const struct repository *r)
{
	struct surge_point *v =
	    arena_array(&r->t->mem, r->nbackups + 1, sizeof *v);

	for (size_t i = 0; i < r->nbackups; i++)
		v[i] = point_of(r, &r->backups[i]);
	return v;
}

int64_t
backup_surge_until_s(const struct repository *r)
{
	const struct backup_args *a = &r->t->args.backup;
	struct surge_record newest = { .until_s = 0 };

	if (!a->has_past && r->nbackups > 0)
		surge_read(&newest, r->backups[r->nbackups - 1].change);
	return newest.until_s > a->hold_s ? newest.until_s : a->hold_s;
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

/* Returns how much data that disk has which the backup `base` lacks; -1 if that
 * is unknown. borg compares the IDs of their chunks, and reads no data. */
static int64_t
written_since(struct repository *r, const char *base, const char *id,
    const char *vdev)
{
	enum { DIFF_MAX = 64 << 20 };
	struct buf out = BUF_INIT(DIFF_MAX);
	struct err ignored;
	int64_t sum = -1;

	if (!successor_is_earlier(r, base) &&
	    repository_run(r,
		TOOL_ARGV("diff", "--json-lines", "--same-chunker-params",
		    repository_archive(r, base, vdev),
		    taskrun_text(r->t, "%s.%s", id, vdev)),
		NULL, &out, BORG_CREATE_MS, &ignored) == 0 &&
	    buf_check(&out, "the difference", &ignored) == 0)
		sum = 0;
	for (const char *s = out.len > 0 ? out.p : ""; sum >= 0 && *s != '\0';
	     s = str_next_line(s)) {
		const int64_t bytes = borg_parse_written(s);

		sum = bytes >= 0 ? sum + bytes : -1;
	}
	buf_free(&out);
	return sum;
}

/* Reads the pool's figures from that note, if they will do. Its change is since
 * the last backup, so after a way back borg compares with `base` instead. */
static bool
take_note(struct borg_usage *u, const char *note, struct repository *r,
    const char *base, const char *id, const char *vdev)
{
	if (ranges_number(&u->bytes, ranges_number(&u->new_bytes, note, ' '),
		'\0') == NULL)
		return false;
	if (base != NULL)
		u->new_bytes = written_since(r, base, id, vdev);
	return u->new_bytes >= 0;
}

/* Sums up the disks. base is NULL unless the VM has gone back to that backup.
 * *is_whole is false if the change may be larger. */
static int
measure(struct surge_record *sum, bool *is_whole, struct repository *r,
    const char *base, const char *id, struct err *err)
{
	struct taskrun *t = r->t;

	sum->is_known = *is_whole = true;
	for (size_t i = 0; sum->is_known && i < t->args.disks.n; i++) {
		const char *vdev = t->args.disks.v[i], *note;
		struct borg_usage u = { 0 };

		if (taskrun_recall(t, note_of(t, vdev), &note, err) != 0)
			return -1;
		if (!take_note(&u, note, r, base, id, vdev)) {
			/* All data is new to a repository that has just begun.
			 */
			sum->is_known = !successor_is_earlier(r,
					    r->backups[r->nbackups - 1].id) &&
			    ask_borg(&u, r, id, vdev) == 0;
			sum->packed++;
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
	const struct surge_news news = { a->held_s, a->acked_s, a->reverted_s,
		a->restored_s, backup_routine_is_hourly(r->t) };
	struct surge_point *v = backup_surge_points(r), *p = &v[r->nbackups];
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	const char *base = NULL;
	struct retention rule;
	bool is_whole = true;

	b->change = "";
	*p = point_of(r, b);
	if (r->nbackups > 0 && surge_has_gone_back(v, r->nbackups + 1, news))
		base = r->backups[surge_base(v, r->nbackups + 1, news)].id;
	if (r->nbackups > 0 &&
	    measure(&p->r, &is_whole, r, base, b->id, err) != 0)
		return -1;
	surge_judge(v, r->nbackups + 1, news);
	if (p->r.kind == SURGE_FOUND ? is_first_of_vm(r, manifest) :
				       !is_whole) {
		*p = point_of(r, b);
		surge_judge(v, r->nbackups + 1, news);
	}
	p->r.hours = a->promised_hours;
	if (a->retentions.n > 0 &&
	    retention_read(&rule, a->retentions.v[0].to, NULL) == 0)
		retention_promise(&p->r, &rule);
	p->r.is_manual = a->manual;
	p->r.until_s = backup_surge_until_s(r);
	surge_put(&text, &p->r);
	b->change = arena_strdup(&r->t->mem, text.p);
	buf_free(&text);
	return tool_check_cancel(err);
}

/* --- The hold --- */

static bool
find_open(struct surgestate *s, const struct repository *r,
    const struct surge_point *v)
{
	return surgestate_of_points(s, v, r->nbackups,
	    r->t->args.backup.acked_s, clock_wall_s());
}

/* It has the time at which this machine has last found a surge in the cluster,
 * for the jobs that were planned before. That backup may have taken hours. */
static const char *
found_file(struct taskrun *t)
{
	return taskrun_text(t, "%s/surge-found.%s", t->state,
	    repository_encode(t, t->args.cluster));
}

const char *
backup_surge_report(const struct repository *r)
{
	const struct surge_point *v = backup_surge_points(r);
	struct buf report = BUF_INIT(BUF_UNLIMITED);
	const char *what = "far more than usual", *found;
	char size[UNITS_TEXT], id[SURGE_ID];
	struct surgestate s;

	if (!find_open(&s, r, v))
		return "";
	surgestate_print(&report, &s);
	printf(PROGRESS_SURGE " %s\n", report.p);
	buf_free(&report);
	found = taskrun_decimal(r->t, clock_wall_s());
	if (s.found_s == v[r->nbackups - 1].at_s)
		files_write(found_file(r->t), found, strlen(found), NULL);
	if (s.kb > 0)
		what = taskrun_text(r->t, "a surge of %s",
		    units_text_kb(size, s.kb));
	return taskrun_text(r->t,
	    "; %s changed after backup %s, which is kept until: xendeck "
	    "acknowledge surge %s%s",
	    what, s.id, r->t->args.vm,
	    s.nholds > 1 ?
		taskrun_text(r->t, "; a further surge came after backup %s",
		    surge_id(id, s.holds[s.nholds - 1].good_s)) :
		"");
}

int64_t
backup_surge_just_found_s(struct taskrun *t)
{
	enum { JOB_S = 3 * 3600 };
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int64_t found_s = 0;

	if (files_read(&text, found_file(t), NULL) == 0 && text.len > 0)
		ranges_number(&found_s, text.p, '\0');
	buf_free(&text);
	return llabs(clock_wall_s() - found_s) < JOB_S ? found_s : 0;
}

/* The step's own point counts too: another store may have shown the surge. */
const bool *
backup_surge_held(const struct repository *r)
{
	bool *held = arena_array(&r->t->mem, r->nbackups + 1, sizeof *held);
	const struct surge_point *v = backup_surge_points(r);
	struct surgestate s;

	find_open(&s, r, v);
	for (size_t i = 0; i < s.nholds; i++)
		surgestate_mark(held, v, r->nbackups, s.holds[i].good_s);
	if (s.nholds == 0 || s.holds[0].at_s != r->t->args.backup.held_s)
		surgestate_mark(held, v, r->nbackups, r->t->args.backup.held_s);
	return held;
}

enum backup_surge_hold
backup_surge_hold(const struct repository *r)
{
	struct surgestate s;

	if (r->nbackups < 2 || !find_open(&s, r, backup_surge_points(r)))
		return BACKUP_SURGE_NO_HOLD;
	return backup_surge_held(r)[r->nbackups - 2] ?
	    BACKUP_SURGE_HOLDS_LAST :
	    BACKUP_SURGE_HOLDS_EARLIER;
}

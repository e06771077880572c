/* Compares a stored disk with the bases on a host, and reads no data for that.
 * A segment's file has the time at which a backup last read it, and so does a
 * base's record: equal times mean equal data. The caller proves the result by
 * the disk's checksum. */
#include "backends/restore/backup_diff.h"

#include <stdlib.h>
#include <string.h>

#include "backends/pool/volume.h"
#include "backends/repository/borglock.h"
#include "backends/step/files.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/pools/marks.h"

enum { LISTING_BYTES = 64 << 10 }; /* more than any one entry */

struct search {
	struct repository *r;
	struct taskrun *t;
	/* By the archive's listing. `data` means that it has a file. */
	struct segments wanted;
	size_t listed; /* segments up to the last file */
	const char *folder;
};

static bool
take_entry(struct search *s, const char *entry)
{
	const char *path = segments_take_entry(&s->wanted, &s->listed, entry);

	if (path != NULL && s->folder == NULL)
		s->folder = arena_strndup(&s->t->mem, path,
		    (size_t)(str_base_name(path) - path));
	return path != NULL;
}

static int
refuse_listing(struct err *why)
{
	return err_set(why, ERR_FAILED,
	    "this backup does not have it in segments");
}

/* A disk of 10 TiB has millions of entries, so they are not kept. */
static int
read_listing(struct search *s, struct tool *borg, struct err *why)
{
	char *text = arena_array(&s->t->mem, LISTING_BYTES, 1);
	size_t have = 0;
	ssize_t n;

	while ((n = tool_read(borg, text + have, LISTING_BYTES - have, why)) >
	    0) {
		const char *at = text, *end = text + have + n, *nul;

		for (; (nul = memchr(at, '\0', (size_t)(end - at))) != NULL;
		     at = nul + 1)
			if (!take_entry(s, at))
				return refuse_listing(why);
		if ((have = (size_t)(end - at)) == LISTING_BYTES)
			return refuse_listing(why);
		memmove(text, at, have);
	}
	if (n < 0 || tool_finish(borg, NULL, why) != 0) {
		borg_explain(borg, &s->r->fault, why);
		return -1;
	}
	return s->listed > s->wanted.n ? 0 : refuse_listing(why);
}

/* borg prints a time by way of the local one, of which an hour may come twice.
 */
static int
start_in_utc(struct tool *borg, const struct repository *r,
    const char *const *words, struct err *err)
{
	const char *zone = getenv("TZ");
	int rc;

	zone = zone != NULL ? arena_strdup(&r->t->mem, zone) : NULL;
	setenv("TZ", "UTC0", 1);
	rc = borglock_start(borg, r, words, err);
	if (zone != NULL)
		setenv("TZ", zone, 1);
	else
		unsetenv("TZ");
	return rc;
}

static int
list_files(struct search *s, struct err *why)
{
	const struct backup_args *a = &s->t->args.backup;
	struct tool borg;
	int rc = start_in_utc(&borg, s->r,
	    TOOL_ARGV("list", "--format={mtime:%s} {size} {path}{NUL}",
		"--exclude=re:[.]" SEGMENTS_ZEROS "$",
		repository_archive(s->r, a->id, a->vdev)),
	    why);

	s->listed = 0;
	if (rc == 0)
		rc = read_listing(s, &borg, why);
	tool_free(&borg);
	return rc;
}

static int
list_wanted(struct search *s, struct err *why)
{
	if (segments_init(&s->wanted, s->t->args.backup.bytes, why) != 0)
		return -1;
	if (list_files(s, why) == 0)
		return 0;
	return borglock_begin_bypass(s->r) ? list_files(s, why) : -1;
}

/* Whether the two marks are beside one disk. */
static bool
are_of_one_disk(const char *a, const char *b)
{
	const char *name = str_base_name(a), *other = str_base_name(b);

	return name - a == other - b &&
	    strncmp(a, b, (size_t)(name - a)) == 0 &&
	    str_same(marks_disk_name(name), marks_disk_name(other));
}

/* Reads that record. -1 unless the host has its base, in the wanted size. */
static int
load_base(struct segments *base, const struct search *s, const char *record,
    struct err *why)
{
	const struct stepargs *a = &s->t->args;
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct look v = { .present = false };
	int rc = files_read(&text, repository_cache_file(s->r, record), why);

	if (rc == 0)
		rc = segments_read(base, text.len > 0 ? text.p : "", why);
	buf_free(&text);
	if (rc != 0 ||
	    (are_of_one_disk(base->mark, a->backup.base) &&
		volume_look(&v, s->t, a->host, base->mark, "raw", why) != 0))
		return -1;
	if (!v.present || !v.valid || !str_same(v.id, base->mark_id))
		return err_set(why, ERR_FAILED,
		    "%s lacks the snapshot of this machine's last backup in "
		    "that store",
		    a->host);
	if (v.bytes != base->disk_bytes || v.bytes != a->backup.bytes)
		return err_set(why, ERR_FAILED,
		    "its size has changed since that backup");
	return 0;
}

/* Returns whether the base has any of the wanted data. */
static bool
compare(struct backup_diff *d, const struct segments *wanted)
{
	bool shares = false;

	d->fetch.disk_bytes = d->clear.disk_bytes = wanted->disk_bytes;
	for (size_t i = 0; i < wanted->n; i++) {
		const struct segment *has = &d->base.v[i], *w = &wanted->v[i];
		int64_t at = (int64_t)i * wanted->bytes;

		if (!w->data && has->data)
			ranges_append(&d->clear, at, wanted->bytes);
		else if (w->data && w->read_s != has->read_s)
			ranges_append(&d->fetch, at, wanted->bytes);
		else
			shares |= has->data;
	}
	return shares;
}

/* Replaces `best` if that base needs less. */
static void
keep_better(struct backup_diff *best, struct backup_diff *d)
{
	const struct backup_diff other = *best;

	if (best->base.v != NULL &&
	    ranges_bytes(&best->fetch) <= ranges_bytes(&d->fetch))
		return;
	*best = *d;
	*d = other;
}

/* The archive is listed once, and only if there is a base. */
int
backup_diff_find(struct backup_diff *best, struct repository *r,
    struct err *why)
{
	const char *vdev = r->t->args.backup.vdev;
	const char *records =
	    taskrun_text(r->t, "%s.base %s.base.*", vdev, vdev);
	struct search s = { .r = r, .t = r->t };
	struct repository_names files = { 0 };
	int rc = 0;

	*best = (struct backup_diff){ .folder = NULL };
	err_set(why, ERR_FAILED,
	    "this machine has no record of a complete last backup");
	repository_add_entries(&files, r->t, r->cache);
	for (size_t i = 0; rc == 0 && i < files.n; i++) {
		struct backup_diff d = { .folder = NULL };

		if (globs_match(records, files.v[i]) &&
		    load_base(&d.base, &s, files.v[i], why) == 0 &&
		    (s.wanted.v != NULL || (rc = list_wanted(&s, why)) == 0)) {
			if (compare(&d, &s.wanted))
				keep_better(best, &d);
			else
				err_set(why, ERR_FAILED,
				    "all of it has changed, or was read again, "
				    "since that backup");
		}
		backup_diff_free(&d);
	}
	segments_free(&s.wanted);
	best->folder = s.folder;
	return best->base.v != NULL ? 0 : -1;
}

void
backup_diff_free(struct backup_diff *d)
{
	segments_free(&d->base);
	ranges_free(&d->fetch);
	ranges_free(&d->clear);
}

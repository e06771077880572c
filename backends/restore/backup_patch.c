/* Restores a disk from a clone of a base and the segments that differ. The host
 * reads the rest of the clone against the base's CRCs. Those, joined with the
 * CRCs of the fetched segments, must give the checksum of the manifest. The
 * repository stays locked throughout, so no backup replaces the base or its
 * record. */
#include "backends/restore/backup_patch.h"

#include <inttypes.h>
#include <stdio.h>

#include "backends/pool/changes.h"
#include "backends/pool/disk.h"
#include "backends/pool/spacewatch.h"
#include "backends/pool/volume.h"
#include "backends/repository/backup_compare.h"
#include "backends/repository/backup_difference.h"
#include "backends/repository/preempt.h"
#include "backends/restore/backup_diff.h"
#include "backends/restore/borg_readers.h"
#include "backends/step/files.h"
#include "core/base/str.h"
#include "core/config/poolkind.h"

enum { CHECK_MS = 5000 };

struct patch {
	struct taskrun *t;
	struct repository repository;
	struct backup_diff diff; /* its record follows the clone */
	struct borg_readers readers;
	struct sink *clone;
	char *data; /* one segment */
	struct cksum_state written;
	int64_t total, damaged, began_ms, shown_ms, checked_ms;
};

/* Where a pool does not zero its chunks, a write to a part of one may uncover
 * old data in the rest. */
static int
check_grain(const struct patch *p, struct err *why)
{
	struct grain g;

	if (changes_grain(&g, p->t, p->t->args.host, p->diff.base.mark, why) !=
	    0)
		return -1;
	if (g.holes == GRAIN_STALE_HOLES && p->diff.base.bytes % g.bytes != 0)
		return err_set(why, ERR_FAILED,
		    "its pool has large chunks, and does not zero them");
	return 0;
}

/* Whoever has the base open may be writing to it. */
static int
clone_base(const struct patch *p, struct err *why)
{
	const struct stepargs *a = &p->t->args;
	const struct disk base = { a->host, p->diff.base.mark, "raw" };
	struct look v;

	if (check_grain(p, why) != 0 ||
	    disk_check_idle(p->t, &base, why) != 0 ||
	    volume_change(p->t, a->host, TOOL_ARGV("cow", base.path, a->path),
		HOSTCALL_INSIST, why) != 0 ||
	    volume_look(&v, p->t, a->host, a->path, "raw", why) != 0)
		return -1;
	if (!v.present || !v.valid || v.bytes != a->backup.bytes)
		return err_set(why, ERR_FAILED, "%s did not clone %s", a->host,
		    base.path);
	return 0;
}

static void
take_away(struct ranges *r, const struct ranges *other)
{
	struct ranges within, outside;

	ranges_split(&within, &outside, r, other);
	ranges_free(r);
	ranges_free(&within);
	*r = outside;
}

/* Lists where the record or the pool has data; in doubt, everywhere. ZFS reads
 * all data to list it, which pays only for a disk that is mostly empty. */
static void
list_data(struct ranges *data, const struct patch *p)
{
	enum { SPARSE_SHARE = 16 };
	const struct stepargs *a = &p->t->args;
	struct ranges mapped = { .v = NULL };
	struct err ignored;

	segments_data(data, &p->diff.base);
	if ((!pooldriver_of(a->path)->chunks &&
		ranges_bytes(data) > data->disk_bytes / SPARSE_SHARE) ||
	    changes_data(&mapped, p->t, a->host, a->path, &ignored) != 0 ||
	    mapped.disk_bytes != data->disk_bytes) {
		ranges_free(&mapped);
		ranges_whole(&mapped, data->disk_bytes);
	}
	ranges_unite(data, &mapped);
	ranges_free(&mapped);
}

/* Adds the segments that have gone bad to those that are replaced anyway. */
static void
replace_too(struct backup_diff *d, struct ranges *bad)
{
	struct ranges data, filled, empty;

	take_away(bad, &d->fetch);
	take_away(bad, &d->clear);
	segments_data(&data, &d->base);
	ranges_split(&filled, &empty, bad, &data);
	ranges_unite(&d->fetch, &filled);
	ranges_unite(&d->clear, &empty);
	ranges_free(&data);
	ranges_free(&filled);
	ranges_free(&empty);
}

/* Has the host read all of the clone that is to stay. */
static int
check_clone(struct patch *p, struct err *why)
{
	const struct disk clone = { p->t->args.host, p->t->args.path, "raw" };
	struct ranges kept, bad;
	int rc;

	list_data(&kept, p);
	take_away(&kept, &p->diff.fetch);
	take_away(&kept, &p->diff.clear);
	rc = backup_compare(&bad, p->t, &clone, &p->diff.base, &kept, why);
	if (bad.n > 0) {
		puts(backup_difference_found(&p->repository, DIFFERENCE_BASE,
		    &bad));
		p->damaged = ranges_bytes(&bad);
		replace_too(&p->diff, &bad);
	}
	ranges_free(&kept);
	ranges_free(&bad);
	return rc;
}

/* The borgs take turns with the segments that are fetched. */
struct share {
	const struct backup_diff *diff;
	size_t k, count;
};

/* borg looks these up in a table, however many they are: see borg help
 * patterns. */
static void
put_patterns(FILE *out, const void *arg)
{
	const struct share *s = arg;
	const struct backup_diff *d = s->diff;
	size_t turn = 0;

	for (size_t i = 0; i < d->fetch.n; i++) {
		const struct range r = d->fetch.v[i];

		for (int64_t at = r.offset; at < r.offset + r.bytes;
		     at += d->base.bytes)
			if (turn++ % s->count == s->k)
				fprintf(out, "+ pf:%s%0*" PRId64 "\n",
				    d->folder, SEGMENTS_DIGITS,
				    at / d->base.bytes);
	}
	fputs("- re:.\n", out);
}

static int
start_borgs(struct patch *p, struct err *why)
{
	const struct backup_args *a = &p->t->args.backup;
	struct share s = { &p->diff, 0, borg_readers_count(p->t, p->total) };

	for (; s.k < s.count; s.k++) {
		const char *file = taskrun_path(p->t,
		    taskrun_text(p->t, "patterns.%zu", s.k), why);

		if (file == NULL ||
		    files_write_with(file, put_patterns, &s, why) != 0 ||
		    borg_readers_add(&p->readers, s.count, &p->repository,
			TOOL_ARGV(taskrun_text(p->t, "--patterns-from=%s",
				      file),
			    repository_archive(&p->repository, a->id, a->vdev)),
			why) != 0)
			return -1;
	}
	return 0;
}

static int
finish_borg(struct patch *p, size_t k, struct err *why)
{
	struct tool *borg = &p->readers.v[k].borg;

	if (tool_finish(borg, NULL, why) == 0)
		return 0;
	borg_explain(borg, &p->repository.fault, why);
	return -1;
}

/* A pool with large chunks takes more than is written, and the VM still runs
 * on it. */
static int
watch(struct patch *p, struct err *why)
{
	int64_t done = (int64_t)p->written.bytes;

	mover_progress(&p->shown_ms, done, p->total);
	if (mover_throttle(p->began_ms, done, p->t->conf->backup_kb_s, why) !=
	    0)
		return -1;
	if (tool_now_ms() - p->checked_ms < CHECK_MS)
		return 0;
	p->checked_ms = tool_now_ms();
	return spacewatch_check_fill(p->t, why);
}

static int
fetch_segment(struct patch *p, size_t k, int64_t at, struct err *why)
{
	struct segments *s = &p->diff.base;
	size_t i = (size_t)(at / s->bytes),
	       bytes = (size_t)segments_length(s, i);
	ssize_t n = borg_readers_read(&p->readers, k, p->data, bytes, why);
	struct cksum_state sum = { 0 };

	if (n < 0 || ((size_t)n < bytes && finish_borg(p, k, why) != 0))
		return -1;
	if ((size_t)n < bytes)
		return err_set(why, ERR_FAILED, "borg did not give segment %zu",
		    i);
	cksum_add(&sum, p->data, bytes);
	cksum_append(&p->written, &sum);
	s->v[i].crc = sum.crc;
	if (p->clone->write(p->clone, at, p->data, bytes, why) != 0)
		return -1;
	return watch(p, why);
}

static int
fetch(struct patch *p, struct err *why)
{
	const struct ranges *all = &p->diff.fetch;
	size_t turn = 0;

	if (all->n == 0)
		return 0;
	if (start_borgs(p, why) != 0)
		return -1;
	p->data = arena_array(&p->t->mem, (size_t)p->diff.base.bytes, 1);
	p->began_ms = p->checked_ms = tool_now_ms();
	for (const struct range *r = all->v; r < all->v + all->n; r++)
		for (int64_t at = r->offset; at < r->offset + r->bytes;
		     at += p->diff.base.bytes)
			if (fetch_segment(p, turn++ % p->readers.n, at, why) !=
			    0)
				return -1;
	for (size_t k = 0; k < p->readers.n; k++)
		if (finish_borg(p, k, why) != 0)
			return -1;
	return 0;
}

static int
clear(struct patch *p, struct err *why)
{
	struct segments *s = &p->diff.base;

	for (size_t i = 0; i < p->diff.clear.n; i++) {
		const struct range r = p->diff.clear.v[i];

		for (int64_t at = r.offset; at < r.offset + r.bytes;
		     at += s->bytes)
			s->v[at / s->bytes].crc = 0; /* that of zeros */
		if (disk_sink_discard(p->clone, r.offset, r.bytes, why) != 0)
			return -1;
	}
	return 0;
}

static int
prove(struct patch *p, struct err *why)
{
	char ours[CKSUM_TEXT], theirs[CKSUM_TEXT];

	if (p->clone->finish(p->clone, theirs, why) != 0)
		return -1;
	cksum_format(ours, &p->written);
	if (!str_same(ours, theirs))
		return err_set(why, ERR_FAILED,
		    "the changes differed when they were read back");
	segments_sum(ours, &p->diff.base);
	if (!str_same(ours, p->t->args.backup.sum))
		return err_set(why, ERR_FAILED,
		    "the last backup's snapshot with the changes did not have "
		    "this backup's checksum");
	return 0;
}

static int
apply(struct patch *p, struct err *why)
{
	const struct disk d = { p->t->args.host, p->t->args.path, "raw" };

	if ((p->clone = disk_sink(p->t, &d, why)) == NULL ||
	    fetch(p, why) != 0 || clear(p, why) != 0)
		return -1;
	return prove(p, why);
}

enum backup_patch_result
backup_patch(struct backup_patch_bytes *bytes, struct taskrun *t,
    int (*check_room)(struct taskrun *t, int64_t bytes, struct err *err),
    struct err *err)
{
	struct patch p = { .t = t };
	enum backup_patch_result result = BACKUP_PATCH_FAILED;

	if (preempt_open(&p.repository, t, err) != 0)
		goto out;
	if (backup_diff_find(&p.diff, &p.repository, err) != 0) {
		result = BACKUP_PATCH_DOUBT;
		goto out;
	}
	if (check_room(t, ranges_bytes(&p.diff.fetch), err) != 0)
		goto out;
	if (clone_base(&p, err) != 0 || check_clone(&p, err) != 0) {
		result = BACKUP_PATCH_DOUBT;
		goto out;
	}
	p.total = ranges_bytes(&p.diff.fetch);
	*bytes = (struct backup_patch_bytes){ p.total, p.damaged };
	if (check_room(t, p.total, err) == 0)
		result = apply(&p, err) == 0 ? BACKUP_PATCH_DONE :
					       BACKUP_PATCH_DOUBT;
out:
	mover_free_sink(p.clone);
	borg_readers_free(&p.readers);
	backup_diff_free(&p.diff);
	repository_close(&p.repository);
	return result;
}

/* A disk of a backup as a source of the mover, and its extraction to a file. */
#include "backends/restore/backup_read.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/pool/disk.h"
#include "backends/pool/sectors.h"
#include "backends/repository/borglock.h"
#include "backends/repository/preempt.h"
#include "backends/restore/borg_disk.h"
#include "backends/source/spool.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/model/backupstate.h"
#include "core/xen/progress.h"

struct archive_source {
	struct source source;
	struct repository repository;
	struct borg_disk disk;
	const char *sum;
	int64_t got; /* the offset up to which it has given out the disk */
	bool whole;  /* borg has succeeded, and the length is right */
	bool
	    differs; /* from its length or checksum, though borg saw no fault */
	bool salvages; /* the zeros that a repair has left are no failure */
	int mark;      /* of preempt.h, in a restore test; else -1 */
};

static int
read_failed(struct archive_source *a, struct err *err)
{
	const struct tool *borg = borg_disk_failed(&a->disk);

	borglock_explain(&a->repository, borg, err);
	if (a->repository.fault != BORG_DAMAGED)
		return err_prefix(err, "cannot read the backup");
	if (borg->status == 1 && !a->salvages)
		return err_set(err, ERR_FAILED,
		    "cannot read the backup: %s has gaps; to get the rest, use "
		    "backup extract or backup restore --as with --salvage",
		    a->source.name);
	return err_prefix(err,
	    "cannot read the backup until you run xendeck backup repair %s",
	    a->repository.t->args.vm);
}

/* After a repair, borg gives out all data and then warns of the gaps. Returns
 * whether borg has failed only so, and those gaps are accepted. */
static bool
salvage(struct archive_source *a, struct err *err)
{
	const struct tool *borg = borg_disk_failed(&a->disk);
	enum borg_fault fault;

	borg_explain(borg, &fault, err);
	if (!a->salvages || borg->status != 1 || fault != BORG_DAMAGED)
		return false;
	a->sum = "";
	return true;
}

static int
wrong_length(struct archive_source *a, struct err *err)
{
	a->differs = true;
	return err_set(err, ERR_FAILED,
	    "cannot read the backup: %s does not have the expected %" PRId64
	    " bytes",
	    a->source.name, a->source.bytes);
}

/* Too little data is damage only if borg has succeeded. */
static int
reach_end(struct archive_source *a, struct err *err)
{
	int rc;

	if (a->whole)
		return 0;
	rc = borg_disk_finish(&a->disk, err);
	if (rc < 0 && !salvage(a, err))
		return read_failed(a, err);
	if (rc > 0 || a->disk.at != a->source.bytes)
		return wrong_length(a, err);
	a->whole = true;
	return 0;
}

static int
source_start(struct archive_source *a, const char *id, const char *vdev,
    struct err *err)
{
	a->source.name =
	    taskrun_text(a->repository.t, "%s of backup %s", vdev, id);
	if (a->source.bytes <= 0)
		return err_set(err, ERR_FAILED, "the backup has no disk %s",
		    vdev);
	a->disk.bytes = a->source.bytes;
	return borg_disk_start(&a->disk, &a->repository,
	    repository_archive(&a->repository, id, vdev), a->got, err);
}

/* Goes on with a new borg, from where the source has come to. */
static int
source_restart(struct archive_source *a, struct err *err)
{
	return borg_disk_start(&a->disk, &a->repository, a->disk.archive,
	    a->got, err);
}

/* Lets a restore or a backup go first. */
static int
yield_if_due(struct archive_source *a, struct err *err)
{
	const struct backup_args *args = &a->repository.t->args.backup;

	if (a->got == a->source.bytes || !preempt_is_due(a->mark))
		return 0;
	borg_disk_stop(&a->disk);
	if (preempt_yield(a->mark, &a->repository, err) != 0)
		return -1;
	return source_start(a, args->id, args->vdev, err);
}

/* borg cannot seek within a file, so after a new start some data comes twice.
 */
static ssize_t
read_more(struct archive_source *a, int64_t *offset, void *data, size_t n,
    struct err *err)
{
	ssize_t got;

	do {
		if (yield_if_due(a, err) != 0)
			return -1;
		got = borg_disk_read(&a->disk, offset, data, n, err);
	} while (got > 0 && *offset + got <= a->got);
	if (got <= 0)
		return got < 0 ? read_failed(a, err) : reach_end(a, err);
	if (*offset < a->got) {
		got -= a->got - *offset;
		memmove(data, (char *)data + (a->got - *offset), (size_t)got);
		*offset = a->got;
	}
	a->got = *offset + got;
	return got;
}

static ssize_t
source_read(struct source *s, int64_t *offset, void *data, size_t n,
    struct err *err)
{
	struct archive_source *a = (struct archive_source *)s;
	ssize_t got;

	while ((got = read_more(a, offset, data, n, err)) < 0 &&
	    borglock_begin_bypass(&a->repository))
		if (source_restart(a, err) != 0)
			return -1;
	return got;
}

static int
source_finish(struct source *s, char sum[CKSUM_TEXT], struct err *err)
{
	struct archive_source *a = (struct archive_source *)s;

	if (reach_end(a, err) != 0)
		return -1;
	snprintf(sum, CKSUM_TEXT, "%s", a->sum);
	return 0;
}

static void
source_free(struct source *s)
{
	struct archive_source *a = (struct archive_source *)s;

	borg_disk_stop(&a->disk);
	repository_close(&a->repository);
	spawn_close_fd(&a->mark);
	x_free(a);
}

static struct archive_source *
source_new(int64_t bytes, const char *sum, bool skips)
{
	struct archive_source *a = x_calloc(1, sizeof *a);

	a->source = (struct source){ .bytes = bytes,
		.read = source_read,
		.finish = source_finish,
		.free = source_free };
	a->repository.lock = -1;
	a->mark = -1;
	a->disk.skips = skips && sum[0] != '\0';
	a->sum = sum;
	return a;
}

/* Adds the rest of the disk to the checksum, within backup_bandwidth. Zeros
 * take next to nothing of that. */
static int
add_up(struct cksum_state *sum, struct archive_source *a, struct err *err)
{
	char *block = x_malloc(MOVER_BLOCK);
	int64_t offset, shown_ms = 0, began_ms = tool_now_ms(), fetched = 0;
	ssize_t n;

	do {
		n = source_read(&a->source, &offset, block, MOVER_BLOCK, err);
		if (n < 0)
			break;
		cksum_append(sum,
		    &(struct cksum_state){ 0, (uint64_t)offset - sum->bytes });
		cksum_add(sum, block, (size_t)n);
		mover_progress(&shown_ms, offset + n, a->source.bytes);
		fetched += mem_is_zero(block, (size_t)n) ? 0 : n;
		if (mover_throttle(began_ms, fetched,
			a->repository.t->conf->backup_kb_s, err) != 0)
			n = -1;
	} while (n > 0);
	x_free(block);
	return n < 0 ? -1 : 0;
}

/* Reads the rest of the disk. Returns 0, -1, or 1 if borg has given out other
 * data than the manifest describes. */
static int
compare(struct backup_read_progress *p, struct repository *r, const char *id,
    const struct manifest_entry *d, struct err *err)
{
	struct archive_source *a = source_new(d->bytes, d->sum, !p->is_second);
	char sum[CKSUM_TEXT];
	int rc;

	a->repository = (struct repository){ .t = r->t,
		.location = r->location,
		.earlier = r->earlier,
		.host_borg = r->host_borg,
		.is_unwritable = r->is_unwritable,
		.lock = -1 };
	a->got = (int64_t)p->sum.bytes;
	rc = source_start(a, id, d->vdev, err);
	if (rc == 0)
		rc = add_up(&p->sum, a, err);
	p->can_seek = a->disk.has_segments;
	r->fault = a->repository.fault;
	cksum_format(sum, &p->sum);
	if (rc == 0 && d->sum[0] != '\0' && strcmp(sum, d->sum) != 0) {
		a->differs = true;
		err_set(err, ERR_FAILED,
		    "the data of %s does not match its checksum",
		    a->source.name);
	}
	if (a->differs)
		rc = 1;
	source_free(&a->source);
	return rc;
}

/* A difference that borg has not noticed may be a fault of the reading. So it
 * is damage only if it recurs in a read that skips nothing. */
int
backup_read_check(struct backup_read_progress *p, struct repository *r,
    const char *id, const struct manifest_entry *d, struct err *err)
{
	int rc;

	while ((rc = compare(p, r, id, d, err)) > 0 && !p->is_second)
		*p = (struct backup_read_progress){ .is_second = true };
	if (rc > 0)
		r->fault = BORG_DAMAGED;
	return rc != 0 ? -1 : 0;
}

static bool
is_preempted(void *mark)
{
	return preempt_is_due(*(int *)mark);
}

/* Sets the repository's fault by the second read of backup_read_check. A
 * restore does not wait for that of a test. */
static void
read_again(struct archive_source *a)
{
	const struct backup_args *args = &a->repository.t->args.backup;
	struct backup_read_progress p = { .is_second = true };
	struct manifest_entry d = { .bytes = args->bytes };
	struct err why;

	snprintf(d.vdev, sizeof d.vdev, "%s", args->vdev);
	snprintf(d.sum, sizeof d.sum, "%s", args->sum);
	borg_disk_stop(&a->disk);
	tool_interrupt_when(is_preempted, &a->mark);
	if (backup_read_check(&p, &a->repository, args->id, &d, &why) == 0)
		printf("A second read found %s intact, so try again.\n",
		    a->source.name);
	tool_interrupt_when(NULL, NULL);
}

static void
source_judge_and_free(struct source *s)
{
	struct archive_source *a = (struct archive_source *)s;
	const struct repository *r = &a->repository;

	if (a->differs || s->wrong)
		read_again(a);
	if (r->fault == BORG_DAMAGED) {
		repository_mark_damaged(r, r->t->args.backup.id, NULL);
		puts(PROGRESS_VERDICT " " BACKUPSTATE_DAMAGED);
	}
	source_free(s);
}

/* Nobody waits for a restore test, so one borg is enough for that. */
static size_t
count_readers(const struct taskrun *t)
{
	const struct backup_args *args = &t->args.backup;

	if (t->args.test.vm[0] != '\0')
		return 1;
	return borg_readers_count(t,
	    args->size_kb > 0 ? args->size_kb * 1024 : args->bytes);
}

struct source *
backup_read_source(struct taskrun *t, struct err *err)
{
	struct archive_source *a = source_new(t->args.backup.bytes,
	    t->args.backup.sum, !t->args.backup.salvage);
	int rc = t->args.test.vm[0] != '\0' ?
	    preempt_open_background(&a->mark, &a->repository, t, err) :
	    preempt_open(&a->repository, t, err);

	a->source.free = source_judge_and_free;
	a->salvages = t->args.backup.salvage;
	a->disk.count = count_readers(t);
	if (rc == 0 &&
	    source_start(a, t->args.backup.id, t->args.backup.vdev, err) == 0)
		return &a->source;
	source_free(&a->source);
	return NULL;
}

/* Only now is it known how much a sparse pool must take. The disks of one task
 * share its space. */
static int
check_fit(struct taskrun *t, int64_t bytes, struct err *err)
{
	const char *key = taskrun_text(t, "verified %s", t->args.volume.pool),
		   *note;
	char needed[UNITS_TEXT];

	if (taskrun_recall(t, key, &note, err) != 0)
		return -1;
	bytes += note != NULL ? strtoll(note, NULL, 10) : 0;
	if (bytes / 1024 > t->args.volume.room_kb.value)
		return err_set(err, ERR_FAILED,
		    "the pool is too full for this backup; free at least %s",
		    units_text_kb(needed,
			bytes / 1024 - t->args.volume.room_kb.value));
	return taskrun_note(t, key, taskrun_decimal(t, bytes), err);
}

static int
reach_manifest(struct taskrun *t, struct err *err)
{
	struct buf text = BUF_INIT(MANIFEST_MAX);
	struct repository r;
	int rc = preempt_open(&r, t, err);

	if (rc == 0)
		rc =
		    repository_read_manifest(&r, t->args.backup.id, &text, err);
	repository_close(&r);
	buf_free(&text);
	return rc == 0 ? 0 :
			 err_prefix(err,
			     "no disk was changed, as the backup cannot be "
			     "read while %s is off",
			     t->args.vm);
}

/* Reads what the step "copy" will read, or only the manifest. */
int
backups_step_verify_disk(struct taskrun *t, struct err *err)
{
	struct mover m = { .kb_s = t->conf->backup_kb_s };
	struct source *from;
	int rc;

	if (strcmp(t->args.backup.vdev, "manifest") == 0)
		return reach_manifest(t, err);
	if (sectors_check_backup(t, backup_read_source,
		&(struct disk){ t->args.host, t->args.path, "raw" }, err) != 0)
		return -1;
	from = backup_read_source(t, err);
	rc = from != NULL ? mover_copy(&m, from, NULL, err) : -1;
	mover_free_source(from);
	if (rc != 0 || !t->args.volume.room_kb.given)
		return rc;
	return check_fit(t, m.data_bytes, err);
}

/* Never replaces the file. Where there are no hard links, as on exFAT, an
 * exclusive create claims the name. */
static int
publish(struct taskrun *t, const char *part, const char *file, struct err *err)
{
	int fd = -1, r;

	if (chmod(part, 0400) != 0 && errno != EPERM)
		return err_set(err, ERR_FAILED, "cannot make %s read-only: %s",
		    part, strerror(errno));
	r = link(part, file);
	if (r == 0)
		unlink(part);
	else if (errno != EEXIST &&
	    (fd = open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0400)) >=
		0)
		r = rename(part, file);
	if (r != 0)
		files_fail("create", file, err);
	spawn_close_fd(&fd);
	return r != 0 ? -1 :
			files_sync(dirname(arena_strdup(&t->mem, file)), err);
}

/* A file's sink that stops before the host's disk is full. */
struct limited_sink {
	struct sink base, *file;
	const struct taskrun *t;
	const char *directory;
};

static int
limited_write(struct sink *base, int64_t offset, const void *data, size_t n,
    struct err *err)
{
	const struct limited_sink *s = (struct limited_sink *)(void *)base;

	if (spool_check_result(s->t, s->directory, err) != 0)
		return -1;
	return s->file->write(s->file, offset, data, n, err);
}

static int
limited_finish(struct sink *base, char sum[CKSUM_TEXT], struct err *err)
{
	const struct limited_sink *s = (struct limited_sink *)(void *)base;

	return s->file->finish(s->file, sum, err);
}

int
backups_step_extract(struct taskrun *t, struct err *err)
{
	const char *file = t->args.file;
	const char *part = taskrun_text(t, "%s.%s", file, t->args.token);
	struct mover m = { .kb_s = t->conf->backup_kb_s };
	struct source *from;
	struct limited_sink to = { { true, limited_write, limited_finish,
				       NULL },
		NULL, t, dirname(arena_strdup(&t->mem, file)) };
	struct stat st;
	int rc;

	if (lstat(file, &st) == 0)
		return err_set(err, ERR_FAILED, "%s exists already", file);
	from = backup_read_source(t, err);
	if (from == NULL)
		return -1;
	to.file = disk_file_sink(part, from->bytes, err);
	rc = to.file != NULL ? mover_copy(&m, from, &to.base, err) : -1;
	mover_free_sink(to.file);
	mover_free_source(from);
	if (rc != 0 || publish(t, part, file, err) != 0)
		return -1;
	printf("%s is a read-only image of %s\n", file, t->args.backup.vdev);
	return 0;
}

/* Steps that make and change one volume. An exit code of 0 is not the result:
 * each step looks afterwards. */
#include "backends/task/volumes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/pool/disk.h"
#include "backends/pool/drbd_rollback.h"
#include "backends/pool/sectors.h"
#include "backends/pool/snapshots.h"
#include "backends/pool/spacewatch.h"
#include "backends/pool/volume.h"
#include "backends/restore/backup_patch.h"
#include "backends/restore/backup_read.h"
#include "backends/task/templates.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/config/poolkind.h"

static struct disk
disk_of(const char *host, const char *path, const char *format)
{
	return (struct disk){ host, path, format[0] != '\0' ? format : "raw" };
}

static struct disk
target_of(struct taskrun *t)
{
	return disk_of(t->args.host, t->args.path, t->args.format);
}

/* It must exist, and be the one that the plan was made for. */
static int
look_at(struct look *v, struct taskrun *t, const struct disk *d, const char *id,
    struct err *err)
{
	if (volume_look(v, t, d->host, d->path, d->format, err) != 0)
		return -1;
	if (!v->present)
		return err_set(err, ERR_FAILED, "%s does not exist on %s",
		    d->path, d->host);
	return volume_check_identity(v, d->path, id[0] != '\0' ? id : NULL,
	    err);
}

/* For a change without a way back, whose host may have made it all the same. */
static int
doubt(struct err *err)
{
	if (err->kind == ERR_UNREACHABLE)
		err->kind = ERR_UNKNOWN;
	return -1;
}

static struct source *
open_image(struct taskrun *t, struct err *err)
{
	const char *file = t->args.volume.template_name[0] != '\0' ?
	    templates_disk(t, t->args.volume.template_name,
		t->args.volume.template_id, err) :
	    taskrun_path(t, t->args.file, err);

	return file != NULL ? disk_file_source(file, err) : NULL;
}

int
volumes_step_create(struct taskrun *t, struct err *err)
{
	const struct disk d = target_of(t);
	int64_t kb = t->args.kb;
	struct hostcall_how how = { 0 };
	struct look v;

	if (kb == 0) { /* that of the image, in whole MiB */
		struct source *image = open_image(t, err);

		if (image == NULL)
			return -1;
		kb = (image->bytes + (1 << 20) - 1) >> 20 << 10;
		mover_free_source(image);
	}
	how.bytes = kb * 1024;
	if (volume_change(t, d.host,
		TOOL_ARGV("create", d.path, taskrun_text(t, "%" PRId64, kb),
		    t->args.volume.thin, d.format,
		    t->args.volume.like[0] != '\0' ? t->args.volume.like :
						     NULL),
		how, err) != 0 ||
	    look_at(&v, t, &d, "", err) != 0)
		return -1;
	if (v.bytes < how.bytes)
		return err_set(err, ERR_FAILED,
		    "%s has %" PRId64 " bytes, not %" PRId64, d.path, v.bytes,
		    how.bytes);
	return hostcall_with(t, d.host, TOOL_ARGV("clear", d.path), how, err) !=
		NULL ?
	    0 :
	    -1;
}

/* The disks of one task share the room that the plan found in their pool. */
static const char *
written_key(struct taskrun *t)
{
	return taskrun_text(t, "written %s", t->args.volume.pool);
}

/* The bytes that the task has written to the step's pool; -1 and why. */
static int64_t
recall_written(struct taskrun *t, struct err *err)
{
	const char *note;

	if (taskrun_recall(t, written_key(t), &note, err) != 0)
		return -1;
	return note != NULL ? strtoll(note, NULL, 10) : 0;
}

static int
note_written(struct taskrun *t, int64_t bytes, struct err *err)
{
	return taskrun_note(t, written_key(t), taskrun_decimal(t, bytes), err);
}

static int
pour(struct taskrun *t, struct source *from, int64_t kb_s, struct err *err)
{
	const struct disk d = target_of(t);
	struct mover m = { .kb_s = kb_s };
	struct sink *to = NULL;
	int64_t written;
	int rc = -1;

	if (from == NULL || (written = recall_written(t, err)) < 0)
		goto out;
	if (t->args.volume.room_kb.given) {
		m.room_bytes = t->args.volume.room_kb.value * 1024 - written;
		m.room_bytes = m.room_bytes > 0 ? m.room_bytes : 1;
	}
	if ((to = disk_sink(t, &d, err)) != NULL &&
	    mover_copy(&m, from, to, err) == 0)
		rc = note_written(t, written + m.data_bytes, err);
out:
	mover_free_sink(to);
	mover_free_source(from);
	return rc;
}

static int
copy_volume(struct taskrun *t, struct err *err)
{
	const struct disk from = disk_of(t->args.volume.from_host,
	    t->args.volume.from_path, t->args.volume.from_format);
	const struct disk to = target_of(t);
	int rc;

	if (t->args.file[0] != '\0' ||
	    t->args.volume.template_name[0] != '\0') {
		if (sectors_check_image(t, open_image(t, err), &to, err) != 0)
			return -1;
		return pour(t, open_image(t, err), 0, err);
	}
	if (t->args.backup.vdev[0] != '\0') {
		if (sectors_check_backup(t, backup_read_source, &to, err) != 0)
			return -1;
		return pour(t, backup_read_source(t, err), t->conf->backup_kb_s,
		    err);
	}
	if (disk_check_idle(t, &from, err) != 0 ||
	    sectors_check_copy(t, &from, &to, false, err) != 0)
		return -1;
	if (t->args.volume.on_host)
		rc = disk_copy_on_host(t, &from, t->args.path, err);
	else
		rc = pour(t, disk_thin_source(t, &from, err), 0, err);
	return rc != 0 ? -1 : disk_check_idle(t, &from, err);
}

static int
copy_watched(struct taskrun *t, struct err *err)
{
	if (t->args.volume.fill_percent == 0)
		return copy_volume(t, err);
	return spacewatch_run(t, copy_volume, spacewatch_check_fill, err);
}

static int
check_room(struct taskrun *t, int64_t bytes, struct err *err)
{
	int64_t written = recall_written(t, err), lacking_kb;
	char size[UNITS_TEXT];

	if (written < 0)
		return -1;
	lacking_kb = (written + bytes) / 1024 - t->args.volume.room_kb.value;
	if (lacking_kb <= 0)
		return 0;
	return err_set(err, ERR_FAILED,
	    "the pool is too full for %s; free at least %s%s",
	    t->args.backup.vdev, units_text_kb(size, lacking_kb),
	    t->args.rewinds[0] == '\0' ?
		"" :
		". With --overwrite, the backup is verified, and then takes "
		"the space of the present disks");
}

static int
restore_all(struct taskrun *t, const struct err *why, struct err *err)
{
	const char *vdev = t->args.backup.vdev;

	if (tool_check_cancel(err) != 0 ||
	    volume_remove(t, t->args.host, t->args.path, NULL, err) != 0)
		return -1;
	if (check_room(t, t->args.backup.size_kb * 1024, err) != 0)
		return err_prefix(err, "cannot fetch only the changes (%s)",
		    why->msg);
	if (volumes_step_create(t, err) != 0 || copy_watched(t, err) != 0)
		return -1;
	printf("fetched all of %s: %s\n", vdev, why->msg);
	return 0;
}

/* For a backup's disk with a base. No earlier step has created its volume. */
static int
restore_changes(struct taskrun *t, struct err *err)
{
	char size[UNITS_TEXT], all[UNITS_TEXT];
	struct backup_patch_bytes bytes = { 0 };
	int64_t written;
	struct err why;
	enum backup_patch_result result =
	    backup_patch(&bytes, t, check_room, &why);

	if (result == BACKUP_PATCH_DOUBT)
		return restore_all(t, &why, err);
	if (result == BACKUP_PATCH_FAILED) {
		*err = why;
		return -1;
	}
	if ((written = recall_written(t, err)) < 0 ||
	    note_written(t, written + bytes.written, err) != 0)
		return -1;
	printf("fetched the changed %s of %s (%s); its pool had the rest",
	    units_text_kb(size, bytes.written / 1024), t->args.backup.vdev,
	    units_text_kb(all, t->args.backup.bytes / 1024));
	if (bytes.damaged > 0)
		printf(". That replaces %s which was damaged in the pool, so "
		       "check the disks of %s",
		    units_text_kb(size, bytes.damaged / 1024), t->args.host);
	puts("");
	return 0;
}

int
volumes_step_copy(struct taskrun *t, struct err *err)
{
	return t->args.backup.base[0] != '\0' ? restore_changes(t, err) :
						copy_watched(t, err);
}

/* LVM rounds sizes up, so it may be large enough already. */
static int
grow_clone(struct taskrun *t, const struct disk *d, struct err *err)
{
	int64_t bytes = t->args.volume.grow_kb * 1024;
	struct look v;

	if (look_at(&v, t, d, "", err) != 0)
		return -1;
	if (v.bytes >= bytes)
		return 0;
	if (volume_change(t, d->host,
		TOOL_ARGV("grow", d->path,
		    taskrun_decimal(t, t->args.volume.grow_kb), d->format),
		(struct hostcall_how){ .bytes = bytes }, err) != 0 ||
	    look_at(&v, t, d, "", err) != 0)
		return -1;
	return v.bytes >= bytes ?
	    0 :
	    err_set(err, ERR_FAILED, "%s has %" PRId64 " bytes, not %" PRId64,
		d->path, v.bytes, bytes);
}

int
volumes_step_clone(struct taskrun *t, struct err *err)
{
	const struct disk from =
	    disk_of(t->args.host, t->args.volume.from_path, "");
	const struct disk d = disk_of(t->args.host, t->args.path, "");

	if (disk_check_idle(t, &from, err) != 0 ||
	    volume_change(t, d.host, TOOL_ARGV("cow", from.path, d.path),
		(struct hostcall_how){ .bytes = t->args.kb * 1024 }, err) != 0)
		return -1;
	return grow_clone(t, &d, err);
}

/* Another job may have been first. Its volume has the same content.
 * Renames it to `to` for good, unless that exists: see
 * core/pools/templatecache.h. */
int
volumes_step_keep(struct taskrun *t, struct err *err)
{
	const struct disk d = disk_of(t->args.host, t->args.path, "");
	const struct disk to = disk_of(t->args.host, t->args.to, "");
	struct look v;

	if (look_at(&v, t, &d, "", err) != 0)
		return -1;
	if (volume_rename(t, d.host, d.path, to.path, v.id, err) == 0)
		return 0;
	return look_at(&v, t, &to, "", NULL);
}

static const char *
rename_key(struct taskrun *t, const char *host, const char *path)
{
	return taskrun_text(t, "renamed %s %s", host, path);
}

int
volumes_note_rename(struct taskrun *t, const char *host, const char *path,
    const char *id, struct err *err)
{
	return taskrun_note(t, rename_key(t, host, path), id, err);
}

int
volumes_rename(struct taskrun *t, const char *host, const char *path,
    const char *to, const char *id, struct err *err)
{
	if (volumes_note_rename(t, host, path, id, err) != 0)
		return -1;
	return volume_rename(t, host, path, to, id, err);
}

int
volumes_renamed(struct taskrun *t, const char *host, const char *path,
    const char **id, struct err *err)
{
	return taskrun_recall(t, rename_key(t, host, path), id, err);
}

/* In a directory that hosts share, an earlier step may have done it. */
int
volumes_step_rename(struct taskrun *t, struct err *err)
{
	const struct disk d = disk_of(t->args.host, t->args.path, "");
	const struct disk to = disk_of(t->args.host, t->args.to, "");
	struct look v;

	if (look_at(&v, t, &d, t->args.id, err) != 0 &&
	    (v.present || !t->args.volume.shared ||
		look_at(&v, t, &to, "", NULL) != 0))
		return -1;
	if (volumes_rename(t, d.host, d.path, to.path, v.id, err) != 0)
		return -1;
	/* Only a VM that has crashed is named. A failure undoes nothing. */
	if (t->args.deletes && t->args.name[0] != '\0')
		hostcall(t, d.host, TOOL_ARGV("forget_runs", t->args.name),
		    &(struct err){ 0 });
	if (t->args.volume.is_new)
		printf("created %s\n", to.path);
	else
		printf("renamed %s to %s\n", d.path, strrchr(to.path, '/') + 1);
	return 0;
}

/* Destroys the volume's ZFS snapshots among `disks`, which the plan has named.
 */
static int
remove_named_snapshots(struct taskrun *t, const struct disk *d, struct err *err)
{
	const char *prefix = taskrun_text(t, "%s@", d->path);
	struct buf named = BUF_INIT(BUF_UNLIMITED);
	int rc = 0;

	for (size_t i = 0; i < t->args.disks.n; i++)
		if (str_begins(t->args.disks.v[i], prefix))
			buf_printf(&named, "%s\n", t->args.disks.v[i]);
	if (named.len > 0)
		rc = volume_change(t, d->host,
		    TOOL_ARGV("remove_snapshots", d->path, t->args.id),
		    (struct hostcall_how){ .insist = true, .input = named.p },
		    err);
	buf_free(&named);
	return rc;
}

int
volumes_step_remove(struct taskrun *t, struct err *err)
{
	const struct disk d = target_of(t);

	if (remove_named_snapshots(t, &d, err) != 0 ||
	    volume_remove(t, d.host, d.path,
		t->args.id[0] != '\0' ? t->args.id : NULL, err) != 0)
		return doubt(err);
	printf("removed %s\n", d.path);
	return 0;
}

int
volumes_step_resize(struct taskrun *t, struct err *err)
{
	const struct disk d = target_of(t);
	bool shrink = t->args.volume.shrink;
	int64_t bytes = t->args.kb * 1024;
	struct look was, v;

	if (look_at(&was, t, &d, t->args.id, err) != 0)
		return -1;
	if (shrink ? was.bytes <= bytes : was.bytes >= bytes)
		return err_set(err, ERR_FAILED, "%s is that %s already", d.path,
		    shrink ? "small" : "large");
	if (volume_change(t, d.host,
		TOOL_ARGV(shrink ? "shrink" : "grow", d.path,
		    taskrun_decimal(t, t->args.kb), d.format),
		(struct hostcall_how){ .insist = true, .bytes = bytes },
		err) != 0 ||
	    look_at(&v, t, &d, "", err) != 0)
		return doubt(err);
	if (v.bytes < bytes || v.bytes == was.bytes)
		return err_set(err, ERR_FAILED,
		    "%s has %" PRId64 " bytes, not %" PRId64, d.path, v.bytes,
		    bytes);
	printf("%s has %" PRId64 " MiB now\n", d.path, v.bytes >> 20);
	return 0;
}

/* A file's snapshot is a copy, which gets its name only when it is whole. */
int
volumes_step_snapshot(struct taskrun *t, struct err *err)
{
	const struct disk d = disk_of(t->args.host, t->args.path, "");
	const struct disk to = disk_of(t->args.host, t->args.to, "");
	struct look v;

	if (look_at(&v, t, &d, "", err) != 0)
		return -1;
	if (t->args.recovery.repair && look_at(&v, t, &to, "", NULL) == 0)
		return 0; /* the interrupted job has made it */
	if (volume_change(t, d.host,
		TOOL_ARGV("snapshot", d.path, to.path, snapshots_percent(t)),
		(struct hostcall_how){
		    .insist = true, .bytes = t->args.kb * 1024 },
		err) != 0 ||
	    look_at(&v, t, &to, "", err) != 0)
		return doubt(err);
	if (t->args.volume.is_new)
		printf("created %s\n", to.path);
	return 0;
}

/* LVM and ZFS roll back the snapshot's own origin, whatever it is called now.
 */
/* After the host has refused a rollback. */
static bool
is_untouched(struct taskrun *t, const struct disk *d, const char *snapshot)
{
	struct look s;
	struct err ignored;

	return pooldriver_of(d->path)->access == POOL_DIRECT &&
	    volume_look(&s, t, d->host, snapshot, "raw", &ignored) == 0 &&
	    s.present &&
	    hostcall(t, d->host, TOOL_ARGV("is_unmerged", d->path), &ignored) !=
	    NULL;
}

/* In a repair, an earlier attempt may have used the snapshot up. */
int
volumes_step_rollback(struct taskrun *t, struct err *err)
{
	const struct disk d = disk_of(t->args.host, t->args.path, "");
	const struct disk snapshot =
	    disk_of(t->args.host, t->args.volume.snapshot, "");
	struct look v, s;

	if (look_at(&v, t, &d, t->args.id, err) != 0 ||
	    volume_look(&s, t, d.host, snapshot.path, "raw", err) != 0)
		return err_because(err, BECAUSE_UNTOUCHED);
	if (!s.present && t->args.recovery.repair) {
		printf("%s was rolled back already\n", d.path);
		return 0;
	}
	if (!s.present) {
		err_set(err, ERR_FAILED, "%s does not exist on %s",
		    snapshot.path, d.host);
		return err_because(err, BECAUSE_UNTOUCHED);
	}
	if (pooldriver_of(d.path)->access == POOL_MIRRORED)
		return drbd_rollback(t, err);
	if (!pooldriver_of(d.path)->files &&
	    (s.origin[0] == '\0' ||
		strcmp(strrchr(s.origin, '/') +
			(pooldriver_of(d.path)->access == POOL_SERVED ?
				strlen("/xdlun.") :
				1),
		    strrchr(d.path, '/') + 1) != 0)) {
		err_set(err, ERR_FAILED,
		    "%s is a snapshot of an earlier volume, not of this one",
		    snapshot.path);
		return err_because(err, BECAUSE_UNTOUCHED);
	}
	if (volume_change(t, d.host,
		TOOL_ARGV("rollback", d.path, snapshot.path),
		(struct hostcall_how){ .insist = true, .bytes = v.bytes },
		err) != 0)
		return err->kind == ERR_FAILED &&
			is_untouched(t, &d, snapshot.path) ?
		    err_because(err, BECAUSE_UNTOUCHED) :
		    doubt(err);
	if (look_at(&v, t, &d, "", err) != 0 ||
	    volume_look(&s, t, d.host, snapshot.path, "raw", err) != 0)
		return doubt(err);
	if (s.present)
		return err_set(err, ERR_FAILED, "%s was not rolled back",
		    d.path);
	printf("rolled %s back\n", d.path);
	return 0;
}

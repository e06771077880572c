/* borg reads at random only through `borg mount`. That shows the archives as
 * files; it mounts nothing of the guest's. */
#include "backends/restore/backup_mount.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/os/library.h"
#include "backends/repository/borglock.h"
#include "backends/repository/successor.h"
#include "backends/restore/diskserve.h"
#include "backends/step/files.h"

enum {
	TICK_MS = 50,
	UNMOUNT_MS = 5000,
	TMPDIR_MAX = 70, /* a socket's path must be short */
};

static const char *
mount_point(const struct backup_mount *m)
{
	return taskrun_text(m->repository->t, "%s/store", m->directory);
}

static bool
is_mounted(const struct backup_mount *m)
{
	struct stat outside, inside;

	return stat(m->directory, &outside) == 0 &&
	    stat(mount_point(m), &inside) == 0 &&
	    outside.st_dev != inside.st_dev;
}

static int
mount_failed(struct backup_mount *m, struct err *err)
{
	if (tool_finish(&m->borg, NULL, err) == 0)
		tool_report(&m->borg, err);
	if (m->borg.errors.len > 0 &&
	    strstr(m->borg.errors.p, "no FUSE support") != NULL)
		return err_set(err, ERR_FAILED,
		    "borg cannot mount a backup; install python3-pyfuse3 on %s",
		    library_install_place());
	borg_explain(&m->borg, &m->repository->fault, err);
	return -1;
}

/* auto_unmount tidies up even after kill -9. */
static int
mount_archives(struct backup_mount *m, const char *id, struct err *err)
{
	struct taskrun *t = m->repository->t;
	int64_t since = tool_now_ms();

	if (tool_need("fusermount3", "fuse3", err) != 0 ||
	    files_make_directories(mount_point(m), err) != 0)
		return -1;
	/* By default it keeps only one chunk for each CPU. */
	setenv("BORG_MOUNT_DATA_CACHE_ENTRIES", "32", 0);
	if (borglock_start(&m->borg, m->repository,
		TOOL_ARGV("mount", "--foreground", "-o",
		    "auto_unmount,ignore_permissions", "--glob-archives",
		    taskrun_text(t, "%s.*", id),
		    successor_locate(m->repository,
			taskrun_text(t, "%s.manifest", id)),
		    mount_point(m)),
		err) != 0)
		return -1;
	while (!is_mounted(m)) {
		tool_hear(&m->borg);
		if (m->borg.child.err < 0)
			return mount_failed(m, err);
		if (tool_check_stall(&m->borg, since, err) != 0 ||
		    tool_sleep(TICK_MS, err) != 0)
			return -1;
	}
	return 0;
}

static int
read_disks(struct manifest_disks *disks, struct repository *r, const char *id,
    struct err *err)
{
	struct buf text = BUF_INIT(MANIFEST_MAX);
	int rc;

	rc = repository_read_manifest(r, id, &text, err);
	if (rc == 0)
		rc = manifest_parse(disks, text.len > 0 ? text.p : "", err);
	if (rc == 0 && disks->n > BACKUP_MOUNT_DISKS)
		rc = err_set(err, ERR_FAILED,
		    "the backup has more than %d disks; use backup extract",
		    BACKUP_MOUNT_DISKS);
	buf_free(&text);
	return rc;
}

int
backup_mount_open(struct backup_mount *m, struct repository *r, const char *id,
    struct err *err)
{
	struct taskrun *t = r->t;
	struct manifest_disks *disks = arena_alloc(&t->mem, sizeof *disks);
	const char *top = getenv("TMPDIR");
	char *directory;

	*m = (struct backup_mount){ .repository = r, .borg = TOOL_NONE };
	if (read_disks(disks, r, id, err) != 0)
		return -1;
	if (top == NULL || top[0] != '/' || strlen(top) > TMPDIR_MAX)
		top = "/tmp";
	directory = arena_strdup(&t->mem,
	    taskrun_text(t, "%s/xendeck-files-XXXXXX", top));
	if (mkdtemp(directory) == NULL)
		return files_fail("create", directory, err);
	m->directory = directory;
	if (mount_archives(m, id, err) != 0)
		return -1;
	for (size_t i = 0; i < disks->n; i++) {
		struct served_disk *d = &m->disks[m->ndisks++];

		d->vdev = disks->v[i].vdev;
		d->socket = taskrun_text(t, "%s/%zu", directory, i);
		if (diskserve_start(&d->server, d->socket,
			taskrun_text(t, "%s/%s.%s", mount_point(m), id,
			    d->vdev),
			disks->v[i].bytes, err) != 0)
			return -1;
	}
	return 0;
}

int
backup_mount_check(struct backup_mount *m, struct err *err)
{
	struct err *first = &m->failure;

	tool_hear(&m->borg);
	for (size_t i = 0; first->msg[0] == '\0' && i < m->ndisks; i++)
		if (diskserve_check(&m->disks[i].server, &m->failed_segment,
			first) != 0)
			m->failed_vdev = m->disks[i].vdev;
	if (first->msg[0] == '\0')
		return 0;
	return err_set(err, ERR_FAILED,
	    "cannot read the backup: %s; backup verify shows whether it is "
	    "damaged",
	    first->msg);
}

/* borg must have given up its lock before we give up ours. fusermount3 unmounts
 * a moment later. */
void
backup_mount_close(struct backup_mount *m)
{
	for (size_t i = 0; i < m->ndisks; i++) {
		spawn_end(&m->disks[i].server);
		unlink(m->disks[i].socket);
	}
	if (m->borg.child.pid > 0) {
		kill(m->borg.child.pid, SIGTERM);
		m->borg.insist = true;
		m->borg.stall_ms = UNMOUNT_MS;
		tool_finish(&m->borg, NULL, NULL);
	}
	tool_free(&m->borg);
	if (m->directory != NULL) {
		for (int ms = 0; rmdir(mount_point(m)) != 0 && errno == EBUSY &&
		     ms < UNMOUNT_MS;
		     ms += TICK_MS)
			poll(NULL, 0, TICK_MS);
		rmdir(m->directory);
	}
}

/* borg mount ends without a word, on damage and on a lost connection alike
 * (fuse_main in its fuse.py). So that part is read once more. */
void
backup_mount_judge(struct backup_mount *m, const char *id)
{
	struct repository *r = m->repository;
	const char *only = NULL;
	struct err why;

	if (m->failed_vdev == NULL || tool_check_cancel(&why) != 0)
		return;
	if (m->failed_segment >= 0)
		only = taskrun_text(r->t, "re:(^|/)%08lld[^/]*$",
		    (long long)m->failed_segment);
	if (repository_run(r,
		TOOL_ARGV("extract", "--dry-run",
		    repository_archive(r, id, m->failed_vdev), only),
		NULL, NULL, BORG_LONG_MS, &why) != 0 &&
	    r->fault == BORG_DAMAGED)
		repository_mark_damaged(r, id, NULL);
}

/* Copies a file or directory out of a backup. The guest chooses every name and
 * link. So all is created anew, by one name relative to a directory that we
 * have just made, and no link is ever followed. */
#define _GNU_SOURCE /* syncfs */

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/pool/mover.h"
#include "backends/repository/preempt.h"
#include "backends/restore/backup_tree.h"
#include "backends/source/spool.h"
#include "backends/step/files.h"
#include "core/base/guestpath.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/base/words.h"
#include "core/model/backupstate.h"
#include "core/xen/progress.h"

enum {
	PIECE = 1 << 20, /* one call of libguestfs carries less than 4 MiB */
	DEPTH_MAX = 200,
	NAMED_MAX = 20,
};

struct getter {
	struct backup_tree tree;
	const char *to;
	struct err damage; /* its message is "" if there is none */
	size_t files, special, missed;
	int64_t bytes, shown_ms;
};

struct place {
	int directory;    /* ours */
	const char *path; /* the guest's */
	int depth;
	struct arena *mem;
};

static int get_entry(struct getter *g, struct place at,
    const struct tree_file *f, struct err *err);

/* One bad file must not keep the others from the operator. But if the store or
 * the appliance has failed, all would be missed. */
static int
miss(struct getter *g, struct place at, const char *cause, struct err *err)
{
	struct backup_tree *b = &g->tree;

	if (at.depth == 0)
		return err_set(err, ERR_FAILED, "%s", cause);
	if (appliance_text(at.mem, b->vm.call->realpath(b->vm.g, "/")) ==
		NULL ||
	    backup_mount_check(&b->store, NULL) != 0)
		return backup_tree_fail(b, err);
	if (g->missed++ < NAMED_MAX)
		printf("missing: %s: %s\n", backup_tree_text(at.mem, at.path),
		    cause);
	return 0;
}

static int
write_failed(const struct getter *g, struct place at, struct err *err)
{
	const char *cause = strerror(errno);

	return err_set(err, ERR_FAILED, "cannot write to %s: %s, at %s", g->to,
	    cause, backup_tree_text(at.mem, at.path));
}

/* A name that does not suit this file system concerns only that entry. */
static int
create_failed(struct getter *g, struct place at, struct err *err)
{
	if (errno == EEXIST || errno == ENAMETOOLONG || errno == EINVAL)
		return miss(g, at, strerror(errno), err);
	return write_failed(g, at, err);
}

/* With an ACL, the group's bits are only its mask, and it may shut out users
 * whom the others' bits admit. */
static bool
may_have_acl(const struct getter *g, const char *path)
{
	const struct appliance *vm = &g->tree.vm;
	size_t n = 0;
	char *acl =
	    vm->call->lgetxattr(vm->g, path, "system.posix_acl_access", &n);
	int cause = acl == NULL ? vm->call->last_errno(vm->g) : 0;

	free(acl);
	return cause != ENODATA && cause != ENOTSUP;
}

/* Never a set-id bit, which would give the guest's owner rights here. A target
 * that cannot hold these details, such as FAT, still takes the data. */
static int
copy_details(const struct getter *g, struct place at, const struct tree_file *f,
    struct err *err)
{
	const struct timespec times[] = { { 0, UTIME_OMIT },
		{ f->stat.mtime_s, f->stat.mtime_ns } };
	mode_t mode =
	    ((mode_t)f->stat.mode & 0777) | (S_ISDIR(f->stat.mode) ? 0700 : 0);

	if (!S_ISLNK(f->stat.mode) && (mode & 077) != 0 &&
	    may_have_acl(g, at.path))
		mode &= 0700;
	if (geteuid() == 0 &&
	    fchownat(at.directory, f->name, (uid_t)f->stat.uid,
		(gid_t)f->stat.gid, AT_SYMLINK_NOFOLLOW) != 0)
		mode &= 0700;
	if (!S_ISLNK(f->stat.mode) &&
	    fchmodat(at.directory, f->name, mode, 0) != 0 && errno != EPERM &&
	    errno != ENOTSUP)
		return write_failed(g, at, err);
	utimensat(at.directory, f->name, times, AT_SYMLINK_NOFOLLOW);
	return 0;
}

/* 0, or 1 if the guest's file cannot be read. Zeros become holes. */
static int
copy_data(struct getter *g, struct place at, int fd, int64_t size,
    struct err *err)
{
	const struct appliance *vm = &g->tree.vm;

	for (int64_t offset = 0; offset < size;) {
		size_t n = 0;
		char *data = vm->call->pread(vm->g, at.path,
		    size - offset < PIECE ? (int)(size - offset) : PIECE,
		    offset, &n);
		bool written;

		if (data == NULL || n == 0) {
			free(data);
			return 1;
		}
		errno = ENOSPC;
		written = mem_is_zero(data, n) ||
		    pwrite(fd, data, n, offset) == (ssize_t)n;
		if (!written)
			write_failed(g, at, err);
		free(data);
		if (!written || spool_check_result(g->tree.t, g->to, err) != 0)
			return -1;
		offset += (int64_t)n;
		if (at.depth == 0)
			mover_progress(&g->shown_ms, offset, size);
	}
	return ftruncate(fd, size) == 0 ? 0 : write_failed(g, at, err);
}

static int
get_file(struct getter *g, struct place at, const struct tree_file *f,
    struct err *err)
{
	int fd = openat(at.directory, f->name,
	    O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	struct err why;
	int rc;

	if (fd < 0)
		return create_failed(g, at, err);
	rc = copy_data(g, at, fd, f->stat.size, err);
	if (close(fd) != 0 && rc == 0)
		rc = write_failed(g, at, err);
	if (rc > 0) {
		backup_tree_fail(&g->tree, &why);
		unlinkat(at.directory, f->name, 0);
		return miss(g, at, why.msg, err);
	}
	g->files++;
	g->bytes += f->stat.size;
	return rc != 0 ? -1 : copy_details(g, at, f, err);
}

static int
get_all(struct getter *g, struct place at, const struct tree_files *files,
    struct err *err)
{
	const char *directory = at.path;

	at.depth++;
	for (size_t i = 0; i < files->n; i++) {
		at.path = backup_tree_join(at.mem, directory, files->v[i].name);
		if (get_entry(g, at, &files->v[i], err) != 0)
			return -1;
	}
	return 0;
}

static int
get_directory(struct getter *g, struct place at, const struct tree_file *f,
    struct err *err)
{
	struct arena mem = { NULL };
	struct place inside = { -1, at.path, at.depth, &mem };
	struct tree_files files;
	struct err why;
	int rc;

	if (at.depth > DEPTH_MAX)
		return miss(g, at, "it is nested too deeply", err);
	if (backup_tree_list(&g->tree, &files, &mem, at.path, SIZE_MAX, &why) !=
	    0)
		rc = miss(g, at, why.msg, err);
	else if (mkdirat(at.directory, f->name, 0700) != 0 ||
	    (inside.directory = openat(at.directory, f->name,
		 O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)) < 0)
		rc = create_failed(g, at, err);
	else if ((rc = get_all(g, inside, &files, err)) == 0)
		rc = copy_details(g, at, f, err);
	spawn_close_fd(&inside.directory);
	arena_free(&mem);
	return rc;
}

static int
get_link(struct getter *g, struct place at, const struct tree_file *f,
    struct err *err)
{
	/* How ntfs-3g shows a deduplicated or system-compressed file. */
	if (strncmp(f->target, "unsupported reparse", 19) == 0)
		return miss(g, at, "NTFS keeps it in a special way", err);
	if (symlinkat(f->target, at.directory, f->name) != 0)
		return miss(g, at, strerror(errno), err);
	g->files++;
	return copy_details(g, at, f, err);
}

static int
get_entry(struct getter *g, struct place at, const struct tree_file *f,
    struct err *err)
{
	if (strchr(f->name, '/') != NULL || strcmp(f->name, ".") == 0 ||
	    strcmp(f->name, "..") == 0 || f->name[0] == '\0' ||
	    f->stat.mode == 0)
		return miss(g, at, "its directory entry cannot be read", err);
	if (S_ISREG(f->stat.mode))
		return get_file(g, at, f, err);
	if (S_ISDIR(f->stat.mode))
		return get_directory(g, at, f, err);
	if (S_ISLNK(f->stat.mode))
		return get_link(g, at, f, err);
	g->special++;
	return at.depth > 0 ? 0 :
			      miss(g, at, "it is no file or directory", err);
}

static int
get_into(struct getter *g, const char *stage, const char *name, struct err *err)
{
	struct place at = { .mem = &g->tree.t->mem };
	struct tree_file file;
	int rc;

	if (backup_tree_find(&g->tree, &file, &at.path, err) != 0)
		return -1;
	if (!g->tree.rooted)
		return err_set(err, ERR_FAILED,
		    "the backup has several file systems; name one that "
		    "backup ls shows");
	if (files_make_directories(g->to, err) != 0)
		return -1;
	if (mkdir(stage, 0700) != 0 ||
	    (at.directory = open(stage,
		 O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)) < 0)
		return files_fail("create", stage, err);
	file.name = name;
	rc = get_entry(g, at, &file, err);
	if (rc == 0)
		rc = backup_mount_check(&g->tree.store, err);
	if (rc == 0)
		backup_tree_check(&g->tree, &g->damage);
	if (rc == 0 && syncfs(at.directory) != 0)
		rc = files_fail("write to", g->to, err);
	close(at.directory);
	return rc;
}

static int
report(const struct getter *g, const char *shown, struct err *err)
{
	const struct conf *conf = g->tree.t->conf;
	uint32_t self = conf_self(conf);
	char size[UNITS_TEXT];

	if (g->damage.msg[0] != '\0')
		return err_set(err, ERR_FAILED, "%s has %zu files, but %s",
		    shown, g->files, g->damage.msg);
	if (g->missed > 0)
		return err_set(err, ERR_FAILED,
		    "%s is incomplete: it has %zu files, but lacks %zu files "
		    "or "
		    "directories, which the job's output names",
		    shown, g->files, g->missed);
	printf("wrote %s on %s: %zu file%s, %s", shown,
	    self != CONF_NO_HOST ? conf->hosts[self].name : "the admin machine",
	    g->files, words_plural(g->files),
	    units_text_kb(size, (g->bytes + 1023) / 1024));
	if (g->special > 0)
		printf("; left out: %zu devices, pipes or sockets", g->special);
	for (size_t i = 0;
	     strcmp(g->tree.inner, "/") == 0 && i < g->tree.nothers; i++)
		printf("%s %s", i == 0 ? "; not included:" : ",",
		    backup_tree_text(&g->tree.t->mem, g->tree.others[i].path));
	putchar('\n');
	return 0;
}

int
backups_step_get(struct taskrun *t, struct err *err)
{
	struct getter g = { .to = t->args.to };
	const char *stage = t->args.backup.stage, *name, *result, *shown;
	char path[GUESTPATH_MAX + 2];
	struct repository r;
	struct stat st;
	int rc;

	if (guestpath_read(path, t->args.path, err) != 0)
		return -1;
	name = guestpath_name(path);
	result = backup_tree_join(&t->mem, g.to, name);
	shown = backup_tree_text(&t->mem, result);
	if (lstat(result, &st) == 0)
		return err_set(err, ERR_FAILED, "%s exists already", shown);
	rc = preempt_open(&r, t, err);
	if (rc == 0) {
		rc =
		    backup_tree_open(&g.tree, &r, t->args.backup.id, path, err);
		if (rc == 0)
			rc = get_into(&g, stage, name, err);
		backup_tree_close(&g.tree);
		backup_mount_judge(&g.tree.store, t->args.backup.id);
		if (r.fault == BORG_DAMAGED)
			puts(PROGRESS_VERDICT " " BACKUPSTATE_DAMAGED);
	}
	repository_close(&r);
	if (rc != 0 ||
	    files_publish(backup_tree_join(&t->mem, stage, name), result, false,
		err) != 0 ||
	    files_sync(g.to, err) != 0)
		return -1;
	return report(&g, shown, err);
}

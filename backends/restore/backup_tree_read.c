/* Reads the directories of a mounted backup, and notices what a file system
 * would leave out in silence. */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/restore/backup_tree.h"
#include "core/base/guestpath.h"

const char *
backup_tree_join(struct arena *mem, const char *directory, const char *name)
{
	size_t size = strlen(directory) + strlen(name) + 2;
	char *path = arena_alloc(mem, size);

	snprintf(path, size, "%s/%s",
	    strcmp(directory, "/") == 0 ? "" : directory, name);
	return path;
}

const char *
backup_tree_text(struct arena *mem, const char *bytes)
{
	struct buf text = BUF_INIT(TOOL_OUTPUT_MAX);
	const char *copy;

	guestpath_put(&text, bytes);
	copy = arena_strdup(mem, text.len > 0 ? text.p : "");
	buf_free(&text);
	return copy;
}

int
backup_tree_fail(struct backup_tree *b, struct err *err)
{
	if (tool_check_cancel(err) != 0 ||
	    backup_mount_check(&b->store, err) != 0)
		return -1;
	return appliance_fail(&b->vm, err);
}

const char *
backup_tree_below(const char *path, const char *directory)
{
	size_t n = strlen(directory);

	if (strncmp(path, directory, n) != 0)
		return NULL;
	return path[n] == '\0' ? "/" : path[n] == '/' ? path + n : NULL;
}

/* Its mount point would pass for an empty directory. */
static int
check_mounted(const struct backup_tree *b, const char *path, struct err *err)
{
	for (const struct tree_mount *m = b->mounts; m < b->mounts + b->nmounts;
	     m++)
		if (m->failure != NULL &&
		    backup_tree_below(path, m->path) != NULL)
			return err_set(err, ERR_FAILED,
			    "%s is a mount point, and its files are elsewhere "
			    "or not in the backup: %s",
			    backup_tree_text(&b->t->mem, m->path), m->failure);
	return 0;
}

int
backup_tree_check(struct backup_tree *b, struct err *err)
{
	static const char *const signs[] = { "EXT4-fs error", "BTRFS error",
		"Metadata corruption", "Metadata CRC error" };
	const char *log =
	    appliance_text(&b->t->mem, b->vm.call->dmesg(b->vm.g));
	size_t before = b->kernel_errors;

	if (log == NULL)
		return backup_tree_fail(b, err);
	b->kernel_errors = 0;
	for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++)
		for (const char *s = log; (s = strstr(s, signs[i])) != NULL;
		     s++)
			b->kernel_errors++;
	if (b->kernel_errors == before)
		return 0;
	return err_set(err, ERR_FAILED,
	    "the guest's file system is damaged, so files may be missing; run "
	    "fsck on a copy from backup extract");
}

static bool
is_on_ntfs(const struct backup_tree *b, const char *path)
{
	const char *device = b->mounts[0].device;

	for (size_t i = 1; i < b->nmounts; i++)
		if (b->mounts[i].failure == NULL &&
		    backup_tree_below(path, b->mounts[i].path) != NULL)
			device = b->mounts[i].device;
	for (const char *const *pair = b->types; pair[0] != NULL; pair += 2)
		if (strcmp(pair[0], device) == 0)
			return strcmp(pair[1], "ntfs") == 0;
	return false;
}

/* ntfs-3g makes up a mode that lets all write. It shows a system file of 0
 * bytes as a pipe, one of 1 byte as a socket, and a junction below its own
 * mount point. */
static void
undo_ntfs(struct tree_file *f)
{
	if (S_ISFIFO(f->stat.mode))
		f->stat.mode = S_IFREG | 0600;
	else if (S_ISSOCK(f->stat.mode))
		f->stat.mode = 0;
	f->stat.mode &= S_ISREG(f->stat.mode) ? ~0177 : ~0077;
	if (backup_tree_below(f->target, "/sysroot") != NULL)
		f->target = backup_tree_below(f->target, "/sysroot");
}

static int
describe(struct backup_tree *b, struct tree_file *v, struct arena *mem,
    const char *directory, const char *const *names, struct err *err)
{
	struct appliance_stats *stats =
	    b->vm.call->lstatnslist(b->vm.g, directory, names);
	bool ntfs = is_on_ntfs(b, directory);
	int rc = 0;

	if (stats == NULL)
		return backup_tree_fail(b, err);
	for (size_t i = 0; rc == 0 && names[i] != NULL; i++) {
		v[i] = (struct tree_file){ .name = names[i], .target = "" };
		if (i < stats->n && stats->v[i].ino != -1)
			v[i].stat = stats->v[i];
		if (S_ISLNK(v[i].stat.mode))
			v[i].target = appliance_text(mem,
			    b->vm.call->readlink(b->vm.g,
				backup_tree_join(mem, directory, names[i])));
		if (v[i].target == NULL)
			rc = backup_tree_fail(b, err);
		else if (ntfs)
			undo_ntfs(&v[i]);
	}
	b->vm.call->free_statns_list(stats);
	return rc != 0 ? -1 : backup_mount_check(&b->store, err);
}

int
backup_tree_find(struct backup_tree *b, struct tree_file *file,
    const char **real, struct err *err)
{
	struct arena *mem = &b->t->mem;
	const char *slash;

	*file = (struct tree_file){ "", { .mode = S_IFDIR | 0755 }, "" };
	*real = "/";
	if (strcmp(b->inner, "/") == 0)
		return 0;
	if (check_mounted(b, b->inner, err) != 0)
		return -1;
	if (!b->rooted)
		return err_set(err, ERR_FAILED,
		    "the backup has several file systems; begin the path with "
		    "one that backup ls shows");
	*real = appliance_text(mem, b->vm.call->realpath(b->vm.g, b->inner));
	if (*real == NULL && backup_mount_check(&b->store, err) != 0)
		return -1;
	if (*real == NULL && b->vm.call->last_errno(b->vm.g) != ENOENT &&
	    b->vm.call->last_errno(b->vm.g) != ENOTDIR)
		return backup_tree_fail(b, err);
	if (*real == NULL)
		return err_set(err, ERR_FAILED, "the backup has no %s",
		    backup_tree_text(mem, b->inner));
	slash = strrchr(*real, '/');
	if (slash == NULL || slash[1] == '\0')
		return 0;
	return describe(b, file, mem,
	    arena_strndup(mem, *real, (size_t)(slash + 1 - *real)),
	    TOOL_ARGV(slash + 1), err);
}

/* A kernel skips what it cannot read of a directory, so the store is checked
 * even after a success. */
int
backup_tree_list(struct backup_tree *b, struct tree_files *out,
    struct arena *mem, const char *path, size_t most, struct err *err)
{
	const char **names;

	*out = (struct tree_files){ .v = NULL };
	if (!b->rooted)
		return 0;
	if (check_mounted(b, path, err) != 0)
		return -1;
	names = appliance_list(mem, b->vm.call->ls(b->vm.g, path));
	if (names == NULL)
		return backup_tree_fail(b, err);
	while (names[out->total] != NULL)
		out->total++;
	out->n = out->total < most ? out->total : most;
	out->v = arena_array(mem, out->n + 1, sizeof *out->v);
	names[out->n] = NULL;
	return describe(b, out->v, mem, path, names, err);
}

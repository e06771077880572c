/* Reads and writes a guest's files with libguestfs. Its daemon works in a
 * chroot, so links lead where they would in the guest. */
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/guestfs_driver.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"

static int
checked(struct guestfs *g, int result, struct err *err)
{
	return result < 0 ? appliance_fail(g->appliance, err) : result;
}

static int
has(struct guestfs *g, const char *path, struct err *err)
{
	struct appliance *a = g->appliance;
	int found = a->call->exists(a->g, path);

	return checked(g, found == 0 ? a->call->is_symlink(a->g, path) : found,
	    err);
}

/* 1, or 0 if the path leads nowhere. */
static int
download(struct guestfs *g, const char *path, const char *local, int64_t max,
    struct err *err)
{
	struct appliance *a = g->appliance;
	int found = checked(g, a->call->exists(a->g, path), err);
	int64_t bytes;

	if (found <= 0)
		return found;
	path = appliance_text(&g->run->mem, a->call->realpath(a->g, path));
	if (path == NULL)
		return appliance_fail(a, err);
	if (strcmp(path, "/dev/null") == 0)
		return 0;
	found = checked(g, a->call->is_file(a->g, path), err);
	if (found == 0)
		err_set(err, ERR_FAILED, "it is not a regular file");
	if (found <= 0)
		return -1;
	bytes = a->call->filesize(a->g, path);
	if (bytes > max)
		return err_set(err, ERR_FAILED, "it is too large");
	if (bytes < 0 || a->call->download(a->g, path, local) != 0)
		return appliance_fail(a, err);
	return 1;
}

static int
fetch(struct guestfs *g, const char *path, const char *local, struct err *err)
{
	int found = download(g, path, local, GUESTFS_FETCH_MAX, err);

	if (found == 0)
		err_set(err, ERR_FAILED, "it is not a regular file");
	return found > 0 ? 0 : -1;
}

static const char *
read_text(struct guestfs *g, const char *path, struct err *err)
{
	const char *local = taskrun_path(g->run, "guest-text", err);
	const char *result = NULL;
	struct buf text = BUF_INIT(GUESTFS_FILE_MAX);
	int found;

	if (local == NULL)
		return NULL;
	found = download(g, path, local, GUESTFS_FILE_MAX, err);
	if (found <= 0)
		return found == 0 ? "" : NULL;
	if (files_read(&text, local, err) == 0) {
		if (text.len > 0 && strlen(text.p) != text.len)
			err_set(err, ERR_FAILED, "it is not a text file");
		else
			result = arena_strdup(&g->run->mem,
			    text.len > 0 ? text.p : "");
	}
	buf_free(&text);
	unlink(local);
	return result;
}

static int
mode_of(struct guestfs *g, const char *path, struct err *err)
{
	struct appliance *a = g->appliance;
	const char *name = strrchr(path, '/') + 1;
	struct appliance_stats *list = a->call->lstatnslist(a->g,
	    arena_strndup(&g->run->mem, path, (size_t)(name - path)),
	    TOOL_ARGV(name));
	int mode = 0;

	if (list == NULL)
		return appliance_fail(a, err);
	if (list->n == 1 && S_ISREG((mode_t)list->v->mode))
		mode = (int)(list->v->mode & 0777);
	a->call->free_statns_list(list);
	return mode;
}

static const char **
names(struct guestfs *g, const char *path, struct err *err)
{
	struct appliance *a = g->appliance;
	int found = a->call->exists(a->g, path);
	const char **list = NULL;

	if (found == 0)
		return (const char **)arena_alloc(&g->run->mem, sizeof *list);
	if (found > 0)
		list = appliance_list(&g->run->mem, a->call->ls(a->g, path));
	if (list == NULL)
		appliance_fail(a, err);
	return list;
}

static int
remove_file(struct guestfs *g, const char *path, struct err *err)
{
	struct appliance *a = g->appliance;

	return checked(g, a->call->rm(a->g, path), err);
}

static int
make_directory(struct guestfs *g, const char *path, struct err *err)
{
	struct appliance *a = g->appliance;

	return checked(g, a->call->mkdir(a->g, path), err);
}

static int
put(struct guestfs *g, const char *path, const char *local, mode_t mode,
    struct err *err)
{
	struct appliance *a = g->appliance;

	if (a->call->upload(a->g, local, path) != 0)
		return appliance_fail(a, err);
	return checked(g, a->call->chmod(a->g, (int)mode, path), err);
}

/* ln runs outside the chroot, so it gets a directory without links. */
static int
make_link(struct guestfs *g, const char *path, const char *target,
    struct err *err)
{
	struct appliance *a = g->appliance;
	const char *name = strrchr(path, '/') + 1;
	const char *parent =
	    arena_strndup(&g->run->mem, path, (size_t)(name - path));

	parent = appliance_text(&g->run->mem, a->call->realpath(a->g, parent));
	if (parent == NULL)
		return appliance_fail(a, err);
	return checked(g,
	    a->call->ln_s(a->g, target,
		taskrun_text(g->run, "%s/%s", parent, name)),
	    err);
}

const struct guestfs_driver guestfs_lib = {
	.has = has,
	.read = read_text,
	.mode = mode_of,
	.fetch = fetch,
	.names = names,
	.remove = remove_file,
	.mkdir = make_directory,
	.put = put,
	.link = make_link,
};

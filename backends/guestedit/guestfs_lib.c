/* Reads and writes a guest's files with libguestfs. Its daemon works in a
 * chroot, so links lead where they would in the guest. */
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/guestfs_driver.h"
#include "backends/step/files.h"

static int
checked(struct guestfs *g, int result, struct err *err)
{
	return result < 0 ? appliance_fail(g->appliance, err) : result;
}

static enum guestfs_kind
kind_of(mode_t mode)
{
	if (S_ISREG(mode))
		return GUESTFS_FILE;
	if (S_ISDIR(mode))
		return GUESTFS_DIRECTORY;
	return S_ISLNK(mode) ? GUESTFS_LINK : GUESTFS_SPECIAL;
}

static bool
leads_nowhere(int error)
{
	return error == ENOENT || error == ENOTDIR || error == ELOOP;
}

static int
look(struct guestfs *g, const char *path, struct guestfs_node *out,
    struct err *err)
{
	struct appliance *a = g->appliance;
	struct appliance_stat *st = a->call->lstatns(a->g, path);

	if (st == NULL && leads_nowhere(a->call->last_errno(a->g)))
		return 0;
	if (st == NULL)
		return appliance_fail(a, err);
	out->kind = kind_of((mode_t)st->mode);
	out->mode = (int)(st->mode & 0777);
	out->bytes = st->size;
	a->call->free_statns(st);
	if (out->kind != GUESTFS_LINK)
		return 0;
	out->target =
	    appliance_text(&g->run->mem, a->call->readlink(a->g, path));
	return out->target != NULL ? 0 : appliance_fail(a, err);
}

static int
fetch(struct guestfs *g, const char *path, const char *local, struct err *err)
{
	struct appliance *a = g->appliance;

	return checked(g, a->call->download(a->g, path, local), err);
}

static const char *
read_text(struct guestfs *g, const char *path, struct err *err)
{
	const char *local = taskrun_path(g->run, "guest-text", err);
	const char *result = NULL;
	struct buf text = BUF_INIT(GUESTFS_FILE_MAX);

	if (local == NULL)
		return NULL;
	if (fetch(g, path, local, err) == 0 &&
	    files_read(&text, local, err) == 0)
		result = arena_strdup(&g->run->mem, text.len > 0 ? text.p : "");
	buf_free(&text);
	unlink(local);
	return result;
}

static const char **
names(struct guestfs *g, const char *path, struct err *err)
{
	struct appliance *a = g->appliance;
	const char **list =
	    appliance_list(&g->run->mem, a->call->ls(a->g, path));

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
	.look = look,
	.read = read_text,
	.fetch = fetch,
	.names = names,
	.remove = remove_file,
	.mkdir = make_directory,
	.put = put,
	.link = make_link,
};

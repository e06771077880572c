/* A guest's files, by debugfs where one ext file system has all that is needed,
 * because that takes milliseconds, and else by libguestfs. Every write is read
 * back. */
#include "backends/guestedit/guestfs.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/guestfs_driver.h"
#include "backends/guestedit/guestmount.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/str.h"

enum { LINKS_MAX = 8, PATH_BYTES = 1024, RUN_STALL_MS = 60 * 60 * 1000 };

int
guestfs_use_appliance(struct guestfs *g, struct err *err)
{
	if (g->appliance != NULL)
		return 0;
	g->appliance = arena_alloc(&g->run->mem, sizeof *g->appliance);
	g->driver = &guestfs_lib;
	if (appliance_open(g->appliance, g->run, err) != 0 ||
	    appliance_add_file(g->appliance, g->image, "raw",
		(g->flags & GUESTFS_READ_ONLY) != 0, err) != 0 ||
	    appliance_launch(g->appliance, err) != 0) {
		g->foreign = true;
		return -1;
	}
	return guestmount_all(g, err);
}

int
guestfs_open(struct guestfs *g, struct taskrun *t, const char *image, int flags,
    struct err *err)
{
	const char *needs;
	int found;

	*g = (struct guestfs){ .run = t, .image = image, .flags = flags };
	if (guestdisk_read(&g->disk, t, image, err) != 0)
		return -1;
	found = guestfs_ext_open(g, err);
	if (found < 0)
		return -1;
	needs = found ? guestmount_separate(g, err) :
			guestdisk_other_storage(&g->disk);
	if (needs == NULL)
		return -1;
	if (*needs == '\0' ? !found : (flags & GUESTFS_QUICK) != 0)
		return guestmount_no_root(g, err);
	if (*needs == '\0')
		return flags & GUESTFS_READ_ONLY ? 0 :
						   guestfs_ext_check(g, err);
	if (guestfs_use_appliance(g, err) != 0)
		return err_prefix(err, "the disk has %s", needs);
	return 0;
}

int
guestfs_close(struct guestfs *g, struct err *err)
{
	struct appliance *a = g->appliance;

	if (a == NULL ||
	    (a->call->umount_all(a->g) == 0 && a->call->shutdown(a->g) == 0))
		return 0;
	appliance_fail(a, err);
	return err_prefix(err, "cannot save the changes to the guest");
}

void
guestfs_free(struct guestfs *g)
{
	if (g->appliance != NULL)
		appliance_close(g->appliance);
	g->appliance = NULL;
	x_free((void *)g->changed);
	g->changed = NULL;
	g->nchanged = 0;
}

static bool
has_control(const char *text)
{
	while (*text != '\0' && !iscntrl((unsigned char)*text))
		text++;
	return *text != '\0';
}

/* Parts of a path may come from the guest, and debugfs reads lines. */
static int
check_path(const char *path, struct err *err)
{
	if (*path != '/' || strlen(path) > PATH_BYTES || has_control(path))
		return err_set(err, ERR_FAILED, "invalid path in the guest");
	return 0;
}

static int
fail(const char *action, const char *path, struct err *err)
{
	if (check_path(path, err) != 0)
		return -1;
	return err_prefix(err, "cannot %s %s in the guest", action, path);
}

static int
look(struct guestfs *g, const char *path, struct guestfs_node *node,
    struct err *err)
{
	*node = (struct guestfs_node){ .kind = GUESTFS_ABSENT };
	if (check_path(path, err) != 0)
		return -1;
	return g->driver->look(g, path, node, err);
}

/* As look, for what a link leads to. Changes the path to that. A link to
 * /dev/null masks a file. */
static int
follow(struct guestfs *g, const char **path, struct guestfs_node *node,
    struct err *err)
{
	for (int i = 0; i <= LINKS_MAX && strcmp(*path, "/dev/null") != 0;
	     i++) {
		if (look(g, *path, node, err) != 0)
			return -1;
		if (node->kind != GUESTFS_LINK)
			return 0;
		if (*node->target == '/')
			*path = node->target;
		else
			*path = taskrun_text(g->run, "%.*s/%s",
			    (int)(strrchr(*path, '/') - *path), *path,
			    node->target);
	}
	*node = (struct guestfs_node){ .kind = GUESTFS_ABSENT };
	return 0;
}

static int
check_file(const struct guestfs_node *node, int64_t max, struct err *err)
{
	if (node->kind != GUESTFS_FILE)
		return err_set(err, ERR_FAILED, "it is not a regular file");
	if (node->bytes < 0 || node->bytes > max)
		return err_set(err, ERR_FAILED, "it is too large");
	return 0;
}

static const char *
read_text(struct guestfs *g, const char *path, struct err *err)
{
	struct guestfs_node node;
	const char *text;

	if (follow(g, &path, &node, err) != 0)
		return NULL;
	if (node.kind == GUESTFS_ABSENT)
		return "";
	if (check_file(&node, GUESTFS_FILE_MAX, err) != 0)
		return NULL;
	text = g->driver->read(g, path, err);
	if (text == NULL || (int64_t)strlen(text) == node.bytes)
		return text;
	err_set(err, ERR_FAILED, "it is not a text file");
	return NULL;
}

int
guestfs_has(struct guestfs *g, const char *path, struct err *err)
{
	struct guestfs_node node;

	if (look(g, path, &node, err) != 0)
		return fail("read", path, err);
	return node.kind != GUESTFS_ABSENT;
}

const char *
guestfs_first(struct guestfs *g, const char *const *paths, struct err *err)
{
	for (; *paths != NULL; paths++) {
		int found = guestfs_has(g, *paths, err);

		if (found != 0)
			return found > 0 ? arena_strdup(&g->run->mem, *paths) :
					   NULL;
	}
	return "";
}

const char *
guestfs_read(struct guestfs *g, const char *path, struct err *err)
{
	const char *text = read_text(g, path, err);

	if (text == NULL)
		fail("read", path, err);
	return text;
}

int
guestfs_fetch(struct guestfs *g, const char *path, const char *local,
    struct err *err)
{
	const char *file = path;
	struct guestfs_node node;

	if (follow(g, &file, &node, err) != 0 ||
	    check_file(&node, GUESTFS_FETCH_MAX, err) != 0 ||
	    g->driver->fetch(g, file, local, err) != 0)
		return fail("read", path, err);
	return 0;
}

int
guestfs_mode(struct guestfs *g, const char *path, struct err *err)
{
	struct guestfs_node node;

	if (look(g, path, &node, err) != 0)
		return fail("read", path, err);
	return node.kind == GUESTFS_FILE && node.mode != 0 ? node.mode : 0644;
}

static const char **
list(struct guestfs *g, const char *path, struct err *err)
{
	struct guestfs_node node;

	if (follow(g, &path, &node, err) != 0)
		return NULL;
	if (node.kind != GUESTFS_DIRECTORY)
		return (const char **)arena_alloc(&g->run->mem,
		    sizeof(const char *));
	return g->driver->names(g, path, err);
}

const char *const *
guestfs_names(struct guestfs *g, const char *path, struct err *err)
{
	const char **names = list(g, path, err);
	size_t n = 0;

	if (names == NULL) {
		fail("list", path, err);
		return NULL;
	}
	for (const char **name = names; *name != NULL; name++)
		if (strcmp(*name, ".") != 0 && strcmp(*name, "..") != 0 &&
		    **name != '\0' && !has_control(*name))
			names[n++] = *name;
	names[n] = NULL;
	qsort((void *)names, n, sizeof *names, str_compare);
	return names;
}

int
guestfs_remove(struct guestfs *g, const char *path, struct err *err)
{
	int found = guestfs_has(g, path, err);

	if (found <= 0)
		return found;
	return g->driver->remove(g, path, err) == 0 ? 0 :
						      fail("remove", path, err);
}

void
guestfs_note_change(struct guestfs *g, const char *path)
{
	g->changed = (const char **)x_reallocarray((void *)g->changed,
	    g->nchanged + 1, sizeof *g->changed);
	g->changed[g->nchanged++] = arena_strdup(&g->run->mem, path);
}

static int
need_directory(struct guestfs *g, const char *path, struct err *err)
{
	const char *target = path;
	struct guestfs_node node;

	if (follow(g, &target, &node, err) != 0)
		return -1;
	if (node.kind == GUESTFS_DIRECTORY)
		return 0;
	if (node.kind != GUESTFS_ABSENT || target != path)
		return err_set(err, ERR_FAILED, "%s is not a directory", path);
	guestfs_note_change(g, path);
	return g->driver->mkdir(g, path, err);
}

/* Afterwards the path is absent, and its directory is there. */
static int
make_way(struct guestfs *g, const char *path, struct err *err)
{
	struct guestfs_node node;

	guestfs_note_change(g, path);
	if (look(g, path, &node, err) != 0)
		return -1;
	if (node.kind != GUESTFS_ABSENT)
		return g->driver->remove(g, path, err);
	for (const char *end = strchr(path + 1, '/'); end != NULL;
	     end = strchr(end + 1, '/')) {
		const char *parent =
		    arena_strndup(&g->run->mem, path, (size_t)(end - path));

		if (need_directory(g, parent, err) != 0)
			return -1;
	}
	return 0;
}

int
guestfs_write(struct guestfs *g, const char *path, const char *text,
    mode_t mode, struct err *err)
{
	const char *local = taskrun_path(g->run, "guest-file", err);
	const char *written = NULL;

	if (local == NULL || check_path(path, err) != 0 ||
	    files_write(local, text, strlen(text), err) != 0)
		return -1;
	if (make_way(g, path, err) == 0 &&
	    g->driver->put(g, path, local, mode, err) == 0)
		written = read_text(g, path, err);
	unlink(local);
	if (written != NULL && strcmp(written, text) == 0)
		return 0;
	if (written != NULL)
		err_set(err, ERR_FAILED, "it reads back differently");
	return fail("write", path, err);
}

int
guestfs_link(struct guestfs *g, const char *path, const char *target,
    struct err *err)
{
	if (check_path(path, err) != 0 ||
	    check_path(taskrun_text(g->run, "/%s", target), err) != 0)
		return -1;
	if (make_way(g, path, err) != 0 ||
	    g->driver->link(g, path, target, err) != 0)
		return fail("write", path, err);
	return 0;
}

int
guestfs_run(struct guestfs *g, const char *const *argv, struct err *err)
{
	struct appliance *a;

	if (guestfs_use_appliance(g, err) != 0)
		return -1;
	a = g->appliance;
	a->stall_ms = RUN_STALL_MS;
	if (appliance_text(&g->run->mem, a->call->command(a->g, argv)) == NULL)
		return appliance_fail(a, err);
	return 0;
}

/* Reads and writes a guest's files with debugfs. That mounts nothing, and no
 * link in the guest leads out of its image. debugfs exits with 0 after an
 * error, so its standard error decides. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/guestedit/guestfs_driver.h"
#include "backends/guestedit/guestmount.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/str.h"

enum {
	CHECK_STALL_MS = 6 * 60 * 60 * 1000,
	FSCK_REPAIRED = 1,
};

int
guestfs_is_bare(const char *image, struct err *err)
{
	struct taskrun t = { 0 };
	struct guestdisk d;
	int rc = guestdisk_read(&d, &t, image, err);

	if (rc == 0)
		rc = !d.partitioned && guestdisk_is_ext(d.parts[0].content);
	arena_free(&t.mem);
	return rc;
}

static int
check(const char *device, struct err *err)
{
	int status;

	if (tool_need("e2fsck", "e2fsprogs", err) != 0)
		return -1;
	status = tool_status(TOOL_ARGV("e2fsck", "-fp", device), NULL,
	    CHECK_STALL_MS, err);
	if (status > FSCK_REPAIRED)
		return err_set(err, ERR_FAILED,
		    "the guest's file system is damaged");
	return status < 0 ? -1 : 0;
}

int
guestfs_grow(const char *image, int64_t bytes, struct err *err)
{
	if (truncate(image, bytes) != 0)
		return files_fail("grow", image, err);
	if (check(image, err) != 0)
		return -1;
	if (tool_run(TOOL_ARGV("env", "RESIZE2FS_FORCE_LAZY_ITABLE_INIT=1",
			 "resize2fs", image),
		NULL, NULL, CHECK_STALL_MS, err) != 0)
		return err_prefix(err, "cannot grow the guest's file system");
	return 0;
}

/* One word of a debugfs command. */
static const char *
quote(struct guestfs *g, const char *word)
{
	char *text = arena_alloc(&g->run->mem, 2 * strlen(word) + 3),
	     *to = text;

	*to++ = '"';
	for (; *word != '\0'; word++) {
		if (word[0] == '/' &&
		    word[1] == '/') /* it finds no such path */
			continue;
		if (*word == '"')
			*to++ = '"';
		*to++ = *word;
	}
	*to = '"';
	return text;
}

/* What debugfs printed on its standard error after its version. */
static const char *
complaint(const struct tool *tool)
{
	const char *text = tool->errors.len > 0 ? tool->errors.p : "";

	if (strncmp(text, "debugfs ", 8) == 0)
		text += strcspn(text, "\n");
	return text + strspn(text, "\n");
}

static bool
leads_nowhere(const char *cause)
{
	return strstr(cause, ": File not found by ext2_lookup") != NULL ||
	    strstr(cause, ": Ext2 inode is not a directory") != NULL ||
	    strstr(cause, ": Too many symbolic links") != NULL;
}

/* Runs debugfs. Returns 1 and its output, 0 if it found no such file, or -1. */
static int
debugfs(struct guestfs *g, const char *const *argv, const char *input,
    const char **output, struct err *err)
{
	struct tool tool;
	struct buf out = BUF_INIT(GUESTFS_FILE_MAX);
	const char *cause;
	int rc = -1;

	*output = "";
	if (tool_start(&tool, "debugfs", argv, SPAWN_PIPES, err) != 0 ||
	    tool_talk(&tool, input, &out, err) != 0)
		goto out;
	cause = complaint(&tool);
	if (*cause != '\0') {
		err_set(err, ERR_FAILED, "debugfs: %.*s",
		    (int)strcspn(cause, "\n"), cause);
		if (leads_nowhere(cause))
			rc = 0;
	} else {
		*output = arena_strdup(&g->run->mem, out.len > 0 ? out.p : "");
		rc = 1;
	}
out:
	tool_free(&tool);
	buf_free(&out);
	return rc;
}

/* A command that only reads; returns as debugfs does. It ignores checksums:
 * until the journal is replayed, those of a running VM's snapshot may be wrong.
 */
static int
query(struct guestfs *g, const char *command, const char *path,
    const char **output, struct err *err)
{
	const char *line =
	    taskrun_text(g->run, "%s %s", command, quote(g, path));

	return debugfs(g, TOOL_ARGV("debugfs", "-n", "-R", line, g->device),
	    NULL, output, err);
}

/* ls prints lines of "/INODE/MODE/UID/GID/NAME/SIZE/". Inode 0 is a gap. */
static const char **
names(struct guestfs *g, const char *path, struct err *err)
{
	const char *lines, **found;
	size_t n = 0;
	char *rest;

	if (query(g, "ls -p", path, &lines, err) < 0)
		return NULL;
	found = (const char **)arena_array(&g->run->mem, strlen(lines) / 2 + 1,
	    sizeof *found);
	for (char *line =
		 strtok_r(arena_strdup(&g->run->mem, lines), "\n", &rest);
	     line != NULL; line = strtok_r(NULL, "\n", &rest)) {
		int start = 0, end = 0;

		sscanf(line, "/%*[1-9]%n", &start);
		if (start > 0)
			sscanf(line,
			    "/%*[0-9]/%*[0-9]/%*[-0-9]/%*[-0-9]/%n%*[^/]%n",
			    &start, &end);
		if (end > 0 && line[end] == '/') {
			line[end] = '\0';
			found[n++] = line + start;
		}
	}
	return found;
}

static void
select_part(struct guestfs *g, const struct guestdisk_part *p)
{
	g->device = taskrun_text(g->run, "%s?offset=%lld", g->image,
	    (long long)p->start * GUESTDISK_SECTOR);
	g->part = p;
	g->root_type = g->boot_type = p->content;
}

int
guestfs_ext_open(struct guestfs *g, struct err *err)
{
	const struct guestdisk_part *fallback = NULL;

	g->driver = &guestfs_ext;
	for (size_t i = 0; i < g->disk.nparts; i++) {
		const struct guestdisk_part *p = &g->disk.parts[i];

		if (!guestdisk_is_ext(p->content))
			continue;
		if (tool_need("debugfs", "e2fsprogs", err) != 0)
			return -1;
		select_part(g, p);
		if (guestmount_is_root(g))
			return 1;
		if (fallback == NULL && guestfs_has(g, "/etc", NULL) == 1)
			fallback = p;
	}
	g->part = NULL;
	/* A better one may be where debugfs cannot look. */
	if (fallback == NULL || guestdisk_has_volumes(&g->disk) ||
	    *guestdisk_other_storage(&g->disk) != '\0')
		return tool_check_cancel(err);
	select_part(g, fallback);
	return 1;
}

int
guestfs_ext_check(struct guestfs *g, struct err *err)
{
	return check(g->device, err);
}

/* `inode` is the output of stat, where these fields come before any guest text.
 */
static const char *
field(const char *inode, const char *label)
{
	const char *at = strstr(inode, label);

	return at != NULL ? at + strlen(label) : "";
}

static enum guestfs_kind
kind_of(const char *type)
{
	if (str_begins(type, "regular"))
		return GUESTFS_FILE;
	if (str_begins(type, "directory"))
		return GUESTFS_DIRECTORY;
	return str_begins(type, "symlink") ? GUESTFS_LINK : GUESTFS_SPECIAL;
}

static const char *
read_text(struct guestfs *g, const char *path, struct err *err)
{
	const char *text;

	return query(g, "cat", path, &text, err) == 1 ? text : NULL;
}

/* A short link is in the inode itself. */
static const char *
read_link(struct guestfs *g, const char *path, const char *inode,
    struct err *err)
{
	const char *to = field(inode, "Fast link dest: \"");
	const char *end = strrchr(to, '"');

	if (end == NULL)
		return read_text(g, path, err);
	return arena_strndup(&g->run->mem, to, (size_t)(end - to));
}

static int
look(struct guestfs *g, const char *path, struct guestfs_node *out,
    struct err *err)
{
	const char *inode;
	int found = query(g, "stat", path, &inode, err);

	if (found <= 0)
		return found;
	out->kind = kind_of(field(inode, "Type: "));
	out->mode = (int)(strtol(field(inode, "Mode: "), NULL, 8) & 0777);
	out->bytes = strtoll(field(inode, "Size: "), NULL, 10);
	if (out->kind != GUESTFS_LINK)
		return 0;
	out->target = read_link(g, path, inode, err);
	return out->target != NULL ? 0 : -1;
}

static int
fetch(struct guestfs *g, const char *path, const char *local, struct err *err)
{
	const char *line = taskrun_text(g->run, "dump %s", quote(g, path));
	const char *echo;

	return query(g, line, local, &echo, err) == 1 ? 0 : -1;
}

static int
change(struct guestfs *g, const char *commands, struct err *err)
{
	const char *echo;
	int rc = debugfs(g, TOOL_ARGV("debugfs", "-w", "-f", "-", g->device),
	    commands, &echo, err);

	return rc == 1 ? 0 : -1;
}

/* The command that enters the path's directory. Unlike the commands that change
 * files, it follows a link. */
static const char *
enter(struct guestfs *g, const char *path)
{
	size_t n = (size_t)(strrchr(path, '/') + 1 - path);

	return taskrun_text(g->run, "cd %s\n",
	    quote(g, arena_strndup(&g->run->mem, path, n)));
}

static const char *
name_of(struct guestfs *g, const char *path)
{
	return quote(g, strrchr(path, '/') + 1);
}

static int
remove_file(struct guestfs *g, const char *path, struct err *err)
{
	/* Without "./", a name such as <2> would mean an inode. */
	const char *name = taskrun_text(g->run, ".%s", strrchr(path, '/'));

	return change(g,
	    taskrun_text(g->run, "%srm %s\n", enter(g, path), quote(g, name)),
	    err);
}

static int
make_directory(struct guestfs *g, const char *path, struct err *err)
{
	return change(g,
	    taskrun_text(g->run, "%smkdir %s\n", enter(g, path),
		name_of(g, path)),
	    err);
}

static int
put(struct guestfs *g, const char *path, const char *local, mode_t mode,
    struct err *err)
{
	if (chmod(local, mode) != 0) /* debugfs copies the mode */
		return files_fail("write", local, err);
	return change(g,
	    taskrun_text(g->run, "%swrite %s %s\n", enter(g, path),
		quote(g, local), name_of(g, path)),
	    err);
}

static int
make_link(struct guestfs *g, const char *path, const char *target,
    struct err *err)
{
	return change(g,
	    taskrun_text(g->run, "%ssymlink %s %s\n", enter(g, path),
		name_of(g, path), quote(g, target)),
	    err);
}

const struct guestfs_driver guestfs_ext = {
	.look = look,
	.read = read_text,
	.fetch = fetch,
	.names = names,
	.remove = remove_file,
	.mkdir = make_directory,
	.put = put,
	.link = make_link,
};

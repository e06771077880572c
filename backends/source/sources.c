/* A plan needs facts from inside a source, so the look before the plan unpacks
 * it. The disks wait in STATE/sources/HASH until the task takes them. Such an
 * entry counts only if it has its facts, which are written last, and the files
 * in its stamps are unchanged. Whoever uses or removes it holds its lock.
 * Each user has separate entries, because the unpacked disks are private. */
#include "backends/source/sources.h"

#include <glob.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utime.h>

#include "backends/guestedit/guestlook.h"
#include "backends/os/clock.h"
#include "backends/source/bundle.h"
#include "backends/source/children.h"
#include "backends/source/companions.h"
#include "backends/source/rootfs.h"
#include "backends/source/spool.h"
#include "backends/source/unpack.h"
#include "backends/step/digest.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"
#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/create/create.h"

enum { KEEP_S = 2 * 60 * 60, TEXT_MAX = 1 << 20, FIELDS = 10 };

struct entry {
	const char *file, *real, *directory;
	int lock;
	struct sourceinfo info;
};

static bool
is_url(const char *source)
{
	return str_begins(source, "http://") || str_begins(source, "https://");
}

static bool
is_stream(const char *source)
{
	return str_begins(source, "ssh://") ||
	    str_begins(source, "debootstrap:");
}

static int
pack_stream(struct taskrun *t, const char *source, const char *image,
    struct err *err)
{
	return str_begins(source, "ssh://") ?
	    rootfs_from_machine(t, image, source, err) :
	    rootfs_from_debian(t, image, strchr(source, ':') + 1, err);
}

/* The file or block device that a source stands for; NULL and why. A new
 * snapshot leaves its parent unchanged, so no entry can remember that check. */
static const char *
real_path(struct taskrun *t, const char *source, struct err *err)
{
	const char *file = companions_main_file(t, source, err);
	char real[PATH_MAX];
	struct stat st;

	if (file == NULL)
		return NULL;
	if (access(file, R_OK) != 0 || stat(file, &st) != 0 ||
	    realpath(file, real) == NULL)
		files_fail("read", file, err);
	else if (!S_ISREG(st.st_mode) && !S_ISBLK(st.st_mode))
		err_set(err, ERR_FAILED,
		    "cannot read %s: it is not a regular file", file);
	else if (children_check_source(t, real, err) != 0)
		err_prefix(err, "%.150s", source);
	else
		return arena_strdup(&t->mem, real);
	return NULL;
}

/* Another process may remove the entry while this one waits for its lock. */
static int
open_entry(struct entry *e, struct taskrun *t, const char *file,
    struct err *err)
{
	const char *real = real_path(t, file, err), *key;
	struct stat held, named;

	*e = (struct entry){ .file = file, .real = real, .lock = -1 };
	if (real == NULL)
		return -1;
	key = taskrun_text(t, "%lu %s", (unsigned long)geteuid(), real);
	e->directory = taskrun_text(t, "%s/sources/%016" PRIx64, t->state,
	    hash_more(HASH_START, key, strlen(key)));
	for (;;) {
		if (files_make_directories(e->directory, err) != 0 ||
		    (e->lock = files_lock(e->directory, true, err)) < 0)
			return -1;
		if (fstat(e->lock, &held) == 0 &&
		    stat(e->directory, &named) == 0 &&
		    held.st_ino == named.st_ino)
			return 0;
		spawn_close_fd(&e->lock);
	}
}

static size_t
count_disks(const struct entry *e, struct taskrun *t)
{
	size_t n = 0;

	for (size_t i = 0; i < e->info.ndisks; i++)
		n += access(unpack_disk(t, e->directory, i), F_OK) == 0;
	return n;
}

static void
close_entry(struct entry *e, struct taskrun *t)
{
	if (e->lock < 0)
		return;
	if (count_disks(e, t) == 0)
		files_remove_tree(e->directory, NULL);
	else
		utime(e->directory, NULL);
	spawn_close_fd(&e->lock);
}

/* "" if it cannot be read. */
static char *
read_part(const struct entry *e, struct taskrun *t, const char *name)
{
	struct buf b = BUF_INIT(TEXT_MAX);
	char *text;
	int rc;

	rc = files_read(&b, taskrun_text(t, "%s/%s", e->directory, name), NULL);
	text = arena_strdup(&t->mem, rc == 0 && b.len > 0 ? b.p : "");
	buf_free(&b);
	return text;
}

/* Whether the entry counts; its facts are then in e->info. */
static bool
recall(struct entry *e, struct taskrun *t)
{
	char *rest;

	if (!bundle_is_unchanged(t, read_part(e, t, "stamps")))
		return false;
	for (char *s = strtok_r(read_part(e, t, "facts"), "\n", &rest);
	     s != NULL; s = strtok_r(NULL, "\n", &rest)) {
		const char *f[FIELDS];

		for (size_t i = 0; i < FIELDS; i++) {
			f[i] = s;
			s += strcspn(s, "\t");
			if (*s != '\0')
				*s++ = '\0';
		}
		sourceinfo_take(&e->info, f[1], f + 2);
	}
	return e->info.ndisks > 0;
}

static int
empty(const struct entry *e, struct taskrun *t, struct err *err)
{
	static const char *const parts[] = { "facts", "stamps", "scratch" };
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < sizeof parts / sizeof *parts; i++)
		rc = files_remove_tree(taskrun_text(t, "%s/%s", e->directory,
					   parts[i]),
		    err);
	for (size_t i = 0; rc == 0 && i < SOURCE_DISKS; i++)
		rc = files_remove_tree(unpack_disk(t, e->directory, i), err);
	return rc;
}

/* A link leads to the source, which may be on a read-only medium. */
static int
sync_disks(const struct entry *e, struct taskrun *t, struct err *err)
{
	for (size_t i = 0; i < e->info.ndisks; i++) {
		const char *disk = unpack_disk(t, e->directory, i);
		struct stat st;

		if (lstat(disk, &st) == 0 && S_ISREG(st.st_mode) &&
		    files_sync(disk, err) != 0)
			return -1;
	}
	return 0;
}

static int
fill(struct entry *e, struct taskrun *t, struct err *err)
{
	struct buf stamps, facts;
	int rc = empty(e, t, err);

	buf_init(&stamps, TEXT_MAX);
	buf_init(&facts, TEXT_MAX);
	if (rc == 0 &&
	    unpack_file(&e->info, &stamps, t, e->real, e->directory, err) != 0)
		rc = err_prefix(err, "%.200s", e->file);
	sourceinfo_put(&facts, &e->info);
	if (rc == 0 && (stamps.overflowed || facts.overflowed))
		rc = err_set(err, ERR_FAILED,
		    "the description of %.200s is too long", e->file);
	if (rc == 0)
		rc = sync_disks(e, t, err);
	if (rc == 0)
		rc = files_write(taskrun_text(t, "%s/stamps", e->directory),
		    stamps.p, stamps.len, err);
	if (rc == 0)
		rc = files_write(taskrun_text(t, "%s/facts", e->directory),
		    facts.p, facts.len, err);
	if (rc != 0)
		e->info.ndisks = 0;
	buf_free(&stamps);
	buf_free(&facts);
	return rc;
}

int
sources_take(struct taskrun *t, const char *source, size_t index,
    const char *image, struct err *err)
{
	struct entry e;
	int rc;

	if (is_stream(source))
		return pack_stream(t, source, image, err);
	rc = open_entry(&e, t, source, err);
	/* A later disk must be of the same moment as the first. */
	if (rc == 0 && index > 0)
		rc = bundle_check_unwritten(t, read_part(&e, t, "stamps"), err);
	if (rc == 0 &&
	    (!recall(&e, t) ||
		access(unpack_disk(t, e.directory, index), F_OK) != 0))
		rc = fill(&e, t, err);
	if (rc == 0 && unpack_take(t, e.directory, index, image, err) != 0)
		rc = err_prefix(err, "%.200s", source);
	close_entry(&e, t);
	return rc;
}

static int
look_inside(struct sourceinfo *info, struct taskrun *t, const char *disk,
    struct err *err)
{
	struct guestlook look;

	if (guestlook_disk(&look, t, disk, err) != 0)
		return -1;
	info->type = look.type;
	info->types = look.types;
	info->why = look.reason;
	info->system = look.system;
	info->unbootable = look.unbootable;
	info->only_uefi = look.only_uefi;
	info->lacks_driver = look.lacks_driver;
	info->uneditable = look.uneditable;
	info->cloud_init = look.cloud_init;
	info->fresh = look.fresh;
	info->needs_guestfs = look.needs_guestfs;
	info->needs_loader = look.needs_loader;
	info->needs_grub = look.needs_grub;
	return 0;
}

/* The files beside a disk change without it, so no entry remembers this. */
static void
note_suspension(struct sourceinfo *info, struct taskrun *t, const char *real)
{
	if (children_is_source_suspended(t, real))
		sourceinfo_add_note(info, CREATE_SUSPENDED);
}

static int
look_at_file(struct sourceinfo *info, struct taskrun *t, const char *file,
    struct err *err)
{
	const char *home = str_begins(file, "~/") ? getenv("HOME") : NULL;
	struct entry e;
	int rc = open_entry(&e, t,
	    home != NULL ? taskrun_text(t, "%s%s", home, file + 1) : file, err);

	if (rc == 0 && (!recall(&e, t) || count_disks(&e, t) < e.info.ndisks))
		rc = fill(&e, t, err);
	*info = e.info;
	if (rc == 0)
		note_suspension(info, t, e.real);
	if (rc == 0)
		rc = look_inside(info, t, unpack_disk(t, e.directory, 0), err);
	close_entry(&e, t);
	return rc;
}

static int
look(struct sourceinfo *info, struct taskrun *t, const char *source,
    struct err *err)
{
	if (is_url(source))
		return err_set(err, ERR_FAILED,
		    "only template add takes a URL; download the file first");
	if (!is_stream(source))
		return look_at_file(info, t, source, err);
	info->kind = SOURCE_TREE;
	return str_begins(source, "ssh://") ?
	    rootfs_look_at_machine(info, t, source, err) :
	    0;
}

/* What a dry run or a cancelled command has left. */
static void
remove_old_entries(struct taskrun *t)
{
	glob_t found;

	if (glob(taskrun_text(t, "%s/sources/*", t->state), 0, NULL, &found) !=
	    0)
		return;
	for (size_t i = 0; i < found.gl_pathc; i++) {
		int lock = files_lock(found.gl_pathv[i], false, NULL);
		struct stat st;

		if (lock >= 0 && fstat(lock, &st) == 0 && st.st_nlink > 0 &&
		    clock_wall_s() - st.st_mtime > KEEP_S)
			files_remove_tree(found.gl_pathv[i], NULL);
		spawn_close_fd(&lock);
	}
	globfree(&found);
}

void
sources_list(struct taskrun *t)
{
	struct sourceinfo info = { .kind = SOURCE_UNKNOWN };
	struct buf lines = BUF_INIT(TEXT_MAX);
	struct err err;

	remove_old_entries(t);
	if (t->args.source[0] == '\0')
		return;
	if (look(&info, t, t->args.source, &err) != 0)
		info.error = err.msg;
	sourceinfo_put(&lines, &info);
	fputs(lines.p, stdout);
	buf_free(&lines);
}

/* A transfer that stalls for five minutes fails. */
static int
download(const char *url, const char *path, const char *directory,
    struct err *err)
{
	if (tool_need("curl", "curl", err) != 0)
		return -1;
	return spool_run(TOOL_ARGV("curl", "--disable", "--silent",
			     "--show-error", "--fail", "--globoff",
			     "--location", "--proto", "=http,https",
			     "--connect-timeout", "60", "--speed-limit", "1",
			     "--speed-time", "300", "--output", path, "--url",
			     url),
	    directory, err);
}

const char *
sources_obtain(struct taskrun *t, const char *source, const char *directory,
    struct err *err)
{
	bool checked = is_url(source) || t->args.image.checksum[0] != '\0';
	const char *file =
	    is_url(source) ? taskrun_text(t, "%s/download", directory) : source;
	struct checksum sum;

	if (checked && checksum_read(&sum, t->args.image.checksum, err) != 0) {
		err_prefix(err, "--checksum");
		return NULL;
	}
	if ((is_url(source) && download(source, file, directory, err) != 0) ||
	    (checked && digest_check_file(file, "it", &sum, err) != 0))
		return NULL;
	return file;
}

/* Nothing reads the file's content before its checksum is verified. */
static int
fetch_file(struct sourceinfo *info, struct taskrun *t, const char *source,
    const char *directory, struct err *err)
{
	const char *file = sources_obtain(t, source, directory, err);
	struct buf stamps = BUF_INIT(TEXT_MAX);
	int rc;

	if (file == NULL)
		return -1;
	rc = unpack_file(info, &stamps, t, file, directory, err);
	buf_free(&stamps);
	return rc;
}

int
sources_fetch(struct sourceinfo *info, struct taskrun *t, const char *source,
    const char *directory, struct err *err)
{
	const char *file = source;

	*info = (struct sourceinfo){ .kind = SOURCE_TREE, .ndisks = 1 };
	if (files_make_directories(directory, err) != 0)
		return -1;
	if (is_stream(source))
		return pack_stream(t, source, unpack_disk(t, directory, 0),
		    err);
	if (!is_url(source) && (file = real_path(t, source, err)) == NULL)
		return -1;
	if (fetch_file(info, t, file, directory, err) != 0)
		return err_prefix(err, "%.150s", source);
	if (!is_url(source))
		note_suspension(info, t, file);
	return 0;
}

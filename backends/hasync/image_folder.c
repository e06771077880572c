/* Lists, adds and deletes the images in one machine's folder of templates or
 * ISOs, which the code calls a shelf. backends/task/templates.c has a
 * template's layout, and backends/pool/host_iso.sh writes the first tombstone
 * of an ISO. */
#include "backends/hasync/image_folder.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/os/groupdir.h"
#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/pools/pool.h"
#include "core/storage/iso.h"

#define TOMBSTONES ".deleted"
#define DRAFT      ".incoming-"

enum { INFO_MAX = 4096, BLOCK = 512, SETTLE_S = 120, SPARE_MAX_KB = 4 << 20 };

/* "", which no call accepts, if it is too long. */
static const char *
join(char out[PATH_MAX], const char *directory, const char *name)
{
	if (snprintf(out, PATH_MAX, "%s/%s", directory, name) >= PATH_MAX)
		out[0] = '\0';
	return out;
}

const char *
image_folder_label(char out[IMAGE_FOLDER_LABEL],
    const struct image_folder_item *x)
{
	snprintf(out, IMAGE_FOLDER_LABEL, "%s %" PRId64 " %" PRId64, x->name,
	    x->id, x->time_s);
	return out;
}

bool
image_folder_read_label(struct image_folder_item *x, const char *label)
{
	char id[19], seconds[19], more;

	*x = (struct image_folder_item){ .id = 0 };
	if (sscanf(label, "%127[A-Za-z0-9_.+-] %18[0-9] %18[0-9]%c", x->name,
		id, seconds, &more) != 3)
		return false;
	x->id = strtoll(id, NULL, 10);
	x->time_s = strtoll(seconds, NULL, 10);
	return x->name[0] != '.';
}

/* --- What it has --- */

static int64_t
bytes_in(const char *directory)
{
	DIR *d = opendir(directory);
	const struct dirent *e;
	int64_t bytes = 0;
	struct stat st;

	if (d == NULL)
		return 0;
	while ((e = readdir(d)) != NULL)
		if (fstatat(dirfd(d), e->d_name, &st, 0) == 0 &&
		    S_ISREG(st.st_mode))
			bytes += st.st_blocks * BLOCK;
	closedir(d);
	return bytes;
}

/* The `info` of an earlier release has no token, so its time counts too. */
static bool
read_template(struct image_folder_item *x, const char *directory)
{
	struct buf info = BUF_INIT(INFO_MAX);
	char path[PATH_MAX];
	struct stat st;
	bool found = stat(join(path, directory, "disk.raw"), &st) == 0 &&
	    stat(join(path, directory, "info"), &st) == 0 &&
	    files_read(&info, path, NULL) == 0;

	if (found) {
		buf_printf(&info, "%lld", (long long)st.st_mtime);
		x->id = (int64_t)(hash_more(HASH_START, info.p, info.len) %
		    UINT64_C(1000000000000000000));
		x->bytes = bytes_in(directory);
	}
	buf_free(&info);
	return found;
}

/* Someone may be downloading it there, and wget then sets an old mtime. */
static bool
read_iso(struct image_folder_item *x, const char *path)
{
	struct stat st;

	if (stat(path, &st) != 0 || !S_ISREG(st.st_mode))
		return false;
	x->id = st.st_size;
	x->bytes =
	    llabs(clock_wall_s() - st.st_mtime) < SETTLE_S ? 0 : st.st_size;
	x->time_s = st.st_ctime > 0 ? st.st_ctime : 0;
	return true;
}

bool
image_folder_find(struct image_folder_item *out, const struct image_folder *s,
    const char *name)
{
	char path[PATH_MAX];

	*out = (struct image_folder_item){ .id = 0 };
	snprintf(out->name, sizeof out->name, "%.*s", IMAGE_FOLDER_NAME - 1,
	    name);
	join(path, s->path, name);
	if (s->kind == IMAGE_FOLDER_ISOS)
		return (iso_check_name(name, NULL) == 0 ||
			   firmware_is_name(name)) &&
		    read_iso(out, path);
	return pool_check_name(name, NULL) == 0 && read_template(out, path);
}

static int
list_some(struct image_folder_list *out, const struct image_folder *s,
    bool deleted, struct err *err)
{
	char path[PATH_MAX];
	DIR *d = opendir(join(path, s->path, deleted ? TOMBSTONES : ""));
	const struct dirent *e;
	struct image_folder_item x;

	if (d == NULL)
		return errno == ENOENT ? 0 : files_fail("read", path, err);
	while ((e = readdir(d)) != NULL)
		if (deleted ? image_folder_read_label(&x, e->d_name) :
			      image_folder_find(&x, s, e->d_name)) {
			x.deleted = deleted;
			*X_APPEND(out->v, out->n, out->cap) = x;
		}
	closedir(d);
	return 0;
}

/* In this order, an image that is being deleted shows as one or the other. */
int
image_folder_list(struct image_folder_list *out, const struct image_folder *s,
    struct err *err)
{
	if (list_some(out, s, false, err) != 0)
		return -1;
	return list_some(out, s, true, err);
}

/* --- Drafts --- */

/* A shelf is usually on dom0's root, of which a tenth stays free. */
static int
check_space(const struct image_folder *s, int64_t bytes, struct err *err)
{
	char needed[UNITS_TEXT], spare[UNITS_TEXT];
	int64_t kept_kb, kb;
	struct statvfs fs;

	if (statvfs(s->path, &fs) != 0)
		return files_fail("read", s->path, err);
	kept_kb = (int64_t)(fs.f_blocks * fs.f_frsize >> 10) / 10;
	kb = (int64_t)(fs.f_bavail * fs.f_frsize >> 10) -
	    (kept_kb < SPARE_MAX_KB ? kept_kb : SPARE_MAX_KB);
	if (bytes == 0 || bytes / 1024 < kb)
		return 0;
	return err_set(err, ERR_FAILED,
	    "it needs %s, but %s has only %s to spare; free some space there",
	    units_text_kb(needed, bytes / 1024), s->path,
	    units_text_kb(spare, kb > 0 ? kb : 0));
}

/* As after a power cut. */
static void
remove_stale_drafts(const struct image_folder *s)
{
	DIR *d = opendir(s->path);
	const struct dirent *e;
	char path[PATH_MAX];

	if (d == NULL)
		return;
	while ((e = readdir(d)) != NULL) {
		int lock;

		if (!str_begins(e->d_name, DRAFT))
			continue;
		lock = files_lock(join(path, s->path, e->d_name), false, NULL);
		if (lock < 0)
			continue;
		files_remove_tree(path, NULL);
		close(lock);
	}
	closedir(d);
}

/* A login that is not root must be able to list the ISOs. */
static int
create_shelf(const struct image_folder *s, struct err *err)
{
	if (s->kind == IMAGE_FOLDER_ISOS && mkdir(s->path, 0755) == 0)
		chmod(s->path, 0755);
	return files_make_directories(s->path, err);
}

int
image_folder_open_draft(struct image_folder_draft *d,
    const struct image_folder *s, int64_t bytes, struct err *err)
{
	char path[PATH_MAX];

	*d = (struct image_folder_draft){ NULL, -1 };
	remove_stale_drafts(s);
	if (create_shelf(s, err) != 0 || check_space(s, bytes, err) != 0)
		return -1;
	join(path, s->path, DRAFT "XXXXXX");
	if (mkdtemp(path) == NULL)
		return files_fail("create", path, err);
	d->path = x_strdup(path);
	d->lock = files_lock(path, false, err);
	return d->lock < 0 ? -1 : 0;
}

int
image_folder_publish(const struct image_folder_draft *d,
    const struct image_folder *s, const struct image_folder_item *image,
    struct err *err)
{
	char from[PATH_MAX], to[PATH_MAX];
	struct image_folder_item found;
	int r;

	if (files_sync(d->path, err) != 0)
		return -1;
	join(to, s->path, image->name);
	r = s->kind == IMAGE_FOLDER_ISOS ?
	    link(join(from, d->path, image->name), to) :
	    rename(d->path, to);
	if (r != 0 && errno != EEXIST && errno != ENOTEMPTY)
		return files_fail("create", to, err);
	groupdir_share(s->path, image->name, 1);
	if (!image_folder_find(&found, s, image->name) || found.id != image->id)
		return err_set(err, ERR_FAILED, "%.300s is another image", to);
	return files_sync(s->path, err);
}

void
image_folder_close_draft(struct image_folder_draft *d)
{
	if (d->path != NULL)
		files_remove_tree(d->path, NULL);
	if (d->lock >= 0)
		close(d->lock);
	x_free(d->path);
}

/* --- Deletions --- */

/* Only its time tells an ISO from the same one that was added again. */
bool
image_folder_buries(const struct image_folder *s,
    const struct image_folder_item *stone,
    const struct image_folder_item *image)
{
	return str_same(stone->name, image->name) && stone->id == image->id &&
	    (s->kind == IMAGE_FOLDER_TEMPLATES ||
		image->time_s <= stone->time_s);
}

int
image_folder_note_deletion(const struct image_folder *s,
    const struct image_folder_item *stone, struct err *err)
{
	char directory[PATH_MAX], path[PATH_MAX], label[IMAGE_FOLDER_LABEL];

	join(directory, s->path, TOMBSTONES);
	if (create_shelf(s, err) != 0 ||
	    files_make_directories(directory, err) != 0)
		return -1;
	return files_write(join(path, directory,
			       image_folder_label(label, stone)),
	    "", 0, err);
}

static int
remove_image(const struct image_folder *s, const char *name, struct err *err)
{
	char from[PATH_MAX], to[PATH_MAX];
	struct image_folder_draft d;
	int rc = image_folder_open_draft(&d, s, 0, err);

	if (rc == 0 &&
	    rename(join(from, s->path, name), join(to, d.path, name)) != 0 &&
	    errno != ENOENT)
		rc = files_fail("remove", from, err);
	image_folder_close_draft(&d);
	return rc == 0 ? files_sync(s->path, err) : -1;
}

/* The tombstone comes last, so that an interrupted removal is repeated. */
int
image_folder_bury(const struct image_folder *s,
    const struct image_folder_item *stone, struct err *err)
{
	struct image_folder_item image;

	if (image_folder_find(&image, s, stone->name) &&
	    image_folder_buries(s, stone, &image) &&
	    remove_image(s, stone->name, err) != 0)
		return -1;
	return image_folder_note_deletion(s, stone, err);
}

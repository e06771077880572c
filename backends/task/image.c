/* Turns any source into a sparse raw image on this machine, ready to be sent to
 * a host. */
#include "backends/task/image.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/guestedit/guestfs.h"
#include "backends/guestedit/guestsetup.h"
#include "backends/guestedit/seed.h"
#include "backends/source/sources.h"
#include "backends/ssh/authkeys.h"
#include "backends/step/files.h"
#include "backends/step/textfile.h"
#include "backends/step/tool.h"
#include "backends/task/templates.h"

enum { COPY_STALL_MS = 6 * 60 * 60 * 1000 }; /* a copy reports no progress */

const char *
image_public_keys(struct taskrun *t, struct err *err)
{
	const char *path = t->args.image.key, *text;

	if (*path == '\0')
		return "";
	text = textfile_read(&t->mem, path, AUTHKEYS_MAX, NULL, err);
	return text != NULL ? authkeys_parse(&t->mem, path, text, err) : NULL;
}

static int
copy_template(struct taskrun *t, size_t index, const char *image,
    struct err *err)
{
	const char *disk = templates_path(t, t->args.source, index);

	return tool_run(TOOL_ARGV("cp", "--reflink=auto", "--", disk, image),
	    NULL, NULL, COPY_STALL_MS, err);
}

/* A partitioned image keeps its size, and its guest grows it. */
static int
fit(const char *image, int64_t bytes, struct err *err)
{
	struct stat st;
	int bare;

	if (bytes == 0)
		return 0;
	if (stat(image, &st) != 0)
		return files_fail("read", image, err);
	if (st.st_size > bytes)
		return err_set(err, ERR_FAILED,
		    "the image needs a disk of at least %lldM",
		    (long long)(st.st_size >> 20) + 1);
	bare = guestfs_is_bare(image, err);
	return bare == 1 ? guestfs_grow(image, bytes, err) : bare;
}

static int
make_swap(const char *image, int64_t bytes, struct err *err)
{
	if (truncate(image, bytes) != 0)
		return files_fail("grow", image, err);
	return tool_run(TOOL_ARGV("mkswap", image), NULL, NULL, 0, err);
}

static int
fill(struct taskrun *t, const char *image, const char *keys, struct err *err)
{
	const char *kind = t->args.image.kind;
	int64_t kb = t->args.kb;
	size_t disk = (size_t)t->args.image.disk;
	int rc;

	if (kb < 0 || kb > INT64_MAX / 1024)
		return err_set(err, ERR_USAGE, "invalid disk size");
	if (strcmp(kind, "seed") == 0)
		return seed_make(t, image, keys, err);
	if (strcmp(kind, "swap") == 0)
		return make_swap(image, kb * 1024, err);
	if (strcmp(kind, "template") == 0)
		rc = copy_template(t, disk, image, err);
	else if (strcmp(kind, "image") == 0)
		rc = sources_take(t, t->args.source, disk, image, err);
	else
		rc = err_set(err, ERR_USAGE, "unknown kind of image: %s", kind);
	if (rc != 0 || disk > 0)
		return rc;
	if (fit(image, kb * 1024, err) != 0)
		return -1;
	return guestsetup_apply(t, image, keys, err);
}

/* The step that builds the image `file` in the task's directory. `kind` is
 * template, image, seed or swap; `kb` 0 keeps the source's size. `disk` picks
 * one of the source's disks; only the first, 0, is set up for its VM. */
int
image_step_prepare(struct taskrun *t, struct err *err)
{
	const char *keys = image_public_keys(t, err), *image;

	if (keys == NULL)
		return -1;
	image = taskrun_path(t, t->args.file, err);
	if (image == NULL || files_write(image, "", 0, err) != 0 ||
	    fill(t, image, keys, err) != 0)
		return -1;
	return 0;
}

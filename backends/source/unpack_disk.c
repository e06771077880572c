/* Makes raw disks of images, through qemu-img. It is always told the format,
 * and gets no image that names another file. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/source/spool.h"
#include "backends/source/unpack_priv.h"
#include "backends/source/vmdk.h"
#include "backends/step/files.h"

enum {
	INFO_MAX = 1 << 20,
	SECTOR = 512,
	CHECK_MS = 60 * 60 * 1000,
	CHECK_LEAKS = 3, /* qemu-img check found only wasted space */
};

/* An image as two arguments of qemu-img. */
struct input {
	const char *flag, *name;
};

const char *
unpack_disk(struct taskrun *t, const char *directory, size_t index)
{
	return taskrun_text(t, "%s/disk.%zu", directory, index);
}

const char *
unpack_scratch(struct unpack *u)
{
	return taskrun_text(u->run, "%s/%u", u->scratch, u->nscratch++);
}

const char *
unpack_text(struct unpack *u, const char *path, size_t max, size_t *length,
    struct err *err)
{
	char *text = NULL;
	struct buf b;

	buf_init(&b, max);
	if (files_read(&b, path, err) == 0) {
		text = arena_alloc(&u->run->mem, b.len + 1);
		memcpy(text, b.len > 0 ? b.p : "", b.len);
	}
	if (length != NULL)
		*length = b.len;
	buf_free(&b);
	return text;
}

const char *
unpack_add_disk(struct unpack *u, int64_t bytes, struct err *err)
{
	struct sourceinfo *info = u->info;

	if (info->ndisks == SOURCE_DISKS) {
		err_set(err, ERR_FAILED, "it has more than %d disks",
		    SOURCE_DISKS);
		return NULL;
	}
	if (spool_check_size(bytes, err) != 0 ||
	    spool_check_size(u->bytes += bytes, err) != 0)
		return NULL;
	info->disk_kb[info->ndisks] = (bytes + 1023) / 1024;
	return unpack_disk(u->run, u->directory, info->ndisks++);
}

/* In a list of options, a comma stands for itself only if it is doubled. */
static struct input
input_of(struct taskrun *t, const char *driver, const char *option,
    const char *file)
{
	char *quoted, *end;

	if (option == NULL)
		return (struct input){ taskrun_text(t, "-f%s", driver), file };
	end = quoted = arena_alloc(&t->mem, 2 * strlen(file) + 1);
	for (; *file != '\0'; file++) {
		if (*file == ',')
			*end++ = ',';
		*end++ = *file;
	}
	*end = '\0';
	return (struct input){ "--image-opts",
		taskrun_text(t, "driver=%s,%s,file.filename=%s", driver, option,
		    quoted) };
}

static int
convert(struct taskrun *t, struct input in, const char *image, struct err *err)
{
	/* A relative path with a colon would be a protocol to qemu-img. */
	const char *target =
	    *image == '/' ? image : taskrun_text(t, "./%s", image);

	if (tool_need("qemu-img", "qemu-utils", err) != 0 ||
	    files_write(image, "", 0, err) != 0) /* for a private mode */
		return -1;
	return spool_run(TOOL_ARGV("qemu-img", "convert", "-q", "-O", "raw",
			     in.flag, in.name, target),
	    image, err);
}

/* Copies the operator's raw file, which the link leads to. */
static int
copy_linked(struct taskrun *t, const char *link, const char *image,
    struct err *err)
{
	struct buf stamp = BUF_INIT(BUF_UNLIMITED);
	char real[PATH_MAX];
	int rc;

	if (realpath(link, real) == NULL)
		return files_fail("read", link, err);
	bundle_stamp(&stamp, real);
	rc = convert(t, input_of(t, "raw", NULL, link), image, err);
	if (rc == 0)
		rc = bundle_check_unwritten(t, stamp.p, err);
	buf_free(&stamp);
	return rc;
}

int
unpack_take(struct taskrun *t, const char *directory, size_t index,
    const char *image, struct err *err)
{
	const char *disk = unpack_disk(t, directory, index);
	struct stat st;

	if (lstat(disk, &st) != 0)
		return err_set(err, ERR_FAILED, "it has no disk number %zu",
		    index + 1);
	if (S_ISREG(st.st_mode) && rename(disk, image) == 0)
		return 0;
	if (copy_linked(t, disk, image, err) != 0)
		return -1;
	return unlink(disk) == 0 ? 0 : files_fail("remove", disk, err);
}

/* The size that its guest sees; -1 and why. qemu-img's JSON has one key a line,
 * and does not open a backing file. */
static int64_t
size_of(struct input in, bool may_have_parent, struct err *err)
{
	static const char key[] = "\n    \"virtual-size\": ";
	int64_t bytes = -1;
	const char *at;
	struct buf info = BUF_INIT(INFO_MAX);

	if (tool_need("qemu-img", "qemu-utils", err) != 0 ||
	    tool_run(TOOL_ARGV("qemu-img", "info", "--output=json", in.flag,
			 in.name),
		NULL, &info, 0, err) != 0)
		goto out;
	at = info.len > 0 ? strstr(info.p, key) : NULL;
	if (at == NULL)
		err_set(err, ERR_FAILED, "qemu-img reports no size for it");
	else if (!may_have_parent &&
	    strstr(info.p, "\"backing-filename\":") != NULL)
		err_set(err, ERR_FAILED, "%s", SNIFF_OTHER_FILE);
	else
		bytes = strtoll(at + strlen(key), NULL, 10);
out:
	buf_free(&info);
	return bytes;
}

/* qemu-img converts a qcow2 or VMDK that is cut short, and fills in zeros. */
int
unpack_check_whole(const char *driver, const char *file, struct err *err)
{
	struct tool check;
	int rc;

	if (strcmp(driver, "qcow2") != 0 && strcmp(driver, "vmdk") != 0)
		return 0;
	rc = tool_start(&check, "qemu-img",
	    TOOL_ARGV("qemu-img", "check", "-q", "-f", driver, file),
	    SPAWN_PIPES, err);
	check.stall_ms = CHECK_MS;
	if (rc == 0 && tool_finish(&check, NULL, err) != 0 &&
	    check.status != CHECK_LEAKS)
		rc = check.status < 0 ?
		    -1 :
		    err_set(err, ERR_FAILED,
			"it is damaged or incomplete: qemu-img check finds "
			"errors in it");
	tool_free(&check);
	return rc;
}

static int
add_converted(struct unpack *u, const char *driver, const char *option,
    const char *file, struct err *err)
{
	struct input in = input_of(u->run, driver, option, file);
	int64_t bytes = size_of(in, false, err);
	const char *disk = bytes >= 0 ? unpack_add_disk(u, bytes, err) : NULL;

	if (disk == NULL || unpack_check_whole(driver, file, err) != 0)
		return -1;
	return convert(u->run, in, disk, err);
}

int
unpack_own_vmdk(struct unpack *u, const char *descriptor, struct err *err)
{
	struct input in = input_of(u->run, "vmdk", NULL, descriptor);
	int64_t bytes = size_of(in, true, err);
	const char *disk = bytes >= 0 ? unpack_add_disk(u, bytes, err) : NULL;

	return disk != NULL ? convert(u->run, in, disk, err) : -1;
}

/* The operator's own raw file is not copied until a task takes it. */
static int
add_raw(struct unpack *u, const struct bundle_file *file, int64_t bytes,
    struct err *err)
{
	const char *disk = unpack_add_disk(u, bytes, err);
	int r;

	if (disk == NULL)
		return -1;
	r = file->unpacked ? rename(file->path, disk) :
			     symlink(file->path, disk);
	return r == 0 ? 0 : files_fail("create", disk, err);
}

int
unpack_image(struct unpack *u, const struct bundle *b,
    const struct bundle_file *file, const struct sniff *format, struct err *err)
{
	struct vmdk v;
	struct err why;
	bool is_valid;

	if (format->refusal != NULL)
		return err_set(err, ERR_FAILED, "%s", format->refusal);
	if (format->bytes == 0)
		return err_set(err, ERR_FAILED, "it is empty");
	if (format->kind == SNIFF_DESCRIPTOR)
		return vmdk_load(&v, &u->run->mem, file->path, format, err) ==
			0 ?
		    unpack_vmdk(u, b, file, &v, err) :
		    -1;
	is_valid = vmdk_load(&v, &u->run->mem, file->path, format, &why) == 0;
	if (v.is_snapshot)
		return is_valid ?
		    unpack_vmdk(u, b, file, &v, err) :
		    err_set(err, ERR_FAILED,
			"it is a snapshot with an invalid descriptor: %.300s",
			why.msg);
	if (format->driver == NULL)
		return err_set(err, ERR_FAILED, "expected a disk, found %s",
		    format->name);
	if (format->kind == SNIFF_IMAGE || format->bytes % SECTOR != 0)
		return add_converted(u, format->driver, format->option,
		    file->path, err);
	return add_raw(u, file, format->bytes, err);
}

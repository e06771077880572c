/* An initrd is a run of cpio archives, of which the last may be compressed: see
 * Linux's Documentation/driver-api/early-userspace/buffer-format.rst. */
#include "backends/guestedit/guestinitrd.h"

#include <archive.h>
#include <archive_entry.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/guestedit/appliance.h"
#include "backends/guestedit/guestedit.h"
#include "backends/os/library.h"
#include "backends/step/files.h"
#include "backends/step/tool.h"

#define CALLS(X)                                                               \
	X(archive_entry_pathname)                                              \
	X(archive_entry_size)                                                  \
	X(archive_filter_bytes)                                                \
	X(archive_filter_count)                                                \
	X(archive_read_free)                                                   \
	X(archive_read_new)                                                    \
	X(archive_read_next_header)                                            \
	X(archive_read_open_fd)                                                \
	X(archive_read_support_filter_bzip2)                                   \
	X(archive_read_support_filter_gzip)                                    \
	X(archive_read_support_filter_lz4)                                     \
	X(archive_read_support_filter_lzma)                                    \
	X(archive_read_support_filter_xz)                                      \
	X(archive_read_support_filter_zstd)                                    \
	X(archive_read_support_format_cpio)
LIBRARY_IMPORT(CALLS);

#define UNPACKED_MAX ((int64_t)4 << 30)

enum { BLOCK = 65536, ARCHIVES_MAX = 8, MEMBERS_MAX = 1000000 };

enum verdict { PRESENT, ABSENT, UNREADABLE };

/* Reads the archive at *offset, and moves that to its end; -1 if no other can
 * follow. */
static enum verdict
search_archive(int fd, off_t *offset)
{
	struct archive *a = lib.archive_read_new();
	enum verdict verdict = UNREADABLE;
	struct archive_entry *entry;
	int64_t room = UNPACKED_MAX;
	int rc = ARCHIVE_FATAL;

	lib.archive_read_support_filter_gzip(a);
	lib.archive_read_support_filter_bzip2(a);
	lib.archive_read_support_filter_lzma(a);
	lib.archive_read_support_filter_xz(a);
	lib.archive_read_support_filter_lz4(a);
	lib.archive_read_support_filter_zstd(a);
	lib.archive_read_support_format_cpio(a);
	if (lseek(fd, *offset, SEEK_SET) >= 0)
		rc = lib.archive_read_open_fd(a, fd, BLOCK);
	for (int n = 0; rc >= ARCHIVE_WARN && n < MEMBERS_MAX && room >= 0;
	     n++) {
		const char *name;

		rc = lib.archive_read_next_header(a, &entry);
		if (rc == ARCHIVE_EOF)
			verdict = ABSENT;
		if (rc == ARCHIVE_EOF || rc < ARCHIVE_WARN)
			break;
		name = lib.archive_entry_pathname(entry);
		if (name != NULL &&
		    fnmatch("*/xen[-_]blkfront.ko*", name, 0) == 0) {
			verdict = PRESENT;
			break;
		}
		room -= lib.archive_entry_size(entry);
	}
	if (verdict == ABSENT && lib.archive_filter_count(a) == 1)
		*offset += lib.archive_filter_bytes(a, 0);
	else
		*offset = -1;
	lib.archive_read_free(a);
	return verdict;
}

/* The next byte that is no padding; -1 at the end. */
static off_t
skip_zeros(int fd, off_t offset)
{
	char block[BLOCK];
	ssize_t n;

	while (offset >= 0 && (n = pread(fd, block, sizeof block, offset)) > 0)
		for (ssize_t i = 0; i < n; i++, offset++)
			if (block[i] != 0)
				return offset;
	return -1;
}

static enum verdict
search(int fd)
{
	off_t offset = 0;

	for (int i = 0; i < ARCHIVES_MAX; i++) {
		enum verdict verdict = search_archive(fd, &offset);

		offset = skip_zeros(fd, offset);
		if (verdict != ABSENT || offset < 0)
			return verdict;
	}
	return UNREADABLE;
}

/* A verdict; -1 and why. */
static int
look(struct guestfs *g, const struct guestkernel *k, struct err *err)
{
	const char *local;
	int fd, verdict;

	if (!k->as_module || *k->initrd == '\0')
		return PRESENT;
	if (library_load(LIBRARY_ARCHIVE, lib_symbols, err) != 0)
		return -1;
	local = taskrun_path(g->run, "guest-initrd", err);
	if (local == NULL || guestfs_fetch(g, k->initrd, local, err) != 0)
		return -1;
	fd = open(local, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return files_fail("read", local, err);
	verdict = (int)search(fd);
	close(fd);
	unlink(local);
	return verdict;
}

static const char *
find_builder(struct guestfs *g, struct err *err)
{
	return guestfs_first(g,
	    TOOL_ARGV("/usr/sbin/mkinitramfs", "/usr/bin/dracut",
		"/sbin/dracut"),
	    err);
}

static const char *
obstacle(struct guestfs *g, const struct guestkernel *k, const char *builder)
{
	const char *why = "the guest has neither dracut nor mkinitramfs";
	struct err missing = { 0 };

	if (*builder != '\0' && appliance_need(&missing) == 0)
		return "";
	return taskrun_text(g->run,
	    "%s lacks the driver xen-blkfront, and cannot be rebuilt: %s",
	    k->initrd, *builder != '\0' ? missing.msg : why);
}

const char *
guestinitrd_obstacle(struct guestfs *g, const struct guestkernel *k,
    struct err *err)
{
	const char *builder = find_builder(g, err), *why;
	int verdict;

	if (builder == NULL)
		return NULL;
	why = obstacle(g, k, builder);
	if (*why == '\0')
		return why;
	verdict = look(g, k, err);
	if (verdict < 0)
		return NULL;
	return verdict == ABSENT ? why : "";
}

/* So that the initrds of later kernels have them too. */
static int
list_drivers(struct guestfs *g, bool dracut, struct err *err)
{
	const char *path = dracut ? "/etc/dracut.conf.d/xen.conf" :
				    "/etc/initramfs-tools/modules";
	const char *text = guestfs_read(g, path, err);

	if (text == NULL)
		return -1;
	if (strstr(text, "xen-blkfront") != NULL)
		return 0;
	text = guestedit_append(g, text,
	    dracut ? "add_drivers+=\" xen-blkfront xen-netfront \"\n" :
		     "xen-blkfront\nxen-netfront\n");
	if (guestfs_write(g, path, text, 0644, err) != 0)
		return -1;
	printf("fixed %s: Xen drivers in the next initrd\n", path);
	return 0;
}

static int
rebuild(struct guestfs *g, const struct guestkernel *k, const char *builder,
    struct err *err)
{
	const char *const dracut[] = { "/usr/bin/env", "TMPDIR=/tmp", builder,
		"--force", k->initrd, k->version, NULL };
	const char *const debian[] = { "/usr/bin/env", "TMPDIR=/tmp", builder,
		"-o", k->initrd, k->version, NULL };
	int verdict;

	printf("rebuilding %s with Xen's drivers; this can take minutes\n",
	    k->initrd);
	fflush(stdout);
	guestfs_note_change(g, k->initrd);
	if (guestfs_run(g, strstr(builder, "dracut") != NULL ? dracut : debian,
		err) != 0)
		return -1;
	verdict = look(g, k, err);
	if (verdict == ABSENT)
		err_set(err, ERR_FAILED, "%s did not add xen-blkfront",
		    builder);
	if (verdict < 0 || verdict == ABSENT)
		return -1;
	printf("fixed %s: it has Xen's drivers\n", k->initrd);
	return 0;
}

int
guestinitrd_fix(struct guestfs *g, const struct guestkernel *k, struct err *err)
{
	const char *builder = find_builder(g, err), *why;
	int verdict;

	if (builder == NULL ||
	    (*builder != '\0' && k->xen_disks &&
		list_drivers(g, strstr(builder, "dracut") != NULL, err) != 0))
		return -1;
	verdict = look(g, k, err);
	if (verdict == UNREADABLE)
		printf("warning: cannot verify that %s has the driver "
		       "xen-blkfront\n",
		    k->initrd);
	if (verdict != ABSENT)
		return verdict < 0 ? -1 : 0;
	why = obstacle(g, k, builder);
	if (*why != '\0')
		return err_set(err, ERR_FAILED, "%s", why);
	if (rebuild(g, k, builder, err) != 0)
		return err_prefix(err, "cannot rebuild %s", k->initrd);
	return 0;
}

/* Wraps libarchive, in two layers: a stream of decompressed bytes, and the
 * members in it. libarchive is told the format, because it takes a disk that
 * begins with zeros for an empty tar. It does not check gzip's CRC, so zlib
 * reads gzip. No member's name ever becomes a path. */
#include "backends/source/unarchive.h"

#include <archive.h>
#include <archive_entry.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>
#include <zlib.h>

#include "backends/os/library.h"
#include "backends/source/spool.h"
#include "backends/step/files.h"
#include "core/base/mem.h"

#define CALLS(X)                                                               \
	X(archive_entry_filetype)                                              \
	X(archive_entry_hardlink)                                              \
	X(archive_entry_is_encrypted)                                          \
	X(archive_entry_pathname)                                              \
	X(archive_entry_size)                                                  \
	X(archive_error_string)                                                \
	X(archive_filter_code)                                                 \
	X(archive_read_data)                                                   \
	X(archive_read_data_block)                                             \
	X(archive_read_free)                                                   \
	X(archive_read_new)                                                    \
	X(archive_read_next_header)                                            \
	X(archive_read_open)                                                   \
	X(archive_read_open_fd)                                                \
	X(archive_read_support_filter_bzip2)                                   \
	X(archive_read_support_filter_compress)                                \
	X(archive_read_support_filter_lz4)                                     \
	X(archive_read_support_filter_lzip)                                    \
	X(archive_read_support_filter_lzma)                                    \
	X(archive_read_support_filter_xz)                                      \
	X(archive_read_support_filter_zstd)                                    \
	X(archive_read_support_format_raw)                                     \
	X(archive_read_support_format_tar)                                     \
	X(archive_read_support_format_zip_seekable)
LIBRARY_IMPORT(CALLS);

enum { BLOCK = 256 << 10 };

struct unarchive {
	struct sniff outer, inner; /* before and after decompression */
	int fd;
	gzFile gzip;
	struct archive *filter;  /* for any other compression */
	struct archive *members; /* NULL if it is no archive */
	const struct unarchive_tee *tee;
	char *block;
	ssize_t waiting;         /* bytes in the block that were only sniffed */
	int64_t streamed;        /* bytes so far */
	struct err broken;       /* why the stream failed under libarchive */
	int64_t count, declared; /* members so far, and their sizes */
	int64_t bytes;           /* the current member's size, or 0 */
};

static int
damaged(const char *why, struct err *err)
{
	return err_set(err, ERR_FAILED, "it is damaged or incomplete: %.200s",
	    why != NULL ? why : "its data cannot be decompressed");
}

static int
fail(struct unarchive *u, struct err *err)
{
	if (u->broken.kind != ERR_NONE)
		return err_set(err, u->broken.kind, "%s", u->broken.msg);
	return damaged(lib.archive_error_string(u->members), err);
}

static ssize_t
read_gzip(struct unarchive *u, struct err *err)
{
	int n = gzread(u->gzip, u->block, BLOCK), status;
	const char *why = gzerror(u->gzip, &status);
	const char *colon = strstr(why, ": "); /* after the descriptor */

	if (status == Z_OK)
		return n;
	return damaged(colon != NULL ? colon + 2 : why, err);
}

static ssize_t
decompress(struct unarchive *u, struct err *err)
{
	ssize_t n;

	if (u->gzip != NULL)
		return read_gzip(u, err);
	if (u->filter == NULL) {
		n = read(u->fd, u->block, BLOCK);
		return n >= 0 ? n : files_fail("read", "it", err);
	}
	n = lib.archive_read_data(u->filter, u->block, BLOCK);
	return n >= 0 ? n : damaged(lib.archive_error_string(u->filter), err);
}

/* The next block of the stream; 0 at its end. */
static ssize_t
pull(struct unarchive *u, struct err *err)
{
	ssize_t n = u->waiting > 0 ? u->waiting : decompress(u, err);

	u->waiting = 0;
	if (n <= 0)
		return n;
	u->streamed += n;
	if (spool_check_size(u->streamed, err) != 0 ||
	    tool_check_cancel(err) != 0)
		return -1;
	if (u->tee != NULL &&
	    (spool_check_space(u->tee->path, err) != 0 ||
		tool_write(u->tee->tool, u->block, (size_t)n, err) != 0))
		return -1;
	return n;
}

static la_ssize_t
feed(struct archive *a, void *context, const void **data)
{
	struct unarchive *u = context;

	(void)a;
	*data = u->block;
	return pull(u, &u->broken);
}

static int
open_filter(struct unarchive *u, struct err *err)
{
	struct archive_entry *entry;
	struct archive *a;

	if (strcmp(u->outer.name, "gzip") == 0) {
		u->gzip = gzdopen(u->fd, "rb");
		if (u->gzip == NULL)
			return files_fail("read", "it", err);
		u->fd = -1;
		return 0;
	}
	a = u->filter = lib.archive_read_new();
	lib.archive_read_support_filter_xz(a);
	lib.archive_read_support_filter_zstd(a);
	lib.archive_read_support_filter_bzip2(a);
	lib.archive_read_support_filter_lz4(a);
	lib.archive_read_support_filter_lzip(a);
	lib.archive_read_support_filter_lzma(a);
	lib.archive_read_support_filter_compress(a);
	lib.archive_read_support_format_raw(a);
	if (lib.archive_read_open_fd(a, u->fd, BLOCK) != ARCHIVE_OK ||
	    lib.archive_read_next_header(a, &entry) != ARCHIVE_OK)
		return damaged(lib.archive_error_string(a), err);
	if (lib.archive_filter_code(a, 0) == ARCHIVE_FILTER_NONE)
		return damaged("its header is not valid", err);
	return 0;
}

/* A zip is read by its directory, which is at its end. */
static int
open_members(struct unarchive *u, struct err *err)
{
	int status;

	u->inner = u->outer;
	if (u->outer.kind == SNIFF_ZIP) {
		u->members = lib.archive_read_new();
		lib.archive_read_support_format_zip_seekable(u->members);
		status = lib.archive_read_open_fd(u->members, u->fd, BLOCK);
		return status == ARCHIVE_OK ? 0 : fail(u, err);
	}
	u->waiting = decompress(u, err);
	if (u->waiting < 0)
		return -1;
	u->inner = sniff_bytes(u->block, (size_t)u->waiting);
	if (u->inner.kind != SNIFF_TAR)
		return 0;
	u->members = lib.archive_read_new();
	lib.archive_read_support_format_tar(u->members);
	status = lib.archive_read_open(u->members, u, NULL, feed, NULL);
	return status == ARCHIVE_OK ? 0 : fail(u, err);
}

struct unarchive *
unarchive_open(const char *path, const struct unarchive_tee *tee,
    struct err *err)
{
	struct unarchive *u;
	int rc;

	if (library_load(LIBRARY_ARCHIVE, lib_symbols, err) != 0)
		return NULL;
	u = x_malloc(sizeof *u);
	*u = (struct unarchive){
		.fd = -1, .tee = tee, .block = x_malloc(BLOCK)
	};
	rc = sniff_file(&u->outer, path, err);
	if (rc == 0 && (u->fd = open(path, O_RDONLY | O_CLOEXEC)) < 0)
		rc = files_fail("read", path, err);
	if (rc == 0 && u->outer.kind == SNIFF_COMPRESSED)
		rc = open_filter(u, err);
	if (rc == 0 && open_members(u, err) == 0)
		return u;
	unarchive_close(u);
	return NULL;
}

void
unarchive_close(struct unarchive *u)
{
	if (u == NULL)
		return;
	lib.archive_read_free(u->members);
	lib.archive_read_free(u->filter);
	if (u->gzip != NULL)
		gzclose(u->gzip);
	spawn_close_fd(&u->fd);
	x_free(u->block);
	x_free(u);
}

const char *
unarchive_compression(const struct unarchive *u)
{
	return u->outer.kind == SNIFF_COMPRESSED ? u->outer.name : NULL;
}

const char *
unarchive_container(const struct unarchive *u)
{
	return u->members != NULL ? u->inner.name : NULL;
}

static int
drain(struct unarchive *u, struct err *err)
{
	ssize_t n = u->outer.kind != SNIFF_ZIP;

	while (n > 0)
		n = pull(u, err);
	return (int)n;
}

static int
check_name(const char *name, struct err *err)
{
	for (const char *s = name; *s != '\0'; s += strspn(s, "/")) {
		size_t n = strcspn(s, "/");

		if (n == 2 && strncmp(s, "..", 2) == 0)
			return err_set(err, ERR_FAILED,
			    "it has a path that leaves its root: %.200s", name);
		s += n;
	}
	return 0;
}

int
unarchive_next(struct unarchive *u, struct unarchive_member *m, struct err *err)
{
	struct archive_entry *entry;
	int status;

	*m = (struct unarchive_member){ "", true };
	if (u->members == NULL)
		return u->count++ == 0 ? 1 : drain(u, err);
	status = lib.archive_read_next_header(u->members, &entry);
	if (status == ARCHIVE_EOF)
		return drain(u, err);
	/* A warning is about a name's character set, or an attribute. */
	if (status != ARCHIVE_OK && status != ARCHIVE_WARN)
		return fail(u, err);
	if (++u->count > UNARCHIVE_MEMBERS)
		return err_set(err, ERR_FAILED, "it has more than %d members",
		    UNARCHIVE_MEMBERS);
	if (lib.archive_entry_is_encrypted(entry))
		return err_set(err, ERR_FAILED, "it is encrypted");
	u->bytes = lib.archive_entry_size(entry);
	if (spool_check_size(u->bytes, err) != 0 ||
	    spool_check_size(u->declared += u->bytes, err) != 0)
		return -1;
	if (lib.archive_entry_pathname(entry) != NULL)
		m->name = lib.archive_entry_pathname(entry);
	while (m->name[0] == '/' || strncmp(m->name, "./", 2) == 0)
		m->name++;
	m->regular = lib.archive_entry_filetype(entry) == AE_IFREG &&
	    lib.archive_entry_hardlink(entry) == NULL;
	return check_name(m->name, err) == 0 ? 1 : -1;
}

/* The next data of the member, which may follow a hole. 1, or 0 at its end. */
static int
read_data(struct unarchive *u, const void **data, size_t *n, la_int64_t *offset,
    struct err *err)
{
	ssize_t got;
	int status;

	if (u->members == NULL) {
		*offset = u->streamed;
		*data = u->block;
		got = pull(u, err);
		*n = got > 0 ? (size_t)got : 0;
		return got > 0 ? 1 : (int)got;
	}
	status = lib.archive_read_data_block(u->members, data, n, offset);
	if (status == ARCHIVE_EOF)
		return 0;
	/* A zip's wrong CRC is only a warning. */
	if (status != ARCHIVE_OK)
		return fail(u, err);
	if (*offset < 0 || *offset > u->bytes - (int64_t)*n)
		return damaged("a member is larger than its header says", err);
	return 1;
}

int
unarchive_save(struct unarchive *u, const char *path, struct err *err)
{
	struct spool file;
	la_int64_t offset;
	const void *data;
	size_t n;
	int rc = spool_open(&file, path, err);

	while (rc == 0 && (rc = read_data(u, &data, &n, &offset, err)) == 1)
		rc = n > 0 ? spool_write(&file, offset, data, n, err) : 0;
	if (rc == 0)
		rc = spool_set_size(&file,
		    u->members != NULL ? u->bytes : u->streamed, err);
	spool_close(&file);
	return rc;
}

static int
too_large(const struct buf *out, struct err *err)
{
	return err_set(err, ERR_FAILED, "it is larger than %zu KiB",
	    out->max >> 10);
}

static int
pad(struct buf *out, int64_t length, struct err *err)
{
	static const char zeros[4096];

	while ((int64_t)out->len < length) {
		size_t n = (size_t)length - out->len;

		if (buf_add(out, zeros, n < sizeof zeros ? n : sizeof zeros) !=
		    0)
			return too_large(out, err);
	}
	return 0;
}

int
unarchive_load(struct unarchive *u, struct buf *out, struct err *err)
{
	la_int64_t offset;
	const void *data;
	size_t n;
	int rc;

	buf_clear(out);
	while ((rc = read_data(u, &data, &n, &offset, err)) == 1) {
		if (pad(out, offset, err) != 0)
			return -1;
		if (n > 0 && buf_add(out, data, n) != 0)
			return too_large(out, err);
	}
	return rc == 0 ? pad(out, u->bytes, err) : -1;
}

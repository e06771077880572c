/* Sends and receives files and directories as a stream of messages. A message
 * is its kind, a number, and a length with that many bytes. The receiver trusts
 * none of it: it creates each entry by one name in a directory that it has just
 * made, replaces nothing, and follows no link. */
#define _GNU_SOURCE /* SEEK_DATA */
#include "backends/hasync/file_stream.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/bytes.h"
#include "core/base/mem.h"

enum { HEAD = 16, DEPTH_MAX = 256 };

static int
invalid(struct err *err)
{
	return err_set(err, ERR_FAILED, "the other end sent invalid data");
}

static int
put(struct file_stream *s, enum file_stream_kind kind, int64_t number,
    const void *data, size_t n, struct err *err)
{
	struct buf message;
	int rc = 0;

	buf_init(&message, HEAD + n);
	bytes_put_u32(&message, kind);
	bytes_put_i64(&message, number);
	bytes_put_u32(&message, (uint32_t)n);
	buf_add(&message, data, n);
	if (s->tool != NULL)
		rc = tool_write(s->tool, message.p, message.len, err);
	else if (write(s->out, message.p, message.len) != (ssize_t)message.len)
		rc = files_fail("write to", "the connection", err);
	buf_free(&message);
	return rc;
}

int
file_stream_say(struct file_stream *s, enum file_stream_kind kind,
    int64_t number, const char *text, struct err *err)
{
	return put(s, kind, number, text, strlen(text), err);
}

/* Fills s->data. */
static int
take(struct file_stream *s, size_t n, struct err *err)
{
	for (s->n = 0; s->n < n;) {
		char *to = s->data + s->n;
		ssize_t more = s->tool != NULL ?
		    tool_read_some(s->tool, to, n - s->n, err) :
		    read(s->in, to, n - s->n);

		if (more <= 0 && s->tool != NULL &&
		    (more < 0 || tool_finish(s->tool, NULL, err) != 0))
			return -1;
		if (more <= 0)
			return err_set(err, ERR_UNREACHABLE,
			    "the connection was closed");
		s->n += (size_t)more;
	}
	s->data[n] = '\0';
	return 0;
}

int
file_stream_next(struct file_stream *s, struct err *err)
{
	struct bytes_in head = { (unsigned char *)s->data, HEAD, false };
	uint32_t n;

	if (take(s, HEAD, err) != 0)
		return -1;
	s->kind = bytes_u32(&head);
	s->number = bytes_i64(&head);
	n = bytes_u32(&head);
	return n <= FILE_STREAM_PART ? take(s, n, err) : invalid(err);
}

int
file_stream_expect(struct file_stream *s, enum file_stream_kind kind,
    struct err *err)
{
	if (file_stream_next(s, err) != 0)
		return -1;
	return s->kind == kind ? 0 : invalid(err);
}

static bool
is_plain_name(const char *name)
{
	return name[0] != '\0' && strchr(name, '/') == NULL &&
	    strcmp(name, ".") != 0 && strcmp(name, "..") != 0;
}

/* --- Sending --- */

static int
send_end(struct file_stream *s, const struct stat *st, int64_t size,
    struct err *err)
{
	struct buf details = BUF_INIT(FILE_STREAM_PART);
	int rc;

	bytes_put_u32(&details, st->st_mode);
	bytes_put_u32(&details, st->st_uid);
	bytes_put_u32(&details, st->st_gid);
	bytes_put_i64(&details, st->st_mtim.tv_sec);
	bytes_put_i64(&details, st->st_mtim.tv_nsec);
	rc = put(s, FILE_STREAM_END, size, details.p, details.len, err);
	buf_free(&details);
	return rc;
}

static int64_t
skip_hole(int fd, int64_t offset)
{
	off_t next = lseek(fd, offset, SEEK_DATA);

	if (next < 0 && errno == ENXIO)
		next = lseek(fd, 0, SEEK_END);
	return next >= 0 ? next : offset;
}

int
file_stream_send_file(struct file_stream *s, int fd, const char *name,
    struct err *err)
{
	struct stat before, after;
	int64_t offset = 0;
	ssize_t n;

	if (fstat(fd, &before) != 0)
		return files_fail("read", name, err);
	if (file_stream_say(s, FILE_STREAM_FILE, 0, name, err) != 0)
		return -1;
	for (;; offset += n) {
		if (S_ISREG(before.st_mode))
			offset = skip_hole(fd, offset);
		if ((n = read(fd, s->data, FILE_STREAM_PART)) <= 0)
			break;
		if (!mem_is_zero(s->data, (size_t)n) &&
		    put(s, FILE_STREAM_DATA, offset, s->data, (size_t)n, err) !=
			0)
			return -1;
		if (s->moved != NULL)
			s->moved(s->arg, (size_t)n);
	}
	if (n < 0 || fstat(fd, &after) != 0)
		return files_fail("read", name, err);
	if (S_ISREG(before.st_mode) &&
	    (after.st_mtime != before.st_mtime ||
		after.st_size != before.st_size))
		return err_set(err, ERR_FAILED,
		    "%s changed while it was copied", name);
	return send_end(s, &after, offset, err);
}

/* Appends the names, each with its NUL. */
static int
list_directory(struct buf *names, int fd, const char *name, struct err *err)
{
	int own = openat(fd, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC), rc;
	DIR *dir = own >= 0 ? fdopendir(own) : NULL;
	const struct dirent *e;

	if (dir == NULL) {
		rc = files_fail("read", name, err);
		if (own >= 0)
			close(own);
		return rc;
	}
	for (errno = 0; (e = readdir(dir)) != NULL; errno = 0)
		if (is_plain_name(e->d_name))
			buf_add(names, e->d_name, strlen(e->d_name) + 1);
	rc = errno == 0 ? 0 : files_fail("read", name, err);
	closedir(dir);
	return rc;
}

static int
send_directory(struct file_stream *s, int fd, const char *name, struct err *err)
{
	struct buf names = BUF_INIT(BUF_UNLIMITED);
	int rc = list_directory(&names, fd, name, err);

	if (rc == 0)
		rc = file_stream_say(s, FILE_STREAM_DIRECTORY, 0, name, err);
	for (size_t i = 0; rc == 0 && i < names.len;
	     i += strlen(names.p + i) + 1)
		rc = file_stream_send_tree(s, fd, names.p + i, err);
	buf_free(&names);
	return rc;
}

static int
send_link(struct file_stream *s, int directory, const char *name,
    struct err *err)
{
	ssize_t n = readlinkat(directory, name, s->data, FILE_STREAM_PART);

	if (n < 0)
		return files_fail("read", name, err);
	if (file_stream_say(s, FILE_STREAM_LINK, 0, name, err) != 0)
		return -1;
	return put(s, FILE_STREAM_DATA, 0, s->data, (size_t)n, err);
}

int
file_stream_send_tree(struct file_stream *s, int directory, const char *name,
    struct err *err)
{
	struct stat st;
	int fd = -1, rc;

	if (fstatat(directory, name, &st, AT_SYMLINK_NOFOLLOW) != 0)
		return files_fail("read", name, err);
	if (S_ISLNK(st.st_mode))
		rc = send_link(s, directory, name, err);
	else if ((fd = openat(directory, name, O_RDONLY | O_CLOEXEC)) < 0)
		rc = files_fail("read", name, err);
	else if (S_ISREG(st.st_mode))
		rc = file_stream_send_file(s, fd, name, err);
	else
		rc = send_directory(s, fd, name, err);
	spawn_close_fd(&fd);
	return rc != 0 || S_ISREG(st.st_mode) ? rc : send_end(s, &st, 0, err);
}

/* --- Receiving: each function ends on the entry's END --- */

struct receiver {
	struct file_stream *from;
	struct spool spool; /* one for all files, so that small ones count */
	bool is_tree;
	int depth;
};

static int receive_entry(struct receiver *r, int directory, const char *name,
    struct err *err);

static int
receive_data(struct receiver *r, struct err *err)
{
	struct file_stream *s = r->from;

	while (file_stream_next(s, err) == 0) {
		if (s->kind == FILE_STREAM_END)
			return spool_set_size(&r->spool, s->number, err);
		if (s->kind != FILE_STREAM_DATA)
			return invalid(err);
		if (spool_write(&r->spool, s->number, s->data, s->n, err) != 0)
			break;
		if (s->moved != NULL)
			s->moved(s->arg, s->n);
	}
	return -1;
}

static int
receive_file(struct receiver *r, int directory, const char *name,
    struct err *err)
{
	int rc;

	r->spool.fd = openat(directory, name,
	    O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (r->spool.fd < 0)
		return files_fail("create", name, err);
	rc = receive_data(r, err);
	if (rc == 0 && !r->is_tree && fsync(r->spool.fd) != 0)
		rc = files_fail("write", name, err);
	spool_close(&r->spool);
	return rc;
}

static int
receive_directory(struct receiver *r, int parent, const char *name,
    struct err *err)
{
	struct file_stream *s = r->from;
	char entry[NAME_MAX + 1];
	int fd, rc = 0;

	if (mkdirat(parent, name, 0700) != 0 ||
	    (fd = openat(parent, name,
		 O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)) < 0)
		return files_fail("create", name, err);
	r->depth++;
	while (rc == 0 && (rc = file_stream_next(s, err)) == 0 &&
	    s->kind != FILE_STREAM_END) {
		if (s->n > NAME_MAX || r->depth > DEPTH_MAX)
			rc = invalid(err);
		else
			rc = receive_entry(r, fd,
			    memcpy(entry, s->data, s->n + 1), err);
	}
	r->depth--;
	close(fd);
	return rc;
}

static int
receive_link(struct receiver *r, int directory, const char *name,
    struct err *err)
{
	if (file_stream_expect(r->from, FILE_STREAM_DATA, err) != 0)
		return -1;
	if (symlinkat(r->from->data, directory, name) != 0)
		return files_fail("create", name, err);
	return file_stream_expect(r->from, FILE_STREAM_END, err);
}

/* Never a set-id bit. A file system that cannot hold these details, such as
 * FAT, still takes the data. */
static int
set_details(const struct receiver *r, uint32_t kind, int directory,
    const char *name, struct err *err)
{
	struct bytes_in in = { (unsigned char *)r->from->data, r->from->n,
		false };
	mode_t mode = bytes_u32(&in) & (r->is_tree ? 0777 : 0644);
	uid_t owner = bytes_u32(&in);
	gid_t group = bytes_u32(&in);
	struct timespec times[2] = { { 0, UTIME_OMIT } };

	times[1].tv_sec = bytes_i64(&in);
	times[1].tv_nsec = bytes_i64(&in);
	if (r->is_tree && geteuid() == 0 &&
	    fchownat(directory, name, owner, group, AT_SYMLINK_NOFOLLOW) != 0)
		mode &= 0700;
	if (kind == FILE_STREAM_DIRECTORY)
		mode |= 0700;
	if (kind != FILE_STREAM_LINK &&
	    fchmodat(directory, name, mode, 0) != 0 && errno != EPERM &&
	    errno != ENOTSUP)
		return files_fail("write", name, err);
	utimensat(directory, name, times, AT_SYMLINK_NOFOLLOW);
	return 0;
}

static int
receive_entry(struct receiver *r, int directory, const char *name,
    struct err *err)
{
	uint32_t kind = r->from->kind;
	int rc;

	if (!is_plain_name(name))
		return invalid(err);
	if (kind == FILE_STREAM_FILE)
		rc = receive_file(r, directory, name, err);
	else if (kind == FILE_STREAM_DIRECTORY && r->is_tree)
		rc = receive_directory(r, directory, name, err);
	else if (kind == FILE_STREAM_LINK && r->is_tree)
		rc = receive_link(r, directory, name, err);
	else
		rc = invalid(err);
	if (rc == 0)
		rc = set_details(r, kind, directory, name, err);
	return rc;
}

int
file_stream_receive(struct file_stream *s, const char *directory,
    const char *name, bool is_tree, struct err *err)
{
	struct receiver r = { s, { directory, .fd = -1 }, is_tree, 0 };
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC), rc;

	if (fd < 0)
		return files_fail("open", directory, err);
	rc = file_stream_next(s, err);
	if (rc == 0)
		rc = receive_entry(&r, fd, name, err);
	close(fd);
	return rc;
}

/* The least of NBD that QEMU needs: the old greeting, and simple replies to
 * reads (NetworkBlockDevice/nbd, doc/proto.md). nbdkit's split plugin would
 * open every segment at once, and a large disk has 250,000. */
#define _GNU_SOURCE /* htobe64 */

#include "backends/restore/diskserve.h"

#include <dirent.h>
#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/segments.h"

#define NBD_OLD_MAGIC UINT64_C(0x420281861253)
#define FIRST_SEGMENT "00000000"

enum {
	NBD_REQUEST_MAGIC = 0x25609513,
	NBD_REPLY_MAGIC = 0x67446698,
	NBD_READ_ONLY = 3, /* with "has flags" */
	NBD_READ = 0,
	NBD_EIO = 5,
	READ_MAX = 32 << 20,
	SECTOR = 512,
};

struct __attribute__((packed)) nbd_greeting {
	char text[8];
	uint64_t magic, bytes;
	uint32_t flags;
	char zeros[124];
};

struct __attribute__((packed)) nbd_request {
	uint32_t magic;
	uint16_t flags, type;
	uint64_t cookie, offset;
	uint32_t bytes;
};

struct nbd_reply {
	uint32_t magic, error;
	uint64_t cookie;
};

struct complaint {
	int64_t segment;
	char cause[200];
};

struct served {
	char path[PATH_MAX]; /* the file, or the directory of the segments */
	int64_t bytes;
	int64_t segment_bytes; /* 0: it is one file */
	int parent;
	bool complained;
};

static int
enter_only_child(struct served *d)
{
	DIR *dir = opendir(d->path);
	const struct dirent *e = NULL;
	size_t n = strlen(d->path);

	while (dir != NULL && (e = readdir(dir)) != NULL &&
	    (strcmp(e->d_name, ".") == 0 || strcmp(e->d_name, "..") == 0))
		;
	if (e != NULL)
		snprintf(d->path + n, sizeof d->path - n, "/%s", e->d_name);
	if (dir != NULL)
		closedir(dir);
	return strlen(d->path) > n ? 0 : -1;
}

/* An archive keeps the directories of the machine that made it. */
static int
find_data(struct served *d)
{
	char first[PATH_MAX + sizeof FIRST_SEGMENT];
	struct stat st;

	while (lstat(d->path, &st) == 0 && S_ISDIR(st.st_mode)) {
		snprintf(first, sizeof first, "%s/" FIRST_SEGMENT, d->path);
		if (lstat(first, &st) == 0 && S_ISREG(st.st_mode)) {
			d->segment_bytes = st.st_size;
			return st.st_size > 0 ? 0 : -1;
		}
		if (enter_only_child(d) != 0)
			return -1;
	}
	return lstat(d->path, &st) == 0 && S_ISREG(st.st_mode) &&
		st.st_size == d->bytes ?
	    0 :
	    -1;
}

/* Opens the file that has the segment, and sets *first to the file's first one.
 */
static int
open_segment(int64_t *first, const struct served *d, int64_t segment)
{
	char path[PATH_MAX + 32];
	int fd;

	*first = segment;
	snprintf(path, sizeof path, "%s/%0*" PRId64, d->path, SEGMENTS_DIGITS,
	    segment);
	fd = open(path, O_RDONLY | O_NOFOLLOW);
	for (int64_t i = segment;
	     fd < 0 && errno == ENOENT && i >= segment - segment % SEGMENTS_RUN;
	     i--) {
		snprintf(path, sizeof path, "%s/%0*" PRId64 "." SEGMENTS_ZEROS,
		    d->path, SEGMENTS_DIGITS, i);
		if ((fd = open(path, O_RDONLY | O_NOFOLLOW)) >= 0)
			*first = i;
	}
	return fd;
}

/* Sets *segment to that of the file which it has tried; -1: the only one. */
static ssize_t
read_some(int64_t *segment, const struct served *d, char *data, size_t n,
    int64_t offset)
{
	ssize_t got;
	int fd;

	*segment = -1;
	if (d->segment_bytes > 0) {
		fd = open_segment(segment, d, offset / d->segment_bytes);
		offset -= *segment * d->segment_bytes;
	} else {
		fd = open(d->path, O_RDONLY | O_NOFOLLOW);
	}
	if (fd < 0)
		return -1;
	got = pread(fd, data, n, offset);
	close(fd);
	return got;
}

static void
complain(struct served *d, int64_t segment, const char *cause)
{
	struct complaint c = { .segment = segment };

	snprintf(c.cause, sizeof c.cause, "%s", cause);
	if (!d->complained)
		spawn_tell(d->parent, &c, sizeof c);
	d->complained = true;
}

/* What lies beyond the end, in the last sector, stays as it is. */
static bool
read_all(struct served *d, char *data, size_t n, int64_t offset)
{
	while (n > 0 && offset < d->bytes) {
		int64_t segment;
		ssize_t got = read_some(&segment, d, data, n, offset);

		if (got <= 0) {
			complain(d, segment,
			    got < 0 ? strerror(errno) : "a disk is too short");
			return false;
		}
		data += got;
		n -= (size_t)got;
		offset += got;
	}
	return true;
}

/* Any request but a read within the disk ends the connection. */
static void
serve_client(struct served *d, int fd)
{
	uint64_t size = (uint64_t)(d->bytes + SECTOR - 1) / SECTOR * SECTOR;
	struct nbd_greeting hello = { .magic = htobe64(NBD_OLD_MAGIC),
		.bytes = htobe64(size),
		.flags = htobe32(NBD_READ_ONLY) };
	struct nbd_request r;

	memcpy(hello.text, "NBDMAGIC", sizeof hello.text);
	spawn_tell(fd, &hello, sizeof hello);
	while (recv(fd, &r, sizeof r, MSG_WAITALL) == sizeof r &&
	    be32toh(r.magic) == NBD_REQUEST_MAGIC &&
	    be16toh(r.type) == NBD_READ) {
		struct nbd_reply reply = { htobe32(NBD_REPLY_MAGIC), 0,
			r.cookie };
		uint64_t offset = be64toh(r.offset);
		size_t n = be32toh(r.bytes);
		char *data;

		if (n > READ_MAX || offset > size || n > size - offset)
			return;
		data = x_calloc(1, n + 1);
		if (!read_all(d, data, n, (int64_t)offset))
			reply.error = htobe32(NBD_EIO);
		spawn_tell(fd, &reply, sizeof reply);
		spawn_tell(fd, data, reply.error == 0 ? n : 0);
		x_free(data);
	}
}

static void
serve(void *arg, int parent)
{
	struct served *d = arg;
	int listener = parent + 1, fd;

	signal(SIGPIPE, SIG_IGN);
	signal(SIGTERM, SIG_DFL);
	d->parent = parent;
	if (find_data(d) != 0) {
		complain(d, -1, "a disk is missing, or has the wrong size");
		return;
	}
	while ((fd = accept(listener, NULL, NULL)) >= 0) {
		serve_client(d, fd);
		close(fd);
	}
}

int
diskserve_start(struct spawn *server, const char *socket_path,
    const char *archive, int64_t bytes, struct err *err)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	struct served d = { .bytes = bytes };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0), rc;

	*server = SPAWN_NONE;
	snprintf(d.path, sizeof d.path, "%s", archive);
	snprintf(address.sun_path, sizeof address.sun_path, "%s", socket_path);
	if (fd < 0 ||
	    bind(fd, (struct sockaddr *)&address, sizeof address) != 0 ||
	    listen(fd, SOMAXCONN) != 0)
		rc = files_fail("listen at", socket_path, err);
	else
		rc = spawn_fork_talk(server, serve, &d, fd, err);
	spawn_close_fd(&fd);
	return rc;
}

int
diskserve_check(const struct spawn *server, int64_t *segment, struct err *err)
{
	struct complaint c = { .segment = -1 };
	ssize_t n = recv(server->out, &c, sizeof c, MSG_DONTWAIT);

	if (n < 0)
		return 0;
	*segment = c.segment;
	if (n == 0)
		return err_set(err, ERR_FAILED, "its reader has ended");
	return err_set(err, ERR_FAILED, "%s", c.cause);
}

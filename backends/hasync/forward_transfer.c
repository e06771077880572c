/* Carries the files of a forwarded command to a folder on guard's host, and its
 * results back. Whoever uses the folder shares its lock, and the host's end
 * removes it after the last of them. It lies among the unpacked sources, whose
 * upkeep removes what a power cut has left: see backends/source/sources.c. */
#include "backends/hasync/forward_transfer.h"

#include <fcntl.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "backends/journal/local_state.h"
#include "backends/step/digest.h"
#include "backends/step/files.h"
#include "core/base/mem.h"
#include "core/base/units.h"

enum { CLOSE_MS = 5000, ABSENT = -1, SAMPLE_BYTES = 4 << 20 };

struct sample {
	int64_t size;
	int64_t stamp; /* differs if the file's time does */
	char text[CHECKSUM_HEX +
	    24]; /* the size, and a digest; "": unreadable */
};

static struct sample
sample_of(const char *path, int64_t offset)
{
	struct sample s = { 0 };
	char hex[CHECKSUM_HEX], *data;
	struct stat st;
	ssize_t n;
	int fd;

	if (stat(path, &st) != 0 || !S_ISREG(st.st_mode) ||
	    (fd = open(path, O_RDONLY | O_CLOEXEC)) < 0)
		return s;
	data = x_calloc(1, SAMPLE_BYTES);
	/* NFS renews a file's attributes when it is opened. */
	if (fstat(fd, &st) == 0 &&
	    (n = pread(fd, data, SAMPLE_BYTES, offset)) >= 0) {
		s.size = st.st_size;
		s.stamp = (int64_t)((uint64_t)st.st_mtim.tv_sec << 30) |
		    st.st_mtim.tv_nsec;
		snprintf(s.text, sizeof s.text, "%lld %s", (long long)s.size,
		    digest_xxh64(hex, data, (size_t)n));
	}
	x_free(data);
	close(fd);
	return s;
}

/* --- The caller --- */

int
forward_transfer_open(struct forward_transfer *t, struct hostexec to,
    const char *const *argv, struct err *err)
{
	t->stream.tool = &t->tool;
	if (hostexec_start(&t->tool, to, argv, SPAWN_PIPES, err) == 0 &&
	    file_stream_expect(&t->stream, FILE_STREAM_ANSWER, err) == 0) {
		snprintf(t->folder, sizeof t->folder, "%.*s", PATH_MAX - 1,
		    t->stream.data);
		return 0;
	}
	if (t->tool.status == ERR_USAGE)
		err_set(err, ERR_USAGE,
		    "xendeck on the hosts is too old to copy files; upgrade it "
		    "with xendeck ha enable");
	return -1;
}

void
forward_transfer_close(struct forward_transfer *t, bool waits)
{
	struct err ignored;

	t->tool.stall_ms = CLOSE_MS;
	if (waits && t->tool.child.pid != 0)
		tool_finish(&t->tool, NULL, &ignored);
	tool_free(&t->tool);
}

/* With equal sizes and times, as on a share, only the beginning is read. */
int
forward_transfer_compare(struct forward_transfer *t, const char *path,
    const char *there, struct err *err)
{
	struct file_stream *s = &t->stream;

	for (int64_t offset = 0;; offset += SAMPLE_BYTES) {
		struct sample own = sample_of(path, offset);

		if (own.text[0] == '\0')
			return 0;
		if (file_stream_say(s, FILE_STREAM_SAMPLE, offset, there,
			err) != 0 ||
		    file_stream_expect(s, FILE_STREAM_ANSWER, err) != 0)
			return -1;
		if (strcmp(s->data, own.text) != 0)
			return 0;
		if (s->number == own.stamp || offset + SAMPLE_BYTES >= own.size)
			return 1;
		t->bytes = own.size;
		if (s->moved != NULL)
			s->moved(s->arg, SAMPLE_BYTES);
	}
}

int
forward_transfer_prepare(struct forward_transfer *t, const char *slot,
    int64_t bytes, struct err *err)
{
	t->bytes = bytes;
	if (file_stream_say(&t->stream, FILE_STREAM_PREPARE, bytes, slot,
		err) != 0)
		return -1;
	return file_stream_expect(&t->stream, FILE_STREAM_ANSWER, err);
}

int
forward_transfer_put(struct forward_transfer *t, const char *name,
    const char *path, struct err *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC), rc;

	if (fd < 0)
		return files_fail("read", path, err);
	rc = file_stream_say(&t->stream, FILE_STREAM_PUT, 0, name, err);
	if (rc == 0)
		rc = file_stream_send_file(&t->stream, fd, name, err);
	close(fd);
	return rc == 0 ?
	    file_stream_expect(&t->stream, FILE_STREAM_ANSWER, err) :
	    -1;
}

int
forward_transfer_get(struct forward_transfer *t, const char *directory,
    const char *name, bool is_tree, struct err *err)
{
	if (file_stream_say(&t->stream, FILE_STREAM_GET, 0, name, err) != 0 ||
	    file_stream_expect(&t->stream, FILE_STREAM_ANSWER, err) != 0)
		return -1;
	if ((t->bytes = t->stream.number) < 0)
		return 1;
	return file_stream_receive(&t->stream, directory, name, is_tree, err);
}

/* --- The host --- */

struct server {
	struct file_stream stream;
	char folder[PATH_MAX];
	char *slot; /* its path; or NULL */
};

/* A key or a plan may use the reserve. */
static int
check_space(const char *folder, int64_t bytes, struct err *err)
{
	char needed[UNITS_TEXT], spare[UNITS_TEXT];
	struct statvfs fs;
	int64_t kb;

	if (statvfs(folder, &fs) != 0)
		return files_fail("read", folder, err);
	kb = (int64_t)(fs.f_bavail * fs.f_frsize >> 10) -
	    (SPOOL_RESERVE_MB << 10);
	if (bytes < 1 << 20 || bytes >> 10 <= kb)
		return 0;
	return err_set(err, ERR_FAILED,
	    "it needs %s, but /var/lib/xendeck has only %s to spare. Enlarge "
	    "that file system; a disk image also needs twice its data there. "
	    "For an ISO, put it on another disk of guard's host and add "
	    "--there",
	    units_text_kb(needed, bytes >> 10),
	    units_text_kb(spare, kb > 0 ? kb : 0));
}

static int
send_result(struct server *s, const char *name, struct err *err)
{
	char *path = x_asprintf("%s/%s", s->slot, name);
	int64_t bytes = ABSENT;
	struct stat st;
	int rc;

	if (lstat(path, &st) == 0)
		bytes = S_ISREG(st.st_mode) ? st.st_blocks * 512 : 0;
	rc = file_stream_say(&s->stream, FILE_STREAM_ANSWER, bytes, "", err);
	if (rc == 0 && bytes != ABSENT)
		rc = file_stream_send_tree(&s->stream, AT_FDCWD, path, err);
	x_free(path);
	return rc;
}

static int
send_sample(struct file_stream *s, const char *path, struct err *err)
{
	struct sample own = sample_of(path, s->number);

	return file_stream_say(s, FILE_STREAM_ANSWER, own.stamp, own.text, err);
}

static int
create_slot(struct server *s, const char *name, struct err *err)
{
	x_free(s->slot);
	s->slot = x_asprintf("%s/%s", s->folder, name);
	if (mkdir(s->slot, 0700) != 0)
		return files_fail("create", s->slot, err);
	return check_space(s->slot, s->stream.number, err);
}

static int
answer(struct server *s, const char *name, struct err *err)
{
	int rc;

	if (s->stream.kind == FILE_STREAM_SAMPLE)
		return send_sample(&s->stream, name, err);
	if (s->stream.kind == FILE_STREAM_GET && s->slot != NULL)
		return send_result(s, name, err);
	if (s->stream.kind == FILE_STREAM_PREPARE)
		rc = create_slot(s, name, err);
	else if (s->stream.kind == FILE_STREAM_PUT && s->slot != NULL)
		rc = file_stream_receive(&s->stream, s->slot, name, false, err);
	else
		rc = err_set(err, ERR_FAILED, "unknown request");
	return rc == 0 ?
	    file_stream_say(&s->stream, FILE_STREAM_ANSWER, 0, "", err) :
	    -1;
}

/* Returns its lock. */
static int
create_folder(char folder[PATH_MAX], struct err *err)
{
	struct local_state state;
	const char *top;

	if (local_state_init(&state, err) != 0)
		return -1;
	top = dirname(state.journal);
	snprintf(folder, PATH_MAX, "%s/sources", top);
	if (files_make_directories(folder, err) != 0)
		return -1;
	snprintf(folder, PATH_MAX, "%s/sources/XXXXXX", top);
	if (mkdtemp(folder) == NULL)
		return files_fail("create", folder, err);
	return files_try_lock(folder, FILES_SHARED, err);
}

/* A job can outlive the connection. */
static void
remove_folder(const char *folder)
{
	int lock = files_try_lock(folder, FILES_EXCLUSIVE, NULL);

	if (lock >= 0) {
		files_remove_tree(folder, NULL);
		close(lock);
	} else if (fork() == 0) {
		setsid();
		for (int fd = 0; fd <= STDERR_FILENO; fd++)
			close(fd);
		if (flock(open(folder, O_RDONLY | O_CLOEXEC), LOCK_EX) == 0)
			files_remove_tree(folder, NULL);
		_exit(0);
	}
}

int
forward_transfer_serve(struct err *err)
{
	struct server s = { .stream = {
				.in = STDIN_FILENO, .out = STDOUT_FILENO } };
	int lock, rc;

	tool_catch_signals();
	if ((lock = create_folder(s.folder, err)) < 0)
		return -1;
	rc = file_stream_say(&s.stream, FILE_STREAM_ANSWER, 0, s.folder, err);
	while (rc == 0 && file_stream_next(&s.stream, NULL) == 0) {
		char *name = x_strdup(s.stream.data);

		rc = answer(&s, name, err);
		x_free(name);
	}
	close(lock);
	remove_folder(s.folder);
	x_free(s.slot);
	return rc;
}

int
forward_transfer_hold(const char *folder, struct err *err)
{
	int lock = files_try_lock(folder, FILES_SHARED, NULL);

	if (lock >= 0 && fcntl(lock, F_SETFD, 0) == 0 &&
	    access(folder, F_OK) == 0)
		return 0;
	return err_set(err, ERR_FAILED,
	    "guard moved or the connection broke while files were copied; run "
	    "the command again");
}

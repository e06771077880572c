/* Both ends derive a slot from the typed name, so the command line travels
 * unchanged, and a name in a form finds its file too. */
#define _GNU_SOURCE /* syncfs */
#include "tui/session/hopfiles.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/hasync/forward_transfer.h"
#include "backends/source/children.h"
#include "backends/source/companions.h"
#include "backends/ssh/sshbatch.h"
#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"

#define FORWARDED_TO "XENDECK_FORWARDED_TO"

enum { SLOT = 9, TEXT_MAX = 64 << 20, TERMINAL_MS = 500, LOG_MS = 30000 };

struct hopfiles {
	struct forward_transfer transfer;
	struct taskrun run;
	int64_t moved, shown_ms;
	const char *done; /* what happens to those bytes */
	bool is_terminal;
	bool has_failed;
};

static const char *
slot_of(char out[SLOT], const char *typed)
{
	snprintf(out, SLOT, "%08x",
	    (unsigned)hash_more(HASH_START, typed, strlen(typed)));
	return out;
}

/* --- Progress --- */

static void
begin_progress(struct hopfiles *f, const char *done)
{
	f->done = done;
	f->moved = 0;
	f->shown_ms = tool_now_ms();
}

static void
show_progress(void *arg, size_t bytes)
{
	struct hopfiles *f = arg;
	char size[UNITS_TEXT];

	f->moved += (int64_t)bytes;
	if (tool_now_ms() - f->shown_ms <
	    (f->is_terminal ? TERMINAL_MS : LOG_MS))
		return;
	f->shown_ms = tool_now_ms();
	dprintf(STDERR_FILENO, "  %s", units_text_kb(size, f->moved >> 10));
	if (f->transfer.bytes >= f->moved)
		dprintf(STDERR_FILENO, " of %s",
		    units_text_kb(size, f->transfer.bytes >> 10));
	dprintf(STDERR_FILENO, " %s%s", f->done,
	    f->is_terminal ? "\033[K\r" : "\n");
}

/* Returns rc. */
static int
end_progress(struct hopfiles *f, int rc)
{
	if (f->is_terminal)
		dprintf(STDERR_FILENO, "\033[K");
	f->has_failed |= rc < 0;
	return rc;
}

/* --- Where it was typed --- */

struct hopfiles *
hopfiles_open(const struct hop *h, const char *const *words, struct err *err)
{
	struct hostexec to = HOSTEXEC_AT(h->conf, h->host);
	struct hopfiles *f = x_calloc(1, sizeof *f);

	f->run.conf = h->conf;
	to.sockets = h->is_brisk ? SSHBATCH_UNSHARED : NULL;
	f->is_terminal = isatty(STDERR_FILENO);
	f->transfer.stream.moved = show_progress;
	f->transfer.stream.arg = f;
	if (forward_transfer_open(&f->transfer, to, words, err) == 0)
		return f;
	hopfiles_close(f, false);
	return NULL;
}

void
hopfiles_close(struct hopfiles *f, bool is_connected)
{
	if (f == NULL)
		return;
	forward_transfer_close(&f->transfer, is_connected && !f->has_failed);
	arena_free(&f->run.mem);
	x_free(f);
}

const char *
hopfiles_folder(const struct hopfiles *f)
{
	return f != NULL ? f->transfer.folder : "";
}

/* Adds the space that its copy needs. */
static int
measure(int64_t *bytes, const char *path, bool is_text, struct err *err)
{
	struct stat st;
	int64_t size;
	int fd;

	if (stat(path, &st) != 0)
		return files_fail("read", path, err);
	if (is_text && S_ISFIFO(st.st_mode))
		return 0;
	if (!S_ISREG(st.st_mode) && !S_ISBLK(st.st_mode))
		return err_set(err, ERR_FAILED, "it is not a regular file");
	if ((fd = open(path, O_RDONLY | O_CLOEXEC)) < 0)
		return files_fail("read", path, err);
	size = lseek(fd, 0, SEEK_END);
	close(fd);
	if (is_text && size > TEXT_MAX)
		return err_set(err, ERR_FAILED, "it is too large");
	*bytes += S_ISREG(st.st_mode) && st.st_blocks * 512 < size ?
	    st.st_blocks * 512 :
	    size;
	return spool_check_size(size, err);
}

/* The file that an image's path stands for; NULL and why. The host does not get
 * a disk's children, so it could not refuse that disk. */
static const char *
main_file(struct hopfiles *f, const char *source, struct err *err)
{
	const char *path = companions_main_file(&f->run, source, err);

	if (path == NULL || children_check_source(&f->run, path, err) != 0)
		return NULL;
	return path;
}

int
hopfiles_compare(struct hopfiles *f, const char *path, struct err *err)
{
	const struct bundle *all;
	int parent, rc;

	if ((path = main_file(f, path, err)) == NULL)
		return -1;
	if (children_is_source_suspended(&f->run, path))
		return 0; /* the host's copy may not show that */
	parent = (int)(str_base_name(path) - path);
	begin_progress(f, "compared");
	if ((rc = forward_transfer_compare(&f->transfer, path, path, err)) != 1)
		return end_progress(f, rc);
	all = companions_list(&f->run, path);
	for (size_t i = 1; rc == 1 && i < all->n; i++) {
		const char *own = all->members[i].path;
		const char *there = taskrun_text(&f->run, "%.*s%s", parent,
		    path, str_base_name(own));

		rc = forward_transfer_compare(&f->transfer, own, there, err);
	}
	return end_progress(f, rc);
}

int
hopfiles_send(struct hopfiles *f, const char *typed, const char *path,
    enum hopfiles_content content, struct err *err)
{
	struct bundle_file first = { .path = path };
	const struct bundle_file *files = &first;
	struct buf stamps = BUF_INIT(BUF_UNLIMITED);
	char slot[SLOT];
	int64_t bytes = 0;
	size_t n = 1;
	int rc;

	if (content != HOPFILES_TEXT &&
	    (path = first.path = main_file(f, path, err)) == NULL)
		return -1;
	rc = measure(&bytes, path, content == HOPFILES_TEXT, err);
	if (rc == 0 && content != HOPFILES_TEXT) {
		const struct bundle *all = companions_list(&f->run, path);

		files = all->members;
		n = all->n;
	}
	for (size_t i = 1; rc == 0 && i < n; i++)
		rc = measure(&bytes, files[i].path, false, err);
	if (rc == 0)
		rc = forward_transfer_prepare(&f->transfer,
		    slot_of(slot, typed), bytes, err);
	for (size_t i = 0; content != HOPFILES_NAME && i < n; i++)
		bundle_stamp(&stamps, files[i].path);
	begin_progress(f, "copied");
	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = forward_transfer_put(&f->transfer,
		    str_base_name(files[i].path),
		    content == HOPFILES_NAME ? "/dev/null" : files[i].path,
		    err);
	/* The host needs only the sign of a saved memory. */
	if (rc == 0 && content != HOPFILES_TEXT &&
	    children_is_source_suspended(&f->run, path))
		rc = forward_transfer_put(&f->transfer, "suspended.vmss",
		    "/dev/null", err);
	if (rc == 0 && stamps.len > 0)
		rc = bundle_check_unwritten(&f->run, stamps.p, err);
	buf_free(&stamps);
	return end_progress(f, rc);
}

int
hopfiles_expect(struct hopfiles *f, const char *typed, struct err *err)
{
	char slot[SLOT];

	return forward_transfer_prepare(&f->transfer, slot_of(slot, typed), 0,
	    err);
}

static int
sync_tree(const char *directory, struct err *err)
{
	int fd = open(directory, O_RDONLY | O_CLOEXEC);
	int rc = fd >= 0 && syncfs(fd) == 0 ?
	    0 :
	    files_fail("write to", directory, err);

	spawn_close_fd(&fd);
	return rc;
}

int
hopfiles_fetch(struct hopfiles *f, const char *path, enum hopfiles_result kind,
    struct err *err)
{
	const char *name = str_base_name(path);
	const char *parent =
	    taskrun_text(&f->run, "%.*s.", (int)(name - path), path);
	char stage[PATH_MAX];
	int rc;

	tool_catch_signals();
	snprintf(stage, sizeof stage, "%sxendeck-XXXXXX", parent);
	if (kind == HOPFILES_TREE && files_make_directories(parent, err) != 0)
		return -1;
	if (mkdtemp(stage) == NULL)
		return files_fail("create", path, err);
	begin_progress(f, "copied");
	rc = forward_transfer_get(&f->transfer, stage, name,
	    kind == HOPFILES_TREE, err);
	if (rc == 0 && kind == HOPFILES_TREE)
		rc = sync_tree(stage, err);
	if (rc == 0)
		rc = files_publish(taskrun_text(&f->run, "%s/%s", stage, name),
		    path, kind == HOPFILES_REPLACE, err);
	files_remove_tree(stage, NULL);
	return end_progress(f, rc == 0 ? files_sync(parent, err) : rc);
}

/* --- Where it runs --- */

static const char *
own_folder(void)
{
	const char *folder = getenv(HOPFILES_FOLDER);

	return folder != NULL && folder[0] != '\0' ? folder : NULL;
}

int
hopfiles_serve(struct err *err)
{
	return forward_transfer_serve(err);
}

int
hopfiles_arrive(const char *host, struct err *err)
{
	setenv(FORWARDED_TO, host, 1);
	return own_folder() != NULL ? forward_transfer_hold(own_folder(), err) :
				      0;
}

const char *
hopfiles_host(void)
{
	return getenv(FORWARDED_TO);
}

void
hopfiles_settle(void)
{
	unsetenv(FORWARDED_TO);
	unsetenv(HOPFILES_FOLDER);
}

/* Of a VMware folder, the files arrive without the folder. */
static bool
stands_for_folder(const char *slot, const char *name)
{
	struct taskrun t = { .conf = NULL };
	const bool stands =
	    access(taskrun_text(&t, "%s/%s", slot, name), F_OK) != 0 &&
	    companions_main_file(&t, slot, NULL) != NULL;

	arena_free(&t.mem);
	return stands;
}

char *
hopfiles_path(const char *typed, bool is_directory)
{
	const char *folder = own_folder();
	char slot[SLOT], path[PATH_MAX];

	if (folder == NULL)
		return NULL;
	snprintf(path, sizeof path, "%s/%s", folder, slot_of(slot, typed));
	if (access(path, F_OK) != 0)
		return NULL;
	if (is_directory || stands_for_folder(path, str_base_name(typed)))
		return x_strdup(path);
	return x_asprintf("%s/%s", path, str_base_name(typed));
}

/* Checks a plan's files before its first step, so that a missing permission
 * cannot stop a job after a fence or another change. It changes nothing. */
#include "backends/repository/fileaccess.h"

#include <errno.h>
#include <grp.h>
#include <libgen.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/os/groupdir.h"
#include "backends/repository/passfile.h"
#include "backends/repository/repository.h"
#include "core/base/quote.h"
#include "core/commands/taskstep.h"

enum { USE = R_OK | W_OK | X_OK, ALL_LEVELS = 4 };

static bool
is_denied(const char *path, int mode)
{
	return access(path, mode) != 0 && (errno == EACCES || errno == EROFS);
}

static const char *
quoted(struct taskrun *t, const char *word)
{
	const char *text;
	struct buf b = BUF_INIT(BUF_UNLIMITED);

	quote_argv(&b, TOOL_ARGV(":", word));
	text =
	    b.len > 0 && strchr(b.p, ' ') != NULL ? strchr(b.p, ' ') + 1 : "";
	text = arena_strdup(&t->mem, text);
	buf_free(&b);
	return text;
}

/* The command that gives `top` to the journal's group; or NULL. */
static const char *
remedy(struct taskrun *t, const char *top)
{
	const struct group *known;
	const char *group, *path;
	struct stat st;

	if (top == NULL || !groupdir_is_shared(t->state) ||
	    stat(t->state, &st) != 0)
		return NULL;
	known = getgrgid(st.st_gid);
	group = known != NULL ?
	    quoted(t, known->gr_name) :
	    taskrun_text(t, "%lu", (unsigned long)st.st_gid);
	path = quoted(t, top);
	if (stat(top, &st) == 0)
		return taskrun_text(t,
		    "chgrp -R %s %s && chmod -R g=u %s && find %s -type d "
		    "-exec chmod g+s {} +",
		    group, path, path, path);
	return errno == ENOENT ?
	    taskrun_text(t, "install -d -m 2770 -g %s %s", group, path) :
	    NULL; /* a directory above it is closed */
}

/* After is_denied. top: the directory to share, or NULL. */
static int
refuse(struct taskrun *t, const char *action, const char *path, const char *top,
    struct err *err)
{
	int cause = errno;
	const char *command = cause == EACCES ? remedy(t, top) : NULL;
	const char *text =
	    taskrun_text(t, "cannot %s %s: %s", action, path, strerror(cause));
	const char *whole = taskrun_text(t, "%s. To share it, run as root: %s",
	    text, command != NULL ? command : "");

	/* A truncated command could name another directory. */
	return err_set(err, ERR_REFUSED, "%s",
	    command != NULL && strlen(whole) < sizeof err->msg ? whole : text);
}

int
fileaccess_check_read(struct taskrun *t, const char *top, const char *path,
    struct err *err)
{
	return is_denied(path, R_OK) ? refuse(t, "read", path, top, err) : 0;
}

/* Steps replace files by renaming, so a file only has to be readable. borg's
 * locks are always private. */
static int
check_entries(struct taskrun *t, const char *top, const char *directory,
    int depth, struct err *err)
{
	struct repository_names names = { 0 };

	repository_add_entries(&names, t, directory);
	for (size_t i = 0; i < names.n; i++) {
		const char *path =
		    taskrun_text(t, "%s/%s", directory, names.v[i]);
		struct stat st;

		if (strncmp(names.v[i], "lock.", 5) == 0 ||
		    lstat(path, &st) != 0)
			continue;
		if (S_ISREG(st.st_mode) &&
		    fileaccess_check_read(t, top, path, err) != 0)
			return -1;
		if (S_ISDIR(st.st_mode) && is_denied(path, USE))
			return refuse(t, "write to", path, top, err);
		if (S_ISDIR(st.st_mode) && depth > 1 &&
		    check_entries(t, top, path, depth - 1, err) != 0)
			return -1;
	}
	return 0;
}

/* The directory must be usable for `depth` levels, or possible to create. */
static int
check_directory(struct taskrun *t, const char *top, const char *directory,
    int depth, struct err *err)
{
	char *path = arena_strdup(&t->mem, directory);
	int mode = USE;

	while (access(path, F_OK) != 0 && errno == ENOENT && strlen(path) > 1) {
		path = dirname(path);
		mode = W_OK | X_OK;
	}
	if (is_denied(path, mode))
		return refuse(t, "write to", path, top, err);
	return depth > 0 ? check_entries(t, top, directory, depth, err) : 0;
}

/* TOP/CLUSTER/VM */
static int
check_of_vm(struct taskrun *t, const char *top, int depth, struct err *err)
{
	return check_directory(t, top,
	    taskrun_text(t, "%s/%s/%s", top,
		repository_encode(t, t->args.cluster),
		repository_encode(t, t->args.vm)),
	    depth, err);
}

static int
check_secret(struct taskrun *t, const char *file, struct err *err)
{
	if (file == NULL || fileaccess_check_read(t, NULL, file, err) == 0)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "cannot read %s: %s. Give this user read access, or run the "
	    "command as root",
	    file, strerror(EACCES));
}

static int
check_backup(struct taskrun *t, bool stores, struct err *err)
{
	const char *store = taskrun_store(t);

	if (check_secret(t, passfile_path(&t->mem, t->conf), err) != 0 ||
	    check_of_vm(t, taskrun_store_cache(t), 1, err) != 0)
		return -1;
	for (enum borg_directory d = 0; stores && d < BORG_DIRECTORIES; d++) {
		const char *own = borg_directory(t, d);

		if (own != NULL && check_directory(t, NULL, own, 0, err) != 0)
			return -1;
	}
	/* A read-only store serves restores, and must stop no other store. */
	return stores && store[0] == '/' && !borg_is_unwritable(store) ?
	    check_of_vm(t, store, ALL_LEVELS, err) :
	    0;
}

static int
check_templates(struct taskrun *t, struct err *err)
{
	const char *top = taskrun_templates(t);

	if (check_directory(t, top, top, 0, err) != 0)
		return -1;
	return check_directory(t, top,
	    taskrun_text(t, "%s/%s", top, t->args.name), 0, err);
}

static int
check_task(struct taskrun *t, const struct taskstep *step, bool stores,
    struct err *err)
{
	const char *own = taskrun_directory(t);

	if (check_directory(t, NULL, t->state, 0, err) != 0 ||
	    check_directory(t, own, own, 0, err) != 0)
		return -1;
	if (t->args.replica.host[0] != '\0' || step->id == TASKSTEP_PRECOPY)
		return check_of_vm(t,
		    taskrun_text(t, "%s/replica-cache", t->state), 1, err);
	if (step->opens_store || step->id == TASKSTEP_OVERWRITE ||
	    (step->id == TASKSTEP_COPY && t->args.backup.id[0] != '\0'))
		return check_backup(t, stores, err);
	if (stores && step->edits_templates)
		return check_templates(t, err);
	return 0;
}

/* A peer reads these files on its own disk. */
static int
check_fence(struct taskrun *t, const struct request *r, struct err *err)
{
	const struct conf_host *h = &t->conf->hosts[r->host];

	if (request_on_peer(r) || strcmp(r->arg, "confirm") == 0)
		return 0;
	for (size_t i = 0; i < h->nfences; i++)
		if (check_secret(t, h->fences[i].password_file, err) != 0 ||
		    check_secret(t, h->fences[i].secrets_file, err) != 0)
			return err_prefix(err,
			    "cannot use the fence device of %s", h->name);
	return 0;
}

int
fileaccess_check_plan(const struct plan *p, const struct conf *conf,
    const char *state, bool stores, struct err *err)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		struct taskrun t = { .conf = conf, .state = state };

		if (conf->hosts[r->host].transport == TRANSPORT_SIM ||
		    (r->flags & REQUEST_OPTIONAL) != 0)
			continue;
		if (r->op == REQ_FENCE) {
			rc = check_fence(&t, r, err);
		} else if (request_runs_task(r)) {
			t.args = stepcodec_read(&t.mem, r->body);
			rc = check_task(&t, taskstep_of(r), stores, err);
		}
		arena_free(&t.mem);
	}
	return rc;
}

/* Finds the repositories in a store, which borg itself cannot do. A login that
 * allows only `borg serve` ignores our command, so the answer counts only
 * between its two sentinels. */
#include "backends/repository/backup_browse.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "backends/repository/fileaccess.h"
#include "backends/repository/storessh.h"
#include "backends/repository/successor.h"
#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/config/confstore.h"

#define BEGIN "xendeck-begin"
#define END   "xendeck-end"

static void
add_states(struct browsed *found, struct taskrun *t, const char *top,
    const char *vm)
{
	struct repository_names files = { 0 };

	repository_add_entries(&files, t, taskrun_text(t, "%s/%s", top, vm));
	for (size_t i = 0; i < files.n; i++)
		if (strncmp(files.v[i], "index.", 6) == 0)
			repository_add_name(&found->states, t,
			    taskrun_text(t, "%s/%s", vm, files.v[i]));
}

/* A successor counts as its VM's repository. */
static void
add_folder(struct browsed *found, struct taskrun *t, const char *folder)
{
	const char *suffix = strstr(folder, SUCCESSOR_SUFFIX);

	if (str_same(suffix, SUCCESSOR_SUFFIX) && suffix > folder)
		folder =
		    arena_strndup(&t->mem, folder, (size_t)(suffix - folder));
	repository_add_name(&found->vms, t, folder);
}

/* A directory that this user may not enter counts as a repository. */
static int
browse_local(struct browsed *found, struct taskrun *t, const char *top,
    struct err *err)
{
	struct repository_names all = { 0 };

	repository_share_store(t);
	if (fileaccess_check_read(t, taskrun_store(t), top, err) != 0)
		return -1;
	if (access(taskrun_text(t, "%s/.", top), R_OK) != 0 && errno != ENOENT)
		return files_fail("read", top, err);
	repository_add_entries(&all, t, top);
	for (size_t i = 0; i < all.n; i++)
		if (access(taskrun_text(t, "%s/%s/config", top, all.v[i]),
			F_OK) == 0 ||
		    (errno == EACCES && strcmp(all.v[i], "lost+found") != 0))
			add_folder(found, t, all.v[i]);
	for (size_t i = 0; i < all.n; i++)
		add_states(found, t, top, all.v[i]);
	return 0;
}

const char *
backup_browse_folder(struct taskrun *t)
{
	struct confstore_url u;

	/* Braces are borg's placeholders, and a quote would end ours. */
	if (!confstore_read_url(&u, taskrun_store(t)) ||
	    strpbrk(taskrun_store(t), "{'") != NULL || u.user[0] == '-' ||
	    u.server[0] == '-')
		return NULL;
	u.path = taskrun_text(t, "%s/", u.path);
	/* Both of these begin at the home directory. */
	if (str_begins(u.path, "/./") || str_begins(u.path, "/~/"))
		return taskrun_text(t, "./%s", u.path + 3);
	return u.path;
}

int
backup_browse_log_in(struct tool *ssh, struct taskrun *t, const char *command,
    struct err *err)
{
	return storessh_start(ssh, taskrun_store(t), command, err);
}

static void
take_answer(struct browsed *found, struct taskrun *t, char *text)
{
	char *end, *rest;

	text = strstr(text, BEGIN "\n");
	end = text != NULL ? strstr(text, "\n" END "\n") : NULL;
	if (end == NULL)
		return;
	end[1] = '\0';
	for (char *line = strtok_r(text + sizeof BEGIN, "\n", &rest);
	     line != NULL; line = strtok_r(NULL, "\n", &rest)) {
		char *slash = strchr(line, '/');

		if (slash == NULL)
			found->seal = arena_strdup(&t->mem, line);
		if (slash != NULL && strncmp(slash, "/index.", 7) == 0)
			repository_add_name(&found->states, t, line);
		if (slash == NULL || slash == line || line[0] == '.' ||
		    strcmp(slash, "/config") != 0)
			continue;
		*slash = '\0';
		add_folder(found, t, line);
	}
}

/* Whether ls has printed that error. A login may print others. */
static bool
is_denial(const char *errors)
{
	const char *ls = strstr(errors, "ls: ");
	const char *cause = ls != NULL ? strstr(ls, "Permission denied") : NULL;

	return cause != NULL && cause < ls + strcspn(ls, "\n");
}

/* vms: a pattern for the server's shell. sealed: one of those folders; or NULL.
 */
static int
browse_remote(struct browsed *found, struct taskrun *t, const char *path,
    const char *vms, const char *sealed, struct err *err)
{
	const char *seal = sealed == NULL ?
	    "" :
	    taskrun_text(t,
		" && cd ./%s && ls -d lock.* data/* 2>/dev/null | cat config - "
		"| cksum",
		sealed);
	struct tool ssh;
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc;

	rc = backup_browse_log_in(&ssh, t,
	    taskrun_text(t,
		"env LC_ALL=C ls -- '%s' >/dev/null; echo " BEGIN
		"; cd '%s' && ls -d -- %s/config && ls -d -- %s/index.*%s; "
		"echo " END,
		path, path, vms, vms, seal),
	    err);
	if (rc == 0 && tool_finish(&ssh, &out, err) != 0 &&
	    (ssh.status < 0 || ssh.status == TOOL_SSH_FAILED))
		rc = -1;
	if (rc == 0 && ssh.errors.len > 0 && is_denial(ssh.errors.p))
		rc = err_set(err, ERR_FAILED,
		    "cannot read the backup store %s: Permission denied",
		    taskrun_store(t));
	if (rc == 0 && out.len > 0)
		take_answer(found, t, out.p);
	buf_free(&out);
	tool_free(&ssh);
	return rc;
}

int
backup_browse(struct browsed *found, struct taskrun *t, const char *cluster,
    struct err *err)
{
	const char *top = taskrun_text(t, "%s/%s", taskrun_store(t), cluster);
	const char *folder = backup_browse_folder(t);

	if (top[0] == '/')
		return browse_local(found, t, top, err);
	if (folder == NULL)
		return 0;
	return browse_remote(found, t, taskrun_text(t, "%s%s", folder, cluster),
	    "*", NULL, err);
}

/* Returns "" if that folder has no state, and NULL if it has several. */
static const char *
state_of(const struct browsed *found, const char *vm)
{
	const char *state = "";
	size_t n = strlen(vm), count = 0;

	for (size_t i = 0; i < found->states.n; i++)
		if (strncmp(found->states.v[i], vm, n) == 0 &&
		    found->states.v[i][n] == '/') {
			state = found->states.v[i];
			count++;
		}
	return count <= 1 ? state : NULL;
}

const char *
backup_browse_state(const struct browsed *found, struct taskrun *t,
    const char *vm)
{
	const char *first = state_of(found, vm);
	const char *next =
	    state_of(found, taskrun_text(t, "%s" SUCCESSOR_SUFFIX, vm));

	if (first == NULL || next == NULL || (*first == '\0' && *next == '\0'))
		return NULL;
	return taskrun_text(t, "%s%s", first, next);
}

static const char *
local_seal(struct taskrun *t, const char *location)
{
	struct repository_names top = { 0 }, names = { 0 };
	struct buf text = BUF_INIT(TOOL_OUTPUT_MAX);
	const char *seal = NULL;

	repository_add_entries(&top, t, location);
	repository_add_entries(&names, t, taskrun_text(t, "%s/data", location));
	for (size_t i = 0; i < top.n; i++)
		if (str_begins(top.v[i], "lock."))
			repository_add_name(&names, t, top.v[i]);
	for (size_t i = 0; i < names.n; i++)
		buf_printf(&text, "%s\n", names.v[i]);
	if (files_read(&text, taskrun_text(t, "%s/config", location), NULL) ==
	    0)
		seal = taskrun_text(t, "%016" PRIx64,
		    hash_more(HASH_START, text.p, text.len));
	buf_free(&text);
	return seal;
}

/* Its location ends with CLUSTER/VM, whose encoding leaves a shell nothing to
 * expand. */
struct glance
backup_browse_glance(const struct repository *r)
{
	struct taskrun *t = r->t;
	const char *vm = str_base_name(r->home);
	const bool has_successor = !str_same(r->location, r->home);
	const char *top =
	    arena_strndup(&t->mem, r->home, (size_t)(vm - 1 - r->home));
	const char *folder = backup_browse_folder(t);
	struct browsed found = { 0 };
	struct err ignored;

	if (top[0] == '/' && has_successor)
		add_states(&found, t, top, str_base_name(r->location));
	if (top[0] == '/') {
		add_states(&found, t, top, vm);
		found.seal = local_seal(t, r->location);
	} else if (folder != NULL) {
		browse_remote(&found, t,
		    taskrun_text(t, "%s%s", folder, str_base_name(top)),
		    taskrun_text(t, "%s%s", vm, has_successor ? "*" : ""),
		    str_base_name(r->location), &ignored);
	}
	return (struct glance){ backup_browse_state(&found, t, vm),
		found.seal };
}

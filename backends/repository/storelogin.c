/* Probes the login to a remote store, and records the result in the cache. The
 * probe deletes an empty repository of its own, which an append-only server
 * refuses, and asks for a folder among the dated copies. It cannot show whether
 * the server makes such copies, nor what other logins may do. */
#include "backends/repository/storelogin.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <utime.h>

#include "backends/os/clock.h"
#include "backends/os/groupdir.h"
#include "backends/repository/repository.h"
#include "core/base/str.h"

#define FOLDER     GROUPDIR_OWN "-probe"
#define RESULT     "login"
#define RESTRICTED "restricted"
#define SHELL      "shell"

/* A nightly backup repeats a probe that is bad, or a week old. */
enum { BAD_S = 20 * 3600, GOOD_S = 6 * 86400 + BAD_S };

static const char *
recall(struct repository *r, struct taskrun *t)
{
	if (repository_select(r, t, repository_encode(t, t->args.cluster),
		FOLDER, NULL) != 0)
		return NULL;
	return repository_read_cache(r, RESULT);
}

bool
storelogin_is_restricted(struct taskrun *t)
{
	struct repository r;

	return str_same(recall(&r, t), RESTRICTED);
}

static bool
is_fresh(const struct repository *r, const char *result)
{
	struct stat st;

	return result != NULL &&
	    stat(repository_cache_file(r, RESULT), &st) == 0 &&
	    llabs(clock_wall_s() - st.st_mtime) <
	    (str_same(result, RESTRICTED) ? GOOD_S : BAD_S);
}

bool
storelogin_is_due(struct taskrun *t)
{
	struct repository r;
	const char *result = recall(&r, t);

	return !is_fresh(&r, result);
}

/* Whether borg fails, and for that reason. */
static bool
fails(struct repository *r, const char *const *words, enum borg_fault fault)
{
	struct err ignored;

	return repository_run_once(r, words, NULL, NULL, TOOL_STALL_MS,
		   &ignored) != 0 &&
	    r->fault == fault;
}

static bool
is_append_only(struct repository *r)
{
	const char *const *deletion =
	    TOOL_ARGV("delete", "--force", r->location);
	struct err ignored;

	if (fails(r, deletion, BORG_APPEND_ONLY))
		return true;
	return r->fault == BORG_ABSENT &&
	    repository_run_once(r, TOOL_ARGV("init", "-e", "none", r->location),
		NULL, NULL, TOOL_STALL_MS, &ignored) == 0 &&
	    fails(r, deletion, BORG_APPEND_ONLY);
}

static bool
is_kept_from_copies(struct repository *r)
{
	return fails(r,
	    TOOL_ARGV("list",
		taskrun_text(r->t, "%s/.copies/probe", taskrun_store(r->t))),
	    BORG_NOT_ALLOWED);
}

static void
record(const struct repository *r, const char *result)
{
	repository_write_cache(r, "location",
	    taskrun_text(r->t, "%s\n", r->location), NULL);
	repository_write_cache(r, RESULT, result, NULL);
	utime(repository_cache_file(r, RESULT), NULL);
}

/* Of several backups that end together, one probes. */
void
storelogin_probe(struct taskrun *t, bool has_shell)
{
	struct repository r;
	const char *result;
	struct err ignored;

	if (repository_select(&r, t, repository_encode(t, t->args.cluster),
		FOLDER, &ignored) != 0 ||
	    repository_lock(&r, true, &ignored) != 0)
		return;
	result = repository_read_cache(&r, RESULT);
	if (has_shell)
		record(&r, SHELL);
	else if (str_same(result, SHELL) || !is_fresh(&r, result))
		record(&r,
		    is_append_only(&r) && is_kept_from_copies(&r) ? RESTRICTED :
								    "other");
	repository_close(&r);
}

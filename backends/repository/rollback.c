/* Goes on with a repository that has gone back to a dated copy. borg refuses
 * one that is older than it remembers, because a server may be hiding backups.
 * That refusal would stop every restore and backup, so missing.c takes its
 * place: it names each backup that this machine has seen and that is gone.
 * borg's record of used nonces stays: see nonce.c. */
#include "backends/repository/rollback.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "backends/repository/keycopy.h"
#include "backends/step/files.h"

/* Returns the variable's old value, or NULL. A value of NULL unsets it. */
static const char *
swap_variable(struct taskrun *t, const char *name, const char *value)
{
	const char *old = arena_strdup(&t->mem, getenv(name));

	if (value != NULL)
		setenv(name, value, 1);
	else
		unsetenv(name);
	return old;
}

/* Only a borg that remembers nothing shows the ID. NULL if that fails too. */
static const char *
ask_id(struct repository *r)
{
	struct taskrun *t = r->t;
	const char *empty = repository_cache_file(r,
	    taskrun_text(t, "borg.%ld", (long)getpid()));
	const char *cache = swap_variable(t, "BORG_CACHE_DIR", empty);
	const char *security = swap_variable(t, "BORG_SECURITY_DIR",
	    taskrun_text(t, "%s/security", empty));
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	struct borg_listing l = { .id = NULL };
	struct err ignored;

	if (files_make_directories(empty, NULL) == 0 &&
	    repository_run_once(r,
		TOOL_ARGV("list", "--lock-wait=30", "--json", "--last=1",
		    r->location),
		NULL, &out, TOOL_STALL_MS, &ignored) == 0)
		borg_parse_listing(&l, &t->mem, out.len > 0 ? out.p : "",
		    &ignored);
	swap_variable(t, "BORG_CACHE_DIR", cache);
	swap_variable(t, "BORG_SECURITY_DIR", security);
	files_remove_tree(empty, NULL);
	buf_free(&out);
	return l.id;
}

bool
rollback_accept(struct repository *r)
{
	struct taskrun *t = r->t;
	const char *cache =
	    arena_strdup(&t->mem, borg_directory(t, BORG_CACHE));
	const char *id = ask_id(r), *stamp;
	const char *security = borg_security_directory(t, id);

	if (cache == NULL || security == NULL)
		return false;
	keycopy_expire(r); /* the newest copies may be gone too */
	/* Without that file, borg would not notice a loss of encryption. */
	stamp = taskrun_text(t, "%s/manifest-timestamp", security);
	if (truncate(stamp, 0) != 0 && errno != ENOENT)
		return false;
	return files_remove_tree(taskrun_text(t, "%s/%s", cache, id), NULL) ==
	    0;
}

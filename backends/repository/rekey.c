/* Gives the keys of repositories the present passphrase. The passphrase's file
 * changes first and keeps the earlier ones, and borg replaces a key atomically.
 * So whenever a change is interrupted, some line of that file opens each
 * repository, and the next command that meets one completes the change there.
 *
 * While a key cannot be changed, as in a read-only store, the cache file
 * "passphrase" has the number of the one that opens it, the oldest being 0. */
#include "backends/repository/rekey.h"

#include <stdlib.h>
#include <unistd.h>

#include "backends/repository/keycopy.h"
#include "backends/repository/passfile.h"
#include "core/base/str.h"

#define OPENER "passphrase"

int
rekey_recall(struct repository *r, struct err *err)
{
	const char *number = repository_read_cache(r, OPENER);
	struct passfile p;
	size_t age;

	if (passfile_read(&p, &r->t->mem, r->t->conf, err) != 0)
		return -1;
	age = number != NULL ? strtoul(number, NULL, 10) : p.n;
	r->passphrase = p.v[age < p.n ? p.n - 1 - age : 0];
	return 0;
}

static bool
opens(struct repository *r)
{
	struct err ignored;

	return repository_run_once(r,
		   TOOL_ARGV("list", "--lock-wait=30", "--short", "--last=1",
		       r->location),
		   NULL, NULL, TOOL_STALL_MS, &ignored) == 0 ||
	    r->fault == BORG_ROLLED_BACK;
}

static int
change(struct repository *r, const char *present, struct err *err)
{
	const char *old = r->passphrase;
	int rc;

	if (keycopy_outdate(r, err) != 0)
		return -1;
	setenv(BORG_NEXT_PASSPHRASE, present, 1);
	rc = repository_run_once(r,
	    TOOL_ARGV("key", "change-passphrase", r->location), NULL, NULL,
	    TOOL_STALL_MS, err);
	unsetenv(BORG_NEXT_PASSPHRASE);
	r->passphrase = present;
	if (opens(r)) {
		unlink(repository_cache_file(r, OPENER));
		return 0;
	}
	r->passphrase = old;
	return rc != 0 ?
	    -1 :
	    err_set(err, ERR_FAILED, "the new passphrase does not open %s",
		r->location);
}

int
rekey_catch_up(struct repository *r, struct err *err)
{
	struct passfile p;

	if (!r->archives.encrypted)
		return 0;
	if (passfile_read(&p, &r->t->mem, r->t->conf, err) != 0)
		return -1;
	if (passfile_is_present(&p, &r->t->mem, r->passphrase))
		return 0;
	return change(r, p.v[0], err);
}

static void
adopt(struct repository *r, const struct passfile *p, size_t i)
{
	struct err ignored;

	if (i == 0) {
		unlink(repository_cache_file(r, OPENER));
		return;
	}
	repository_write_cache(r, OPENER,
	    taskrun_text(r->t, "%zu\n", p->n - 1 - i), NULL);
	if (!passfile_is_present(p, &r->t->mem, p->v[i]) &&
	    !repository_is_read_only(r) && !borg_is_unwritable(r->location))
		change(r, p->v[0], &ignored);
}

bool
rekey_mend(struct repository *r)
{
	const char *failed = r->passphrase;
	struct passfile p;

	if (passfile_read(&p, &r->t->mem, r->t->conf, NULL) != 0)
		return false;
	for (size_t i = 0; i < p.n && r->fault == BORG_BAD_KEY; i++) {
		r->passphrase = p.v[i];
		if (str_same(p.v[i], failed) || !opens(r))
			continue;
		adopt(r, &p, i);
		return true;
	}
	r->passphrase = failed;
	return false;
}

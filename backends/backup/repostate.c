/* Ties the cached index to borg's last transaction. The state is always read
 * before the listing, so a writer in between only makes it outdated. The file
 * also has a hash of the index, because listings take no lock, and another one
 * may replace the index at any time. */
#include "backends/backup/repostate.h"

#include <inttypes.h>
#include <string.h>

#include "backends/backup/backup_browse.h"
#include "backends/backup/missing.h"
#include "core/base/hash.h"
#include "core/base/str.h"

static const char *
text_of(const struct repository *r, const char *state)
{
	uint64_t hash = HASH_START;

	for (size_t i = 0; i < r->nbackups; i++) {
		const struct repository_backup *b = &r->backups[i];
		const char *line = taskrun_text(r->t, "%s %s %s\n", b->id,
		    repository_comment(r->t, b),
		    b->note != NULL ? b->note : "-");

		hash = hash_more(hash, line, strlen(line));
	}
	return taskrun_text(r->t, "%s %016" PRIx64 "\n", state, hash);
}

void
repostate_save(const struct repository *r, const char *state)
{
	if (state != NULL)
		repository_write_cache(r, "state", text_of(r, state), NULL);
}

bool
repostate_matches(const struct repository *r, const char *state)
{
	return state != NULL &&
	    str_same(text_of(r, state), repository_read_cache(r, "state"));
}

/* A repository that has lost all backups is left to the list, which reports
 * that. */
int
repostate_refresh(struct repository *r, struct err *err)
{
	const char *state = backup_browse_state_of(r);

	if (repository_refresh(r, err) != 0)
		return -1;
	if (r->nbackups > 0 || missing_find(r).n == 0)
		repostate_save(r, state);
	return 0;
}

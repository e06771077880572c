/* Ties the cached index to borg's last transaction. The state is always read
 * before the listing, so a writer in between only makes it outdated. The file
 * also has a hash of the index, because listings take no lock, and another one
 * may replace the index at any time. */
#include "backends/repository/repostate.h"

#include <inttypes.h>
#include <string.h>

#include "backends/repository/backup_browse.h"
#include "backends/repository/commentcache.h"
#include "backends/repository/missing.h"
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

/* A repository that lacks backups gets no state, so that whoever comes next
 * lists it, and reports them. */
static void
save_if_complete(const struct repository *r, const char *state)
{
	if (missing_find(r).n == 0)
		repostate_save(r, state);
}

static int
refresh_as(struct repository *r, const char *state, struct err *err)
{
	if (repository_refresh(r, err) != 0)
		return -1;
	save_if_complete(r, state);
	return 0;
}

int
repostate_refresh(struct repository *r, struct err *err)
{
	return refresh_as(r, backup_browse_glance(r).state, err);
}

/* A state ends with the number of borg's last segment file. By write_put,
 * write_delete and write_commit in its repository.py, a new archive takes at
 * least four: for its data, the old manifest, the new one, and the commit. */
static bool
is_one_archive_later(struct taskrun *t, const char *before, const char *after)
{
	enum { SEGMENTS_OF_ARCHIVE = 4 };
	const char *dot = before != NULL ? strrchr(before, '.') : NULL;
	int64_t number;

	return dot != NULL && ranges_number(&number, dot + 1, '\0') != NULL &&
	    str_same(after,
		taskrun_text(t, "%.*s.%" PRId64, (int)(dot - before), before,
		    number + SEGMENTS_OF_ARCHIVE));
}

int
repostate_follow(struct repository *r, const char *before, const char *after,
    struct err *err)
{
	struct borg_archive *v;

	if (r->created.name == NULL ||
	    !is_one_archive_later(r->t, before, after))
		return refresh_as(r, after, err);
	v = arena_array(&r->t->mem, r->archives.n + 1, sizeof *v);
	for (size_t i = 0; i < r->archives.n; i++)
		v[i] = r->archives.v[i];
	v[r->archives.n] = r->created;
	v[r->archives.n++].id = "";
	r->archives.v = v;
	if (r->location[0] != '/')
		commentcache_save(r);
	save_if_complete(r, after);
	return 0;
}

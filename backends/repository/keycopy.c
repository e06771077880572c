/* Copies of borg's keys. borg keeps a key once, in the repository's file
 * "config", and lets even an append-only login overwrite it. So each key is
 * also an archive VM.HASH in the unencrypted repository CLUSTER/.xendeck-keys,
 * and a file in this machine's cache. The passphrase protects them all.
 *
 * An append-only login can mark such an archive as deleted, but not erase it:
 * the server's dated copies bring it back. */
#include "backends/repository/keycopy.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utime.h>

#include "backends/os/clock.h"
#include "backends/os/groupdir.h"
#include "backends/repository/passfile.h"
#include "backends/repository/rekey.h"
#include "core/base/hash.h"
#include "core/base/str.h"

#define FOLDER   GROUPDIR_OWN "-keys"
#define HEAD     "BORG_KEY "
#define CACHED   "key."
#define REPLACED "key-replaced"
#define RESTORED "key-restored"
#define OUTDATED "key-outdated" /* its copies have an earlier passphrase */

enum {
	KEY_MAX = 8192, /* borg's have about 600 bytes */
	HASH_DIGITS = 16,
	MOST_COPIES = 8, /* that are tried; an intruder can add any number */
	RECHECK_S = 30 * 86400,
};

/* The encoded name of the repository, which may be the catalog. */
static const char *
name_of(const struct repository *r)
{
	return strrchr(r->cache, '/') + 1;
}

static const char *
cached_name(const struct repository *r)
{
	return taskrun_text(r->t, CACHED "%s", name_of(r));
}

/* Runs borg without any repair. Returns its output; NULL and why. */
static const char *
ask(struct repository *r, const char *const *words, size_t most,
    struct err *err)
{
	struct buf out = BUF_INIT(most);
	const char *text = NULL;

	if (repository_run_once(r, words, NULL, &out, TOOL_STALL_MS, err) == 0)
		text = arena_strdup(&r->t->mem, out.len > 0 ? out.p : "");
	buf_free(&out);
	return text;
}

static const char *
export_key(struct repository *r, struct err *err)
{
	const char *key =
	    ask(r, TOOL_ARGV("key", "export", r->location, "-"), KEY_MAX, err);

	if (key == NULL || str_begins(key, HEAD))
		return key;
	err_set(err, ERR_FAILED, "borg exported no key of %s", r->location);
	return NULL;
}

/* --- The repository of keys --- */

static const char *
archive_of(const struct repository *keys, const struct repository *r,
    const char *key)
{
	return repository_archive(keys, name_of(r),
	    taskrun_text(r->t, "%016" PRIx64,
		hash_more(HASH_START, key, strlen(key))));
}

static const char *
fetch(struct repository *keys, const char *archive, struct err *err)
{
	return ask(keys,
	    TOOL_ARGV("extract", "--lock-wait=30", "--stdout", archive),
	    KEY_MAX, err);
}

static int
create(struct repository *keys, const char *archive, const char *key,
    struct err *err)
{
	return repository_run(keys,
	    TOOL_ARGV("create", "--lock-wait=30", archive, "-"), key, NULL,
	    TOOL_STALL_MS, err);
}

/* After a failed create: makes a place for the archive. Returns 1 if it has the
 * key already. */
static int
make_place(struct repository *keys, const char *archive, const char *key,
    struct err *err)
{
	const char *stored;

	if (keys->fault == BORG_ABSENT)
		return repository_run(keys,
		    TOOL_ARGV("init", "-e", "none", keys->location), NULL, NULL,
		    TOOL_STALL_MS, err);
	if (keys->fault != BORG_EXISTS)
		return -1;
	stored = fetch(keys, archive, err);
	if (stored == NULL)
		return -1;
	if (str_same(stored, key))
		return 1;
	return repository_run(keys,
	    TOOL_ARGV("delete", "--lock-wait=30", archive), NULL, NULL,
	    TOOL_STALL_MS, err);
}

static int
put(struct repository *keys, const struct repository *r, const char *key,
    struct err *err)
{
	const char *archive = archive_of(keys, r, key);
	int rc;

	if (create(keys, archive, key, err) == 0)
		return 0;
	if ((rc = make_place(keys, archive, key, err)) != 0)
		return rc < 0 ? -1 : 0;
	return create(keys, archive, key, err);
}

/* Appends the archives' names, the oldest first. */
static int
list_copies(struct buf *names, struct repository *keys, struct err *err)
{
	buf_puts(names, "");
	return repository_run(keys,
	    TOOL_ARGV("list", "--lock-wait=30", "--short", keys->location),
	    NULL, names, TOOL_STALL_MS, err);
}

/* Returns the archive in that line of the list, if it is a key of r; or NULL.
 */
static const char *
copy_in(const char *line, const struct repository *keys,
    const struct repository *r)
{
	const char *hash =
	    str_after(line, taskrun_text(r->t, "%s.", name_of(r)));

	if (hash == NULL || strspn(hash, "0123456789abcdef") != HASH_DIGITS ||
	    hash[HASH_DIGITS] != '\n')
		return NULL;
	return repository_archive(keys, name_of(r),
	    arena_strndup(&r->t->mem, hash, HASH_DIGITS));
}

/* Deletes the copies that an earlier passphrase opens. */
static int
drop_others(struct repository *keys, const struct repository *r,
    const char *key, struct err *err)
{
	struct buf names = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc = list_copies(&names, keys, err);

	for (const char *s = names.p; rc == 0 && *s != '\0';
	     s = str_next_line(s)) {
		const char *copy = copy_in(s, keys, r);

		if (copy != NULL && !str_same(copy, archive_of(keys, r, key)))
			rc = repository_run(keys,
			    TOOL_ARGV("delete", "--lock-wait=30", copy), NULL,
			    NULL, TOOL_STALL_MS, err);
	}
	buf_free(&names);
	if (rc != 0 ||
	    repository_run(keys,
		TOOL_ARGV("compact", "--lock-wait=30", "--threshold=0",
		    keys->location),
		NULL, NULL, TOOL_STALL_MS, err) != 0)
		return -1;
	unlink(repository_cache_file(r, REPLACED));
	unlink(repository_cache_file(r, OUTDATED));
	return 0;
}

/* --- Saving --- */

/* A new passphrase opens no earlier copy. */
static bool
predates_passphrase(const struct stat *copy, struct taskrun *t)
{
	const char *file = passfile_path(&t->mem, t->conf);
	struct stat st;

	if (file == NULL || stat(file, &st) != 0)
		return false;
	return st.st_ctim.tv_sec != copy->st_mtim.tv_sec ?
	    st.st_ctim.tv_sec > copy->st_mtim.tv_sec :
	    st.st_ctim.tv_nsec > copy->st_mtim.tv_nsec;
}

static bool
is_outdated(const struct repository *r)
{
	return access(repository_cache_file(r, OUTDATED), F_OK) == 0;
}

/* A disk that takes turns at one location has another repository each time. */
static bool
is_saved(const struct repository *keys, const struct repository *r)
{
	const char *key = repository_read_cache(keys, cached_name(r));
	struct stat st;

	return r->archives.id != NULL && !is_outdated(r) &&
	    str_begins(key, taskrun_text(r->t, HEAD "%s\n", r->archives.id)) &&
	    stat(repository_cache_file(keys, cached_name(r)), &st) == 0 &&
	    llabs(clock_wall_s() - st.st_mtime) < RECHECK_S &&
	    !predates_passphrase(&st, r->t);
}

static void
expire(const struct repository *keys, const char *file)
{
	utime(repository_cache_file(keys, file), &(struct utimbuf){ 0, 0 });
}

/* The cache gets the key even if the store does not take it. */
static int
save(struct repository *keys, struct repository *r, struct err *err)
{
	const char *key = export_key(r, err), *file = cached_name(r);
	int rc;

	if (key == NULL || repository_lock(keys, true, err) != 0)
		return -1;
	rc = put(keys, r, key, err);
	if (rc == 0 && is_outdated(r))
		rc = drop_others(keys, r, key, err);
	if (repository_write_cache(keys, "location",
		taskrun_text(r->t, "%s\n", keys->location), NULL) != 0 ||
	    repository_write_cache(keys, file, key, NULL) != 0 || rc != 0)
		expire(keys, file);
	else
		utime(repository_cache_file(keys, file), NULL);
	repository_close(keys);
	return rc;
}

int
keycopy_save(struct repository *r, struct err *err)
{
	struct repository keys;

	if (!r->archives.encrypted)
		return 0;
	keys = repository_beside(r, FOLDER);
	if (is_saved(&keys, r) || save(&keys, r, err) == 0)
		return 0;
	r->fault = keys.fault;
	return err_prefix(err, "its key has no copy in the store");
}

int
keycopy_outdate(const struct repository *r, struct err *err)
{
	return repository_write_cache(r, OUTDATED, "", err);
}

void
keycopy_expire(const struct repository *r)
{
	const struct repository keys = repository_beside(r, FOLDER);
	struct repository_names files = { 0 };

	repository_add_entries(&files, r->t, keys.cache);
	for (size_t i = 0; i < files.n; i++)
		if (str_begins(files.v[i], CACHED))
			expire(&keys, files.v[i]);
}

/* --- Restoring --- */

struct attempt {
	struct repository *r, keys;
	const char *own; /* the key that fails; NULL if it is gone */
	bool is_changed; /* the repository has another one now */
	struct repository_names tried;
};

static int
import_key(struct repository *r, const char *key)
{
	struct err ignored;

	return repository_run_once(r,
	    TOOL_ARGV("key", "import", r->location, "-"), key, NULL,
	    TOOL_STALL_MS, &ignored);
}

/* The key that fails may be good for another passphrase. This machine keeps it,
 * and the store too, if it can. */
static int
keep_own(struct attempt *a)
{
	struct err ignored;

	if (a->own == NULL || a->is_changed)
		return 0;
	put(&a->keys, a->r, a->own, &ignored);
	return repository_write_cache(a->r, REPLACED, a->own, NULL);
}

/* Whether the repository opens with that key. borg can only use a key that is
 * in the repository. It refuses to import that of another one. */
static bool
try_key(struct attempt *a, const char *key)
{
	struct repository *r = a->r;
	struct err ignored;

	if (!str_begins(key, HEAD) || str_same(key, a->own) ||
	    repository_has_name(&a->tried, key) || keep_own(a) != 0)
		return false;
	repository_add_name(&a->tried, r->t, key);
	a->is_changed = true;
	if (import_key(r, key) != 0)
		return false;
	return repository_run_once(r,
		   TOOL_ARGV("list", "--lock-wait=30", "--short", "--last=1",
		       r->location),
		   NULL, NULL, TOOL_STALL_MS, &ignored) == 0 ||
	    r->fault == BORG_ROLLED_BACK || rekey_mend(r);
}

/* A lock that was left behind must not keep a key from a restore. A live borg
 * has that lock only for as long as it takes to write one key. */
static int
list_despite_lock(struct buf *names, struct repository *keys, struct err *err)
{
	if (list_copies(names, keys, err) == 0)
		return 0;
	keys->is_abandoned = keys->fault == BORG_LOCKED;
	return keys->is_abandoned ? list_copies(names, keys, err) : -1;
}

/* borg lists the oldest first, which is the one from the repository's start. */
static bool
try_stored_keys(struct attempt *a)
{
	struct buf names = BUF_INIT(TOOL_OUTPUT_MAX);
	struct err ignored;
	bool opens = false;
	size_t n = 0;

	if (list_despite_lock(&names, &a->keys, &ignored) != 0)
		buf_clear(&names);
	for (const char *s = names.len > 0 ? names.p : "";
	     !opens && n < MOST_COPIES && *s != '\0'; s = str_next_line(s)) {
		const char *copy = copy_in(s, &a->keys, a->r);

		if (copy == NULL)
			continue;
		n++;
		opens = try_key(a, fetch(&a->keys, copy, &ignored));
	}
	buf_free(&names);
	return opens;
}

bool
keycopy_restore(struct repository *r)
{
	struct attempt a = { .r = r, .keys = repository_beside(r, FOLDER) };
	/* Its passphrase may have been the owner's next one. */
	const char *replaced = repository_read_cache(r, REPLACED);
	struct err ignored;

	if (r->passphrase[0] == '\0' || repository_is_read_only(r) ||
	    str_same(name_of(r), FOLDER))
		return false;
	/* A key that cannot be read now must not be overwritten. */
	a.own = export_key(r, &ignored);
	if (a.own == NULL && r->fault != BORG_BAD_KEY)
		return false;
	if (try_key(&a, repository_read_cache(&a.keys, cached_name(r))) ||
	    try_key(&a, replaced) || try_stored_keys(&a)) {
		repository_write_cache(r, RESTORED, "", NULL);
		expire(&a.keys, cached_name(r));
		return true;
	}
	if (a.is_changed && a.own != NULL)
		import_key(r, a.own);
	return false;
}

bool
keycopy_take_restored(const struct repository *r)
{
	return unlink(repository_cache_file(r, RESTORED)) == 0;
}

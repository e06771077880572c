/* Joins an unencrypted repository VM and its encrypted successor VM+encrypted.
 * borg can neither encrypt nor rename a repository, so the first keeps its
 * backups until pruning has deleted them, and each new archive goes to the
 * successor. Other modules see one list of archives.
 *
 * The cache file "earlier" says that there is a successor, and names the
 * archives of the first, for the steps that list nothing. Only a holder of the
 * lock removes that file, so that an outdated listing cannot send a backup to
 * the unencrypted repository. */
#include "backends/repository/successor.h"

#include <string.h>
#include <unistd.h>

#include "backends/os/argvcopy.h"
#include "core/base/str.h"

#define EARLIER "earlier"
/* An archive of the first repository. It makes a machine without the passphrase
 * ask for one, instead of taking the old backups for the newest. */
#define SIGN "continued" SUCCESSOR_SUFFIX

static const char *
path_of(const struct repository *r)
{
	return taskrun_text(r->t, "%s" SUCCESSOR_SUFFIX, r->home);
}

static void
take_names(struct repository *r, const char *names)
{
	r->location = path_of(r);
	r->earlier.location = names[0] != '\0' ? r->home : NULL;
	r->earlier.names = names;
}

void
successor_recall(struct repository *r)
{
	const char *names = repository_read_cache(r, EARLIER);

	if (names != NULL)
		take_names(r, names);
}

bool
successor_is_known(const struct repository *r)
{
	return access(repository_cache_file(r, EARLIER), F_OK) == 0;
}

void
successor_forget(struct repository *r)
{
	unlink(repository_cache_file(r, EARLIER));
	r->location = r->home;
	r->earlier = (struct repository_earlier){ NULL };
}

/* --- Listing --- */

/* Returns a newline, and then a line for each archive. */
static const char *
names_of(struct taskrun *t, const struct borg_listing *l)
{
	struct buf b = BUF_INIT(BUF_UNLIMITED);
	const char *names;

	buf_puts(&b, "\n");
	for (size_t i = 0; i < l->n; i++)
		buf_printf(&b, "%s\n", l->v[i].name);
	names = arena_strdup(&t->mem, b.p);
	buf_free(&b);
	return names;
}

static bool
has_archive(const struct borg_listing *l, const char *name)
{
	for (size_t i = 0; i < l->n; i++)
		if (str_same(l->v[i].name, name))
			return true;
	return false;
}

/* A server can forge unencrypted archives, so those of the successor win. */
static int
join(struct repository *r, struct borg_listing first, struct borg_listing next,
    struct err *err)
{
	struct borg_archive *v =
	    arena_array(&r->t->mem, first.n + next.n + 1, sizeof *v);
	size_t n = 0;

	for (size_t i = 0; i < first.n; i++)
		if (!has_archive(&next, first.v[i].name))
			v[n++] = first.v[i];
	first.v = v;
	first.n = n;
	take_names(r, first.id != NULL ? names_of(r->t, &first) : "");
	r->earlier.id = first.id;
	for (size_t i = 0; i < next.n; i++)
		v[n++] = next.v[i];
	r->archives = (struct borg_listing){ v, n, true, next.id };
	return repository_write_cache(r, EARLIER, r->earlier.names, err);
}

static int
stand_alone(struct repository *r, const struct repository *first,
    struct err *err)
{
	r->location = r->home;
	r->earlier = (struct repository_earlier){ NULL };
	r->archives = first->archives;
	r->passphrase = first->passphrase;
	if (!successor_is_known(r))
		return 0;
	return repository_write_cache(r, EARLIER, names_of(r->t, &r->archives),
	    err);
}

/* Asking a server costs a start of borg, which most can be spared. */
static bool
may_have_successor(const struct repository *first)
{
	return !first->archives.encrypted &&
	    (first->passphrase[0] != '\0' || first->home[0] == '/' ||
		successor_is_known(first) ||
		has_archive(&first->archives, SIGN));
}

static struct repository
part_at(const struct repository *r, const char *location)
{
	struct repository part = *r;

	part.location = location;
	part.earlier = (struct repository_earlier){ NULL };
	part.archives = (struct borg_listing){ NULL };
	return part;
}

/* An operator may have removed the first one, to be rid of its data. */
int
successor_list(struct repository *r,
    int (*list)(struct repository *one, struct err *err), struct err *err)
{
	struct repository first = part_at(r, r->home);
	struct repository next = part_at(r, path_of(r));
	const int rc = list(&first, err);
	struct err why;

	r->created = (struct borg_archive){ .name = NULL };
	r->fault = first.fault;
	r->is_unwritable = next.is_unwritable = first.is_unwritable;
	if (rc != 0 && first.fault != BORG_ABSENT)
		return -1;
	if (!may_have_successor(&first))
		return rc == 0 ? stand_alone(r, &first, err) : -1;
	if (list(&next, &why) != 0) {
		if (next.fault == BORG_ABSENT || next.fault == BORG_NOT_ALLOWED)
			return rc == 0 ? stand_alone(r, &first, err) : -1;
		r->fault = next.fault;
		if (err != NULL)
			*err = why;
		return -1;
	}
	r->fault = BORG_OTHER;
	r->passphrase = next.passphrase;
	r->is_unwritable = next.is_unwritable;
	if (!next.archives.encrypted)
		return err_set(err, ERR_FAILED,
		    "%s is not encrypted, so xendeck has not made it; move it "
		    "away",
		    next.location);
	return join(r, first.archives, next.archives, err);
}

/* If this fails, the next backup tries again. */
void
successor_mark(struct repository *r)
{
	struct repository first = part_at(r, r->earlier.location);
	struct err ignored;

	if (first.location != NULL && !has_archive(&r->archives, SIGN))
		repository_create(&first, SIGN, "", NULL, &ignored);
}

/* --- Using both --- */

static bool
has_earlier(const struct repository *r, const char *archive)
{
	return r->earlier.location != NULL &&
	    strstr(r->earlier.names, taskrun_text(r->t, "\n%s\n", archive)) !=
	    NULL;
}

const char *
successor_locate(const struct repository *r, const char *archive)
{
	return has_earlier(r, archive) ? r->earlier.location : r->location;
}

bool
successor_is_earlier(const struct repository *r, const char *id)
{
	return has_earlier(r, taskrun_text(r->t, "%s.manifest", id));
}

int
successor_each(struct repository *r,
    int (*run)(struct repository *r, const void *arg, struct err *err),
    const void *arg, struct err *err)
{
	struct repository first = part_at(r, r->earlier.location);

	if (first.location != NULL && run(&first, arg, err) != 0) {
		r->fault = first.fault;
		return -1;
	}
	return run(r, arg, err);
}

static int
run_at(struct repository *r, const void *arg, struct err *err)
{
	const char *const *line = arg;
	char **words = argvcopy_new(TOOL_ARGV(line[0], r->location));
	int rc;

	while (*++line != NULL)
		words = argvcopy_add(words, *line);
	rc = repository_run(r, (const char *const *)words, NULL, NULL,
	    BORG_LONG_MS, err);
	argvcopy_free(words);
	return rc;
}

int
successor_run(struct repository *r, const char *const *words, struct err *err)
{
	return successor_each(r, run_at, words, err);
}

/* Without a name, borg would delete the whole repository. */
static int
delete_at(struct repository *r, const char *location,
    const struct repository_names *archives, struct err *err)
{
	struct repository part = part_at(r, location);
	const char **words =
	    arena_array(&r->t->mem, archives->n + 2, sizeof *words);
	size_t n = 0;

	words[n++] = "delete";
	for (size_t i = 0; i < archives->n; i++)
		if (str_same(successor_locate(r, archives->v[i]), location))
			words[n++] = archives->v[i];
	if (n == 1 || run_at(&part, words, err) == 0)
		return 0;
	r->fault = part.fault;
	return -1;
}

int
successor_delete(struct repository *r, const struct repository_names *archives,
    struct err *err)
{
	if (delete_at(r, r->earlier.location, archives, err) != 0)
		return -1;
	return delete_at(r, r->location, archives, err);
}

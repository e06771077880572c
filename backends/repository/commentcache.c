/* Caches the comments of archives, because borg waits one round trip for each.
 * The file has a line "ID COMMENT" for each archive, with the comment encoded.
 * An archive's ID is a hash that covers its comment, so a mark or a record that
 * is replaced under the same name never gets the old comment. A new manifest
 * has its name in place of the ID, until the next listing shows that. */
#include "backends/repository/commentcache.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/base/globs.h"
#include "core/base/str.h"

/* A successor has a file of its own. */
static const char *
file_of(const struct repository *r)
{
	return taskrun_text(r->t, "comments%s", r->location + strlen(r->home));
}

/* Whether xendeck reads the comment of that archive. */
static bool
is_needed(const struct borg_archive *a)
{
	return globs_match("*.manifest *.keep *.hold expected.*", a->name);
}

static int
by_id(const void *x, const void *y)
{
	const struct borg_archive *a = x, *b = y;

	return strcmp(a->id, b->id);
}

bool
commentcache_exists(const struct repository *r)
{
	return access(repository_cache_file(r, file_of(r)), F_OK) == 0;
}

void
commentcache_fill_from(struct repository *r, const struct borg_listing *known)
{
	struct borg_archive *sorted =
	    arena_array(&r->t->mem, known->n + 1, sizeof *sorted);

	for (size_t i = 0; i < known->n; i++)
		sorted[i] = known->v[i];
	qsort(sorted, known->n, sizeof *sorted, by_id);
	for (size_t i = 0; i < r->archives.n; i++) {
		struct borg_archive *a = &r->archives.v[i];
		const struct borg_archive *found =
		    bsearch(a, sorted, known->n, sizeof *sorted, by_id);

		if (found != NULL && a->id[0] != '\0' && a->comment == NULL)
			a->comment = found->comment;
	}
}

/* A line without its end is skipped. */
static struct borg_listing
load(const struct repository *r)
{
	char *text = repository_read_cache(r, file_of(r)), *end;
	struct borg_listing cached = { .n = 0 };
	size_t lines = 1;

	if (text == NULL)
		return cached;
	for (const char *s = text; *s != '\0'; s++)
		lines += *s == '\n';
	cached.v = arena_array(&r->t->mem, lines, sizeof *cached.v);
	for (; (end = strchr(text, '\n')) != NULL; text = end + 1) {
		char *blank;

		*end = '\0';
		if ((blank = strchr(text, ' ')) == NULL)
			continue;
		*blank = '\0';
		cached.v[cached.n++] = (struct borg_archive){ .id = text,
			.comment = repository_decode(r->t, blank + 1) };
	}
	return cached;
}

/* borg create can print the new archive's ID, but then loads all the others for
 * its statistics. So a new one is found by its name. */
void
commentcache_fill(struct repository *r)
{
	const struct borg_listing cached = load(r);

	commentcache_fill_from(r, &cached);
	for (size_t i = 0; i < r->archives.n; i++) {
		struct borg_archive *a = &r->archives.v[i];

		if (a->comment == NULL && str_same(a->name, r->created.name))
			a->comment = r->created.comment;
		if (a->comment == NULL && cached.n > 0 &&
		    str_same(a->name, cached.v[cached.n - 1].id))
			a->comment = cached.v[cached.n - 1].comment;
	}
	r->created = (struct borg_archive){ .name = NULL };
}

size_t
commentcache_count_lacking(const struct repository *r)
{
	for (size_t i = 0; i < r->archives.n; i++)
		if (r->archives.v[i].comment == NULL &&
		    is_needed(&r->archives.v[i]))
			return r->archives.n - i;
	return 0;
}

void
commentcache_save(const struct repository *r)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	for (size_t i = 0; i < r->archives.n; i++) {
		const struct borg_archive *a = &r->archives.v[i];

		if (a->comment != NULL && is_needed(a))
			buf_printf(&text, "%s %s\n",
			    repository_encode(r->t,
				a->id[0] != '\0' ? a->id : a->name),
			    repository_encode(r->t, a->comment));
	}
	repository_write_cache(r, file_of(r), text.len > 0 ? text.p : "", NULL);
	buf_free(&text);
}

/* A chained hash table, with a sorted array of numbers for each name. */
#include "core/base/nameindex.h"

#include <string.h>

#include "core/base/bisect.h"
#include "core/base/hash.h"
#include "core/base/mem.h"

enum { FIRST_BUCKETS = 16 };

struct nameindex_entry {
	struct nameindex_entry *next;
	uint32_t *ids;
	size_t n, cap;
	char name[];
};

/* The link to that name's entry, or the end of its chain. */
static struct nameindex_entry **
link_to(const struct nameindex *x, const char *name)
{
	uint64_t hash = hash_more(HASH_START, name, strlen(name));
	struct nameindex_entry **link = &x->buckets[hash & (x->nbuckets - 1)];

	while (*link != NULL && strcmp((*link)->name, name) != 0)
		link = &(*link)->next;
	return link;
}

static void
grow(struct nameindex *x)
{
	const struct nameindex old = *x;
	struct nameindex_entry *e;

	x->nbuckets = old.nbuckets > 0 ? 2 * old.nbuckets : FIRST_BUCKETS;
	x->buckets = x_calloc(x->nbuckets, sizeof(struct nameindex_entry *));
	for (size_t i = 0; i < old.nbuckets; i++)
		while ((e = old.buckets[i]) != NULL) {
			old.buckets[i] = e->next;
			e->next = NULL;
			*link_to(x, e->name) = e;
		}
	x_free(old.buckets);
}

static size_t
place_of(const uint32_t *ids, size_t n, size_t id)
{
	size_t at;

	BISECT(at, n, ids[at] < id);
	return at;
}

void
nameindex_add(struct nameindex *x, const char *name, size_t id)
{
	struct nameindex_entry **link, *e;
	size_t at;

	if (x->nnames == x->nbuckets)
		grow(x);
	link = link_to(x, name);
	if ((e = *link) == NULL) {
		e = *link = x_calloc(1, sizeof *e + strlen(name) + 1);
		memcpy(e->name, name, strlen(name) + 1);
		x->nnames++;
	}
	e->ids = x_grow(e->ids, e->n, &e->cap, sizeof *e->ids);
	at = place_of(e->ids, e->n, id);
	memmove(e->ids + at + 1, e->ids + at, (e->n++ - at) * sizeof *e->ids);
	e->ids[at] = (uint32_t)id;
}

static void
unlink_entry(struct nameindex_entry **link)
{
	struct nameindex_entry *e = *link;

	*link = e->next;
	x_free(e->ids);
	x_free(e);
}

void
nameindex_remove(struct nameindex *x, const char *name, size_t id)
{
	struct nameindex_entry **link = x->nnames > 0 ? link_to(x, name) : NULL;
	struct nameindex_entry *e = link != NULL ? *link : NULL;
	size_t at;

	if (e == NULL)
		return;
	at = place_of(e->ids, e->n, id);
	if (at == e->n || e->ids[at] != id)
		return;
	memmove(e->ids + at, e->ids + at + 1, (--e->n - at) * sizeof *e->ids);
	if (e->n == 0) {
		unlink_entry(link);
		x->nnames--;
	}
}

void
nameindex_free(struct nameindex *x)
{
	for (size_t i = 0; i < x->nbuckets; i++)
		while (x->buckets[i] != NULL)
			unlink_entry(&x->buckets[i]);
	x_free(x->buckets);
	*x = (struct nameindex){ .buckets = NULL };
}

struct nameindex_ids
nameindex_find(const struct nameindex *x, const char *name)
{
	const struct nameindex_entry *e =
	    x->nnames > 0 ? *link_to(x, name) : NULL;

	if (e == NULL)
		return (struct nameindex_ids){ NULL, 0 };
	return (struct nameindex_ids){ e->ids, e->n };
}

size_t
nameindex_next(const struct nameindex *x, const char *name, size_t from)
{
	const struct nameindex_ids ids = nameindex_find(x, name);
	size_t at = place_of(ids.v, ids.n, from);

	return at < ids.n ? ids.v[at] : NAMEINDEX_END;
}

bool
nameindex_has(struct nameindex_ids ids, size_t id)
{
	size_t at = place_of(ids.v, ids.n, id);

	return at < ids.n && ids.v[at] == id;
}

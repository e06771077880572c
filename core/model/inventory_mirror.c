/* The pool "mirror". A host has one for each peer with which it shares a DRBD
 * resource on thin volumes. */
#include <string.h>

#include "core/base/str.h"
#include "core/model/inventory.h"

const struct pool *
inventory_below(const struct inventory *inv, const struct volume *v)
{
	const char *slash = v->below != NULL ? strchr(v->below, '/') : NULL;
	struct volume lv;

	if (slash == NULL)
		return NULL;
	lv = (struct volume){ .path = v->backing,
		.name = str_base_name(v->backing),
		.thin = slash + 1 };
	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (p->host == v->host && p->kind->nested &&
		    inventory_is_in(&lv, p))
			return p;
	return NULL;
}

static bool
has_pool(const struct inventory *inv, const struct volume *v)
{
	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (p->host == v->host && inventory_is_in(v, p))
			return true;
	return false;
}

static void
add_pool(struct inventory *inv, const struct conf *conf, const struct volume *v)
{
	const struct pool *below = inventory_below(inv, v);
	struct pool p;

	if (below == NULL || has_pool(inv, v))
		return;
	p = *below;
	p.name = "mirror";
	p.kind = poolkind_named(p.name);
	p.directory =
	    arena_strndup(&inv->mem, v->path, (size_t)(v->name - v->path) - 1);
	p.thin = v->thin;
	p.id = conf->clusters[conf->hosts[v->host].cluster].name;
	p.declared = NULL;
	p.writable_shared = true;
	p.below = v->below;
	inv->pools[inv->npools++] = p;
}

/* Every write takes space on both hosts. */
static void
join(struct pool *a, struct pool *b, struct arena *mem)
{
	struct buf both = BUF_INIT(BUF_UNLIMITED);
	struct pool joint = a->free_kb <= b->free_kb ? *a : *b;

	buf_printf(&both, "%s %s", a->below, b->below);
	a->below = b->below = arena_strdup(mem, both.p);
	buf_free(&both);
	a->size_kb = b->size_kb = joint.size_kb;
	a->free_kb = b->free_kb = joint.free_kb;
	a->encrypted = b->encrypted = a->encrypted && b->encrypted;
	a->unzeroed = b->unzeroed = a->unzeroed || b->unzeroed;
	if (a->metadata_percent < b->metadata_percent)
		a->metadata_percent = b->metadata_percent;
	b->metadata_percent = a->metadata_percent;
}

static bool
is_pair(const struct pool *a, const struct pool *b)
{
	return a->host < b->host && strcmp(a->id, b->id) == 0 &&
	    strcmp(a->thin, b->thin) == 0 && strchr(a->below, ' ') == NULL &&
	    strchr(b->below, ' ') == NULL;
}

void
inventory_add_mirrors(struct inventory *inv, const struct conf *conf)
{
	size_t first = inv->npools;

	for (size_t i = 0; i < inv->nvolumes; i++)
		add_pool(inv, conf, &inv->volumes[i]);
	for (size_t a = first; a < inv->npools; a++)
		for (size_t b = first; b < inv->npools; b++)
			if (is_pair(&inv->pools[a], &inv->pools[b]))
				join(&inv->pools[a], &inv->pools[b], &inv->mem);
}

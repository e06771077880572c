/* The inventory's indexes. A listing never changes, so they are built once. */
#include "core/model/inventory.h"

#include <string.h>

#include "core/base/bisect.h"
#include "core/model/asidename.h"

/* What is left of a path without its folder and every KIND.LABEL.. in front. */
static const char *
stem_of(const char *path)
{
	const char *slash = strrchr(path, '/'), *dots;
	const char *stem = slash != NULL ? slash + 1 : path;

	while ((dots = strstr(stem, "..")) != NULL)
		stem = dots + 2;
	return stem + (*stem == '.');
}

static void
add_volume(struct inventory *inv, size_t i)
{
	const char *name = inv->volumes[i].name;
	size_t length = asidename_label_length(name);

	nameindex_add(&inv->volumes_by_stem, stem_of(name), i);
	if (length > 0)
		nameindex_add(&inv->volumes_by_label,
		    arena_strndup(&inv->mem, strchr(name, '.') + 1, length), i);
}

void
inventory_index(struct inventory *inv)
{
	for (size_t i = 0; i < inv->nvolumes; i++)
		add_volume(inv, i);
	for (size_t i = 0; i < inv->ndependencies; i++) {
		const struct dependency *d = &inv->dependencies[i];

		nameindex_add(&inv->dependencies_by_stem, stem_of(d->path), i);
		nameindex_add(&inv->dependencies_by_stem,
		    d->kind == DEPENDS_UNKNOWN ? "" : stem_of(d->base), i);
	}
	for (size_t i = 0; i < inv->nbackups; i++) {
		nameindex_add(&inv->backups_by_name, inv->backups[i].vm, i);
		nameindex_add(&inv->backups_by_name, inv->backups[i].repository,
		    i);
	}
}

void
inventory_free(struct inventory *inv)
{
	nameindex_free(&inv->volumes_by_stem);
	nameindex_free(&inv->volumes_by_label);
	nameindex_free(&inv->formers_by_key);
	nameindex_free(&inv->dependencies_by_stem);
	nameindex_free(&inv->backups_by_name);
	arena_free(&inv->mem);
}

const struct volume *
inventory_next_kin(const struct inventory *inv, uint32_t host, const char *name,
    const struct volume *after)
{
	const struct nameindex_ids ids =
	    nameindex_find(&inv->volumes_by_stem, stem_of(name));
	size_t at;

	BISECT(at, after != NULL ? ids.n : 0,
	    &inv->volumes[ids.v[at]] <= after);
	for (; at < ids.n; at++)
		if (host == MODEL_NONE || inv->volumes[ids.v[at]].host == host)
			return &inv->volumes[ids.v[at]];
	return NULL;
}

bool
inventory_has_label(const struct inventory *inv, const char *label)
{
	return nameindex_find(&inv->volumes_by_label, label).n > 0;
}

const struct dependency *
inventory_next_dependency(const struct inventory *inv, const char *name,
    const struct dependency *after)
{
	const struct nameindex *x = &inv->dependencies_by_stem;
	size_t from =
	    after != NULL ? (size_t)(after - inv->dependencies) + 1 : 0;
	size_t named = nameindex_next(x, stem_of(name), from);
	size_t unknown = nameindex_next(x, "", from);
	size_t at = named < unknown ? named : unknown;

	return at != NAMEINDEX_END ? &inv->dependencies[at] : NULL;
}

const struct backup *
inventory_next_backup(const struct inventory *inv, const char *name,
    const struct backup *after)
{
	size_t at = nameindex_next(&inv->backups_by_name, name,
	    after != NULL ? (size_t)(after - inv->backups) + 1 : 0);

	return at != NAMEINDEX_END ? &inv->backups[at] : NULL;
}

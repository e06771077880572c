/* Volumes that need other volumes. */
#include "core/pools/dependants.h"

#include <string.h>

#include "core/base/str.h"
#include "core/pools/vmdisk.h"

static bool
is_beside(const char *path, const struct volume *v)
{
	size_t n = (size_t)(v->name - v->path);

	return strncmp(path, v->path, n) == 0 && strchr(path + n, '/') == NULL;
}

static bool
is_snapshot_of(const char *path, const struct volume *v)
{
	const char *name = strrchr(path, '/') + 1, *dots = strstr(name, "..");

	return strncmp(name, "snap.", 5) == 0 && dots != NULL &&
	    strcmp(dots + 2, v->name) == 0 && is_beside(path, v);
}

bool
dependants_is_snapshot(const struct volume *v)
{
	return strncmp(v->name, "snap.", 5) == 0 &&
	    strstr(v->name, "..") != NULL;
}

/* An LV that has a mirror's name keeps its own snapshots. */
static bool
is_snapshot_on(const struct model *m, const struct volume *s,
    const struct volume *side)
{
	char base[DISK_PATH_MAX];
	struct volume lv = { .path = base };

	if (side == NULL || s->host != side->host)
		return false;
	if (side->backing == NULL)
		return is_snapshot_of(s->path, side);
	lv.name = strrchr(pool_snapshot_base(base, side), '/') + 1;
	return is_snapshot_of(s->path, &lv) &&
	    pool_volume(m, s->host, base) == NULL;
}

const struct volume *
dependants_next_snapshot(const struct model *m, const struct volume *v,
    const struct volume *after)
{
	const struct inventory *inv = inventory_of(m);
	const struct volume *other = pool_other_side(m, v);

	for (const struct volume *s = after;
	     (s = inventory_next_kin(inv, MODEL_NONE, v->name, s)) != NULL;)
		if (is_snapshot_on(m, s, v) || is_snapshot_on(m, s, other))
			return s;
	return NULL;
}

/* An image that cannot be read may have any other file beside it as its base.
 */
static bool
is_base(const struct dependency *d, const struct volume *v,
    const struct pool *p)
{
	size_t n = p != NULL ? strlen(p->real) : 0;

	if (d->kind == DEPENDS_UNKNOWN)
		return is_beside(d->path, v) && strcmp(d->path, v->path) != 0 &&
		    !is_snapshot_of(v->path,
			&(struct volume){ .path = d->path,
			    .name = strrchr(d->path, '/') + 1 });
	return strcmp(d->base, v->path) == 0 ||
	    (n > 0 && strncmp(d->base, p->real, n) == 0 && d->base[n] == '/' &&
		strcmp(d->base + n + 1, v->name) == 0);
}

/* Whether it is a ZFS snapshot of another tool. Our own have clones. */
static bool
is_foreign(const struct dependency *d)
{
	return d->kind == DEPENDS_SNAPSHOT && str_begins(d->path, "/dev/zvol/");
}

const struct dependency *
dependants_next_foreign(const struct model *m, const struct volume *v,
    const struct dependency *after)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct dependency *d = after;
	     (d = inventory_next_dependency(inv, v->name, d)) != NULL;)
		if (is_foreign(d) && d->host == v->host &&
		    strcmp(d->base, v->path) == 0)
			return d;
	return NULL;
}

const struct dependency *
dependants_next(const struct model *m, const struct volume *v,
    const struct dependency *after)
{
	const struct inventory *inv = inventory_of(m);
	const struct pool *p = pool_of_volume(m, v);

	for (const struct dependency *d = after;
	     (d = inventory_next_dependency(inv, v->name, d)) != NULL;)
		if (d->kind != DEPENDS_CLONE && !is_foreign(d) &&
		    is_base(d, v, p) &&
		    (d->host == v->host ||
			(p != NULL && pool_on(m, p, d->host) != NULL)))
			return d;
	return NULL;
}

int
dependants_refuse(const struct model *m, const struct volume *v,
    const struct dependency *d, struct err *err)
{
	const struct volume *user = pool_volume(m, d->host, d->path);
	const struct vm *vm = user != NULL ? vmdisk_user(m, user, NULL) : NULL;

	if (d->kind == DEPENDS_UNKNOWN)
		return err_set(err, ERR_REFUSED,
		    "cannot verify that %s is no backing file: qemu-img on %s "
		    "cannot read %s",
		    v->path, model_host(m, d->host)->name, d->path);
	return err_set(err, ERR_REFUSED, "%s is the %s of %s%s%s", v->path,
	    d->kind == DEPENDS_OVERLAY ? "backing file" : "origin", d->path,
	    vm != NULL ? ", a disk of " : "", vm != NULL ? vm->name : "");
}

int
dependants_check(const struct model *m, const struct volume *v,
    enum dependants_kind kind, struct err *err)
{
	for (const struct dependency *d = NULL;
	     (d = dependants_next(m, v, d)) != NULL;)
		if (d->kind == DEPENDS_OVERLAY ||
		    (kind == DEPENDANTS_BY_DATA && !is_snapshot_of(d->path, v)))
			return dependants_refuse(m, v, d, err);
	return 0;
}

int
dependants_check_unused(const struct model *m, const struct volume *v,
    struct err *err)
{
	const struct vm *vm = vmdisk_user(m, v, NULL);

	return vm == NULL ?
	    0 :
	    err_set(err, ERR_REFUSED, "%s is a disk of %s", v->name, vm->name);
}

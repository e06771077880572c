/* Lists the set-aside states of a VM that no longer exists. Each definition
 * that was set aside stands for one, with the disks that have its label. */
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/utc.h"
#include "core/pools/vmdisk.h"
#include "core/storage/aside.h"

/* The volume that holds the disk of that name under the definition's label. */
static const struct volume *
find_kept(struct asidename *n, const struct former *f, const char *disk,
    const struct model *m)
{
	FOR_EACH_KIN (v, inventory_of(m), f->host, disk)
		if (former_read_name(n, m, v) && strcmp(n->disk, disk) == 0 &&
		    strcmp(n->label, f->name.label) == 0)
			return v;
	return NULL;
}

/* Whether the settings have its ZFS pool, which the host may have lost. */
static bool
is_declared_zvol(const char *path, uint32_t host, const struct conf *conf)
{
	const char *dataset = str_after(path, "/dev/zvol/");

	for (size_t i = 0; dataset != NULL && i < conf->npools; i++)
		if (inventory_lists(conf, &conf->pools[i], host) &&
		    str_after(dataset, conf->pools[i].location) ==
			strrchr(path, '/'))
			return true;
	return false;
}

/* Whether a listing would show the disk if it existed. A device in no pool was
 * never set aside, and is still where it was. */
static bool
is_missing(const char *path, uint32_t host, const struct model *m)
{
	const bool is_lv = globs_fits("/dev/*/*", path) &&
	    !globs_match("/dev/*/*/* /dev/mapper/* /dev/md/*", path);

	return pool_volume(m, host, path) == NULL &&
	    (is_lv || vmdisk_is_file(path) ||
		is_declared_zvol(path, host, model_conf(m)) ||
		pool_has_directory(m, host, path));
}

/* Whether a replica of that disk is set aside, so that it was in a pool. */
static bool
had_replica(const struct former *f, const char *disk, const struct model *m)
{
	struct asidename n;

	FOR_EACH_KIN (v, inventory_of(m), MODEL_NONE, disk)
		if (asidename_read(&n, v->name) && n.cause == ASIDE_REPLICA &&
		    asidename_is_for(&n, f->def.name) &&
		    strcmp(n.disk, disk) == 0)
			return true;
	return false;
}

static void
set_time(struct aside_point *p, struct arena *mem, const struct asidename *n)
{
	p->time = arena_strdup(mem, n->time);
	p->ms = utc_parse_ms(n->time);
}

static struct aside_point
point_of(struct arena *mem, const struct former *f, const struct model *m)
{
	struct aside_point p = { .name = f->name.label,
		.cause = f->name.cause,
		.host = f->host,
		.former = f,
		.disks = arena_array(mem, f->def.ndisks + 1, sizeof *p.disks) };
	char path[DISK_PATH_MAX];
	struct asidename n;

	set_time(&p, mem, &f->name);
	for (const struct obs_disk *d = f->def.disks;
	     d < f->def.disks + f->def.ndisks; d++) {
		const struct volume *v;

		if (!vmdisk_is_own(d) || vmdisk_path(path, d, NULL) != 0)
			continue;
		v = find_kept(&n, f, str_base_name(path), m);
		if (v == NULL) {
			p.lacks_disk |= is_missing(path, f->host, m) ||
			    had_replica(f, str_base_name(path), m);
			continue;
		}
		p.disks[p.ndisks++] =
		    (struct aside_disk){ d->vdev, v, d->format };
		set_time(&p, mem, &n); /* a failover dates only the disks */
	}
	return p;
}

static struct aside_point *
find_point(const struct aside_list *l, const char *name)
{
	for (size_t i = 0; i < l->n; i++)
		if (strcmp(l->v[i].name, name) == 0)
			return &l->v[i];
	return NULL;
}

/* Of several hosts' definitions with one label, that beside the disks counts.
 */
static void
add_former(struct aside_list *l, const struct former *f, const struct model *m)
{
	const struct aside_point p = point_of(&l->mem, f, m);
	struct aside_point *same = find_point(l, p.name);

	if (p.ndisks == 0 && p.cause != ASIDE_DELETE)
		return;
	if (same == NULL)
		*X_APPEND(l->v, l->n, l->cap) = p;
	else if (p.ndisks > same->ndisks)
		*same = p;
}

/* The states of one disk that have no definition, as after a restore. */
static void
add_earlier(struct aside_list *l, const struct former *f,
    const struct obs_disk *d, const struct model *m)
{
	char path[DISK_PATH_MAX];
	struct aside_point *p;
	struct asidename n;

	if (!vmdisk_is_own(d) || vmdisk_path(path, d, NULL) != 0)
		return;
	FOR_EACH_KIN (v, inventory_of(m), f->host, path) {
		if (!asidename_read(&n, v->name) ||
		    strcmp(n.disk, str_base_name(path)) != 0 ||
		    !asidename_is_for(&n, f->def.name) ||
		    find_point(l, n.label) != NULL)
			continue;
		p = X_APPEND(l->v, l->n, l->cap);
		*p = (struct aside_point){ .name =
					       arena_strdup(&l->mem, n.label),
			.cause = n.cause,
			.host = v->host,
			.disks = arena_array(&l->mem, 1, sizeof *p->disks),
			.ndisks = 1 };
		p->disks[0] = (struct aside_disk){ d->vdev, v, d->format };
		set_time(p, &l->mem, &n);
	}
}

void
aside_list_deleted(struct aside_list *l, uint32_t cluster, const char *name,
    const struct model *m)
{
	const struct former *f = NULL;

	*l = (struct aside_list){ .v = NULL };
	while ((f = former_next(m, cluster, name, f)) != NULL)
		if (strcmp(f->def.name, name) == 0)
			add_former(l, f, m);
	while ((f = former_next(m, cluster, name, f)) != NULL)
		for (size_t i = 0;
		     strcmp(f->def.name, name) == 0 && i < f->def.ndisks; i++)
			add_earlier(l, f, &f->def.disks[i], m);
	aside_list_order(l, cluster, name, m);
}

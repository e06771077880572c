/* Gathers the earlier states of one VM from the inventory. */
#include "core/restore/timeline.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/natural.h"
#include "core/base/str.h"
#include "core/model/lost.h"
#include "core/pools/dependants.h"
#include "core/pools/snapaway.h"
#include "core/pools/snaptime.h"
#include "core/pools/vmdisk.h"
#include "core/storage/backup.h"
#include "core/storage/snapshot.h"

static struct timeline_point *
add_point(struct timeline *t, enum timeline_kind kind, const char *name)
{
	struct timeline_point *p = X_APPEND(t->v, t->n, t->cap);

	*p = (struct timeline_point){
		.kind = kind, .name = name, .ms = -1, .changed_kb = -1
	};
	return p;
}

static const char *
joined(struct timeline *t, const char *a, const char *gap, const char *b)
{
	size_t size = strlen(a) + strlen(gap) + strlen(b) + 1;
	char *text = arena_alloc(&t->mem, size);

	snprintf(text, size, "%s%s%s", a, gap, b);
	return text;
}

static bool
is_damaged(const struct backup *b)
{
	return str_begins(b->verified, "FAILED");
}

/* Orders the copies of one backup: a lower rank is better. */
static int
rank_of(const struct backup *b)
{
	return 2 * is_damaged(b) + b->partial;
}

static void
add_copy(struct timeline *t, struct timeline_point *p, const struct backup *b)
{
	p->place =
	    p->backup == NULL ? b->store : joined(t, p->place, ",", b->store);
	if (p->backup == NULL || rank_of(b) < rank_of(p->backup))
		p->backup = b;
	if (p->changed_kb < 0 && b->has_change)
		p->changed_kb = b->changed_kb;
	p->ms = backup_id_ms(b->id);
	p->is_partial = p->backup->partial;
	p->is_damaged = is_damaged(p->backup);
	p->obstacle = p->is_damaged ? "damaged" : NULL;
	p->is_kept |= b->note != NULL;
	p->is_surge |= b->is_surge;
	p->is_held |= b->is_held;
}

/* The inventory lists the copies of one ID next to each other. */
static void
add_backups(struct timeline *t, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct timeline_point *last = NULL;

	for (const struct backup *b = NULL;
	     (b = inventory_next_backup(inv, t->name, b)) != NULL;) {
		if (b->cluster != t->cluster || strcmp(b->vm, t->name) != 0)
			continue;
		if (last == NULL || strcmp(last->name, b->id) != 0)
			last = add_point(t, TIMELINE_BACKUP, b->id);
		add_copy(t, last, b);
	}
}

/* The writable volumes of a VM's definition. */
struct disks {
	const struct volume *v[OBS_DEVICES_MAX];
	size_t n;
	size_t nwritable; /* with those that are gone from their pool */
	bool has_others;  /* that are in no pool */
};

static void
find_disks(struct disks *d, const struct def *def, uint32_t host,
    const struct model *m)
{
	char path[DISK_PATH_MAX];

	d->n = d->nwritable = 0;
	d->has_others = false;
	for (size_t i = 0; i < def->ndisks && d->n < OBS_DEVICES_MAX; i++) {
		if (def->disks[i].target == NULL || def->disks[i].readonly)
			continue;
		d->v[d->n] = vmdisk_volume(m, host, &def->disks[i], NULL);
		d->nwritable += d->v[d->n] != NULL ||
		    (vmdisk_path(path, &def->disks[i], NULL) == 0 &&
			pool_has_directory(m, host, path));
		if (d->v[d->n] != NULL)
			d->n++;
		else
			d->has_others = true;
	}
}

static struct timeline_point *
snapshot_point(struct timeline *t, const struct volume *s,
    const struct model *m)
{
	const char *host = model_host(m, s->host)->name;
	char label[DISK_PATH_MAX];
	struct timeline_point *p;

	pool_aside_label(label, s);
	for (size_t i = t->n; i-- > 0 && t->v[i].kind == TIMELINE_SNAPSHOT;)
		if (strcmp(t->v[i].name, label) == 0)
			return &t->v[i];
	p = add_point(t, TIMELINE_SNAPSHOT, arena_strdup(&t->mem, label));
	p->place = host;
	return p;
}

static void
add_snapshot(struct timeline *t, const struct disks *d, const struct volume *s,
    const struct model *m)
{
	const int64_t ms = snaptime_ms(m, s);
	struct timeline_point *p = snapshot_point(t, s, m);

	if (ms > p->ms)
		p->ms = ms;
	if (snapaway_is(m, s))
		p->obstacle = "on another host";
	else if (snapshot_has_overflowed(m, s))
		p->obstacle = "overflowed";
	for (size_t i = 0; i < d->n; i++)
		p->lacks_volume |= snapshot_find(m, d->v[i], p->name) == NULL &&
		    snapaway_find(m, d->v[i], p->name) == NULL;
	p->is_partial = p->lacks_volume || d->has_others;
}

static void
add_snapshots(struct timeline *t, const struct disks *d, const struct model *m)
{
	for (size_t i = 0; i < d->n; i++) {
		for (const struct volume *s = NULL;
		     (s = dependants_next_snapshot(m, d->v[i], s)) != NULL;)
			if (!snapaway_is(m, s))
				add_snapshot(t, d, s, m);
		for (const struct volume *s = NULL;
		     (s = snapaway_next(m, d->v[i], s)) != NULL;)
			add_snapshot(t, d, s, m);
	}
}

static const char *
obstacle_of(const struct timeline *t, const struct aside_point *a,
    const struct model *m)
{
	if (a->is_remembered ||
	    (a->former != NULL && former_unlisted(a->former, m) != NULL))
		return "unreachable";
	if (t->vm == NULL && a->former == NULL)
		return "usable after undelete";
	return a->lacks_disk && a->ndisks == 0 ? "without disks" : NULL;
}

/* d has the disks of the VM; none if it is deleted. */
static void
add_set_aside(struct timeline *t, const struct disks *d, const struct model *m)
{
	for (size_t i = 0; i < t->aside.n; i++) {
		const struct aside_point *a = &t->aside.v[i];
		struct timeline_point *p =
		    add_point(t, TIMELINE_ASIDE, a->name);

		p->aside = a;
		p->ms = a->ms;
		p->place = model_host(m, a->host)->name;
		p->obstacle = obstacle_of(t, a, m);
		p->lacks_volume = a->lacks_disk || a->ndisks < d->nwritable;
		p->is_partial = p->lacks_volume || d->has_others;
	}
}

static void
note_host_gap(struct timeline *t, uint32_t host, const char *why,
    const struct model *m)
{
	if (why != NULL && t->host_gap == NULL)
		t->host_gap = joined(t, model_host(m, host)->name,
		    " is not listed: ", why);
}

/* For a VM that may be on any host of its cluster. */
static void
note_all_host_gaps(struct timeline *t, const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == t->cluster)
			note_host_gap(t, h->id,
			    inventory_of(m)->host_error[h->id], m);
}

static void
add_volumes(struct timeline *t, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	uint32_t host;
	const struct def *def = vmdisk_any_definition(&host, t->vm, m, NULL);
	char path[DISK_PATH_MAX];
	struct disks d;

	if (def == NULL) {
		note_all_host_gaps(t, m);
		return;
	}
	if (t->vm->ncopies > 0)
		host = t->vm->host;
	note_host_gap(t, host, inv->host_error[host], m);
	for (size_t i = 0; i < def->ndisks; i++) {
		const struct unlisted *u =
		    vmdisk_path(path, &def->disks[i], NULL) == 0 ?
		    inventory_unlisted(inv, host, path) :
		    NULL;

		note_host_gap(t, host, u != NULL ? u->why : NULL, m);
	}
	find_disks(&d, def, host, m);
	t->has_disks = d.n > 0 || t->vm->ncopies > 0;
	add_snapshots(t, &d, m);
	aside_list(&t->aside, t->vm, m);
	add_set_aside(t, &d, m);
}

/* For a VM that is deleted or lost. */
static void
add_deleted(struct timeline *t, const struct model *m)
{
	aside_list_deleted(&t->aside, t->cluster, t->name, m);
	add_set_aside(t, &(struct disks){ .n = 0 }, m);
}

static int
compare_points(const void *one, const void *other)
{
	const struct timeline_point *a = one, *b = other;

	if (a->ms != b->ms)
		return a->ms < b->ms ? -1 : 1;
	if (a->kind != b->kind)
		return a->kind < b->kind ? -1 : 1;
	return strcmp(a->name, b->name);
}

void
timeline_read(struct timeline *t, const struct model *m, uint32_t cluster,
    const char *name)
{
	const struct inventory *inv = inventory_of(m);
	const struct vm *vm = vmdisk_existing(m, cluster, name);

	*t = (struct timeline){ .cluster = cluster,
		.vm = vm != NULL && !lost_is(m, vm) ? vm : NULL,
		.store_gap = inv->error };
	t->name = arena_strdup(&t->mem, name);
	if (inv->host_error == NULL) {
		t->store_gap = t->host_gap = "the storage is not listed yet";
		return;
	}
	add_backups(t, m);
	if (t->vm != NULL)
		add_volumes(t, m);
	else
		add_deleted(t, m);
	if (vm == NULL)
		note_all_host_gaps(t, m);
	if (t->n > 0)
		qsort(t->v, t->n, sizeof *t->v, compare_points);
}

void
timeline_free(struct timeline *t)
{
	x_free(t->v);
	aside_list_free(&t->aside);
	arena_free(&t->mem);
	*t = (struct timeline){ .v = NULL };
}

static int
compare_owners(const void *one, const void *other)
{
	const struct timeline_owner *a = one, *b = other;

	if (a->cluster != b->cluster)
		return a->cluster < b->cluster ? -1 : 1;
	return natural_compare(a->name, b->name);
}

struct timeline_owner *
timeline_owners(size_t *n, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct timeline_owner *v =
	    x_calloc(model_nvms(m) + inv->nbackups + inv->nformers + 1,
		sizeof *v);
	size_t all = 0;

	FOR_EACH_VM (vm, m)
		if (vm->defined || vm->ncopies > 0)
			v[all++] =
			    (struct timeline_owner){ vm->cluster, vm->name };
	for (size_t i = 0; i < inv->nbackups; i++) {
		v[all] = (struct timeline_owner){ inv->backups[i].cluster,
			inv->backups[i].vm };
		all += all == 0 || v[all - 1].cluster != v[all].cluster ||
		    strcmp(v[all - 1].name, v[all].name) != 0;
	}
	for (const struct former *f = inv->formers;
	     f < inv->formers + inv->nformers; f++)
		if (f->name.cause == ASIDE_DELETE)
			v[all++] = (struct timeline_owner){
				model_host(m, f->host)->cluster, f->def.name
			};
	qsort(v, all, sizeof *v, compare_owners);
	*n = 0;
	for (size_t i = 0; i < all; i++)
		if (*n == 0 || compare_owners(&v[*n - 1], &v[i]) != 0)
			v[(*n)++] = v[i];
	return v;
}

const char *
timeline_kind_name(enum timeline_kind kind)
{
	static const char *const names[] = { [TIMELINE_BACKUP] = "backup",
		[TIMELINE_SNAPSHOT] = "snapshot",
		[TIMELINE_ASIDE] = "set-aside" };

	return names[kind];
}

const struct timeline_point *
timeline_named(const struct timeline *t, const char *name)
{
	for (size_t i = t->n; i-- > 0;)
		if (strcmp(t->v[i].name, name) == 0)
			return &t->v[i];
	return NULL;
}

/* Whether p would leave a disk as it is now, which the earlier point has. */
static bool
has_less(const struct timeline_point *p, const struct timeline_point *earlier)
{
	return p->lacks_volume && earlier != NULL && !earlier->lacks_volume;
}

void
timeline_offer(struct timeline_choice *c, const struct timeline_point *p)
{
	if (p->obstacle != NULL || has_less(p, c->point))
		c->skipped = p;
	else
		*c = (struct timeline_choice){ .point = p };
}

struct timeline_choice
timeline_until(const struct timeline *t, int64_t ms, bool only_backups)
{
	struct timeline_choice c = { .point = NULL };

	for (size_t i = 0; i < t->n && c.next == NULL; i++) {
		const struct timeline_point *p = &t->v[i];

		if (p->ms < 0 || (p->aside != NULL && !p->aside->is_exact) ||
		    (only_backups && p->kind != TIMELINE_BACKUP))
			continue;
		if (p->ms > ms)
			c.next = p->obstacle == NULL ? p : NULL;
		else
			timeline_offer(&c, p);
	}
	return c;
}

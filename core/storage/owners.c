/* Assigns the volumes of a pool to VMs, and sums their space.
 *
 * ZFS charges each block to one dataset, after compression (`used` in
 * zfsprops(7)), so its sums are exact. A thin volume's data_percent counts all
 * blocks that are mapped, as a file's block count does, even if a snapshot or a
 * clone has them too. There, snapshots stay out of the sums, and clones count
 * in full. */
#include "core/storage/owners.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/natural.h"
#include "core/base/str.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/snapaway.h"
#include "core/pools/templatecache.h"
#include "core/pools/vmdisk.h"
#include "core/protect/space.h"
#include "core/storage/aside.h"
#include "core/storage/trash.h"

/* --- Whose it is --- */

/* Of a volume that no VM has as its disk. */
static enum owned_kind
kind_by_name(const struct volume *v)
{
	if (str_same(v->name, SPACE_STORE_VOLUME))
		return OWNED_STORE;
	if (trash_holds(v))
		return OWNED_ASIDE;
	if (marks_is_kind(v->name, MARKS_REPLICA))
		return OWNED_REPLICA;
	if (marks_is_kept(v->name))
		return OWNED_MARK;
	if (marks_is_kind(v->name, "xdtmp"))
		return OWNED_SCRATCH;
	if (templatecache_template(v) != NULL)
		return OWNED_TEMPLATE;
	if (dependants_is_snapshot(v) || v->origin[0] != '\0')
		return OWNED_SNAPSHOT;
	return OWNED_UNUSED;
}

/* The VM of a disk or a replica; else NULL. v may be NULL. */
static const char *
vm_of_disk(struct arena *mem, const struct volume *v, const struct model *m)
{
	const struct vm *vm = v != NULL ? vmdisk_user(m, v, NULL) : NULL;
	char label[DISK_PATH_MAX];

	if (vm != NULL)
		return vm->name;
	if (v != NULL && marks_is_kind(v->name, MARKS_REPLICA))
		return arena_strdup(mem, pool_aside_label(label, v));
	return NULL;
}

/* The VM of the disk, replica or mirror from which the volume was made. */
static const char *
vm_of_origin(struct arena *mem, const struct volume *v, const struct model *m)
{
	const char *dots = strstr(v->name, ".."), *vm = NULL;
	char path[DISK_PATH_MAX], beside[DISK_PATH_MAX];

	if (dependants_is_snapshot(v))
		vm = vm_of_disk(mem, snapaway_disk(m, v), m);
	inventory_path_as(path, v, dots != NULL ? dots + 2 : v->origin);
	if (vm == NULL)
		vm = vm_of_disk(mem, pool_volume(m, v->host, path), m);
	FOR_EACH_KIN (kin, inventory_of(m), v->host, path)
		if (vm == NULL && kin->host == v->host &&
		    (kin->below != NULL ||
			(marks_disk_path(beside, kin) &&
			    str_same(beside, path))))
			vm = vm_of_disk(mem, kin, m);
	return vm;
}

static const char *
vm_of_aside(struct arena *mem, const struct volume *v, const struct model *m)
{
	const struct vm *vm = aside_owner(v, m);
	struct asidename name;

	if (vm != NULL)
		return vm->name;
	if (asidename_read(&name, v->name) && name.vm_length > 0)
		return arena_strndup(mem, name.label, name.vm_length);
	return NULL;
}

static struct owned
identify(struct arena *mem, const struct volume *v, const struct model *m)
{
	const struct vm *user = vmdisk_user(m, v, NULL);
	struct owned x = { v, user != NULL ? OWNED_DISK : kind_by_name(v),
		.vm = NULL };

	if (user != NULL)
		x.vm = user->name;
	else if (x.kind == OWNED_REPLICA)
		x.vm = vm_of_disk(mem, v, m);
	else if (x.kind == OWNED_ASIDE)
		x.vm = vm_of_aside(mem, v, m);
	else if (x.kind == OWNED_SNAPSHOT || x.kind == OWNED_MARK ||
	    x.kind == OWNED_SCRATCH)
		x.vm = vm_of_origin(mem, v, m);
	return x;
}

/* --- Sums --- */

static int64_t
measure(const struct pool *p, const struct volume *v)
{
	if (v->has_charge)
		return v->charge_kb;
	if (space_is_shared(p, v))
		return OWNED_SHARED;
	if (!p->kind->sparse || v->reserved)
		return v->kb;
	return v->is_unmeasured ? OWNED_UNKNOWN : v->used_kb;
}

static int
larger_first(int64_t a, int64_t b)
{
	return (a < b) - (a > b);
}

/* Those without a VM come last. */
static int
by_vm(const void *p, const void *q)
{
	const struct owned *a = p, *b = q;
	int order = (a->vm == NULL) - (b->vm == NULL);

	if (order == 0 && a->vm != NULL)
		order = natural_compare(a->vm, b->vm);
	if (order == 0)
		order = (int)a->kind - (int)b->kind;
	if (order == 0)
		order = larger_first(a->kb, b->kb);
	return order != 0 ? order : strcmp(a->volume->path, b->volume->path);
}

static int
by_total(const void *p, const void *q)
{
	const struct owned *a = p, *b = q;
	int order = larger_first(a->total_kb, b->total_kb);

	return order != 0 ? order : by_vm(a, b);
}

/* Gives the volumes of one VM, from `first` on, their total. Returns the volume
 * after them. */
static struct owned *
sum_group(struct owned *first, const struct owned *all_end)
{
	struct owned *end = first + 1;
	bool is_partial = false;
	int64_t kb = 0;

	while (end < all_end && first->vm != NULL && end->vm != NULL &&
	    strcmp(end->vm, first->vm) == 0)
		end++;
	for (const struct owned *x = first; x < end; x++) {
		kb += x->kb > 0 ? x->kb : 0;
		is_partial |= x->kb == OWNED_UNKNOWN;
	}
	for (struct owned *x = first; x < end; x++) {
		x->total_kb = kb;
		x->is_total_partial = is_partial;
	}
	first->is_first = true;
	return end;
}

/* Sets what the totals leave out, or count twice. */
static void
qualify(struct owners *o, const struct pool *p)
{
	int64_t rest = p->size_kb - p->free_kb;
	bool has_shared = false, has_unknown = p->free_kb < 0;

	for (const struct owned *x = o->v; x < o->v + o->n; x++) {
		rest -= x->kb > 0 ? x->kb : 0;
		has_shared |= x->kb == OWNED_SHARED;
		has_unknown |= x->kb == OWNED_UNKNOWN;
		o->may_count_twice |= p->kind->sparse && !p->lacks_reflinks &&
		    !x->volume->has_charge;
	}
	if (has_shared && !has_unknown && p->kind->keeps_marks && rest > 0)
		o->snapshots_kb = rest;
}

void
owners_of(struct owners *o, const struct model *m, const struct pool *p)
{
	const struct inventory *inv = inventory_of(m);

	*o = (struct owners){ .v = NULL };
	o->v = arena_array(&o->mem, inv->nvolumes + 1, sizeof *o->v);
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		struct owned *x = &o->v[o->n];

		if (v->host != p->host ||
		    (pool_of_volume(m, v) != p && inventory_below(inv, v) != p))
			continue;
		*x = identify(&o->mem, v, m);
		x->kb = measure(p, v);
		if (inventory_below(inv, v) == p)
			x->kind = OWNED_MIRROR;
		o->n++;
	}
	qsort(o->v, o->n, sizeof *o->v, by_vm);
	for (struct owned *x = o->v; x < o->v + o->n;)
		x = sum_group(x, o->v + o->n);
	qsort(o->v, o->n, sizeof *o->v, by_total);
	qualify(o, p);
}

void
owners_free(struct owners *o)
{
	arena_free(&o->mem);
}

/* --- Words --- */

const char *
owners_describe(char out[OWNERS_TEXT], const struct owned *x)
{
	static const char *const words[] = { [OWNED_DISK] = "disk",
		[OWNED_MIRROR] = "mirror",
		[OWNED_REPLICA] = "replica",
		[OWNED_SNAPSHOT] = "snapshot",
		[OWNED_ASIDE] = "set aside",
		[OWNED_MARK] = "change tracking",
		[OWNED_SCRATCH] = "temporary copy",
		[OWNED_STORE] = "backup store",
		[OWNED_TEMPLATE] = "template" };
	char label[DISK_PATH_MAX], named[OWNERS_TEXT / 2] = "";

	if (x->kind == OWNED_UNUSED) {
		snprintf(out, OWNERS_TEXT, "%.130s (no VM)", x->volume->name);
		return out;
	}
	pool_aside_label(label, x->volume);
	if (x->kind == OWNED_ASIDE && x->vm != NULL &&
	    str_begins(label, x->vm)) {
		snprintf(out, OWNERS_TEXT, "%.100s, set aside", label);
		return out;
	}
	if (x->kind == OWNED_SNAPSHOT && label[0] != '\0')
		snprintf(named, sizeof named, " '%.64s'", label);
	snprintf(out, OWNERS_TEXT, "%s%s%s%.64s", words[x->kind], named,
	    x->vm == NULL              ? "" :
		x->kind == OWNED_ASIDE ? " from " :
					 " of ",
	    x->vm != NULL ? x->vm : "");
	return out;
}

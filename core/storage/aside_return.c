/* Plans the return to disks that were set aside, by the switch of a restore or
 * a rollback: every present disk is set aside before the first earlier one gets
 * its name, and a failure takes all of that back.
 *
 * A volume beside its disk is only renamed, so that needs no space. One below a
 * mirror is written through it, and any other is copied. Those stay points. */
#include "core/storage/aside_return.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/defplan.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/utc.h"
#include "core/pools/asidelabel.h"
#include "core/pools/copies.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/pools/volplan.h"
#include "core/storage/aside_boot.h"
#include "core/storage/snapshot.h"

struct turn {
	struct task task;
	const struct vm *vm;
	const struct def *def;
	const struct aside_point *point;
	struct asidelabel label; /* of the present disks */
	struct buf *told;
	const struct model *m;
};

/* One disk of the VM. */
struct swap {
	const struct obs_disk *disk;
	char path[DISK_PATH_MAX];
	const struct pool *pool;
	const struct volume *present; /* NULL: it is gone */
	const struct volume *earlier;
	const char *format; /* of that; NULL: unknown */
};

static const struct aside_disk *
earlier_of(const struct aside_point *point, const struct obs_disk *d)
{
	for (size_t i = 0; i < point->ndisks; i++)
		if (str_same(point->disks[i].vdev, d->vdev))
			return &point->disks[i];
	return NULL;
}

static int
find_swap(struct swap *s, const struct turn *x, const struct obs_disk *d,
    struct err *err)
{
	const struct aside_disk *was = earlier_of(x->point, d);
	const struct vm *other;

	*s = (struct swap){
		.disk = d, .earlier = was->volume, .format = was->format
	};
	if (vmdisk_path(s->path, d, err) != 0)
		return -1;
	s->present = pool_volume(x->m, x->task.host, s->path);
	s->pool = s->present != NULL ? pool_of_volume(x->m, s->present) :
				       pool_of(x->m, x->task.host, s->path);
	if (s->pool == NULL)
		return err_set(err, ERR_FAILED,
		    "%s is in no storage pool of %s, so it cannot be set aside",
		    s->path, model_host(x->m, x->task.host)->name);
	if (s->present != NULL &&
	    (other = vmdisk_user(x->m, s->present, x->vm)) != NULL)
		return vmdisk_refuse_twin(other, s->path, err);
	return dependants_check_unused(x->m, s->earlier, err);
}

/* --- Below a mirror --- */

static bool
is_below(const struct swap *s, const struct model *m)
{
	const struct volume *side = s->present != NULL ?
	    pool_volume(m, s->earlier->host, s->path) :
	    NULL;

	return side != NULL && side->backing != NULL &&
	    s->present->backing != NULL && s->earlier->backing == NULL &&
	    pool_below(m, side) == pool_of_volume(m, s->earlier) &&
	    s->earlier->kb <= side->kb;
}

/* Recovery keeps renames that are complete, but takes back what was written
 * through a mirror. So one task must not have both. */
static bool
is_all_below(const struct swap *v, size_t n, const struct model *m)
{
	for (size_t i = 0; i < n; i++)
		if (!is_below(&v[i], m))
			return false;
	return true;
}

static int
write_through(struct turn *x, const struct swap *s, struct err *err)
{
	if (pool_permit(&x->task, x->m, pool_of_snapshots(x->m, s->present),
		POOL_ALTERS, err) != 0)
		return -1;
	return snapshot_write_through(&x->task, s->present, s->earlier,
	    x->label.timed, x->m, err);
}

/* --- Beside the disk, or elsewhere --- */

static bool
is_beside(const struct swap *s, uint32_t host)
{
	size_t n = (size_t)(s->earlier->name - s->earlier->path);

	return s->earlier->host == host &&
	    (s->format == NULL || str_same(s->format, s->disk->format)) &&
	    strncmp(s->earlier->path, s->path, n) == 0 &&
	    s->path + n == str_base_name(s->path);
}

/* The path of a volume's snapshot, once the volume has the other path. */
static const char *
snapshot_path(char out[DISK_PATH_MAX], const struct volume *snapshot,
    const struct volume *v, const char *path)
{
	snprintf(out, DISK_PATH_MAX, "%.*s%s",
	    (int)(strlen(snapshot->path) - strlen(v->name)), snapshot->path,
	    str_base_name(path));
	return out;
}

/* Whether the earlier volume brings back a snapshot of that path. */
static bool
is_displaced(const struct volume *snapshot, const struct turn *x,
    const struct swap *s)
{
	char path[DISK_PATH_MAX];

	return is_beside(s, x->task.host) &&
	    pool_volume(x->m, snapshot->host,
		snapshot_path(path, snapshot, s->present, s->earlier->path)) !=
	    NULL;
}

/* A snapshot of a thick volume is of use only with it. The others stay. */
static int
set_present_aside(struct turn *x, const struct swap *s, struct err *err)
{
	char aside[DISK_PATH_MAX], path[DISK_PATH_MAX];

	pool_aside_path(aside, s->path, "deleted", x->label.timed);
	for (const struct volume *o = NULL;
	     (o = dependants_next_snapshot(x->m, s->present, o)) != NULL;) {
		if (snapaway_is(x->m, o) ||
		    (s->pool->kind->sparse && !is_displaced(o, x, s)))
			continue;
		if (dependants_check_unused(x->m, o, err) != 0 ||
		    volplan_set_aside(&x->task, o,
			snapshot_path(path, o, s->present, aside), x->m,
			err) != 0)
			return -1;
	}
	return volplan_set_aside(&x->task, s->present, aside, x->m, err);
}

static int
rename_earlier(struct turn *x, const struct swap *s, struct err *err)
{
	char path[DISK_PATH_MAX];

	for (const struct volume *o = NULL;
	     (o = dependants_next_snapshot(x->m, s->earlier, o)) != NULL;) {
		snapshot_path(path, o, s->earlier, s->path);
		if (s->present == NULL &&
		    pool_volume(x->m, o->host, path) != NULL)
			return err_set(err, ERR_REFUSED,
			    "%s needs its name back; first run: xendeck volume "
			    "delete %s",
			    o->name, path);
		if (dependants_check_unused(x->m, o, err) != 0 ||
		    volplan_put_in_place(&x->task, o, path, x->m, err) != 0)
			return -1;
	}
	return volplan_put_in_place(&x->task, s->earlier, s->path, x->m, err);
}

/* The present definition gives the format only of a volume of its disk's kind.
 */
static const char *
earlier_format(const struct swap *s)
{
	if (s->format != NULL)
		return s->format;
	return vmdisk_is_file(s->path) && vmdisk_is_file(s->earlier->path) ?
	    s->disk->format :
	    vmdisk_format_by_name(s->earlier->path);
}

static int
copy_earlier(struct turn *x, const struct swap *s, struct err *err)
{
	const char *from = s->earlier->path;
	const struct new_volume v = { .pool = s->pool,
		.path = s->path,
		.format = vmdisk_copy_format(s->path, s->disk->format),
		.kb = s->earlier->kb,
		.from = s->earlier,
		.replaces = pool_volume(x->m, s->pool->host, s->path),
		.from_format = vmdisk_copy_format(from, earlier_format(s)) };
	char size[UNITS_TEXT];

	buf_printf(x->told, "%s (%s) is copied from %s while %s is stopped.\n",
	    s->disk->vdev, units_text_kb(size, v.kb),
	    model_host(x->m, s->earlier->host)->name, x->vm->name);
	return volplan_make(&x->task, &v, x->m, err);
}

static int
exchange(struct turn *x, const struct swap *s, struct err *err)
{
	bool renames = is_beside(s, x->task.host);

	if (pool_permit(&x->task, x->m, s->pool, POOL_ALTERS, err) != 0 ||
	    (s->present != NULL && set_present_aside(x, s, err) != 0) ||
	    (renames ? rename_earlier : copy_earlier)(x, s, err) != 0)
		return -1;
	if (s->present == NULL)
		return 0;
	snapshot_note_successor(&x->task, s->present, x->m);
	if (renames && pool_of_volume(x->m, s->earlier) != s->pool)
		marks_drop(&x->task, s->present, x->m);
	return 0;
}

/* --- The whole VM --- */

/* The listing shows only the volumes of disks that the VM still has. */
static void
tell_detached(const struct turn *x)
{
	const struct inventory *inv = inventory_of(x->m);
	struct asidename n;

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		bool is_used = false;

		if (v->host != x->point->host ||
		    !former_read_name(&n, x->m, v) ||
		    strstr(n.disk, "..") != NULL ||
		    strcmp(n.label, x->point->name) != 0 ||
		    strcmp(n.time, x->point->time) != 0 ||
		    pool_of_volume(x->m, v) == NULL)
			continue;
		for (size_t i = 0; i < x->point->ndisks; i++)
			is_used |= strcmp(x->point->disks[i].volume->path,
				       v->path) == 0;
		if (!is_used)
			buf_printf(x->told,
			    "%s no longer has the disk %s, so %s stays set "
			    "aside.\n",
			    x->vm->name, n.disk, v->path);
	}
}

static int
add_disks(struct turn *x, struct err *err)
{
	struct arena mem = { NULL };
	struct swap *v = arena_array(&mem, x->def->ndisks, sizeof *v);
	bool is_mirror;
	size_t n = 0;
	int rc = 0;

	for (const struct obs_disk *d = x->def->disks;
	     rc == 0 && d < x->def->disks + x->def->ndisks; d++)
		if (earlier_of(x->point, d) != NULL)
			rc = find_swap(&v[n++], x, d, err);
		else if (vmdisk_is_own(d) && !d->readonly)
			buf_printf(x->told,
			    "%s is not part of %s, and stays as it is.\n",
			    d->vdev, x->point->name);
	is_mirror = rc == 0 && is_all_below(v, n, x->m);
	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = (is_mirror ? write_through : exchange)(x, &v[i], err);
	arena_free(&mem);
	return rc;
}

/* After the step `last`, if the point had other boot files. */
static int
add_definition(struct plan *p, uint32_t last, uint32_t host,
    const struct turn *x, struct err *err)
{
	const struct def *d = x->def;
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc;

	buf_puts(&text, d->text);
	rc = aside_boot_return(&text, d, x->point, err);
	if (rc == 0 && strcmp(text.p, d->text) != 0) {
		buf_printf(x->told, "%s gets its earlier boot files back.\n",
		    x->vm->name);
		rc = aside_boot_keep(&text, d, x->vm, host, ASIDE_REWIND, x->m,
		    err);
		if (rc == 0)
			rc = defplan_write(p, x->m, x->vm, host, d->path, d,
			    text.p, err);
		plan_chain(p, last);
	}
	buf_free(&text);
	return rc;
}

/* A host that is not listed would look as if it had lost the present disks. */
static int
check_hosts(const struct turn *x, uint32_t home, struct err *err)
{
	const struct inventory *inv = inventory_of(x->m);

	if (x->point->is_remembered)
		return err_set(err, ERR_UNREACHABLE,
		    "%s is on %s, which is unreachable; bring that host back, "
		    "or choose another point from: xendeck rewind %s",
		    x->point->name, model_host(x->m, x->point->host)->name,
		    x->vm->name);
	if (inv->host_error[home] != NULL)
		return err_set(err, ERR_UNREACHABLE,
		    "cannot list the storage of %s: %s",
		    model_host(x->m, home)->name, inv->host_error[home]);
	return 0;
}

int
aside_return(struct plan *p, struct buf *told, const struct vm *vm,
    const struct aside_point *point, const struct model *m, struct err *err)
{
	char time[UTC_TEXT];
	uint32_t host, last;
	struct turn x = { .vm = vm,
		.def = vmdisk_definition(&host, vm, m, err),
		.point = point,
		.label = asidelabel_of(vm, ASIDE_REWIND, m),
		.told = told,
		.m = m };

	if (x.def == NULL || check_hosts(&x, host, err) != 0)
		return -1;
	task_init(&x.task, p, model_conf(m), host);
	x.task.vm = vm->name;
	STEP_PUT(&x.task.args, .rewinds = aside_cause_name(ASIDE_REWIND),
	    .rewinds_to = point->ms >= 0 ? utc_text(time, point->ms) : NULL);
	if (add_disks(&x, err) != 0) {
		task_free(&x.task);
		return -1;
	}
	tell_detached(&x);
	last = task_add(p, &x.task, "rewind %s to %s", vm->name, point->name);
	return add_definition(p, last, host, &x, err);
}

/* A move leaves "snap.LABEL..NAME" as it is, and the disk keeps its NAME on
 * every host. So the two are together again after any move or failover back,
 * with no step that could fail in between. Another VM may have a disk of that
 * name, so the definition lists what its VM has left, each as HOST/IDENTITY. */
#include "core/pools/snapaway.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/model/defdiff.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/replicate.h"
#include "core/pools/vmdisk.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

static const char *
disk_name(const struct volume *s)
{
	return dependants_is_snapshot(s) ? strstr(s->name, "..") + 2 : "";
}

static const char *
disk_path(char out[DISK_PATH_MAX], const struct volume *s)
{
	return inventory_path_as(out, s, disk_name(s));
}

static const char *
entry_of(char out[GLOBS_WORD], const struct model *m, const struct volume *s)
{
	snprintf(out, GLOBS_WORD, "%s/%s", model_host(m, s->host)->name, s->id);
	return out;
}

/* Those in that definition; or NULL. */
static const char *
entries_in(struct arena *a, const char *text)
{
	struct xlcfg cfg;

	xlcfg_read(&cfg, a, text, strlen(text));
	return xlcfg_string(&cfg, SNAPAWAY_SETTING);
}

static bool
is_listed(const struct model *m, const struct def *d, const struct volume *s)
{
	char entry[GLOBS_WORD];
	struct arena a = { NULL };
	bool listed =
	    globs_match(entries_in(&a, d->text), entry_of(entry, m, s));

	arena_free(&a);
	return listed;
}

/* A replica keeps its disk's name from other VMs. Of a VM without a
 * definition, only the last move is known. */
static bool
is_owner(const struct model *m, const struct vm *vm, uint32_t host,
    const struct volume *s)
{
	const struct hostcopy *there = copyindex_on(m, vm, s->host);
	const struct hostcopy *here = copyindex_on(m, vm, host);
	const struct def *d = def_of_vm(m, vm, host);
	char path[DISK_PATH_MAX];

	if (there != NULL && there->r.role == COPYRECORD_REPLICA &&
	    pool_volume(m, s->host, disk_path(path, s)) == NULL &&
	    copyrecord_has(&there->r.disks, path))
		return true;
	if (d != NULL)
		return is_listed(m, d, s);
	return here != NULL && here->r.moved &&
	    pool_volume(m, s->host, disk_path(path, s)) == NULL &&
	    strcmp(here->r.source, model_host(m, s->host)->name) == 0;
}

static bool
has_left(const struct model *m, const struct volume *v, const struct volume *s)
{
	const struct vm *vm;

	return v->host != s->host && strcmp(v->name, disk_name(s)) == 0 &&
	    (vm = vmdisk_user(m, v, NULL)) != NULL &&
	    vm->cluster == model_host(m, s->host)->cluster &&
	    !replicate_must_demote(m, vm, v->host) &&
	    is_owner(m, vm, v->host, s);
}

/* The volume beside it may be a later one, which was made by hand. */
const struct volume *
snapaway_disk(const struct model *m, const struct volume *snapshot)
{
	const struct inventory *inv = inventory_of(m);
	char path[DISK_PATH_MAX];
	const struct volume *away = NULL;
	const struct volume *beside =
	    pool_disk_at(m, snapshot->host, disk_path(path, snapshot));

	if (!marks_suit(m, pool_of_volume(m, snapshot)))
		return beside;
	FOR_EACH_KIN (v, inv, MODEL_NONE, snapshot->name) {
		if (!has_left(m, v, snapshot))
			continue;
		if (away != NULL)
			return beside;
		away = v;
	}
	if (away == NULL ||
	    (beside != NULL &&
		vmdisk_user(m, beside, NULL) == vmdisk_user(m, away, NULL)))
		return beside;
	return away;
}

bool
snapaway_is(const struct model *m, const struct volume *snapshot)
{
	const struct volume *disk = snapaway_disk(m, snapshot);

	return disk != NULL && disk->host != snapshot->host;
}

const struct volume *
snapaway_next(const struct model *m, const struct volume *disk,
    const struct volume *after)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct volume *s = after;
	     (s = inventory_next_kin(inv, MODEL_NONE, disk->name, s)) != NULL;)
		if (s->host != disk->host &&
		    strcmp(disk_name(s), disk->name) == 0 &&
		    snapaway_disk(m, s) == disk)
			return s;
	return NULL;
}

const struct volume *
snapaway_find(const struct model *m, const struct volume *disk,
    const char *label)
{
	char its[DISK_PATH_MAX];

	for (const struct volume *s = NULL;
	     (s = snapaway_next(m, disk, s)) != NULL;)
		if (strcmp(pool_aside_label(its, s), label) == 0)
			return s;
	return NULL;
}

static bool
is_on(const char *entry, const struct host *h)
{
	const char *rest = str_after(entry, h->name);

	return rest != NULL && rest[0] == '/';
}

/* Those on the source, and those in another pool of the target. */
static void
put_entries(struct buf *out, const struct diskmove *h,
    const struct diskmove_disk *d)
{
	char entry[GLOBS_WORD], path[DISK_PATH_MAX];

	for (const struct volume *s = NULL;
	     (s = dependants_next_snapshot(h->m, d->volume, s)) != NULL;)
		if (snapaway_disk(h->m, s) == d->volume)
			buf_printf(out, " %s", entry_of(entry, h->m, s));
	for (const struct volume *s = NULL;
	     (s = snapaway_next(h->m, d->volume, s)) != NULL;)
		if (s->host == h->to &&
		    strcmp(disk_path(path, s), d->path) != 0)
			buf_printf(out, " %s", entry_of(entry, h->m, s));
}

int
snapaway_define(struct buf *text, const struct diskmove *h, struct err *err)
{
	struct buf list = BUF_INIT(BUF_UNLIMITED);
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	struct arena a = { NULL };
	const char *was = entries_in(&a, text->p);
	char entry[GLOBS_WORD];
	int rc = 0;

	for (const char *rest = was; globs_word(&rest, entry);)
		if (!is_on(entry, model_host(h->m, h->from)) &&
		    !is_on(entry, model_host(h->m, h->to)))
			buf_printf(&list, " %s", entry);
	for (size_t i = 0; i < h->n; i++)
		put_entries(&list, h, &h->v[i]);
	xlpatch_text(&patch, SNAPAWAY_SETTING,
	    list.len > 0 ? list.p + 1 : NULL);
	if (was != NULL || list.len > 0)
		rc = xlpatch_apply(text, patch.p, err);
	buf_free(&patch);
	buf_free(&list);
	arena_free(&a);
	return rc;
}

static const struct volume *
next_at(const struct model *m, uint32_t host, const char *path,
    const struct volume *after)
{
	const struct volume planned = {
		.host = host, .path = path, .name = strrchr(path, '/') + 1
	};

	return dependants_next_snapshot(m, &planned, after);
}

int
snapaway_check_orphans(const struct model *m, uint32_t host, const char *path,
    struct err *err)
{
	const char *name = model_host(m, host)->name;

	for (const struct volume *s = NULL;
	     (s = next_at(m, host, path, s)) != NULL;)
		if (marks_suit(m, pool_of_volume(m, s)) &&
		    snapaway_disk(m, s) == NULL)
			return err_set(err, ERR_REFUSED,
			    "%s on %s would inherit the snapshot of a VM that "
			    "is gone or unreachable. If that is not needed, "
			    "run: xendeck volume delete %s --on %s",
			    path, name, s->path, name);
	return 0;
}

bool
snapaway_is_displaced(const struct model *m, uint32_t host, const char *path)
{
	const struct volume s = { .path = path,
		.name = strrchr(path, '/') + 1 };
	char disk[DISK_PATH_MAX];

	return dependants_is_snapshot(&s) &&
	    (pool_volume(m, host, disk_path(disk, &s)) != NULL ||
		marks_check_path(m, host, disk, NULL, NULL) != 0);
}

int
snapaway_check_path(const struct model *m, uint32_t host, const char *path,
    const char *own, struct err *err)
{
	const struct volume *s = next_at(m, host, path, NULL);
	const struct volume *disk = s != NULL ? snapaway_disk(m, s) : NULL;
	char label[DISK_PATH_MAX];
	const struct vm *vm;

	if (disk == NULL || disk->host == host)
		return 0;
	vm = vmdisk_user(m, disk, NULL);
	if (own != NULL && strcmp(own, replicate_label(m, vm, host)) == 0)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "a snapshot of %s needs the name %s on %s; use another name, or "
	    "run: xendeck snapshot delete %s %s",
	    vm->name, path, model_host(m, host)->name, vm->name,
	    pool_aside_label(label, s));
}

/* Which disks a VM takes along, where they go, and the task that moves them. */
#include "core/pools/diskmove.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/commands/unfinished.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/hostshare.h"
#include "core/model/pacemaker.h"
#include "core/pools/asidelabel.h"
#include "core/pools/copies.h"
#include "core/pools/dependants.h"
#include "core/pools/marks.h"
#include "core/pools/precopy.h"
#include "core/pools/replicate.h"
#include "core/pools/sectorsize.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/pools/volplan.h"
#include "core/protect/remedy.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

enum {
	NETWORK_KB_S = 100 << 10, /* 1 Gbit/s, for estimates */
	COMPARE_KB_PER_MS = 200,  /* reading and hashing a file */
};

/* --- Which disks --- */

static const struct volume *
local_volume(const struct model *m, const struct obs_disk *d, uint32_t from,
    uint32_t to)
{
	const struct conf *conf = model_conf(m);
	const struct volume *v =
	    vmdisk_is_own(d) ? vmdisk_volume(m, from, d, NULL) : NULL;
	const struct pool *p = v != NULL ? pool_of_volume(m, v) : NULL;

	if (p == NULL || pool_access(p) != POOL_DIRECT || d->script != NULL ||
	    globs_match(conf->clusters[conf->hosts[from].cluster].shared_paths,
		v->path))
		return NULL;
	/* A share that is sick on the target does not make the disk local. */
	if (to != MODEL_NONE && p->id[0] != '\0' &&
	    hostshare_check_disk(m, to, d, NULL) != 0)
		return NULL;
	if (to == MODEL_NONE) /* the first test is the quick one */
		return pool_is_first(m, p) && pool_count_hosts(m, p) == 1 ?
		    v :
		    NULL;
	return pool_on(m, p, to) == NULL ? v : NULL;
}

bool
diskmove_is_local(const struct model *m, const struct obs_disk *d,
    uint32_t from, uint32_t to)
{
	return local_volume(m, d, from, to) != NULL;
}

static struct diskmove_disk *
add_disk(struct diskmove *h, const struct obs_disk *d)
{
	const struct volume *v = local_volume(h->m, d, h->from, h->to);
	size_t i = 0;

	while (v != NULL && i < h->n && h->v[i].volume != v)
		i++;
	if (v == NULL || i == OBS_DEVICES_MAX)
		return NULL;
	if (i == h->n)
		h->v[h->n++] = (struct diskmove_disk){ .volume = v,
			.from = pool_of_volume(h->m, v),
			.format = "raw" };
	return &h->v[i];
}

/* A disk may be attached and not defined, or the other way round. */
void
diskmove_list(struct diskmove *h)
{
	const struct def *def = def_of_vm(h->m, h->vm, h->from);
	const struct obs_dom *dom = &h->vm->detail;
	struct diskmove_disk *d;

	h->n = 0;
	for (size_t i = 0; h->vm->ncopies > 0 && i < dom->ndisks; i++)
		if ((d = add_disk(h, &dom->disks[i])) != NULL) {
			d->attached = dom->disks[i].target;
			d->format = vmdisk_format_by_name(d->volume->path);
		}
	for (size_t i = 0; def != NULL && i < def->ndisks; i++)
		if ((d = add_disk(h, &def->disks[i])) != NULL &&
		    def->disks[i].format != NULL)
			d->format = def->disks[i].format;
}

const struct volume *
diskmove_replica(const struct diskmove *h, const struct diskmove_disk *d)
{
	const struct inventory *inv = inventory_of(h->m);
	char path[DISK_PATH_MAX];

	marks_replica_path(path, d->volume->path,
	    replicate_label(h->m, h->vm, h->to));
	FOR_EACH_KIN (v, inv, h->to, path)
		if (v->host == h->to &&
		    strcmp(v->name, strrchr(path, '/') + 1) == 0 &&
		    marks_suit(h->m, pool_of_volume(h->m, v)))
			return v;
	return NULL;
}

const struct pool *
diskmove_replica_pool(const struct diskmove *h)
{
	for (const struct diskmove_disk *d = h->v; d < h->v + h->n; d++)
		if (diskmove_replica(h, d) != NULL)
			return pool_of_volume(h->m, diskmove_replica(h, d));
	return NULL;
}

/* All disks go into their replica, or none does. */
static void
find_replica(struct diskmove *h)
{
	const struct pool *first = diskmove_replica_pool(h);
	bool lacks = false;
	struct replica known;

	h->replica_ms = 0;
	h->needs_round = false;
	if (first == NULL || !replication_find(&known, h->m, h->vm, h->to) ||
	    known.source != h->from)
		return;
	for (struct diskmove_disk *d = h->v; d < h->v + h->n; d++) {
		d->replica = diskmove_replica(h, d);
		d->to = d->replica != NULL ? pool_of_volume(h->m, d->replica) :
					     first;
		lacks |= d->replica == NULL;
		if (!marks_suit(h->m, d->from) ||
		    (h->pool != NULL && strcmp(d->to->name, h->pool) != 0))
			return;
	}
	h->replica_ms = known.ms;
	/* A warm move ends with a round that keeps the replica's definition. */
	h->needs_round = lacks ||
	    (!h->live && known.record != NULL &&
		known.record->r.disks.n > h->n);
}

/* A thick volume does not tell which of its blocks hold data. */
static int64_t
data_kb(const struct diskmove_disk *d)
{
	return d->from->kind->sparse ? d->volume->used_kb : d->volume->kb;
}

static int64_t
total_kb(const struct diskmove *h)
{
	int64_t kb = 0;

	for (size_t i = 0; i < h->n; i++)
		kb += data_kb(&h->v[i]);
	return kb;
}

int64_t
diskmove_kb(const struct model *m, const struct vm *vm, uint32_t from,
    uint32_t to)
{
	struct diskmove h = { .m = m, .vm = vm, .from = from, .to = to };

	diskmove_list(&h);
	return h.n > 0 ? total_kb(&h) : -1;
}

/* --- Whether they can go --- */

static const struct conf_cluster *
settings_of(const struct diskmove *h)
{
	return &model_conf(h->m)->clusters[h->vm->cluster];
}

static int64_t
pause_ms(const struct diskmove *h)
{
	return h->pause_ms > 0 ? h->pause_ms : settings_of(h)->max_downtime_ms;
}

static int64_t
limit_kb_s(const struct diskmove *h)
{
	return h->kb_s > 0 ? h->kb_s : settings_of(h)->migration_kb_s;
}

static bool
is_own_pool(const struct model *m, const struct pool *p)
{
	return pool_access(p) == POOL_DIRECT && pool_count_hosts(m, p) == 1;
}

enum fit { FIT_NONE, FIT_ANY, FIT_THIN, FIT_TYPE, FIT_NAME, FIT_UPGRADE };

/* A thick volume gains replicas and lasting snapshots in a thin pool. */
static enum fit
fit_of(const struct diskmove *h, const struct diskmove_disk *d,
    const struct pool *p)
{
	bool thin = marks_suit(h->m, p) && marks_room_kb(p) >= total_kb(h);

	if (p->host != h->to || !is_own_pool(h->m, p))
		return FIT_NONE;
	if (thin && pool_has_fixed_snapshots(d->from))
		return FIT_UPGRADE;
	if (strcmp(p->name, d->from->name) == 0)
		return FIT_NAME;
	if (pool_has_files(p) && p->declared == NULL)
		return FIT_NONE;
	if (p->kind == d->from->kind)
		return FIT_TYPE;
	return thin && strcmp(d->format, "raw") == 0 ? FIT_THIN : FIT_ANY;
}

/* The one with its snapshots, else the best fit with most space. */
static const struct pool *
choose_pool(const struct diskmove *h, const struct diskmove_disk *d)
{
	const struct inventory *inv = inventory_of(h->m);
	const struct pool *best = NULL;
	enum fit top = FIT_NONE;

	for (const struct volume *s = NULL;
	     (s = snapaway_next(h->m, d->volume, s)) != NULL;)
		if (s->host == h->to)
			return pool_of_volume(h->m, s);
	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++) {
		enum fit fit = fit_of(h, d, p);

		if (fit > top ||
		    (fit == top && best != NULL &&
			p->free_kb > best->free_kb)) {
			best = p;
			top = fit;
		}
	}
	return best;
}

static bool
has_namesake(const struct model *m, const struct volume *v)
{
	const struct inventory *inv = inventory_of(m);

	FOR_EACH_KIN (o, inv, v->host, v->name)
		if (o != v && strcmp(o->name, v->name) == 0)
			return true;
	return false;
}

/* xen-tools calls every guest's disk disk.img, and only its folder says whose
 * it is. A volume that can have a replica keeps its name, which links the two.
 */
static bool
needs_vm_name(const struct diskmove *h, const struct diskmove_disk *d)
{
	if (marks_suit(h->m, d->from) ||
	    strcmp(d->from->directory, d->to->directory) == 0 ||
	    pool_check_name(h->vm->name, NULL) != 0)
		return false;
	return globs_match("disk.img swap.img", d->volume->name) ||
	    (has_namesake(h->m, d->volume) &&
		!str_begins(str_after(d->volume->name, h->vm->name), "-"));
}

static void
name_disk(const struct diskmove *h, struct diskmove_disk *d)
{
	char *name = needs_vm_name(h, d) ?
	    x_asprintf("%s-%s", h->vm->name, d->volume->name) :
	    x_strdup(d->volume->name);

	if (pool_has_files(d->from) == pool_has_files(d->to))
		snprintf(d->path, sizeof d->path, "%s/%s", d->to->directory,
		    name);
	else
		pool_new_path(d->path, h->m, d->to, name, "raw", NULL);
	x_free(name);
}

/* A disk that is attached as a partition, such as xvda2, has no partition
 * table. Its guest takes another sector size at a start. */
static bool
needs_same_sectors(const struct diskmove *h)
{
	const struct def *def = def_of_vm(h->m, h->vm, h->from);

	for (size_t i = 0; def != NULL && i < def->ndisks; i++)
		if (vmdisk_is_own(&def->disks[i]) &&
		    def->disks[i].vdev != NULL &&
		    !globs_match("*[a-z][0-9]*", def->disks[i].vdev))
			return true;
	return h->live;
}

/* A file that a definition names may be the running VM's only disk. */
static int
check_vacant(const struct diskmove *h, const struct diskmove_disk *d,
    struct err *err)
{
	const struct volume *v = pool_volume(h->m, h->to, d->path);
	const char *host = model_host(h->m, h->to)->name;
	const struct vm *other;

	if (v == NULL)
		return 0;
	if ((other = vmdisk_user(h->m, v, h->vm)) != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s exists already on %s, as a disk of %s; choose another "
		    "pool with --pool",
		    d->path, host, other->name);
	if (pool_has_files(d->to) &&
	    (strcmp(d->path, d->volume->path) == 0 ||
		vmdisk_user(h->m, v, NULL) != NULL))
		return err_set(err, ERR_REFUSED,
		    "%s exists already on %s, and may be the very disk of %s. "
		    "If "
		    "both hosts see one file, list it in shared_paths; "
		    "otherwise "
		    "choose another pool with --pool",
		    d->path, host, h->vm->name);
	return err_set(err, ERR_REFUSED,
	    "%s exists already on %s; rename or delete it first", d->path,
	    host);
}

static int
place_disk(const struct diskmove *h, struct diskmove_disk *d, struct err *err)
{
	const char *host = model_host(h->m, h->to)->name;

	if (h->replica_ms == 0)
		d->to = h->pool != NULL ?
		    pool_find(h->m, h->vm->cluster, h->to, h->pool, err) :
		    choose_pool(h, d);
	if (d->to == NULL)
		return h->pool != NULL ?
		    -1 :
		    err_set(err, ERR_REFUSED,
			"%s has no pool of its own for %s; see xendeck volume "
			"list",
			host, d->volume->path);
	if (!is_own_pool(h->m, d->to))
		return err_set(err, ERR_REFUSED,
		    "pool %s is shared; for that, use: xendeck move %s --pool "
		    "%s",
		    d->to->name, h->vm->name, d->to->name);
	if (strcmp(d->format, "raw") != 0 && pool_has_files(d->from) &&
	    !pool_has_files(d->to))
		return err_set(err, ERR_REFUSED,
		    "%s must be converted for pool %s; use: xendeck move %s "
		    "--to %s --pool %s",
		    d->volume->name, d->to->name, h->vm->name, host,
		    d->to->name);
	if (needs_same_sectors(h) &&
	    sectorsize_check(h->m, d->from, d->to, err) != 0)
		return -1;
	name_disk(h, d);
	if (check_vacant(h, d, err) != 0)
		return -1;
	for (const struct diskmove_disk *o = h->v; o < d; o++)
		if (strcmp(o->path, d->path) == 0)
			return err_set(err, ERR_REFUSED,
			    "two of its disks would both become %s", d->path);
	if (h->replica_ms == 0 &&
	    snapaway_check_orphans(h->m, h->to, d->path, err) != 0)
		return -1;
	return marks_check_path(h->m, h->to, d->path,
	    replicate_label(h->m, h->vm, h->to), err);
}

static int
check_dependants(const struct diskmove *h, const struct volume *v,
    struct err *err)
{
	const struct inventory *inv = inventory_of(h->m);
	const struct volume *snapshot = dependants_next_snapshot(h->m, v, NULL);
	const struct vm *other = vmdisk_user(h->m, v, h->vm);

	if (other != NULL && def_of_vm(h->m, other, h->from) != NULL)
		return vmdisk_refuse_twin(other, v->path, err);
	if (snapshot != NULL &&
	    !marks_suit(h->m, pool_of_volume(h->m, snapshot)))
		return err_set(err, ERR_REFUSED,
		    "the snapshot %s cannot go along; delete it first",
		    snapshot->name);
	for (const struct dependency *d = NULL;
	     (d = inventory_next_dependency(inv, v->name, d)) != NULL;)
		if (d->host == v->host && d->kind != DEPENDS_CLONE &&
		    strcmp(d->path, v->path) == 0)
			return err_set(err, ERR_REFUSED,
			    "%s depends on another volume; xendeck move --pool "
			    "makes it whole",
			    v->path);
	return dependants_check(h->m, v, DEPENDANTS_BY_DATA, err);
}

/* QEMU on the target opens an image before its last changes arrive. */
static int
check_live(const struct diskmove *h, const struct diskmove_disk *d,
    struct err *err)
{
	const struct volume *v = d->volume;
	struct err why;

	if (strcmp(d->format, "raw") != 0)
		return err_set(err, ERR_REFUSED,
		    "the %s image %s cannot be migrated live; use: xendeck "
		    "move "
		    "%s --with-disks",
		    d->format, v->name, h->vm->name);
	if (pool_has_files(d->from) &&
	    v->kb > pause_ms(h) / 2 * COMPARE_KB_PER_MS)
		return err_set(err, ERR_REFUSED,
		    "the file %s is too large to compare within max_downtime; "
		    "use: xendeck move %s --with-disks",
		    v->name, h->vm->name);
	if (!pool_has_files(d->from) && precopy_check_marks(h->m, v, &why) != 0)
		return err_set(err, ERR_REFUSED,
		    "%s cannot track the changes of %s: %.200s",
		    model_host(h->m, h->from)->name, v->name, why.msg);
	return 0;
}

/* How long the host took to list that disk's changes in its last rounds or
 * backups; 0 if that is unknown. */
static int64_t
walk_ms(const struct model *m, const struct volume *v)
{
	const struct inventory *inv = inventory_of(m);
	int64_t ms = 0;

	for (const struct update_fact *f = inv->update_facts;
	     f < inv->update_facts + inv->nupdate_facts; f++)
		if (f->host == v->host && str_same(f->kind, "walk") &&
		    str_same(f->key, v->path))
			ms = strtoll(f->value, NULL, 10);
	if (ms <= 0 || ms > INT32_MAX)
		return 0;
	/* Without a mark, the time may be that of an earlier volume. */
	FOR_EACH_KIN (mark, inv, v->host, v->name)
		if (marks_is_kept(mark->name))
			return ms;
	return 0;
}

/* The suspended guest waits for that listing, however little has changed. A
 * move gives up if a round takes half of the limit, and it must copy too. */
static int
check_walks(const struct diskmove *h, struct err *err)
{
	enum { LIMIT_PERCENT = 45, ADVICE_TIMES = 4 };
	int64_t ms = 0, advice_s;
	char cure[256];

	for (size_t i = 0; i < h->n; i++)
		ms += walk_ms(h->m, h->v[i].volume);
	if (ms <= pause_ms(h) * LIMIT_PERCENT / 100)
		return 0;
	advice_s = (ADVICE_TIMES * ms + 999) / 1000;
	if (advice_s > DISKMOVE_PAUSE_MAX_S)
		advice_s = DISKMOVE_PAUSE_MAX_S;
	if (ms > advice_s * 1000 * LIMIT_PERCENT / 100)
		snprintf(cure, sizeof cure, "use: xendeck move %s --with-disks",
		    h->vm->name);
	else if (h->pause_ms > 0)
		snprintf(cure, sizeof cure, "use --max-downtime %" PRId64 "s",
		    advice_s);
	else
		snprintf(cure, sizeof cure,
		    "run: xendeck config set cluster.%s.max_downtime %" PRId64
		    "s",
		    settings_of(h)->name, advice_s);
	err_set(err, ERR_REFUSED,
	    "listing their changes takes %.1f s, too long for a max_downtime "
	    "of %g s; %s",
	    (double)ms / 1000, (double)pause_ms(h) / 1000, cure);
	return err_because(err, BECAUSE_SLOW_LISTING);
}

static int
check_vm(const struct diskmove *h, struct err *err)
{
	const struct hostcopy *there = copyindex_on(h->m, h->vm, h->to);
	const char *name = h->vm->name;

	for (const struct notice *n = NULL;
	     (n = notice_next(h->m, NOTICE_UNFINISHED, n)) != NULL;)
		if (unfinished_is_of(n, h->vm->cluster, name))
			return remedy_refuse(err,
			    (struct remedy){ REMEDY_REPAIR, .vm = h->vm }, h->m,
			    "%.*s;", (int)strcspn(n->text, "\n"), n->text);
	if (defpending_lacks(h->m, h->vm, h->from) ||
	    defpending_lacks(h->m, h->vm, h->to))
		return err_set(err, ERR_REFUSED,
		    "a definition of %s lacks a change; first run: xendeck set "
		    "%s",
		    name, name);
	if (current_check(h->m, h->vm, h->from, err) != 0)
		return -1;
	if (current_arrival(h->m, h->vm) != NULL)
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_REPAIR, .vm = h->vm }, h->m,
		    "an earlier move is not finished;");
	if (replicate_must_demote(h->m, h->vm, h->to))
		return remedy_refuse(err,
		    remedy_for_replica(h->m, h->vm, model_host(h->m, h->to)),
		    h->m, "%s has its outdated disks;",
		    model_host(h->m, h->to)->name);
	if (h->vm->ncopies > 0 && h->vm->host != h->from)
		return err_set(err, ERR_REFUSED,
		    "one plan cannot copy the disks of %s twice", name);
	if (there != NULL && there->r.role == COPYRECORD_CURRENT)
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_CHOOSE_ONLY, .vm = h->vm,
			.host = model_host(h->m, h->from) },
		    h->m,
		    "%s records disks of its own for %s. If those on %s are "
		    "the right ones,",
		    model_host(h->m, h->to)->name, name,
		    model_host(h->m, h->from)->name);
	return pacemaker_check_unmanaged(h->m, h->vm->cluster, name, err);
}

int
diskmove_find(struct diskmove *h, struct err *err)
{
	diskmove_list(h);
	find_replica(h);
	if (check_vm(h, err) != 0)
		return -1;
	for (struct diskmove_disk *d = h->v; d < h->v + h->n; d++)
		if (check_dependants(h, d->volume, err) != 0 ||
		    (h->live && check_live(h, d, err) != 0) ||
		    place_disk(h, d, err) != 0)
			return -1;
	return h->live ? check_walks(h, err) : 0;
}

static void
put_amount(char *out, size_t size, const struct diskmove *h)
{
	int64_t kb_s = limit_kb_s(h), seconds;
	char data[UNITS_TEXT];

	if (h->replica_ms > 0) {
		snprintf(out, size, "the last changes to its replica on %s",
		    model_host(h->m, h->to)->name);
		return;
	}
	if (kb_s == 0 || kb_s > NETWORK_KB_S)
		kb_s = NETWORK_KB_S;
	seconds = total_kb(h) / kb_s + 1;
	snprintf(out, size, "%s to pool %s on %s, about %" PRId64 " %s at %s",
	    units_text_kb(data, total_kb(h)), h->v->to->name,
	    model_host(h->m, h->to)->name,
	    seconds < 100 ? seconds : (seconds + 30) / 60,
	    seconds < 100 ? "s" : "min",
	    kb_s == NETWORK_KB_S ? "1 Gbit/s" : "the bandwidth limit");
}

void
diskmove_text(char *out, size_t size, const struct diskmove *h)
{
	bool leaves = false;

	put_amount(out, size, h);
	for (const struct diskmove_disk *d = h->v; d < h->v + h->n; d++)
		leaves |=
		    dependants_next_snapshot(h->m, d->volume, NULL) != NULL;
	if (leaves)
		snprintf(out + strlen(out), size - strlen(out),
		    " (its snapshots stay on %s)",
		    model_host(h->m, h->from)->name);
}

/* --- The definition --- */

static void
retarget(struct buf *patch, struct arena *a, const struct diskmove *h,
    const char *spec)
{
	const struct volume *v;
	struct obs_disk disk;
	const char *at;

	if (!diskspec_read(&disk, a, spec) ||
	    (v = local_volume(h->m, &disk, h->from, h->to)) == NULL ||
	    (at = strstr(spec, disk.target)) == NULL)
		return;
	for (const struct diskmove_disk *d = h->v; d < h->v + h->n; d++) {
		char *moved = x_asprintf("%.*s%s%s", (int)(at - spec), spec,
		    d->path, at + strlen(disk.target));

		if (d->volume == v && strcmp(moved, spec) != 0)
			xlpatch_put(patch, "disk", moved);
		x_free(moved);
	}
}

int
diskmove_definition(struct buf *out, const struct diskmove *h,
    const struct def *d, struct err *err)
{
	const struct xlcfg_setting *disks;
	struct arena a = { NULL };
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	struct xlcfg cfg;
	int rc;

	if (def_check_unredacted(d->text, err) != 0)
		return -1;
	xlcfg_read(&cfg, &a, d->text, d->len);
	disks = xlcfg_find(&cfg, "disk");
	for (size_t i = 0; disks != NULL && i < disks->n; i++)
		retarget(&patch, &a, h, disks->v[i]);
	buf_puts(out, d->text);
	rc = patch.len > 0 ? xlpatch_apply(out, patch.p, err) : 0;
	buf_free(&patch);
	arena_free(&a);
	return rc;
}

/* --- The task --- */

void
diskmove_label(char out[DISKMOVE_LABEL], const struct model *m, const char *vm,
    const char *word)
{
	snprintf(out, DISKMOVE_LABEL, "%.48s-%s", vm, word);
	for (unsigned n = 2; inventory_has_label(inventory_of(m), out); n++)
		snprintf(out, DISKMOVE_LABEL, "%.48s-%s%u", vm, word, n);
}

static int
add_volume(struct task *t, const struct diskmove *h,
    const struct diskmove_disk *d, const char *label, struct err *err)
{
	char scratch[DISK_PATH_MAX], aside[DISK_PATH_MAX];
	const struct new_volume blank = { .pool = d->to,
		.path = d->path,
		.format = "raw",
		.kb = d->volume->kb,
		.from = d->volume };
	struct moved_disk disk;

	if (h->replica_ms > 0) {
		marks_replica_path(scratch, d->path,
		    replicate_label(h->m, h->vm, h->to));
		marks_replica_path(aside, d->volume->path, h->vm->name);
	} else if (volplan_allocate(scratch, t, &blank, h->m, err) == 0) {
		pool_aside_path(aside, d->volume->path, "deleted", label);
	} else {
		return -1;
	}
	disk = precopy_disk(h->m, d->volume, d->to, scratch);
	disk.attached = h->live && d->attached != NULL ? d->attached : "";
	disk.name = d->path;
	disk.aside = aside;
	STEP_PUT(&t->args, .move.disks = { &disk, 1 });
	return 0;
}

void
diskmove_put_definition(struct buf *args, const struct def *old,
    const char *label, const char *text, const char *path)
{
	char aside[DISK_PATH_MAX], disabled[DISK_PATH_MAX + sizeof ".disabled"];

	STEP_PUT(args, .move.def_text = text, .move.def_path = path);
	if (old == NULL)
		return;
	pool_aside_path(aside, old->path, "deleted", label);
	snprintf(disabled, sizeof disabled, "%s.disabled", aside);
	STEP_PUT(args, .move.def_old = old->path, .move.def_aside = disabled);
}

void
diskmove_put_record(struct buf *args, const struct diskmove *h, uint32_t source,
    const char *def_text, const char *def_path)
{
	struct buf record = BUF_INIT(BUF_UNLIMITED);

	buf_printf(&record, "%s\n", model_host(h->m, source)->name);
	for (const struct diskmove_disk *d = h->v; d < h->v + h->n; d++)
		STEP_PUT(&record,
		    .disks = ONE_TEXT(source == h->from ? d->path :
							  d->volume->path));
	diskmove_put_definition(&record, NULL, NULL, def_text, def_path);
	STEP_PUT(args, .replica.record = record.p);
	buf_free(&record);
}

/* A full pool or a rollback may have cost the source its marks. */
static bool
has_marks(const struct diskmove *h)
{
	const struct inventory *inv = inventory_of(h->m);
	char time[MARKS_TIME], path[DISK_PATH_MAX];
	size_t marked = 0;

	for (const struct diskmove_disk *d = h->v; d < h->v + h->n; d++)
		FOR_EACH_KIN (v, inv, h->from, d->volume->name) {
			marks_round_path(path, d->volume->path,
			    marks_time(time, v->name),
			    model_host(h->m, h->to)->name);
			if (v->host == h->from && strcmp(v->path, path) == 0) {
				marked++;
				break;
			}
		}
	return marked == h->n;
}

/* The source's disks become the replica. Both sides keep their marks. */
static void
put_turnaround(struct task *t, const struct diskmove *h, const struct def *old)
{
	replicate_put_subject(&t->args, h->m, h->to, h->vm);
	STEP_PUT(&t->args, .replica.ms = h->replica_ms);
	if (old != NULL && has_marks(h))
		diskmove_put_record(&t->args, h, h->to, old->text, old->path);
	task_recovery(t, TASK_THEN_CLEAN);
}

static void
put_migration(struct task *t, const struct diskmove *h,
    const struct request *move)
{
	const struct obs_dom *dom = &h->vm->detail;
	size_t attached = 0;

	for (size_t i = 0; i < dom->ndisks; i++)
		attached += dom->disks[i].target != NULL &&
		    dom->disks[i].target[0] != '\0';
	STEP_PUT(&t->args, .domid = vm_main(h->vm)->domid,
	    .move.attached = (int64_t)attached,
	    .move.max_downtime_ms = pause_ms(h),
	    .move.paused = (move->flags & REQUEST_PAUSED) != 0);
}

/* It puts the new disks beside the others. */
static int
add_round(struct plan *p, const struct diskmove *h, struct err *err)
{
	const struct replicate r = { .vm = h->vm,
		.to = h->to,
		.pool = diskmove_replica_pool(h)->name,
		.kb_s = limit_kb_s(h) };
	bool titled = p->title != NULL;
	int rc = replicate_plan(p, &r, h->m, err);

	if (!titled) /* the move gives it */
		x_replace(&p->title, NULL);
	return rc;
}

/* The console plans again before it acts, and must get the same token. */
static uint64_t
seed_of(const struct diskmove *h)
{
	int64_t ms = inventory_of(h->m)->read_ms;

	return hash_more(hash_more(HASH_START, &ms, sizeof ms), h->vm->name,
	    strlen(h->vm->name));
}

int64_t
diskmove_plan(struct plan *p, const struct diskmove *h, struct request *move,
    const char *text, const char *path, struct err *err)
{
	const struct def *old = def_of_vm(h->m, h->vm, h->from);
	const struct asidelabel label = asidelabel_of(h->vm, ASIDE_MOVE, h->m);
	char what[PRECOPY_TEXT];
	struct task t;
	size_t first = p->n;
	uint32_t last;

	if (p->seed == 0)
		p->seed = seed_of(h);
	if (h->needs_round && add_round(p, h, err) != 0) {
		request_free(move);
		return -1;
	}
	task_init(&t, p, model_conf(h->m), h->to);
	t.vm = h->vm->name;
	copies_put_uuid(&t.args, h->m, h->vm);
	copies_put_raise(&t.args, h->m, h->vm, h->to);
	for (const struct diskmove_disk *d = h->v; d < h->v + h->n; d++)
		if (add_volume(&t, h, d, label.timed, err) != 0) {
			task_free(&t);
			request_free(move);
			return -1;
		}
	STEP_PUT(&t.args, .move.label = label.name, .move.login = h->login,
	    .move.kb_s = limit_kb_s(h));
	diskmove_put_definition(&t.args, old, label.timed, text, path);
	STEP_PUT(&t.args, .move.def_old_text = old != NULL ? old->text : NULL);
	if (h->replica_ms > 0)
		put_turnaround(&t, h, old);
	if (h->live)
		put_migration(&t, h, move);
	diskmove_text(what, sizeof what, h);
	precopy_add_steps(&t, h->from, what, move);
	if (!h->live)
		task_step(&t, TASK_MOVE, TASKSTEP_SWITCH,
		    "copy the last changes, and set the old disks aside");
	task_recovery(&t, TASK_THEN_SETTLE);
	last = task_add(p, &t, "%s %s from %s to %s with its disks",
	    h->live ? "migrate" : "move", h->vm->name,
	    model_host(h->m, h->from)->name, model_host(h->m, h->to)->name);
	if (h->needs_round)
		plan_chain(p, first);
	while ((p->steps[last].req.flags & REQUEST_RECOVERY) != 0)
		last--;
	return last;
}

/* Adds the copies that are yet to be made to the account of space. */
#include "core/storage/spaceplan.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/headroom.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/backupstate.h"
#include "core/model/copyindex.h"
#include "core/model/devreach.h"
#include "core/model/vmrule.h"
#include "core/pools/marks.h"
#include "core/pools/vmdisk.h"
#include "core/protect/replicaduty.h"
#include "core/storage/backup.h"
#include "core/storage/hourly_review.h"
#include "core/storage/protect.h"

/* Backups are not called too large unless they are so at this ratio. */
enum { BEST_COMPRESSION = 2 };
/* What a day of hourly points is taken to add to the data, in percent. */
enum { HOURLY_PERCENT = 10 };

/* A VM's own disks. */
struct disks {
	struct spaceplan_amount data;
	int64_t size_kb;         /* as its guest sees them */
	const struct pool *pool; /* of one of them; or NULL */
};

static void
add(struct spaceplan_amount *to, struct spaceplan_amount more)
{
	to->kb += more.kb;
	to->least_kb += more.least_kb;
}

static struct disks
disks_of(const struct model *m, const struct vm *vm, const char *exclude)
{
	struct disks all = { .pool = NULL };
	uint32_t host;
	const struct def *d = vmdisk_any_definition(&host, vm, m, NULL);

	for (size_t i = 0; d != NULL && i < d->ndisks; i++) {
		const struct volume *v = vmdisk_is_own(&d->disks[i]) &&
			!backup_excludes(exclude, &d->disks[i]) ?
		    vmdisk_volume(m, host, &d->disks[i], NULL) :
		    NULL;
		const struct pool *p = v != NULL ? pool_of_volume(m, v) : NULL;

		if (p == NULL)
			continue;
		all.pool = p;
		all.size_kb += v->kb;
		all.data.kb += space_data_kb(p, v);
		all.data.least_kb +=
		    pool_is_sparse(p) ? space_data_kb(p, v) : 0;
	}
	return all;
}

int64_t
spaceplan_cluster_kb(const struct model *m, uint32_t cluster)
{
	int64_t kb = 0;

	FOR_EACH_VM (vm, m)
		if (vm->cluster == cluster)
			kb += disks_of(m, vm, NULL).data.kb;
	return kb;
}

void
spaceplan_init(struct spaceplan *p, const struct model *m,
    const struct conf *conf)
{
	*p = (struct spaceplan){ m, conf,
		.pools =
		    x_calloc(inventory_of(m)->npools + 1, sizeof *p->pools) };
}

void
spaceplan_free(struct spaceplan *p)
{
	x_free(p->pools);
	nameindex_free(&p->counted);
}

static struct spaceplan_pool *
entry_of(const struct spaceplan *p, const struct pool *pool)
{
	return &p->pools[pool - inventory_of(p->m)->pools];
}

/* Returns whether the VM's copy in that place was not counted before. */
static bool
count(struct spaceplan *p, const struct vm *vm, const char *kind,
    const char *place)
{
	char key[NOTICE_KEY];

	snprintf(key, sizeof key, "%s %u %s", kind, vm->id, place);
	if (nameindex_find(&p->counted, key).n > 0)
		return false;
	nameindex_add(&p->counted, key, 0);
	return true;
}

/* --- Replicas and mirrors --- */

/* As a first round chooses it. */
static const struct pool *
target_of(const struct model *m, const struct disks *d, uint32_t host,
    const char *name)
{
	const struct pool *p =
	    pool_choose(m, host, name != NULL ? name : d->pool->name);

	return marks_suit(m, p) ? p : protect_pool_for_copies(host, m);
}

static void
add_disks(struct spaceplan *p, const struct vm *vm, uint32_t host,
    const char *pool, enum space_part part, bool is_asked)
{
	const struct hostcopy *there = copyindex_on(p->m, vm, host);
	const struct disks d = disks_of(p->m, vm, NULL);
	const struct pool *to =
	    d.pool != NULL ? target_of(p->m, &d, host, pool) : NULL;

	if (to == NULL || !count(p, vm, "host", model_host(p->m, host)->name))
		return;
	entry_of(p, to)->is_asked |= is_asked;
	if (there != NULL && there->r.role != COPYRECORD_GONE)
		return;
	add(&entry_of(p, to)->more[part],
	    pool_is_sparse(to) ?
		d.data :
		(struct spaceplan_amount){ d.size_kb, d.size_kb });
}

void
spaceplan_add_disks(struct spaceplan *p, const struct vm *vm, uint32_t host,
    const char *pool, enum space_part part)
{
	add_disks(p, vm, host, pool, part, true);
}

static void
add_replica_rule(struct spaceplan *p, const struct vm *vm, bool is_asked)
{
	const struct conf_replica *rule = vmrule_replica(p->conf, vm);
	uint32_t origin;

	if (rule == NULL || !marks_suit(p->m, disks_of(p->m, vm, NULL).pool) ||
	    vmdisk_any_definition(&origin, vm, p->m, NULL) == NULL)
		return;
	FOR_EACH_HOST (h, p->m)
		if (h->cluster == vm->cluster && h->id != origin &&
		    globs_match(rule->to, h->name))
			add_disks(p, vm, h->id, rule->pool, SPACE_REPLICAS,
			    is_asked);
}

/* --- Backups --- */

static void
measure_store(struct spaceplan_store *s, const struct spaceplan *p)
{
	const struct inventory *inv = inventory_of(p->m);
	uint32_t host = confstore_host(p->conf, s->name);

	for (size_t i = 0; i < inv->nstores; i++)
		if (strcmp(inv->stores[i].name, s->name) == 0) {
			s->size_kb = inv->stores[i].size_kb;
			s->used_kb = s->size_kb - inv->stores[i].free_kb;
		}
	FOR_EACH_KIN (v, inv, MODEL_NONE, SPACE_STORE_VOLUME)
		if (v->host == host &&
		    strcmp(v->name, SPACE_STORE_VOLUME) == 0 &&
		    (s->pool = pool_of_volume(p->m, v)) != NULL) {
			s->size_kb = v->kb;
			s->used_kb = pool_is_sparse(s->pool) ? v->used_kb : 0;
		}
}

/* NULL if there are too many, which the settings then refuse. */
static struct spaceplan_store *
store_of(struct spaceplan *p, const char *name)
{
	for (size_t i = 0; i < p->nstores; i++)
		if (strcmp(p->stores[i].name, name) == 0)
			return &p->stores[i];
	if (p->nstores == CONFSTORE_MAX)
		return NULL;
	p->stores[p->nstores] = (struct spaceplan_store){ .name = name };
	measure_store(&p->stores[p->nstores], p);
	return &p->stores[p->nstores++];
}

void
spaceplan_add_store(struct spaceplan *p, const char *name,
    const struct pool *pool, int64_t kb)
{
	struct spaceplan_store *s = store_of(p, name);

	if (s == NULL)
		return;
	*s = (struct spaceplan_store){ name, pool, kb, .is_asked = true };
	entry_of(p, pool)->is_asked = true;
	if (!pool_is_sparse(pool))
		add(&entry_of(p, pool)->more[SPACE_STORE],
		    (struct spaceplan_amount){ kb, kb });
}

static int64_t
least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

/* Whether the VM gets hourly points in that store, and has none so far. */
static bool
lacks_hours(const struct spaceplan *p, const struct vm *vm, const char *store,
    const struct conf_backup *rule)
{
	return rule->hourly &&
	    hourly_obstacle(vm, rule->exclude, p->m) == NULL &&
	    (backupstate_notice(p->m, NOTICE_BACKUP, vm, store) == NULL ||
		!hourly_rule(p->m, vm->cluster, vm->name, store).hourly);
}

static void
add_backup(struct spaceplan *p, const struct vm *vm, const char *store,
    const char *exclude, bool adds_hours, bool is_asked)
{
	struct spaceplan_store *s = store_of(p, store);
	struct spaceplan_amount data;

	if (s == NULL || !count(p, vm, "store", store))
		return;
	s->is_asked |= is_asked;
	if (s->pool != NULL)
		entry_of(p, s->pool)->is_asked |= is_asked;
	if (backupstate_notice(p->m, NOTICE_BACKUP, vm, store) == NULL) {
		data = disks_of(p->m, vm, exclude).data;
		data.least_kb /= BEST_COMPRESSION;
		add(&s->more, data);
	}
	if (adds_hours) {
		data = disks_of(p->m, vm, exclude).data;
		s->hourly_kb += data.kb * HOURLY_PERCENT / 100;
		s->more.kb += data.kb * HOURLY_PERCENT / 100;
	}
	/* It takes no more of its pool than its size. */
	if (s->pool != NULL && pool_is_sparse(s->pool))
		entry_of(p, s->pool)->more[SPACE_STORE] =
		    (struct spaceplan_amount){ least(s->more.kb,
						   s->size_kb - s->used_kb),
			    least(s->more.least_kb, s->size_kb - s->used_kb) };
}

void
spaceplan_add_backup(struct spaceplan *p, const struct vm *vm,
    const char *store, const char *exclude)
{
	add_backup(p, vm, store, exclude, false, true);
}

void
spaceplan_add_schedule(struct spaceplan *p, const struct vm *vm,
    const char *store, const struct conf_backup *rule)
{
	add_backup(p, vm, store, rule->exclude, lacks_hours(p, vm, store, rule),
	    true);
}

static void
add_backup_rule(struct spaceplan *p, const struct vm *vm, bool is_asked)
{
	const struct conf_backup *rule = vmrule_backup(p->conf, vm);
	const struct confstore_list l = confstore_of(p->conf, rule);

	for (size_t i = 0; rule != NULL && i < l.n; i++) {
		const struct conf_backup b =
		    confstore_rule(p->conf, rule, l.v[i]);

		if (b.every_ms > 0)
			add_backup(p, vm, l.v[i], b.exclude,
			    lacks_hours(p, vm, l.v[i], &b), is_asked);
	}
}

void
spaceplan_add_rules(struct spaceplan *p, uint32_t asked_cluster)
{
	FOR_EACH_VM (vm, p->m) {
		add_replica_rule(p, vm, vm->cluster == asked_cluster);
		add_backup_rule(p, vm, vm->cluster == asked_cluster);
	}
}

/* --- Whether it fits --- */

static enum spaceplan_fit
judge(struct spaceplan_amount used, int64_t size_kb, int64_t limit_kb)
{
	if (size_kb <= 0)
		return SPACEPLAN_FITS;
	if (used.least_kb > limit_kb)
		return SPACEPLAN_TOO_SMALL;
	return used.kb * 100 > size_kb * SPACE_TIGHT_PERCENT ? SPACEPLAN_TIGHT :
							       SPACEPLAN_FITS;
}

enum spaceplan_fit
spaceplan_judge_pool(struct space *after, const struct spaceplan *p,
    const struct pool *pool)
{
	const struct spaceplan_amount *more = entry_of(p, pool)->more;
	struct spaceplan_amount used;

	*after = space_of(p->m, pool);
	used = (struct spaceplan_amount){ after->used_kb, after->used_kb };
	for (int i = 0; i < SPACE_PARTS; i++) {
		after->kb[i] += more[i].kb;
		after->is_estimate[i] |= more[i].kb > 0;
		add(&used, more[i]);
	}
	after->used_kb = used.kb;
	return judge(used, after->size_kb,
	    after->size_kb - headroom_pool_kb(after->size_kb));
}

/* A store elsewhere shares its disk. If that is tight already, its own alarm
 * says so. */
enum spaceplan_fit
spaceplan_judge_store(const struct spaceplan_store *s)
{
	struct spaceplan_amount used = { s->used_kb, s->used_kb };
	enum spaceplan_fit fit;

	add(&used, s->more);
	fit = judge(used, s->size_kb, s->size_kb);
	return fit == SPACEPLAN_TIGHT && s->more.kb < s->size_kb / 100 ?
	    SPACEPLAN_FITS :
	    fit;
}

/* Finds out where hourly backups are cheap, and where they still fit. */
#include "core/storage/hourly_review.h"

#include "core/base/str.h"
#include "core/model/storestate.h"
#include "core/model/vmrule.h"
#include "core/pools/marks.h"
#include "core/pools/vmdisk.h"
#include "core/pools/volplan.h"
#include "core/protect/space.h"
#include "core/storage/backup.h"

enum { RETURN_PERCENT = 70, BASE_MARGIN_PERCENT = 5 };

/* --- A VM's disks --- */

/* Each backup without a base reads the whole disk. */
static bool
has_room_for_base(const struct pool *p, const struct volume *v, bool was_full)
{
	int64_t margin_kb =
	    was_full ? p->size_kb / 100 * BASE_MARGIN_PERCENT : 0;

	return marks_room_kb(p) > v->snapshot_kb + margin_kb;
}

static const char *
obstacle_of(const struct obs_disk *disks, size_t n, uint32_t host,
    const char *exclude, bool was_full, const struct model *m)
{
	const char *found = NULL;

	for (const struct obs_disk *d = disks; d < disks + n; d++) {
		const struct volume *v;

		if (!vmdisk_is_own(d) || backup_excludes(exclude, d))
			continue;
		v = vmdisk_volume(m, host, d, NULL);
		if (v == NULL || !marks_suit(m, pool_of_snapshots(m, v)))
			return HOURLY_UNTRACKED;
		if (!has_room_for_base(pool_of_snapshots(m, v), v, was_full))
			found = HOURLY_POOL_FULL;
	}
	return found;
}

const char *
hourly_obstacle(const struct vm *vm, const char *exclude, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const struct notice *was =
	    notice_find(m, NOTICE_NOT_HOURLY, vm->cluster, vm->name);
	bool was_full = was != NULL && str_same(was->text, HOURLY_POOL_FULL);
	const struct def *d = NULL;
	uint32_t host = MODEL_NONE;

	if (inv->known && vm->ncopies <= 1)
		d = vmdisk_any_definition(&host, vm, m, NULL);
	if (d != NULL && vm->ncopies > 0)
		host = vm->host;
	if (d == NULL || inv->host_error[host] != NULL)
		return was == NULL ? NULL :
		    was_full       ? HOURLY_POOL_FULL :
				     HOURLY_UNTRACKED;
	if (vm->ncopies > 0 && vm->detail.ndisks > 0)
		return obstacle_of(vm->detail.disks, vm->detail.ndisks, host,
		    exclude, was_full, m);
	return obstacle_of(d->disks, d->ndisks, host, exclude, was_full, m);
}

/* --- A store's space --- */

/* Of the thin or ZFS pool below a host's store; 0 if there is none, and -1 if
 * that is unknown. */
static int64_t
pool_percent(const struct model *m, const char *store)
{
	const struct inventory *inv = inventory_of(m);
	uint32_t host = confstore_host(model_conf(m), store);

	if (host == CONF_NO_HOST)
		return 0;
	if (inv->host_error[host] != NULL)
		return -1;
	FOR_EACH_KIN (v, inv, host, SPACE_STORE_VOLUME) {
		const struct pool *p = pool_of_volume(m, v);

		if (v->host == host && str_same(v->name, SPACE_STORE_VOLUME) &&
		    p != NULL && pool_is_sparse(p) && p->size_kb >= 100)
			return p->free_kb >= 0 ?
			    (p->size_kb - p->free_kb) / (p->size_kb / 100) :
			    -1;
	}
	return 0;
}

/* A store must be clearly emptier before hourly backups return. */
static void
review_store(uint32_t cluster, const char *store, const struct model *m,
    const struct notice_sink *to)
{
	struct notice n = { NOTICE_HOURLY_ROOM, cluster, store, .text = NULL };
	const struct notice *was = hourly_shortage(m, cluster, store);
	int64_t pool = pool_percent(m, store), most;
	struct storestate s = { .percent = 0 };

	storestate_room(&s, m, store);
	most = s.percent > pool ? s.percent : pool;
	if (was != NULL && (pool < 0 || most >= RETURN_PERCENT))
		return;
	if (most >= SPACE_TIGHT_PERCENT)
		n.text = HOURLY_SHORT;
	notice_keep(m, n, to);
}

/* Whether a rule of the cluster asks for hourly backups there. */
static bool
is_asked(uint32_t cluster, const char *store, const struct conf *conf)
{
	for (size_t i = 0; i < conf->nbackups; i++) {
		const struct conf_backup *rule = &conf->backups[i];
		struct confstore_list stores;

		if (!rule->hourly || !conf_about(conf, rule->cluster, cluster))
			continue;
		stores = confstore_of(conf, rule);
		if (confstore_has(&stores, store) &&
		    confstore_rule(conf, rule, store).hourly)
			return true;
	}
	return false;
}

void
hourly_review(const struct model *m, const struct notice_sink *to)
{
	const struct conf *conf = model_conf(m);
	const struct confstore_list all = confstore_all(conf);

	if (!inventory_of(m)->known)
		return;
	for (uint32_t c = 0; c < conf->nclusters; c++)
		for (size_t i = 0; i < all.n; i++)
			if (is_asked(c, all.v[i], conf))
				review_store(c, all.v[i], m, to);
			else
				notice_keep(m,
				    (struct notice){ NOTICE_HOURLY_ROOM, c,
					all.v[i], .text = NULL },
				    to);
	FOR_EACH_VM (vm, m) {
		const struct conf_backup *rule = vmrule_backup(conf, vm);

		if (rule != NULL && rule->hourly)
			notice_keep(m,
			    (struct notice){ NOTICE_NOT_HOURLY, vm->cluster,
				vm->name,
				.text = hourly_obstacle(vm, rule->exclude, m) },
			    to);
	}
}

/* --- Bases in a full pool --- */

/* A base grows with each write of its VM, and the next backup may be a week
 * away. Each has a task of its own, so that one that is in use holds no other.
 */
void
hourly_plan_relief(struct plan *p, uint32_t cluster, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	struct task t;

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		const struct pool *pool = marks_is_kind(v->name, MARKS_BACKUP) ?
		    pool_of_volume(m, v) :
		    NULL;
		const struct host *h = model_host(m, v->host);

		if (h->cluster != cluster || h->health != HOST_LIVE ||
		    !marks_suit(m, pool) || marks_room_kb(pool) > 0)
			continue;
		task_init(&t, p, model_conf(m), v->host);
		volplan_change(&t, v, TASKSTEP_REMOVE, "remove");
		task_mark_expendable(&t);
		task_add(p, &t, "%s", t.steps[0].text);
	}
}

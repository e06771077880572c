/* Lists all gaps of a VM. Those of its jobs come first, then those in what
 * its settings promise. */
#include "core/protect/vmgaps.h"

#include <stdio.h>
#include <string.h>

#include "core/model/backupstate.h"
#include "core/protect/replicaduty.h"
#include "core/protect/verdict_priv.h"

struct lister {
	struct vmgaps *all;
	const struct model *m;
	const struct vm *vm;
	const char *store; /* that is being judged; or NULL */
	struct verdict_refuge refuge;
	enum vmgap_loss failover_loss;
};

const struct vmgap *
vmgaps_find(const struct vmgaps *all, enum gap_alarm alarm, const char *item)
{
	for (const struct vmgap *x = all->v; x < all->v + all->n; x++)
		if (x->alarm == alarm && strcmp(x->item, item) == 0)
			return x;
	return NULL;
}

/* Returns NULL if the list is full, or has that alarm for more than routine
 * work. An absent host is one fault, whichever gap it opens. */
static struct vmgap *
add(struct lister *l, const struct gap *g, enum gap_alarm alarm,
    enum vmgap_loss loss)
{
	bool is_named = !gap_infos[g->kind].is_stage &&
	    alarm != GAP_ALARM_DOWN && g->level == GAP_IS_PROBLEM &&
	    (g->away == NULL || alarm != GAP_ALARM_PROTECTION);
	bool has_store = l->store != NULL && !confstore_is_main(l->store);
	struct vmgap x = { *g, alarm, .store = has_store ? l->store : NULL,
		.loss = loss };
	const struct vmgap *old;
	size_t at = l->all->n;

	x.gap.search = NULL;
	snprintf(x.item, sizeof x.item, "%s%s%s",
	    is_named ? gap_infos[g->kind].name : "",
	    is_named && has_store ? " " : "", has_store ? l->store : "");
	if ((old = vmgaps_find(l->all, alarm, x.item)) != NULL) {
		if (!old->is_routine || g->level != GAP_IS_PROBLEM)
			return NULL;
		at = (size_t)(old - l->all->v);
	}
	if (at == VMGAPS_MAX)
		return NULL;
	l->all->n += old == NULL;
	l->all->v[at] = x;
	return &l->all->v[at];
}

/* Returns the listed gap that is of that kind or another stage of it; or NULL.
 */
static struct vmgap *
find_like(const struct lister *l, enum gap_kind kind)
{
	for (size_t i = 0; i < l->all->n; i++)
		if (gap_shares_alarm(l->all->v[i].gap.kind, kind))
			return &l->all->v[i];
	return NULL;
}

static int64_t
time_of(const struct model *m, int64_t age_ms)
{
	return age_ms == INT64_MAX ? 0 : model_wall_ms(m) - age_ms;
}

/* --- Jobs that have failed or are overdue --- */

static void
judge_store(void *arg, struct gap *g)
{
	struct lister *l = arg;

	if (l->store != NULL)
		verdict_backup_store(g, l->store, l->m);
	else
		verdict_backup_test(g, l->m);
}

static void
take_backup(void *arg, const struct gap *g)
{
	struct lister *l = arg;
	struct vmgap *x = verdict_calls_for_alarm(g) ?
	    add(l, g, GAP_ALARM_BACKUP, VMGAP_SOUND_BACKUP) :
	    NULL;

	if (x == NULL || !gap_infos[g->kind].is_stage || l->store == NULL)
		return;
	x->loss =
	    verdict_has_schedule(l->m, l->vm) ? VMGAP_ONE_STORE : VMGAP_NOTHING;
	x->good_ms = time_of(l->m,
	    backupstate_age_ms(l->m, NOTICE_BACKUP, l->vm, l->store));
}

static void
list_backups(struct lister *l)
{
	const struct confstore_list stores = backupstate_stores(l->m, l->vm);
	struct vmgaps *all = l->all;
	size_t failing = 0;

	for (size_t i = 0; i <= stores.n; i++) {
		l->store = i < stores.n ? stores.v[i] : NULL;
		gap_for_each(l->vm, judge_store, take_backup, l);
	}
	for (size_t i = 0; i < all->n; i++)
		failing += all->v[i].loss == VMGAP_ONE_STORE;
	for (size_t i = 0; failing == stores.n && i < all->n; i++)
		if (all->v[i].loss == VMGAP_ONE_STORE) {
			all->v[i].loss = VMGAP_NEW_BACKUP;
			all->v[i].good_ms =
			    time_of(l->m, backupstate_newest_ms(l->m, l->vm));
		}
}

static void
judge_replicas(void *arg, struct gap *g)
{
	struct lister *l = arg;

	replicaduty_judge(g, l->m, MODEL_NONE);
}

static void
take_replica(void *arg, const struct gap *g)
{
	struct lister *l = arg;
	struct vmgap *x = verdict_calls_for_alarm(g) ?
	    add(l, g, GAP_ALARM_REPLICA, VMGAP_SOUND_REPLICA) :
	    NULL;

	if (x == NULL || !gap_infos[g->kind].is_stage)
		return;
	x->loss = verdict_expects_failover(l->m, l->vm) ? VMGAP_NEW_REPLICA :
							  VMGAP_NOTHING;
	x->good_ms = time_of(l->m,
	    replicaduty_age_ms(l->m, l->vm,
		g->host != NULL ? g->host->id : MODEL_NONE));
}

/* --- What its settings promise --- */

static bool
has_alarm(const struct vmgaps *all, enum gap_alarm alarm)
{
	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].alarm == alarm)
			return true;
	return false;
}

/* A gap takes the kind of alarm that its row names only beside a job's alarm of
 * that kind, as scripts know one fault by one kind. */
static struct vmgap *
add_promised(struct lister *l, const struct gap *g, enum vmgap_loss loss)
{
	enum gap_alarm alarm = gap_infos[g->kind].alarm;
	struct vmgap *x;

	if (g->level == GAP_IS_PASSING && g->away == NULL) {
		if ((x = add(l, g, GAP_ALARM_PROTECTION, loss)) != NULL)
			x->is_routine = true;
		return NULL;
	}
	if (g->level != GAP_IS_PROBLEM || alarm == GAP_ALARM_OTHER ||
	    find_like(l, g->kind) != NULL)
		return NULL;
	return add(l, g,
	    has_alarm(l->all, alarm) ? alarm : GAP_ALARM_PROTECTION, loss);
}

static void
judge_failover(void *arg, struct gap *g)
{
	struct lister *l = arg;

	verdict_failover_gaps(g, &l->refuge, l->m);
}

static bool
hides_others(const struct gap *g)
{
	return g->away != NULL || g->kind == GAP_STRANDED ||
	    g->kind == GAP_LOST || g->kind == GAP_UNREAD ||
	    g->kind == GAP_MOVING;
}

/* Returns when that host's replica became too old; 0 if that is unknown. */
static int64_t
expiry_of(const struct lister *l, uint32_t host)
{
	const struct conf *conf = model_conf(l->m);
	int64_t ms = replicaduty_time_ms(l->m, l->vm, host);
	int64_t end_ms = ms +
	    conf_find_replica(conf, l->vm->cluster, l->vm->name)->max_loss_ms -
	    conf->clusters[l->vm->cluster].fence_delay_ms;

	return ms > 0 && end_ms <= model_wall_ms(l->m) ? end_ms : 0;
}

static void
take_failover(void *arg, const struct gap *g)
{
	struct lister *l = arg;
	struct vmgap *like = find_like(l, g->kind), *x;
	const struct vmgap *round = vmgaps_find(l->all, GAP_ALARM_REPLICA, "");

	if (g->search->only == GAP_NONE) {
		l->failover_loss = l->refuge.way >= FAILOVER_AUTOMATIC ?
		    VMGAP_SOUND_FAILOVER :
		    VMGAP_FAILOVER;
		l->all->is_unchecked |= hides_others(g);
	}
	l->all->lacks_failover |= l->vm->ncopies > 0 &&
	    l->failover_loss == VMGAP_FAILOVER &&
	    (g->level == GAP_IS_PROBLEM ||
		(g->level == GAP_IS_PASSING && g->away != NULL));
	if (like != NULL && g->level == GAP_IS_PROBLEM) {
		like->loss = l->failover_loss;
		like->good_ms = 0;
	}
	if ((x = add_promised(l, g, l->failover_loss)) == NULL)
		return;
	x->of_failover = true;
	if (g->kind == GAP_REPLICA_TOO_OLD)
		x->good_ms = expiry_of(l, g->host->id);
	/* What stops the rounds is why the replica is too old. */
	if (g->kind == GAP_REPLICA_TOO_OLD && round != NULL) {
		x->gap.remedy = round->gap.remedy;
		x->gap.away = round->gap.away;
	}
}

static void
judge_schedule(void *arg, struct gap *g)
{
	struct lister *l = arg;

	verdict_backup_gaps(g, l->m);
}

static void
take_schedule(void *arg, const struct gap *g)
{
	struct lister *l = arg;
	enum vmgap_loss loss = backupstate_newest_ms(l->m, l->vm) == INT64_MAX ?
	    VMGAP_NEW_BACKUP :
	    VMGAP_ONE_STORE;

	add_promised(l, g,
	    gap_infos[g->kind].is_stage ? loss : VMGAP_SOUND_BACKUP);
}

void
vmgaps_of(struct vmgaps *all, const struct model *m, const struct vm *vm)
{
	struct lister l = { all, m, .vm = vm };
	struct gap g;

	all->n = 0;
	all->lacks_failover = false;
	all->is_unchecked = vm->ncopies > 0 && model_vm_stale(m, vm);
	list_backups(&l);
	gap_for_each(vm, judge_replicas, take_replica, &l);
	if (verdict_alarm(&g, GAP_ALARM_SNAPSHOT, m, vm))
		add(&l, &g, GAP_ALARM_SNAPSHOT, VMGAP_NOTHING);
	if (verdict_alarm(&g, GAP_ALARM_DOWN, m, vm))
		add(&l, &g, GAP_ALARM_DOWN, VMGAP_NOTHING);
	if (!notice_is_followed(m) || (!vm->defined && vm->ncopies == 0))
		return;
	if (verdict_expects_failover(m, vm))
		gap_for_each(vm, judge_failover, take_failover, &l);
	if (verdict_has_schedule(m, vm))
		gap_for_each(vm, judge_schedule, take_schedule, &l);
}

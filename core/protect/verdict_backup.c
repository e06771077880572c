/* The verdict on a VM's backups: the journal's notices against its rule. */
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/model/backupstate.h"
#include "core/model/defdiff.h"
#include "core/model/hostneeds.h"
#include "core/model/hourly.h"
#include "core/model/lost.h"
#include "core/model/storestate.h"
#include "core/model/vmrule.h"
#include "core/protect/verdict_priv.h"

static const struct conf_backup *
rule_of(const struct model *m, const struct vm *vm)
{
	return vmrule_backup(model_conf(m), vm);
}

bool
verdict_has_schedule(const struct model *m, const struct vm *vm)
{
	const struct conf_backup *rule = rule_of(m, vm);

	return rule != NULL && rule->every_ms > 0;
}

/* --- Jobs that have failed or are overdue --- */

/* Just after its set-up, a store is newer than its host's last report. */
static bool
has_lost_store(const struct model *m, const struct vm *vm, const char *store)
{
	enum { REPORT_MS = 2 * 60 * 1000 };

	return backupstate_lacking_host(m, store) != NULL &&
	    backupstate_notice(m, NOTICE_BACKUP, vm, store) != NULL &&
	    backupstate_age_ms(m, NOTICE_BACKUP, vm, store) > REPORT_MS;
}

/* Such a guard takes up what has never been tried, and notes any failure. */
static bool
is_guard_at_work(const struct model *m, const struct vm *vm)
{
	return !model_conf(m)->clusters[vm->cluster].read_only &&
	    notice_find(m, NOTICE_GUARD, vm->cluster, "") != NULL &&
	    notice_find(m, NOTICE_HOLD, vm->cluster, "") == NULL;
}

static bool
keeps_to_its_hour(const struct model *m, const struct vm *vm, const char *store)
{
	const struct conf_backup rule =
	    confstore_vm_rule(model_conf(m), vm->cluster, vm->name, store);

	return rule.stop && rule.at != NULL && vm->ncopies > 0;
}

static bool
is_first_under_way(const struct model *m, const struct vm *vm,
    const char *store)
{
	if (backupstate_notice(m, NOTICE_BACKUP, vm, store) != NULL)
		return false;
	return backupstate_notice(m, NOTICE_BACKUP_BEGUN, vm, store) != NULL ||
	    (backupstate_notice(m, NOTICE_BACKUP_TRIED, vm, store) == NULL &&
		!keeps_to_its_hour(m, vm, store) && is_guard_at_work(m, vm));
}

static bool
is_overdue(const struct model *m, int64_t age_ms, int64_t every_ms)
{
	return notice_is_followed(m) && every_ms > 0 &&
	    age_ms > every_ms * 3 / 2;
}

static bool
is_failure(const struct notice *n)
{
	return n != NULL && n->text[0] != '\0';
}

/* The VM's host or the store's, if it is not live; else MODEL_NONE. */
static uint32_t
absent_host(const struct model *m, const struct vm *vm, const char *store)
{
	const struct host *h = backupstate_absent_host(m, vm, store);

	return h != NULL ? h->id : MODEL_NONE;
}

static void
open_damage(struct gap *g, const struct notice *evidence, const struct model *m)
{
	if (gap_open(g, GAP_BACKUP_DAMAGED, MODEL_NONE, evidence->text, m))
		g->remedy.id = REMEDY_REPAIR_BACKUPS;
}

/* Where the disks can have no snapshot, the same backup would fail again. */
static void
open_failure(struct gap *g, const struct conf_backup *rule, const char *store,
    const struct notice *tried, const struct model *m)
{
	const struct notice *cause =
	    backupstate_notice(m, NOTICE_BACKUP_NO_SNAPSHOT, g->vm, store);
	const struct storestate s = storestate_of(m, g->vm->cluster, store);

	if (!gap_open(g, GAP_BACKUP_FAILED, absent_host(m, g->vm, store),
		tried->text, m) ||
	    g->away != NULL)
		return;
	if (s.is_short && s.free_kb == 0)
		g->remedy.id = REMEDY_FREE_STORE;
	if (cause == NULL || cause->until_ms != tried->until_ms)
		return;
	if (rule == NULL)
		g->remedy.id = REMEDY_BACK_UP_STOPPED;
	else if (!rule->stop)
		g->remedy.id = REMEDY_STOP_MODE;
}

/* A later backup there shows that the store works again. */
static void
judge_check(struct gap *g, const char *store, const struct model *m)
{
	const struct notice *fault = storestate_fault(m, g->vm->cluster, store);
	const struct notice *backup =
	    backupstate_notice(m, NOTICE_BACKUP, g->vm, store);

	if (fault != NULL && backup != NULL &&
	    notice_at_ms(backup) <= notice_at_ms(fault))
		gap_open(g, GAP_STORE_FAILED, MODEL_NONE, fault->text, m);
}

static void
judge_store(struct gap *g, const struct conf_backup *rule, const char *store,
    const struct model *m)
{
	const struct vm *vm = g->vm;
	const struct notice *tried =
	    backupstate_notice(m, NOTICE_BACKUP_TRIED, vm, store);
	const struct notice *verified =
	    backupstate_notice(m, NOTICE_BACKUP_VERIFIED, vm, store);
	const struct notice *missing =
	    backupstate_notice(m, NOTICE_BACKUP_MISSING, vm, store);
	const struct notice *damaged =
	    backupstate_notice(m, NOTICE_BACKUP_DAMAGED, vm, store);

	if (has_lost_store(m, vm, store))
		gap_open(g, GAP_STORE_LOST,
		    backupstate_lacking_host(m, store)->id, NULL, m);
	judge_check(g, store, m);
	if (missing != NULL)
		gap_open(g, GAP_BACKUP_MISSING, MODEL_NONE, missing->text, m);
	if (damaged != NULL)
		open_damage(g, damaged, m);
	if (is_failure(tried) &&
	    !(is_guard_at_work(m, vm) && hourly_excuses(tried, m, vm, store)))
		open_failure(g, rule, store, tried, m);
	if (backupstate_is_bad(verified))
		gap_open(g, GAP_BACKUP_DAMAGED, MODEL_NONE, verified->text, m);
	if (rule != NULL && !is_failure(tried) &&
	    is_overdue(m, backupstate_age_ms(m, NOTICE_BACKUP, vm, store),
		confstore_rule(model_conf(m), rule, store).every_ms) &&
	    !is_first_under_way(m, vm, store))
		gap_open(g,
		    confstore_is_main(store) ? GAP_BACKUP_OVERDUE :
					       GAP_COPY_OVERDUE,
		    absent_host(m, vm, store), NULL, m);
	if (backupstate_why_unknown(verified) != NULL)
		gap_open(g, GAP_VERIFY_UNKNOWN, absent_host(m, vm, store),
		    backupstate_why_unknown(verified), m);
}

/* Without a schedule no good test will follow, so a newer backup must do. */
static bool
is_superseded(const struct notice *test, const struct model *m,
    const struct vm *vm, const struct conf_backup *rule)
{
	return (rule == NULL || rule->test_ms == 0) &&
	    backupstate_newest_ms(m, vm) <
	    notice_since_ms(m, notice_at_ms(test));
}

/* It outlasts a test without a result, and counts again once a VM whose
 * schedule had ended gets a new one. */
static bool
has_failed_verdict(const struct model *m, const struct vm *vm,
    const struct conf_backup *rule)
{
	const struct notice *n =
	    notice_find(m, NOTICE_VERDICT, vm->cluster, vm->name);

	return n != NULL &&
	    backupstate_test_result(n->text) == BACKUPSTATE_FAILED &&
	    !is_superseded(n, m, vm, rule);
}

static void
judge_test(struct gap *g, const struct conf_backup *rule, const struct model *m)
{
	const struct vm *vm = g->vm;
	const struct notice *n =
	    notice_find(m, NOTICE_BACKUP_TESTED, vm->cluster, vm->name);
	const char *unknown = backupstate_why_unknown(n);
	bool is_scheduled = rule != NULL && rule->every_ms > 0;

	if (backupstate_is_bad(n) && !is_superseded(n, m, vm, rule))
		gap_open(g, GAP_TEST_FAILED, MODEL_NONE, n->text, m);
	else if ((unknown != NULL || (n == NULL && is_scheduled)) &&
	    has_failed_verdict(m, vm, rule))
		gap_open(g, GAP_TEST_FAILED, MODEL_NONE,
		    "its last restore test failed", m);
	else if (unknown != NULL && !is_superseded(n, m, vm, rule))
		gap_open(g, GAP_TEST_UNKNOWN, MODEL_NONE, unknown, m);
	else if (rule != NULL && (n != NULL || !is_guard_at_work(m, vm)) &&
	    is_overdue(m, notice_age_ms(m, NOTICE_VERDICT, vm), rule->test_ms))
		gap_open(g, GAP_TEST_OVERDUE, MODEL_NONE, NULL, m);
}

/* A backup to all its stores would fail for the absent one. */
static void
spare_absent_store(struct gap *g, const struct confstore_list *stores,
    const char *store, const struct model *m)
{
	for (size_t i = 0; g->remedy.id == REMEDY_BACK_UP && i < stores->n; i++)
		if (absent_host(m, g->vm, stores->v[i]) != MODEL_NONE &&
		    absent_host(m, g->vm, store) == MODEL_NONE) {
			g->remedy.id = REMEDY_BACK_UP_TO;
			g->remedy.item = store;
		}
}

void
verdict_backup_store(struct gap *g, const char *store, const struct model *m)
{
	const struct conf_backup *rule = rule_of(m, g->vm);
	const struct confstore_list stores = confstore_of(model_conf(m), rule);

	judge_store(g, rule, store, m);
	spare_absent_store(g, &stores, store, m);
}

void
verdict_backup_test(struct gap *g, const struct model *m)
{
	judge_test(g, rule_of(m, g->vm), m);
}

void
verdict_backup_jobs(struct gap *g, const struct model *m)
{
	const struct confstore_list stores = backupstate_stores(m, g->vm);

	for (size_t i = 0; i < stores.n; i++)
		verdict_backup_store(g, stores.v[i], m);
	verdict_backup_test(g, m);
}

/* --- The stores --- */

static void
judge_mounts(struct gap *g, const struct confstore_list *stores,
    const struct model *m)
{
	for (size_t i = 0; i < stores->n; i++) {
		const struct host *h =
		    backupstate_lacking_host(m, stores->v[i]);

		if (h != NULL)
			gap_open(g, GAP_STORE_MISSING, h->id, NULL, m);
	}
}

static void
judge_places(struct gap *g, const struct confstore_list *stores,
    const struct model *m)
{
	for (size_t i = 0; i < stores->n; i++) {
		const struct notice *last =
		    backupstate_notice(m, NOTICE_BACKUP, g->vm, stores->v[i]);

		if (last != NULL && last->text[0] != '\0' &&
		    !str_same(last->text,
			backupstate_place(model_conf(m), stores->v[i])))
			gap_open(g, GAP_STORE_CHANGED, MODEL_NONE, NULL, m);
	}
}

/* One store must outlive the VM's host and its disks. A single host may have
 * no other machine, so there it raises no alarm. */
static void
judge_distance(struct gap *g, const struct confstore_list *stores,
    uint32_t host, const struct model *m)
{
	enum gap_kind kind = GAP_STORE_AT_HOME;

	for (size_t i = 0; i < stores->n; i++) {
		if (storestate_host(m, g->vm->cluster, stores->v[i]) == host)
			continue;
		if (!storestate_is_beside(m, g->vm, host, stores->v[i]))
			return;
		kind = GAP_STORE_BESIDE;
	}
	if (gap_open(g, kind, host, NULL, m) && model_conf(m)->nhosts == 1)
		g->level = GAP_IS_UNASKED;
}

static void
judge_first(struct gap *g, enum gap_kind kind, const char *store,
    const struct model *m)
{
	if (notice_is_followed(m) &&
	    backupstate_notice(m, NOTICE_BACKUP, g->vm, store) == NULL)
		gap_expect(g, kind, absent_host(m, g->vm, store),
		    is_first_under_way(m, g->vm, store), m);
}

static void
judge_schedule(struct gap *g, const struct confstore_list *stores,
    const struct model *m)
{
	if (backupstate_newest_ms(m, g->vm) == INT64_MAX &&
	    backupstate_notice(m, NOTICE_BACKUP_TRIED, g->vm, stores->v[0]) ==
		NULL)
		judge_first(g, GAP_NO_BACKUP, stores->v[0], m);
	judge_places(g, stores, m);
	verdict_backup_jobs(g, m);
	for (size_t i = 0; i < stores->n; i++)
		judge_first(g, GAP_FIRST_BACKUP, stores->v[i], m);
}

/* --- What no backup has --- */

/* An operator who has excluded a disk knows that. */
static bool
is_excluded(const struct conf_backup *rule, const struct need *n)
{
	return rule->exclude != NULL &&
	    (globs_match(rule->exclude, n->key) ||
		globs_match(rule->exclude, n->path) ||
		globs_match(rule->exclude, str_base_name(n->path)));
}

/* What the VM needs to start, and no backup can take along. */
static void
judge_needs(struct gap *g, const struct conf_backup *rule, uint32_t host,
    const struct model *m)
{
	const struct def *d = g->vm->defined ? def_of_vm(m, g->vm, host) : NULL;

	for (size_t i = 0; d != NULL && i < d->nneeds; i++) {
		const struct need *n = &d->needs[i];

		if (n->kind == NEED_DISK && !is_excluded(rule, n) &&
		    gap_open(g, GAP_READ_ONLY_DISK, host, n->path, m)) {
			g->remedy.item = n->key;
			if (rule->exclude != NULL)
				g->remedy.id = REMEDY_EDIT_EXCLUDE;
		}
		if (needs_is_boot_file(n) &&
		    hostneeds_lacks(m, host, n->path) &&
		    gap_open(g, GAP_BOOT_FILE, host, n->path, m))
			g->remedy.item = needs_noun(n);
	}
}

/* Of a running VM. Without a schedule, only a file that xl rejects counts.
 * Returns whether it would not start again on its host. */
static bool
judge_restart(struct gap *g, bool has_schedule, const struct model *m)
{
	const struct vm *vm = g->vm;
	const struct def *d =
	    vm->ncopies > 0 ? def_of_vm(m, vm, vm->host) : NULL;
	struct err why;

	if (d == NULL || (!has_schedule && d->fault == NULL) ||
	    hostneeds_check(m, d, vm->host, &why) == 0)
		return false;
	return gap_open(g, GAP_UNSTARTABLE, vm->host, why.msg, m);
}

/* An exclusion by device may be meant for a disk that had it before. */
static void
judge_attached(struct gap *g, const char *exclude, const struct model *m,
    const struct vm *vm)
{
	const struct def *d = def_of_vm(m, vm, vm->host);

	for (size_t i = 0; d != NULL && i < vm->detail.ndisks; i++) {
		const struct obs_disk *o = &vm->detail.disks[i];
		bool doubtful = !o->readonly && o->target != NULL &&
		    o->vdev != NULL && globs_match(exclude, o->vdev);

		for (size_t k = 0; doubtful && k < d->ndisks; k++)
			doubtful = !str_same(d->disks[k].vdev, o->vdev);
		if (doubtful &&
		    gap_open(g, GAP_ATTACHED_DISK, vm->host, o->target, m))
			g->remedy.item = o->vdev;
	}
}

void
verdict_backup_gaps(struct gap *g, const struct model *m)
{
	const struct vm *vm = g->vm;
	const struct conf *conf = model_conf(m);
	const struct conf_backup *rule = rule_of(m, vm);
	const struct confstore_list stores = confstore_of(conf, rule);
	uint32_t host = vm->ncopies > 0 ? vm->host : vm->def_host;

	judge_mounts(g, &stores, m);
	if (rule == NULL || rule->every_ms == 0) {
		if (!judge_restart(g, false, m)) {
			gap_open(g,
			    vm->is_isolated ? GAP_ISOLATED : GAP_NO_SCHEDULE,
			    MODEL_NONE, NULL, m);
			g->level = GAP_IS_UNASKED;
		}
	} else {
		judge_schedule(g, &stores, m);
		judge_needs(g, rule, host, m);
		judge_restart(g, true, m);
		if (vm->ncopies > 0)
			judge_attached(g, rule->exclude, m, vm);
		if (host < conf->nhosts)
			judge_distance(g, &stores, host, m);
	}
	if (g->kind != GAP_NONE && lost_is(m, vm))
		g->remedy.id = REMEDY_NONE;
}

void
verdict_backup(struct gap *g, const struct model *m, const struct vm *vm)
{
	gap_init(g, vm);
	verdict_backup_gaps(g, m);
}

/* When a scheduled backup is due. The only state is when the VM's last good
 * backup and its last attempt began, whoever started them.
 *
 * Without "at", the interval counts from the last backup. With it, the local
 * calendar is cut into fixed periods that begin at that time of day, and a
 * backup is due if none began in the current one. So a late or a manual backup
 * never moves the next, and any number of missed periods costs one backup.
 * Hourly backups have such periods too, which begin at the VM's own minute. */
#include <string.h>

#include "core/base/hash.h"
#include "core/base/window.h"
#include "core/model/defdiff.h"
#include "core/model/lost.h"
#include "core/model/notice.h"
#include "core/model/vmrule.h"
#include "core/model/wanted.h"
#include "core/storage/backup.h"
#include "core/storage/hourly_review.h"

enum {
	MINUTE_MS = 60000,
	LOCK_RETRY_MS = 10 * MINUTE_MS,
	REPAIR_RETRY_MS = 2 * MINUTE_MS,
	STOP_WINDOW_MS = 180 * MINUTE_MS, /* enough for one retry */
	/* Pruning keeps one backup of each hour, so none should slip into the
	 * next. */
	SPREAD_MINUTES = 55,
	FIRST_SUNDAY = 3, /* in days since 1970; cron's @weekly is Sunday too */
};

/* Periods follow the clock on the wall. If summer time skips the time of day,
 * the period begins with the jump. If the time comes twice, both are in the
 * same period. */
static int64_t
period_of(int64_t wall_ms, const struct conf_backup *c, window_ahead *ahead)
{
	int64_t ms = wall_ms - (int64_t)FIRST_SUNDAY * WINDOW_DAY_MS -
	    (int64_t)window_minute_of(c->at) * MINUTE_MS;

	if (ahead != NULL)
		ms += (int64_t)ahead(wall_ms) * 1000;
	return ms / c->every_ms - (ms % c->every_ms < 0);
}

static bool
is_before_period(int64_t age_ms, const struct conf_backup *c,
    const struct model *m)
{
	window_ahead *ahead = model_conf(m)->ahead_s;
	int64_t now_ms = model_wall_ms(m);

	return age_ms == INT64_MAX ||
	    period_of(now_ms - age_ms, c, ahead) < period_of(now_ms, c, ahead);
}

static bool
is_due(const struct conf_backup *c, int64_t good_ms, int64_t tried_ms,
    const struct model *m)
{
	bool may_retry = tried_ms >= c->every_ms / 10;

	if (c->every_ms == 0)
		return false;
	if (c->at != NULL)
		return is_before_period(good_ms, c, m) &&
		    (may_retry || is_before_period(tried_ms, c, m));
	/* Early by a little, so that a daily cron job does not skip a day. */
	return good_ms >= c->every_ms - c->every_ms / 200 && may_retry;
}

static const struct conf_backup *
rule_of(const struct vm *vm, const struct conf *conf)
{
	return conf->clusters[vm->cluster].read_only ? NULL :
						       vmrule_backup(conf, vm);
}

/* A dead host's lock ends within minutes, and an attempt that meets a lock
 * does not touch the VM. So such an attempt is soon forgotten, as is one that
 * has yielded. */
static int64_t
attempt_age_ms(const struct model *m, const struct vm *vm, const char *store)
{
	const struct notice *n =
	    backupstate_notice(m, NOTICE_BACKUP_TRIED, vm, store);
	const struct notice *locked =
	    backupstate_notice(m, NOTICE_BACKUP_LOCKED, vm, store);
	int64_t ms = backupstate_age_ms(m, NOTICE_BACKUP_TRIED, vm, store);

	if (n != NULL && ms >= LOCK_RETRY_MS && locked != NULL &&
	    locked->until_ms == n->until_ms)
		return INT64_MAX;
	return ms;
}

/* --- Hourly backups --- */

static int64_t
hour_of(int64_t wall_ms, const struct vm *vm, const struct model *m)
{
	window_ahead *ahead = model_conf(m)->ahead_s;
	uint64_t minute =
	    hash_more(HASH_START, vm->name, strlen(vm->name)) % SPREAD_MINUTES;

	if (ahead != NULL) /* some zones are off by half an hour */
		wall_ms += (int64_t)ahead(wall_ms) * 1000 % HOURLY_MS;
	return (wall_ms - (int64_t)minute * MINUTE_MS) / HOURLY_MS;
}

/* Whether the VM's next backup there follows the hours. A stopped VM has only
 * its schedule, once a backup has its last writes. */
static bool
follows_hours(const struct vm *vm, const char *store, int64_t good_ms,
    const struct model *m)
{
	return good_ms != INT64_MAX &&
	    hourly_shortage(m, vm->cluster, store) == NULL &&
	    (vm->ncopies > 0 || notice_age_ms(m, NOTICE_STOPPED, vm) < good_ms);
}

/* A fault that has outlasted some attempts gets only one an hour. */
static bool
is_hour_due(const struct vm *vm, int64_t good_ms, int64_t tried_ms,
    const struct model *m)
{
	int64_t now_ms = model_wall_ms(m);

	return good_ms >= HOURLY_MS / 2 &&
	    hour_of(now_ms - good_ms, vm, m) < hour_of(now_ms, vm, m) &&
	    tried_ms >= (good_ms < HOURLY_GRACE_MS ? LOCK_RETRY_MS : HOURLY_MS);
}

static bool
is_due_in(const char *store, const struct vm *vm,
    const struct conf_backup *rule, const struct model *m)
{
	const struct conf_backup c = confstore_rule(model_conf(m), rule, store);
	int64_t good_ms = backupstate_age_ms(m, NOTICE_BACKUP, vm, store);
	int64_t tried_ms = attempt_age_ms(m, vm, store);
	bool by_schedule = is_due(&c, good_ms, tried_ms, m), by_hour;

	if (!c.hourly || !follows_hours(vm, store, good_ms, m))
		return by_schedule;
	by_hour = is_hour_due(vm, good_ms, tried_ms, m);
	if (by_hour == by_schedule)
		return by_hour;
	return hourly_obstacle(vm, c.exclude, m) == NULL ? by_hour :
							   by_schedule;
}

/* --- What is due --- */

struct confstore_list
backup_due(const struct vm *vm, const struct model *m)
{
	const struct conf_backup *rule = rule_of(vm, model_conf(m));
	const struct confstore_list all = confstore_of(model_conf(m), rule);
	struct confstore_list due = { .n = 0 };

	for (size_t i = 0; rule != NULL && i < all.n; i++)
		if (is_due_in(all.v[i], vm, rule, m))
			due.v[due.n++] = all.v[i];
	if (due.n > 0 && lost_is_remnant(m, vm))
		due.n = 0;
	return due;
}

/* Whether a host of its cluster has connected since an attempt that failed. The
 * pause keeps a flapping link from causing one attempt after another. */
static bool
may_be_repaired(const struct conf_backup *c, const struct vm *vm,
    const char *store, const struct model *m)
{
	const struct notice *n =
	    backupstate_notice(m, NOTICE_BACKUP_TRIED, vm, store);
	int64_t ms = backupstate_age_ms(m, NOTICE_BACKUP_TRIED, vm, store);

	if (n == NULL || n->text[0] == '\0' || c->stop || ms < REPAIR_RETRY_MS)
		return false;
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && h->health == HOST_LIVE &&
		    mono_diff_ms(model_now(m), h->since) < ms)
			return true;
	return false;
}

/* A first, missed or failed backup must not shut a VM down at noon. Returns for
 * how long it still may, to the minute; INT64_MAX if there is no limit. */
static int64_t
window_left_ms(const struct conf_backup *c, const struct vm *vm,
    const struct model *m)
{
	struct conf_backup daily = *c;
	int64_t ms = 0;

	if (!c->stop || c->at == NULL || vm->ncopies == 0)
		return INT64_MAX;
	daily.every_ms = WINDOW_DAY_MS;
	while (ms < STOP_WINDOW_MS &&
	    is_before_period(STOP_WINDOW_MS - ms, &daily, m))
		ms += MINUTE_MS;
	return ms;
}

int64_t
backup_latest_stop_ms(const struct vm *vm, const struct confstore_list *stores,
    const struct model *m)
{
	int64_t most = 0;

	for (size_t i = 0; i < stores->n; i++) {
		const struct conf_backup c = confstore_vm_rule(model_conf(m),
		    vm->cluster, vm->name, stores->v[i]);
		int64_t ms = window_left_ms(&c, vm, m);

		most = ms > most ? ms : most;
	}
	return most == INT64_MAX ? 0 : model_wall_ms(m) + most;
}

/* A backup locks a stopped VM, and so would hold up its start or its restore.
 * One that stays down for a day gets its backups again. */
static bool
awaits_start(const struct vm *vm, const struct model *m)
{
	return vm->ncopies == 0 && wanted_find(&(struct wanted){ 0 }, m, vm) &&
	    !wanted_is_stopped_as(m, vm, NOTICE_BY_OPERATOR) &&
	    mono_diff_ms(model_now(m), vm->since) < WINDOW_DAY_MS;
}

/* Whether no reachable host has reported the VM's definition, and one may yet:
 * that of a new VM comes with the next poll, and that of an absent host's VM
 * with its failover. A backup that fails for it is not retried for hours. */
static bool
awaits_definition(const struct vm *vm, const struct model *m)
{
	enum { POLLS_MS = 3 * MINUTE_MS };
	bool has_absent = false;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != vm->cluster ||
		    def_of_vm(m, vm, h->id) == NULL)
			continue;
		if (h->health == HOST_LIVE)
			return false;
		has_absent = true;
	}
	return has_absent || mono_diff_ms(model_now(m), vm->since) < POLLS_MS;
}

/* Somebody is using the VM's backups, or has needed its claim. A script that
 * does so all the time must not end the backups. */
static bool
is_paused(const struct conf_backup *c, const struct vm *vm, const char *store,
    const struct model *m)
{
	return notice_find(m, NOTICE_BACKUP_PAUSED, vm->cluster, vm->name) !=
	    NULL &&
	    backupstate_age_ms(m, NOTICE_BACKUP, vm, store) <
	    c->every_ms + c->every_ms / 4;
}

static bool
is_postponed(const struct vm *vm, const struct model *m)
{
	return notice_find(m, NOTICE_BACKUPS_POSTPONED, vm->cluster,
		   vm->name) != NULL;
}

struct confstore_list
backup_due_in_guard(const struct vm *vm, const struct model *m)
{
	const struct conf_backup *rule = rule_of(vm, model_conf(m));
	const struct confstore_list all = confstore_of(model_conf(m), rule);
	const struct confstore_list planned = backup_due(vm, m);
	struct confstore_list due = { .n = 0 };
	bool all_wait = true;

	for (size_t i = 0; rule != NULL && i < all.n; i++) {
		const char *store = all.v[i];
		const struct conf_backup c =
		    confstore_rule(model_conf(m), rule, store);

		if (c.every_ms > 0 &&
		    (confstore_has(&planned, store) ||
			may_be_repaired(&c, vm, store, m)) &&
		    !is_paused(&c, vm, store, m) &&
		    backupstate_absent_host(m, vm, store) == NULL) {
			due.v[due.n++] = store;
			all_wait &= window_left_ms(&c, vm, m) == 0;
		}
	}
	/* One shutdown serves every store that is due. */
	if (all_wait || vm->ncopies > 1 || is_postponed(vm, m) ||
	    (due.n > 0 && (awaits_start(vm, m) || awaits_definition(vm, m))))
		due.n = 0;
	return due;
}

/* A test follows the backup of its time of day. It is repeated early only if
 * it came to no verdict. */
bool
backup_test_is_due(const struct vm *vm, const struct model *m)
{
	const struct conf_backup *rule = rule_of(vm, model_conf(m));
	struct confstore_list backups;
	struct conf_backup c;
	const char *store;

	if (rule == NULL || rule->test_ms == 0 ||
	    notice_find(m, NOTICE_TESTS_POSTPONED, vm->cluster, "") != NULL)
		return false;
	store = confstore_of(model_conf(m), rule).v[0];
	backups = backup_due(vm, m);
	c = confstore_rule(model_conf(m), rule, store);
	c.every_ms = rule->test_ms;
	if (c.every_ms % WINDOW_DAY_MS != 0)
		c.at = NULL;
	return !confstore_has(&backups, store) &&
	    backupstate_absent_host(m, vm, store) == NULL &&
	    is_due(&c, notice_age_ms(m, NOTICE_VERDICT, vm),
		notice_age_ms(m, NOTICE_BACKUP_TESTED, vm), m);
}

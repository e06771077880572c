/* Prunes a repository as core/model/retention.h says. Whatever goes before its
 * time is counted in the cache, until a backup has reported that. */
#include "backends/backup/backup_prune.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include "backends/backup/backup_routine.h"
#include "backends/backup/backup_surge.h"
#include "backends/os/clock.h"
#include "backends/repository/backup_difference.h"
#include "backends/repository/deletion.h"
#include "backends/repository/manifest.h"
#include "backends/repository/preempt.h"
#include "backends/repository/storeprobe.h"
#include "backends/repository/storeroom.h"
#include "core/base/str.h"
#include "core/model/retention.h"
#include "core/xen/defidentity.h"

#define EARLY_FILE  "early"
#define PRUNED_FILE "pruned" /* the time of the last pruning */

/* A job of 0.5.0 has only held_s. */
static int
read_rule(struct retention *rule, const struct repository *r, bool is_scheduled,
    struct err *err)
{
	const struct backup_args *a = &r->t->args.backup;
	const int64_t holds_s[] = { backup_surge_until_s(r), a->held_s,
		backup_difference_held_s(r),
		is_scheduled ? backup_surge_just_found_s(r->t) : 0 };

	if (retention_read(rule, a->keep, err) != 0)
		return -1;
	for (size_t i = 0; i < sizeof holds_s / sizeof *holds_s; i++)
		if (holds_s[i] > rule->hold_s)
			rule->hold_s = holds_s[i];
	rule->acked_s = a->acked_s;
	rule->now_s = clock_wall_s();
	rule->calendar = localtime_r;
	tzset();
	return 0;
}

/* Returns the worth of each backup. */
static enum retention_worth *
judge(const struct repository *r, const struct retention *rule)
{
	enum retention_worth *worth =
	    arena_array(&r->t->mem, r->nbackups + 1, sizeof *worth);
	const char *last_good = repository_last_good(r);

	retention_judge(worth, backup_surge_points(r), r->nbackups, rule);
	/* Also if one reading of a verification's result has failed. */
	for (size_t i = 0; i < r->nbackups; i++)
		if (str_same(r->backups[i].id, last_good))
			worth[i] = RETENTION_FIRM;
	return worth;
}

/* Deleting those backups is a removal if an earlier rule would have kept one.
 * After that alarm, the shorter rule is the routine. */
static enum missing_cause
cause_of(const struct repository_names *ids, const struct repository *r,
    struct retention rule)
{
	const enum retention_worth *worth;

	if (!retention_recall(&rule, backup_surge_points(r), r->nbackups,
		missing_find(r).removed_s))
		return MISSING_ROUTINE;
	worth = judge(r, &rule);
	for (size_t i = 0; i < r->nbackups; i++)
		if (worth[i] != RETENTION_EXPIRED &&
		    repository_has_name(ids, r->backups[i].id))
			return MISSING_REMOVAL;
	return MISSING_ROUTINE;
}

static struct repository_names
expired_ids(const struct repository *r, const enum retention_worth *worth)
{
	struct repository_names ids = { 0 };

	for (size_t i = 0; i < r->nbackups; i++)
		if (worth[i] == RETENTION_EXPIRED)
			repository_add_name(&ids, r->t, r->backups[i].id);
	return ids;
}

void
backup_prune_note_owner(const struct repository *r, const char *id,
    const char *manifest)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct def d;

	manifest_def(&d, &r->t->mem, manifest);
	def_put_identity(&text, &d);
	repository_write_cache(r, taskrun_text(r->t, "%s.owner", id), text.p,
	    NULL);
	buf_free(&text);
}

/* Whether the cache has all that tells the two apart. 0.5.0 kept no MAC
 * addresses there. */
static bool
recall_owner(struct def *d, const struct repository *r, const char *id,
    const struct def *owner)
{
	return def_read_identity(d, &r->t->mem,
		   repository_result(r, id, "owner")) &&
	    (d->nnics > 0 || owner->nnics == 0 ||
		(!uuid_is_nil(&d->uuid) && !uuid_is_nil(&owner->uuid)));
}

/* *own stays as it is if the manifest is damaged. */
static int
check_owner(bool *own, struct repository *r, const char *id,
    const struct def *owner, struct err *err)
{
	struct buf text = BUF_INIT(MANIFEST_MAX);
	struct def d;
	int rc;

	if (recall_owner(&d, r, id, owner)) {
		*own = !def_is_other_vm(&d, owner);
		return 0;
	}
	rc = repository_read_manifest(r, id, &text, err);
	if (rc == 0) {
		manifest_def(&d, &r->t->mem, text.len > 0 ? text.p : "");
		*own = !def_is_other_vm(&d, owner);
	}
	buf_free(&text);
	return rc == 0 || r->fault == BORG_DAMAGED ? 0 : -1;
}

/* Takes the backups of other VMs of that name out of the list. While the last
 * good backup is one of those, the rules have counted the wrong ones, and all
 * stay. */
static int
spare_foreign(struct repository_names *ids, struct repository *r,
    struct err *err)
{
	const char *good = repository_last_good(r);
	bool current = true;
	struct def owner;
	size_t n = 0;

	if (ids->n == 0 ||
	    !def_read_identity(&owner, &r->t->mem, r->t->args.backup.owner))
		return 0;
	if (good[0] != '\0' && check_owner(&current, r, good, &owner, err) != 0)
		return -1;
	for (size_t i = 0; current && i < ids->n; i++) {
		bool own = true;

		if (check_owner(&own, r, ids->v[i], &owner, err) != 0)
			return -1;
		if (own)
			ids->v[n++] = ids->v[i];
	}
	ids->n = n;
	return 0;
}

static int
prune(struct repository *r, bool is_scheduled, struct err *err)
{
	struct repository_names ids;
	struct retention rule;
	size_t expired;

	if (read_rule(&rule, r, is_scheduled, err) != 0)
		return -1;
	ids = expired_ids(r, judge(r, &rule));
	expired = ids.n;
	if (spare_foreign(&ids, r, err) != 0 ||
	    deletion_run(r, &ids, cause_of(&ids, r, rule), err) != 0)
		return -1;
	repository_write_cache(r, PRUNED_FILE,
	    taskrun_decimal(r->t, clock_wall_s()), NULL);
	storeprobe_report(r->t);
	printf("pruned %zu of the backups of %s", ids.n,
	    repository_subject(r->t));
	if (expired > ids.n)
		printf("; kept %zu, because another VM had that name: use "
		       "backup delete",
		    expired - ids.n);
	puts("");
	return 0;
}

/* --- At the reserve --- */

static long
count_early(const struct repository *r)
{
	const char *text = repository_read_cache(r, EARLY_FILE);

	return text != NULL ? strtol(text, NULL, 10) : 0;
}

/* Returns how many backups it has deleted; -1 and why. */
static long
give_up_some(struct repository *r, struct err *err)
{
	enum retention_worth *worth;
	struct repository_names ids;
	struct retention rule;

	if (read_rule(&rule, r, true, err) != 0)
		return -1;
	worth = judge(r, &rule);
	retention_give_up(worth, r->nbackups);
	ids = expired_ids(r, worth);
	if (spare_foreign(&ids, r, err) != 0)
		return -1;
	if (ids.n == 0)
		return 0;
	if (deletion_run(r, &ids, MISSING_ROUTINE, err) != 0)
		return -1;
	repository_write_cache(r, EARLY_FILE,
	    taskrun_decimal(r->t, count_early(r) + (long)ids.n), NULL);
	printf("to free space, deleted %zu of the hourly backups of %s early, "
	       "up to %s\n",
	    ids.n, repository_subject(r->t), ids.v[ids.n - 1]);
	return (long)ids.n;
}

static int
give_up(struct repository *r, struct err *err)
{
	long n = 1;

	while (n > 0 &&
	    (storeroom_is_in_reserve(r->t) || storeprobe_is_full(r->t)))
		n = give_up_some(r, err);
	return n < 0 ? -1 : 0;
}

const char *
backup_prune_take_news(const struct repository *r)
{
	const long n = count_early(r);

	if (n <= 0)
		return NULL;
	unlink(repository_cache_file(r, EARLY_FILE));
	return taskrun_text(r->t,
	    "the store %s had no space left, so pruning has deleted %ld of the "
	    "older hourly backups of %s early",
	    taskrun_store_name(r->t), n, r->t->args.vm);
}

/* --- The steps --- */

static int
run(struct taskrun *t, bool needs_room, struct err *err)
{
	struct repository r;
	int rc = -1;

	/* It may have yielded to this job's backup, and still needs the others.
	 */
	if (t->args.backup.can_wait && preempt_is_verifying(t)) {
		printf("the backups of %s are being verified, so a later "
		       "backup prunes them\n",
		    repository_subject(t));
		return 0;
	}
	if (preempt_open_upkeep(&r, t, err) == 0 &&
	    repository_refresh(&r, err) == 0 &&
	    prune(&r, needs_room || t->args.backup.can_wait, err) == 0)
		rc = needs_room ? give_up(&r, err) : 0;
	repository_close(&r);
	return rc;
}

/* Whether the schedule leaves the pruning to a later hour. It costs five starts
 * of borg and three transactions, however many backups go. The cache decides,
 * since waiting deletes nothing. Once a day, it runs even if none has expired,
 * for what broken backups have left. */
static bool
can_be_put_off(struct taskrun *t)
{
	enum { SOONEST_S = 6 * 3600 - 1800, LATEST_S = 24 * 3600 - 1800 };
	struct retention rule;
	struct repository r;
	struct err ignored;
	const char *last;
	int64_t age_s;

	if (!t->args.backup.can_wait || !backup_routine_is_hourly(t) ||
	    repository_select_own(&r, t, &ignored) != 0 ||
	    (last = repository_read_cache(&r, PRUNED_FILE)) == NULL)
		return false;
	age_s = clock_wall_s() - strtoll(last, NULL, 10);
	if (age_s < 0 || age_s >= LATEST_S)
		return false;
	return age_s < SOONEST_S ||
	    (repository_load(&r) && read_rule(&rule, &r, true, &ignored) == 0 &&
		expired_ids(&r, judge(&r, &rule)).n == 0);
}

int
backups_step_prune(struct taskrun *t, struct err *err)
{
	if (can_be_put_off(t)) {
		printf("a later backup prunes the backups of %s\n",
		    repository_subject(t));
		return 0;
	}
	return run(t, false, err);
}

int
backup_prune_for_room(struct taskrun *t, struct err *err)
{
	return run(t, true, err);
}

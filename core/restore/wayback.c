/* Chooses the point that a VM comes back from, among those of its timeline. */
#include "core/restore/wayback.h"

#include <string.h>

#include "core/base/str.h"
#include "core/model/current.h"
#include "core/model/lost.h"
#include "core/model/storestate.h"
#include "core/pools/copies.h"
#include "core/pools/vmdisk.h"
#include "core/protect/remedy.h"
#include "core/storage/backup.h"
#include "core/storage/backup_current.h"

enum { DAY_MS = 24 * 3600 * 1000 };

static bool
has_cause(const struct timeline_point *p, enum aside_cause cause)
{
	return p != NULL && p->aside != NULL && p->aside->cause == cause;
}

/* Whether nobody has gone back from that state, and its time is known. */
static bool
is_accepted(const struct timeline_point *p)
{
	return p->ms >= 0 &&
	    (p->aside == NULL || has_cause(p, ASIDE_DELETE) ||
		has_cause(p, ASIDE_REPLICA) || has_cause(p, ASIDE_MOVE));
}

static bool
has_repository(const struct timeline *t, const char *repository)
{
	bool any = false;

	for (size_t i = 0; i < t->n; i++) {
		if (t->v[i].backup == NULL)
			continue;
		if (strcmp(t->v[i].backup->repository, repository) == 0)
			return true;
		any = true;
	}
	return !any && strcmp(t->name, repository) == 0;
}

static int64_t
current_ms(const struct timeline_point *p, const struct model *m)
{
	const struct backup *b = p->backup;

	if (b == NULL)
		return p->ms;
	return backup_current_ms(inventory_of(m), b->cluster, b->repository,
	    b->id);
}

static bool
is_listed_in(const struct timeline *t, const char *store, const struct model *m)
{
	for (const struct backup *b = NULL;
	     (b = inventory_next_backup(inventory_of(m), t->name, b)) != NULL;)
		if (b->cluster == t->cluster && str_same(b->store, store))
			return true;
	return false;
}

static bool
is_gone_with_host(uint32_t cluster, const char *store, const struct model *m)
{
	const uint32_t host = storestate_host(m, cluster, store);

	return backupstate_lacking_host(m, store) != NULL ||
	    (host != MODEL_NONE && model_host(m, host)->health != HOST_LIVE);
}

/* By the journal, or else by the VM's rule. After a failover, nobody waits for
 * the dead host's store, unless the VM lives and that store is far ahead. */
static bool
may_have_newer(const struct timeline *t, const char *store, int64_t ms,
    const struct model *m)
{
	char key[NOTICE_KEY];
	const struct notice *last = notice_find(m, NOTICE_BACKUP, t->cluster,
	    backupstate_name(key, store, t->name));
	const struct conf_backup *rule =
	    conf_find_backup(model_conf(m), t->cluster, t->name);
	const struct confstore_list own = confstore_of(model_conf(m), rule);

	if (is_gone_with_host(t->cluster, store, m))
		return t->vm != NULL && last != NULL &&
		    notice_at_ms(last) > ms + DAY_MS;
	if (last != NULL)
		return notice_at_ms(last) > ms;
	return rule != NULL && confstore_has(&own, store);
}

/* The error of an unreadable store that may have a later backup; or NULL. */
static const char *
unread_store(const struct timeline *t, int64_t ms, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct store_check *c = inv->checks;
	     c < inv->checks + inv->nchecks; c++)
		if (c->error[0] != '\0' && !is_listed_in(t, c->store, m) &&
		    may_have_newer(t, c->store, ms, m))
			return c->error;
	return NULL;
}

static int
check_unread_stores(const struct timeline *t, const struct timeline_point *p,
    const struct model *m, struct err *err)
{
	const char *error =
	    p->backup != NULL ? unread_store(t, current_ms(p, m), m) : NULL;

	if (error == NULL)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "a newer backup of %s may be in an unreadable %.160s. To take the "
	    "older one, add --store %s, or run: xendeck rewind %s --to %s",
	    t->name, error, p->backup->store, t->name, p->name);
}

int
wayback_check_manifest(const struct manifest *x, const struct model *m,
    struct err *err)
{
	const struct vm *vm = vmdisk_existing(m, x->cluster, x->vm);
	const struct timeline t = { .cluster = x->cluster,
		.name = x->vm,
		.vm = vm != NULL && !lost_is(m, vm) ? vm : NULL };
	const char *error = unread_store(&t,
	    backup_current_ms(inventory_of(m), x->cluster, x->repository,
		x->id),
	    m);

	if (error == NULL)
		return 0;
	return err_set(err, ERR_REFUSED,
	    "a newer backup of %s may be in an unreadable %.160s. To take the "
	    "older one, add --store %s or --backup %s",
	    x->vm, error, x->store, x->id);
}

int
wayback_check_vanished(const struct timeline *t, const struct timeline_point *p,
    int64_t until_ms, const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	const struct vanished_backup *last = NULL;

	for (const struct vanished_backup *b = inv->vanished;
	     b < inv->vanished + inv->nvanished; b++)
		if (b->cluster == t->cluster && backup_id_ms(b->id) > p->ms &&
		    backup_id_ms(b->id) <= until_ms &&
		    (last == NULL || strcmp(b->id, last->id) > 0) &&
		    has_repository(t, b->repository))
			last = b;
	if (last == NULL)
		return check_unread_stores(t, p, m, err);
	return err_set(err, ERR_REFUSED,
	    "backup %s of %s has vanished from the store %s; see xendeck "
	    "backup missing %s. To take the older point, run: xendeck rewind "
	    "%s "
	    "--to %s",
	    last->id, t->name, last->store, t->name, t->name, p->name);
}

int
wayback_check_replica(const struct timeline *t, const struct timeline_point *p,
    int64_t until_ms, const struct model *m, struct err *err)
{
	const struct hostcopy *c = t->vm != NULL && t->host_gap == NULL ?
	    lost_replica(m, t->vm) :
	    NULL;
	const uint32_t home = c != NULL ? current_holder(m, t->vm) : MODEL_NONE;

	if (home == MODEL_NONE || c->r.ms < current_ms(p, m) ||
	    c->r.ms > until_ms || lost_rejection(m, t->vm).cause != NULL ||
	    copies_check_volumes(m, t->vm, home, NULL) == 0)
		return 0;
	return remedy_refuse(err,
	    (struct remedy){
		REMEDY_CHOOSE_REPLICA, t->vm, .host = model_host(m, c->host) },
	    m,
	    "%s has lost a disk, and its replica is newer than %s. To take the "
	    "older point, run: xendeck rewind %s --to %s. To take the replica,",
	    t->name, p->name, t->name, p->name);
}

/* A deletion by 0.5.0 has no time, unless this journal has seen it. */
static int
take_undated(struct timeline_choice *c, const struct timeline *t,
    struct err *err)
{
	const struct timeline_point *p = timeline_named(t, t->name);

	if (!has_cause(p, ASIDE_DELETE) || p->ms >= 0 || p->obstacle != NULL ||
	    has_cause(c->point, ASIDE_DELETE))
		return 0;
	if (c->point != NULL && c->point->kind == TIMELINE_BACKUP)
		return err_set(err, ERR_REFUSED,
		    "the deleted disks of %s have no time, and may be newer "
		    "than its backup. Take those with xendeck undelete %s, or "
		    "run: xendeck rewind %s --to %s",
		    t->name, t->name, t->name, c->point->name);
	c->point = p;
	return 0;
}

/* Whether the hosts or the journal show a deletion after that point. */
static bool
was_deleted(const struct timeline *t, const struct timeline_point *p,
    const struct model *m)
{
	for (const struct timeline_point *later = p; later < t->v + t->n;
	     later++)
		if (has_cause(later, ASIDE_DELETE) ||
		    has_cause(later, ASIDE_REPLICA))
			return true;
	return lost_was_deleted(m, t->cluster, t->name, p->ms);
}

/* Only a listing shows where the disks of a deleted VM are. */
static int
check_hosts(const struct timeline *t, const struct timeline_point *p,
    const struct model *m, struct err *err)
{
	if (t->vm != NULL || t->host_gap == NULL ||
	    has_cause(p, ASIDE_DELETE) || !was_deleted(t, p, m))
		return 0;
	FOR_EACH_HOST (h, m)
		if (h->cluster == t->cluster &&
		    inventory_of(m)->host_error[h->id] != NULL)
			return err_set(err, ERR_UNREACHABLE,
			    "the deleted disks of %s may be on %s, which is "
			    "not listed: %.120s. To take the older point, run: "
			    "xendeck rewind %s --to %s",
			    t->name, h->name,
			    inventory_of(m)->host_error[h->id], t->name,
			    p->name);
	return 0;
}

static int
check_folders(const struct timeline *t, const struct timeline_point *p,
    const struct model *m, struct err *err)
{
	const struct unlisted *u;

	for (const struct timeline_point *later = p + 1; later < t->v + t->n;
	     later++)
		if (has_cause(later, ASIDE_DELETE) &&
		    later->aside->former != NULL &&
		    (u = former_unlisted(later->aside->former, m)) != NULL)
			return err_set(err, ERR_UNREACHABLE,
			    "the deleted disks of %s may be in %s on %s, which "
			    "is not listed: %.80s. To take the older point, "
			    "run: xendeck rewind %s --to %s",
			    t->name, u->folder, later->place, u->why, t->name,
			    p->name);
	return 0;
}

int
wayback_newest(struct timeline_choice *c, const struct timeline *t,
    bool for_copy, const struct model *m, struct err *err)
{
	const struct vm *lost = lost_find(m, t->cluster, t->name);
	/* The replica of a lost VM is newer than all that is set aside. */
	const bool only_backups = for_copy || t->has_disks ||
	    (lost != NULL && lost_replica(m, lost) != NULL);

	*c = (struct timeline_choice){ .point = NULL };
	for (size_t i = 0; i < t->n; i++) {
		const struct timeline_point *p = &t->v[i];

		if (!is_accepted(p))
			continue;
		if (!only_backups || p->kind == TIMELINE_BACKUP)
			timeline_offer(c, p);
		else if (p->obstacle == NULL)
			c->skipped = p;
	}
	if (!only_backups && take_undated(c, t, err) != 0)
		return -1;
	if (c->point == NULL)
		return 0;
	if (!only_backups &&
	    (check_hosts(t, c->point, m, err) != 0 ||
		check_folders(t, c->point, m, err) != 0))
		return -1;
	if (!for_copy &&
	    wayback_check_replica(t, c->point, INT64_MAX, m, err) != 0)
		return -1;
	return wayback_check_vanished(t, c->point, INT64_MAX, m, err);
}

/* Only the hold shows where a surge began, and its acknowledgement ends that.
 */
const struct timeline_point *
wayback_before_surge(const struct timeline *t, const struct timeline_point *p)
{
	for (const struct timeline_point *held = t->v; held < p; held++)
		if (held->is_held)
			return held;
	return NULL;
}

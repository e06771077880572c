/* Which VMs are lost, and what is left of them. It needs no backup store: the
 * journal knows the last backup, and the hosts' records know the replicas. */
#include "core/model/lost.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/units.h"
#include "core/model/backupstate.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/hostoff.h"
#include "core/model/model_priv.h"
#include "core/model/replication.h"
#include "core/model/storestate.h"

bool
lost_is(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *top;
	bool has_survivor = false;
	uint32_t origin;

	if (lost_is_stand_in(vm))
		return true;
	if (!vm->defined && vm->ncopies == 0)
		return false;
	for (size_t i = 0; i < vm->ncopies; i++)
		if (!hostoff_is(m, model_host(m, vm->copies[i].host)))
			return false;
	if ((origin = devreach_origin(m, vm)) >= model_nhosts(m))
		origin = vm->def_host;
	if (!hostoff_is(m, model_host(m, origin)))
		return false;
	top = current_newest(m, vm);
	if (top != NULL && top->r.role == COPYRECORD_GONE)
		return false;
	FOR_EACH_HOST (h, m) {
		if (h->cluster != vm->cluster || hostoff_is(m, h))
			continue;
		if (devreach_is_shared(m, vm, origin, h->id))
			return false;
		has_survivor |= model_has_fresh_defs(m, h->id);
	}
	return has_survivor && (vm->defined || lost_has_way_back(m, vm));
}

const struct vm *
lost_next(const struct model *m, size_t *at)
{
	while (*at < model_nvms(m)) {
		const struct vm *vm = model_vm_at(m, (*at)++);

		if (lost_is(m, vm))
			return vm;
	}
	return lost_stand_in(m, (*at)++ - model_nvms(m));
}

const struct vm *
lost_find(const struct model *m, uint32_t cluster, const char *name)
{
	FOR_EACH_VM (vm, m)
		if ((cluster == CONF_NO_CLUSTER || vm->cluster == cluster) &&
		    strcmp(vm->name, name) == 0 && lost_is(m, vm))
			return vm;
	return model_lost_named(m, cluster, name);
}

bool
lost_was_deleted(const struct model *m, uint32_t cluster, const char *name,
    int64_t since_ms)
{
	const struct notice *n = notice_find(m, NOTICE_DELETED, cluster, name);
	const struct notice *renamed =
	    notice_find(m, NOTICE_RENAMED, cluster, name);

	return n != NULL && notice_at_ms(n) >= since_ms &&
	    (renamed == NULL || notice_at_ms(renamed) < notice_at_ms(n)) &&
	    notice_find(m, NOTICE_STARTED, cluster, name) == NULL;
}

bool
lost_is_remnant(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *top =
	    vm->ncopies == 0 && vm->defined ? current_newest(m, vm) : NULL;

	return top != NULL && top->r.role == COPYRECORD_GONE &&
	    lost_was_deleted(m, vm->cluster, vm->name, 0) &&
	    current_successor(m, vm, vm->def_host) != MODEL_NONE;
}

bool
lost_was_removed(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *own =
	    lost_is_stand_in(vm) ? copyindex_on(m, vm, vm->host) : NULL;

	return own != NULL && own->r.role == COPYRECORD_CURRENT &&
	    copyindex_is_known(m, vm->host);
}

/* --- The ways back --- */

const struct hostcopy *
lost_replica(const struct model *m, const struct vm *vm)
{
	struct replica best = { .record = NULL };
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;) {
		const struct replica r = { .record = c };

		if (c->r.mark[0] != '\0' && copyindex_is_known(m, c->host) &&
		    (c->r.role == COPYRECORD_REPLICA ||
			c->r.role == COPYRECORD_PROMOTING) &&
		    (best.record == NULL || replication_is_newer(&r, &best)))
			best = r;
	}
	return best.record;
}

static struct rejection
rejection_of(const struct model *m, const struct vm *vm,
    const struct hostcopy *c)
{
	if (c == NULL)
		return (struct rejection){ NULL, "" };
	return replication_rejection(m, vm,
	    &(struct replica){ c->host, .ms = c->r.ms, .record = c });
}

struct rejection
lost_rejection(const struct model *m, const struct vm *vm)
{
	return rejection_of(m, vm, lost_replica(m, vm));
}

uint32_t
lost_outdated_host(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(m, vm, &at)) != NULL;)
		if (copyindex_is_known(m, c->host) &&
		    current_successor(m, vm, c->host) != MODEL_NONE &&
		    def_of_vm(m, vm, c->host) != NULL)
			return c->host;
	return MODEL_NONE;
}

/* The host whose copy has the names that the VM's disks need; or MODEL_NONE. */
static uint32_t
host_in_the_way(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *replica = lost_replica(m, vm);

	return replica != NULL ? replica->host : lost_outdated_host(m, vm);
}

/* One whose time lies ahead has no known age, but exists. */
static bool
has_backup(const struct model *m, const struct vm *vm)
{
	const struct confstore_list all = confstore_all(model_conf(m));

	for (size_t i = 0; i < all.n; i++)
		if (backupstate_notice(m, NOTICE_BACKUP, vm, all.v[i]) != NULL)
			return true;
	return false;
}

bool
lost_has_way_back(const struct model *m, const struct vm *vm)
{
	return lost_replica(m, vm) != NULL || has_backup(m, vm);
}

/* A VM that still runs needs its copies only once its host has failed. */
static bool
outlives_vm(const struct model *m, const struct vm *vm, uint32_t store_host)
{
	return store_host == MODEL_NONE ||
	    (model_host(m, store_host)->health == HOST_LIVE &&
		vm_copy_on(vm, store_host) == NULL);
}

static bool
is_usable(const struct model *m, const struct vm *vm, const char *store)
{
	const struct notice *backup =
	    backupstate_notice(m, NOTICE_BACKUP, vm, store);
	const struct notice *test = backupstate_bad_test(m, vm);

	return backup != NULL && !backupstate_is_suspect(m, vm, store) &&
	    backupstate_lacking_host(m, store) == NULL &&
	    outlives_vm(m, vm, storestate_host(m, vm->cluster, store)) &&
	    (test == NULL || notice_at_ms(test) < notice_at_ms(backup));
}

int64_t
lost_backup_ms(const struct model *m, const struct vm *vm)
{
	const struct confstore_list all = confstore_all(model_conf(m));
	int64_t least = INT64_MAX;

	for (size_t i = 0; i < all.n; i++) {
		int64_t ms = backupstate_age_ms(m, NOTICE_BACKUP, vm, all.v[i]);

		if (ms < least && is_usable(m, vm, all.v[i]))
			least = ms;
	}
	return least;
}

/* A replica whose time is in the future is more likely new than old. */
bool
lost_prefers_backup(const struct model *m, const struct vm *vm,
    const struct hostcopy *replica)
{
	int64_t ms = lost_backup_ms(m, vm);

	return ms != INT64_MAX &&
	    (replica == NULL || model_wall_ms(m) - ms > replica->r.ms ||
		rejection_of(m, vm, replica).cause != NULL);
}

bool
lost_has_newer_backup(const struct model *m, const struct vm *vm)
{
	const struct hostcopy *c = lost_replica(m, vm);

	return c != NULL && lost_prefers_backup(m, vm, c);
}

/* A replica that is on schedule starts at once, and loses what its rule has
 * accepted. */
bool
lost_needs_backup(const struct model *m, const struct vm *vm)
{
	const struct conf_replica *rule =
	    conf_find_replica(model_conf(m), vm->cluster, vm->name);
	const struct hostcopy *c = lost_replica(m, vm);

	return c != NULL && lost_prefers_backup(m, vm, c) &&
	    (rule == NULL || rejection_of(m, vm, c).cause != NULL ||
		notice_since_ms(m, c->r.ms) - lost_backup_ms(m, vm) >
		    rule->every_ms);
}

static void
put_age(struct buf *out, int64_t ms)
{
	char age[UNITS_TEXT];

	if (ms == INT64_MAX)
		buf_puts(out, "of unknown age");
	else
		buf_printf(out, "%s old", units_text_age(age, ms));
}

void
lost_put_ages(struct buf *out, const struct model *m, const struct vm *vm,
    const struct hostcopy *replica)
{
	static const char *const nouns[] = { "replica", "backup" };
	const int64_t ages[] = {
		replica != NULL ? notice_since_ms(m, replica->r.ms) : INT64_MAX,
		lost_backup_ms(m, vm),
	};
	bool has_both = replica != NULL && ages[1] != INT64_MAX;
	size_t first = lost_prefers_backup(m, vm, replica);
	const char *lacked = rejection_of(m, vm, replica).cause;

	if (replica == NULL && ages[1] == INT64_MAX)
		return;
	if (lacked != NULL) {
		buf_printf(out, "The replica of %s lacks its %s", vm->name,
		    lacked);
		return;
	}
	buf_printf(out, "The %s of %s%s ", nouns[first], vm->name,
	    has_both ? "," : " is");
	put_age(out, ages[first]);
	if (!has_both)
		return;
	buf_printf(out, ", is newer than its %s, ", nouns[1 - first]);
	put_age(out, ages[1 - first]);
}

static const char *
backup_fault(const struct model *m, const struct vm *vm)
{
	const struct confstore_list all = confstore_all(model_conf(m));

	for (size_t i = 0; i < all.n; i++)
		if (backupstate_is_suspect(m, vm, all.v[i]))
			return ", last verification FAILED";
	return backupstate_bad_test(m, vm) != NULL ? ", last test FAILED" : "";
}

/* A start takes a new proof, which only the operator has for these hosts. */
static void
put_start(struct buf *out, const struct model *m, const struct vm *vm)
{
	buf_puts(out, " --start");
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    notice_is_down_as(m, h, NOTICE_CONFIRMED))
			buf_printf(out, " --confirm-down %s", h->name);
}

/* Whether its replica is rejected, and its newest backup may have the same
 * data.
 */
static bool
must_rewind(const struct model *m, const struct vm *vm)
{
	return lost_rejection(m, vm).cause != NULL &&
	    (notice_age_ms(m, NOTICE_REWOUND, vm) == INT64_MAX ||
		lost_backup_ms(m, vm) >= notice_age_ms(m, NOTICE_REWOUND, vm));
}

void
lost_put_restore(struct buf *out, const struct model *m, const struct vm *vm)
{
	const char *point = lost_rejection(m, vm).point;

	if (must_rewind(m, vm))
		buf_printf(out, "xendeck rewind %s --to %s", vm->name,
		    point[0] != '\0' ? point : "POINT");
	else
		buf_printf(out, "xendeck backup restore %s", vm->name);
	if (model_conf(m)->nclusters > 1)
		buf_printf(out, " --cluster %s",
		    model_conf(m)->clusters[vm->cluster].name);
	/* A failover or guard may have started that copy by then. */
	if (host_in_the_way(m, vm) != MODEL_NONE)
		buf_puts(out, " --stop");
	put_start(out, m, vm);
}

/* Ends the heading of a way back. */
static void
put_caution(struct buf *out, const struct model *m, const struct vm *vm)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    notice_is_down_as(m, h, NOTICE_CONFIRMED))
			buf_printf(out, "; make sure that %s is off", h->name);
	buf_puts(out, ": ");
}

static void
put_choice(struct buf *out, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	buf_printf(out, "xendeck replica choose %s --on %s", vm->name,
	    model_host(m, host)->name);
}

static void
put_replica(struct buf *out, const struct model *m, const struct vm *vm,
    const struct hostcopy *c)
{
	const char *lacked = rejection_of(m, vm, c).cause;

	buf_puts(out, out->len > 0 ? ". Replica, " : "Replica, ");
	put_age(out, notice_since_ms(m, c->r.ms));
	if (lacked != NULL)
		buf_printf(out, ", which undoes its %s", lacked);
	put_caution(out, m, vm);
	put_choice(out, m, vm, c->host);
	put_start(out, m, vm);
	if (lacked != NULL)
		buf_puts(out, " --rejected");
}

/* A restore over the chosen copy sets that aside, and so keeps both. */
void
lost_put_way_to_backup(struct buf *out, const struct model *m,
    const struct vm *vm)
{
	uint32_t host = host_in_the_way(m, vm);

	if (host != MODEL_NONE) {
		put_choice(out, m, vm, host);
		buf_puts(out, ", then ");
	}
	lost_put_restore(out, m, vm);
}

static void
put_backup(struct buf *out, const struct model *m, const struct vm *vm)
{
	int64_t ms = lost_backup_ms(m, vm);

	buf_puts(out, out->len > 0 ? ". Backup, " : "Backup, ");
	if (must_rewind(m, vm))
		buf_printf(out, "to repeat its %s",
		    lost_rejection(m, vm).cause);
	else
		put_age(out,
		    ms != INT64_MAX ? ms : backupstate_newest_ms(m, vm));
	buf_puts(out, backup_fault(m, vm));
	put_caution(out, m, vm);
	lost_put_way_to_backup(out, m, vm);
}

const char *
lost_ways(char out[LOST_TEXT], const struct model *m, const struct vm *vm)
{
	const struct hostcopy *c = lost_replica(m, vm);
	const char *lacked = rejection_of(m, vm, c).cause;
	bool is_newer =
	    c != NULL && lacked == NULL && !lost_prefers_backup(m, vm, c);
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (is_newer)
		put_replica(&text, m, vm, c);
	if (has_backup(m, vm) || str_same(lacked, "restore"))
		put_backup(&text, m, vm);
	if (c != NULL && !is_newer)
		put_replica(&text, m, vm, c);
	if (text.len == 0)
		buf_printf(&text,
		    "No replica or backup is known. Bring its host back, or "
		    "check with xendeck backup list %s",
		    vm->name);
	if (lost_was_removed(m, vm))
		buf_printf(&text,
		    ". If it was removed on purpose: xendeck delete %s",
		    vm->name);
	snprintf(out, LOST_TEXT, "%s", text.p);
	buf_free(&text);
	return out;
}

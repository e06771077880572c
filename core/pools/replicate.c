/* A round of replication, and the return of a host after a failover. */
#include "core/pools/replicate.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/headroom.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/commands/unfinished.h"
#include "core/config/conf_schema.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/libvirt.h"
#include "core/model/pacemaker.h"
#include "core/model/unread.h"
#include "core/pools/asidelabel.h"
#include "core/pools/copies.h"
#include "core/pools/dependants.h"
#include "core/pools/diskmove.h"
#include "core/pools/marks.h"
#include "core/pools/mirrordrop.h"
#include "core/pools/privacy.h"
#include "core/pools/sectorsize.h"
#include "core/pools/snapaway.h"
#include "core/pools/thinadvice.h"
#include "core/pools/vmdisk.h"
#include "core/protect/remedy.h"
#include "core/protect/replicaduty.h"

/* How much larger than its disks a replica is, if its comparison frees its
 * zeros, and if it gets a round in a full pool. */
enum { SWOLLEN_PERCENT = 5, RELIEF_PERCENT = 10 };
/* How old such a replica gets before guard tries again to shrink it. */
enum { RELIEF_AGAIN_MS = 6 * 3600000 };
/* A first copy of this much takes a few minutes, and need not wait for hours.
 */
enum { SMALL_COPY_KB = 16 << 20 };

struct round {
	const struct model *m;
	struct conf_replica rule;
	bool scheduled, follows, may_risk;
	struct diskmove h;
	const struct def *def;
	const struct def *next_def; /* that the replica gets */
	/* The target's own disks of the VM, which become the replica. */
	const struct volume *outdated[OBS_DEVICES_MAX];
	size_t noutdated;
	bool is_relief; /* it runs in a pool's reserve, to free space there */
};

void
replicate_put_subject(struct buf *args, const struct model *m, uint32_t host,
    const struct vm *vm)
{
	STEP_PUT(args, .cluster = model_conf(m)->clusters[vm->cluster].name,
	    .vm = vm->name);
	copies_put_uuid(args, m, vm);
	STEP_PUT(args, .replica.host = model_host(m, host)->name);
}

const char *
replicate_label(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);

	return c != NULL && c->r.label[0] != '\0' ? c->r.label : vm->name;
}

bool
replicate_vm_of(char vm[TASK_VALUE], const struct request *r)
{
	return r->op == REQ_TASK && STEP_HAS(r->body, replica.host) &&
	    STEP_NAME(vm, r->body, vm)[0] != '\0';
}

static const char *
name_of(const struct round *r, uint32_t host)
{
	return model_host(r->m, host)->name;
}

static int
check_listed(const struct round *r, uint32_t host, struct err *err)
{
	const char *error = inventory_of(r->m)->host_error[host];

	return error == NULL ?
	    0 :
	    err_set(err, ERR_UNREACHABLE, "cannot list the storage of %s: %s",
		name_of(r, host), error);
}

/* --- The source --- */

static int
find_source(struct round *r, struct err *err)
{
	const struct vm *vm = r->h.vm;
	uint32_t from = devreach_origin(r->m, vm);

	if (from >= model_nhosts(r->m)) {
		if (!devreach_is_safe(r->m, vm, vm->def_host, err))
			return -1;
		from = vm->def_host;
	}
	r->h.from = from;
	r->def = def_of_vm(r->m, vm, from);
	if (vm->ncopies > 1)
		return err_set(err, ERR_REFUSED,
		    "%s is migrating, or runs twice", vm->name);
	if (current_check_split(r->m, vm, err) != 0)
		return -1;
	if (from == r->h.to)
		return err_set(err, ERR_REFUSED,
		    "%s has its disks on %s itself", vm->name,
		    name_of(r, from));
	if (vm->ncopies > 0 && current_successor(r->m, vm, from) != MODEL_NONE)
		return err_set(err, ERR_REFUSED,
		    "%s runs on its outdated disks on %s; shut it down there",
		    vm->name, name_of(r, from));
	if (check_listed(r, from, err) != 0 ||
	    current_check(r->m, vm, from, err) != 0)
		return -1;
	if (r->def == NULL)
		return err_set(err, ERR_REFUSED, "%s has no definition of %s",
		    name_of(r, from), vm->name);
	if (unfinished_check_vm(r->m, vm->cluster, vm->name, err) != 0 ||
	    libvirt_check(r->m, vm->cluster, vm->name, err) != 0)
		return -1;
	return pacemaker_check_unmanaged(r->m, vm->cluster, vm->name, err);
}

/* A shared disk beside a replica would be from another instant. */
static int
check_disks(const struct round *r, const struct obs_disk *v, size_t n,
    struct err *err)
{
	char command[TASK_VALUE];

	for (const struct obs_disk *d = v; d < v + n; d++) {
		const struct volume *found;

		if (!vmdisk_is_own(d))
			continue;
		found = vmdisk_volume(r->m, r->h.from, d, NULL);
		if (!diskmove_is_local(r->m, d, r->h.from, MODEL_NONE))
			return err_set(err, ERR_REFUSED,
			    "%s is no local volume; a replica needs all disks "
			    "of a VM on local thin LVM or ZFS",
			    d->target);
		if (!marks_suit(r->m, pool_of_volume(r->m, found)))
			return err_set(err, ERR_REFUSED,
			    "%s is on neither thin LVM nor ZFS; first run: %s",
			    d->target,
			    thinadvice_command(command, r->m, r->h.vm->name,
				r->h.from));
	}
	return 0;
}

static int
find_disks(struct round *r, struct err *err)
{
	const struct vm *vm = r->h.vm;

	if (copies_check_volumes(r->m, vm, r->h.from, err) != 0 ||
	    check_disks(r, r->def->disks, r->def->ndisks, err) != 0 ||
	    (vm->ncopies > 0 &&
		check_disks(r, vm->detail.disks, vm->detail.ndisks, err) != 0))
		return -1;
	diskmove_list(&r->h);
	return r->h.n > 0 ?
	    0 :
	    err_set(err, ERR_REFUSED, "%s has no disk to replicate", vm->name);
}

/* The marks hold the blocks that the VM has since overwritten. */
static void
add_relief(struct plan *p, const struct round *r, const struct pool *full)
{
	const struct inventory *inv = inventory_of(r->m);
	const char *host = name_of(r, r->h.from);
	char cure[POOL_CURE];
	char *cause = x_asprintf("pool %s on %s is over 90 %% full, so "
				 "replication has stopped; %s",
	    full->name, host, pool_cure(cure, full));
	struct task t;

	task_init(&t, p, model_conf(r->m), r->h.from);
	replicate_put_subject(&t.args, r->m, r->h.to, r->h.vm);
	STEP_PUT(&t.args, .replica.cause = cause);
	x_free(cause);
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++)
		for (size_t i = 0; v->host == r->h.from && i < r->h.n; i++)
			if (marks_is_kept(v->name) &&
			    inventory_is_in(v, r->h.v[i].from) &&
			    strcmp(marks_disk_name(v->name),
				r->h.v[i].volume->name) == 0)
				STEP_PUT(&t.args,
				    .replica.dropped = ONE_ITEM(dropped_volume,
					host, v->path));
	task_step(&t, TASK_FINISH, TASKSTEP_REPLICA_DROP,
	    "replicate %s (this round only frees space in pool %s)",
	    r->h.vm->name, full->name);
	task_mark_expendable(&t);
	task_add(p, &t, "replicate %s to %s", r->h.vm->name,
	    name_of(r, r->h.to));
}

/* Marks that took the room would only be dropped by the next round. */
static int
check_reservations(const struct round *r, struct err *err)
{
	char size[UNITS_TEXT];
	int64_t kb = 0;

	for (const struct diskmove_disk *d = r->h.v; d < r->h.v + r->h.n; d++) {
		const struct pooldriver *driver = d->from->kind->driver;

		kb += d->volume->snapshot_kb;
		if (d->volume->snapshot_kb > 0 && driver->unreserve != NULL &&
		    kb >= marks_room_kb(d->from))
			return err_set(err, ERR_REFUSED,
			    "its snapshots would reserve %s more, and fill "
			    "pool %s "
			    "over 90 %%; free some space, or run on %s: %s %s",
			    units_text_kb(size, kb), d->from->name,
			    name_of(r, r->h.from), driver->unreserve,
			    d->volume->path + strlen(driver->prefix));
	}
	return 0;
}

/* --- The target --- */

bool
replicate_must_demote(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);

	return current_successor(m, vm, host) != MODEL_NONE ||
	    (c != NULL && c->r.role == COPYRECORD_PROMOTING);
}

/* NULL also if it is a namesake's. */
static const struct def *
own_definition(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct def *d = def_of_vm(m, vm, host);

	return d != NULL && def_is_another(d, vm) ? NULL : d;
}

static size_t
add_own(const struct volume *v[OBS_DEVICES_MAX], size_t n,
    const struct model *m, const struct vm *vm, const struct volume *found)
{
	const struct vm *other =
	    found != NULL ? vmdisk_user(m, found, vm) : NULL;

	if (found == NULL || n == OBS_DEVICES_MAX ||
	    (other != NULL && def_of_vm(m, other, found->host) != NULL))
		return n;
	for (size_t i = 0; i < n; i++)
		if (v[i] == found)
			return n;
	v[n] = found;
	return n + 1;
}

size_t
replicate_own_disks(const struct volume *v[OBS_DEVICES_MAX],
    const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct def *d = own_definition(m, vm, host);
	const struct hostcopy *c = copyindex_on(m, vm, host);
	size_t n = 0;

	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]) &&
		    diskmove_is_local(m, &d->disks[i], host, MODEL_NONE))
			n = add_own(v, n, m, vm,
			    vmdisk_volume(m, host, &d->disks[i], NULL));
	for (size_t i = 0;
	     c != NULL && c->r.role != COPYRECORD_REPLICA && i < c->r.disks.n;
	     i++)
		n = add_own(v, n, m, vm, pool_volume(m, host, c->r.disks.v[i]));
	return n;
}

static int
check_pools(const struct round *r, const struct def *def, struct err *err)
{
	char path[DISK_PATH_MAX];

	for (size_t i = 0; def != NULL && i < def->ndisks; i++)
		if (vmdisk_is_own(&def->disks[i]) &&
		    vmdisk_path(path, &def->disks[i], NULL) == 0 &&
		    pool_volume(r->m, r->h.to, path) == NULL &&
		    !pool_has_directory(r->m, r->h.to, path))
			return err_set(err, ERR_REFUSED,
			    "%s lacks the pool of its outdated disk %s; "
			    "activate or import that pool, or remove %s there",
			    name_of(r, r->h.to), path, def->path);
	return 0;
}

/* Whether the VM has failed over from the target, which has since lost its
 * record and its definition, as with a new system disk. */
static bool
has_forgotten(const struct round *r)
{
	const struct hostcopy *top = current_newest(r->m, r->h.vm);

	return top != NULL && top->host == r->h.from &&
	    copyrecord_has(&top->r.overruled, name_of(r, r->h.to)) &&
	    copyindex_is_fresh(r->m, r->h.to) &&
	    unread_is_none(r->m, r->h.to) &&
	    copyindex_on(r->m, r->h.vm, r->h.to) == NULL &&
	    def_of_vm(r->m, r->h.vm, r->h.to) == NULL;
}

/* Whether the volume was once replicated. */
static bool
has_mark(const struct model *m, const struct volume *v)
{
	const struct inventory *inv = inventory_of(m);

	FOR_EACH_KIN (mark, inv, v->host, v->name)
		if (marks_is_kind(mark->name, MARKS_ROUND) &&
		    pool_of_volume(m, mark) == pool_of_volume(m, v))
			return true;
	return false;
}

/* Its unused namesakes of the VM's disks hold the lost writes. */
static void
find_forgotten(struct round *r)
{
	const struct inventory *inv = inventory_of(r->m);

	for (size_t i = 0; i < r->def->ndisks; i++) {
		const struct obs_disk *d = &r->def->disks[i];
		const struct volume *own = vmdisk_is_own(d) &&
			diskmove_is_local(r->m, d, r->h.from, MODEL_NONE) ?
		    vmdisk_volume(r->m, r->h.from, d, NULL) :
		    NULL;

		if (own == NULL)
			continue;
		FOR_EACH_KIN (v, inv, r->h.to, own->name)
			if (strcmp(v->name, own->name) == 0 &&
			    has_mark(r->m, v) &&
			    vmdisk_user(r->m, v, r->h.vm) == NULL &&
			    r->noutdated < OBS_DEVICES_MAX)
				r->outdated[r->noutdated++] = v;
	}
}

static int
find_outdated(struct round *r, struct err *err)
{
	const struct volume *own[OBS_DEVICES_MAX];
	const struct vm *vm = r->h.vm;
	size_t n;

	if (!replicate_must_demote(r->m, vm, r->h.to)) {
		if (has_forgotten(r))
			find_forgotten(r);
		return 0;
	}
	if (check_listed(r, r->h.to, err) != 0)
		return -1;
	if (current_arrival(r->m, vm) != NULL &&
	    current_arrival(r->m, vm)->host == r->h.to)
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_REPAIR, .vm = vm }, r->m,
		    "a job is unfinished on %s;", name_of(r, r->h.to));
	if (model_defs(r->m, r->h.to) == NULL)
		return err_set(err, ERR_UNREACHABLE,
		    "%s has not reported its definitions", name_of(r, r->h.to));
	if (check_pools(r, own_definition(r->m, vm, r->h.to), err) != 0)
		return -1;
	n = replicate_own_disks(own, r->m, vm, r->h.to);
	for (size_t i = 0; i < n; i++)
		if (marks_suit(r->m, pool_of_volume(r->m, own[i])))
			r->outdated[r->noutdated++] = own[i];
	return 0;
}

static void
put_snapshots(struct buf *args, const struct model *m, const struct volume *v,
    const char *aside)
{
	for (const struct volume *s = NULL;
	     (s = dependants_next_snapshot(m, v, s)) != NULL;) {
		char *to = x_asprintf("%.*s%s",
		    (int)(strlen(s->path) - strlen(v->name)), s->path,
		    strrchr(aside, '/') + 1);

		STEP_PUT(args,
		    .replica.snapshots = ONE_ITEM(path_pair, s->path, to));
		x_free(to);
	}
}

/* The current definition is written again, as the hosts may share its folder.
 */
static void
add_demotion(struct plan *p, const struct round *r)
{
	const struct vm *vm = r->h.vm;
	const struct asidelabel kept = asidelabel_of(vm, ASIDE_FAILOVER, r->m);
	const char *label = kept.name;
	char path[DISK_PATH_MAX];
	struct task t;

	task_init(&t, p, model_conf(r->m), r->h.to);
	replicate_put_subject(&t.args, r->m, r->h.to, vm);
	copies_put_known(&t.args, r->m, vm, r->h.from);
	STEP_PUT(&t.args, .move.label = label, .source = name_of(r, r->h.to),
	    .target = name_of(r, r->h.from));
	for (size_t i = 0; i < r->noutdated; i++) {
		const struct volume *v = r->outdated[i];

		pool_aside_path(path, v->path, "deleted", kept.timed);
		STEP_PUT(&t.args,
		    .replica.outdated =
			ONE_ITEM(outdated_disk, v->path, v->id, path));
		put_snapshots(&t.args, r->m, v, path);
	}
	diskmove_put_definition(&t.args, own_definition(r->m, vm, r->h.to),
	    label, r->def->text, r->def->path);
	task_step(&t, TASK_FINISH, TASKSTEP_DEMOTE,
	    "make the outdated disks of %s its replica, and keep their content "
	    "as %s",
	    vm->name, label);
	task_add(p, &t,
	    "replicate %s to %s (its outdated disks are kept as %s)", vm->name,
	    name_of(r, r->h.to), label);
}

static const struct volume *
outdated_as(const struct round *r, const char *name)
{
	for (size_t i = 0; i < r->noutdated; i++)
		if (strcmp(r->outdated[i]->name, name) == 0)
			return r->outdated[i];
	return NULL;
}

/* That of another disk's replica, else one of the same name, else the one with
 * most space. */
static const struct pool *
choose_pool(const struct round *r, const struct diskmove_disk *d,
    struct err *err)
{
	const struct inventory *inv = inventory_of(r->m);
	const struct pool *best = diskmove_replica_pool(&r->h);

	if (best != NULL && r->h.pool == NULL)
		return best;
	best = NULL;
	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++) {
		if (p->host != r->h.to || !marks_suit(r->m, p))
			continue;
		if (strcmp(p->name,
			r->h.pool != NULL ? r->h.pool : d->from->name) == 0)
			return p;
		if (r->h.pool == NULL &&
		    (best == NULL || p->free_kb > best->free_kb))
			best = p;
	}
	if (best == NULL)
		err_set(err, ERR_REFUSED,
		    "%s has no thin LVM or ZFS pool%s%s of its own; see "
		    "xendeck "
		    "volume list, or create one with: xendeck host add %s "
		    "--pool auto",
		    name_of(r, r->h.to), r->h.pool != NULL ? " " : "",
		    r->h.pool != NULL ? r->h.pool : "", name_of(r, r->h.to));
	return best;
}

/* They may be the only good copy. */
static int
refuse_volume(const struct round *r, const struct volume *v, struct err *err)
{
	const struct volume *own[OBS_DEVICES_MAX];
	const char *vm = r->h.vm->name, *host = name_of(r, r->h.to);

	for (size_t n = replicate_own_disks(own, r->m, r->h.vm, r->h.to);
	     n-- > 0;)
		if (own[n] == v)
			return remedy_refuse(err,
			    (struct remedy){
				REMEDY_CHOOSE_BY_HAND, .vm = r->h.vm },
			    r->m,
			    "%s has disks of its own for %s, which may be "
			    "newer;",
			    host, vm);
	if (marks_is_kind(v->name, MARKS_REPLICA))
		return err_set(err, ERR_REFUSED,
		    "%s on %s is the replica of another disk of that name; "
		    "choose another pool with --pool, or see xendeck replica "
		    "list",
		    v->path, host);
	return vmdisk_refuse_taken(r->m, v, err);
}

/* Marks are known by the disk's name, and so is the disk after a failover. */
static int
check_name(const struct round *r, const struct diskmove_disk *d,
    struct err *err)
{
	const struct inventory *inv = inventory_of(r->m);
	const char *name = d->volume->name;
	size_t directory = strlen(d->path) - strlen(name);

	for (const struct diskmove_disk *o = r->h.v; o < d; o++)
		if (strcmp(o->volume->name, name) == 0)
			return err_set(err, ERR_REFUSED,
			    "two of its disks are called %s; rename one", name);
	FOR_EACH_KIN (v, inv, r->h.to, name)
		if (v->host == r->h.to && v != d->replica &&
		    v != outdated_as(r, name) &&
		    strncmp(v->path, d->path, directory) == 0 &&
		    (strcmp(v->path + directory, name) == 0 ||
			(marks_is_kind(v->name, MARKS_REPLICA) &&
			    strcmp(marks_disk_name(v->name), name) == 0)))
			return refuse_volume(r, v, err);
	if (d->replica == NULL &&
	    snapaway_check_orphans(r->m, r->h.to, d->path, err) != 0)
		return -1;
	return snapaway_check_path(r->m, r->h.to, d->path,
	    replicate_label(r->m, r->h.vm, r->h.to), err);
}

/* A pool that does not zero its blocks allocates all of a new volume. */
static int64_t
needed_kb(const struct diskmove_disk *d, const struct volume *there)
{
	if (!pool_is_sparse(d->to))
		return there != NULL ? d->volume->kb - there->kb :
				       d->volume->kb;
	return there != NULL ? 0 : d->volume->used_kb;
}

static int
refuse_full(const struct round *r, const struct pool *p, struct err *err)
{
	char cure[POOL_CURE];

	return err_set(err, ERR_REFUSED,
	    "pool %s on %s would be over 90 %% full; %s", p->name,
	    name_of(r, r->h.to), pool_cure(cure, p));
}

static int
place_disk(const struct round *r, struct diskmove_disk *d, struct err *err)
{
	const struct volume *there = outdated_as(r, d->volume->name);

	d->replica = diskmove_replica(&r->h, d);
	there = there != NULL ? there : d->replica;
	d->to = there != NULL ? pool_of_volume(r->m, there) :
				choose_pool(r, d, err);
	if (d->to == NULL ||
	    (there == NULL && sectorsize_check(r->m, d->from, d->to, err) != 0))
		return -1;
	snprintf(d->path, sizeof d->path, "%s/%s", d->to->directory,
	    d->volume->name);
	if (marks_room_kb(d->to) <= 0 ?
		d->replica == NULL || needed_kb(d, there) > 0 :
		marks_room_kb(d->to) < needed_kb(d, there))
		return refuse_full(r, d->to, err);
	return check_name(r, d, err);
}

/* Whether the replicas take that many percent more space than their disks, and
 * could free it. A pool that does not zero frees only the holes of its like. */
static bool
is_swollen(const struct round *r, int percent)
{
	int64_t disks_kb = 0, replicas_kb = 0;

	for (const struct diskmove_disk *d = r->h.v; d < r->h.v + r->h.n; d++)
		if (d->replica != NULL &&
		    (!d->to->unzeroed || d->from->unzeroed)) {
			disks_kb += d->volume->used_kb;
			replicas_kb += d->replica->used_kb;
		}
	return replicas_kb - disks_kb > disks_kb / 100 * percent;
}

/* Whether the guest has freed much since its last round to the target. */
static bool
has_trimmed(const struct round *r)
{
	char path[DISK_PATH_MAX], time[MARKS_TIME];
	int64_t disks_kb = 0, marks_kb = 0;

	for (const struct diskmove_disk *d = r->h.v; d < r->h.v + r->h.n; d++) {
		const struct volume *v = d->volume;
		int64_t kb = v->used_kb;

		FOR_EACH_KIN (mark, inventory_of(r->m), v->host, v->name) {
			marks_round_path(path, v->path,
			    marks_time(time, mark->name), name_of(r, r->h.to));
			if (mark->host == v->host &&
			    strcmp(mark->path, path) == 0)
				kb = mark->used_kb;
		}
		disks_kb += v->used_kb;
		marks_kb += kb;
	}
	return marks_kb - disks_kb > disks_kb / 100 * RELIEF_PERCENT;
}

/* A pool with larger chunks keeps a replica larger than its disks for good.
 * Each round would then read the whole disk, and free nothing. */
static bool
may_free_space(const struct round *r)
{
	return is_swollen(r, RELIEF_PERCENT) &&
	    (!r->scheduled || has_trimmed(r) ||
		replicaduty_age_ms(r->m, r->h.vm, r->h.to) >= RELIEF_AGAIN_MS);
}

/* In a pool's reserve, only a round that frees space may run. */
static int
check_reserve(struct round *r, struct err *err)
{
	for (const struct diskmove_disk *d = r->h.v; d < r->h.v + r->h.n; d++) {
		if (marks_room_kb(d->to) > 0)
			continue;
		if (pool_lacks_metadata(d->to) || !may_free_space(r))
			return refuse_full(r, d->to, err);
		r->is_relief = true;
	}
	return 0;
}

/* What the round may write to that pool. */
static int64_t
room_kb(const struct round *r, const struct pool *p)
{
	int64_t kb = p->free_kb - p->size_kb * (100 - HEADROOM_RELIEF) / 100;

	if (!r->is_relief)
		return marks_room_kb(p);
	return kb > 0 ? kb : 0;
}

/* --- The round --- */

static int
put_record(struct buf *args, const struct round *r, struct err *err)
{
	const struct def *d = r->next_def != NULL ? r->next_def : r->def;
	const struct def *there = def_of_vm(r->m, r->h.vm, r->h.to);
	char *path = copies_definition_path(r->m, r->h.vm, r->h.to,
	    there != NULL ? there->path : r->def->path);
	struct buf text = BUF_INIT(DEFS_FILE_MAX);
	int rc = 0;

	/* The round keeps the last good definition in place of a faulty one. */
	if (d->fault != NULL)
		diskmove_put_record(args, &r->h, r->h.from, d->text, path);
	else if ((rc = diskmove_definition(&text, &r->h, d, err)) == 0)
		diskmove_put_record(args, &r->h, r->h.from, text.p, path);
	buf_free(&text);
	x_free(path);
	return rc;
}

static bool
is_first_copy(const struct round *r)
{
	for (size_t i = 0; i < r->h.n; i++)
		if (r->h.v[i].replica == NULL)
			return true;
	return false;
}

static bool
is_routine(const struct round *r)
{
	return r->scheduled && !r->is_relief && !is_first_copy(r) &&
	    !replicate_must_demote(r->m, r->h.vm, r->h.to) &&
	    replicaduty_is_routine(r->m, r->h.vm, r->h.to);
}

/* Returns what the operation `names` would report of that disk's kin in the
 * pool, to be freed. The rounds that are planned together so share one lvs. */
static char *
list_kin(const struct model *m, const struct pool *p, const char *name)
{
	struct buf names = BUF_INIT(BUF_UNLIMITED);
	char *text;

	FOR_EACH_KIN (v, inventory_of(m), p->host, name) {
		const char *rest = str_after(v->path, p->directory);

		if (str_begins(rest, "/") && str_same(rest + 1, v->name))
			buf_printf(&names, "%s %" PRId64 " ", v->name,
			    v->kb * 1024);
	}
	buf_puts(&names, "end");
	text = x_strdup(names.p);
	buf_free(&names);
	return text;
}

/* The inventory has the exact size only of an LV. */
static void
put_disk(struct buf *args, const struct round *r, const struct diskmove_disk *d)
{
	const char *name = d->volume->name;
	bool is_listed = is_routine(r) && d->from->kind->driver->chunks &&
	    d->to->kind->driver->chunks;
	char *volume = x_asprintf("%s\t%s", d->volume->path, d->volume->id);
	char *here = is_listed ? list_kin(r->m, d->from, name) : NULL;
	char *there = is_listed ? list_kin(r->m, d->to, name) : NULL;

	STEP_PUT(args,
	    .replica.disks = ONE_ITEM(replicated_disk, d->volume->path, d->path,
		pool_layout(d->to, d->volume), room_kb(r, d->to), volume, here,
		there));
	x_free(volume);
	x_free(here);
	x_free(there);
}

static void
put_disks(struct buf *args, const struct round *r)
{
	bool zeroed = true;

	for (const struct diskmove_disk *d = r->h.v; d < r->h.v + r->h.n; d++) {
		zeroed &= !d->to->unzeroed;
		put_disk(args, r, d);
	}
	STEP_PUT(args, .replica.zeroed = zeroed,
	    .replica.swollen = is_swollen(r, SWOLLEN_PERCENT),
	    .volume.fill_percent = r->is_relief ? HEADROOM_RELIEF : 0);
}

/* Those of a new replica. */
static const char *
losses_of(const struct round *r)
{
	const char *text = "";

	for (const struct diskmove_disk *d = r->h.v; d < r->h.v + r->h.n; d++)
		if (d->replica == NULL && text[0] == '\0')
			text = pool_losses(d->to, d->volume);
	return text;
}

/* A replica that exists was accepted, or is older than this rule. */
static int
check_privacy(struct plan *p, const struct round *r, struct err *err)
{
	const char *host = name_of(r, r->h.to);

	for (const struct diskmove_disk *d = r->h.v; d < r->h.v + r->h.n; d++) {
		if (d->replica != NULL || d->to->encrypted ||
		    outdated_as(r, d->volume->name) != NULL ||
		    !privacy_is_encrypted(r->m, d->volume))
			continue;
		if (!r->may_risk)
			return remedy_refuse(err,
			    (struct remedy){ REMEDY_REPLICATE_PLAIN, r->h.vm,
				.host = model_host(r->m, r->h.to) },
			    r->m, "%s is encrypted, but the pool %s is not;",
			    d->volume->name, d->to->name);
		risks_add(&p->risks, RISK_PLAINTEXT,
		    "%s would lose its encryption in the pool %s on %s",
		    d->volume->name, d->to->name, host);
	}
	return 0;
}

/* Several disks are marked during a pause, as for a backup. */
static int
add_round(struct plan *p, const struct round *r, struct err *err)
{
	const struct conf *conf = model_conf(r->m);
	const struct conf_cluster *c = &conf->clusters[r->h.vm->cluster];
	const struct vm *vm = r->h.vm;
	struct buf *args;
	struct task t;

	task_init(&t, p, conf, r->h.from);
	args = &task_step(&t, TASK_MOVE, TASKSTEP_REPLICATE,
	    "replicate %s to %s (pool %s%s)%s", vm->name, name_of(r, r->h.to),
	    r->h.v->to->name, losses_of(r),
	    r->rule.verify_ms == 1 ? ", and compare all" : "")
		    ->args;
	if (put_record(args, r, err) != 0) {
		task_free(&t);
		return -1;
	}
	put_disks(args, r);
	STEP_PUT(args, .source = name_of(r, r->h.from),
	    .target = name_of(r, r->h.to));
	if (c->migration != MIGRATION_BY_CONSOLE) {
		char *login = x_asprintf("%s %s",
		    c->migration_ssh != NULL ? c->migration_ssh : "",
		    conf_migration_address(&conf->hosts[r->h.to]));

		STEP_PUT(args, .move.login = login);
		x_free(login);
	}
	STEP_PUT(args, .move.kb_s = r->rule.kb_s,
	    .replica.scheduled = r->scheduled,
	    .replica.first = is_first_copy(r),
	    .replica.small = is_first_copy(r) &&
		diskmove_kb(r->m, vm, r->h.from, MODEL_NONE) <= SMALL_COPY_KB,
	    .replica.routine = is_routine(r),
	    .replica.verify_ms = r->rule.verify_ms);
	replicate_put_subject(&t.args, r->m, r->h.to, vm);
	copies_put_known(&t.args, r->m, vm, r->h.from);
	if (r->follows)
		STEP_PUT(&t.args, .replica.follows = true);
	else if (vm->ncopies > 0)
		STEP_PUT(&t.args, .domid = vm_main(vm)->domid,
		    .snap.pause = r->h.n > 1);
	if ((r->follows || vm->ncopies > 0) && r->h.n > 1) {
		task_recovery(&t, TASK_THEN_RESUME);
		task_recovery(&t, TASK_THEN_CLEAN);
	}
	task_add(p, &t, "replicate %s to %s", vm->name, name_of(r, r->h.to));
	return 0;
}

static int
plan_round(struct plan *p, struct round *r, struct err *err)
{
	if (find_disks(r, err) != 0)
		return -1;
	for (const struct diskmove_disk *d = r->h.v; d < r->h.v + r->h.n; d++)
		if (marks_room_kb(d->from) <= 0) {
			add_relief(p, r, d->from);
			return 0;
		}
	if (check_reservations(r, err) != 0 ||
	    check_listed(r, r->h.to, err) != 0)
		return -1;
	for (struct diskmove_disk *d = r->h.v; d < r->h.v + r->h.n; d++)
		if (place_disk(r, d, err) != 0)
			return -1;
	if (check_reserve(r, err) != 0 || check_privacy(p, r, err) != 0)
		return -1;
	return add_round(p, r, err);
}

int
replicate_plan(struct plan *p, const struct replicate *want,
    const struct model *m, struct err *err)
{
	const struct vm *vm = want->vm;
	const struct conf_replica *rule =
	    conf_find_replica(model_conf(m), vm->cluster, vm->name);
	struct round r = { .m = m, .h = { .m = m, .vm = vm, .to = want->to } };
	size_t first = p->n;
	int rc;

	if (mirrordrop_plan(p, vm, want->to, m))
		return 0;
	if (rule != NULL)
		r.rule = *rule;
	else
		conf_section_defaults(CONF_REPLICA, &r.rule);
	r.scheduled = want->scheduled;
	r.follows = want->follows;
	r.may_risk = want->may_risk;
	r.next_def = want->def;
	r.h.pool = want->pool != NULL ? want->pool : r.rule.pool;
	r.rule.kb_s = want->kb_s > 0 ? want->kb_s : r.rule.kb_s;
	r.rule.verify_ms = want->verify ? 1 : r.rule.verify_ms;
	if (find_source(&r, err) != 0 || find_outdated(&r, err) != 0)
		return -1;
	if (r.noutdated > 0 || replicate_must_demote(m, vm, want->to))
		add_demotion(p, &r);
	rc = plan_round(p, &r, err);
	plan_chain(p, first);
	return rc;
}

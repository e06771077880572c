/* Each store has jobs of its own, and a VM waits only for its own last backup.
 * What is under way is read from the jobs, which an earlier guard may have
 * begun.
 *
 * Guard tests one VM at a time, always under the same ID. So whatever has that
 * ID while it runs no test is left over, perhaps by a guard on a dead host. */
#include "tui/guard/backupsched.h"

#include <stdlib.h>
#include <string.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/ha/failover.h"
#include "core/jobs/purpose.h"
#include "core/model/restoretest_vm.h"
#include "core/restore/restore.h"
#include "core/restore/restoretest.h"
#include "core/storage/backup.h"
#include "core/storage/backup_live.h"
#include "core/storage/hourly_review.h"
#include "core/storage/leftovers.h"

enum { FOR_TESTS = REQUEST_FOR_TEST | REQUEST_FOR_TEST_CLEANUP };
enum { BACKUPS_MS = 60000, TEST_MS = 20000, RELIEF_MS = 600000, DOUBLINGS = 8 };

/* --- What is under way --- */

static bool
is_open(const struct job *job, unsigned purposes)
{
	return !job_over(job) && (purpose_of(job) & purposes) != 0;
}

/* An open job with one of these purposes; or NULL. */
static const struct job *
find_job(const struct jobs *jobs, unsigned purposes)
{
	for (size_t i = 0; i < jobs_count(jobs); i++)
		if (is_open(jobs_at(jobs, i), purposes))
			return jobs_at(jobs, i);
	return NULL;
}

bool
backupsched_is_running(const struct jobs *jobs)
{
	return find_job(jobs, REQUEST_FOR_BACKUPS | FOR_TESTS) != NULL;
}

/* Whether a step has yet to use that store. */
static bool
will_use(const struct job_step *s, const char *store)
{
	const struct request *r = &s->plan.req;
	char value[TASK_VALUE];

	if (step_over(s) || r->op != REQ_TASK)
		return false;
	return STEP_NAME(value, r->body, backup.store)[0] == '\0' ?
	    confstore_is_main(store) :
	    strcmp(value, store) == 0;
}

static bool
is_open_verification(const struct job_step *s)
{
	return !step_over(s) && s->plan.req.op == REQ_TASK &&
	    taskstep_of(&s->plan.req)->id == TASKSTEP_VERIFY;
}

/* A verification yields to a backup, and the pruning after it has yet to begin.
 */
enum use { USE_BLOCKS = 1, USE_YIELDS = 2, USE_ANY = USE_BLOCKS | USE_YIELDS };

static enum use
use_of(const struct job *job, size_t i)
{
	const struct job_step *s = &job->steps[i];
	bool is_pruning = taskstep_of(&s->plan.req)->id == TASKSTEP_PRUNE;

	return is_open_verification(is_pruning && i > 0 ? s - 1 : s) ?
	    USE_YIELDS :
	    USE_BLOCKS;
}

/* The VMs, with their clusters, for which jobs with these purposes have yet to
 * use the store in that way. borg admits one at a time. */
static struct nameindex
users_of(const struct jobs *jobs, unsigned purposes, enum use use,
    const char *store)
{
	struct nameindex users = { .buckets = NULL };
	char name[TASK_VALUE];

	for (size_t k = 0; k < jobs_count(jobs); k++) {
		const struct job *job = jobs_at(jobs, k);
		size_t n = is_open(job, purposes) ? job->nsteps : 0;

		for (size_t i = 0; i < n; i++) {
			const struct request *r = &job->steps[i].plan.req;

			if (will_use(&job->steps[i], store) &&
			    (use_of(job, i) & use) != 0)
				nameindex_add(&users,
				    STEP_NAME(name, r->body, vm), r->cluster);
		}
	}
	return users;
}

static bool
is_among(const struct nameindex *users, const struct vm *vm)
{
	return nameindex_has(nameindex_find(users, vm->name), vm->cluster);
}

static bool
may_act(const struct backupsched_io *io, uint32_t cluster)
{
	return io->guards[cluster] != NULL &&
	    notice_find(io->guard.model, NOTICE_HOLD, cluster, "") == NULL;
}

static void
begin_plan(struct plan *p, char *title)
{
	plan_init(p);
	p->title = title;
	p->seed = (uint64_t)loop_wall_ms() ^ (uint64_t)loop_now().ns;
}

/* Frees it. Returns whether it had a step. */
static bool
apply(const struct backupsched_io *io, struct plan *p, unsigned purpose)
{
	bool any = p->n > 0;

	purpose_set(p, purpose);
	if (any)
		io->guard.apply(io->guard.arg, p);
	plan_free(p);
	return any;
}

static void
note_failure(const struct backupsched_io *io, enum notice_kind kind,
    const struct vm *vm, const char *store, const char *why)
{
	char name[NOTICE_KEY];

	work_notice(io->work,
	    &(struct notice){ kind, vm->cluster,
		backupstate_name(name, store, vm->name), why,
		loop_wall_ms() + NOTICE_LASTING_MS });
}

/* --- Backups --- */

static bool
wants_backup(const struct backupsched_io *io, const struct vm *vm,
    const char *store)
{
	const struct confstore_list due =
	    backup_due_in_guard(vm, io->guard.model);
	size_t step;

	return confstore_has(&due, store) && may_act(io, vm->cluster) &&
	    jobs_of_vm(io->guard.jobs, vm->cluster, &vm->uuid, vm->name,
		&step) == NULL;
}

/* A VM that stops for its backups does so once, for all stores. */
static struct confstore_list
stores_with(const char *store, const struct vm *vm, const struct model *m)
{
	if (confstore_vm_rule(model_conf(m), vm->cluster, vm->name, store).stop)
		return backup_due_in_guard(vm, m);
	return (struct confstore_list){ { store }, 1 };
}

struct turn {
	const struct vm *vm;
	int64_t age_ms; /* of its backup, if it stops for that; else -1 */
	size_t place;   /* in the model */
};

/* The night may be too short for all VMs that stop. Those that miss it come
 * first in the next. */
static int
by_urgency(const void *x, const void *y)
{
	const struct turn *a = x, *b = y;

	if (a->age_ms != b->age_ms)
		return a->age_ms > b->age_ms ? -1 : 1;
	return (a->place > b->place) - (a->place < b->place);
}

/* v has room for every VM. Returns how many are due. */
static size_t
queue_up(struct turn *v, const struct backupsched_io *io, const char *store)
{
	const struct model *m = io->guard.model;
	struct nameindex users = users_of(io->guard.jobs,
	    REQUEST_FOR_BACKUPS | FOR_TESTS, USE_BLOCKS, store);
	size_t n = 0;

	FOR_EACH_VM (vm, m) {
		if (is_among(&users, vm) || !wants_backup(io, vm, store))
			continue;
		v[n] = (struct turn){ vm, -1, n };
		if (backupstate_rule(m, vm).stop)
			v[n].age_ms =
			    backupstate_age_ms(m, NOTICE_BACKUP, vm, store);
		n++;
	}
	nameindex_free(&users);
	qsort(v, n, sizeof *v, by_urgency);
	return n;
}

/* Whether a VM's first backup is known to fail for want of a snapshot. */
static bool
needs_stop_mode(const struct vm *vm, const char *store, const struct model *m)
{
	const struct conf_backup rule = backupstate_rule(m, vm);
	struct backup_live l;
	struct err why;

	return vm->ncopies > 0 && vm->defined && !rule.stop &&
	    backupstate_notice(m, NOTICE_BACKUP_TRIED, vm, store) == NULL &&
	    inventory_of(m)->host_error[vm->host] == NULL &&
	    (backup_live_judge(&l, vm, rule.exclude, m, &why) != 0 ||
		(l.files != NULL && l.files->lacks_reflinks));
}

/* `protect` has named such VMs, and the command that allows a shutdown. The
 * operator gets time to run it, before the failure raises an alarm. */
static bool
awaits_stop_mode(struct backupsched *d, const struct vm *vm, const char *store,
    const struct model *m)
{
	enum { GRACE_MS = 30 * 60 * 1000 };

	if (!needs_stop_mode(vm, store, m))
		return false;
	if (d->grace_end.ns == 0)
		d->grace_end = mono_add_ms(loop_now(), GRACE_MS);
	return !mono_reached(d->grace_end, loop_now());
}

/* For each store, the VMs whose backups an earlier job has yet to verify. */
struct verifying {
	struct confstore_list stores;
	struct nameindex users[CONFSTORE_MAX];
};

static int
plan_backup(struct plan *p, const struct vm *vm, const char *store,
    const struct verifying *v, const struct model *m, struct err *err)
{
	struct backup_how how = { .stores = stores_with(store, vm, m) };

	how.latest_ms = backup_latest_stop_ms(vm, &how.stores, m);
	for (size_t i = 0; i < v->stores.n; i++)
		if (is_among(&v->users[i], vm))
			how.verifying.v[how.verifying.n++] = v->stores.v[i];
	return backup_plan_scheduled(p, vm, how, m, err);
}

static void
begin_backups(struct plan *p, const char *kind, const char *store)
{
	begin_plan(p,
	    confstore_is_main(store) ?
		x_asprintf("%s backups", kind) :
		x_asprintf("%s backups in %s", kind, store));
}

static void
add_backup(struct plan *p, const struct backupsched_io *io, const struct vm *vm,
    const char *store, const struct verifying *verifying)
{
	struct err err;

	if (plan_backup(p, vm, store, verifying, io->guard.model, &err) != 0)
		note_failure(io, NOTICE_BACKUP_TRIED, vm, store, err.msg);
}

/* Whether it is routine that nobody wants to read about. A first backup is not.
 */
static bool
is_hourly(const struct vm *vm, const char *store, const struct model *m)
{
	return hourly_rule(m, vm->cluster, vm->name, store).hourly &&
	    backupstate_notice(m, NOTICE_BACKUP, vm, store) != NULL &&
	    hourly_obstacle(vm, backupstate_rule(m, vm).exclude, m) == NULL;
}

/* That backup claims the VM. In a job of its own, it can be cancelled when an
 * operator needs the VM. */
static void
back_up_stopped(const struct backupsched_io *io, const struct vm *vm,
    const char *store, const struct verifying *verifying)
{
	struct plan p;

	begin_backups(&p, "scheduled", store);
	add_backup(&p, io, vm, store, verifying);
	if (!backupsched_is_running(io->guard.jobs))
		leftovers_add(&p, io->guard.model);
	apply(io, &p, REQUEST_FOR_BACKUPS | REQUEST_YIELDS);
}

/* Returns whether any is due. They are made only with the inventory. */
static bool
back_up(struct backupsched *d, const struct backupsched_io *io,
    const char *store, const struct verifying *verifying, bool listed)
{
	const struct model *m = io->guard.model;
	struct turn *queue = x_calloc(model_nvms(m) + 1, sizeof *queue);
	size_t n = queue_up(queue, io, store);
	struct plan p, hourly;

	begin_backups(&p, "scheduled", store);
	begin_backups(&hourly, "hourly", store);
	for (size_t i = 0; listed && i < n; i++) {
		const struct vm *vm = queue[i].vm;

		if (vm->ncopies == 0)
			back_up_stopped(io, vm, store, verifying);
		else if (!awaits_stop_mode(d, vm, store, m))
			add_backup(is_hourly(vm, store, m) ? &hourly : &p, io,
			    vm, store, verifying);
	}
	if (!backupsched_is_running(io->guard.jobs))
		leftovers_add(p.n > 0 ? &p : &hourly, m);
	apply(io, &p, REQUEST_FOR_BACKUPS);
	apply(io, &hourly, REQUEST_FOR_BACKUPS | REQUEST_HOURLY);
	x_free(queue);
	return n > 0;
}

static void
schedule_backups(struct backupsched *d, const struct backupsched_io *io)
{
	const struct confstore_list all =
	    confstore_all(model_conf(io->guard.model));
	bool listed =
		 d->listing_backups && inventory_of(io->guard.model)->known,
	     any = false;
	struct verifying verifying = { .stores = all };

	d->backups_due = mono_add_ms(loop_now(), BACKUPS_MS);
	for (size_t i = 0; i < all.n; i++)
		verifying.users[i] = users_of(io->guard.jobs,
		    REQUEST_FOR_BACKUPS, USE_YIELDS, all.v[i]);
	for (size_t i = 0; i < all.n; i++)
		any |= back_up(d, io, all.v[i], &verifying, listed);
	for (size_t i = 0; i < all.n; i++)
		nameindex_free(&verifying.users[i]);
	if (!any)
		d->grace_end = MONO_ZERO;
	d->listing_backups = any && !d->listing_backups;
	if (d->listing_backups)
		work_inventory(io->work,
		    &(struct inventory_want){ .parts = WANT_POOLS });
}

/* Once for each listing, and with a pause, as a removal may keep failing. */
static void
relieve_pools(struct backupsched *d, const struct backupsched_io *io)
{
	const struct model *m = io->guard.model;
	struct plan p;

	if (!inventory_of(m)->known || inventory_of(m)->serial == d->relieved ||
	    !mono_reached(d->relief_due, loop_now()))
		return;
	d->relieved = inventory_of(m)->serial;
	begin_plan(&p,
	    x_strdup("remove the backups' snapshots from a full pool"));
	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++)
		if (may_act(io, i) && !model_conf(m)->clusters[i].read_only)
			hourly_plan_relief(&p, i, m);
	if (apply(io, &p, REQUEST_FOR_BACKUPS))
		d->relief_due = mono_add_ms(loop_now(), RELIEF_MS);
}

/* Cancels the backups whose claims are in an operator's way. */
static void
yield_claims(const struct backupsched_io *io)
{
	const struct jobs *jobs = io->guard.jobs;

	for (size_t i = 0; i < jobs_count(jobs); i++)
		if (!job_over(jobs_at(jobs, i)) &&
		    purpose_must_yield(jobs_at(jobs, i), io->guard.model))
			work_cancel(io->work, jobs_at(jobs, i)->id);
}

/* --- Tests --- */

static uint32_t
own_id(const struct model *m, uint32_t cluster)
{
	const char *name = model_conf(m)->clusters[cluster].name;

	return restoretest_draw(hash_more(HASH_START, name, strlen(name)));
}

static size_t
count_lost(const struct model *m, uint32_t cluster)
{
	size_t n = 0;

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		n += model_host(m, i)->cluster == cluster &&
		    failover_is_due(model_host(m, i), m);
	return n;
}

/* The VMs whose first store has a backup of them under way. */
static struct nameindex
find_untestable(const struct backupsched_io *io)
{
	const struct model *m = io->guard.model;
	const struct confstore_list all = confstore_all(model_conf(m));
	struct nameindex found = { .buckets = NULL };

	for (size_t i = 0; i < all.n; i++) {
		struct nameindex users = users_of(io->guard.jobs,
		    REQUEST_FOR_BACKUPS, USE_ANY, all.v[i]);

		FOR_EACH_VM (vm, m)
			if (is_among(&users, vm) &&
			    str_same(backupstate_stores(m, vm).v[0], all.v[i]))
				nameindex_add(&found, vm->name, vm->cluster);
		nameindex_free(&users);
	}
	return found;
}

/* The one that has gone untested longest; or NULL. */
static const struct vm *
next_to_test(const struct backupsched_io *io)
{
	const struct model *m = io->guard.model;
	struct nameindex untestable = find_untestable(io);
	const struct vm *next = NULL;

	FOR_EACH_VM (vm, m)
		if (backup_test_is_due(vm, m) &&
		    (vm->defined || vm->ncopies > 0) &&
		    may_act(io, vm->cluster) &&
		    count_lost(m, vm->cluster) == 0 &&
		    (next == NULL ||
			notice_age_ms(m, NOTICE_BACKUP_TESTED, vm) >
			    notice_age_ms(m, NOTICE_BACKUP_TESTED, next)) &&
		    !is_among(&untestable, vm))
			next = vm;
	nameindex_free(&untestable);
	return next;
}

/* Returns whether there are any. Hosts may share them, so they take turns. */
static bool
remove_leftovers(const struct backupsched_io *io, bool volumes)
{
	const struct model *m = io->guard.model;
	struct plan p;

	begin_plan(&p, x_strdup("scheduled restore test: remove what is left"));
	for (uint32_t i = 0; p.n == 0 && i < model_nhosts(m); i++) {
		const struct host *h = model_host(m, i);

		if (may_act(io, h->cluster))
			restoretest_plan_end(&p, own_id(m, h->cluster), h,
			    volumes, m);
	}
	return apply(io, &p, REQUEST_FOR_TEST_CLEANUP);
}

static void
test(const struct backupsched_io *io, const struct vm *vm)
{
	const struct model *m = io->guard.model;
	struct restoretest t = { .id = own_id(m, vm->cluster),
		.host = MODEL_NONE };
	struct err err;
	const struct manifest *x = restore_manifest(m, vm->name, NULL, &err);
	struct plan p;

	begin_plan(&p, x_asprintf("scheduled restore test of %s", vm->name));
	if (x == NULL || restoretest_plan_backup(&p, &t, x, m, &err) != 0) {
		err_prefix(&err,
		    BACKUPSTATE_UNKNOWN "its restore test was skipped");
		note_failure(io, NOTICE_BACKUP_TESTED, vm, CONFSTORE_MAIN,
		    err.msg);
	}
	apply(io, &p, REQUEST_FOR_TEST);
}

static void
schedule_test(struct backupsched *d, const struct backupsched_io *io)
{
	const struct model *m = io->guard.model;
	bool listed = d->listing_test;
	const struct vm *vm;

	d->listing_test = false;
	d->test_due = mono_add_ms(loop_now(), TEST_MS);
	if (find_job(io->guard.jobs, FOR_TESTS) != NULL)
		return;
	if (remove_leftovers(io, listed)) {
		d->test_due =
		    mono_add_ms(loop_now(), (int64_t)TEST_MS << d->removals);
		d->removals += d->removals < DOUBLINGS;
	} else if ((vm = next_to_test(io)) != NULL && !listed) {
		d->listing_test = true;
		d->test_vm = vm->id;
		work_list_aside(io->work,
		    &(struct inventory_want){ WANT_POOLS | WANT_MANIFEST,
			model_conf(m)->clusters[vm->cluster].name, vm->name,
			.store = backupstate_stores(m, vm).v[0] });
	} else if (vm != NULL && vm->id == d->test_vm) {
		d->removals = 0;
		test(io, vm);
	}
}

static bool
hinders_maintenance(const struct host *h)
{
	return h->test != 0 && host_kept_empty(h);
}

void
backupsched_give_way(struct backupsched *d, const struct backupsched_io *io)
{
	const struct model *m = io->guard.model;
	const struct job *own = find_job(io->guard.jobs, REQUEST_FOR_TEST);
	size_t before = d->urgent_hosts;
	struct plan p;

	yield_claims(io);
	d->urgent_hosts = 0;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		d->urgent_hosts += failover_is_due(model_host(m, i), m) ||
		    hinders_maintenance(model_host(m, i));
	if (d->urgent_hosts <= before)
		return;
	if (own != NULL && count_lost(m, own->steps->plan.req.cluster) > 0)
		work_cancel(io->work, own->id);
	begin_plan(&p, x_strdup("end the restore tests that are in the way"));
	FOR_EACH_HOST (h, m)
		if (h->test != 0 && may_act(io, h->cluster) &&
		    (count_lost(m, h->cluster) > 0 || hinders_maintenance(h)))
			restoretest_plan_end(&p, h->test, h, false, m);
	apply(io, &p, 0);
}

/* The store may hang, so nothing but the test waits for its listing. */
void
backupsched_turn(struct backupsched *d, const struct backupsched_io *io)
{
	if (work_probing(io->work) > 0)
		return;
	relieve_pools(d, io);
	if (d->listing_backups || mono_reached(d->backups_due, loop_now()))
		schedule_backups(d, io);
	else if (d->listing_test ? work_take_aside(io->work) :
				   mono_reached(d->test_due, loop_now()))
		schedule_test(d, io);
}

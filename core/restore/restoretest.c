/* Plans of restore tests. Their last step removes all that they have made. */
#include "core/restore/restoretest.h"

#include <stdio.h>
#include <string.h>

#include "core/base/headroom.h"
#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/model/defdiff.h"
#include "core/model/restoretest_vm.h"
#include "core/model/room.h"
#include "core/model/vmcommand.h"
#include "core/planner/fleet_model.h"
#include "core/planner/outlook.h"
#include "core/pools/marks.h"
#include "core/pools/replicate.h"
#include "core/pools/vmdisk.h"
#include "core/restore/restore.h"
#include "core/storage/backup.h"
#include "core/xen/defread.h"

/* --- Memory --- */

/* Whether fewer VMs would restart at once after some host's failure. */
static bool
hinders_failover(const struct host *h, int64_t kb, const struct model *m)
{
	struct outlook *before, *after;
	bool hinders = false;
	struct fleet f;

	fleet_for_failover(&f, m, h->cluster);
	before = x_calloc(f.nhosts, sizeof *before);
	after = x_calloc(f.nhosts, sizeof *after);
	outlook_each(&f, before, true);
	for (uint32_t i = 0; i < f.nhosts; i++)
		if (f.hosts[i].id == h->id)
			f.hosts[i].mem_kb -= kb;
	outlook_each(&f, after, true);
	for (uint32_t i = 0; i < f.nhosts; i++)
		hinders |= after[i].restart < before[i].restart ||
		    after[i].first != before[i].first;
	x_free(before);
	x_free(after);
	fleet_free(&f);
	return hinders;
}

static int64_t
room_of(const struct host *h, const struct model *m)
{
	int64_t kb = 0;

	room_left_kb(&kb, m, h);
	return kb > 0 ? kb : 0;
}

static int
check_memory(const struct restoretest *t, const struct def *d,
    const struct model *m, struct err *err)
{
	const struct host *h = model_host(m, t->host);
	int64_t mem_kb = d->mem_kb > 0 ? d->mem_kb : 0;
	int64_t kb = room_needed_kb(d->type, mem_kb, mem_kb, d->vcpus_max);
	char needed[UNITS_TEXT], left[UNITS_TEXT];

	units_memory_pair(needed, mem_kb, left, room_of(h, m));
	if (room_of(h, m) < kb)
		return err_set(err, ERR_FAILED,
		    "the copy needs %s of memory, and %s has %s free", needed,
		    h->name, left);
	if (!t->force && hinders_failover(h, kb, m))
		return err_set(err, ERR_REFUSED,
		    "the copy would take %s of memory on %s, which a failover "
		    "needs; a manual test can use it with --force",
		    needed, h->name);
	return 0;
}

/* --- Both kinds --- */

/* It goes before the steps that the task has. */
static void
add_begin(struct task *t)
{
	struct task_step s = *task_step(t, TASK_PREPARE, TASKSTEP_TEST_BEGIN,
	    "prepare the test");

	memmove(t->steps + 1, t->steps, (t->n - 1) * sizeof s);
	t->steps[0] = s;
}

/* An address that the guest reports is safe to ask in the test's network. */
static int
add_boot(struct newvm *n, const struct restoretest *t, const char *original,
    const struct model *m, struct err *err)
{
	const struct vm *vm = vmdisk_existing(m, n->cluster, original);
	const struct conf_backup rule = confstore_vm_rule(model_conf(m),
	    n->cluster, original, CONFSTORE_MAIN);
	struct buf text,
	    *args = &task_step(&n->task, TASK_FINISH, TASKSTEP_BOOT,
		"boot %s in a network of its own, and check it", n->name)
			 ->args;

	if (restoretest_isolate(&n->text, args, t->id, err) != 0)
		return -1;
	buf_init(&text, BUF_UNLIMITED);
	def_redact(&text, n->text.p, n->text.len);
	STEP_PUT(args, .test.text = text.p,
	    .test.reported_ip = vm != NULL ? vmcommand_ip(vm) : NULL,
	    .test.seconds =
		t->seconds > 0 ? t->seconds : rule.test_wait_ms / 1000);
	if (n->pool != NULL &&
	    (n->pool->kind->keeps_marks || pool_has_files(n->pool)))
		STEP_PUT(args, .volume.fill_percent = HEADROOM_COPIES);
	STEP_PUT(&n->task.args, .subject = original);
	task_recovery(&n->task, TASK_THEN_CLEAN);
	buf_free(&text);
	return 0;
}

/* --- Of a backup --- */

/* Its test says nothing about the backup that a restore would choose. */
static bool
is_superseded(const struct manifest *x, const struct inventory *inv)
{
	bool passed_it = false;

	for (const struct backup *b = inv->backups;
	     b < inv->backups + inv->nbackups; b++) {
		if (b->cluster != x->cluster || strcmp(b->vm, x->vm) != 0 ||
		    strcmp(b->store, x->store) != 0)
			continue;
		if (passed_it)
			return true;
		passed_it = strcmp(b->id, x->id) == 0;
	}
	return false;
}

static int
restore_on(struct plan *p, const struct restoretest *t,
    const struct manifest *x, const struct model *m, struct err *err)
{
	char name[RESTORETEST_NAME], label[BACKUP_LABEL];
	struct newvm n = { .name = restoretest_name(name, t->id),
		.cluster = model_host(m, t->host)->cluster,
		.host = t->host,
		.pool_name = t->pool,
		.for_test = true };
	struct arena a = { NULL };
	struct def d;
	int rc = -1;

	def_read(&d, &a, x->definition, strlen(x->definition));
	if (restore_prepare(&n, x, p, m, err) == 0 &&
	    check_memory(t, &d, m, err) == 0)
		rc = add_boot(&n, t, x->vm, m, err);
	if (rc == 0) {
		add_begin(&n.task);
		if (!t->by_id || !is_superseded(x, inventory_of(m)))
			STEP_PUT(&n.task.args, .backup.records = "test");
		task_add(p, &n.task, "test backup %s of %s", x->id,
		    backup_label(label, BACKUP_SET(x), model_conf(m)));
	}
	newvm_free(&n);
	arena_free(&a);
	return rc;
}

/* The VM's own host has its kernel and its CD, so it comes first. */
int
restoretest_plan_backup(struct plan *p, struct restoretest *t,
    const struct manifest *x, const struct model *m, struct err *err)
{
	const struct vm *vm = vmdisk_existing(m, x->cluster, x->vm);
	size_t first = vm != NULL ? vm->host : 0, tried = 0;
	struct err other;

	if (t->host != MODEL_NONE)
		return restore_on(p, t, x, m, err);
	for (size_t i = 0; i < model_nhosts(m); i++) {
		const struct host *h =
		    model_host(m, (uint32_t)((first + i) % model_nhosts(m)));

		t->host = h->id;
		if (h->cluster == x->cluster && !host_kept_empty(h) &&
		    inventory_of(m)->host_error[h->id] == NULL &&
		    restore_on(p, t, x, m, tried++ == 0 ? err : &other) == 0)
			return 0;
	}
	return tried > 0 ? -1 :
			   err_set(err, ERR_UNREACHABLE,
			       "each host is unreachable or in maintenance");
}

/* --- Of a replica --- */

static const struct volume *
replica_of(const char *path, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char copy[DISK_PATH_MAX];

	marks_replica_path(copy, path, replicate_label(m, vm, host));
	if (pool_volume(m, host, copy) != NULL)
		return pool_volume(m, host, copy);
	for (size_t i = 0; i < inv->nvolumes; i++)
		if (inv->volumes[i].host == host &&
		    strcmp(inv->volumes[i].name, strrchr(copy, '/') + 1) == 0)
			return &inv->volumes[i];
	return NULL;
}

/* The step chooses the marks, since a round may replace them at any time. */
static int
add_clone(struct newvm *n, const struct obs_disk *d, const struct vm *vm,
    const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX], own[2 * DISK_PATH_MAX],
	    scratch[DISK_PATH_MAX];
	const struct volume *v = vmdisk_path(path, d, NULL) == 0 ?
	    replica_of(path, vm, n->host, m) :
	    NULL;

	if (v == NULL || (n->pool = pool_of_volume(m, v)) == NULL)
		return err_set(err, ERR_FAILED,
		    "%s lists no replica of disk %s",
		    model_host(m, n->host)->name, d->vdev);
	if (n->pool->free_kb < 0)
		return pool_check_space(n->pool, 0, err);
	if (pool_test_room_kb(n->pool) < 0)
		return err_set(err, ERR_FAILED,
		    "pool %s is too full for a test", n->pool->name);
	marks_disk_path(path, v);
	snprintf(own, sizeof own, "%s/%s-%d", n->pool->directory, n->name,
	    ++n->ndisks);
	volplan_scratch(scratch, &n->task, own);
	STEP_PUT(&n->task.args,
	    .test.clones = ONE_ITEM(path_pair, path, scratch));
	return newvm_retarget(n, d, scratch, d->format, err);
}

static int
clone_replica(struct plan *p, const struct restoretest *t, const struct def *d,
    const struct vm *vm, const struct model *m, struct err *err)
{
	char name[RESTORETEST_NAME];
	struct newvm n = { .name = restoretest_name(name, t->id),
		.cluster = vm->cluster,
		.host = t->host };
	int rc = check_memory(t, d, m, err);

	buf_init(&n.text, BUF_UNLIMITED);
	buf_puts(&n.text, d->text);
	task_init(&n.task, p, model_conf(m), n.host);
	n.task.vm = n.name;
	STEP_PUT(&n.task.args, .test.vm = n.name,
	    .cluster = n.task.conf->clusters[n.cluster].name, .vm = vm->name,
	    .backup.records = "replica-test");
	task_step(&n.task, TASK_PREPARE, TASKSTEP_TEST_BEGIN,
	    "clone the last complete round of %s", vm->name);
	for (size_t i = 0; rc == 0 && i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]))
			rc = add_clone(&n, &d->disks[i], vm, m, err);
	if (rc == 0 && (rc = add_boot(&n, t, vm->name, m, err)) == 0)
		task_add(p, &n.task, "test the replica of %s", vm->name);
	newvm_free(&n);
	return rc;
}

int
restoretest_plan_replica(struct plan *p, struct restoretest *t,
    const struct vm *vm, const struct model *m, struct err *err)
{
	const struct def *d;
	struct replica r;

	if (t->host != MODEL_NONE ? !replication_find(&r, m, vm, t->host) :
				    !replication_newest(&r, m, vm))
		return err_set(err, ERR_FAILED,
		    "%s has no usable replica%s; see xendeck replica list",
		    vm->name, t->host != MODEL_NONE ? " there" : "");
	t->host = r.host;
	d = r.record != NULL ? r.record->def : def_of_vm(m, vm, MODEL_NONE);
	if (d == NULL)
		return err_set(err, ERR_FAILED,
		    "the replica of %s has no definition", vm->name);
	return clone_replica(p, t, d, vm, m, err);
}

/* --- Without its job --- */

enum ending { DOMAIN_ONLY, WITH_VOLUMES, UNLESS_CLAIMED };

static void
add_end(struct plan *p, uint32_t id, const struct host *h, enum ending how,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	bool any = h->test == id;
	char name[RESTORETEST_NAME];
	struct task t;

	task_init(&t, p, model_conf(m), h->id);
	STEP_PUT(&t.args, .test.vm = restoretest_name(name, id));
	t.vm = how == UNLESS_CLAIMED ? name : NULL;
	for (size_t i = 0; how != DOMAIN_ONLY && i < inv->nvolumes; i++) {
		const struct volume *v = &inv->volumes[i];
		const struct pool *pool =
		    v->host == h->id && strstr(v->name, name) != NULL ?
		    pool_of_volume(m, v) :
		    NULL;

		if (pool != NULL && vmdisk_user(m, v, NULL) == NULL &&
		    pool_permit(&t, m, pool, POOL_ALTERS, NULL) == 0) {
			STEP_PUT(&t.args, .test.leftovers = ONE_TEXT(v->path));
			any = true;
		}
	}
	task_step(&t, TASK_FINISH, TASKSTEP_TEST_END, "remove %s", name);
	if (any && h->health == HOST_LIVE)
		task_add(p, &t, "end the restore test on %s", h->name);
	task_free(&t);
}

void
restoretest_plan_end(struct plan *p, uint32_t id, const struct host *h,
    bool volumes, const struct model *m)
{
	add_end(p, id, h, volumes ? WITH_VOLUMES : DOMAIN_ONLY, m);
}

/* An earlier step may be the recovery of the same test. */
void
restoretest_plan_repair(struct plan *p, const struct model *m)
{
	FOR_EACH_HOST (h, m) {
		const uint32_t first = (uint32_t)p->n;

		if (h->test != 0 &&
		    !model_conf(m)->clusters[h->cluster].read_only)
			add_end(p, h->test, h, UNLESS_CLAIMED, m);
		for (uint32_t i = 0; p->n > first && i < first; i++)
			plan_behind(p, first, i);
	}
}

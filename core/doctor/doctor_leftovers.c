/* Doctor's list of what takes space on the hosts but belongs to no VM. */
#include <string.h>

#include "core/base/quote.h"
#include "core/commands/unfinished.h"
#include "core/doctor/doctor.h"
#include "core/doctor/doctor_fix.h"
#include "core/model/backupstate.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/restoretest_vm.h"
#include "core/model/unread.h"
#include "core/pools/marks.h"
#include "core/pools/vmdisk.h"
#include "core/protect/space.h"
#include "core/storage/aside.h"
#include "core/storage/trash.h"

static struct remedy
purge(const char *label)
{
	return (struct remedy){ REMEDY_PURGE, .item = label };
}

static const char *
host_name(const struct doctor *d, uint32_t host)
{
	return model_host(d->m, host)->name;
}

static void
report_on_host(struct doctor *d, const struct volume *v, enum remedy_id id,
    const char *subject, const char *what)
{
	const struct remedy r = { id, .host = model_host(d->m, v->host),
		.item = subject };

	doctor_fix_add(d, TOPIC_LEFTOVERS, GRADE_HINT, r, subject,
	    "%s on %s is %s.", v->path, r.host->name, what);
}

static void
report_deleted(struct doctor *d, const char *vm)
{
	struct buf command = BUF_INIT(BUF_UNLIMITED);

	quote_argv(&command,
	    (const char *const[]){ "xendeck", "undelete", vm, NULL });
	doctor_fix_add(d, TOPIC_LEFTOVERS, GRADE_HINT, purge(vm), vm,
	    "%s is set aside. `%s` brings it back.", vm, command.p);
	buf_free(&command);
}

static void
report_former(struct doctor *d, const char *name, const struct vm *vm,
    const struct asidename *n)
{
	struct buf command = BUF_INIT(BUF_UNLIMITED);

	quote_argv(&command,
	    (const char *const[]){
		"xendeck", "rewind", vm->name, "--to", n->label, NULL });
	doctor_fix_add(d, TOPIC_LEFTOVERS, GRADE_HINT, purge(name), name,
	    "%s is set aside. It is %s before a %s, and `%s` goes back to it.",
	    name, vm->name,
	    aside_cause_name(n->cause == ASIDE_REPLICA ? ASIDE_DELETE :
							 n->cause),
	    command.p);
	buf_free(&command);
}

static void
check_set_aside(struct doctor *d, const struct volume *v)
{
	char label[DISK_PATH_MAX];
	const char *name = marks_is_kind(v->name, "deleted") ?
	    pool_aside_label(label, v) :
	    v->name;
	const struct vm *vm = aside_owner(v, d->m);
	const struct former *f = former_with_label(d->m, v->host, name);
	struct asidename n;

	if (space_may_be_last_good(v, d->m))
		return;
	if (f != NULL && asidename_is_deleted(&f->name) &&
	    vmdisk_existing(d->m, model_host(d->m, v->host)->cluster,
		f->def.name) == NULL)
		report_deleted(d, f->def.name);
	else if (vm != NULL && former_read_name(&n, d->m, v))
		report_former(d, name, vm, &n);
	else
		doctor_fix_add(d, TOPIC_LEFTOVERS, GRADE_HINT, purge(name),
		    name, "%s is set aside.", name);
}

static bool
is_recorded(const struct model *m, const struct volume *v, const char *label)
{
	const struct vm *vm = model_find_vm(m, model_host(m, v->host)->cluster,
	    &(struct uuid){ { 0 } }, label);
	const struct hostcopy *c =
	    vm != NULL ? copyindex_on(m, vm, v->host) : NULL;

	if (c != NULL && strcmp(c->r.label, label) == 0)
		return true;

	for (size_t at = 0; (c = copyindex_next(m, NULL, &at)) != NULL;)
		if (c->host == v->host && strcmp(c->r.label, label) == 0)
			return true;
	return false;
}

static bool
has_absent_host(const struct model *m, uint32_t cluster)
{
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == cluster &&
		    (model_host(m, i)->health != HOST_LIVE ||
			unread_check(m, i, NULL) != 0))
			return true;
	return false;
}

/* While a host is away, its VMs may be unknown. */
static void
check_replica(struct doctor *d, const struct volume *v)
{
	uint32_t cluster = model_host(d->m, v->host)->cluster;
	char label[DISK_PATH_MAX];
	const struct vm *vm =
	    vmdisk_existing(d->m, cluster, pool_aside_label(label, v));

	if (!has_absent_host(d->m, cluster) && !is_recorded(d->m, v, label) &&
	    (vm == NULL || current_holder(d->m, vm) == v->host))
		report_on_host(d, v, REMEDY_DELETE_REPLICA, label,
		    "the replica of a VM that no longer exists");
}

static void
check_base(struct doctor *d, const struct volume *mark)
{
	char path[DISK_PATH_MAX];
	const struct volume *disk = marks_disk_path(path, mark) ?
	    pool_disk_at(d->m, mark->host, path) :
	    NULL;
	const struct vm *vm =
	    disk != NULL ? vmdisk_user(d->m, disk, NULL) : NULL;

	if (vm != NULL && backupstate_rule(d->m, vm).every_ms == 0)
		report_on_host(d, mark, REMEDY_DELETE_VOLUME, mark->path,
		    "a snapshot that grows until the next backup, and none is "
		    "scheduled");
}

/* The disk may be there as a replica, or set aside. */
static void
check_mark(struct doctor *d, const struct volume *mark)
{
	const struct inventory *inv = inventory_of(d->m);
	const char *disk = marks_disk_name(mark->name);

	if (marks_is_kind(mark->name, MARKS_BACKUP))
		check_base(d, mark);
	FOR_EACH_KIN (v, inv, mark->host, disk) {
		const char *dots = strstr(v->name, "..");

		if (!marks_is_kept(v->name) &&
		    strcmp(dots != NULL ? dots + 2 : v->name, disk) == 0)
			return;
	}
	report_on_host(d, mark, REMEDY_DELETE_VOLUME, mark->path,
	    "a snapshot of a disk that no longer exists");
}

/* The scratch volumes of an open move may have the VM's data. */
static void
check_scratch(struct doctor *d, const struct volume *v)
{
	const struct pool *pool = pool_of_volume(d->m, v);
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next(d->m, NULL, &at)) != NULL;)
		if (c->r.arrival[0] != '\0')
			return;
	if (pool != NULL && pool_is_first(d->m, pool) &&
	    unfinished_check_path(d->m, v->path, NULL) == 0)
		report_on_host(d, v, REMEDY_DELETE_VOLUME, v->path,
		    "left by a broken job, unless that job is still running");
}

/* Without the test's domain, only its name speaks against the volume. So it is
 * set aside, and not destroyed. */
static void
check_test_disk(struct doctor *d, const struct volume *v)
{
	const struct pool *pool = pool_of_volume(d->m, v);
	bool has_domain = false;

	if (pool == NULL || !pool_is_first(d->m, pool) ||
	    vmdisk_user(d->m, v, NULL) != NULL)
		return;
	FOR_EACH_HOST (h, d->m)
		has_domain |= h->test == restoretest_id_of_disk(v->name);
	report_on_host(d, v,
	    has_domain ? REMEDY_REPAIR_VOLUMES : REMEDY_DELETE_VOLUME, v->path,
	    "left by a restore test, unless that test is still running");
}

static void
report_last_copy(struct doctor *d, const struct vm *vm,
    const struct hostcopy *c)
{
	const struct remedy r = { REMEDY_CHOOSE_LAST, vm,
		.host = model_host(d->m, c->host) };

	doctor_fix_add(d, TOPIC_LEFTOVERS, GRADE_PROBLEM, r, c->r.vm,
	    "No host defines %s, and its replica on %s may be its last copy.",
	    c->r.vm, r.host->name);
}

static void
check_record(struct doctor *d, const struct hostcopy *c)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm vm = copyindex_subject(name, d->m, c);

	findings_pass(&d->found, TOPIC_LEFTOVERS);
	if (trash_is_orphan(c, d->m) && trash_last_copy(&vm, d->m) != NULL)
		report_last_copy(d, &vm, trash_last_copy(&vm, d->m));
	else if (trash_is_orphan(c, d->m))
		doctor_fix_add(d, TOPIC_LEFTOVERS, GRADE_HINT, purge(name),
		    name, "%s keeps %s of %s, which no longer exists.",
		    host_name(d, c->host),
		    c->r.role == COPYRECORD_REPLICA ? "a replica" : "a record",
		    name);
	if (current_arrival(d->m, &vm) == c)
		doctor_fix_add(d, TOPIC_LEFTOVERS, GRADE_PROBLEM,
		    (struct remedy){ REMEDY_REPAIR, .vm = &vm }, name,
		    "The move of %s to %s did not finish.", name,
		    host_name(d, c->host));
}

/* Whether it names disks, and all of them are missing from that host's pools.
 */
static bool
lacks_disks(const struct model *m, const struct def *def, uint32_t host)
{
	char path[DISK_PATH_MAX];
	bool any = false;

	for (size_t i = 0; i < def->ndisks; i++) {
		if (!vmdisk_is_own(&def->disks[i]))
			continue;
		if (vmdisk_path(path, &def->disks[i], NULL) != 0 ||
		    !pool_has_directory(m, host, path) ||
		    vmdisk_volume(m, host, &def->disks[i], NULL) != NULL)
			return false;
		any = true;
	}
	return any;
}

/* A host that was away when the VM was deleted still defines it. */
static void
check_definitions(struct doctor *d, const struct vm *vm)
{
	if (vm->ncopies > 0 || !vm->defined ||
	    has_absent_host(d->m, vm->cluster) ||
	    current_newest(d->m, vm) != NULL)
		return;
	for (uint32_t i = 0; i < model_nhosts(d->m); i++) {
		const struct def *def = def_of_vm(d->m, vm, i);

		if (def != NULL && !lacks_disks(d->m, def, i))
			return;
	}
	doctor_fix_add(d, TOPIC_LEFTOVERS, GRADE_HINT,
	    (struct remedy){ REMEDY_DELETE, .vm = vm }, vm->name,
	    "%s is defined, but none of its disks exists.", vm->name);
}

void
doctor_leftovers(struct doctor *d)
{
	const struct inventory *inv = inventory_of(d->m);
	const struct hostcopy *c;

	if (inv->npools > 0)
		findings_pass(&d->found, TOPIC_LEFTOVERS);
	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++) {
		if (trash_holds(v))
			check_set_aside(d, v);
		else if (marks_is_kind(v->name, MARKS_REPLICA))
			check_replica(d, v);
		else if (marks_is_kept(v->name))
			check_mark(d, v);
		else if (marks_is_kind(v->name, "xdtmp"))
			check_scratch(d, v);
		else if (restoretest_id_of_disk(v->name) != 0)
			check_test_disk(d, v);
	}
	for (size_t at = 0; (c = copyindex_next(d->m, NULL, &at)) != NULL;)
		check_record(d, c);
	for (size_t i = 0; i < model_nvms(d->m); i++)
		check_definitions(d, model_vm_at(d->m, i));
}

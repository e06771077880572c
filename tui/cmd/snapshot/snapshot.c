/* snapshot, and its rollback and delete: for all writable disks of a VM. */
#include "tui/cmd/snapshot/snapshot.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/utc.h"
#include "core/model/asidename.h"
#include "core/model/defdiff.h"
#include "core/pools/dependants.h"
#include "core/pools/snapaway.h"
#include "core/pools/snaptime.h"
#include "core/pools/vmdisk.h"
#include "core/safety/controller_risk.h"
#include "core/storage/snapshot.h"
#include "core/storage/trash.h"
#include "tui/call/choices.h"
#include "tui/call/going_back.h"
#include "tui/cmd/snapshot/snapshot_size.h"

/* A VM's volumes, as its host sees them. */
struct disks {
	const struct vm *vm;
	uint32_t host;
	const struct volume *v[2 * OBS_DEVICES_MAX];
	size_t n;
	char plain[256]; /* its devices that have no snapshots; or "" */
};

/* Such as a whole disk. Returns whether it is one. */
static bool
note_plain_device(struct disks *d, const struct obs_disk *disk,
    const struct model *m)
{
	char path[DISK_PATH_MAX];
	size_t n = strlen(d->plain);

	if (!inventory_of(m)->known ||
	    inventory_of(m)->host_error[d->host] != NULL ||
	    vmdisk_device(path, m, d->host, disk, NULL) != 0 ||
	    !pooldriver_of(path)->groups ||
	    pool_has_directory(m, d->host, path))
		return false;
	if (!globs_match(d->plain, path))
		snprintf(d->plain + n, sizeof d->plain - n, "%s%.200s",
		    n > 0 ? " " : "", path);
	return true;
}

static int
add_disks(struct disks *d, const struct obs_disk *all, size_t n,
    const struct model *m, struct err *err)
{
	for (const struct obs_disk *disk = all; disk < all + n; disk++) {
		size_t i = 0;

		if (disk->target == NULL || disk->readonly ||
		    note_plain_device(d, disk, m))
			continue;
		if (d->n == sizeof d->v / sizeof d->v[0])
			return err_set(err, ERR_FAILED, "%s has too many disks",
			    d->vm->name);
		d->v[d->n] = vmdisk_volume(m, d->host, disk, err);
		if (d->v[d->n] == NULL)
			return -1;
		while (d->v[i] != d->v[d->n])
			i++;
		d->n += i == d->n;
	}
	return 0;
}

/* Those of its definition, and those that were attached since its start. vm is
 * NULL after an error. */
static int
find_disks(struct disks *d, const struct vm *vm, const struct model *m,
    struct err *err)
{
	char advice[VMDISK_ADVICE];
	const struct def *def;

	*d = (struct disks){ .vm = vm };
	if (vm == NULL ||
	    (def = vmdisk_definition(&d->host, vm, m, err)) == NULL)
		return -1;
	if (vm->ncopies > 0)
		d->host = vm->host;
	if (add_disks(d, def->disks, def->ndisks, m, err) != 0 ||
	    (vm->ncopies > 0 &&
		add_disks(d, vm->detail.disks, vm->detail.ndisks, m, err) != 0))
		return -1;
	if (d->n == 0 && d->plain[0] != '\0')
		return err_set(err, ERR_FAILED,
		    "%s is in no storage pool of %s%s", d->plain,
		    model_host(m, d->host)->name,
		    vmdisk_pool_advice(advice, d->plain));
	if (d->n == 0)
		return err_set(err, ERR_FAILED, "%s has no writable disk",
		    vm->name);
	return 0;
}

static int
read_call(struct disks *d, const struct verb_call *call, const struct model *m,
    struct err *err)
{
	if (pool_check_name(call->args.v[1], err) != 0)
		return -1;
	return find_disks(d, verb_call_find_vm(call->args.v[0], m, err), m,
	    err);
}

static void
begin(struct task *t, struct verb_result *out, const struct disks *d,
    const struct model *m)
{
	task_init(t, &out->plan, model_conf(m), d->host);
	t->vm = d->vm->ncopies == 0 ? d->vm->name : NULL;
}

static size_t
count_snapshots(const struct disks *d, const char *label, const struct model *m)
{
	size_t n = 0;

	for (size_t i = 0; i < d->n; i++)
		n += snapshot_find(m, d->v[i], label) != NULL;
	return n;
}

static int
check_label(const struct disks *d, const char *label, const struct model *m,
    struct err *err)
{
	if (count_snapshots(d, label, m) > 0)
		return 0;
	return snapshot_refuse_label(m, d->v, d->n, d->vm->name, label, err);
}

/* --if-needed may take only a snapshot as done that each disk can go back to.
 */
static void
doubt_existing(const struct disks *d, const char *label, const struct model *m,
    struct err *err)
{
	for (size_t i = 0; err != NULL && i < d->n; i++) {
		const struct volume *s = snapshot_find(m, d->v[i], label);

		if (err->reason == BECAUSE_MADE_BEFORE &&
		    (s == NULL || snapshot_has_overflowed(m, s))) {
			err_prefix(err,
			    "%s has no usable snapshot '%s', but the label is "
			    "taken",
			    d->v[i]->name, label);
			err_because(err, BECAUSE_UNNAMED);
		}
	}
}

/* Whether a snapshot would tie one of the disks to their host. */
static bool
has_shared_lvm(const struct disks *d, const struct model *m)
{
	for (size_t i = 0; i < d->n; i++) {
		const struct pool *p = pool_of_volume(m, d->v[i]);

		if (pool_has_fixed_snapshots(p) && pool_count_hosts(m, p) > 1)
			return true;
	}
	return false;
}

static int
plan_snapshot(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct disks d;
	struct task t;
	bool together;
	int rc;

	if (read_call(&d, call, m, err) != 0)
		return -1;
	if (d.plain[0] != '\0' && !verb_call_flag(call, "--partial"))
		return err_set(err, ERR_FAILED,
		    "--partial: %s is in no storage pool, so it has no "
		    "snapshots; --partial takes only the other disks",
		    d.plain);
	if (d.plain[0] != '\0')
		verb_warn(out, "The snapshot leaves out %s.", d.plain);
	if (has_shared_lvm(&d, m))
		verb_warn(out,
		    "Until you delete the snapshot, %s runs only on %s: it "
		    "cannot migrate or fail over.",
		    d.vm->name, model_host(m, d.host)->name);
	together = d.n > 1 && d.vm->ncopies > 0;
	if (together)
		verb_preview(out,
		    "%s may pause briefly, so that its disks are from one "
		    "instant.",
		    d.vm->name);
	begin(&t, out, &d, m);
	rc = verb_snapshot_size(out, &t, d.v, d.n,
	    call->one_of_many ? SNAPSIZE_ONE_OF_MANY : SNAPSIZE_NAMED, m, err);
	for (size_t i = 0; rc == 0 && i < d.n; i++) {
		rc = snapshot_take(&t, d.v[i], call->args.v[1], together, m,
		    err);
		verb_preview(out, "Snapshot %s", d.v[i]->name);
	}
	if (rc != 0)
		doubt_existing(&d, call->args.v[1], m, err);
	if (together) {
		STEP_PUT(&t.args, .vm = d.vm->name, .volume.is_new = true);
		snapshot_add_live(&t, d.vm);
	}
	task_add(&out->plan, &t, "snapshot %s as %s", d.vm->name,
	    call->args.v[1]);
	return rc;
}

/* The guest writes until it is off. If one snapshot overflows by then, no disk
 * may go back. */
static void
check_after_shutdown(struct task *t, const struct disks *d, const char *label,
    const struct model *m)
{
	for (size_t i = 0; i < d->n; i++) {
		const struct volume *s = snapshot_find(m, d->v[i], label);
		struct task_step *check;

		if (s == NULL || !snapshot_can_overflow(m, s))
			continue;
		check = task_step(t, TASK_PREPARE, TASKSTEP_SNAPSHOT_CHECK,
		    "check that %s is still valid", s->name);
		STEP_PUT(&check->args, .vm = d->vm->name,
		    .volume.snapshot = s->path,
		    .snap.disks = ONE_ITEM(path_pair, d->v[i]->path, s->path));
	}
}

/* For a disk that lacks the snapshot: -1 if it had it, and was parted from it.
 */
static int
check_not_parted(const struct disks *d, const struct volume *v,
    const char *label, const struct model *m, struct err *err)
{
	struct asidename aside;

	if (snapaway_find(m, v, label) != NULL)
		return snapshot_refuse_label(m, &v, 1, v->name, label, err);
	FOR_EACH_KIN (old, inventory_of(m), v->host, v->name)
		if (asidename_read(&aside, old->name) &&
		    !asidename_is_deleted(&aside) &&
		    snapshot_find(m, old, label) != NULL)
			return err_set(err, ERR_REFUSED,
			    "the snapshot '%s' of %s is set aside, so only "
			    "some disks would go back; volume rollback does "
			    "that. To get it back, run: xendeck rewind %s --to "
			    "%s",
			    label, v->name, d->vm->name, aside.label);
	return 0;
}

/* A disk without the snapshot was added later, or was rolled back by a job that
 * failed at the next disk. */
static int
roll_back(struct verb_result *out, struct task *t, const struct disks *d,
    const char *label, const struct model *m, struct err *err)
{
	for (size_t i = 0; i < d->n; i++) {
		const struct volume *v = d->v[i];
		const struct volume *s = snapshot_find(m, v, label);
		const struct vm *other = vmdisk_user(m, v, d->vm);
		char cost[SNAPSHOT_COST];

		if (s == NULL) {
			if (check_not_parted(d, v, label, m, err) != 0)
				return -1;
			verb_warn(out,
			    "%s has no such snapshot and stays as it is.",
			    v->name);
			continue;
		}
		if (other != NULL)
			return err_set(err, ERR_REFUSED, "%s uses %s too",
			    other->name, v->path);
		if (snapshot_roll_back(t, v, s, m, err) != 0)
			return -1;
		verb_warn(out, "%s: %s", v->name,
		    snapshot_rollback_cost(cost, m, v, s));
	}
	if (d->plain[0] != '\0')
		verb_warn(out, "The rollback leaves out %s.", d->plain);
	return 0;
}

/* Only a snapshot of all its disks is a point of the VM. The advice of a surge
 * relies on that. */
static void
put_point(struct task *t, const struct disks *d, const char *label,
    const struct model *m)
{
	const struct volume *s = NULL;
	char time[UTC_TEXT];

	for (size_t i = 0; i < d->n; i++)
		if ((s = snapshot_find(m, d->v[i], label)) == NULL)
			return;
	if (s != NULL)
		STEP_PUT(&t->args,
		    .rewinds_to = utc_text(time, snaptime_ms(m, s)));
}

static void
warn_how_far(struct verb_result *out, const struct disks *d, const char *label,
    const struct model *m)
{
	struct going_back g = { d->vm->name, "snapshot", label, .ms = -1 };
	char loss[SNAPSHOT_COST];

	for (size_t i = 0; i < d->n; i++) {
		const struct volume *s = snapshot_find(m, d->v[i], label);

		if (s != NULL && snaptime_ms(m, s) > g.ms)
			g.ms = snaptime_ms(m, s);
		if (s != NULL && g.loss == NULL)
			g.loss = snapshot_rollback_loss(loss, m, d->v[i], s);
	}
	going_back_warn(out, &g, m);
}

int
verb_rollback_plan(struct verb_result *out, const struct verb_rollback *r,
    const struct model *m, struct err *err)
{
	struct disks d;
	struct downtime down;
	struct task t;
	int rc;

	if (pool_check_name(r->label, err) != 0 ||
	    find_disks(&d, r->vm, m, err) != 0 ||
	    check_label(&d, r->label, m, err) != 0)
		return -1;
	warn_how_far(out, &d, r->label, m);
	if (verb_stop_checked(&down, out, r->may_stop, d.vm, m, err) != 0)
		return -1;
	snprintf(out->word, sizeof out->word, "%s", d.vm->name);
	begin(&t, out, &d, m);
	t.vm = d.vm->name;
	put_point(&t, &d, r->label, m);
	if (d.vm->ncopies > 0 && d.n > 1)
		check_after_shutdown(&t, &d, r->label, m);
	rc = roll_back(out, &t, &d, r->label, m, err);
	controller_risk_declare(&t.risks, controller_of(m, d.vm, d.host),
	    d.vm->name);
	task_add(&out->plan, &t, "roll back %s to %s", d.vm->name, r->label);
	return rc != 0 ? rc : verb_restart(&down, out, m, err);
}

static int
plan_rollback(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct verb_rollback r = { verb_call_find_vm(call->args.v[0], m,
					     err),
		call->args.v[1], verb_call_flag(call, "--stop") };

	return r.vm != NULL ? verb_rollback_plan(out, &r, m, err) : -1;
}

static int
plan_delete(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct buf listed = BUF_INIT(TASK_MAX);
	struct disks d;
	struct task t;
	int rc = 0;

	if (read_call(&d, call, m, err) != 0)
		return -1;
	task_init(&t, &out->plan, model_conf(m), d.host);
	for (size_t i = 0; rc == 0 && i < d.n; i++) {
		const struct volume *s =
		    snapshot_find(m, d.v[i], call->args.v[1]);

		if (s == NULL)
			s = snapaway_find(m, d.v[i], call->args.v[1]);
		if (s != NULL &&
		    (dependants_check_unused(m, s, err) != 0 ||
			pool_permit(&t, m, pool_of_snapshots(m, d.v[i]),
			    POOL_ALTERS, err) != 0 ||
			trash_remove(&t, &listed, s, m, err) != 0))
			rc = -1;
	}
	if (rc == 0 && t.n == 0)
		rc = check_label(&d, call->args.v[1], m, err);
	verb_warn(out, "This destroys permanently:%s",
	    listed.len > 0 ? listed.p : "");
	snprintf(out->word, sizeof out->word, "%s", call->args.v[1]);
	buf_free(&listed);
	task_add(&out->plan, &t, "delete snapshot %s of %s", call->args.v[1],
	    d.vm->name);
	return rc;
}

static void
offer_new_label(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct disks d;

	if (call->args.n > 0 &&
	    find_disks(&d, verb_call_find_vm(call->args.v[0], m, NULL), m,
		NULL) == 0)
		offer_free_label(out, d.v, d.n, m);
}

static void
offer_labels(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	char label[DISK_PATH_MAX];
	struct disks d;

	if (call->args.n == 0 ||
	    find_disks(&d, verb_call_find_vm(call->args.v[0], m, NULL), m,
		NULL) != 0)
		return;
	for (size_t i = 0; i < d.n; i++)
		for (const struct volume *s = NULL;
		     (s = dependants_next_snapshot(m, d.v[i], s)) != NULL;) {
			pool_aside_label(label, s);
			field_choice(out, label, "%zu of %zu disks",
			    count_snapshots(&d, label, m), d.n);
		}
	for (size_t i = 0; i < d.n; i++)
		for (const struct volume *s = NULL;
		     (s = snapaway_next(m, d.v[i], s)) != NULL;)
			field_choice(out, pool_aside_label(label, s),
			    "stayed on %s", model_host(m, s->host)->name);
	if (out->n == 1)
		field_initial(out, "%s", out->choices[0].value);
}

static const struct verb_field new_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Label", .help = "a name for the snapshot",
	    .offer = offer_new_label },
	{ "Partial", "--partial", .flags = FIELD_MORE },
	{ .label = NULL },
};

static const struct verb_field old_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Snapshot", .help = "one of the VM's snapshots",
	    .offer = offer_labels },
	{ .label = NULL },
};

static void
offer_stop(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	for (size_t i = 0; i < verb_call_leading(call); i++) {
		const struct vm *vm =
		    verb_call_find_vm(call->args.v[i], m, NULL);

		if (vm != NULL && vm->ncopies > 0)
			field_initial(out, "yes");
	}
}

static const struct verb_field rollback_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Snapshot", .help = "one of the VM's snapshots",
	    .offer = offer_labels },
	{ "Stop the VM", "--stop", .offer = offer_stop },
	{ .label = NULL },
};

const struct verb verb_snapshot = {
	.name = "snapshot create",
	.also = ALSO("snapshot", "snapshot take", "vm snapshot"),
	.title = "Take a snapshot",
	.operands = { OPERAND_VMS, { "LABEL", .alias = "--label --name" } },
	.options = OPTIONS({ "--partial",
	    .help = "leave out devices in no pool, such as a whole disk" }),
	.help = "take a snapshot of all disks of a VM",
	.details = "The VM may be running. "
		   "Its memory and its definition are "
		   "not saved. On thin LVM and ZFS, the snapshot stays on "
		   "its host when the VM moves, and is usable when the VM is "
		   "back. On thick LVM and for local files, it keeps the VM "
		   "on its host. The files of a running VM need reflinks. "
		   "A mirror's snapshot is on one host, and usable from both. "
		   "A thick DRBD pool has no snapshots.",
	.callings = "snapshot, commit",
	.examples = "snapshot create web4 before-upgrade",
	.plan = plan_snapshot,
	.each_vm = true,
	.changes_vm = true,
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = offer_fits_defined,
	.fields = &(const struct verb_form){ "Take a snapshot",
	    .fields = new_fields },
	.done_if = BECAUSE_MADE_BEFORE,
};

const struct verb verb_snapshot_rollback = {
	.name = "snapshot rollback",
	.also = ALSO("vm rollback"),
	.title = "Roll back to a snapshot",
	.operands = { OPERAND_VMS,
	    { "LABEL", .type = IS_SNAPSHOT, .alias = "--label --name" } },
	.options = OPTIONS(OPTION_STOP, OPTION_OVERWRITE, OPTION_CONTROLLER),
	.help = "return a VM's disks to a snapshot",
	.details = "The present disks are kept until you purge them, and "
		   "rewind VM --undo brings them back. Thick LVM needs the "
		   "space for a copy. Without it, and on iSCSI, the rollback "
		   "needs --overwrite. On thin LVM and mirrors, all snapshots "
		   "stay. Elsewhere, the snapshot is used up.",
	.callings = "rollback, revert",
	.examples = "snapshot rollback test-mail before-upgrade",
	.plan = plan_rollback,
	.each_vm = true,
	.changes_vm = true,
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = offer_fits_defined,
	.fields =
	    &(const struct verb_form){ "Roll back", .fields = rollback_fields },
};

const struct verb verb_snapshot_delete = {
	.name = "snapshot delete",
	.title = "Delete a snapshot",
	.operands = { OPERAND_VMS,
	    { "LABEL", .type = IS_SNAPSHOT, .alias = "--label --name" } },
	.help = "delete a snapshot of a VM",
	.examples = "snapshot delete test-mail before-upgrade",
	.plan = plan_delete,
	.each_vm = true,
	.promises = RISK_BIT(RISK_LOSS),
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = offer_fits_defined,
	.fields = &(const struct verb_form){ "Delete a snapshot",
	    .fields = old_fields },
	.done_if = BECAUSE_ABSENT,
};

/* backup restore, and the commands that export from a backup: extract and key.
 */
#include "tui/cmd/backup/restore.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/comeback.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/hostbound.h"
#include "core/model/lost.h"
#include "core/pools/copies.h"
#include "core/pools/dependants.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/protect/remedy.h"
#include "core/restore/boot_files.h"
#include "core/restore/restore.h"
#include "core/restore/saved_rule.h"
#include "core/restore/wayback.h"
#include "core/safety/controller_risk.h"
#include "core/storage/backup_repair.h"
#include "tui/call/going_back.h"
#include "tui/call/option_link.h"
#include "tui/cmd/backup/backup_entry.h"
#include "tui/cmd/backup/list.h"
#include "tui/cmd/backup/lost_vm_options.h"
#include "tui/cmd/vm/create_check.h"
#include "tui/cmd/vm/rewind.h"
#include "tui/session/settings_step.h"

int
verb_restore_read(struct verb_restore *r, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	*r = (struct verb_restore){ .vm = verb_call_stored_vm(call, 0),
		.backup = verb_call_option(call, "--backup"),
		.as = verb_call_option(call, "--as"),
		.vdev = verb_call_option(call, "--disk"),
		.cluster = verb_call_option(call, "--cluster"),
		.host = verb_call_option(call, "--on"),
		.pool = verb_call_option(call, "--pool"),
		.may_stop = verb_call_flag(call, "--stop"),
		.overwrites = verb_call_flag(call, "--overwrite"),
		.is_full = verb_call_flag(call, "--full"),
		.salvages = verb_call_flag(call, "--salvage"),
		.is_isolated = verb_call_flag(call, "--isolated"),
		.seed = call->seed };
	return verb_revive_read(&r->revive, call, m, err);
}

static const struct manifest *
read_restore(struct verb_result *out, struct newvm *n,
    const struct verb_restore *r, const struct model *m, struct err *err)
{
	const struct manifest *x = restore_manifest(m, r->vm, r->backup, err);

	if (x == NULL)
		return NULL;
	verb_backup_warn(out, m);
	*n = (struct newvm){ .name = x->vm,
		.cluster = x->cluster,
		.pool_name = r->pool,
		.salvages = r->salvages,
		.is_isolated = r->is_isolated,
		.seed = r->seed };
	n->follows_changes = !n->salvages && !r->is_full;
	if (n->salvages)
		verb_warn(out,
		    "What backup %s has lost reads as zeros. The job lists "
		    "those gaps.",
		    x->id);
	return verb_place(&n->cluster, &n->host, r->cluster, r->host, m, err) ==
		0 ?
	    x :
	    NULL;
}

static int
add_restore(struct verb_result *out, const struct vm *vm,
    const struct verb_restore *r, const struct model *m, struct err *err)
{
	struct buf destroyed = BUF_INIT(TASK_MAX);
	const struct restore_over how = { vm, r->vdev,
		r->overwrites ? &destroyed : NULL, .is_whole = r->is_full };
	int rc;

	rc = restore_over(&out->plan, &how, m, err);
	if (destroyed.len > 0)
		verb_warn(out,
		    "Once the backup is verified, this destroys "
		    "permanently:%s\n"
		    "If the restore fails after that, %s is unusable until "
		    "you repeat it.",
		    destroyed.p, vm->name);
	buf_free(&destroyed);
	return rc;
}

static void
warn_unstarted(struct verb_result *out, const char *vm,
    const struct err *obstacle)
{
	char *text = restore_explain_unstarted(vm, obstacle);

	verb_warn(out, "%s", text);
	out->incomplete = true;
	x_free(text);
}

/* A VM that runs has something to lose, so the operator decides. */
static int
check_restart(const struct vm *vm, const struct verb_restore *r,
    const struct model *m, struct err *err)
{
	struct err why;

	if (vm->ncopies != 1 || !r->may_stop ||
	    comeback_check(m, vm, vm->host, COMEBACK_AS_IT_RAN, &why) == 0)
		return 0;
	return err_set(err, why.kind,
	    "%s. To restore it all the same, first run: xendeck stop %s",
	    why.msg, vm->name);
}

/* Whether the VM has a volume: as that disk, or for NULL as any. */
static bool
has_volume(const struct vm *vm, const char *vdev, const struct model *m)
{
	uint32_t host;
	const struct def *d = vmdisk_any_definition(&host, vm, m, NULL);

	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if ((vdev == NULL || str_same(d->disks[i].vdev, vdev)) &&
		    vmdisk_is_own(&d->disks[i]) &&
		    vmdisk_volume(m, host, &d->disks[i], NULL) != NULL)
			return true;
	return false;
}

static void
warn_how_far(struct verb_result *out, const struct vm *vm,
    const struct verb_restore *r, const struct model *m)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	char source[BACKUP_LABEL];
	struct going_back g = { vm->name, "backup", restore_label(source, x, m),
		backup_id_ms(x->id), .vdev = r->vdev };

	if (r->overwrites)
		g.loss = "--overwrite destroys the present disks";
	else if (!has_volume(vm, g.vdev, m))
		g.loss = "there is no present disk to keep";
	going_back_warn(out, &g, m);
}

static bool
is_saved(const struct manifest *x, const char *vdev)
{
	for (size_t i = 0; i < x->ndisks; i++)
		if (str_same(x->disks[i].vdev, vdev))
			return true;
	return false;
}

static bool
has_disk(const struct def *d, const char *vdev)
{
	for (size_t i = 0; i < d->ndisks; i++)
		if (str_same(d->disks[i].vdev, vdev) &&
		    d->disks[i].target != NULL)
			return true;
	return false;
}

static bool
has_snapshot(const struct volume *v, const struct model *m)
{
	for (const struct volume *s = NULL;
	     (s = dependants_next_snapshot(m, v, s)) != NULL;)
		if (!snapaway_is(m, s))
			return true;
	return false;
}

/* Names the disks that do not go back, and the fate of the others' snapshots.
 */
static void
warn_of_disks(struct verb_result *out, const struct vm *vm,
    const struct verb_restore *r, const struct model *m)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	const char *only = r->vdev;
	uint32_t host;
	const struct def *def = vmdisk_definition(&host, vm, m, NULL);
	bool moves_snapshots = false;

	for (size_t i = 0; def != NULL && i < def->ndisks; i++) {
		const struct obs_disk *d = &def->disks[i];
		const struct volume *v = vmdisk_is_own(d) && !d->readonly ?
		    vmdisk_volume(m, host, d, NULL) :
		    NULL;

		if (v == NULL || (only != NULL && !str_same(only, d->vdev)))
			continue;
		if (is_saved(x, d->vdev))
			moves_snapshots |= has_snapshot(v, m);
		else
			verb_warn(out,
			    "%s is not part of backup %s, and stays as it is.",
			    d->vdev, x->id);
	}
	for (size_t i = 0; def != NULL && only == NULL && i < x->ndisks; i++)
		if (!has_disk(def, x->disks[i].vdev))
			verb_warn(out,
			    "%s no longer has the disk %s, so that is not "
			    "restored.",
			    vm->name, x->disks[i].vdev);
	if (moves_snapshots && !r->overwrites)
		verb_warn(out,
		    "Its snapshots stay with the present disks: an undo "
		    "brings them back, and a purge destroys them.");
}

static int
plan_over(struct verb_result *out, const struct vm *vm,
    const struct verb_restore *r, const struct model *m, struct err *err)
{
	const struct revive *how = &r->revive;
	bool mends = r->vdev == NULL &&
	    restore_boot_mends(vm, &inventory_of(m)->manifest, m);
	const struct def *d;
	struct downtime down;
	struct err obstacle;
	uint32_t host;

	if (!mends && check_restart(vm, r, m, err) != 0)
		return -1;
	warn_how_far(out, vm, r, m);
	warn_of_disks(out, vm, r, m);
	snprintf(out->word, sizeof out->word, "%s", vm->name);
	if ((mends ? verb_stop : verb_stop_checked)(&down, out, r->may_stop, vm,
		m, err) != 0 ||
	    add_restore(out, vm, r, m, err) != 0)
		return -1;
	if (!how->start || vm->ncopies > 0)
		return verb_restart(&down, out, m, err);
	if ((d = vmdisk_definition(&host, vm, m, err)) == NULL)
		return -1;
	if (hostbound_check(m, d, host, &obstacle) == 0)
		return revive_start(&out->plan, how, d, host, m, err);
	warn_unstarted(out, vm->name, &obstacle);
	return 0;
}

static int
check_over(const struct vm *vm, const struct newvm *n, const struct revive *how,
    const struct model *m, struct err *err)
{
	const struct host *h = model_host(m, vm->host);

	if (vm->ncopies > 0 && h->health != HOST_LIVE)
		return remedy_refuse(err, remedy_for_unproven(m, h), m,
		    "%s is on %s, which is unreachable; if it is down,",
		    vm->name, h->name);
	if (n->host != MODEL_NONE || n->pool_name != NULL)
		return err_set(err, ERR_USAGE,
		    "%s exists; to restore it elsewhere, delete it first or "
		    "use --as",
		    vm->name);
	if (how->without_missing)
		return err_set(err, ERR_USAGE,
		    "%s exists; remove its devices with xendeck set", vm->name);
	return 0;
}

int
verb_restore_save_marks(struct verb_result *out, const struct buf *changes,
    const struct model *m, struct err *err)
{
	if (changes->len == 0 ||
	    settings_step_lead(&out->plan, changes->p,
		out->plan.steps[0].req.host, m, err) == 0)
		return 0;
	return err_prefix(err, "a domain controller needs its rule");
}

static int
keep_mark(struct verb_result *out, const struct newvm *n,
    const struct manifest *x, const struct model *m, struct err *err)
{
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (!n->is_isolated)
		saved_rule_put_controller(&changes, x, n->cluster, n->name, m);
	rc = verb_restore_save_marks(out, &changes, m, err);
	buf_free(&changes);
	return rc;
}

static int
plan_new(struct verb_result *out, struct newvm *n, const struct manifest *x,
    const struct revive *how, const struct model *m, struct err *err)
{
	char source[BACKUP_LABEL];
	struct err obstacle;
	bool starts;

	out->plan.title = x_asprintf("restore %s from backup %s", n->name,
	    restore_label(source, x, m));
	if (x->rules[0] != '\0' &&
	    conf_find_vm(model_conf(m), n->cluster, n->name) == NULL)
		verb_warn(out, "No rule matches %s. Its rule was: %s", n->name,
		    x->rules);
	verb_create_warn_name(out, n, m);
	if (restore_new(&out->plan, n, x, how, &obstacle, m, err) != 0 ||
	    keep_mark(out, n, x, m, err) != 0)
		return -1;
	if (n->told.len > 0)
		verb_warn(out, "%s", n->told.p);
	starts = how->start && obstacle.msg[0] == '\0';
	if (how->start && !starts)
		warn_unstarted(out, n->name, &obstacle);
	out->harmless = !how->start;
	if (n->lost != NULL) {
		verb_revive_warn(out, n->lost, m);
		out->harmless &= !model_vm_stale(m, n->lost);
		if (lost_replica(m, n->lost) != NULL) {
			verb_warn(out,
			    "The next round replaces its replica, which is "
			    "older or rejected.");
			out->harmless = false;
		}
	}
	verb_preview(out,
	    "Restore backup %s as %s on %s, in pool %s. It is %s started.",
	    source, n->name, model_host(m, n->host)->name, n->pool->name,
	    starts ? "then" : "not");
	return 0;
}

/* Names an open surge, and the newer disks that a named backup passes over. */
static void
compare_points(struct verb_result *out, const struct manifest *x,
    const struct verb_restore *r, const struct model *m)
{
	const struct timeline_point *p;
	struct timeline_choice c;
	struct timeline t;

	timeline_read(&t, m, x->cluster, x->vm);
	if ((p = timeline_named(&t, x->id)) != NULL)
		going_back_name_surge(out, &t, p, m);
	if (p != NULL && r->backup != NULL &&
	    wayback_newest(&c, &t, false, m, NULL) == 0 && c.point != NULL &&
	    c.point->aside != NULL)
		going_back_name_skipped(out, &t,
		    &(struct timeline_choice){ p, .skipped = c.point }, m);
	timeline_free(&t);
}

int
verb_restore_plan(struct verb_result *out, const struct verb_restore *r,
    const struct model *m, struct err *err)
{
	const char *as = r->as;
	struct newvm n;
	const struct manifest *x = read_restore(out, &n, r, m, err);
	const struct vm *vm;
	int rc;

	if (x == NULL)
		return -1;
	if (n.salvages && (as == NULL || str_same(as, x->vm)))
		return err_set(err, ERR_USAGE,
		    "--salvage restores only a copy; add --as with another "
		    "name");
	compare_points(out, x, r, m);
	if (!n.is_isolated)
		controller_risk_declare(&out->plan.risks,
		    saved_rule_controller(x, n.cluster, m), x->vm);
	vm = as == NULL ? vmdisk_existing(m, n.cluster, x->vm) : NULL;
	if (vm != NULL && !lost_is(m, vm)) {
		if (check_over(vm, &n, &r->revive, m, err) != 0)
			return -1;
		return plan_over(out, vm, r, m, err);
	}
	if (r->vdev != NULL)
		return err_set(err, ERR_USAGE,
		    "--disk restores into the existing VM");
	if (as != NULL && r->overwrites)
		return err_set(err, ERR_USAGE,
		    "--overwrite restores into the existing VM; leave out "
		    "--as");
	if (as == NULL && strstr(x->vm, "..") != NULL)
		return err_set(err, ERR_USAGE,
		    "another VM has its name; add --as NAME");
	if (as == NULL && r->backup == NULL &&
	    restore_check_newest(x, m, err) != 0)
		return -1;
	n.name = as != NULL ? as : x->vm;
	rc = plan_new(out, &n, x, &r->revive, m, err);
	newvm_free(&n);
	return rc;
}

static int
plan_backup(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct verb_restore r;

	if (verb_restore_read(&r, call, m, err) != 0)
		return -1;
	return verb_restore_plan(out, &r, m, err);
}

/* The options that only a backup can follow must not choose an older state. */
static int
take_set_aside(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	for (size_t i = 0; i < call->options.n; i += 2)
		if (globs_match("--disk --full --on --overwrite --pool "
				"--salvage --store --without-missing",
			call->options.v[i]))
			return err_set(err, ERR_REFUSED,
			    "%s needs a backup, but the newest point of %s is "
			    "%s. Name a backup with --backup, or run: xendeck "
			    "rewind %s --to %s",
			    call->options.v[i], t->name, p->name, t->name,
			    p->name);
	return verb_rewind_go(out, t, p, call, m, err);
}

/* The listing has read the manifest of the newest usable backup. */
static int
plan_newest(struct verb_result *out, const struct timeline *t,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	struct timeline_choice c;

	if (wayback_newest(&c, t, verb_call_option(call, "--as") != NULL, m,
		err) != 0)
		return -1;
	going_back_name_skipped(out, t, &c, m);
	if (c.point != NULL && c.point->kind != TIMELINE_BACKUP)
		return take_set_aside(out, t, c.point, call, m, err);
	return plan_backup(out, call, m, err);
}

static int
plan_restore(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct timeline t = { .v = NULL };
	int rc;

	if (verb_call_option(call, "--backup") == NULL &&
	    verb_rewind_read(&t, call, m, NULL) == 0)
		rc = plan_newest(out, &t, call, m, err);
	else
		rc = plan_backup(out, call, m, err);
	timeline_free(&t);
	return rc;
}

static int
plan_export(struct verb_result *out, enum taskstep_id step,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const char *file = verb_call_option(call, "--to"),
		   *vdev = verb_call_option(call, "--disk");
	const struct manifest_disk *disk;
	const struct manifest *x;
	struct verb_restore r;
	struct newvm n;
	struct task t;

	if (verb_restore_read(&r, call, m, err) != 0 ||
	    (x = read_restore(out, &n, &r, m, err)) == NULL)
		return -1;
	if (file == NULL)
		return err_set(err, ERR_USAGE, "expected --to FILE");
	if (step == TASKSTEP_EXTRACT &&
	    verb_backup_check_newest(call, m, err) != 0)
		return -1;
	for (disk = x->disks; vdev != NULL && strcmp(disk->vdev, vdev) != 0;)
		if (++disk == x->disks + x->ndisks)
			return err_set(err, ERR_FAILED,
			    "the backup has no disk %s", vdev);
	backup_task(&t, &out->plan, BACKUP_SET(x), model_conf(m));
	if (step == TASKSTEP_EXTRACT && disk->encrypted)
		risks_add(&t.risks, RISK_PLAINTEXT,
		    "%s of %s would lose its encryption in the image",
		    disk->vdev, x->vm);
	STEP_PUT(&t.args, .backup.id = x->id, .backup.vdev = disk->vdev,
	    .backup.bytes = disk->bytes, .backup.sum = disk->sum, .file = file);
	task_step(&t, TASK_FINISH, step, "write %s", file);
	if (n.salvages)
		backup_repair_list_gaps(&t, disk->vdev, disk->bytes);
	if (step == TASKSTEP_EXTRACT) {
		char *part = x_asprintf("%s.%08" PRIx32, file, t.token);

		STEP_PUT(task_recovery(&t, TASK_THEN_CLEAN), .part = part);
		x_free(part);
	}
	task_add(&out->plan, &t, "write %s", file);
	out->harmless = true;
	return 0;
}

static int
plan_extract(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_export(out, TASKSTEP_EXTRACT, call, m, err);
}

static int
plan_key(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	return plan_export(out, TASKSTEP_KEY, call, m, err);
}

#define WHICH                                                                  \
	{ "--backup", "ID", IS_POINT,                                          \
		.help =                                                        \
		    "or a day or time; by default the newest undamaged one" }, \
	    OPTION_BACKUP_CLUSTER, OPTION_STORE
#define WHERE                                                                  \
	{ "--on", "HOST", IS_HOST, .help = "restore on this host" },           \
	{                                                                      \
		"--pool", "NAME", IS_POOL, .help = "restore into this pool"    \
	}
#define SALVAGE                                                                \
	{                                                                      \
		"--salvage",                                                   \
		    .help = "accept a damaged backup, and list its gaps"       \
	}

static const struct verb_option restoring[] = {
	{ "--as", "NAME", .help = "as another VM, with a new UUID and MAC" },
	{ "--disk", "VDEV", .help = "only this disk, such as xvda" },
	OPTION_STOP,
	{ "--overwrite",
	    .help =
		"verify the backup, then destroy the present disks for space" },
	{ "--full",
	    .help = "read all data from the store, not only what differs" },
	SALVAGE,
	WHICH,
	WHERE,
	OPTION_NO_ENCRYPT,
	OPTION_SHARED_LINK,
	OPTION_START,
	OPTION_KEEP_IDENTITY,
	OPTION_WITHOUT_MISSING,
	OPTION_HOST_DOWN,
	OPTION_CONTROLLER,
	OPTION_SECOND_COPY,
	{ .name = NULL },
};
#define TO_NEW_FILE                                                            \
	{                                                                      \
		"--to", "FILE", IS_REQUIRED,                                   \
		    .file = FILE_NEW,                                          \
		    .help = "required: a new file on this machine"             \
	}
static const struct verb_option exporting[] = {
	{ "--disk", "VDEV", .help = "by default the first disk" },
	SALVAGE,
	TO_NEW_FILE,
	WHICH,
	OPTION_NO_ENCRYPT,
	{ .name = NULL },
};

const struct verb verb_backup_restore = {
	.name = "backup restore",
	.title = "Restore a backup",
	.operands = { OPERAND_VM,
	    { "ID", .type = IS_POINT | IS_OPTIONAL, .option = "--backup",
		.alias = "--id" } },
	.options = restoring,
	.help = "restore a VM from its backup",
	.misuse = { "--file --path", "for a file, run: xendeck backup get" },
	.callings = "restore, recover",
	.examples = "backup restore web1 --as web1-copy",
	.plan = plan_restore,
	.wants = WANT_POOLS | WANT_MANIFEST,
	.subjects = FOR_VM | FOR_BACKUP,
	.fields = &verb_backup_restore_form,
	.done_if = BECAUSE_MADE_BEFORE,
};

const struct verb verb_backup_extract = {
	.name = "backup extract",
	.title = "Extract a disk image from a backup",
	.operands = { OPERAND_VM },
	.options = exporting,
	.help = "write a backed-up disk to a read-only image",
	.callings = "export disk, export image, download backup",
	.examples = "backup extract web1 --to web1.img",
	.plan = plan_extract,
	.wants = WANT_MANIFEST,
	.subjects = FOR_BACKUP,
	.fields = &verb_backup_extract_form,
};

const struct verb verb_backup_key = {
	.name = "backup key",
	.title = "Export the encryption key",
	.operands = { OPERAND_VM },
	.options = OPTIONS(TO_NEW_FILE, WHICH),
	.help = "export a repository's encryption key",
	.callings = "encryption, encryption key",
	.examples = "backup key web1 --to web1.key",
	.plan = plan_key,
	.wants = WANT_MANIFEST,
	.subjects = FOR_BACKUP,
	.fields = &verb_backup_key_form,
};

/* rewind --to and --undo. They only choose a point. The plan is that of the
 * command for its kind: backup restore, snapshot rollback, or the return to
 * set-aside disks. */
#include "tui/cmd/vm/rewind.h"
#include "core/base/mem.h"
#include "tui/call/option_link.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "core/config/confstore.h"
#include "core/pools/vmdisk.h"
#include "core/restore/wayback.h"
#include "core/storage/backup.h"
#include "tui/call/choices.h"
#include "tui/call/going_back.h"
#include "tui/cmd/backup/list.h"
#include "tui/cmd/backup/lost_vm_options.h"
#include "tui/cmd/backup/restore.h"
#include "tui/cmd/snapshot/snapshot.h"
#include "tui/term/moment.h"

enum { SNAPSHOT_LAG_MS = 30000 };

/* --- The choice --- */

/* The option by which the call asks for a backup; or NULL. */
static const char *
backup_option(const struct verb_call *call)
{
	for (size_t i = 0; i < call->options.n; i += 2)
		if (globs_match("--as --disk --full --on --pool --store",
			call->options.v[i]))
			return call->options.v[i];
	return NULL;
}

static int
refuse_word(const struct timeline *t, const char *word, const struct model *m,
    struct err *err)
{
	const char *gap = t->store_gap != NULL ? t->store_gap : t->host_gap;
	struct suggest near;
	char hint[128];

	if (gap != NULL)
		return err_set(err, ERR_FAILED,
		    "--to: cannot find a point '%.60s' of %s: %s", word,
		    t->name, gap);
	/* Disks stay set aside on a host that the VM has left. */
	FOR_EACH_HOST (h, m)
		if (h->cluster == t->cluster &&
		    (gap = inventory_of(m)->host_error[h->id]) != NULL)
			return err_set(err, ERR_FAILED,
			    "--to: cannot find a point '%.60s' of %s. It may "
			    "be "
			    "on %s, which is not listed: %s",
			    word, t->name, h->name, gap);
	suggest_start(&near, word);
	for (size_t i = 0; i < t->n; i++)
		suggest_offer(&near, t->v[i].name);
	return err_set(err, ERR_FAILED,
	    "--to: '%.60s' is no point of %s, and no past time such as 14:00, "
	    "2h or yesterday%s",
	    word, t->name, suggest_text(&near, hint, sizeof hint));
}

static int
refuse_time(const struct timeline *t, const struct timeline_choice *c,
    int64_t ms, const char *noun, struct err *err)
{
	char until[TEXT_MAX], date[TEXT_MAX];

	verb_rewind_date(until, &(struct timeline_point){ .ms = ms });
	if (t->store_gap != NULL)
		return err_set(err, ERR_FAILED,
		    "cannot find a %s of %s up to %s: %s", noun, t->name, until,
		    t->store_gap);
	if (c->skipped == NULL && c->next != NULL)
		return err_set(err, ERR_FAILED,
		    "--to: %s has no %s up to %s; its oldest is %s, from %s",
		    t->name, noun, until, c->next->name,
		    verb_rewind_date(date, c->next));
	return err_set(err, ERR_FAILED,
	    "--to: %s has no usable %s up to %s; see xendeck rewind %s",
	    t->name, noun, until, t->name);
}

/* Without its backups, the VM would go back weeks instead of an hour. The
 * restore itself warns if only one of several stores is missing. */
static int
explain_choice(struct verb_result *out, const struct timeline *t,
    const struct timeline_choice *c, struct err *err)
{
	const bool is_backup = c->point->kind == TIMELINE_BACKUP;
	char date[TEXT_MAX];

	if (t->store_gap != NULL && !is_backup)
		return err_set(err, ERR_REFUSED,
		    "a backup may be nearer than %s, from %s: %.200s. To take "
		    "that point, run: xendeck rewind %s --to %s",
		    c->point->name, verb_rewind_date(date, c->point),
		    t->store_gap, t->name, c->point->name);
	if (t->host_gap != NULL)
		verb_warn(out, "A nearer point may exist; %s", t->host_gap);
	if (c->skipped != NULL)
		verb_warn(out, "The nearer %s %s, from %s, is %s.",
		    timeline_kind_name(c->skipped->kind), c->skipped->name,
		    verb_rewind_date(date, c->skipped),
		    c->skipped->obstacle != NULL ? c->skipped->obstacle :
						   "partial");
	return 0;
}

/* A backup has the time at which it began. Its snapshot follows the boot files
 * and the rule's hook. */
static void
warn_if_close(struct verb_result *out, const struct timeline_point *p,
    int64_t ms)
{
	char clock[TEXT_MAX];

	if (p->backup == NULL || ms - p->ms >= SNAPSHOT_LAG_MS ||
	    strcmp(p->backup->consistency, "stopped") == 0)
		return;
	text_clock(clock, p->ms);
	verb_warn(out,
	    "This backup began at %s, so it may have the writes of some "
	    "seconds after the time that you gave.",
	    clock);
}

/* A backup's ID reads as a time too, but must not mean an earlier backup. */
static bool
read_time(struct moment *when, const char *word, const struct model *m)
{
	return strspn(word, "0123456789") <= strlen("2026") &&
	    moment_read_past(when, word, inventory_of(m)->read_ms);
}

static void
note_yesterday(struct verb_result *out, const struct moment *when,
    const char *word, const struct model *m)
{
	struct moment today;

	if (when->kind == MOMENT_CLOCK &&
	    moment_read(&today, "today", inventory_of(m)->read_ms) &&
	    when->ms < today.ms)
		verb_warn(out,
		    "%.40s is still to come today, so it means yesterday's.",
		    word);
}

/* A name comes before a time, as a snapshot may be called "yesterday". */
static const struct timeline_point *
choose(struct verb_result *out, const struct timeline *t,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const char *word = verb_call_option(call, "--to");
	const char *option = backup_option(call);
	const struct timeline_point *p = timeline_named(t, word);
	struct timeline_choice c;
	struct moment when;

	if (p != NULL && option != NULL && p->kind != TIMELINE_BACKUP) {
		err_set(err, ERR_USAGE, "%s: it needs a backup, but %s is none",
		    option, p->name);
		return NULL;
	}
	if (p != NULL)
		return p;
	if (!read_time(&when, word, m)) {
		refuse_word(t, word, m, err);
		return NULL;
	}
	c = timeline_until(t, when.last_ms, option != NULL);
	if (c.point == NULL) {
		refuse_time(t, &c, when.last_ms,
		    option != NULL ? "backup" : "point", err);
		return NULL;
	}
	if (wayback_check_vanished(t, c.point, when.last_ms, m, err) != 0)
		return NULL;
	if (verb_call_option(call, "--as") == NULL &&
	    wayback_check_replica(t, c.point, when.last_ms, m, err) != 0)
		return NULL;
	note_yesterday(out, &when, word, m);
	warn_if_close(out, c.point, when.last_ms);
	return explain_choice(out, t, &c, err) == 0 ? c.point : NULL;
}

/* --- The plan --- */

/* The listing has read one manifest, which it chose by the same word. */
static int
check_manifest(const struct timeline *t, const struct timeline_point *p,
    const struct model *m, struct err *err)
{
	const struct manifest *x = &inventory_of(m)->manifest;

	if (p->is_damaged)
		return err_set(err, ERR_FAILED,
		    "--to: backup %s is damaged; choose another point, or run: "
		    "xendeck backup repair %s",
		    p->name, t->name);
	if (x->found > 0 && x->cluster == t->cluster &&
	    str_same(x->id, p->name) && str_same(x->store, p->backup->store))
		return 0;
	if (x->found == 0 && t->store_gap != NULL)
		return err_set(err, ERR_FAILED, "%s", t->store_gap);
	return err_set(err, ERR_FAILED,
	    "the stores have offered another backup than %s. To take that one, "
	    "add: --to %s --store %s",
	    p->name, p->name, p->backup->store);
}

static int
restore_backup(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct verb_restore r;

	if (check_manifest(t, p, m, err) != 0 ||
	    verb_restore_read(&r, call, m, err) != 0)
		return -1;
	r.vm = t->name;
	r.cluster = model_conf(m)->clusters[t->cluster].name;
	r.backup = p->name;
	r.may_stop = true;
	if (verb_restore_plan(out, &r, m, err) != 0)
		return -1;
	going_back_name_backup(out, p->name, m);
	if (r.is_isolated)
		verb_warn(out,
		    "%s has no network, and no device of its host. To look at "
		    "it, run: xendeck console %s",
		    r.as, r.as);
	return 0;
}

/* For --start. A restore has its own. */
static int
start_stopped(struct verb_result *out, const struct vm *vm,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const struct def *d;
	struct revive how;
	uint32_t host;

	if (verb_revive_read(&how, call, m, err) != 0)
		return -1;
	if (!how.start || vm->ncopies > 0)
		return 0;
	if ((d = vmdisk_definition(&host, vm, m, err)) == NULL)
		return -1;
	return revive_start(&out->plan, &how, d, host, m, err);
}

static int
undelete(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct revive how;

	if (verb_revive_read(&how, call, m, err) != 0 ||
	    going_back_to_deleted(out, t, p, m, err) != 0)
		return -1;
	if (!how.start)
		return 0;
	out->harmless = false;
	return revive_start(&out->plan, &how, &p->aside->former->def,
	    p->aside->former->host, m, err);
}

int
verb_rewind_go(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct verb_rollback rollback = { t->vm, p->name,
		.may_stop = true };

	if (p->kind == TIMELINE_BACKUP)
		return restore_backup(out, t, p, call, m, err);
	going_back_name_surge(out, t, p, m);
	if (t->vm == NULL)
		return undelete(out, t, p, call, m, err);
	if (p->aside != NULL ?
		going_back_to_aside(out, t->vm, p->aside, m, err) != 0 :
		verb_rollback_plan(out, &rollback, m, err) != 0)
		return -1;
	return start_stopped(out, t->vm, call, m, err);
}

static int
check_options(const struct verb_call *call, struct err *err)
{
	const char *as = verb_call_option(call, "--as");

	if (verb_call_option(call, "--to") == NULL)
		return err_set(err, ERR_USAGE, "expected --to POINT");
	if (as != NULL && call->args.n > 0 &&
	    strcmp(as, verb_call_stored_vm(call, 0)) == 0)
		return err_set(err, ERR_USAGE,
		    "--as: a copy needs another name");
	if (as == NULL && verb_call_flag(call, "--isolated"))
		return err_set(err, ERR_USAGE,
		    "--isolated: it starts a copy; add --as NAME");
	return 0;
}

/* The planners have named the job after their own commands. */
static void
entitle(struct plan *p, const char *vm, const char *point, const char *copy)
{
	x_free(p->title);
	p->title = copy != NULL ?
	    x_asprintf("rewind a copy of %s to %s, as %s", vm, point, copy) :
	    x_asprintf("rewind %s to %s", vm, point);
}

static int
plan_to(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct timeline_point *p = NULL;
	struct timeline t;
	int rc = -1;

	if (check_options(call, err) != 0)
		return -1;
	if (verb_rewind_read(&t, call, m, err) == 0 &&
	    (p = choose(out, &t, call, m, err)) != NULL)
		rc = verb_rewind_go(out, &t, p, call, m, err);
	if (rc == 0)
		entitle(&out->plan, t.name, p->name,
		    verb_call_option(call, "--as"));
	timeline_free(&t);
	return rc;
}

static int
undo(struct verb_result *out, const struct timeline *t,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const struct aside_point *p;

	if (t->vm == NULL)
		return err_set(err, ERR_FAILED,
		    "%s is lost or deleted; to see its points, run: xendeck "
		    "rewind %s",
		    t->name, t->name);
	if (t->host_gap != NULL)
		return err_set(err, ERR_UNREACHABLE, "%s", t->host_gap);
	if ((p = aside_last(&t->aside, t->vm, err)) == NULL)
		return -1;
	going_back_name_surge(out, t, timeline_named(t, p->name), m);
	if (going_back_to_aside(out, t->vm, p, m, err) != 0)
		return -1;
	return start_stopped(out, t->vm, call, m, err);
}

static int
plan_undo(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct timeline t;
	int rc = verb_rewind_read(&t, call, m, err);

	if (rc == 0)
		rc = undo(out, &t, call, m, err);
	timeline_free(&t);
	return rc;
}

/* --- The entries --- */

static void
offer_name(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	if (call->args.n == 0)
		return;
	offer_copy_name(out, verb_call_stored_vm(call, 0), m);
	field_choice(out, out->initial, "a new VM");
	if (!verb_call_flag(call, "--isolated"))
		out->initial[0] = '\0';
}

static const struct verb_field to_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Back to", "--to", .flags = FIELD_REQUIRED,
	    .offer = verb_rewind_offer },
	{ "As copy", "--as", "the copy's name; empty: the VM itself goes back",
	    FIELD_PROPOSES, .offer = offer_name },
	{ "Isolated", .option = "--isolated" },
	{ "Start", "--start", .flags = FIELD_MORE },
	{ "Read all", "--full", .flags = FIELD_MORE },
	{ "Overwrite", "--overwrite", .flags = FIELD_MORE },
	{ "Only disk", "--disk", .flags = FIELD_MORE },
	{ "Pool", "--pool", .flags = FIELD_MORE, .offer = offer_pools },
	{ "Host", "--on", .flags = FIELD_MORE, .offer = offer_hosts },
	{ "Store", "--store", .flags = FIELD_MORE,
	    .offer = verb_backup_offer_stores },
	FIELDS_REVIVE(FIELD_MORE),
	{ .label = NULL },
};

#define OPTION_ANYWAY                                                          \
	{                                                                      \
		"--stop", .help = "ignored: it restarts a running VM"          \
	}

const struct verb verb_rewind_to = {
	.name = "rewind --to",
	.title = "Rewind a VM",
	.operands = { OPERAND_VM },
	.options = OPTIONS(
	    { "--to", "POINT", IS_POINT,
		.help =
		    "its name, latest, or a time such as 14:00, 2h or monday" },
	    { "--as", "NAME", .help = "make a copy, and leave the VM alone" },
	    { "--isolated", .help = "start that copy without a network" },
	    { "--full", .help = "read all of a backup, not only changes" },
	    { "--overwrite",
		.help =
		    "destroy the present disks for space; there is no undo" },
	    { "--disk", "VDEV", .help = "only this disk, such as xvda" },
	    { "--on", "HOST", IS_HOST, .help = "for a copy or a lost VM" },
	    { "--pool", "NAME", IS_POOL, .help = "likewise" }, OPTION_CLUSTER,
	    OPTION_STORE, OPTION_NO_ENCRYPT, OPTION_SHARED_LINK, OPTION_START,
	    OPTION_KEEP_IDENTITY, OPTION_WITHOUT_MISSING, OPTION_HOST_DOWN,
	    OPTION_CONTROLLER, OPTION_SECOND_COPY, OPTION_ANYWAY),
	.help = "take a VM back to an earlier point in time",
	.details = "A time means the last usable point up to then, and never a "
		   "later one. A running VM is shut down for the switch, and "
		   "started again. Its present disks become a point, unless "
		   "you add --overwrite. Its definition stays as it "
		   "is. With --as, --disk, --full, --on, --pool or --store, "
		   "only backups count.",
	.search = "ransomware revert",
	.examples = "rewind web1 --to 2h\n"
		    "rewind web1 --to yesterday --as web1-check --isolated\n"
		    "rewind web1 --to 2d --full",
	.plan = plan_to,
	.changes_vm = true,
	.wants = WANT_POOLS | WANT_MANIFEST,
	.subjects = FOR_VM | FOR_BACKUP,
	.fields = &(const struct verb_form){ "Rewind a VM", .fields = to_fields,
	    .needs_option = true },
	.done_if = BECAUSE_MADE_BEFORE,
};

static const struct verb_field undo_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Start", .option = "--start" },
	{ "Confirm down", "--confirm-down", .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb verb_rewind_undo = {
	.name = "rewind --undo",
	.title = "Undo a rewind",
	.operands = { OPERAND_VMS },
	.options =
	    OPTIONS({ "--undo",
			.help =
			    "return to the disks that were set aside last" },
		OPTION_CLUSTER, OPTION_START, OPTION_KEEP_IDENTITY,
		OPTION_HOST_DOWN, OPTION_CONTROLLER, OPTION_SECOND_COPY,
		OPTION_ANYWAY),
	.help = "undo a VM's last rewind, restore or rollback",
	.details = "The VM returns to the disks that were set aside last, and "
		   "its present ones are set aside in turn. So a second undo "
		   "takes the first one back.",
	.callings = "undo",
	.examples = "rewind web1 --undo\n"
		    "rewind web1 --undo --start",
	.plan = plan_undo,
	.each_vm = true,
	.changes_vm = true,
	.wants = WANT_POOLS,
	.subjects = FOR_VM | FOR_BACKUP,
	.fits = offer_fits_defined,
	.rare = true,
	.fields =
	    &(const struct verb_form){ "Undo a rewind", .fields = undo_fields },
	.relatives = RELATIVES({ "--undo", "*", false,
	    "a second undo takes back the first, so leave --if-needed out" }),
};

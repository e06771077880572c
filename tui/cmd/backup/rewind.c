/* rewind --to and --undo. They only choose a point. The plan is that of the
 * command for its kind: backup restore, snapshot rollback, or the return to
 * set-aside disks. */
#include "tui/cmd/backup/rewind.h"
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
#include "tui/cli/verb.h"
#include "tui/cmd/backup/list.h"
#include "tui/cmd/backup/lost_vm_options.h"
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
	warn_if_close(out, c.point, when.last_ms);
	return explain_choice(out, t, &c, err) == 0 ? c.point : NULL;
}

/* --- The plan --- */

/* The call of another command, with this one's options. A running VM is shut
 * down as late as that command can, and started again. */
static struct verb_call
derive(const struct verb *v, const struct timeline *t,
    const struct verb_call *call, const struct model *m)
{
	struct verb_call other = { .verb = v, .seed = call->seed };

	for (size_t i = 0; i < call->options.n; i++)
		words_append(&other.options, call->options.v[i]);
	words_append(&other.options, "--stop");
	words_append(&other.options, "");
	words_append(&other.options, "--cluster");
	words_append(&other.options, model_conf(m)->clusters[t->cluster].name);
	return other;
}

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
	const bool isolates = verb_call_flag(call, "--isolated");
	const char *copy = verb_call_option(call, "--as");
	struct verb_call other;
	int rc;

	if (check_manifest(t, p, m, err) != 0)
		return -1;
	other = derive(&verb_backup_restore, t, call, m);
	words_append(&other.args, t->name);
	words_append(&other.options, "--backup");
	words_append(&other.options, p->name);
	if (isolates) {
		words_append(&other.options, "--start");
		words_append(&other.options, "");
	}
	rc = other.verb->plan(out, &other, m, err);
	if (rc == 0)
		going_back_name_backup(out, p->name, m);
	if (rc == 0 && isolates)
		verb_warn(out,
		    "%s has no network, and no device of its host. To look at "
		    "it, run: xendeck console %s",
		    copy, copy);
	verb_call_free(&other);
	return rc;
}

/* The VM's name, as a word that no namesake in another cluster answers to. */
static void
add_vm(struct words *args, const struct timeline *t, const struct model *m)
{
	char word[2 * OBS_NAME_MAX + 2];

	snprintf(word, sizeof word, "%s/%s",
	    model_conf(m)->clusters[t->cluster].name, t->name);
	words_append(args, word);
}

static int
roll_back(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct verb_call other = derive(&verb_rollback, t, call, m);
	int rc;

	add_vm(&other.args, t, m);
	words_append(&other.args, p->name);
	rc = other.verb->plan(out, &other, m, err);
	verb_call_free(&other);
	return rc;
}

static int
return_to_aside(struct verb_result *out, const struct timeline *t,
    const struct aside_point *p, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct verb_call other = derive(call->verb, t, call, m);
	int rc = going_back_to_aside(out, &other, t->vm, p, m, err);

	verb_call_free(&other);
	return rc;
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
	if (p->kind == TIMELINE_BACKUP)
		return restore_backup(out, t, p, call, m, err);
	going_back_name_surge(out, t, p, m);
	if (t->vm == NULL)
		return undelete(out, t, p, call, m, err);
	if (p->aside != NULL ?
		return_to_aside(out, t, p->aside, call, m, err) != 0 :
		roll_back(out, t, p, call, m, err) != 0)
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

static int
plan_to(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct timeline_point *p;
	struct timeline t;
	int rc = -1;

	if (check_options(call, err) != 0)
		return -1;
	if (verb_rewind_read(&t, call, m, err) == 0 &&
	    (p = choose(out, &t, call, m, err)) != NULL)
		rc = verb_rewind_go(out, &t, p, call, m, err);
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
	if (return_to_aside(out, t, p, call, m, err) != 0)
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
		"--stop", NULL, NULL, "ignored: it restarts a running VM"      \
	}

const struct verb verb_rewind_to = {
	.name = "rewind --to",
	.replaces = "rewind",
	.with_option = "--to",
	.group = GROUP_BACKUP,
	.args = "VM",
	.options =
	    OPTIONS({ "--to", NULL, "POINT",
			"its name, or a time such as 14:00, 2h or yesterday" },
		{ "--as", NULL, "NAME", "make a copy, and leave the VM alone" },
		{ "--isolated", NULL, NULL,
		    "start that copy without a network" },
		{ "--full", NULL, NULL,
		    "read all of a backup, not only changes" },
		{ "--overwrite", NULL, NULL,
		    "destroy the present disks for space; there is no undo" },
		{ "--disk", NULL, "VDEV", "only this disk, such as xvda" },
		{ "--on", NULL, "HOST", "for a copy or a lost VM" },
		{ "--pool", NULL, "NAME", "likewise" }, OPTION_CLUSTER,
		OPTION_STORE, OPTION_NO_ENCRYPT, OPTION_SHARED_LINK,
		OPTION_START, OPTION_WITHOUT_MISSING, OPTION_HOST_DOWN,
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
};

static const struct verb_field undo_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Start", .option = "--start" },
	{ "Confirm down", "--confirm-down", .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb verb_rewind_undo = {
	.name = "rewind --undo",
	.replaces = "rewind",
	.with_option = "--undo",
	.group = GROUP_BACKUP,
	.args = "VM",
	.options = OPTIONS({ "--undo", NULL, NULL,
			       "return to the disks that were set aside last" },
	    OPTION_CLUSTER, OPTION_START, OPTION_HOST_DOWN, OPTION_CONTROLLER,
	    OPTION_SECOND_COPY, OPTION_ANYWAY),
	.help = "undo a VM's last rewind, restore or rollback",
	.details = "The VM returns to the disks that were set aside last, and "
		   "its present ones are set aside in turn. So a second undo "
		   "takes the first one back.",
	.examples = "rewind web1 --undo\n"
		    "rewind web1 --undo --start",
	.plan = plan_undo,
	.changes_vm = true,
	.wants = WANT_POOLS,
	.subjects = FOR_VM | FOR_BACKUP,
	.fits = offer_fits_defined,
	.rare = true,
	.fields =
	    &(const struct verb_form){ "Undo a rewind", .fields = undo_fields },
};

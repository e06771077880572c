/* Backups as the rows of a table and as the choices of a form. */
#include "tui/cmd/backup/list.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "core/base/units.h"
#include "core/model/lost.h"
#include "core/pools/vmdisk.h"
#include "core/restore/restore.h"
#include "core/restore/wayback.h"
#include "core/storage/backup.h"
#include "tui/call/choices.h"
#include "tui/cmd/backup/lost_vm_options.h"
#include "tui/term/text.h"

enum { MARKS_TEXT = sizeof ",kept,partial,held,surge" };

bool
verb_backup_is_meant(const struct backup *b, const struct verb_call *call)
{
	for (size_t i = 0; i < call->args.n; i++)
		if (strcmp(verb_call_stored_vm(call, i), b->vm) == 0 ||
		    fnmatch(verb_call_stored_vm(call, i), b->vm, 0) == 0)
			return true;
	return call->args.n == 0;
}

void
verb_backup_warn(struct verb_result *out, const struct model *m)
{
	const struct manifest *x = &inventory_of(m)->manifest;

	if (restore_is_foreign(m))
		risks_add(&out->plan.risks, RISK_FOREIGN,
		    "backup %s is of another VM that was called %s: its UUID "
		    "or MAC address differs",
		    x->id, x->vm);
	if (restore_has_failed_test(x, m))
		verb_warn(out,
		    "Warning: backup %s has failed its restore test; xendeck "
		    "backup list %s shows the others.",
		    x->id, x->vm);
	for (size_t i = 0; i < x->nomitted; i++)
		verb_warn(out,
		    "This backup is partial: it lacks the data of %s.",
		    x->omitted[i].vdev);
	if (inventory_of(m)->error != NULL && model_conf(m)->nstores > 0)
		verb_warn(out, "A newer backup may exist; %s",
		    inventory_of(m)->error);
}

int
verb_backup_check_newest(const struct verb_call *call, const struct model *m,
    struct err *err)
{
	if (verb_call_option(call, "--backup") != NULL)
		return 0;
	return wayback_check_manifest(&inventory_of(m)->manifest, m, err);
}

/* In local time, to the minute; the ID itself if it is no date. */
static const char *
date_of(char out[TEXT_MAX], const struct backup *b)
{
	int64_t ms = backup_id_ms(b->id);

	if (ms < 0)
		return b->id;
	text_date(out, ms);
	out[strlen("2026-01-01 00:00")] = '\0';
	return out;
}

static bool
has_failed(const struct backup *b)
{
	return strncmp(b->verified, "FAILED", 6) == 0 ||
	    strncmp(b->tested, "FAILED", 6) == 0;
}

static void
hint_heir(struct listing *out, const struct backup *b,
    const struct verb_call *call)
{
	if (call->args.n == 1 &&
	    strcmp(verb_call_stored_vm(call, 0), b->repository) == 0)
		snprintf(out->hint, sizeof out->hint,
		    "earlier backups of that name are listed as %.55s", b->vm);
}

static const char *
marks_of(char out[MARKS_TEXT], const struct backup *b)
{
	snprintf(out, MARKS_TEXT, "%s%s%s%s", b->note != NULL ? ",kept" : "",
	    b->partial ? ",partial" : "", b->is_held ? ",held" : "",
	    b->is_surge ? ",surge" : "");
	return out + (out[0] == ',');
}

static void
add_later_columns(struct listing *out, const struct backup *b)
{
	const char *note = b->note != NULL ? b->note : "";
	const char *taken =
	    strcmp(b->consistency, "crash") == 0 ? "live" : b->consistency;
	char marks[MARKS_TEXT];

	listing_text(out, taken);
	listing_text(out, b->store);
	listing_text(out, marks_of(marks, b));
	listing_text(out, note);
	listing_text(out, b->verdict);
	if (b->has_change)
		listing_size(out, b->changed_kb);
	else
		listing_number(out, "", "_kb", -1);
	listing_json_number(out, "date_ms", backup_id_ms(b->id));
	listing_json_bool(out, "failed", has_failed(b));
	listing_json_bool(out, "is_partial", b->partial);
	listing_json_bool(out, "is_kept", b->note != NULL);
	listing_json_bool(out, "is_surge", b->is_surge);
	listing_json_bool(out, "is_held", b->is_held);
	listing_detail(out, "Taken %s%s%s%s. ID: %s\nVerified: %s\nTest: %s",
	    taken, b->partial ? ", without some disks" : "",
	    note[0] != '\0' ? ". Kept: " : "", note, b->id,
	    b->verified[0] != '\0' ? b->verified : "never",
	    b->verdict[0] != '\0'    ? b->verdict :
		b->tested[0] != '\0' ? b->tested :
				       "none");
}

static bool
is_one_cluster(const struct inventory *inv)
{
	for (size_t i = 1; i < inv->nbackups; i++)
		if (inv->backups[i].cluster != inv->backups[0].cluster)
			return false;
	return true;
}

void
verb_backup_table(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const columns[] = { "cluster", "vm", "backup",
		"size", "kind", "verified", "tested", "date", "taken", "store",
		"marks", "note", "verdict", "changed", NULL };
	static const char *const on_screen[] = { "cluster", "vm", "date",
		"size", "store", "marks", "tested", "verified", NULL };
	static const struct listing_key keys[] = {
		{ 'n', "New", "backup create" },
		{ 'r', "Restore", "backup restore" },
		{ 'f', "Files", "backup ls" },
		{ 't', "Test", "backup test" },
		{ 'K', "Keep", "backup keep" },
		{ 'v', "Verify", "backup verify" },
		{ 'p', "Prune", "backup prune" },
		{ 'd', "Delete", "backup delete" },
		{ .key = 0 },
	};
	const struct inventory *inv = inventory_of(m);
	char date[TEXT_MAX], marks[MARKS_TEXT];

	out->columns = columns;
	out->on_screen = on_screen + is_one_cluster(inv);
	out->folded = call->args.n == 0;
	out->shown = 8;
	out->shows_last = true;
	out->keys = keys;
	for (const struct backup *b = inv->backups;
	     b < inv->backups + inv->nbackups; b++) {
		const char *cluster = model_conf(m)->clusters[b->cluster].name;

		if (!verb_backup_is_meant(b, call)) {
			hint_heir(out, b, call);
			continue;
		}
		listing_row(out);
		listing_about(out,
		    &(struct subject){ .kind = FOR_BACKUP,
			.cluster = cluster,
			.vm = b->vm,
			.backup = b->id,
			.store = b->store });
		listing_alert(out, has_failed(b));
		listing_text(out, cluster);
		listing_text(out, b->vm);
		listing_text(out, b->id);
		listing_size(out, b->kb);
		listing_text(out, b->consistency);
		listing_text(out, b->verified);
		listing_text(out, b->tested);
		listing_text(out, date_of(date, b));
		add_later_columns(out, b);
		if (!confstore_is_main(b->store) ||
		    marks_of(marks, b)[0] != '\0')
			out->shown = 12;
	}
}

static bool
is_in_cluster(const struct backup *b, const struct verb_call *call,
    const struct model *m)
{
	return conf_about(model_conf(m), verb_call_option(call, "--cluster"),
	    b->cluster);
}

static void
offer_saved_vms(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char date[TEXT_MAX];

	for (const struct backup *b = inv->backups;
	     b < inv->backups + inv->nbackups; b++)
		if (is_in_cluster(b, call, m) &&
		    (b + 1 == inv->backups + inv->nbackups ||
			b[1].cluster != b->cluster ||
			strcmp(b[1].vm, b->vm) != 0))
			field_choice(out, b->vm, "last %s", date_of(date, b));
}

/* The newest first. */
static void
offer_ids(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char date[TEXT_MAX], size[UNITS_TEXT];

	for (size_t i = inv->nbackups; call->args.n > 0 && i-- > 0;) {
		const struct backup *b = &inv->backups[i];

		if (is_in_cluster(b, call, m) &&
		    strcmp(b->vm, verb_call_stored_vm(call, 0)) == 0)
			field_choice(out, b->id, "%s, %s", date_of(date, b),
			    has_failed(b) ? "FAILED" :
					    units_text_kb(size, b->kb));
	}
}

/* Without --backup, the listing picks the newest that is not damaged. */
static void
offer_backups(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	offer_ids(out, call, m);
	if (out->n > 0)
		field_initial(out, "newest");
}

void
verb_backup_offer_stores(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct confstore_list all = confstore_all(model_conf(m));

	(void)call;
	for (size_t i = 0; i < all.n; i++) {
		const char *location =
		    confstore_location(model_conf(m), all.v[i]);

		field_choice(out, all.v[i], "%s",
		    location != NULL ? location : "beside the journal");
	}
}

static void
offer_disks(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	char size[UNITS_TEXT];

	(void)call;
	for (size_t i = 0; i < x->ndisks; i++)
		field_choice(out, x->disks[i].vdev, "%s, %s",
		    units_text_kb(size, x->disks[i].bytes / 1024),
		    x->disks[i].path);
}

/* While the VM exists, a copy is proposed, since that destroys nothing. */
static void
offer_name(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	const struct manifest *x = &inventory_of(m)->manifest;
	bool exists;

	if (x->found == 0)
		return;
	exists = vmdisk_existing(m, x->cluster, x->vm) != NULL &&
	    lost_find(m, x->cluster, x->vm) == NULL;
	offer_copy_name(out, x->vm, m);
	field_choice(out, out->initial, "a new VM");
	field_choice(out, "",
	    exists ? "replace the disks of %s" : "recreate %s", x->vm);
	if (!exists || verb_call_option(call, "--disk") != NULL ||
	    verb_call_flag(call, "--overwrite"))
		out->initial[0] = '\0';
}

void
verb_backup_offer_mode(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct err ignored;
	const struct vm *vm = verb_call_vm(call, m, &ignored);
	const struct conf_backup *c = vm != NULL ?
	    conf_find_backup(model_conf(m), vm->cluster, vm->name) :
	    NULL;

	field_choice(out, "snapshot", "it keeps running");
	field_choice(out, "stop", "it is shut down meanwhile");
	if (vm != NULL)
		field_initial(out, c != NULL && c->stop ? "stop" : "snapshot");
}

#define STORE .flags = FIELD_MORE, .offer = verb_backup_offer_stores

static const struct verb_field create_fields[] = {
	{ "VM", .help = "a VM, or a pattern such as web*", .offer = offer_vms },
	{ "Mode", "--mode", .offer = verb_backup_offer_mode },
	{ "Read all", "--full", .flags = FIELD_MORE },
	{ "Store", "--store", STORE },
	{ .label = NULL },
};

static const struct verb_field restore_fields[] = {
	{ "VM", .offer = offer_saved_vms },
	{ "Backup", "--backup", .offer = offer_backups },
	{ "As copy", "--as", "the copy's name; (none) restores the VM itself",
	    FIELD_PROPOSES, .offer = offer_name },
	FIELD_START,
	{ "Pool", "--pool", .flags = FIELD_MORE, .offer = offer_pools },
	{ "Host", "--on", .flags = FIELD_MORE, .offer = offer_hosts },
	{ "Stop the VM", "--stop", .flags = FIELD_MORE },
	{ "Overwrite", "--overwrite", .flags = FIELD_MORE },
	{ "Only disk", "--disk", .flags = FIELD_MORE, .offer = offer_disks },
	{ "Store", "--store", STORE },
	{ "Read all", "--full", .flags = FIELD_MORE },
	{ "Salvage", "--salvage", .flags = FIELD_MORE },
	FIELDS_REVIVE(FIELD_MORE),
	{ .label = NULL },
};

static const struct verb_field test_fields[] = {
	{ "VM", .offer = offer_saved_vms },
	{ "Backup", "--backup", .offer = offer_backups },
	{ "Pool", "--pool", .flags = FIELD_MORE, .offer = offer_pools },
	{ "Host", "--on", .flags = FIELD_MORE, .offer = offer_hosts },
	{ "Seconds", "--wait", .flags = FIELD_MORE },
	{ "Force", "--force", .flags = FIELD_MORE },
	{ "Store", "--store", STORE },
	{ .label = NULL },
};

static const struct verb_field extract_fields[] = {
	{ "VM", .offer = offer_saved_vms },
	{ "Backup", "--backup", .offer = offer_backups },
	{ "Disk", "--disk", .offer = offer_disks },
	{ "File", "--to", .flags = FIELD_REQUIRED },
	{ "Salvage", "--salvage", .flags = FIELD_MORE },
	{ "Store", "--store", STORE },
	{ .label = NULL },
};

static const struct verb_field get_fields[] = {
	{ "VM", .offer = offer_saved_vms },
	{ "Path", .help = "in the guest; f on the backup screen browses" },
	{ "Into", "--to", .flags = FIELD_REQUIRED },
	{ "Backup", "--backup", .offer = offer_backups },
	{ "Store", "--store", STORE },
	{ .label = NULL },
};

static const struct verb_field key_fields[] = {
	{ "VM", .offer = offer_saved_vms },
	{ "File", "--to", .flags = FIELD_REQUIRED },
	{ "Store", "--store", STORE },
	{ .label = NULL },
};

static const struct verb_field delete_fields[] = {
	{ "VM", .offer = offer_saved_vms },
	{ "Backup", "--backup", .flags = FIELD_REQUIRED, .offer = offer_ids },
	{ "Store", "--store", STORE },
	{ .label = NULL },
};

static const struct verb_field keep_fields[] = {
	{ "VM", .offer = offer_saved_vms },
	{ "Backup", "--backup", .offer = offer_backups },
	{ "Note", .option = "--note" },
	{ "Release", .option = "--release" },
	{ "Store", "--store", STORE },
	{ .label = NULL },
};

static const struct verb_field missing_fields[] = {
	{ "VM", .offer = offer_saved_vms },
	{ "Give up", .option = "--accept" },
	{ "Store", "--store", STORE },
	{ .label = NULL },
};

const struct verb_form verb_backup_missing_form = { "Missing backups",
	.fields = missing_fields };
const struct verb_form verb_backup_keep_form = { "Keep a backup",
	.fields = keep_fields };
const struct verb_form verb_backup_create_form = { "Back up",
	.fields = create_fields };
const struct verb_form verb_backup_restore_form = { "Restore a backup",
	.fields = restore_fields };
const struct verb_form verb_backup_test_form = { "Test a backup",
	.fields = test_fields };
const struct verb_form verb_backup_extract_form = { "Extract a disk",
	.fields = extract_fields };
const struct verb_form verb_backup_get_form = { "Copy out of a backup",
	.fields = get_fields };
const struct verb_form verb_backup_key_form = { "Export a backup key",
	.fields = key_fields };
const struct verb_form verb_backup_delete_form = { "Delete a backup",
	.fields = delete_fields };

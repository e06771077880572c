/* Single files of a backup: backup ls, which is the console's browser too, and
 * backup get. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "core/base/guestpath.h"
#include "core/base/mem.h"
#include "core/model/backupname.h"
#include "core/restore/restore.h"
#include "core/storage/backup.h"
#include "tui/cmd/backup/list.h"
#include "tui/term/text.h"

static void
add_mode(struct listing *out, int64_t mode)
{
	char text[] = "?rwxrwxrwx";

	text[0] = "?pc?d?b?-?l?s???"[(mode >> 12) & 15];
	for (int bit = 0; bit < 9; bit++)
		if ((mode & (0400 >> bit)) == 0)
			text[1 + bit] = '-';
	listing_text(out, text);
}

static void
add_size(struct listing *out, const struct saved_file *f)
{
	char text[TEXT_MAX] = "";

	if (S_ISREG(f->mode) && f->bytes < 10000)
		snprintf(text, sizeof text, "%" PRId64, f->bytes);
	else if (S_ISREG(f->mode))
		text_kib(text, (f->bytes + 1023) / 1024);
	listing_number(out, text + strspn(text, " "), "_bytes",
	    S_ISREG(f->mode) ? (double)f->bytes : -1);
}

static void
add_file(struct listing *out, const struct saved_file *f, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	char *path = x_asprintf("%s/%s",
	    strcmp(inv->directory, "/") == 0 ? "" : inv->directory, f->name);
	char date[TEXT_MAX] = "";

	if (f->modified_s > 0)
		text_date(date, f->modified_s * 1000);
	date[strlen("2026-01-01 00:00")] = '\0';
	listing_row(out);
	listing_about(out,
	    &(struct subject){ .kind = FOR_FILE,
		.cluster = model_conf(m)->clusters[inv->manifest.cluster].name,
		.vm = inv->manifest.vm,
		.backup = inv->manifest.id,
		.store = inv->manifest.store,
		.file = path,
		.opens = S_ISDIR(f->mode) || S_ISLNK(f->mode) });
	add_mode(out, f->mode);
	listing_integer(out, f->uid);
	listing_integer(out, f->gid);
	add_size(out, f);
	listing_text(out, date);
	listing_text(out, f->name);
	listing_text(out, f->target);
	x_free(path);
}

static int
check_listed(const struct verb_call *call, const struct model *m,
    struct err *err)
{
	const struct inventory *inv = inventory_of(m);

	if (inv->manifest.found > 1)
		return err_set(err, ERR_USAGE,
		    "several clusters have backups of %s; add --cluster",
		    inv->manifest.vm);
	if (inv->directory != NULL &&
	    backupname_is_chosen(m, verb_call_stored_vm(call, 0)))
		return verb_backup_check_newest(call, m, err);
	if (inv->error != NULL)
		return err_set(err, ERR_FAILED, "%s", inv->error);
	return backup_refuse_unknown(m, verb_call_stored_vm(call, 0),
	    verb_call_option(call, "--backup"), err);
}

static void
name_place(struct listing *out, const struct inventory *inv)
{
	const struct manifest *x = &inv->manifest;
	char date[TEXT_MAX];

	text_date(date, backup_id_ms(x->id));
	snprintf(out->summary, sizeof out->summary, "backup of %.16s",
	    backup_id_ms(x->id) >= 0 ? date : x->id);
	snprintf(out->place, sizeof out->place, "%s %s %s", x->vm, x->id,
	    inv->directory);
}

static void
list_files(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	static const char *const columns[] = { "mode", "uid", "gid", "size",
		"modified", "name", "target", NULL };
	static const char *const on_screen[] = { "mode", "size", "modified",
		"name", "target", NULL };
	static const struct listing_key keys[] = {
		{ 'c', "Copy out", "backup get" },
		{ .key = 0 },
	};
	const struct inventory *inv = inventory_of(m);
	struct err err;

	if (check_listed(call, m, &err) != 0) {
		snprintf(out->note, sizeof out->note, "%.399s", err.msg);
		return;
	}
	out->columns = columns;
	out->on_screen = on_screen;
	out->keys = keys;
	name_place(out, inv);
	for (size_t i = 0; i < inv->nfiles; i++)
		add_file(out, &inv->files[i], m);
	if (inv->omitted_files > 0)
		snprintf(out->note, sizeof out->note,
		    "%" PRId64 " more files are not shown; backup get copies "
		    "them all",
		    inv->omitted_files);
}

static int
plan_get(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *to = verb_call_option(call, "--to");
	uint32_t self = conf_self(model_conf(m));
	char bytes[GUESTPATH_MAX + 2], *stage;
	const struct manifest *x;
	const char *path;
	struct task t;

	path = call->args.v[1];
	if (to == NULL || to[0] == '\0')
		return err_set(err, ERR_USAGE, "expected --to DIR");
	if (guestpath_read(bytes, path, err) != 0)
		return -1;
	x = restore_manifest(m, verb_call_stored_vm(call, 0),
	    verb_call_option(call, "--backup"), err);
	if (x == NULL || verb_backup_check_newest(call, m, err) != 0)
		return -1;
	verb_backup_warn(out, m);
	backup_task(&t, &out->plan, BACKUP_SET(x), model_conf(m));
	for (size_t i = 0; i < x->ndisks; i++)
		if (x->disks[i].encrypted)
			risks_add(&t.risks, RISK_PLAINTEXT,
			    "files from %s of %s would lose their encryption",
			    x->disks[i].vdev, x->vm);
	stage = x_asprintf("%s/.xendeck-%08" PRIx32, to, t.token);
	STEP_PUT(&t.args, .backup.id = x->id, .path = path, .to = to,
	    .backup.stage = stage);
	task_step(&t, TASK_FINISH, TASKSTEP_GET_FILES,
	    "copy %s from backup %s to %s", path, x->id, to);
	STEP_PUT(task_recovery(&t, TASK_THEN_CLEAN), .part = stage);
	task_add(&out->plan, &t, "get %s of %s", path, x->vm);
	x_free(stage);
	verb_preview(out,
	    "Copy %s from backup %s of %s into the directory %s on %s. "
	    "Nothing there is overwritten, and the VM is not touched.",
	    path, x->id, x->vm, to,
	    self != CONF_NO_HOST ? model_host(m, self)->name : "this machine");
	out->harmless = true;
	return 0;
}

static const struct verb_option options[] = {
	{ "--to", "DIR", IS_REQUIRED, .file = FILE_DIRECTORY,
	    .help = "required: a directory on this machine" },
	OPTION_NO_ENCRYPT,
	{ "--backup", "ID", IS_POINT,
	    .help = "or a day or time; by default the newest undamaged one" },
	{ "--cluster", "NAME", IS_CLUSTER,
	    .help = "the cluster that the backup is from" },
	OPTION_STORE,
	{ .name = NULL },
};

const struct verb verb_backup_ls = {
	.name = "backup ls",
	.also = ALSO("backup files"),
	.title = "Browse a backup's files",
	.operands = { OPERAND_VM,
	    { "PATH", .type = IS_GUEST_PATH | IS_OPTIONAL } },
	.options = options + 2,
	.help = "browse the files in a backup",
	.search = "single directory",
	.callings = "files, browse files",
	.examples = "backup ls web1 /etc",
	.list = list_files,
	.wants = WANT_FILES,
	.subjects = FOR_VM | FOR_BACKUP,
};

const struct verb verb_backup_get = {
	.name = "backup get",
	.title = "Restore a file",
	.operands = { OPERAND_VM, { "PATH", .type = IS_GUEST_PATH } },
	.options = options,
	.help = "copy a file or directory out of a backup",
	.search = "restore single files",
	.callings = "download file, single file, cp",
	.examples = "backup get web1 /etc/nginx --to /root/restored",
	.plan = plan_get,
	.wants = WANT_MANIFEST,
	.subjects = FOR_BACKUP | FOR_FILE,
	.fields = &verb_backup_get_form,
};

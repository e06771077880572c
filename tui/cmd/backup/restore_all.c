/* The commands for a total loss: backup restore --all, and backup settings. */
#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/restore/whole_cluster.h"
#include "core/storage/backup.h"
#include "tui/call/choices.h"
#include "tui/call/option_link.h"
#include "tui/cmd/backup/list.h"
#include "tui/cmd/backup/lost_vm_options.h"
#include "tui/cmd/backup/restore.h"

static void
tell(void *arg, const char *text, bool lost)
{
	struct verb_result *out = arg;

	if (lost)
		verb_warn(out, "%s", text);
	else
		verb_preview(out, "%s", text);
	out->incomplete |= lost;
}

static int
plan_all(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct inventory *inv = inventory_of(m);
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	struct rebuild r = { .pool = verb_call_option(call, "--pool"),
		.tell = tell,
		.arg = out,
		.changes = &changes };
	struct words without = { .v = NULL };
	const char *word;
	size_t n;
	int rc;

	if (verb_revive_read(&r.how, call, m, err) != 0 ||
	    verb_call_host(&r.host, verb_call_option(call, "--on"), m, err) !=
		0)
		return -1;
	if (inv->nmanifests == 0 && inv->error != NULL)
		return err_set(err, ERR_FAILED, "%s", inv->error);
	if (inv->nmanifests == 0)
		return err_set(err, ERR_FAILED,
		    "there are no backups; check --store, and that the cluster "
		    "has the name of its folder there");
	if (inv->error != NULL)
		verb_warn(out, "Not all backups could be read: %s", inv->error);
	out->incomplete = inv->error != NULL;
	while ((word = verb_call_value(call, "--without", without.n)) != NULL)
		words_add(&without, word);
	r.without = without.v;
	r.nwithout = without.n;
	n = rebuild_plan(&out->plan, &r, m);
	words_free(&without);
	x_free(out->plan.title);
	out->plan.title = x_asprintf("restore %zu VM%s", n, words_plural(n));
	out->explains = true;
	if (n > 0)
		verb_warn(out,
		    r.how.start ?
			"The old hosts must be off: xendeck cannot look for "
			"second copies on hosts that it does not know." :
			"No VM is started without --start.");
	rc = verb_restore_save_marks(out, &changes, m, err);
	buf_free(&changes);
	return rc;
}

static int
plan_settings(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *file = verb_call_option(call, "--to"),
		   *store = verb_call_option(call, "--store");
	struct backup_set s = { CONF_NO_CLUSTER, "", "", NULL };
	struct task t;
	uint32_t host;

	if (verb_call_place(&s.cluster, &host, call, m, err) != 0 ||
	    (s.store = confstore_resolve(model_conf(m),
		 store != NULL ? store : CONFSTORE_MAIN, err)) == NULL)
		return -1;
	if (file == NULL)
		return err_set(err, ERR_USAGE, "expected --to FILE");
	backup_task(&t, &out->plan, s, model_conf(m));
	STEP_PUT(&t.args, .file = file);
	task_step(&t, TASK_FINISH, TASKSTEP_GET_SETTINGS, "write %s", file);
	task_add(&out->plan, &t, "write %s", file);
	verb_preview(out,
	    "Write the settings of the last backup in %s to %s. Those in use "
	    "do not change.",
	    s.store, file);
	out->harmless = true;
	return 0;
}

static const struct verb_field all_fields[] = {
	{ "Store", "--store", .offer = verb_backup_offer_stores },
	{ "Start", .option = "--start" },
	{ "Without", .option = "--without" },
	{ "Pool", "--pool", .flags = FIELD_MORE, .offer = offer_pools },
	{ "Host", "--on", .flags = FIELD_MORE, .offer = offer_hosts },
	FIELDS_REVIVE(FIELD_MORE),
	{ .label = NULL },
};

static const struct verb_field settings_fields[] = {
	{ "Store", "--store", .offer = verb_backup_offer_stores },
	{ "File", "--to", .flags = FIELD_REQUIRED },
	{ .label = NULL },
};

const struct verb verb_backup_restore_all = {
	.name = "backup restore --all",
	.title = "Restore every missing VM",
	.options = OPTIONS(OPTION_STORE, OPTION_CLUSTER, OPTION_WITHOUT,
	    { "--start", .help = "start each VM that ran at its backup" },
	    { "--on", "HOST", IS_HOST, .help = "restore all on this host" },
	    { "--pool", "NAME", IS_POOL, .help = "restore all into this pool" },
	    OPTION_WITHOUT_MISSING, OPTION_HOST_DOWN, OPTION_CONTROLLER,
	    OPTION_NO_ENCRYPT, OPTION_SHARED_LINK, OPTION_SECOND_COPY,
	    OPTION_KEEP_IDENTITY,
	    { "--all", .help = "backup restore --all is this command" }),
	.help = "restore every missing VM, after a total loss",
	.details = "The most important VMs come first. It skips those that "
		   "exist, so run it again to continue.",
	.search = "disaster recovery",
	.callings = "disaster recovery",
	.examples = "backup restore --all --store vault --start",
	.plan = plan_all,
	.wants = WANT_POOLS | WANT_MANIFEST | WANT_ALL,
	.subjects = FOR_CLUSTER,
	.rare = true,
	.fields = &(const struct verb_form){ "Restore all VMs",
	    .fields = all_fields },
};

const struct verb verb_backup_settings = {
	.name = "backup settings",
	.title = "Fetch the settings from a store",
	.options = OPTIONS({ "--to", "FILE", IS_REQUIRED, .file = FILE_NEW,
			       .help = "required: a new file on this machine" },
	    OPTION_STORE, OPTION_CLUSTER),
	.help = "fetch xendeck's configuration from a backup store",
	.details =
	    "Each backup stores it, without passwords, URLs and commands.",
	.examples = "backup settings --store vault --to old.conf",
	.plan = plan_settings,
	.offline = true,
	.subjects = FOR_CLUSTER,
	.rare = true,
	.fields = &(const struct verb_form){ "Fetch the settings",
	    .fields = settings_fields },
};

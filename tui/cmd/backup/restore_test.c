/* backup test, and what replica test shares with it. */
#include "tui/cmd/backup/restore_test.h"

#include "core/model/restoretest_vm.h"
#include "core/restore/restore.h"
#include "tui/call/form_fields.h"
#include "tui/cmd/backup/list.h"

enum { DAY_S = 86400 };

int
verb_test_read(struct restoretest *t, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	*t = (struct restoretest){ .id = restoretest_draw(call->seed),
		.pool = verb_call_option(call, "--pool"),
		.force = verb_call_flag(call, "--force") };
	if (verb_call_number(&t->seconds, call, "--wait", DAY_S, err) != 0)
		return -1;
	return verb_call_host(&t->host, verb_call_option(call, "--on"), m, err);
}

void
verb_test_explain(struct verb_result *out, const struct restoretest *t,
    const char *vm, const struct model *m)
{
	verb_preview(out,
	    "Boot a copy of %s on %s, in a network of its own. Run its checks "
	    "or a ping against the copy, then delete it. %s itself is not "
	    "touched.",
	    vm, model_host(m, t->host)->name, vm);
	out->harmless = true;
}

static int
plan_backup(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct manifest *x;
	struct restoretest t;

	if (verb_test_read(&t, call, m, err) != 0)
		return -1;
	t.by_id = verb_call_option(call, "--backup") != NULL;
	x = restore_manifest(m, verb_call_stored_vm(call, 0),
	    verb_call_option(call, "--backup"), err);
	if (x == NULL || verb_backup_check_newest(call, m, err) != 0 ||
	    restoretest_plan_backup(&out->plan, &t, x, m, err) != 0)
		return -1;
	verb_backup_warn(out, m);
	verb_test_explain(out, &t, x->vm, m);
	return 0;
}

const struct verb verb_backup_test = {
	.name = "backup test",
	.title = "Test a backup by booting it",
	.operands = { OPERAND_VM,
	    { "ID", .type = IS_POINT | IS_OPTIONAL, .option = "--backup",
		.alias = "--id" } },
	.options = OPTIONS(OPTION_WAIT,
	    { "--backup", "ID", IS_POINT,
		.help =
		    "or a day or time; by default the newest undamaged one" },
	    OPTION_CLUSTER, OPTION_STORE,
	    { "--on", "HOST", IS_HOST, .help = "restore on this host" },
	    { "--pool", "NAME", IS_POOL, .help = "restore into this pool" },
	    OPTION_FORCE),
	.help = "boot a backup in an isolated network, and check it",
	.details =
	    "The copy keeps its addresses, and must answer the VM's checks, or "
	    "else a ping. For a schedule, see protect --test.",
	.callings = "test, test restore",
	.examples = "backup test web1",
	.plan = plan_backup,
	.wants = WANT_POOLS | WANT_MANIFEST,
	.subjects = FOR_BACKUP | FOR_VM,
	.fields = &verb_backup_test_form,
};

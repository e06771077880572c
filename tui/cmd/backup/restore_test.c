/* backup test and replica test. */
#include "core/model/restoretest_vm.h"
#include "core/restore/restore.h"
#include "core/restore/restoretest.h"
#include "tui/call/choices.h"
#include "tui/cmd/backup/list.h"

enum { DAY_S = 86400 };

static int
read_test(struct restoretest *t, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	*t = (struct restoretest){ .id = restoretest_draw(call->seed),
		.pool = verb_call_option(call, "--pool"),
		.force = verb_call_flag(call, "--force") };
	if (verb_call_count(call, 1, err) != 0 ||
	    verb_call_number(&t->seconds, call, "--wait", DAY_S, err) != 0)
		return -1;
	return verb_call_host(&t->host, verb_call_option(call, "--on"), m, err);
}

static void
explain(struct verb_result *out, const struct restoretest *t, const char *vm,
    const struct model *m)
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

	if (read_test(&t, call, m, err) != 0)
		return -1;
	t.by_id = verb_call_option(call, "--backup") != NULL;
	x = restore_manifest(m, verb_call_stored_vm(call, 0),
	    verb_call_option(call, "--backup"), err);
	if (x == NULL ||
	    restoretest_plan_backup(&out->plan, &t, x, m, err) != 0)
		return -1;
	verb_backup_warn(out, m);
	explain(out, &t, x->vm, m);
	return 0;
}

static int
plan_replica(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);
	struct restoretest t;

	if (vm == NULL || read_test(&t, call, m, err) != 0 ||
	    restoretest_plan_replica(&out->plan, &t, vm, m, err) != 0)
		return -1;
	explain(out, &t, vm->name, m);
	return 0;
}

/* clang-format off */
#define OPTION_WAIT { "--wait", NULL, "SECONDS", "for its answers; by default test_wait, 300" }
#define OPTION_FORCE { "--force", NULL, NULL, "even with memory that a failover needs" }
/* clang-format on */

const struct verb verb_backup_test = {
	.name = "backup test",
	.group = GROUP_BACKUP,
	.args = "VM",
	.options = OPTIONS(OPTION_WAIT,
	    { "--backup", NULL, "ID",
		"or a day or time; by default the newest undamaged one" },
	    OPTION_CLUSTER, OPTION_STORE,
	    { "--on", NULL, "HOST", "restore on this host" },
	    { "--pool", NULL, "NAME", "restore into this pool" }, OPTION_FORCE),
	.help = "boot a backup in an isolated network, and check it",
	.details =
	    "The copy keeps its addresses, and must answer the VM's checks, or "
	    "else a ping. For a schedule, see protect --test.",
	.examples = "backup test web1",
	.plan = plan_backup,
	.wants = WANT_POOLS | WANT_MANIFEST,
	.subjects = FOR_BACKUP | FOR_VM,
	.fields = &verb_backup_test_form,
};

static const struct verb_field replica_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "On", "--on", .offer = offer_hosts },
	{ "Seconds", "--wait", .flags = FIELD_MORE },
	{ "Force", "--force", .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb verb_replica_test = {
	.name = "replica test",
	.group = GROUP_BACKUP,
	.args = "VM",
	.options = OPTIONS({ "--on", NULL, "HOST",
			       "that host's replica; by default the newest" },
	    OPTION_WAIT, OPTION_FORCE),
	.help = "boot a replica's clone in isolation, and check it",
	.details = "It is as backup test, but copies no data. Replication goes "
		   "on meanwhile.",
	.examples = "replica test sandbox2",
	.plan = plan_replica,
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = offer_fits_replicated,
	.fields = &(const struct verb_form){ "Test a replica",
	    .fields = replica_fields },
};

/* replica test. */
#include "tui/call/choices.h"
#include "tui/cmd/backup/restore_test.h"

static int
plan_replica(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);
	struct restoretest t;

	if (vm == NULL || verb_test_read(&t, call, m, err) != 0 ||
	    restoretest_plan_replica(&out->plan, &t, vm, m, err) != 0)
		return -1;
	verb_test_explain(out, &t, vm->name, m);
	return 0;
}

static const struct verb_field replica_fields[] = {
	{ "VM", .offer = offer_vms },
	{ "On", "--on", .offer = offer_hosts },
	{ "Seconds", "--wait", .flags = FIELD_MORE },
	{ "Force", "--force", .flags = FIELD_MORE },
	{ .label = NULL },
};

const struct verb verb_replica_test = {
	.name = "replica test",
	.title = "Test a replica by booting it",
	.operands = { OPERAND_VMS },
	.options =
	    OPTIONS({ "--on", "HOST", IS_HOST,
			.help = "that host's replica; by default the newest" },
		OPTION_WAIT, OPTION_FORCE),
	.help = "boot a replica's clone in isolation, and check it",
	.details = "It is as backup test, but copies no data. Replication goes "
		   "on meanwhile.",
	.examples = "replica test sandbox2",
	.plan = plan_replica,
	.each_vm = true,
	.wants = WANT_POOLS,
	.subjects = FOR_VM,
	.fits = offer_fits_replicated,
	.fields = &(const struct verb_form){ "Test a replica",
	    .fields = replica_fields },
};

/* replica choose. */
#include <stdio.h>

#include "core/model/defdiff.h"
#include "core/pools/copies.h"
#include "core/safety/safety.h"
#include "tui/commands/verb_offers.h"

static int
check_host(const struct vm *vm, const struct host *h, const struct model *m,
    struct err *err)
{
	if (h->cluster != vm->cluster)
		return err_set(err, ERR_USAGE, "%s is not in the cluster of %s",
		    h->name, vm->name);
	if (!copyindex_is_known(m, h->id))
		return err_set(err, ERR_UNREACHABLE,
		    "%s is unreachable, or does not report its copies; see "
		    "xendeck doctor",
		    h->name);
	for (const struct vm_copy *c = vm->copies; c < vm->copies + vm->ncopies;
	     c++)
		if (c->host != h->id &&
		    model_host(m, c->host)->health == HOST_LIVE)
			return err_set(err, ERR_REFUSED,
			    "%s runs on %s; shut it down there first", vm->name,
			    model_host(m, c->host)->name);
	if (current_arrival(m, vm) != NULL)
		return err_set(err, ERR_REFUSED,
		    "a move of %s is not finished; run: xendeck repair %s",
		    vm->name, vm->name);
	return safety_writable(model_conf(m), vm->cluster, err);
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);
	uint32_t on, absent;

	if (vm == NULL ||
	    verb_call_host(&on, verb_call_option(call, "--on"), m, err) != 0)
		return -1;
	if (on == MODEL_NONE)
		return err_set(err, ERR_USAGE, "missing --on HOST");
	if (check_host(vm, model_host(m, on), m, err) != 0 ||
	    copies_plan_claim(&out->plan, m, vm, on, err) != 0)
		return -1;
	verb_warn(out,
	    "%s goes on from its disks on %s. What another host has written is "
	    "set aside by the next round of replication.",
	    vm->name, model_host(m, on)->name);
	if ((absent = current_absent_peer(m, vm)) != MODEL_NONE)
		verb_warn(out, "%s is unreachable and may have a newer copy.",
		    model_host(m, absent)->name);
	snprintf(out->word, sizeof out->word, "%s", vm->name);
	return 0;
}

static void
offer_copies(struct field_offer *out, const struct verb_call *call,
    const struct model *m)
{
	struct err ignored;
	const struct vm *vm = verb_call_vm(call, m, &ignored);

	for (uint32_t i = 0; vm != NULL && i < model_nhosts(m); i++) {
		const struct hostcopy *c = copyindex_on(m, vm, i);

		if (model_host(m, i)->cluster == vm->cluster &&
		    def_of_vm(m, vm, i) != NULL)
			field_choice(out, model_host(m, i)->name,
			    "generation %lld%s",
			    c != NULL ? (long long)c->r.lineage.generation : 0,
			    vm_copy_on(vm, i) != NULL ? ", runs there" : "");
	}
}

static bool
needs_choice(const struct vm *vm, const struct model *m)
{
	return current_check_split(m, vm, NULL) != 0 ||
	    current_check_doubt(m, vm, NULL) != 0;
}

static const struct verb_field fields[] = {
	{ "VM", .offer = offer_vms },
	{ "On", "--on", .offer = offer_copies },
	{ .label = NULL },
};

const struct verb verb_replica_choose = {
	.name = "replica choose",
	.group = GROUP_HA,
	.args = "VM",
	.options =
	    OPTIONS({ "--on", NULL, "HOST", "the host that has that copy" }),
	.help = "choose which copy of a VM's disks is the current one",
	.details =
	    "For two copies that have both been written, or if a host "
	    "that may have a newer one is unreachable. It changes no disk.",
	.examples = "replica choose sandbox2 --on zeisig",
	.plan = plan,
	.subjects = FOR_VM,
	.fits = needs_choice,
	.fields =
	    &(const struct verb_form){ "Choose the current copy", fields },
};

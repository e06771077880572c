/* replica choose. */
#include <stdio.h>
#include <string.h>

#include "core/model/defdiff.h"
#include "core/pools/copies.h"
#include "core/pools/replicate.h"
#include "core/safety/safety.h"
#include "tui/commands/verb_offers.h"

static int
check_host(const struct vm *vm, const struct host *h, const struct model *m,
    struct err *err)
{
	if (h->cluster != vm->cluster)
		return err_set(err, ERR_USAGE, "%s is not in the cluster of %s",
		    h->name, vm->name);
	if (!copyindex_is_known(m, h->id) &&
	    model_conf(m)->hosts[h->id].transport != TRANSPORT_SIM)
		return err_set(err, ERR_UNREACHABLE,
		    "%s is unreachable, or does not report its copies; see "
		    "xendeck doctor",
		    h->name);
	for (const struct vm_copy *c = vm->copies; c < vm->copies + vm->ncopies;
	     c++)
		if (c->host != h->id &&
		    model_host(m, c->host)->health == HOST_LIVE)
			return err_set(err, ERR_REFUSED,
			    "%s runs on %s; shut it down there first, or run: "
			    "xendeck kill %s --on %s",
			    vm->name, model_host(m, c->host)->name, vm->name,
			    model_host(m, c->host)->name);
	if (current_arrival(m, vm) != NULL)
		return err_set(err, ERR_REFUSED,
		    "a move of %s is not finished; run: xendeck repair %s",
		    vm->name, vm->name);
	return safety_writable(model_conf(m), vm->cluster, err);
}

/* A VM that no host defines is known only by its records. */
static const struct vm *
find_vm(struct vm *lost, char name[OBS_NAME_MAX + 1], uint32_t host,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	const struct vm *vm = verb_call_vm(call, m, err);
	const struct hostcopy *c;

	for (size_t at = 0; vm == NULL && call->args.n == 1 &&
	     (c = copyindex_next(m, NULL, &at)) != NULL;)
		if (c->host == host && c->r.mark[0] != '\0' &&
		    strcmp(c->r.vm, call->args.v[0]) == 0) {
			*lost = copyindex_subject(name, m, c);
			vm = lost;
		}
	return vm;
}

/* The host's complete replica, unless it has other disks of its own for the VM.
 */
static const struct hostcopy *
replica_on(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);
	const struct def *d = def_of_vm(m, vm, host);

	if (c == NULL || c->r.mark[0] == '\0' ||
	    (c->r.role != COPYRECORD_REPLICA &&
		c->r.role != COPYRECORD_PROMOTING))
		return NULL;
	return d == NULL || copyindex_has_disk_of(c, d) ? c : NULL;
}

/* The VM may be running on a host that is away, so that takes a failover. */
static int
plan_promotion(struct verb_result *out, const struct vm *vm,
    const struct hostcopy *c, const struct model *m, struct err *err)
{
	const struct hostcopy *top = current_newest(m, vm);
	const struct replica r = { c->host,
		current_holder_by(m, top != NULL ? top : c), c->r.ms, c, "" };
	char which[REPLICATION_TEXT], path[TASK_VALUE];

	if (r.source != MODEL_NONE &&
	    model_host(m, r.source)->health != HOST_LIVE)
		return err_set(err, ERR_REFUSED,
		    "%s has only a replica, and %s is unreachable; if it is "
		    "down, "
		    "run: xendeck failover %s",
		    model_host(m, c->host)->name, model_host(m, r.source)->name,
		    model_host(m, r.source)->name);
	replicate_plan_promotion(&out->plan, path, &r, vm, m);
	replication_put_time(which, m, &r);
	verb_warn(out, "%s goes on from %s on %s, without its later writes.",
	    vm->name, which, model_host(m, c->host)->name);
	return 0;
}

static int
plan_claim(struct verb_result *out, const struct vm *vm, uint32_t host,
    const struct model *m, struct err *err)
{
	if (copies_plan_claim(&out->plan, m, vm, host, err) != 0)
		return -1;
	verb_warn(out, "%s goes on from its disks on %s.", vm->name,
	    model_host(m, host)->name);
	return 0;
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const struct hostcopy *replica;
	char name[OBS_NAME_MAX + 1];
	const struct vm *vm;
	uint32_t on, absent;
	struct vm lost;

	if (verb_call_host(&on, verb_call_option(call, "--on"), m, err) != 0 ||
	    (vm = find_vm(&lost, name, on, call, m, err)) == NULL)
		return -1;
	if (on == MODEL_NONE)
		return err_set(err, ERR_USAGE, "missing --on HOST");
	if (check_host(vm, model_host(m, on), m, err) != 0)
		return -1;
	replica = replica_on(m, vm, on);
	if ((replica != NULL ? plan_promotion(out, vm, replica, m, err) :
			       plan_claim(out, vm, on, m, err)) != 0)
		return -1;
	copies_plan_outdate(&out->plan, m, vm, on);
	verb_warn(out,
	    "The next round sets the VM's disks on other hosts aside, and "
	    "overwrites its replicas.");
	if ((absent = current_absent_peer(m, vm)) != MODEL_NONE)
		verb_warn(out, "%s %s and may have a newer copy.",
		    model_host(m, absent)->name, current_why_absent(m, absent));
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

		if (replica_on(m, vm, i) != NULL)
			field_choice(out, model_host(m, i)->name, "a replica");
		else if (model_host(m, i)->cluster == vm->cluster &&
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
	    "For two copies that have both been written, if a host that may "
	    "have a newer one is unreachable, or if a host was reinstalled. A "
	    "replica that you choose becomes the VM's disks. It starts "
	    "nothing.",
	.examples = "replica choose sandbox2 --on zeisig",
	.plan = plan,
	.subjects = FOR_VM,
	.fits = needs_choice,
	.fields = &(const struct verb_form){ "Choose the current copy",
	    .fields = fields },
};

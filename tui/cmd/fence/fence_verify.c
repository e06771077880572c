/* fence verify: tests that a host's fence devices switch that host. */
#include <stdio.h>

#include "core/ha/mains.h"
#include "core/hosts/update.h"
#include "core/model/pacemaker.h"
#include "core/validate/conf_fence.h"
#include "tui/call/form_fields.h"

static int
check_devices(const struct host *h, const struct model *m, struct err *err)
{
	const struct conf_host *c = &model_conf(m)->hosts[h->id];
	const struct conf_host *twin = conf_fence_twin(model_conf(m), c);

	if (c->nfences == 0)
		return err_set(err, ERR_REFUSED,
		    "%s has no fence device; see xendeck help fence add",
		    h->name);
	if (!pacemaker_has_guard(m, h->cluster))
		return err_set(err, ERR_REFUSED,
		    "the hosts verify each other's fence devices, which needs "
		    "guard on the hosts; see xendeck help ha enable");
	if (conf_fence_count_sbd(c) > 0)
		return err_set(err, ERR_REFUSED,
		    "%s has an SBD device, which cannot switch it on", h->name);
	if (twin != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s and %s have the same fence device; correct their "
		    "\"fence\" settings",
		    h->name, twin->name);
	return 0;
}

static int
check_cluster(const struct host *own, bool cuts, const struct model *m,
    struct err *err)
{
	FOR_EACH_HOST (h, m) {
		if (h->cluster != own->cluster)
			continue;
		if (h->health != HOST_LIVE)
			return err_set(err, ERR_UNREACHABLE,
			    "%s is unreachable", h->name);
		if (cuts && h->ncopies > 0)
			return err_set(err, ERR_REFUSED,
			    "only a cut can test an outlet, and a wrong one "
			    "could hit any host. Shut all VMs down first; %s "
			    "has %u running",
			    h->name, h->ncopies);
	}
	return 0;
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	struct update u = { .with_disks = verb_call_flag(call, "--with-disks"),
		.no_encrypt = verb_call_flag(call, "--no-encrypt"),
		.cold = verb_call_flag(call, "--cold") };
	const struct host *h;
	uint32_t host;
	bool cuts;

	if (verb_call_host(&host, call->args.v[0], m, err) != 0 ||
	    verb_call_choice(&u.stuck, call, "--stuck", "block|shutdown",
		err) != 0)
		return -1;
	if (u.stuck == NULL)
		u.stuck = "block";
	h = model_host(m, host);
	cuts = mains_has_outlet(&model_conf(m)->hosts[host]);
	if (check_devices(h, m, err) != 0 ||
	    check_cluster(h, cuts, m, err) != 0 ||
	    update_plan_verify(&out->plan, &u, h, m, err) != 0)
		return -1;
	verb_warn(out,
	    "This shuts %s down. Do not switch it on before the test ends.",
	    h->name);
	if (cuts) {
		verb_warn(out,
		    "%s must be set to boot when its mains return. Without a "
		    "BMC, it boots twice, and must start no VM by itself.",
		    h->name);
		verb_warn(out,
		    "A wrong outlet cuts another machine. Swapped ones leave "
		    "both hosts off, until you switch them on by hand.");
	}
	snprintf(out->word, sizeof out->word, "%s", h->name);
	return 0;
}

const struct verb verb_fence_verify = {
	.name = "fence verify",
	.title = "Test a fence device",
	.operands = { OPERAND_HOST },
	.options = OPTIONS(OPTION_WITH_DISKS, OPTION_NO_ENCRYPT,
	    { "--cold",
		.help = "move VMs that cannot migrate live, with a shutdown" },
	    { "--stuck", "block|shutdown", IS_CHOICE,
		.help =
		    "what to do about VMs that cannot move; default: block" }),
	.help = "test that a fence device switches the right host",
	.details = "It empties the host, shuts it down, switches it on, and "
		   "moves its VMs back. A BMC must report the shutdown. An "
		   "outlet is cut, so no VM may run on any host. It needs ha "
		   "enable. After a failure, the host stays in maintenance.",
	.search = "unverified swapped bmc pdu plug outlet",
	.callings = "verify host, test fence",
	.examples = "fence verify adler --dry-run",
	.plan = plan,
	.promises = RISK_BIT(RISK_UNVERIFIED),
	.wants = WANT_POOLS,
	.subjects = FOR_HOST,
	.rare = true,
};

/* network add and network set. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/config/confedit.h"
#include "core/config/confkey.h"
#include "core/config/confnet.h"
#include "core/doctor/nicleak.h"
#include "tui/call/choices.h"
#include "tui/call/form_fields.h"
#include "tui/cmd/config/settings_options.h"
#include "tui/session/settings.h"

/* A file that already has such a range must still load. */
static int
check_nat_range(const struct conf_network *was, const struct verb_call *call,
    struct err *err)
{
	const char *type = verb_call_option(call, "--type");
	const char *range = verb_call_option(call, "--range"), *rest;
	bool nat = type != NULL ? strcasecmp(type, "nat") == 0 :
				  was != NULL && was->type == NETWORK_NAT;
	uint32_t first, last;

	if (range == NULL && was != NULL)
		range = was->range;
	if (!nat || (rest = confnet_read(&first, range)) == NULL)
		return 0;
	if (confnet_read(&last, rest + strspn(rest, " -")) == NULL)
		last = first;
	for (uint64_t at = first; at <= last; at++)
		if (at % 256 > 0 && at % 256 <= CONFNET_NAT_ROUTER)
			return 0;
	return err_set(err, ERR_CONF,
	    "--range: vif-nat needs addresses that end in 1 to %d",
	    CONFNET_NAT_ROUTER);
}

static void
warn_of_unfiltered(struct verb_result *out, const struct model *m)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct words_list names = { 0 };
	bool any = false;

	FOR_EACH_VM (vm, m)
		if (nicleak_has(vm, LEAK_VLANS, true, m)) {
			words_list_add(&names, vm->name);
			any = true;
		}
	if (!any)
		return;
	words_put(&text, &names);
	verb_warn(out,
	    "These VMs can reach the VLAN, as a NIC has no filter: %s. For "
	    "each, run xendeck nic filter VM, then xendeck reboot VM --cold.",
	    text.p);
	buf_free(&text);
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	const char *type = verb_call_option(call, "--type"), *name;
	const char *vlan = verb_call_option(call, "--vlan");
	char entry[CONFKEY_TEXT];
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	const struct conf_network *was;
	int rc;

	name = call->args.v[0];
	was = confnet_find(model_conf(m), name, NULL);
	if (check_nat_range(was, call, err) != 0)
		return -1;
	out->plan.title = x_asprintf("%s the network %s",
	    was != NULL ? "change" : "add", name);
	out->harmless = true;
	if (was != NULL)
		verb_preview(out, "Its VMs keep their NICs and addresses.");
	if (type != NULL && strcasecmp(type, "bridge") != 0)
		verb_preview(out,
		    "Prepare each host with: xendeck host add HOST "
		    "--forwarding");
	snprintf(entry, sizeof entry, "network.%s", name);
	verb_settings_changes(&changes, entry, call);
	if (was == NULL &&
	    strchr(changes.p, '\t') == NULL) /* it sets nothing */
		confedit_add(&changes, entry, "type", "bridge");
	rc = settings_plan(out, changes.p, 0, m, err);
	if (rc == 0 && vlan != NULL && strpbrk(vlan, "123456789") != NULL)
		warn_of_unfiltered(out, m);
	buf_free(&changes);
	return rc;
}

static const struct verb_option options[] = {
	{ "--type", "bridge|routed|nat", IS_CHOICE,
	    .help = "routed and nat need no bridge" },
	{ "--bridge", "NAME", .help = "by default that of xl.conf" },
	{ "--vlan", "N", .help = "the tag of its guests' frames" },
	{ "--subnet", "IP/N",
	    .help = "such as 192.0.2.0/24; by default guests use DHCP" },
	{ "--range", "IP-IP",
	    .help =
		"the addresses for new VMs; if routed or nat, by default all" },
	{ "--gateway", "IP",
	    .help = "the default route; for routed, a host's address" },
	{ "--dns", "IP,...", IS_SEVERAL, .help = "name servers" },
	{ "--only-on", "HOST,...", IS_HOST | IS_SEVERAL,
	    .help = "where routed or NAT addresses work" },
	{ "--trunk", "yes|no", IS_CHOICE,
	    .help = "its guests may use VLAN tags themselves" },
	{ "--reach-hosts", "yes|no", IS_CHOICE,
	    .help = "its guests may reach hosts, BMCs, NFS and iSCSI" },
	{ .name = NULL },
};

static const struct verb_field fields[] = {
	{ "Network", .help = "a new name adds a network",
	    .offer = offer_networks },
	{ "Type", "--type", .initial = "bridge", SETTING },
	{ "Bridge", "--bridge", SETTING },
	{ "VLAN", "--vlan", SETTING },
	{ "Subnet", "--subnet", SETTING },
	{ "Range", "--range", SETTING },
	{ "Gateway", "--gateway", SETTING },
	{ "DNS", "--dns", SETTING },
	{ "Only on", "--only-on", SETTING },
	{ "Trunk", "--trunk", SETTING },
	{ "Reach hosts", "--reach-hosts", SETTING },
	{ .label = NULL },
};

static const struct verb_form form = { "Network", fields, true };

const struct verb verb_network_add = {
	.name = "network add",
	.title = "Add a network",
	.operands = { { "NETWORK", .type = IS_NETWORK } },
	.options = options,
	.help = "add a named network for VMs",
	.search = "subnet vlan routed nat",
	.callings = "network, vlan, subnet, nat",
	.examples =
	    "network add dmz --subnet 192.0.2.0/24 --gateway 192.0.2.1\n"
	    "network add inner --type nat --subnet 10.8.0.0/24",
	.plan = plan,
	.section = CONF_NETWORK,
	.subjects = FOR_CLUSTER | FOR_SETTING,
	.rare = true,
	.fields = &form,
};

const struct verb verb_network_set = {
	.name = "network set",
	.title = "Change a network",
	.operands = { { "NETWORK", .type = IS_NETWORK } },
	.options = options,
	.help = "change a network",
	.examples = "network set dmz --dns 192.0.2.53",
	.plan = plan,
	.section = CONF_NETWORK,
	.subjects = FOR_CLUSTER | FOR_SETTING,
	.rare = true,
	.fields = &form,
};

/* Puts a VM's NICs into named networks. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/config/confnet.h"
#include "core/create/newvm.h"
#include "core/model/bridge.h"
#include "core/xen/vifspec.h"

static bool
suits(const struct conf_network *net, uint32_t address)
{
	return net->type != NETWORK_NAT ||
	    (address % 256 > 0 && address % 256 <= CONFNET_NAT_ROUTER);
}

static bool
is_known_to_host(const struct model *m, uint32_t host, const char *address)
{
	const struct conf_host *h = &model_conf(m)->hosts[host];
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(model_setup(m, host), "neighbour", NULL,
		    f)) != NULL)
		if (str_same(f->value, address))
			return true;
	return str_same(h->name, address) || str_same(h->address, address) ||
	    str_same(h->migration_address, address);
}

static bool
is_free(const struct conf_network *net, const char *address,
    const struct model *m)
{
	if (str_same(net->gateway, address) || globs_match(net->dns, address))
		return false;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (is_known_to_host(m, i, address))
			return false;
	return newvm_check_address(m, CONF_NO_CLUSTER, address, NULL) == 0;
}

/* The search begins at a place that the name selects. The lowest free address
 * would often be that of a VM whose disks are still being made, or were just
 * deleted and may come back. */
static int
propose(struct newvm *n, int i, const struct confnet_span *range,
    const struct model *m, struct err *err)
{
	const struct conf_network *net = n->nics[i].network;
	const char *name = n->series != NULL ? n->series : n->name;
	uint64_t start = hash_more(HASH_START, name, strlen(name));
	uint32_t size = range->last - range->first + 1;
	char text[CONFNET_TEXT], address[NETSPEC_ADDRESS];
	int skipped = 0;

	/* A bridge has DHCP leases and machines that are switched off. */
	if (net->type == NETWORK_BRIDGE && net->range == NULL)
		return err_set(err, ERR_REFUSED,
		    "--network: cannot know which addresses of %.60s are free. "
		    "Give an address, or reserve some for VMs: xendeck network "
		    "set %.60s --range FIRST-LAST",
		    net->name, net->name);
	for (int k = 0; k < n->nnics; k++)
		if (str_same(n->nics[k].network_name, net->name))
			skipped += n->nth + (k < i);
	start %= size;
	if (!suits(net, range->first + (uint32_t)start) &&
	    start >= CONFNET_NAT_ROUTER)
		start -= CONFNET_NAT_ROUTER;
	for (uint32_t k = 0; k < size; k++) {
		uint32_t at = range->first + (uint32_t)((start + k) % size);

		if (!suits(net, at) ||
		    !is_free(net, confnet_text(text, at), m) || skipped-- > 0)
			continue;
		snprintf(address, sizeof address, "%s/%d", text, range->prefix);
		return netspec_add_address(&n->net, i, address, err);
	}
	return err_set(err, ERR_REFUSED, "--network: %s has no free address",
	    net->name);
}

static int
check_addresses(const struct conf_network *net, const struct netspec_nic *nic,
    struct err *err)
{
	uint32_t at;

	if (net->type != NETWORK_BRIDGE &&
	    (nic->naddresses != 1 || !netspec_has(nic, NETSPEC_V4)))
		return err_set(err, ERR_USAGE,
		    "--address: a NIC in %s needs one fixed IPv4 address",
		    net->name);
	for (int k = 0; net->subnet != NULL && k < nic->naddresses; k++) {
		const char *address = nic->addresses[k];
		char text[CONFNET_TEXT];

		if (confnet_read(&at, address) == NULL)
			continue;
		if (!confnet_has(net, address))
			return err_set(err, ERR_USAGE,
			    "--address: %s is outside %s, which is %s", address,
			    net->name, net->subnet);
		if (str_same(net->gateway, confnet_text(text, at)))
			return err_set(err, ERR_USAGE,
			    "--address: %s is the gateway of %s", text,
			    net->name);
		if (!suits(net, at))
			return err_set(err, ERR_USAGE,
			    "--address: vif-nat needs one that ends in 1 to %d",
			    CONFNET_NAT_ROUTER);
	}
	return 0;
}

static int
join(struct newvm *n, int i, const struct model *m, struct err *err)
{
	struct newvm_nic *nic = &n->nics[i];
	const struct conf_network *net =
	    confnet_find(model_conf(m), nic->network_name, err);
	struct confnet_span range;

	if (net == NULL)
		return err_prefix(err, "--network");
	if (nic->bridge != NULL || nic->vlan > 0)
		return err_set(err, ERR_USAGE,
		    "--network: it decides the bridge and VLAN of NIC %d",
		    i + 1);
	if (n->host != MODEL_NONE &&
	    !confnet_works_on(net, model_host(m, n->host)->name))
		return err_set(err, ERR_REFUSED,
		    "--network: %s works only on %.200s", net->name,
		    net->hosts);
	nic->network = net;
	nic->bridge = net->bridge;
	nic->vlan = net->vlan;
	if ((n->net.named >> i & 1) == 0 && confnet_range(&range, net) &&
	    propose(n, i, &range, m, err) != 0)
		return -1;
	return check_addresses(net, &n->net.nics[i], err);
}

/* A VM has one default route, so the first that is offered stays. */
static void
take_routes(struct netspec *spec, int i, const struct conf_network *net)
{
	char router[CONFNET_TEXT], item[TASK_VALUE];
	const char *gateway = net->gateway;
	uint32_t own;

	if (net->type == NETWORK_NAT &&
	    confnet_read(&own, spec->nics[i].addresses[0]) != NULL)
		gateway = confnet_text(router, own + CONFNET_NAT_ROUTER);
	if (gateway != NULL) {
		snprintf(item, sizeof item, "%d=%s", i + 1, gateway);
		netspec_add_gateways(spec, item, NULL);
	}
	netspec_inherit(spec, NULL, net->dns);
}

int
newvm_join(struct newvm *n, const struct model *m, struct err *err)
{
	for (int i = 0; i < n->nnics; i++)
		if (n->nics[i].network_name != NULL && join(n, i, m, err) != 0)
			return -1;
	if (netspec_add_gateways(&n->net, n->gateways, err) != 0)
		return -1;
	for (int i = 0; i < n->nnics; i++)
		if (n->nics[i].network != NULL)
			take_routes(&n->net, i, n->nics[i].network);
	return 0;
}

static bool
is_inside(const struct netspec *spec, const struct conf_network *net)
{
	for (int i = 0; i < spec->nnics; i++)
		for (int k = 0; k < spec->nics[i].naddresses; k++)
			if (confnet_has(net, spec->nics[i].addresses[k]))
				return true;
	return false;
}

/* `owner` becomes "network office" or "host adler". */
static void
find_dns(char owner[TASK_VALUE], struct netspec *net, uint32_t host,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	const struct inventory *inv = inventory_of(m);
	const char *name = model_host(m, host)->name;

	for (size_t i = 0; i < conf->nnetworks; i++) {
		const struct conf_network *named = &conf->networks[i];

		if (confnet_works_on(named, name) && is_inside(net, named))
			netspec_inherit(net, NULL, named->dns);
		if (net->ndns > 0) {
			snprintf(owner, TASK_VALUE, "network %s", named->name);
			return;
		}
	}
	for (size_t i = 0; i < inv->nresolvers; i++)
		if (inv->resolvers[i].host == host)
			netspec_borrow_dns(net, inv->resolvers[i].address);
	snprintf(owner, TASK_VALUE, "host %s", name);
}

void
newvm_supply_dns(struct newvm *n, bool edited, const struct model *m)
{
	char owner[TASK_VALUE], list[NETSPEC_LIST];
	struct netspec net = n->net;

	if (!netspec_lacks_dns(&net))
		return;
	find_dns(owner, &net, n->host, m);
	netspec_dns(list, &net);
	if (edited) {
		STEP_PUT(&n->task.args, .image.default_dns = list);
	} else if (net.ndns == 0) {
		newvm_tell(n,
		    "Warning: %s has no name server that the VM can use; --dns "
		    "sets one.",
		    owner);
	} else {
		n->net = net;
		newvm_tell(n,
		    "It uses the name servers of %s: %.200s. --dns sets "
		    "others.",
		    owner, list);
	}
}

const char *
newvm_nic_text(char out[TASK_VALUE], const struct newvm *n, int i)
{
	const struct netspec_nic *nic = &n->net.nics[i];
	const char *gateway = nic->gateways[NETSPEC_V4];

	snprintf(out, TASK_VALUE, "%s in %s%s%s%s%s",
	    nic->naddresses > 0 ? nic->addresses[0] : "no fixed address",
	    n->nics[i].network_name, *gateway != '\0' ? ", gateway " : "",
	    gateway, n->net.ndns > 0 ? ", DNS " : "", n->net.dns[0]);
	return out;
}

const char *
newvm_nic_warning(const struct newvm *n, int i)
{
	if (n->type != VM_TYPE_HVM || n->nics[i].network->type != NETWORK_NAT)
		return NULL;
	return "Warning: vif-nat serves no emulated NIC, so the guest needs "
	       "Xen's PV drivers.";
}

/* An administrator's own default script gets no filter anyway. */
static void
put_trunk(struct buf *spec, const char *usual)
{
	char plain[OBS_TEXT_MAX + 1];

	if (usual == NULL)
		usual = confnet_script(NETWORK_BRIDGE);
	if (vifspec_is_known_script(usual))
		buf_printf(spec, ",script=%s" VIFSPEC_TRUNK,
		    vifspec_plain_script(plain, usual));
}

void
newvm_put_link(struct buf *spec, const struct newvm *n, int i,
    const struct model *m)
{
	const struct hostsetup *setup = model_setup(m, n->host);
	const struct newvm_nic *nic = &n->nics[i];
	const char *bridge = nic->bridge != NULL ?
	    nic->bridge :
	    hostsetup_get(setup, "xl.conf", "vif.default.bridge");
	const char *script =
	    hostsetup_get(setup, "xl.conf", "vif.default.script");
	bool ovs = script != NULL && strstr(script, "openvswitch") != NULL;

	if (nic->network != NULL && nic->network->type != NETWORK_BRIDGE) {
		buf_printf(spec, ",script=%s",
		    confnet_script(nic->network->type));
		return;
	}
	if (nic->network != NULL &&
	    bridge_type(m, n->host, &(struct obs_nic){ .script = NULL }) !=
		NETWORK_BRIDGE) {
		script = confnet_script(NETWORK_BRIDGE);
		buf_printf(spec, ",script=%s%s", script,
		    nic->network->trunk ? VIFSPEC_TRUNK : "");
	} else if (nic->network != NULL && nic->network->trunk) {
		put_trunk(spec, script);
	}
	if (script == NULL || ovs || strstr(script, "bridge") != NULL ||
	    nic->bridge != NULL)
		buf_printf(spec, ",bridge=%s",
		    bridge != NULL ? bridge : "xenbr0");
	if (nic->vlan > 0)
		buf_printf(spec, ",vlan=%d", nic->vlan);
}

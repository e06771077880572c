/* Judges a change of a named network. A NIC copies its network's settings and
 * does not record the name, so it would keep what the change takes away. The
 * rules for routed and NAT guests do follow: see nicfilter_follow. */
#include "core/network/netchange.h"

#include <stdio.h>

#include "core/base/str.h"
#include "core/base/words.h"
#include "core/config/confnet.h"
#include "core/model/bridge.h"
#include "core/model/defdiff.h"
#include "core/xen/vifspec.h"

/* "BRIDGE" or "BRIDGE.TAG", as a vif has it. Returns out. */
static const char *
link_of(char out[DISK_PATH_MAX], const char *bridge, int vlan,
    const struct model *m, uint32_t host)
{
	char usual[DISK_PATH_MAX];

	bridge_name(usual, m, host,
	    &(struct obs_nic){ .script = confnet_script(NETWORK_BRIDGE) });
	snprintf(out, DISK_PATH_MAX, vlan > 0 ? "%.64s.%d" : "%.64s",
	    bridge != NULL ? bridge : usual, vlan);
	return out;
}

static bool
moves(const struct conf_network *was, const struct conf_network *is,
    const struct model *m, uint32_t host)
{
	char before[DISK_PATH_MAX], after[DISK_PATH_MAX];

	return is->type != NETWORK_BRIDGE ||
	    !str_same(link_of(before, was->bridge, was->vlan, m, host),
		link_of(after, is->bridge, is->vlan, m, host));
}

/* Whether the NIC's address says that it was made for another network. */
static bool
is_of_another(const struct obs_nic *nic, const struct conf_network *n,
    const struct model *m, uint32_t host)
{
	const struct conf *conf = model_conf(m);
	uint32_t address;

	if (n->subnet == NULL || confnet_read(&address, nic->ip) == NULL ||
	    confnet_has(n, nic->ip))
		return false;
	for (size_t i = 0; i < conf->nnetworks; i++) {
		const struct conf_network *other = &conf->networks[i];

		if (other != n && !moves(n, other, m, host) &&
		    (other->subnet == NULL || confnet_has(other, nic->ip)))
			return true;
	}
	return false;
}

/* Whether the NIC may have been made for that network on a bridge. */
static bool
fits(const struct obs_nic *nic, const struct conf_network *n,
    const struct model *m, uint32_t host)
{
	char own[DISK_PATH_MAX], wanted[DISK_PATH_MAX];

	if (is_of_another(nic, n, m, host))
		return false;
	if (n->trunk && !str_same(vifspec_suffix(nic->script), VIFSPEC_TRUNK))
		return false;
	return bridge_type(m, host, nic) == NETWORK_BRIDGE &&
	    str_same(link_of(own, nic->bridge, 0, m, host),
		link_of(wanted, n->bridge, n->vlan, m, host));
}

/* The host on which the VM is defined or runs with a NIC that fits; or
 * MODEL_NONE. */
static uint32_t
find_fitting_nic(const struct vm *vm, const struct conf_network *n,
    const struct model *m)
{
	const struct def *d =
	    vm->defined ? def_of_vm(m, vm, vm->def_host) : NULL;

	for (size_t i = 0; d != NULL && i < d->nnics; i++)
		if (fits(&d->nics[i], n, m, vm->def_host))
			return vm->def_host;
	for (size_t i = 0; vm->ncopies > 0 && i < vm->detail.nnics; i++)
		if (fits(&vm->detail.nics[i], n, m, vm->host))
			return vm->host;
	return MODEL_NONE;
}

static int
check_network(const struct conf_network *was, const struct conf_network *is,
    const struct model *m, struct err *err)
{
	struct words_list names = { 0 };
	bool is_moved = false;
	char text[150];

	FOR_EACH_VM (vm, m) {
		const uint32_t host = find_fitting_nic(vm, was, m);

		if (host == MODEL_NONE)
			continue;
		is_moved |= moves(was, is, m, host);
		words_list_add(&names, vm->name);
	}
	words_text(text, sizeof text, &names);
	if (is_moved)
		return err_set(err, ERR_REFUSED,
		    "NICs that fit the network %.64s would keep their bridge "
		    "and VLAN: %s. Add a network with another name, and move "
		    "its VMs with xendeck nic remove and xendeck nic add",
		    was->name, text);
	if (names.n > 0 && was->trunk && !is->trunk)
		return err_set(err, ERR_REFUSED,
		    "NICs that fit the network %.64s would stay trunks: %s. "
		    "For each, first run xendeck set VM --filter-nic NUMBER, "
		    "and if it runs, xendeck reboot VM --cold",
		    was->name, text);
	return 0;
}

int
netchange_check(const struct conf *next, const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);

	for (size_t i = 0; i < conf->nnetworks; i++) {
		const struct conf_network *was = &conf->networks[i];
		const struct conf_network *is =
		    confnet_find(next, was->name, NULL);

		if (is != NULL && was->type == NETWORK_BRIDGE &&
		    check_network(was, is, m, err) != 0)
			return -1;
	}
	return 0;
}

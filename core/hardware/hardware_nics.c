/* Adds and removes a VM's NICs. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/actions/nicfilter.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "core/commands/argv.h"
#include "core/commands/probe.h"
#include "core/config/confnet.h"
#include "core/create/newvm.h"
#include "core/hardware/hardware_priv.h"
#include "core/model/bridge.h"
#include "core/network/netspec.h"
#include "core/network/vlan.h"
#include "core/pools/drbdlink.h"
#include "core/xen/defread.h"
#include "core/xen/vifspec.h"
#include "core/xen/xledit.h"
#include "core/xen/xlpatch.h"

/* An Open vSwitch bridge has its VLAN after a dot, and is no interface. */
static int
probe_bridge(struct hardware *h, const char *bridge, struct err *err)
{
	if (bridge == NULL || strchr(bridge, '.') != NULL)
		return 0;
	return hardware_probe(h, PROBE_BRIDGE, bridge, "the bridge must exist",
	    err);
}

static int
apply_script(char *spec, size_t size, const struct hardware *h, struct err *err)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc;

	buf_puts(&text, spec);
	rc = vlan_rewrite(&text, h->m, h->host, err);
	nicfilter_add(&text, h->m, h->host);
	if (rc == 0 && text.len >= size)
		rc = err_set(err, ERR_USAGE, "--add-nic: it is too long");
	snprintf(spec, size, "%s", text.p);
	buf_free(&text);
	return rc;
}

/* `ip` is NULL for a free address. */
static int
choose_address(struct newvm *n, struct hardware *h,
    const struct conf_network *net, const char *ip, struct err *err)
{
	char address[TASK_VALUE];
	struct confnet_span span;

	if (ip != NULL && confnet_range(&span, net)) {
		snprintf(address, sizeof address, "%s/%d", ip, span.prefix);
		if (netspec_read(&n->net, address, NULL, NULL, err) != 0)
			return -1;
	}
	if (newvm_join(n, h->m, err) != 0)
		return -1;
	if (n->net.nics[0].naddresses == 0)
		return 0;
	ip = n->net.nics[0].addresses[0];
	ip = arena_strndup(&h->mem, ip, strcspn(ip, "/"));
	if (newvm_check_address(h->m, h->vm->cluster, ip, err) != 0)
		return -1;
	return hardware_probe(h, PROBE_UNUSED, ip, "the address must be free",
	    err);
}

/* Replaces a network's name at the start of *given by its settings. */
static int
expand_network(const char **given, struct hardware *h, const char *ip,
    struct err *err)
{
	const char *name = arena_strndup(&h->mem, *given, strcspn(*given, ","));
	const struct conf_network *net =
	    confnet_find(model_conf(h->m), name, NULL);
	struct newvm n = { .name = h->vm->name,
		.host = h->host,
		.type = h->d->type,
		.nics = { { .network_name = name } },
		.nnics = 1 };
	char text[TASK_VALUE];
	struct buf spec = BUF_INIT(BUF_UNLIMITED);

	if (net == NULL)
		return 0;
	if (ip != NULL && strchr(ip, '/') != NULL)
		return err_set(err, ERR_USAGE,
		    "--add-nic: give ip= without a prefix length");
	if (choose_address(&n, h, net, ip, err) != 0)
		return -1;
	newvm_put_link(&spec, &n, 0, h->m);
	if (ip == NULL)
		newvm_put_addresses(&spec, &n.net.nics[0]);
	buf_puts(&spec, *given + strlen(name));
	*given = arena_strdup(&h->mem, spec.len > 0 ? spec.p + 1 : "");
	buf_free(&spec);
	buf_printf(&h->out->told, "Set this inside the guest: %s\n",
	    newvm_nic_text(text, &n, 0));
	if (newvm_nic_warning(&n, 0) != NULL)
		buf_printf(&h->out->told, "%s\n", newvm_nic_warning(&n, 0));
	if (net->type == NETWORK_BRIDGE)
		return 0;
	if (net->hosts != NULL)
		buf_printf(&h->out->told, "%s can then run only on: %s\n",
		    h->vm->name, net->hosts);
	return hardware_probe(h, PROBE_FORWARDS, confnet_script(net->type),
	    "the host must forward its packets", err);
}

/* xl ignores a setting that it does not know (xl_parse.c, parse_nic_config). */
static int
check_nic_keys(const char *spec, struct err *err)
{
	static const char *const keys[] = { "type", "mac", "bridge", "netdev",
		"gatewaydev", "ip", "script", "backend", "vifname", "model",
		"rate", "forwarddev", "accel", "devid", "mtu", "vlan",
		"trusted", "untrusted" };

	for (const char *s = spec; *s != '\0'; s += *s == ',') {
		char key[40], hint[128];
		struct suggest near;
		bool known = false;

		snprintf(key, sizeof key, "%.*s", (int)strcspn(s, "=,"), s);
		suggest_start(&near, key);
		for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
			known |= strcmp(key, keys[i]) == 0;
			suggest_offer(&near, keys[i]);
		}
		if (!known)
			return err_set(err, ERR_USAGE,
			    "a NIC has no setting '%s'%s", key,
			    suggest_text(&near, hint, sizeof hint));
		s += strcspn(s, ",");
	}
	return 0;
}

/* The running NIC that the definition's has become; or NULL. Without a MAC
 * address only its position tells, while the two lists agree. */
static const struct obs_nic *
running_nic(const struct hardware *h, size_t index)
{
	const struct obs_nic *nic = &h->d->nics[index];
	const struct obs_dom *dom = &h->vm->detail;

	for (size_t i = 0; h->vm->ncopies > 0 && i < dom->nnics; i++) {
		const struct obs_nic *r = &dom->nics[i];

		if (r->mac == NULL)
			continue;
		if (nic->mac != NULL ? strcasecmp(nic->mac, r->mac) == 0 :
				       i == index && dom->nnics == h->d->nnics)
			return r;
	}
	return NULL;
}

static bool
is_nic_called(const struct hardware *h, size_t index, const char *name)
{
	const struct obs_nic *nic = running_nic(h, index);
	char number[24];

	if (nic == NULL)
		nic = &h->d->nics[index];
	snprintf(number, sizeof number, "%zu", index);
	return strcmp(name, number) == 0 ||
	    (nic->mac != NULL && strcasecmp(name, nic->mac) == 0);
}

/* The index of that MAC address or number; else the number of NICs. */
static size_t
find_nic(const struct hardware *h, const char *name)
{
	size_t i = 0;

	while (i < h->d->nnics && !is_nic_called(h, i, name))
		i++;
	return i;
}

/* It always gets a MAC address, which names it on every host. */
int
hardware_add_nic(struct hardware *h, struct err *err)
{
	const char *given = h->c->add_nic;
	char mac[NEWVM_MAC], spec[OBS_TEXT_MAX + 40];
	struct obs_nic nic = { .mac = NULL };
	struct prng random;
	struct action a;

	if (*given == '\0' ||
	    given[strspn(given,
		ARGV_LOWER ARGV_UPPER ARGV_DIGITS "_.:=,/@-")] != '\0')
		return err_set(err, ERR_USAGE,
		    "'%.100s' is not a bridge, or settings such as "
		    "bridge=xenbr0,ip=192.0.2.7",
		    given);
	def_read_nic(&nic, &h->mem, given);
	if (nic.mac != NULL &&
	    !netspec_read_mac((char[NETSPEC_MAC]){ "" }, nic.mac))
		return err_set(err, ERR_USAGE, "'%.100s' is not a MAC address",
		    nic.mac);
	if (nic.mac != NULL && h->c->if_needed &&
	    find_nic(h, nic.mac) < h->d->nnics)
		return 0;
	if (nic.mac != NULL &&
	    newvm_check_address(h->m, h->vm->cluster, nic.mac, err) != 0)
		return -1;
	if (expand_network(&given, h, nic.ip, err) != 0)
		return -1;
	prng_init(&random, h->p->seed);
	newvm_draw_mac(mac, &random, h->m);
	snprintf(spec, sizeof spec, "%s%s%s%s%s", nic.mac == NULL ? "mac=" : "",
	    nic.mac == NULL ? mac : "", nic.mac == NULL ? "," : "",
	    given[strcspn(given, "=,")] != '=' ? "bridge=" : "", given);
	if (check_nic_keys(spec, err) != 0 ||
	    apply_script(spec, sizeof spec, h, err) != 0)
		return -1;
	def_read_nic(&nic, &h->mem, spec);
	xlpatch_put(&h->patch, "vif", spec);
	action_init(&a, ACTION_NIC_ATTACH, h->vm->id);
	a.arg = spec;
	a.probed = true;
	buf_printf(&h->out->told, "NIC: add %s%s\n", spec,
	    hardware_live(h, &a));
	nicfilter_prepare_cluster(&h->checks, &nic, 1, h->m, h->host);
	vlan_prepare_cluster(&h->checks, &nic, 1, h->m, h->host);
	drbdlink_declare_nics(&h->p->risks, &nic, 1, h->vm->cluster, h->m);
	if (vifspec_is_tagged(&nic))
		return hardware_probe(h, PROBE_VLAN, nic.bridge,
		    "the VLAN must work", err);
	return probe_bridge(h, nic.bridge, err);
}

static int
refuse_name(const struct hardware *h, const char *name, struct err *err)
{
	return err_set(err, ERR_USAGE,
	    "%s has no NIC '%.100s'; its definition has %zu, counted from 0",
	    h->vm->name, name, h->d->nnics);
}

/* Without a MAC address it has no name, so all hosts get this host's list. */
static void
drop_nic(struct hardware *h, size_t index)
{
	struct buf text = BUF_INIT(DEFS_FILE_MAX);
	struct xlcfg c;

	if (h->d->nics[index].mac != NULL) {
		xlpatch_drop(&h->patch, "vif", h->d->nics[index].mac);
		return;
	}
	buf_puts(&text, h->d->text);
	xlcfg_locate(&c, &h->mem, text.p, text.len);
	if (c.error == NULL && xledit_item(&text, &c, "vif", index, NULL) == 0)
		xlpatch_diff(&h->patch, h->d->text, text.p);
	buf_free(&text);
}

int
hardware_remove_nic(struct hardware *h, struct err *err)
{
	const struct obs_nic *running;
	size_t i = find_nic(h, h->c->remove_nic);

	if (i == h->d->nnics && h->c->if_needed)
		return 0;
	if (i == h->d->nnics)
		return refuse_name(h, h->c->remove_nic, err);
	running = running_nic(h, i);
	if (running != NULL &&
	    hardware_detach(h, ACTION_NIC_DETACH, running->mac, err) != 0)
		return -1;
	drop_nic(h, i);
	buf_printf(&h->out->told, "NIC %zu: remove%s\n", i,
	    running != NULL ? ", now" : hardware_later(h));
	h->out->doubtful = true;
	return 0;
}

/* Puts the NIC's new vif into `text`, and reads it into `nic`. */
static int
refilter(struct buf *text, struct obs_nic *nic, struct hardware *h, size_t i,
    struct err *err)
{
	const bool on = h->c->filter_nic != NULL;
	const bool all = str_same(h->c->filter_nic, "all");
	struct buf spec = BUF_INIT(BUF_UNLIMITED),
		   quoted = BUF_INIT(BUF_UNLIMITED);
	enum nicfilter_state state;
	struct xlcfg c;
	int rc = 0;

	xlcfg_locate(&c, &h->mem, text->p, text->len);
	buf_printf(&spec, "%s", xlcfg_find(&c, "vif")->v[i]);
	state = nicfilter_state(spec.p, h->m, h->host);
	if (state == NICFILTER_IMPOSSIBLE && !all) {
		rc = err_set(err, ERR_REFUSED,
		    "xendeck cannot filter NIC %zu, which "
		    "has " NICFILTER_OBSTACLES,
		    i);
	} else if (!on &&
	    bridge_type(h->m, h->host, &h->d->nics[i]) != NETWORK_BRIDGE) {
		rc = err_set(err, ERR_REFUSED,
		    "NIC %zu is on no bridge, so it cannot be a trunk. To let "
		    "it reach the hosts, run: xendeck network set NETWORK "
		    "--reach-hosts yes",
		    i);
	} else if (state == NICFILTER_MISSING ||
	    (!all && on != (state == NICFILTER_ON))) {
		nicfilter_set(&spec, on, h->m, h->host);
		xledit_quote(&quoted, spec.p);
		if (xledit_item(text, &c, "vif", i, quoted.p) != 0)
			rc = err_set(err, ERR_FAILED, "cannot change NIC %zu",
			    i);
		buf_printf(&h->out->told, "NIC %zu: %s%s\n", i,
		    on ? "filter it" : "make it a trunk", hardware_later(h));
		h->out->doubtful = true;
	}
	def_read_nic(nic, &h->mem, spec.p);
	buf_free(&quoted);
	buf_free(&spec);
	return rc;
}

/* The hosts are prepared for a NIC that has its filter already, too. */
int
hardware_filter_nics(struct hardware *h, struct err *err)
{
	const struct hardware_change *c = h->c;
	const char *name = c->filter_nic != NULL ? c->filter_nic : c->trunk_nic;
	const bool all = str_same(c->filter_nic, "all");
	struct buf text = BUF_INIT(DEFS_FILE_MAX);
	struct obs_nic *nics;
	size_t n = 0;
	int rc = 0;

	if (name == NULL)
		return 0;
	if (c->remove_nic != NULL ||
	    (name != c->trunk_nic && c->trunk_nic != NULL))
		return err_set(err, ERR_USAGE,
		    "run set once for each of --filter-nic, --trunk-nic and "
		    "--remove-nic");
	if (!all && find_nic(h, name) == h->d->nnics)
		return refuse_name(h, name, err);
	nics = arena_array(&h->mem, h->d->nnics, sizeof *nics);
	buf_puts(&text, h->d->text);
	for (size_t i = 0; rc == 0 && i < h->d->nnics; i++)
		if (all || is_nic_called(h, i, name)) {
			nics[n] = (struct obs_nic){ .mac = NULL };
			rc = refilter(&text, &nics[n++], h, i, err);
		}
	xlpatch_diff(&h->patch, h->d->text, text.p);
	nicfilter_prepare_cluster(&h->checks, nics, n, h->m, h->host);
	drbdlink_declare_nics(&h->p->risks, nics, n, h->vm->cluster, h->m);
	buf_free(&text);
	return rc;
}

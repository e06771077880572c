/* Gives a guest new network settings, or fits its own to the VM's NICs. New
 * settings replace those of every NIC, since old bonds, bridges and routes
 * would contradict them. */
#include "backends/guestedit/guestnet.h"

#include <stdio.h>
#include <string.h>

#include "backends/guestedit/guestedit.h"
#include "backends/guestedit/guestnet_files.h"
#include "backends/guestedit/guestnet_stale.h"

#define COUNT(array)   (sizeof(array) / sizeof((array)[0]))
#define RESOLV_CONF    "/etc/resolv.conf"
#define DHCPCD         "/etc/dhcpcd.conf"
#define CLOUD_CONFIG   "/etc/cloud/cloud.cfg.d"
#define REDHAT_GLOBALS "/etc/sysconfig/network"
#define SUSE_GLOBALS   "/etc/sysconfig/network/config"
#define SUSE_SERVERS   "NETCONFIG_DNS_STATIC_SERVERS"

/* Files that stop a DHCP client or NetworkManager from rewriting resolv.conf.
 */
static const struct {
	const char *directory, *name, *text;
} guards[] = {
	{ "/etc/dhcp/dhclient-enter-hooks.d", "xendeck-dns",
	    "make_resolv_conf() { :; }\n" },
	{ "/etc/NetworkManager/conf.d", "90-xendeck-dns.conf",
	    "[main]\ndns=none\n" },
};

/* The comment marks the line as ours. */
static int
guard_dhcpcd(struct guestfs *g, bool wanted, struct err *err)
{
	static const char lines[] = "# xendeck\nnohook resolv.conf\n";
	const char *text = guestfs_read(g, DHCPCD, err), *at;

	if (text == NULL)
		return -1;
	at = strstr(text, lines);
	if (wanted && at == NULL && *text != '\0')
		text = guestedit_append(g, text, lines);
	else if (!wanted && at != NULL)
		text = taskrun_text(g->run, "%.*s%s", (int)(at - text), text,
		    at + strlen(lines));
	else
		return 0;
	return guestedit_save(g, DHCPCD, text, "name servers", err);
}

static int
write_guards(struct guestfs *g, bool wanted, struct err *err)
{
	for (size_t i = 0; i < COUNT(guards); i++) {
		const char *path = taskrun_text(g->run, "%s/%s",
		    guards[i].directory, guards[i].name);
		int rc = wanted ? guestfs_has(g, guards[i].directory, err) :
				  guestfs_remove(g, path, err);

		if (wanted && rc == 1)
			rc = guestfs_write(g, path, guards[i].text, 0644, err);
		if (rc != 0)
			return -1;
	}
	return guard_dhcpcd(g, wanted, err);
}

/* Search domains and options stay. */
static int
write_resolv_conf(struct guestfs *g, const struct netspec *net, struct err *err)
{
	static const struct guestedit_rule old = {
		.pattern = "^[[:space:]]*(nameserver|#|$)",
	};
	const char *text = guestedit_filter(g, RESOLV_CONF, &old, err);

	if (text == NULL)
		return -1;
	for (int i = 0; i < net->ndns; i++)
		text = guestedit_append(g, text,
		    taskrun_text(g->run, "nameserver %s\n", net->dns[i]));
	return guestfs_write(g, RESOLV_CONF, text, 0644, err);
}

static bool
uses_dhcp(const struct netspec *net)
{
	for (int i = 0; i < net->nnics; i++)
		if (net->nics[i].dhcp)
			return true;
	return false;
}

/* The new settings have the name servers. Whether they reach resolv.conf from
 * there depends on the guest: a generated one is empty while it is off. */
static int
set_resolver(struct guestfs *g, const struct guestnet_files *f,
    const struct netspec *net, struct err *err)
{
	const char *text = guestfs_read(g, RESOLV_CONF, err);
	bool networkd =
	    f->system == GUESTNET_NETPLAN || f->system == GUESTNET_NETWORKD;
	bool manager =
	    f->system == GUESTNET_KEYFILE || f->old.via_network_manager;
	bool generated;

	if (text == NULL ||
	    write_guards(g,
		net->ndns > 0 && uses_dhcp(net) &&
		    f->system == GUESTNET_IFUPDOWN,
		err) != 0)
		return -1;
	generated = *text == '\0' || strstr(text, "127.0.0.53") != NULL;
	if (net->ndns == 0 || (generated && manager))
		return 0;
	if (generated && networkd && f->resolved)
		return guestfs_link(g, RESOLV_CONF,
		    "../run/systemd/resolve/stub-resolv.conf", err);
	return write_resolv_conf(g, net, err);
}

/* The settings that are not in a NIC's own file. */
static int
read_globals(struct guestfs *g, struct guestnet_files *f, struct err *err)
{
	const char *text = "";

	if (f->runs[GUESTNET_IFCFG])
		text = guestfs_read(g, REDHAT_GLOBALS, err);
	else if (f->runs[GUESTNET_WICKED])
		text = guestfs_read(g, SUSE_GLOBALS, err);
	if (text == NULL)
		return -1;
	guestnet_read(&f->old, GUESTNET_IFCFG, "", text);
	if (f->old.dns[0] != '\0')
		return 0;
	if ((text = guestfs_read(g, RESOLV_CONF, err)) == NULL)
		return -1;
	guestnet_read(&f->old, GUESTNET_RESOLVER, "", text);
	return 0;
}

static int
write_globals(struct guestfs *g, const struct guestnet_files *f,
    const struct netspec *net, struct err *err)
{
	static const struct guestedit redhat = { .path = REDHAT_GLOBALS,
		.why = "old gateway removed",
		.rules = {
		    { .pattern = "^(GATEWAY|IPV6_DEFAULT)", .with = "# &" } } };
	struct guestedit suse = { .path = SUSE_GLOBALS,
		.why = "name servers",
		.rules = { { .pattern = "^" SUSE_SERVERS "=.*" } } };
	const char *servers = "";

	for (int i = 0; i < net->ndns; i++)
		servers = taskrun_text(g->run, "%s%s%s", servers,
		    i > 0 ? " " : "", net->dns[i]);
	suse.rules[0].with =
	    taskrun_text(g->run, SUSE_SERVERS "=\"%s\"", servers);
	if (f->runs[GUESTNET_IFCFG])
		return guestedit_apply(g, &redhat, 1, err);
	return f->runs[GUESTNET_WICKED] ? guestedit_apply(g, &suse, 1, err) : 0;
}

/* With DHCP alone, the old name servers probably came from there. */
static void
inherit(struct netspec *net, const struct guestnet_old *old)
{
	char before[NETSPEC_LIST], after[NETSPEC_LIST];
	bool fixed = false, had_servers = net->ndns > 0;

	for (int i = 0; i < net->nnics; i++)
		fixed |= net->nics[i].naddresses > 0;
	if (!fixed)
		return;
	netspec_gateways(before, net);
	netspec_inherit(net, old->gateways,
	    net->nics[0].dhcp ? NULL : old->dns);
	if (strcmp(before, netspec_gateways(after, net)) != 0)
		printf("kept the guest's gateway: %s\n", after);
	if (!had_servers && net->ndns > 0)
		printf("kept the guest's name servers: %s\n",
		    netspec_dns(after, net));
	if (netspec_unrouted(net) != NETSPEC_FAMILIES)
		printf("warning: the guest has no IPv%d gateway in its new "
		       "subnet; --gateway sets one\n",
		    netspec_unrouted(net) == NETSPEC_V4 ? 4 : 6);
}

static void
supply_dns(struct netspec *net, const char *servers)
{
	if (!netspec_lacks_dns(net))
		return;
	netspec_inherit(net, NULL, servers);
	if (net->ndns > 0)
		printf("the guest had no name server, so it uses those of its "
		       "host or network: %s\n",
		    servers);
	else
		puts("warning: no name server is known for the guest; --dns "
		     "sets one");
}

static int
replace(struct guestfs *g, struct guestnet_files *f, struct guestnet_new *n,
    struct err *err)
{
	static const char *const systems[] = {
		[GUESTNET_NETPLAN] = "netplan",
		[GUESTNET_KEYFILE] = "NetworkManager",
		[GUESTNET_IFCFG] = "network-scripts",
		[GUESTNET_WICKED] = "wicked",
		[GUESTNET_NETWORKD] = "systemd-networkd",
		[GUESTNET_IFUPDOWN] = "ifupdown",
	};

	if (read_globals(g, f, err) != 0)
		return -1;
	inherit(&n->net, &f->old);
	supply_dns(&n->net, g->run->args.image.default_dns);
	n->via_network_manager = f->old.via_network_manager;
	n->interfaces_d = f->interfaces_d;
	if (guestnet_files_set_aside(g, f, err) != 0 ||
	    guestnet_files_write(g, f->system, n, err) != 0 ||
	    write_globals(g, f, &n->net, err) != 0 ||
	    guestnet_stale(g, &f->old, &n->net, err) != 0 ||
	    set_resolver(g, f, &n->net, err) != 0)
		return -1;
	if (f->idle_networkd != NULL &&
	    guestfs_link(g,
		"/etc/systemd/system/multi-user.target.wants/"
		"systemd-networkd.service",
		f->idle_networkd, err) != 0)
		return -1;
	printf("wrote the network settings for %s\n", systems[f->system]);
	/* With the setup debian, the operator has named the system. */
	if (f->guessed && strcmp(g->run->args.image.setup, "debian") != 0 &&
	    guestnet_stale_refuse(g, "it has no known network system", err) !=
		0)
		return -1;
	if (f->guessed)
		puts("warning: found neither ifupdown nor another known "
		     "network system in the guest, so it may ignore them");
	return 0;
}

static void
report_nics(const struct guestnet_old *old, const struct guestnet_new *n)
{
	for (int i = 0; i < old->nnics; i++) {
		const struct guestnet_nic *nic = &old->nics[i];
		const char *name = nic->name[0] != '\0' ? nic->name : nic->mac;

		if (nic->slot >= n->net.nnics)
			printf("the settings of %s are unused: the VM has no "
			       "NIC %d\n",
			    name, nic->slot + 1);
		else if (nic->slot >= 0)
			printf("NIC %d is %s, with the settings of %s\n",
			    nic->slot + 1, n->names[nic->slot], name);
		if (nic->guessed && nic->slot < n->net.nnics)
			printf("warning: no MAC address shows that NIC %d was "
			       "%s of %s; check its network\n",
			    nic->slot + 1, name, nic->file);
	}
	if (old->mentions == 0)
		puts("warning: found no settings for a NIC in the guest; "
		     "--address "
		     "writes some");
	if (old->by_hardware)
		puts("warning: the guest selects a NIC by its driver or bus "
		     "address, "
		     "which differ under Xen; --address replaces its settings");
}

/* A bridge with the old machine's MAC would compete with that machine. */
static int
drop_fixed_macs(struct guestfs *g, struct guestnet_file *file, struct err *err)
{
	const struct guestedit edit = { .path = file->path,
		.why = "the MAC is the VM's",
		.rules = {
		    { .pattern = "^[[:space:]]*hwaddress", .with = "# &" } } };

	if (file->format != GUESTNET_IFUPDOWN ||
	    strstr(file->text, "hwaddress") == NULL)
		return 0;
	if (guestedit_apply(g, &edit, 1, err) != 0)
		return -1;
	file->text = guestfs_read(g, file->path, err);
	return file->text != NULL ? 0 : -1;
}

static int
keep(struct guestfs *g, struct guestnet_files *f, const struct guestnet_new *n,
    struct err *err)
{
	for (int i = 0; i < f->n; i++)
		if (drop_fixed_macs(g, &f->v[i], err) != 0)
			return -1;
	if (guestnet_files_translate(g, f, &n->net, err) != 0)
		return -1;
	report_nics(&f->old, n);
	if (n->net.ndns == 0)
		return 0;
	if (write_guards(g, true, err) != 0)
		return -1;
	return write_resolv_conf(g, &n->net, err);
}

/* Without a seed, cloud-init would replace the settings by DHCP. */
static int
stop_cloud_init(struct guestfs *g, struct err *err)
{
	int installed = guestfs_has(g, CLOUD_CONFIG, err);

	if (installed <= 0)
		return installed;
	return guestfs_write(g, CLOUD_CONFIG "/99-xendeck-network.cfg",
	    "network: {config: disabled}\n", 0644, err);
}

int
guestnet_apply(struct guestfs *g, enum guestnet_mode mode, struct err *err)
{
	struct guestnet_new *n = arena_alloc(&g->run->mem, sizeof *n);
	struct guestnet_files *f;
	bool keeps;

	if (netspec_get(&n->net, &g->run->args.image, err) != 0 ||
	    (f = guestnet_files_read(g, err)) == NULL)
		return -1;
	keeps = mode == GUESTNET_IMPORT && !n->net.addressed;
	guestnet_assign(&f->old, n);
	if ((keeps ? keep(g, f, n, err) : replace(g, f, n, err)) != 0 ||
	    guestnet_files_write(g, GUESTNET_UDEV, n, err) != 0)
		return -1;
	return keeps && f->old.mentions == 0 ? 0 : stop_cloud_init(g, err);
}

/* A "network" key in cloud-init's own configuration outranks a seed, and a list
 * of data sources may exclude it. Installers leave both, and stop_cloud_init
 * the first. */
static int
start_cloud_init(struct guestfs *g, struct err *err)
{
	static const struct guestedit_rule key = {
		.pattern = "^(network|datasource_list):",
		.with = "\\1_before_xendeck:",
		.unless = "NoCloud",
	};
	const char *const *name = guestfs_names(g, CLOUD_CONFIG, err);

	if (name == NULL)
		return -1;
	for (; *name != NULL; name++) {
		const char *suffix = strrchr(*name, '.'), *path, *text;

		if (suffix == NULL || strcmp(suffix, ".cfg") != 0)
			continue;
		path = taskrun_text(g->run, CLOUD_CONFIG "/%s", *name);
		if ((text = guestedit_filter(g, path, &key, err)) == NULL)
			return -1;
		if (strstr(text, "_before_xendeck:") == NULL)
			continue;
		if (guestfs_write(g, path, text, 0600, err) != 0)
			return -1;
		printf("fixed %s: cloud-init follows the seed\n", path);
	}
	return guestfs_remove(g, "/etc/cloud/cloud-init.disabled", err);
}

int
guestnet_reset(struct guestfs *g, struct err *err)
{
	static const struct netspec nothing;
	const struct guestnet_files *f = guestnet_files_read(g, err);

	if (f == NULL || guestnet_files_set_aside(g, f, err) != 0 ||
	    write_globals(g, f, &nothing, err) != 0 ||
	    guestnet_stale(g, &f->old, &nothing, err) != 0 ||
	    write_guards(g, false, err) != 0)
		return -1;
	return start_cloud_init(g, err);
}

bool
guestnet_is_fixed(struct guestfs *g)
{
	const struct guestnet_files *f = guestnet_files_read(g, NULL);

	return f != NULL && f->old.addresses[0] != '\0';
}

/* The packages and configuration of the cluster stack. Names and addresses are
 * checked before they enter a file, so nothing needs escaping. */
#include "core/hosts/hastack.h"

#include <string.h>

#include "core/base/globs.h"

enum {
	TOKEN_LEAST_MS = 3000,
	TOKEN_MOST_MS = 120000,
};

int
hastack_init(struct hastack *h, const struct conf *conf, struct err *err)
{
	*h = (struct hastack){ conf, .cluster = conf_only_cluster(conf) };
	if (h->cluster == CONF_NO_CLUSTER)
		return err_set(err, ERR_REFUSED,
		    "the hosts get this configuration, so it must have only "
		    "one Xen cluster");
	for (uint32_t i = 0; i < conf->nhosts; i++) {
		h->first += conf->hosts[i].cluster < h->cluster;
		h->n += conf->hosts[i].cluster == h->cluster;
	}
	if (h->n < 2 || h->n > HASTACK_NODES_MAX)
		return err_set(err, ERR_REFUSED,
		    "HA needs 2 to %d hosts; see xendeck host add",
		    HASTACK_NODES_MAX);
	return 0;
}

const struct conf_host *
hastack_host(const struct hastack *h, size_t node)
{
	return &h->conf->hosts[h->first + node];
}

bool
hastack_runs_debian_12(const struct hastack *h, size_t node)
{
	return strstr(server_fact(&h->nodes[node], "machine", "system"),
		   " 12 ") != NULL;
}

/* --- Checks --- */

/* The fact must be an address that no earlier node has. */
static bool
is_own_address(const struct hastack *h, size_t node, const char *kind,
    const char *key)
{
	const char *address = server_fact(&h->nodes[node], kind, key);

	for (size_t i = 0; i < node; i++)
		if (strcmp(address, server_fact(&h->nodes[i], kind, key)) == 0)
			return false;
	return address[0] != '\0' &&
	    address[strspn(address, "0123456789abcdef.:")] == '\0';
}

int
hastack_check_owner(const struct hastack *h, size_t node, struct err *err)
{
	const struct server *s = &h->nodes[node];
	bool ours = strcmp(server_fact(s, "stack", "owner"), "ours") == 0 &&
	    server_has(s, "node", hastack_host(h, node)->name);

	if (ours || !server_has(s, "stack", "owner"))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%s belongs to another Corosync cluster; see its "
	    "/etc/corosync/corosync.conf",
	    hastack_host(h, node)->name);
}

int
hastack_check(const struct hastack *h, size_t node, struct err *err)
{
	const char *name = hastack_host(h, node)->name;
	const struct server *s = &h->nodes[node];

	if (!server_is_name(name, HASTACK_NAME_MAX))
		return err_set(err, ERR_REFUSED,
		    "Pacemaker does not take the host name %s", name);
	if (!server_is_supported(s))
		return err_set(err, ERR_REFUSED,
		    "%s does not run Debian 12 or 13", name);
	if (server_has(s, "stack", "guard"))
		return err_set(err, ERR_REFUSED,
		    "%s has a guard of its own. Run there: systemctl disable "
		    "--now xendeck-guard",
		    name);
	if (server_number(s, "stack", "revision") > HASTACK_REVISION)
		return err_set(err, ERR_REFUSED,
		    "a newer xendeck has set %s up. Run this on that host",
		    name);
	if (server_has(s, "stack", "too_old"))
		return err_set(err, ERR_REFUSED,
		    "the HA on %s is older than xendeck 0.5.0. First install "
		    "0.5.0 on this machine, and run its xendeck ha enable",
		    name);
	if (!is_own_address(h, node, "link", "address"))
		return err_set(err, ERR_REFUSED,
		    "%s has no route to %s; check migration_address", name,
		    conf_migration_address(hastack_host(h, (node + 1) % h->n)));
	return hastack_check_owner(h, node, err);
}

static bool
has_nodes_of(const struct conf *a, const struct conf *b)
{
	for (uint32_t i = 0; i < b->nhosts; i++)
		if (!conf_is_server(b, i) &&
		    conf_find_host(a, b->hosts[i].name) == CONF_NO_HOST)
			return false;
	return true;
}

bool
hastack_has_same_nodes(const struct conf *a, const struct conf *b)
{
	return has_nodes_of(a, b) && has_nodes_of(b, a);
}

int
hastack_check_nodes(const struct conf *was, const struct conf *is,
    struct err *err)
{
	if (conf_ha_cluster(was) == CONF_NO_CLUSTER ||
	    hastack_has_same_nodes(was, is))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "while HA is on, use xendeck host add or xendeck host remove");
}

/* --- Packages --- */

static void
add_packages(struct buf *out, const struct server *s, const char *names)
{
	char name[GLOBS_WORD];

	while (globs_word(&names, name))
		if (!server_has(s, "package", name))
			buf_printf(out, "%s%s", out->len > 0 ? " " : "", name);
}

static bool
uses_redfish(const struct hastack *h)
{
	for (size_t i = 0; i < h->n; i++) {
		const struct conf_host *c = hastack_host(h, i);

		for (size_t k = 0; k < c->nfences; k++)
			if (globs_match("*fence_redfish", c->fences[k].agent))
				return true;
	}
	return false;
}

/* apt adds what they recommend, such as the fence agents' tools. */
void
hastack_packages(struct buf *out, const struct hastack *h, size_t node)
{
	const struct server *s = &h->nodes[node];

	add_packages(out, s,
	    "corosync pacemaker pacemaker-cli-utils ipmitool iputils-ping "
	    "borgbackup curl monitoring-plugins-basic qemu-utils e2fsprogs "
	    "genisoimage");
	/* What xendeck links or loads; programs.c has their sonames. */
	add_packages(out, s,
	    "libjson-c5 libnbd0 libncursesw6 libpq5 libsqlite3-0 libvterm0 "
	    "libxml2 libyaml-0-2 libxxhash0");
	if (hastack_runs_debian_12(h, node))
		add_packages(out, s,
		    "libarchive13 libconfig9 libssh2-1 fence-agents");
	else /* pacemaker recommends the other agents */
		add_packages(out, s,
		    "libarchive13t64 libconfig11 libssh2-1t64 "
		    "fence-agents-ipmilan");
	if (!hastack_runs_debian_12(h, node) && uses_redfish(h))
		add_packages(out, s, "fence-agents-redfish");
}

/* --- Corosync --- */

bool
hastack_is_second_link(const struct hastack *h, const char *network)
{
	for (size_t i = 0; i < h->n; i++)
		if (!is_own_address(h, i, "network", network) ||
		    strcmp(server_fact(&h->nodes[i], "network", network),
			server_fact(&h->nodes[i], "link", "address")) == 0)
			return false;
	return true;
}

const char *
hastack_second_link(const struct hastack *h)
{
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(&h->nodes->facts, "network", NULL, f)) !=
	    NULL)
		if (hastack_is_second_link(h, f->key))
			return f->key;
	return NULL;
}

int
hastack_token_ms(const struct hastack *h)
{
	int ms = h->conf->clusters[h->cluster].fence_delay_ms;

	if (ms < TOKEN_LEAST_MS)
		return TOKEN_LEAST_MS;
	return ms < TOKEN_MOST_MS ? ms : TOKEN_MOST_MS;
}

void
hastack_put_node(struct buf *out, const struct hastack *h, size_t node, long id,
    const char *second)
{
	buf_printf(out,
	    "\tnode {\n"
	    "\t\tname: %s\n"
	    "\t\tnodeid: %ld\n"
	    "\t\tring0_addr: %s\n",
	    hastack_host(h, node)->name, id,
	    server_fact(&h->nodes[node], "link", "address"));
	if (second != NULL)
		buf_printf(out, "\t\tring1_addr: %s\n",
		    server_fact(&h->nodes[node], "network", second));
	buf_puts(out, "\t}\n");
}

/* ha.sh reads the first line and the names. Without wait_for_all, a host that
 * boots slowly after a power cut would be fenced. */
void
hastack_corosync(struct buf *out, const struct hastack *h)
{
	const char *second = hastack_second_link(h);

	buf_printf(out,
	    "# Written by xendeck ha enable.\n"
	    "totem {\n%s"
	    "\tversion: 2\n"
	    "\tcluster_name: xendeck\n"
	    "\tcrypto_cipher: aes256\n"
	    "\tcrypto_hash: sha256\n"
	    "\ttoken: %d\n"
	    "}\n"
	    "logging {\n"
	    "\tto_syslog: yes\n"
	    "}\n"
	    "quorum {\n"
	    "\tprovider: corosync_votequorum\n"
	    "\ttwo_node: %d\n"
	    "\twait_for_all: 1\n"
	    "}\n"
	    "nodelist {\n",
	    h->n == 2 ? HASTACK_PAIR_LINES : "", hastack_token_ms(h),
	    h->n == 2);
	for (size_t i = 0; i < h->n; i++)
		hastack_put_node(out, h, i, (long)i + 1, second);
	buf_puts(out, "}");
}

const char *
hastack_gateway(const struct hastack *h)
{
	const char *gateway = server_fact(h->nodes, "link", "gateway");

	if (h->n != 2 || !is_own_address(h, 0, "link", "gateway") ||
	    strcmp(gateway, server_fact(&h->nodes[1], "link", "gateway")) != 0)
		return NULL;
	return gateway;
}
